package dev.apiarist.autoscaling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.fake.TestCluster;
import dev.apiarist.snapshot.ClusterSnapshot;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The service shop fills half of the only node, on which a task of reports does not fit. */
class LackOfRoomTest {
  private final TestCluster cluster =
      new TestCluster().service("shop", 1, 1).service("reports", 1.5, 1);

  private List<String> competitors() {
    ClusterSnapshot snapshot = cluster.pending("reports", 1).running("shop", "n1").snapshot();
    LackOfRoom lack = LackOfRoom.in(snapshot);
    return snapshot.swarm().services().stream()
        .filter(it -> lack.competesWith(it, _ -> true))
        .map(Service::name)
        .toList();
  }

  @Test
  void servicesCompeteInAGroupThatCannotGrow() {
    cluster.nodes("n1").group("web", 1, 1, "n1");

    assertThat(competitors()).containsExactlyInAnyOrder("shop", "reports");
  }

  @Test
  void nobodyCompetesInAGroupThatCanGrow() {
    cluster.nodes("n1").group("web", 1, 2, "n1");

    assertThat(competitors()).isEmpty();
  }

  @Test
  void servicesCompeteForTheNodesOfAClusterWithoutGroups() {
    cluster.nodes("n1");

    assertThat(competitors()).containsExactlyInAnyOrder("shop", "reports");
  }

  @Test
  void servicesCompeteForTheNodeToWhichATaskIsPinned() {
    cluster.nodes("n1").group("web", 1, 2, "n1").service("reports", 1.5, 1, "node.id==n1");

    assertThat(competitors()).containsExactlyInAnyOrder("shop", "reports");
  }

  @Test
  void noOtherServiceCompetesWithATaskThatNoNodeAdmits() {
    cluster.nodes("n1").service("reports", 1.5, 1, "node.labels.tier==wbe");

    assertThat(competitors()).doesNotContain("shop");
  }

  @Test
  void noOtherServiceCompetesWithATaskThatIsTooLargeForEveryNode() {
    cluster.nodes("n1").service("reports", 64, 1);

    assertThat(competitors()).doesNotContain("shop");
  }

  @Test
  void nobodyCompetesAfterAChangeOfLeader() {
    cluster.unavailable("n1", Node.State.UNKNOWN, Node.Availability.ACTIVE);

    assertThat(competitors()).isEmpty();
  }
}
