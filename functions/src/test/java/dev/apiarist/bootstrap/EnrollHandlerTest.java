package dev.apiarist.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.bootstrap.EnrollResponse.Refusal;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.group.GroupName;
import dev.apiarist.cluster.group.Instance;
import dev.apiarist.controller.volume.VolumeNote;
import dev.apiarist.controller.volume.VolumeRequests;
import dev.apiarist.fake.EnrollTestCluster;
import dev.apiarist.json.Json;
import dev.apiarist.pass.PendingLifecycleAction;
import dev.apiarist.settings.Section;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.Decision;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the responses to authorized instances, and failures. */
class EnrollHandlerTest {
  private final EnrollTestCluster cluster = EnrollTestCluster.withSecrets();

  private static EnvironmentMapping mapping(String json) {
    return EnvironmentMapping.read(Section.of("", Map.of("environment", Json.parseObject(json))));
  }

  @Nested
  class Certificates {
    @Test
    void areRefusedForWorkers() {
      Instance worker = cluster.launch("web", Node.Role.WORKER, 1).getFirst();
      EnrollTestCluster.assertRefused(
          cluster.ask(worker, Node.Role.WORKER, "certificate"), Refusal.WRONG_ROLE);
    }

    @Test
    void areRefusedForAMalformedRequest() {
      Instance manager = cluster.launch("managers", Node.Role.MANAGER, 1).getFirst();
      EnrollTestCluster.assertRefused(
          cluster.ask(manager, Node.Role.MANAGER, "certificate"), Refusal.MALFORMED);
    }
  }

  @Nested
  class Tags {
    @Test
    void areReportedWhenMissing() {
      EnvironmentMapping mapping = mapping("{\"example.db.host\":{\"name\":\"DB_HOST\"}}");
      Instance worker = cluster.launch("web", Node.Role.WORKER, 1).getFirst();
      EnrollResponse response =
          cluster
              .enrollHandler(cluster.firstManager, mapping)
              .handle(EnrollTestCluster.arn(worker, Node.Role.WORKER), "{\"phase\":\"configure\"}");
      EnrollTestCluster.assertRefused(response, Refusal.UNUSABLE_TAGS);
      assertThat(((EnrollResponse.Refused) response).reason())
          .contains("example.db.host", "DB_HOST");
      assertThat(failure()).contains("example.db.host");
    }

    @Test
    void haveTheirDefaultValueWhenMissing() {
      EnvironmentMapping mapping =
          mapping("{\"example.db.host\":{\"name\":\"DB_HOST\",\"default\":\"db internal\"}}");
      Instance worker = cluster.launch("web", Node.Role.WORKER, 1).getFirst();
      EnrollResponse response =
          cluster
              .enrollHandler(cluster.firstManager, mapping)
              .handle(EnrollTestCluster.arn(worker, Node.Role.WORKER), "{\"phase\":\"configure\"}");
      assertThat(((EnrollResponse.Text) response).body()).contains("DB_HOST=db internal");
    }
  }

  @Nested
  class Images {
    private static final String ECR = "123456789012.dkr.ecr.eu-west-1.amazonaws.com/";

    private Instance worker;

    @BeforeEach
    void launchAWorker() {
      cluster.join(cluster.launch("managers", Node.Role.MANAGER, 1).getFirst(), Node.Role.MANAGER);
      worker = cluster.launch("web", Node.Role.WORKER, 1).getFirst();
      addService("idle", 0, "node.labels.apiarist.group==web");
      addService("elsewhere", 1, "node.labels.apiarist.group==database");
    }

    @Test
    void areThoseOfServicesThatFitWithPendingTasksFirst() {
      addService("pending", 1, "node.role==worker");
      cluster.swarm.createService("public", 1, Map.of(), List.of());

      assertThat(images()).isEqualTo(awaited(1, ECR + "pending\n" + ECR + "idle\n"));
    }

    @Test
    void areNotAwaitedByTasksThatCannotRunOnTheNode() {
      assertThat(images()).isEqualTo(new EnrollResponse.Text(ECR + "idle\n"));
    }

    @Test
    void doNotDelayPendingTasksWithAnImageOfAnotherRegistry() {
      cluster.swarm.createService("public", 1, Map.of(), List.of("node.role==worker"));

      assertThat(images()).isEqualTo(awaited(0, ECR + "idle\n"));
    }

    @Test
    void countOnceIfServicesShareThem() {
      addService("pending", 1, "node.role==worker");
      ServiceId twin =
          cluster.swarm.createService("twin", 1, Map.of(), List.of("node.role==worker"));
      cluster.swarm.change(twin, it -> it.image(ECR + "pending"));

      assertThat(images()).isEqualTo(awaited(1, ECR + "pending\n" + ECR + "idle\n"));
    }

    @Test
    void holdBackTheWorkersTasksUntilItConfirmsItsJoin() {
      images();
      assertThat(pulling()).containsExactly(worker.id().value());

      cluster.join(worker, Node.Role.WORKER);
      assertThat(pulling()).isEmpty();
    }

    private List<String> pulling() {
      return new ControllerMemory(cluster.leases, cluster.clock.instant())
          .subjects(PendingLifecycleAction.PULLING);
    }

    @Test
    void areNotAwaitedInAWarmPool() {
      addService("pending", 1, "node.role==worker");
      GroupName spare = cluster.asg.create("spare", Node.Role.WORKER, 0, 1, Map.of());
      worker = cluster.instances.get(cluster.asg.launchIntoWarmPool(spare));

      assertThat(images()).isEqualTo(new EnrollResponse.Text(ECR + "pending\n"));
    }

    private EnrollResponse images() {
      cluster.swarm.tick();
      return cluster.ask(worker, Node.Role.WORKER, "images");
    }

    private static EnrollResponse awaited(int count, String lines) {
      return new EnrollResponse.Text("text/plain", Map.of("apiarist-awaited", "" + count), lines);
    }

    private void addService(String name, int replicas, String constraint) {
      ServiceId id = cluster.swarm.createService(name, replicas, Map.of(), List.of(constraint));
      cluster.swarm.change(id, it -> it.image(ECR + name));
    }
  }

  @Test
  void anInstanceOfAWarmPoolGetsItsScriptButCannotJoin() {
    cluster.join(cluster.launch("managers", Node.Role.MANAGER, 1).getFirst(), Node.Role.MANAGER);
    GroupName web = cluster.asg.create("web", Node.Role.WORKER, 0, 1, Map.of());
    Instance warm = cluster.instances.get(cluster.asg.launchIntoWarmPool(web));

    assertThat(cluster.ask(warm, Node.Role.WORKER, "configure"))
        .isInstanceOf(EnrollResponse.Text.class);
    assertThat(List.of("join", "certificate", "joined"))
        .allSatisfy(
            phase ->
                assertThat(cluster.ask(warm, Node.Role.WORKER, phase))
                    .isInstanceOf(EnrollResponse.Wait.class));

    cluster.asg.returnToService(warm.id());
    cluster.join(warm, Node.Role.WORKER);
  }

  @Nested
  class Volumes {
    private final Instance worker = cluster.launch("web", Node.Role.WORKER, 1).getFirst();

    private EnrollResponse ask() {
      return send("");
    }

    private EnrollResponse send(String more) {
      return cluster
          .enrollHandler()
          .handle(
              EnrollTestCluster.arn(worker, Node.Role.WORKER),
              "{\"phase\":\"volume\",\"name\":\"us-east-1a/shop_data\"%s}".formatted(more));
    }

    private void note(String instance, String reason, boolean isRefused) {
      cluster.note("us-east-1a", new VolumeNote("vol-1", instance, reason, isRefused));
    }

    @Test
    void areReturnedOnlyToTheInstanceThatHasThem() {
      note(worker.id().value(), "", false);
      assertThat(ask()).isEqualTo(new EnrollResponse.Text("vol-1"));

      note("i-0000000000000beef", "it is attached to i-0000000000000beef", false);
      assertThat(ask())
          .isEqualTo(
              new EnrollResponse.Wait(
                  Duration.ofSeconds(1), "it is attached to i-0000000000000beef"));
    }

    @Test
    void addNothingToNodesOfAClusterWithoutThem() {
      assertThat(cluster.ask(worker, Node.Role.WORKER, "configure"))
          .isInstanceOfSatisfying(
              EnrollResponse.Text.class,
              script ->
                  assertThat(script.body())
                      .contains("\nvolume_driver='' ", "[[ -z $volume_driver ]] || install")
                      .doesNotContain("VolumeDriver"));
    }

    @Test
    void areWrittenFromTheNodesWordUntilItsNextMount() {
      note(worker.id().value(), "", false);

      assertThat(send(",\"released\":true")).isInstanceOf(EnrollResponse.Accepted.class);
      assertThat(
              cluster.clients().memory().get(VolumeRequests.VOLUME_WRITTEN, "us-east-1a/shop_data"))
          .contains(worker.id().value());

      assertThat(ask()).isInstanceOf(EnrollResponse.Text.class);
      assertThat(cluster.clients().memory().subjects(VolumeRequests.VOLUME_WRITTEN)).isEmpty();

      note("i-0000000000000beef", "", false);
      assertThat(send(",\"released\":true")).isInstanceOf(EnrollResponse.Accepted.class);
      assertThat(cluster.clients().memory().subjects(VolumeRequests.VOLUME_WRITTEN)).isEmpty();
    }

    @Test
    void needAProofForTheirReleaseFromADriverThatHasOne() {
      note(worker.id().value(), "", false);
      assertThat(send(",\"canFormat\":true")).isInstanceOf(EnrollResponse.Text.class);
      String self = EnrollTestCluster.arn(worker, Node.Role.WORKER);
      String released = ",\"released\":true";

      EnrollTestCluster.assertRefused(send(released), Refusal.FOREIGN);
      EnrollTestCluster.assertRefused(
          send(released + cluster.sts.proof(self + "0")), Refusal.FOREIGN);
      assertThat(cluster.clients().memory().subjects(VolumeRequests.VOLUME_WRITTEN)).isEmpty();

      assertThat(send(released + cluster.sts.proof(self)))
          .isInstanceOf(EnrollResponse.Accepted.class);
      assertThat(cluster.clients().memory().subjects(VolumeRequests.VOLUME_WRITTEN)).hasSize(1);
    }

    @Test
    void wakeTheControllerUntilTheyAreAttached() {
      assertThat(ask()).isInstanceOf(EnrollResponse.Wait.class);
      assertThat(cluster.events.take()).hasSize(1);

      note("", "AttachmentLimitExceeded: the instance has too many volumes", true);
      EnrollResponse refused = ask();

      EnrollTestCluster.assertRefused(refused, Refusal.VOLUME_REFUSED);
      assertThat(((EnrollResponse.Refused) refused).reason()).contains("AttachmentLimitExceeded");
      assertThat(cluster.journal.decisions(DecisionKind.ENROLL)).isEmpty();
      assertThat(cluster.events.take()).hasSize(1);
    }
  }

  @Nested
  class Failures {
    @ParameterizedTest
    @EnumSource(ErrorCode.class)
    void ofAwsReturnARetryTime(ErrorCode code) {
      Instance manager = cluster.launch("managers", Node.Role.MANAGER, 1).getFirst();
      cluster.asg.failNext(1, code);
      assertThat(cluster.ask(manager, Node.Role.MANAGER, "configure"))
          .isInstanceOfSatisfying(
              EnrollResponse.Unavailable.class,
              answer -> {
                assertThat(answer.code()).isEqualTo(code.name());
                assertThat(answer.after()).isPositive();
              });
      assertThat(cluster.journal.decisions(DecisionKind.ENROLL))
          .hasSize(code.isRetryable() ? 0 : 1);
    }

    @Test
    void causedByMissingPermissionsAreRecordedOnce() {
      Instance manager = cluster.launch("managers", Node.Role.MANAGER, 1).getFirst();
      cluster.instances.setFailure(Optional.of(ErrorCode.ACCESS_DENIED));
      for (int i = 0; i < 5; i++) {
        cluster.ask(manager, Node.Role.MANAGER, "configure");
      }
      assertThat(cluster.journal.decisions(DecisionKind.ENROLL))
          .singleElement()
          .satisfies(
              decision -> {
                assertThat(decision.outcome()).isEqualTo(Outcome.FAILED);
                assertThat(decision.reason()).contains("ACCESS_DENIED", "DescribeInstances");
              });
    }

    @Test
    void ofANodeAreRecordedWithoutTokensAndReportedToTheController() {
      Instance manager = cluster.launch("managers", Node.Role.MANAGER, 1).getFirst();
      EnrollResponse response =
          cluster
              .enrollHandler()
              .handle(
                  EnrollTestCluster.arn(manager, Node.Role.MANAGER),
                  "{\"phase\":\"failed\",\"reason\":\"bad SWMTKN-1-abc-def\\n"
                      + "x".repeat(900)
                      + "\"}");
      assertThat(response).isEqualTo(new EnrollResponse.Accepted());
      assertThat(cluster.journal.decisions(DecisionKind.ENROLL).getLast().reason())
          .startsWith("the bootstrap failed: bad SWMTKN-... x")
          .hasSizeLessThan(600);
      assertThat(cluster.failures()).containsOnlyKeys(manager.id().value());
      assertThat(failure()).doesNotContain("abc").hasSizeLessThan(600);
      assertThat(cluster.events.take()).hasSize(1);
    }
  }

  @Test
  void whatAllNodesOfAGroupLackIsRecordedOnce() {
    Instance manager = cluster.launch("managers", Node.Role.MANAGER, 1).getFirst();
    cluster.join(manager, Node.Role.MANAGER);
    for (Instance worker : cluster.launch("web", Node.Role.WORKER, 2)) {
      cluster.join(worker, Node.Role.WORKER);
      EnrollResponse response =
          cluster
              .enrollHandler()
              .handle(
                  EnrollTestCluster.arn(worker, Node.Role.WORKER),
                  "{\"phase\":\"joined\",\"warning\":\"its kernel lacks ip_vs\"}");
      assertThat(response).isEqualTo(new EnrollResponse.Accepted());
    }

    assertThat(cluster.journal.decisions(DecisionKind.ENROLL))
        .extracting(Decision::reason)
        .filteredOn(reason -> reason.contains("ip_vs"))
        .containsExactly("it joined, but its kernel lacks ip_vs");
  }

  /** Anyone who may invoke the function writes the event, and the caller in it. */
  @Nested
  class Senders {
    private Instance manager;

    @BeforeEach
    void launchAManager() {
      cluster.parameters.put(IdentityCheck.SINCE, cluster.clock.instant().toString());
      cluster.clock.advance(Duration.ofMinutes(1));
      manager = cluster.launch("managers", Node.Role.MANAGER, 1).getFirst();
    }

    private EnrollResponse join(String proof) {
      return cluster
          .enrollHandler()
          .handle(
              EnrollTestCluster.arn(manager, Node.Role.MANAGER),
              "{\"phase\":\"join\"" + proof + "}");
    }

    @Test
    void joinWithAProofFromSts() {
      String self = EnrollTestCluster.arn(manager, Node.Role.MANAGER);

      assertThat(EnrollTestCluster.createsSwarm(join(cluster.sts.proof(self)))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
        strings = {"join", "certificate", "leave", "failed", "backup", "gossip", "restored"})
    void withoutAProofGetNothingThatGivesAccess(String phase) {
      EnrollTestCluster.assertRefused(
          cluster.ask(manager, Node.Role.MANAGER, phase), Refusal.FOREIGN);

      assertThat(cluster.ask(manager, Node.Role.MANAGER, "configure"))
          .isInstanceOf(EnrollResponse.Text.class);
      assertThat(cluster.failures()).isEmpty();
    }

    @Test
    void withTheProofOfAnotherCallerAreRefused() {
      String other = "arn:aws:sts::123456789012:assumed-role/ci/somebody";

      EnrollTestCluster.assertRefused(join(cluster.sts.proof(other)), Refusal.FOREIGN);
    }

    @Test
    void whoseProofStsRejectsTryAgain() {
      String invalid =
          ",\"proof\":\"ASIAUNKNOWNUNKNOWN 20261224T083000Z t " + "0".repeat(64) + "\"";

      assertThat(join(invalid)).isInstanceOf(EnrollResponse.Unavailable.class);
    }

    @Test
    void fromAnEarlierVersionNeedNoProof() {
      cluster.parameters.put(
          IdentityCheck.SINCE, cluster.clock.instant().plus(Duration.ofMinutes(15)).toString());

      assertThat(EnrollTestCluster.createsSwarm(join(""))).isTrue();
    }
  }

  @Nested
  class WakeRequests {
    @Test
    void fromManagersStartTheController() {
      Instance manager = cluster.launch("managers", Node.Role.MANAGER, 1).getFirst();

      assertThat(cluster.ask(manager, Node.Role.MANAGER, "wake"))
          .isEqualTo(new EnrollResponse.Accepted());

      assertThat(cluster.events.take()).hasSize(1);
      assertThat(cluster.journal.decisions(DecisionKind.ENROLL)).isEmpty();
    }

    @Test
    void fromWorkersAreRefused() {
      Instance worker = cluster.launch("web", Node.Role.WORKER, 1).getFirst();

      EnrollTestCluster.assertRefused(
          cluster.ask(worker, Node.Role.WORKER, "wake"), Refusal.WRONG_ROLE);

      assertThat(cluster.events.take()).isEmpty();
    }

    @Test
    void forLoadAreLimitedForAllWorkersTogether() {
      List<Instance> workers = cluster.launch("web", Node.Role.WORKER, 2);

      assertThat(cluster.ask(workers.getFirst(), Node.Role.WORKER, "load"))
          .isEqualTo(new EnrollResponse.Accepted());
      cluster.clock.advance(Duration.ofSeconds(5));
      assertThat(cluster.ask(workers.getLast(), Node.Role.WORKER, "load"))
          .isInstanceOf(EnrollResponse.Wait.class);
      assertThat(cluster.events.take()).hasSize(1);

      cluster.clock.advance(Duration.ofSeconds(5));
      assertThat(cluster.ask(workers.getLast(), Node.Role.WORKER, "load"))
          .isEqualTo(new EnrollResponse.Accepted());
      assertThat(cluster.events.take()).hasSize(1);
      assertThat(cluster.journal.decisions(DecisionKind.ENROLL)).isEmpty();
    }

    @Test
    void forLoadAreNeverLimitedForManagers() {
      Instance worker = cluster.launch("web", Node.Role.WORKER, 1).getFirst();
      Instance manager = cluster.launch("managers", Node.Role.MANAGER, 1).getFirst();
      cluster.ask(worker, Node.Role.WORKER, "load");

      for (String phase : List.of("load", "load", "wake")) {
        assertThat(cluster.ask(manager, Node.Role.MANAGER, phase))
            .isEqualTo(new EnrollResponse.Accepted());
      }
      assertThat(cluster.events.take()).hasSize(4);
    }
  }

  private String failure() {
    assertThat(cluster.failures()).hasSize(1);
    return cluster.failures().values().iterator().next();
  }
}
