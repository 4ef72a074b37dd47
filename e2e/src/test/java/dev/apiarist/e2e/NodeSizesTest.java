package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.store.Decision;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A group with {@code sizes: any} buys nodes of the sizes that its tasks need. */
@Tag("integration")
@Tag("daily")
@Order(6)
class NodeSizesTest {
  private static final String CONFIGURATION =
      """
      cluster: small
      managers: {count: 1}
      groups:
        web: {max: 2, sizes: any}
      """;

  private static final String ON_WEB = "--constraint node.labels.apiarist.group==web";

  @Test
  void buysTheSizesThatTasksNeed(@TempDir Path home) throws IOException {
    try (SmallCloud cloud = SmallCloud.start(home, CONFIGURATION)) {
      cloud.await(
          "the manager",
          () -> cloud.members("managers").stream().anyMatch(Group.Member::isInService));

      cloud.deploy("search", 1, ON_WEB + " --reserve-memory 12g");
      cloud.awaitReplicas("search", 1);
      cloud.deploy("cache", 1, ON_WEB + " --reserve-memory 6g");
      cloud.awaitReplicas("cache", 1);
      cloud.deploy("shop", 2, ON_WEB + " --reserve-memory 256m");
      cloud.awaitReplicas("shop", 2);

      assertThat(types(cloud)).containsExactly("m7g.large", "r7g.large");
      assertThat(cloud.cluster().running("shop")).hasSize(2);
      assertThat(purchases(cloud))
          .containsExactly(
              "it grows by 1 node of 2x16 (r7g.large) for $78 a month: no room for 1 task of search",
              "it grows by 1 node of 2x8 (m7g.large) for $60 a month: no room for 1 task of cache");
    }
  }

  private static List<String> types(SmallCloud cloud) {
    return cloud.cluster().nodesOf(SmallCloud.WEB).stream()
        .map(Node::instanceType)
        .sorted()
        .toList();
  }

  private static List<String> purchases(SmallCloud cloud) {
    return cloud.journal("capacity", SmallCloud.WEB, Decision.Outcome.DONE).reversed().stream()
        .map(Decision::reason)
        .toList();
  }
}
