package dev.apiarist.cli.bundled;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.SavedFormats;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The services of the bundled stacks store their settings. Version 0.6 deployed each stack twice:
 * with its defaults, and with a value for every variable.
 */
class SavedSettingsTest {
  private static final List<@Nullable Object> SAVED =
      Json.listAt(SavedFormats.V6.json("bundled-stacks.json"));

  static Stream<BundledStack> stacks() {
    return Stream.of(new RouterStack(), new MonitoringStack(), new ExampleStack());
  }

  private static Map<String, @Nullable Object> saved(BundledStack stack, boolean hasDefaults) {
    return SAVED.stream()
        .map(it -> Json.objectAt(it))
        .filter(it -> stack.name().equals(it.get("stack")))
        .filter(it -> Json.objectAt(it, "variables").isEmpty() == hasDefaults)
        .findFirst()
        .orElseThrow();
  }

  private static List<Spec> services(Object saved) {
    return Json.listAt(saved, "services").stream().map(it -> new Spec(Json.objectAt(it))).toList();
  }

  @ParameterizedTest
  @MethodSource("stacks")
  void aDeploymentKeepsEveryVariable(BundledStack bundled) {
    Object saved = saved(bundled, false);
    BundledTestStack stack = new BundledTestStack(bundled);
    services(saved).forEach(it -> stack.engine.services.put(it.json()));
    stack.engine.time.pause(Duration.ofMinutes(5));

    stack.deploy();

    assertThat(stack.variables).containsAllEntriesOf(Json.texts(Json.objectAt(saved, "variables")));
  }

  /** Otherwise such an image would count as the user's, and never move on. */
  @ParameterizedTest
  @MethodSource("stacks")
  void theImagesStillCountAsDefaults(BundledStack bundled) {
    assertThat(services(saved(bundled, true)))
        .map(it -> it.image().name())
        .isNotEmpty()
        .isSubsetOf(Settings.DEFAULT_IMAGES);
  }

  @Test
  void theImagesOfVersionSevenStillCountAsDefaults() {
    assertThat(Json.listAt(SavedFormats.V7.json("bundled-stacks.json")))
        .flatMap(it -> services(Json.objectAt(it)))
        .map(it -> it.image().name())
        .isNotEmpty()
        .isSubsetOf(Settings.DEFAULT_IMAGES);
  }

  @Test
  void prometheusHasItsPin() {
    assertThat(services(saved(new MonitoringStack(), true)))
        .filteredOn(it -> it.name().equals("monitoring_prometheus"))
        .map(it -> DataPin.of(it.service()).orElseThrow())
        .containsExactly(DataPin.NONE);
  }
}
