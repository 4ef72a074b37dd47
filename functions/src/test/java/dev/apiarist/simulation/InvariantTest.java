package dev.apiarist.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.Anchors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The checks can fail, and excuse only what the documentation states. */
@Execution(ExecutionMode.CONCURRENT)
class InvariantTest {
  @Test
  void eachHasAPlantedBug() {
    assertThat(PlantedBug.all()).extracting(PlantedBug::invariant).contains(Invariant.values());
  }

  @ParameterizedTest
  @MethodSource("dev.apiarist.simulation.PlantedBug#all")
  @Tag("simulation")
  void catchesItsPlantedBug(PlantedBug planted) {
    Predicate<Violation> wanted = violation -> violation.invariant() == planted.invariant();

    assertThat(new World(planted.story(), planted.bug().get()).playUntil(wanted)).anyMatch(wanted);
  }

  static Stream<Story> stories() {
    return PlantedBug.all().stream().map(PlantedBug::story).distinct();
  }

  @ParameterizedTest
  @MethodSource("stories")
  @Tag("simulation")
  void findsNothingWithoutTheBug(Story story) {
    assertThat(new World(story).play()).as("%s", story).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void anExcuseNamesASectionOfTheReference(Excuse excuse) throws IOException {
    String page = excuse.section.replaceFirst("#.*", "");
    String index = Files.readString(Path.of("../docs/README.md"));

    assertThat(index.substring(index.indexOf("## Reference"))).contains("(" + page + ")");
    assertThat(Anchors.in(Path.of("../docs", page)))
        .map(anchor -> page + "#" + anchor)
        .contains(excuse.section);
  }
}
