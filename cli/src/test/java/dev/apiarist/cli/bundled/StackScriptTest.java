package dev.apiarist.cli.bundled;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.json.Json;
import dev.apiarist.local.checkout.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Runs the script of the stack for a cluster on AWS, with a stand-in for docker. */
class StackScriptTest {
  @TempDir private Path home;

  private void program(String name, String script) throws IOException {
    Path file = Files.writeString(home.resolve(name), "#!/bin/sh\n" + script);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private void run(String token, String... arguments) {
    run(Map.of("ALERT_TOKEN", token), arguments);
  }

  private void run(Map<String, String> settings, String... arguments) {
    Map<String, String> environment = new HashMap<>(settings);
    environment.put("HOME", home.toString());
    environment.put("PATH", home + ":/usr/bin:/bin");
    environment.put("MONITORING_PASSWORD", "password");
    environment.put("PASSWORD_HASH", "hash");
    environment.put("WEBHOOK_URL", "https://webhook.test");
    assertThat(
            new StackScript(new Checkout(Path.of("..")), new MonitoringStack())
                .run(environment, arguments))
        .isZero();
  }

  @Test
  void deploysWithTheUrlAndTheTokenOfTheCluster() throws IOException {
    program(
        "docker",
        """
        case "$*" in
          "stack deploy"*) echo "$* $WEBHOOK_URL $CONFIG_VERSION $(cat) $(cat /dev/fd/3)" >>"$HOME/calls" ;;
          "stack rm"*) echo "$*" >>"$HOME/calls" ;;
          "network inspect"*) exit 1 ;;
        esac
        """);

    run("first");
    run("first");
    run("second");
    run("second", "remove");

    List<String> calls = Files.readAllLines(home.resolve("calls"));
    assertThat(calls).hasSize(4);
    assertThat(calls.get(0)).matches("stack deploy .* https://webhook.test [0-9]+ first password");
    assertThat(calls.get(1)).isEqualTo(calls.get(0));
    assertThat(calls.get(2)).isNotEqualTo(calls.get(0).replace("first", "second"));
    assertThat(calls.get(3)).isEqualTo("stack rm monitoring");
  }

  @Test
  void alertsThatLastScaleEvery15MinutesAndDownEvery5() throws IOException {
    Object configuration =
        new Load(LoadSettings.builder().build())
            .loadFromString(Files.readString(Path.of("../stacks/alertmanager/alertmanager.yml")));
    Map<String, Long> minutes = new TreeMap<>();
    addRepetitions(Json.objectAt(configuration, "route"), Map.of(), minutes);

    assertThat(minutes)
        .isEqualTo(
            Map.of(
                "people", 15L,
                "scale-nodes", 15L,
                "group != \"\"", 15L,
                "scale-nodes-by-label", 15L,
                "scale-services", 15L,
                "scale = \"down\"", 5L));
  }

  /**
   * Adds when a route and those below it repeat a notification: at the first group_interval after
   * more than repeat_interval (Alertmanager's DedupStage.needsUpdate).
   */
  private static void addRepetitions(
      Map<String, Object> route, Map<String, Object> parent, Map<String, Long> minutes) {
    Map<String, Object> settings = new HashMap<>(parent);
    settings.putAll(route);
    long group = seconds(settings, "group_interval");
    long repeat = seconds(settings, "repeat_interval");
    minutes.put(
        route.containsKey("receiver")
            ? String.valueOf(route.get("receiver"))
            : Json.textsAt(route, "matchers").getFirst(),
        (repeat / group + 1) * group / 60);
    for (Object child : Json.listAt(route, "routes")) {
      addRepetitions(Json.objectAt(child), settings, minutes);
    }
  }

  private static long seconds(Map<String, Object> settings, String key) {
    return Duration.parse("PT" + Json.textAt(settings, "", key)).toSeconds();
  }

  @ParameterizedTest
  @CsvSource({
    "ALERT_TOKEN, secret, '', ''",
    "ALERTMANAGER_PORT, 9093, '', alertmanager-port.yml",
    "GRAFANA_ROLE, Editor, '', grafana-volume.yml",
    "GRAFANA_ROLE, Viewer, [{volume monitoring_grafana /var/lib/grafana}], grafana-volume.yml",
  })
  void addsThePortOfAlertmanagerAndTheVolumeOfGrafanaOnlyWhereTheyAreUsed(
      String variable, String value, String mounts, String added) throws IOException {
    program(
        "docker",
        """
        case "$*" in
          "stack deploy"*) echo "$*" >"$HOME/call" ;;
          "service inspect"*monitoring_grafana) echo '%s' ;;
        esac
        """
            .formatted(mounts));
    Map<String, String> settings = new HashMap<>(Map.of("ALERT_TOKEN", "secret"));
    settings.put(variable, value);

    run(settings);

    assertThat(home.resolve("call"))
        .hasContent(
            "stack deploy --prune --compose-file monitoring.yml "
                + (added.isEmpty() ? "" : "--compose-file " + added + " ")
                + "monitoring");
  }
}
