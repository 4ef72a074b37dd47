package dev.apiarist.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.json.Json;
import dev.apiarist.settings.CapacitySettings.GroupPolicy;
import dev.apiarist.settings.CapacitySettings.Headroom;
import dev.apiarist.settings.CapacitySettings.ScaleDown;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CapacitySettingsTest {
  private static CapacitySettings policy(String json) {
    return Section.of("policy", Json.parseObject(json)).read(CapacitySettings::readPolicy);
  }

  private static CapacitySettings settings(String json) {
    return Section.of("", Json.parseObject(json)).read(CapacitySettings::read);
  }

  @Test
  void hasDefaults() {
    assertThat(policy("{}")).isEqualTo(CapacitySettings.DEFAULT);
    assertThat(settings("{}")).isEqualTo(policy("{\"scaleDown\": \"on\"}"));
  }

  /** Snapshots of all versions leave {@code advise} out, so a new one must say {@code on}. */
  @Test
  void aSnapshotWithoutScaleDownOnlyAdvises() {
    assertThat(policy("{}").of("web").scaleDown()).isEqualTo(ScaleDown.ADVISE);
    assertThat(settings("{}").writePolicy()).containsEntry("scaleDown", "on");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {}                                                     | ADVISE
          {"groups": {"web": {"sizes": "any"}}}                  | ON
          {"shrinks": true}                                      | ON
          {"shrinks": true, "capacity": {"scaleDown": "advise"}} | ADVISE
          """)
  void theSettingsOfAnEarlierStackKeepTheirMeaning(String json, ScaleDown expected) {
    Section deployed = Section.lenient("", Json.parseObject(json));

    assertThat(CapacitySettings.readDeployed(deployed).of("web").scaleDown()).isEqualTo(expected);
  }

  @Nested
  class Groups {
    @Test
    void inheritTheSettingsOfTheCluster() {
      CapacitySettings settings =
          settings(
              """
              {"capacity": {"stuckAfter": "1m30s", "scaleDown": "on", "maxUnavailable": "2"},
               "groups": {"web": {"capacity": {"consolidateAfter": "1h", "priority": "-1", "headroom":
                 {"tasks": "2", "cpus": "0.25", "memory": "1GiB", "constraints": ["a==b"]}}}}}
              """);

      assertThat(settings.stuckAfter()).isEqualTo(Duration.ofSeconds(90));
      assertThat(settings.of("web"))
          .isEqualTo(
              new GroupPolicy(
                  true,
                  ScaleDown.ON,
                  Optional.of(Duration.ofHours(1)),
                  2,
                  -1,
                  Optional.of(new Headroom(2, 250_000_000, 1L << 30, List.of("a==b"))),
                  List.of()));
      assertThat(settings.of("other").scaleDown()).isEqualTo(ScaleDown.ON);
    }

    @ParameterizedTest
    @CsvSource({
      "{}, {}, ON",
      "{scaleDown: advise}, {}, ADVISE",
      "{scaleDown: off}, {}, OFF",
      "{scaleDown: off}, {scaleDown: on}, ON",
      "{maxUnavailable: 2}, {scaleDown: advise}, ADVISE"
    })
    void withSeveralSizesRemoveNodesUnlessTheFileSaysOtherwise(
        String cluster, String own, ScaleDown expected) {
      CapacitySettings settings =
          settings(
              "{'capacity': %s, 'groups': {'web': {'sizes': 'any', 'capacity': %s}, 'old': {}}}"
                  .formatted(quoted(cluster), quoted(own))
                  .replace('\'', '"'));

      assertThat(settings.of("web").scaleDown()).isEqualTo(expected);
      assertThat(settings.of("old").scaleDown()).isEqualTo(settings.standard().scaleDown());
    }

    private static String quoted(String section) {
      return section.replaceAll("\\w+", "'$0'");
    }

    @Test
    void doNotScaleUpAutomaticallyIfAnAlarmAddsNodesForPendingTasks() {
      assertThat(
              settings("{\"groups\": {\"web\": {\"scaling\": {\"pendingTasks\": 1}}}}").of("web"))
          .extracting(GroupPolicy::scaleUp)
          .isEqualTo(false);
    }
  }

  @Test
  void refusesARenamedKeyOfASnapshotWithItsSuccessor() {
    assertThatThrownBy(() -> policy("{\"scaleIn\": \"off\"}"))
        .hasMessageContaining("did you mean \"scaleDown\"?");
  }

  @Test
  void acceptsStoredValuesOutsideTheRange() {
    assertThat(policy("{\"headroom\": {\"tasks\": 0}, \"priority\": -2000}").standard().headroom())
        .isEmpty();
    assertThat(policy("{\"maxUnavailable\": 900, \"consolidateAfter\": \"30d\"}").standard())
        .extracting(GroupPolicy::maxUnavailable, GroupPolicy::consolidateAfter)
        .containsExactly(900, Duration.ofDays(30));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{}",
        """
        {"scaleUp":"off","scaleDown":"on","consolidateAfter":"1h30m","maxUnavailable":2,"priority":7,\
        "headroom":{"tasks":2},"releaseStuckTasks":"off","stuckAfter":"1m","groups":{"db":{\
        "headroom":{"tasks":1,"NanoCPUs":5,"MemoryBytes":6,"constraints":["a==b"]}},"web":{\
        "scaleUp":"on","scaleDown":"off","consolidateAfter":"0s","maxUnavailable":1,"priority":-1,\
        "headroom":null}}}\
        """
      })
  void writesThePolicyThatItReads(String json) {
    assertThat(Json.write(policy(json).writePolicy())).isEqualTo(json);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"sclaeDown": "on"} | policy.sclaeDown: on: is not a known key; did you mean "scaleDown"?
          {"scaleDown": "maybe"} | policy.scaleDown: maybe: is not off, advise or on
          {"scaleUp": "advise"} | policy.scaleUp: advise: is not off or on
          {"maxUnavailable": 0} | policy.maxUnavailable: 0: is not within 1 to 500
          {"stuckAfter": 10} | policy.stuckAfter: 10: is not a duration
          {"headroom": 2} | policy.headroom: is not a section with keys
          {"headroom": {"task": 2}} | policy.headroom.task: 2: is not a known key; did you mean "tasks"?
          {"headroom": {"tasks": 2, "NanoCPUs": "x"}} | policy.headroom.NanoCPUs: x: is not a whole number
          {"headroom": {"tasks": 2, "constraints": "a==b"}} | policy.headroom.constraints: a==b: is not a list
          {"groups": []} | policy.groups: is not a section with keys
          {"groups": {"w": {"stuckAfter": "1s"}}} | policy.groups.w.stuckAfter: 1s: is not a known key
          """)
  void namesTheInvalidKey(String json, String message) {
    assertThatThrownBy(() -> policy(json))
        .isInstanceOf(SettingException.class)
        .hasMessageStartingWith(message);
  }

  @Test
  void suggestsTheKeyThatWasCutShort() {
    assertThat(KeySuggestion.nearest("maxDollars", List.of("max", "maxDollarsPerMonth")))
        .contains("maxDollarsPerMonth");
  }
}
