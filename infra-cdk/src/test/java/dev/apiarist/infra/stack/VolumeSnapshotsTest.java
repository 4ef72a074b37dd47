package dev.apiarist.infra.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.apiarist.json.Json;
import org.junit.jupiter.api.Test;

class VolumeSnapshotsTest {
  @Test
  void keepsHourlySnapshotsForADayAndDailyOnesForFiveWeeks() {
    StackView stack =
        Stacks.of("{cluster: hive, groups: {web: {max: 1}}, storage: {volumes: true}}");

    assertThat(
            Json.listAt(stack.only("AWS::DLM::LifecyclePolicy").at("PolicyDetails", "Schedules")))
        .extracting(
            it -> Json.at(it, "Name"),
            it -> Json.longAt(it, 0, "CreateRule", "Interval"),
            it -> Json.longAt(it, 0, "RetainRule", "Count"),
            it -> Json.at(it, "CopyTags"))
        .containsExactly(tuple("daily", 24L, 35L, true), tuple("hourly", 1L, 24L, true));
  }
}
