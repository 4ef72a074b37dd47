package dev.apiarist.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.json.Json;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Boots machines with the real loader and node script, and with signed requests to enroll. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class BootTest {
  @TempDir Path directory;
  @AutoClose private BootTestCluster cluster;

  @BeforeEach
  void open() throws IOException {
    cluster = new BootTestCluster(directory);
  }

  @Nested
  class TheFirstManager {
    @Test
    void createsTheSwarmAndClosesTheLease() throws IOException {
      Machine manager = cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst();

      assertBoots(manager);

      assertThat(cluster.responses)
          .containsExactly("configure 200", "certificate 200", "join 200", "initialised 200");
      assertThat(manager.engine.calls).containsExactly("POST /swarm/init");
      assertThat(manager.engine.entries.getFirst())
          .containsEntry("AdvertiseAddr", "10.0.0.1:2377")
          .containsEntry("Availability", "pause");
      assertThat(cluster.firstManager.current().orElseThrow().swarmId()).isPresent();
      assertThat(cluster.parameters.get(List.of("managers")).get("managers"))
          .isEqualTo("[{\"instance\":\"" + manager.instance.id() + "\",\"address\":\"10.0.0.1\"}]");
    }

    @Test
    void startsItsEngineOnceWithLabelsAndMutualTls() throws IOException {
      Machine manager =
          cluster
              .launch("managers", Node.Role.MANAGER, 1, Map.of("docker.role", "boss"))
              .getFirst();

      assertBoots(manager);

      assertThat(manager.lines("starts.log")).containsExactly("started");
      assertThat(manager.lines("calls.log")).containsExactly("service docker start");
      Map<String, ?> atStart = Json.parseObject(manager.file("run/started"));
      assertThat(Json.at(atStart, "hosts"))
          .isEqualTo(List.of("unix:///run/docker.sock", "tcp://10.0.0.1:2376"));
      assertThat(Json.at(atStart, "tlsverify")).isEqualTo(true);
      assertThat(manager.engine.labels())
          .containsEntry("docker.role", "boss")
          .containsEntry("apiarist.instance", manager.instance.id().value())
          .containsEntry("apiarist.group", "managers")
          .containsEntry("apiarist.node-script", "5")
          .containsEntry("apiarist.purchase", "on-demand");
    }

    @Test
    void hasAPrivateKeyAndACertificateOfTheClustersAuthority() throws IOException {
      Machine manager = cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst();

      assertBoots(manager);

      Path tls = manager.root.resolve("etc/apiarist/tls");
      assertThat(
              Commands.run(
                      tls,
                      "openssl",
                      "verify",
                      "-purpose",
                      "sslserver",
                      "-verify_ip",
                      "10.0.0.1",
                      "-CAfile",
                      "ca.pem",
                      "server.pem")
                  .output())
          .contains("OK");
      assertThat(Files.getPosixFilePermissions(tls.resolve("server-key.pem"))).hasSize(2);
    }
  }

  @Nested
  class ThreeManagersAtOnce {
    @Test
    void createExactlyOneSwarm() throws Exception {
      List<Machine> managers = cluster.launch("managers", Node.Role.MANAGER, 3, Map.of());

      try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
        List<Future<Commands.Result>> boots = new ArrayList<>();
        for (Machine manager : managers) {
          boots.add(executor.submit(manager::boot));
        }
        for (Future<Commands.Result> boot : boots) {
          assertThat(boot.get().status()).as(boot.get().output()).isZero();
        }
      }

      assertThat(managers.stream().flatMap(manager -> manager.engine.calls.stream()))
          .containsExactlyInAnyOrder("POST /swarm/init", "POST /swarm/join", "POST /swarm/join");
      assertThat(cluster.swarm.nodes()).hasSize(3).allMatch(node -> node.manager().isPresent());
    }
  }

  @Nested
  class ASecondManager {
    private Machine first;
    private Machine second;

    @BeforeEach
    void createASwarm() throws IOException {
      List<Machine> managers = cluster.launch("managers", Node.Role.MANAGER, 2, Map.of());
      first = managers.get(0);
      second = managers.get(1);
      assertBoots(first);
      cluster.responses.clear();
    }

    @Test
    void waitsForASlowEngineWithoutLeaving() throws IOException {
      second.engine.joinSlowly(30);

      assertBoots(second);

      assertThat(second.engine.calls).containsExactly("POST /swarm/join");
      assertThat(cluster.swarm.nodes()).hasSize(2).allMatch(node -> node.manager().isPresent());
    }

    @Test
    void doesNotLeaveAfterAFailedJoinWhileTheManagersListIt() throws IOException {
      second.storeNodeCertificate(
          cluster.swarm.join(
              second.instance.id(), second.instance.privateAddress(), Node.Role.MANAGER, Map.of()));
      second.engine.state("error");
      second.shortTimeout();

      Commands.Result result = second.boot();

      assertThat(result.status()).as(result.output()).isOne();
      assertThat(second.engine.calls).isEmpty();
      assertThat(cluster.responses).contains("leave 202").endsWith("failed 200");
      assertThat(cluster.journal.decisions(DecisionKind.ENROLL).getLast().reason())
          .contains("leaving could cost the quorum");
      assertThat(cluster.failures()).containsOnlyKeys(second.instance.id().value());
    }

    @Test
    void leavesAndJoinsAgainWhenTheManagersDoNotListIt() throws IOException {
      NodeId dead =
          cluster.swarm.join(
              "",
              second.instance.privateAddress(),
              Node.Role.MANAGER,
              Node.Availability.ACTIVE,
              Map.of());
      cluster.swarm.setRaftMember(dead, false);
      cluster.swarm.state(dead, Node.State.UNKNOWN);
      second.storeNodeCertificate(dead);
      second.engine.failNextJoin("error");

      assertBoots(second);

      assertThat(second.engine.calls)
          .containsExactly("POST /swarm/join", "POST /swarm/leave?force=1", "POST /swarm/join");
      assertThat(cluster.responses).containsSubsequence("join 200", "leave 200", "join 200");
      assertThat(cluster.swarm.nodes()).hasSize(2).allMatch(node -> node.manager().isPresent());
    }

    @Test
    void doesNotLeaveWhileNoManagerAnswers() throws IOException {
      second.engine.state("error");
      cluster.swarm.setUnresponsive(true);
      second.shortTimeout();

      assertThat(second.boot().status()).isOne();

      assertThat(second.engine.calls).isEmpty();
      assertThat(cluster.responses).contains("leave 202");
    }
  }

  @Nested
  class AWorker {
    private List<Machine> managers = List.of();

    @BeforeEach
    void createASwarm() throws IOException {
      managers = cluster.launch("managers", Node.Role.MANAGER, 2, Map.of());
      for (Machine manager : managers) {
        assertBoots(manager);
      }
      cluster.responses.clear();
    }

    @Test
    void joinsAsPausedThroughAllReachableManagersWithTheWorkerToken() throws IOException {
      Machine worker = worker();

      assertBoots(worker);

      assertThat(cluster.responses)
          .containsExactly("configure 200", "images 200", "join 200", "joined 200");
      assertThat(worker.engine.entries.getFirst())
          .containsEntry("JoinToken", cluster.swarm.joinToken(Node.Role.WORKER))
          .containsEntry("RemoteAddrs", List.of("10.0.0.1:2377", "10.0.0.2:2377"))
          .containsEntry("Availability", "pause");
      assertThat(Json.parseObject(worker.file("run/started")))
          .doesNotContainKeys("hosts", "tlsverify");
      assertThat(worker.root.resolve("etc/apiarist/tls")).doesNotExist();
    }

    @Test
    void recordsHowLongEachStepTook() throws IOException {
      Machine worker = worker();

      assertBoots(worker);
      assertBoots(worker);

      assertThat(cluster.journal.decisions(DecisionKind.ENROLL))
          .filteredOn(decision -> decision.subject().name().equals(worker.instance.id().value()))
          .extracting(Decision::reason)
          .filteredOn(reason -> reason.startsWith("its node is Ready"))
          .satisfiesExactly(
              launch ->
                  assertThat(launch)
                      .matches(
                          "its node is Ready after \\d+ s: boot \\d+ s, configuration \\d s,"
                              + " packages \\d s, engine \\d s, images \\d s, join \\d s"),
              reboot -> assertThat(reboot).isEqualTo("its node is Ready"));
    }

    @Test
    void usesTheSecondManagerWhenTheFirstIsUnreachable() throws IOException {
      Machine worker = worker();
      cluster.swarm.join(
          new InstanceId("i-00000000000000fff"), "10.0.0.99", Node.Role.MANAGER, Map.of());
      cluster.swarm.kill(nodeOf(managers.get(0)).id());

      assertBoots(worker);

      assertThat(worker.engine.entries.getFirst().get("RemoteAddrs"))
          .isEqualTo(List.of("10.0.0.2:2377", "10.0.0.99:2377"));
    }

    @Test
    void reportsAFailureWhenNoManagerIsReachableBeforeTheTimeout() throws IOException {
      cluster.swarm.setUnresponsive(true);
      Machine worker = worker();
      worker.shortTimeout();

      Commands.Result result = worker.boot();

      assertThat(result.status()).as(result.output()).isOne();
      assertThat(cluster.journal.decisions(DecisionKind.ENROLL).getLast())
          .satisfies(
              last -> {
                assertThat(last.outcome()).isEqualTo(Decision.Outcome.FAILED);
                assertThat(last.reason()).contains("no manager of the swarm answers");
                assertThat(last.subject().name()).isEqualTo(worker.instance.id().value());
              });
      assertThat(cluster.failures()).containsOnlyKeys(worker.instance.id().value());
    }

    @Test
    void clearsAFailedJoinAndTriesAgain() throws IOException {
      Machine worker = worker();
      worker.engine.failNextJoin("error");
      worker.engine.failNextJoin("inactive");

      assertBoots(worker);

      assertThat(worker.engine.calls)
          .containsExactly(
              "POST /swarm/join",
              "POST /swarm/leave?force=1",
              "POST /swarm/join",
              "POST /swarm/join");
      assertThat(cluster.responses).filteredOn("join 200"::equals).hasSize(3);
    }

    @Test
    void writesNoTokenOrKeyToLogsArgumentsFilesOrJournal() throws IOException {
      Machine worker = worker();
      worker.engine.failNextJoin("inactive");

      Commands.Result result = assertBoots(worker);

      List<String> secrets =
          List.of(
              cluster.swarm.joinToken(Node.Role.WORKER),
              cluster.swarm.joinToken(Node.Role.MANAGER),
              "secret/",
              "token//",
              "PRIVATE KEY");
      assertThat(result.output()).doesNotContain(secrets).contains("SWMTKN-...");
      assertThat(worker.logs.toString()).doesNotContain(secrets).contains("SWMTKN-...");
      assertThat(worker.file("curl.log")).isNotEmpty().doesNotContain(secrets);
      assertThat(cluster.journal.decisions().toString()).doesNotContain(secrets);
      try (Stream<Path> files = Files.walk(worker.root)) {
        assertThat(files.filter(Files::isRegularFile).map(BootTest::read))
            .isNotEmpty()
            .noneMatch(content -> secrets.stream().anyMatch(content::contains));
      }
    }

    private Machine worker() throws IOException {
      return cluster.launch("web", Node.Role.WORKER, 1, Map.of()).getFirst();
    }
  }

  @Nested
  class EnrollRequests {
    @Test
    void areRetriedUntilAwsListsTheInstance() throws IOException {
      Machine manager = cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst();
      List<String> hiddenRequests = new ArrayList<>();
      cluster.hide(id -> hiddenRequests.size() < 2 && hiddenRequests.add(id));

      assertBoots(manager);

      assertThat(cluster.responses).startsWith("configure 202", "configure 202", "configure 200");
      assertThat(manager.lines("sleep.log")).startsWith("3", "3");
    }

    @Test
    void backOffWhileEnrollFails() throws IOException {
      Machine manager = cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst();
      cluster.outage(500, 502, 429, 503);

      assertBoots(manager);

      assertThat(manager.lines("sleep.log")).startsWith("1", "2", "4", "8");
    }

    @Test
    void areRetriedUntilAwsRecognizesTheRole() throws IOException {
      Machine manager = cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst();
      cluster.outage(403, 403);

      assertBoots(manager);

      assertThat(cluster.responses).startsWith("configure 403", "configure 403", "configure 200");
    }

    @Test
    void areSignedWithTheSessionToken() throws IOException {
      assertBoots(cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst());

      assertThat(cluster.tokenSigned).hasSize(4).doesNotContain(false);
    }

    @Test
    void reportAnInvalidTagAndEndTheLaunch() throws IOException {
      Machine worker =
          cluster.launch("web", Node.Role.WORKER, 1, Map.of("docker.two words", "x")).getFirst();

      Commands.Result result = worker.boot();

      assertThat(result.status()).isOne();
      assertThat(result.output()).contains("HTTP 409", "docker.two words");
      assertThat(worker.lines("starts.log")).isEmpty();
      assertThat(cluster.failures().values())
          .singleElement()
          .asString()
          .contains("docker.two words");
      assertThat(cluster.journal.decisions(DecisionKind.ENROLL).getLast().outcome())
          .isEqualTo(Decision.Outcome.REFUSED);
    }
  }

  @Nested
  class TheBootLog {
    @Test
    void isWrittenToCloudWatchLogsEvenIfThrottled() throws IOException {
      Machine manager = cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst();
      manager.throttledLogCalls.set(2);

      assertBoots(manager);

      assertThat(log(manager))
          .startsWith("apiarist: setting up " + manager.instance.id() + " as a manager")
          .endsWith("apiarist: " + manager.instance.id() + " has joined as a manager");
    }

    @Test
    void isWrittenWhenEnrollRefusesTheMachine() throws IOException {
      Machine worker =
          cluster
              .launch("web", Node.Role.WORKER, 1, Map.of("docker.\"two\" words", "x"))
              .getFirst();

      assertThat(worker.boot().status()).isOne();

      assertThat(log(worker)).singleElement().asString().contains("HTTP 409", "docker.'two' words");
    }

    private List<String> log(Machine machine) {
      return machine.logs.getOrDefault("/apiarist/demo/nodes " + machine.instance.id(), List.of());
    }
  }

  @Nested
  class ALaterBoot {
    @Test
    void changesNothingOnACompleteNode() throws IOException {
      Machine manager = cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst();
      assertBoots(manager);
      Map<Path, Object> before = manager.configuration();

      assertThat(assertBoots(manager).output()).doesNotContain("wrote", "engine: ");

      assertThat(manager.configuration()).isEqualTo(before).hasSizeGreaterThan(5);
      assertThat(manager.engine.calls).containsExactly("POST /swarm/init");
      assertThat(manager.lines("starts.log")).hasSize(1);
      assertThat(cluster.responses).endsWith("configure 200", "joined 200");
    }

    @Test
    void letsAWorkerJoinAgainAfterItLostItsMembership() throws IOException {
      assertBoots(cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst());
      Machine worker = cluster.launch("web", Node.Role.WORKER, 1, Map.of()).getFirst();
      assertBoots(worker);
      worker.engine.state("error");

      assertBoots(worker);

      assertThat(worker.engine.calls)
          .containsExactly("POST /swarm/join", "POST /swarm/leave?force=1", "POST /swarm/join");
    }

    @Test
    void keepsTheDataOfAManagerThatLostItsMembership() throws IOException {
      Machine manager = cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst();
      assertBoots(manager);
      manager.engine.state("error");

      Commands.Result result = manager.boot();

      assertThat(result.status()).isOne();
      assertThat(manager.engine.calls).containsExactly("POST /swarm/init");
      assertThat(cluster.journal.decisions(DecisionKind.ENROLL).getLast().reason())
          .contains("leaving would destroy its copy of the swarm's data");
    }

    @Test
    void writesChangedTagsWithoutRestartingTheEngine() throws IOException {
      Map<String, String> tags = new HashMap<>(Map.of("docker.role", "a"));
      assertBoots(cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst());
      Machine worker = cluster.launch("web", Node.Role.WORKER, 1, tags).getFirst();
      assertBoots(worker);
      Files.writeString(worker.root.resolve("etc/docker/daemon.json"), "{}");

      assertThat(assertBoots(worker).output()).contains("when the engine starts next");

      assertThat(worker.lines("starts.log")).hasSize(1);
      assertThat(worker.file("etc/docker/daemon.json")).contains("docker.role=a");
    }
  }

  private Commands.Result assertBoots(Machine machine) throws IOException {
    Commands.Result result = machine.boot();
    assertThat(result.status()).as(result.output()).isZero();
    return result;
  }

  private Node nodeOf(Machine machine) {
    return cluster.swarm.nodesOf(machine.instance.id()).getFirst();
  }

  private static String read(Path file) {
    try {
      return new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }
}
