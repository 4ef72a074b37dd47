package dev.apiarist.cluster.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EvacuationConstraintsTest {
  @Test
  void readsTheLabelOfEarlierVersions() {
    EvacuationConstraints both =
        read("n1,n2 4 {\"Parallelism\":1,\"FailureAction\":\"a b\"}").orElseThrow();

    assertThat(both)
        .isEqualTo(
            new EvacuationConstraints(
                List.of(new NodeId("n1"), new NodeId("n2")),
                4,
                "{\"Parallelism\":1,\"FailureAction\":\"a b\"}"));
    assertThat(both.constraints()).containsExactlyInAnyOrder("node.id!=n1", "node.id!=n2");
    assertThat(EvacuationConstraints.of(Map.of())).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "n1", "n1 2", "n1 x null", "n1 0 null", ", 2 null", "n1 2 "})
  void ignoresMalformedLabels(String label) {
    assertThat(read(label)).isEmpty();
  }

  private static Optional<EvacuationConstraints> read(String label) {
    return EvacuationConstraints.of(Map.of(EvacuationConstraints.LABEL, label));
  }
}
