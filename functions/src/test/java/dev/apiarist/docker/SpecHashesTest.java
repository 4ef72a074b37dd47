package dev.apiarist.docker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Surge;
import dev.apiarist.json.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpecHashesTest {
  private static String hash(String json) {
    return SpecHashes.of(Json.parseObject(json.replace('\'', '"')));
  }

  @Test
  void ignoreReplicasRestartsAndNotes() {
    assertThat(
            hash(
                "{'Mode': {'Replicated': {'Replicas': 1}}, 'TaskTemplate': {'ForceUpdate': 1}, 'Labels': {'"
                    + Surge.LABEL
                    + "': '1'}}"))
        .isEqualTo(hash("{'Mode': {'Replicated': {'Replicas': 0}}, 'Labels': null}"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"Labels", "TaskTemplate", "EndpointSpec", "RollbackConfig"})
  void coverEveryOtherField(String field) {
    assertThat(hash("{'" + field + "': {'a': 'b'}}")).isNotEqualTo(hash("{}"));
  }
}
