package dev.apiarist.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class GeneratorTest {
  private static final List<Line> LINES =
      LongStream.rangeClosed(1, 500)
          .mapToObj(seed -> Generator.story(seed, 0))
          .flatMap(it -> it.lines().stream())
          .toList();

  @ParameterizedTest
  @EnumSource(
      names = {
        "SICK",
        "BAD_IMAGE",
        "BAD_ZONE",
        "NO_REGISTRY",
        "SPOT_STORM",
        "TABLE_DOWN",
        "SHORTAGE",
        "BAD_BOOT",
        "ZONE_LOSS"
      })
  void healsSomeOutagesOfEachKindAndLeavesOthers(Kind kind) {
    assertThat(LINES)
        .filteredOn(it -> it.kind() == kind)
        .extracting(it -> it.has("for"))
        .contains(true, false);
  }

  @Test
  void hasJobsThatNeverEndHangFailOrHaveVolumes() {
    assertThat(LINES)
        .filteredOn(it -> it.has("cron") && it.has("endless"))
        .anyMatch(it -> it.has("local"))
        .anyMatch(it -> it.has("crashes"))
        .anyMatch(it -> it.number("job", 0) == Generator.HANGS && !it.has("crashes"));
  }

  @Test
  void hasEveryKindOfData() {
    assertThat(LINES)
        .anyMatch(it -> it.has("bind") && it.has("group"))
        .anyMatch(it -> it.has("local") && it.has("global") && it.has("group"))
        .anyMatch(it -> it.has("local") && it.has("global") && !it.has("group") && !it.has("pin"))
        .anyMatch(it -> it.has("local") && it.has("scaleBy"))
        .anyMatch(it -> it.has("disposable"))
        .extracting(Line::kind)
        .contains(Kind.REMOVE_SERVICE, Kind.CREATE_SERVICE, Kind.REMOVE_GROUP);
  }

  @Test
  void raisesAlarmsAndAlertsInBothDirectionsOfWhichSomeNeverEnd() {
    assertThat(LINES)
        .filteredOn(it -> it.kind().isAlarm())
        .map(
            it ->
                it.kind().word()
                    + (it.number("by", 0) > 0 ? " up" : " down")
                    + (it.has("for") ? " ends" : ""))
        .contains(
            "alarm up", "alarm down", "alert up", "alert down", "alarm up ends", "alert down ends");
  }

  @Test
  void usesTheKeysThatMatterInOutages() {
    assertThat(LINES)
        .flatMap(it -> it.values().keySet())
        .contains("priority", "crontab", "returns", "noRepair", "cut");
  }
}
