package dev.apiarist.e2e.swarm;

import static dev.apiarist.cluster.Failures.codeOf;
import static dev.apiarist.docker.DockerSwarmClientFactory.Limits.STANDARD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.apiarist.bootstrap.TestCertificates;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.docker.DockerSwarmClient;
import dev.apiarist.docker.DockerSwarmClientFactory;
import dev.apiarist.docker.RecordedManagers;
import dev.apiarist.local.engine.NodeImage;
import dev.apiarist.local.engine.TestSwarm;
import dev.apiarist.program.Wait;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Breaks a swarm of three real managers step by step, and checks how the Docker API client reacts.
 */
@Tag("integration")
@Order(5)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SwarmFailureTest {
  private static final String ONE = "i-00000000000000001";
  private static final String TWO = "i-00000000000000002";
  private static final String THREE = "i-00000000000000003";
  private static final String OUTSIDER = "i-00000000000000004";

  private static final TaskTemplate.HostPort HTTP = new TaskTemplate.HostPort("tcp", 8080);

  private final TestSwarm engines = TestSwarm.of(NodeImage.TRIXIE);
  private final String one = engines.init(ONE);
  private final String two = engines.join(TWO, "manager", ONE, Map.of());
  private final String three = engines.join(THREE, "manager", ONE, Map.of());
  private final String outsider = engines.start(OUTSIDER, Map.of());

  @AfterAll
  void stop() {
    engines.close();
  }

  @Test
  @Order(1)
  void refusesAClientWithoutACertificateOfTheCluster() {
    TestCertificates otherAuthority = new TestCertificates();
    TestCertificates.Identity foreign = otherAuthority.client("functions");
    DockerSwarmClientFactory.Credentials credentials =
        new DockerSwarmClientFactory.Credentials(
            engines.credentials().caCertificate(), foreign.certificate(), foreign.key());
    DockerSwarmClient swarm = new DockerSwarmClientFactory(() -> credentials).connect(List.of(one));

    assertThatExceptionOfType(DependencyException.class)
        .isThrownBy(swarm::nodes)
        .satisfies(refused -> assertThat(refused.code()).isEqualTo(ErrorCode.SWARM_UNREACHABLE));
    assertThat(
            engines.failingOn(
                TWO, "curl -sS --cacert /etc/docker/ca.pem https://" + one + ":2376/_ping"))
        .contains("certificate required");
  }

  @Test
  @Order(1)
  void skipsAnEngineOutsideTheSwarm() {
    assertThat(engines.at(STANDARD, outsider, two).nodes()).hasSize(3);
    assertThat(codeOf(() -> engines.at(STANDARD, outsider).nodes()))
        .isEqualTo(ErrorCode.SWARM_UNAVAILABLE);
  }

  @Test
  @Order(1)
  void findsAllManagersThroughOneOfThem() {
    assertThat(managersOf(engines.at(STANDARD, three)))
        .startsWith(one)
        .containsExactlyInAnyOrder(one, two, three);
  }

  @Test
  @Order(2)
  void appliesAllConcurrentChanges() throws InterruptedException, ExecutionException {
    NodeId node = nodeAt(three);
    int writers = 3;
    int labels = 10;
    List<Callable<Integer>> work = new ArrayList<>();
    for (int writer = 0; writer < writers; writer++) {
      String prefix = "writer" + writer + ".";
      work.add(() -> label(node, prefix, labels));
    }
    try (ExecutorService threads = Executors.newFixedThreadPool(writers)) {
      for (Future<Integer> done : threads.invokeAll(work)) {
        assertThat(done.get()).isEqualTo(labels);
      }
    }
    Node labelled =
        engines.at(STANDARD, one).nodes().stream()
            .filter(each -> each.id().equals(node))
            .findFirst()
            .orElseThrow();
    assertThat(labelled.nodeLabels()).hasSize(writers * labels);
  }

  @Test
  @Order(3)
  void refusesTheOldJoinTokenAfterARotation() {
    DockerSwarmClient swarm = engines.at(STANDARD, one, two, three);
    String old = swarm.joinToken(Node.Role.WORKER);

    swarm.rotateJoinToken(Node.Role.WORKER);

    assertThat(engines.failingOn(OUTSIDER, "docker swarm join --token " + old + " " + one))
        .contains("valid join token");
    engines.on(
        OUTSIDER,
        "docker swarm leave --force; docker swarm join --token "
            + swarm.joinToken(Node.Role.WORKER)
            + " "
            + one);
    assertThat(swarm.nodes()).hasSize(4);
  }

  @Test
  @Order(4)
  void skipsAWorker() {
    assertThat(engines.at(STANDARD, outsider, three).nodes()).hasSize(4);
  }

  @Test
  @Order(5)
  void waitsForAHangingManagerOnlyOnce() {
    engines.freeze(THREE);
    try {
      List<String> asked = new ArrayList<>();
      DockerSwarmClient swarm =
          RecordedManagers.connect(engines.credentials(), asked, three, two, one);

      assertThat(swarm.nodes()).hasSize(4);
      swarm.services();
      swarm.services();

      assertThat(asked).startsWith(three, two).containsOnlyOnce(three);
    } finally {
      engines.thaw(THREE);
    }
  }

  @Test
  @Order(5)
  void readsTheHostPortsOfARunningTask() {
    engines.on(
        OUTSIDER,
        "tar -ch -C / usr/bin/sleep $(ldd /usr/bin/sleep | grep -o '/[^ ]*')"
            + " | docker import - localhost/sleep:1");
    engines.on(
        ONE,
        "docker service create --quiet --name ports --no-resolve-image --constraint"
            + " node.role==worker --publish mode=host,published=8080,target=80 localhost/sleep:1"
            + " /usr/bin/sleep 1d");

    assertThat(runningTask().revision().template().hostPorts()).containsExactly(HTTP);
  }

  @Test
  @Order(6)
  void findsTheNewLeaderWhenTheOldOneDiesBetweenTwoCalls() {
    DockerSwarmClient swarm = engines.at(STANDARD, one, two, three);
    swarm.services();
    NodeId worker = nodeAt(outsider);
    engines.kill(ONE);

    Set<ErrorCode> failures = retryUntilDone(() -> mark(swarm, worker));

    assertThat(failures).isSubsetOf(ErrorCode.SWARM_UNAVAILABLE, ErrorCode.SWARM_UNREACHABLE);
    assertThat(managersOf(swarm)).first().isIn(two, three);
    assertThat(swarm.nodes())
        .filteredOn(node -> node.id().equals(worker))
        .allSatisfy(node -> assertThat(node.nodeLabels()).containsEntry("marked", "yes"));
  }

  /** Engines may report running tasks without their ports from then on. */
  @Test
  @Order(7)
  void knowsTheHostPortsOfARunningTaskAfterAChangeOfLeader() {
    DockerSwarmClient swarm = engines.at(STANDARD, two, three);
    retryUntilDone(() -> requireReady(swarm, outsider));
    // If the worker finds the new leader late, it counts as down, and Swarm replaces its task.
    retryUntilDone(this::runningTask);

    assertThat(runningTask().revision().template().hostPorts()).containsExactly(HTTP);
  }

  @Test
  @Order(8)
  void refusesToDemoteAManagerThatTheQuorumNeeds() {
    DockerSwarmClient swarm = engines.at(STANDARD, two, three);
    NodeId third = nodeAt(three);
    // The new leader counts the first manager as reachable until it notices the failure.
    retryUntilDone(() -> requireUnreachable(swarm, one));

    assertThat(codeOf(() -> swarm.changeNode(third, NodeChange.role(Node.Role.WORKER))))
        .isEqualTo(ErrorCode.QUORUM_AT_RISK);
  }

  @Test
  @Order(9)
  void reportsAnUnavailableSwarmAfterOneTryOfEachManagerWhenTheQuorumIsLost() {
    engines.kill(TWO);
    List<String> asked = new ArrayList<>();
    DockerSwarmClient swarm =
        RecordedManagers.connect(engines.credentials(), asked, one, two, three);

    // A leader without a quorum answers reads until its election timeout of ten seconds is over.
    Wait.ENGINES.until(
        "a failed read",
        () -> {
          asked.clear();
          return isUnavailable(swarm);
        });

    // A try is one request, after a ping if the manager has never answered.
    assertThat(asked)
        .contains(three)
        .allSatisfy(it -> assertThat(Collections.frequency(asked, it)).isLessThanOrEqualTo(2));
  }

  private int label(NodeId node, String prefix, int count) {
    DockerSwarmClient swarm = engines.at(STANDARD, one, two, three);
    int done = 0;
    while (done < count) {
      try {
        swarm.changeNode(node, labels(Map.of(prefix + done, "x")));
        done++;
      } catch (DependencyException conflict) {
        assertThat(conflict.code()).isEqualTo(ErrorCode.STALE_VERSION);
      }
    }
    return done;
  }

  private static void requireUnreachable(DockerSwarmClient swarm, String address) {
    boolean reachable =
        swarm.nodes().stream()
            .flatMap(node -> node.manager().stream())
            .anyMatch(manager -> manager.address().startsWith(address) && manager.reachable());
    if (reachable) {
      throw new DependencyException(ErrorCode.SWARM_UNAVAILABLE, address + " counts as reachable");
    }
  }

  private static void requireReady(DockerSwarmClient swarm, String address) {
    if (swarm.nodes().stream()
        .noneMatch(node -> node.address().equals(address) && node.isReady())) {
      throw new DependencyException(ErrorCode.SWARM_UNAVAILABLE, address + " is not ready");
    }
  }

  private Task runningTask() {
    return engines.at(STANDARD, one, two, three).state().tasks().stream()
        .filter(Task::isRunning)
        .findFirst()
        .orElseThrow(() -> new DependencyException(ErrorCode.SWARM_UNAVAILABLE, "no task runs"));
  }

  private static void mark(DockerSwarmClient swarm, NodeId node) {
    swarm.changeNode(node, labels(Map.of("marked", "yes")));
  }

  private static NodeChange labels(Map<String, String> labels) {
    return new NodeChange(Optional.empty(), Optional.empty(), labels, Set.of());
  }

  private NodeId nodeAt(String address) {
    return engines.at(STANDARD, one, two, three).nodes().stream()
        .filter(node -> node.address().equals(address))
        .map(Node::id)
        .findFirst()
        .orElseThrow();
  }

  /** The managers that the leader reaches, the leader first. */
  private static List<String> managersOf(DockerSwarmClient swarm) {
    return swarm.nodes().stream()
        .flatMap(node -> node.manager().stream())
        .filter(Node.ManagerStatus::reachable)
        .sorted(Comparator.comparing(manager -> !manager.leader()))
        .map(Node.ManagerStatus::host)
        .toList();
  }

  /** Repeats a call until it succeeds, and returns the failures before that. */
  private static Set<ErrorCode> retryUntilDone(Runnable call) {
    Set<ErrorCode> failures = new HashSet<>();
    Wait.ENGINES.until(
        "a successful call",
        () -> {
          try {
            call.run();
            return true;
          } catch (DependencyException failed) {
            failures.add(failed.code());
            throw failed;
          } catch (RuntimeException unexpected) {
            throw new AssertionError(unexpected);
          }
        });
    return failures;
  }

  private static boolean isUnavailable(DockerSwarmClient swarm) {
    try {
      swarm.nodes();
      return false;
    } catch (DependencyException failed) {
      assertThat(failed.code()).isIn(ErrorCode.SWARM_UNAVAILABLE, ErrorCode.SWARM_UNREACHABLE);
      return true;
    } catch (RuntimeException unexpected) {
      throw new AssertionError(unexpected);
    }
  }
}
