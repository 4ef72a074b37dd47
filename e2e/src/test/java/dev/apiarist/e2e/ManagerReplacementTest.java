package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.local.engine.Docker;
import dev.apiarist.local.engine.DockerMachines;
import dev.apiarist.local.engine.NodeImage;
import dev.apiarist.program.Polling;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Replaces the managers of one swarm. */
@Tag("integration")
@Tag("daily")
@Order(2)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ManagerReplacementTest {
  private static final String CONFIGURATION =
      """
      cluster: small
      image: {from: /images/bookworm, rootDevice: /dev/xvda}
      managers: {count: 3, availability: active}
      groups:
        web: {min: 1, max: 1}
      timeouts: {downGrace: 10s}
      """;

  /**
   * Managers elect a new leader 10 to 20 seconds after they lose the old one (moby/swarmkit {@code
   * manager/state/raft/raft.go}, DefaultNodeConfig), and vote again after as long if none gets a
   * majority. A busy machine can need several votes, but only a lost quorum lasts as long as {@code
   * QuorumRecovery} waits for a leader.
   */
  private static final Duration LOST_QUORUM = Duration.ofMinutes(2);

  @TempDir private static Path home;
  private static final AtomicLong LONGEST_GAP = new AtomicLong();
  private static SmallCloud cloud;
  private static String swarmId;
  private static Thread watcher;

  @BeforeAll
  static void start() throws IOException {
    NodeImage.BOOKWORM.ensure(new Docker(), System.out::println);
    cloud = SmallCloud.start(home, CONFIGURATION);
    cloud.await("three managers", () -> allManagersWork(3));
    swarmId = cloud.cluster().swarm().swarmId();
    watcher = Thread.ofVirtual().start(ManagerReplacementTest::watch);
  }

  @AfterAll
  static void stop() throws IOException, InterruptedException {
    if (watcher != null) {
      watcher.interrupt();
      watcher.join();
    }
    if (cloud != null) {
      cloud.close();
    }
  }

  /** Measures the longest time without an answer from a swarm that has a leader. */
  private static void watch() {
    long lastAnswer = System.nanoTime();
    while (!Thread.currentThread().isInterrupted()) {
      boolean answering = hasLeader();
      long now = System.nanoTime();
      LONGEST_GAP.accumulateAndGet(now - lastAnswer, Math::max);
      lastAnswer = answering ? now : lastAnswer;
    }
  }

  private static boolean hasLeader() {
    try {
      Polling.pause(Duration.ofMillis(200));
      return managerNodes(Node.ManagerStatus::leader).size() == 1;
    } catch (RuntimeException failed) {
      return false;
    }
  }

  @AfterEach
  void checkThatTheSwarmKeptItsIdentityAndALeader() {
    assertThat(cloud.cluster().swarm().swarmId()).isEqualTo(swarmId);
    assertThat(Duration.ofNanos(LONGEST_GAP.get())).isLessThan(LOST_QUORUM);
  }

  private static List<Node> managerNodes(Predicate<Node.ManagerStatus> status) {
    return cloud.cluster().swarm().nodes().stream()
        .filter(node -> node.manager().filter(status).isPresent())
        .toList();
  }

  private static Set<String> managersOfTheGroup() {
    return cloud.members("managers").stream()
        .map(member -> member.instance().value())
        .collect(Collectors.toSet());
  }

  /**
   * Whether the group and the swarm have the same managers, this many, and all of them are ready.
   * There is one worker.
   */
  private static boolean allManagersWork(int count) {
    List<Node> working =
        managerNodes(Node.ManagerStatus::reachable).stream().filter(Node::isReady).toList();
    return working.size() == count
        && cloud.cluster().swarm().nodes().size() == count + 1
        && cloud.members("managers").stream().allMatch(Group.Member::isInService)
        && managersOfTheGroup()
            .equals(
                working.stream().map(ManagerReplacementTest::instance).collect(Collectors.toSet()));
  }

  private static String instance(Node node) {
    return node.instance().orElseThrow().value();
  }

  /** Upgrades from Docker 20.10 to 26.1. */
  @Test
  @Order(1)
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  void upgradesManagersWithTheLeaderLastAndThenWorkersWithoutLosingReplicas() {
    List<String> left = new ArrayList<>();
    Set<String> old = managersOfTheGroup();
    String leader = instance(managerNodes(Node.ManagerStatus::leader).getFirst());
    String worker = cloud.workers().getFirst();
    cloud.deploy("shop", 2, "--constraint node.role==worker");
    cloud.await("the service", () -> runningTasks() == 2);
    cloud.deployImage("ami-trixie", "managers", SmallCloud.WEB);
    AtomicLong fewest = new AtomicLong(2);

    cloud.upgrade(
        () -> {
          Polling.pause(Duration.ofMillis(500));
          List<String> workers = cloud.workers();
          Set<String> present = managersOfTheGroup();
          old.stream().filter(it -> !present.contains(it) && !left.contains(it)).forEach(left::add);
          if (left.size() < 3) {
            assertThat(workers).containsExactly(worker);
          }
          cloud.await(
              "an answer from the managers",
              () -> fewest.accumulateAndGet(runningTasks(), Math::min) >= 0);
        });

    assertThat(fewest).as("running replicas").hasValue(2);
    assertThat(left).hasSize(3).last().isEqualTo(leader);
    assertThat(cloud.workers()).hasSize(1).doesNotContain(worker);
    assertThat(cloud.cluster().swarm().nodes())
        .extracting(Node::engineVersion)
        .hasSize(4)
        .allMatch(version -> version.startsWith("26.1."));
  }

  private static long runningTasks() {
    return cloud.cluster().swarm().state().tasks().stream().filter(Task::isRunning).count();
  }

  @Test
  @Order(2)
  void replacesALeaderThatDies() {
    String leader = instance(managerNodes(Node.ManagerStatus::leader).getFirst());

    DockerMachines.kill(cloud.engine().docker(), cloud.engine().installation(), leader);

    cloud.await("the dead manager gone", () -> !managersOfTheGroup().contains(leader));
    cloud.await("its replacement", () -> allManagersWork(3));
  }

  /** Portainer, Swarmpit and swarm-cronjob do this. */
  @Test
  @Order(3)
  void runsToolsThatChangeServicesThroughAManagersSocket() {
    cloud.deploy("service", 1);
    cloud.run(
        "docker service create --quiet --detach --name tool --restart-condition none"
            + " --constraint node.role==manager"
            + " --mount type=bind,source=/var/run/docker.sock,target=/var/run/docker.sock "
            + cloud.images().publishProgram("docker")
            + " service scale --detach service=5");

    cloud.await("a task on each manager", () -> cloud.cluster().runningCount("service") == 5);
    // A walk of the whole tree would fail when another container's group vanishes.
    String groups = "shopt -s nullglob; echo /sys/fs/cgroup/{,*/}apps.slice/*/";
    assertThat(cloud.engine().exec(cloud.manager(), groups)).contains("apps.slice");
  }
}
