package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Group;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Relief;
import dev.apiarist.local.engine.Polling;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A swarm without any reservation follows its load. A second counts as a minute, and the containers
 * of a node get so little CPU that other tests on the machine do not take it from them.
 */
@Tag("integration")
@Order(3)
class RealUseTest {
  private static final int CPU_PERCENT = 10;
  private static final String CONFIGURATION =
      """
      cluster: small
      managers: {count: 1}
      groups:
        web: {min: 1, max: 3, tags: {local-cpu-share: %d%%}}
      capacity: {relieve: on, scaleDown: on, consolidateAfter: 10s, useInterval: 1s}
      """
          .formatted(CPU_PERCENT);

  /** Longer than a node needs to become hot, and than an unneeded one stays. */
  private static final Duration REST = Duration.ofSeconds(20);

  @Test
  void growsUnderLoadComesToRestAndShrinks(@TempDir Path home) throws IOException {
    try (SmallCloud cloud = SmallCloud.start(home, CONFIGURATION)) {
      cloud.await(
          "a worker",
          () -> cloud.members(SmallCloud.WEB).stream().anyMatch(Group.Member::isInService));
      deployBusy(cloud, "shop", 2, 0.25, "--update-order start-first");
      cloud.awaitReplicas("shop", 2);

      List<Long> replicas =
          cloud.countReplicasDuring(
              "shop",
              () -> {
                deployBusy(cloud, "report", 1, 0.7, "");
                growsAndComesToRest(cloud);
                cloud.workers().forEach(it -> cloud.engine().exec(it, "touch /etc/calm"));
                cloud.await("one worker", () -> cloud.workers().size() == 1);
              });

      assertThat(replicas).allMatch(it -> it >= 2);
      cloud.awaitReplicas("shop", 2);
      cloud.awaitReplicas("report", 1);
    }
  }

  private static void growsAndComesToRest(SmallCloud cloud) {
    cloud.await(
        "the end of a relief",
        () ->
            reliefs(cloud).stream().anyMatch(it -> it.startsWith("its relief has ended"))
                && !Relief.isUnderWay(cloud.cluster().swarm().nodes()));
    List<Set<String>> tasks = tasks(cloud);

    Polling.pause(REST);

    assertThat(tasks(cloud)).as("%s", cloud.journal()).isEqualTo(tasks);
    assertThat(cloud.cluster().nodesOf(SmallCloud.WEB)).hasSize(2).allMatch(Node::isSchedulable);
    assertThat(cloud.cluster().running("shop").keySet())
        .doesNotContainAnyElementsOf(cloud.cluster().running("report").keySet());
    assertThat(cloud.journal("capacity", SmallCloud.WEB, Decision.Outcome.DONE))
        .anyMatch(it -> it.reason().contains("no room for tasks of the hot node"));
  }

  /** Each task uses this share of a node, until the node has the file {@code /etc/calm}. */
  private static void deployBusy(
      SmallCloud cloud, String name, int replicas, double share, String options) {
    Node worker = cloud.cluster().nodesOf(SmallCloud.WEB).getFirst();
    double cpus = worker.resources().nanoCpus() / 1e9 * CPU_PERCENT / 100 * share;
    String loop = "trap exit TERM; until [ -e /host/calm ]; do :; done; exec /bin/whoami";
    cloud.deploy(
        name,
        replicas,
        String.format(
            Locale.ROOT,
            "--limit-cpu %.3f --mount type=bind,src=/etc,dst=/host,ro --entrypoint \"sh -c '%s'\" %s",
            cpus,
            loop,
            options));
  }

  private static List<Set<String>> tasks(SmallCloud cloud) {
    return List.of(cloud.runningTasks("shop"), cloud.runningTasks("report"));
  }

  private static List<String> reliefs(SmallCloud cloud) {
    return cloud.journal().stream()
        .filter(it -> it.is(DecisionKind.RELIEF))
        .map(Decision::reason)
        .toList();
  }
}
