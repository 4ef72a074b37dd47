package dev.apiarist.controller.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.bootstrap.EnrollResponse;
import dev.apiarist.cluster.BlockVolumes;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.fake.EnrollTestCluster;
import dev.apiarist.fake.Interruptions;
import dev.apiarist.fake.TaskTemplates;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VolumeReconcilerTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final LifecycleTestCluster cluster = withDatabase();

  private static LifecycleTestCluster withDatabase() {
    LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();
    cluster.useVolumes();
    cluster.workers(2);
    mount(cluster, cluster.swarm.createService("db", 1, Map.of(), List.of()), Map.of());
    cluster.run(MINUTE);
    return cluster;
  }

  private static void mount(
      LifecycleTestCluster cluster, ServiceId service, Map<String, String> options) {
    mount(cluster, service, "shop_data", options);
  }

  private static void mount(
      LifecycleTestCluster cluster, ServiceId service, String name, Map<String, String> options) {
    BlockVolumes.Mount mount = new BlockVolumes.Mount("eu-west-1a", name, options);
    cluster.swarm.change(service, it -> it.template(TaskTemplates.withVolumes(mount)));
  }

  private static Node nodeOfTheTask(LifecycleTestCluster cluster) {
    return cluster.swarm.tasks().stream()
        .filter(Task::isRunning)
        .flatMap(task -> task.node().stream())
        .map(cluster.swarm::node)
        .findFirst()
        .orElseThrow();
  }

  private VolumeNote note() {
    return new ControllerMemory(cluster.leases, cluster.clock.instant())
        .get(VolumeNote.VOLUME, "eu-west-1a/shop_data")
        .orElseThrow();
  }

  private static void failPower(LifecycleTestCluster cluster) {
    Node node = nodeOfTheTask(cluster);
    cluster.swarm.kill(node.id());
    cluster.run(MINUTE);
  }

  private Stream<String> changes() {
    return cluster.volumes.changes.stream().map(change -> change.replaceFirst(" .*", ""));
  }

  @Test
  void createsTheVolumeAndAttachesItToTheNodeOfTheTask() {
    InstanceId instance = nodeOfTheTask(cluster).instance().orElseThrow();

    assertThat(cluster.volumes.only().instance()).contains(instance);
    assertThat(note())
        .extracting(VolumeNote::volume, VolumeNote::instance)
        .containsExactly("vol-1", instance.value());
    assertThat(changes()).containsExactly("create", "attach");
  }

  @Test
  void detachesItByForceFromANodeThatIsDown() {
    InstanceId before = cluster.volumes.only().instance().orElseThrow();

    failPower(cluster);

    assertThat(cluster.volumes.only().instance())
        .isEqualTo(nodeOfTheTask(cluster).instance())
        .isNotEqualTo(Optional.of(before));
    assertThat(changes()).containsExactly("create", "attach", "force", "attach");
  }

  @ParameterizedTest(name = "it releases the volume: {0}")
  @ValueSource(booleans = {true, false})
  void waitsForANodeThatIsStoppingItsTasks(boolean releases) {
    String instance = cluster.volumes.only().instance().orElseThrow().value();
    VolumeRequests requests = new VolumeRequests(cluster.leases, cluster.clock, cluster.trigger());
    mountOnItsNode();
    requests.keepWhileStopping(instance);

    failPower(cluster);
    assertThat(changes()).containsExactly("create", "attach");
    assertThat(note().reason()).contains("still stopping its tasks");

    if (releases) {
      requests.release(instance, "eu-west-1a/shop_data", Optional.empty());
    }
    cluster.run(MINUTE.multipliedBy(releases ? 1 : 4));
    assertThat(changes()).containsExactly("create", "attach", "force", "attach");
  }

  @Test
  void waitsUntilTheOldTaskHasEnded() {
    NodeId old = nodeOfTheTask(cluster).id();
    cluster.swarm.ignoreStopSignals(old);
    cluster.swarm.changeNode(old, NodeChange.availability(Node.Availability.DRAIN));
    cluster.run(MINUTE);

    assertThat(changes()).containsExactly("create", "attach");
    assertThat(note().reason()).contains("still uses it");
    assertThat(note().instance()).isNotEmpty();
  }

  @Test
  void waitsForATaskOfARemovedService() {
    NodeId old = nodeOfTheTask(cluster).id();
    cluster.swarm.ignoreStopSignals(old);
    cluster.swarm.removeService(cluster.swarm.findService("db").orElseThrow().id());
    cluster.swarm.changeNode(old, NodeChange.availability(Node.Availability.PAUSE));
    mount(cluster, cluster.swarm.createService("new", 1, Map.of(), List.of()), Map.of());
    cluster.run(MINUTE);

    assertThat(changes()).containsExactly("create", "attach");
  }

  @Test
  void detachesItFromADrainedNode() {
    cluster.swarm.changeNode(
        nodeOfTheTask(cluster).id(), NodeChange.availability(Node.Availability.DRAIN));
    cluster.run(MINUTE);

    assertThat(changes()).containsExactly("create", "attach", "detach", "attach");
    assertThat(cluster.volumes.only().instance()).isEqualTo(nodeOfTheTask(cluster).instance());
  }

  /** Scale-down, upgrades and Spot warnings all end in this call. */
  @Test
  void leavesATerminatedNodeWithItsTaskAndWithoutForce() {
    InstanceId old = nodeOfTheTask(cluster).instance().orElseThrow();
    cluster.clients().groups().terminate(old);
    cluster.runUntilIdle();

    assertThat(cluster.state(old)).isEqualTo("gone");
    assertThat(changes()).containsExactly("create", "attach", "detach", "attach");
    assertThat(cluster.volumes.only().instance()).isEqualTo(nodeOfTheTask(cluster).instance());
  }

  @Test
  void detachesItByForceWhenOthersKeepItMountedAfterItWasWritten() {
    cluster.volumes.busy = true;
    cluster.swarm.changeNode(
        nodeOfTheTask(cluster).id(), NodeChange.availability(Node.Availability.DRAIN));
    cluster.run(MINUTE.multipliedBy(2));

    assertThat(changes()).containsExactly("create", "attach", "detach", "force", "attach");
  }

  /** Does what the enroll function does when a node mounts the volume. */
  private void mountOnItsNode() {
    cluster.clients().memory().forget(VolumeRequests.VOLUME_WRITTEN, "eu-west-1a/shop_data");
  }

  @Test
  void letsANodeWriteAllFilesForSixMinutes() {
    Node node = nodeOfTheTask(cluster);
    mountOnItsNode();
    cluster.swarm.changeNode(node.id(), NodeChange.availability(Node.Availability.DRAIN));
    cluster.run(MINUTE.multipliedBy(5));
    assertThat(changes()).containsExactly("create", "attach");
    assertThat(note().reason()).contains("has not written all files yet");

    cluster.run(MINUTE.multipliedBy(3));
    assertThat(changes()).containsExactly("create", "attach", "force", "attach");
  }

  @Test
  void letsAnInstanceWriteAllFilesWhoseNodeWasRemoved() {
    Node node = nodeOfTheTask(cluster);
    mountOnItsNode();
    cluster.swarm.kill(node.id());
    cluster.swarm.removeNode(node.id(), true);
    cluster.run(MINUTE.multipliedBy(2));

    assertThat(changes()).containsExactly("create", "attach");
  }

  @Test
  void ignoresSimilarNamesOfOtherServicesOnItsNode() {
    Node node = nodeOfTheTask(cluster);
    ServiceId other = cluster.swarm.createService("cache", 2, Map.of(), List.of());
    mount(cluster, other, "{{.Service.Name}}_{{.Task.Slot}}", Map.of());
    cluster.swarm.change(other, it -> it.constraints(List.of("node.id==" + node.id())));
    cluster.run(MINUTE);
    ServiceId service = cluster.swarm.findService("db").orElseThrow().id();
    cluster.swarm.change(service, it -> it.constraints(List.of("node.id!=" + node.id())));
    cluster.swarm.forceUpdate(service);
    cluster.run(MINUTE.multipliedBy(2));

    assertThat(cluster.volumes.volumes())
        .filteredOn(volume -> volume.name().equals("shop_data"))
        .singleElement()
        .satisfies(
            volume -> assertThat(volume.instance()).isPresent().isNotEqualTo(node.instance()));
  }

  @Test
  void knowsThatItIsBeingDetachedBeforeEc2ListsIt() {
    cluster.volumes.busy = true;
    cluster.volumes.stale = true;
    cluster.swarm.changeNode(
        nodeOfTheTask(cluster).id(), NodeChange.availability(Node.Availability.DRAIN));
    while (changes().noneMatch("detach"::equals)) {
      cluster.step();
    }
    cluster.step();

    assertThat(changes()).containsExactly("create", "attach", "detach");
    assertThat(note().instance()).isEmpty();
  }

  /** EC2 would refuse a second attachment, and the refusal would fail the task. */
  @Test
  void knowsThatItIsBeingAttachedBeforeEc2ListsIt() {
    cluster.volumes.stale = true;

    failPower(cluster);

    assertThat(changes()).containsExactly("create", "attach", "force", "attach");
    assertThat(cluster.journal.decisions(DecisionKind.VOLUME))
        .noneMatch(it -> it.outcome() == Outcome.FAILED);
  }

  @Test
  void roundsSizesUp() {
    assertThat(BlockVolumes.Options.of(Map.of("size", "1900MiB")).gibibytes()).isEqualTo(2);
  }

  @Test
  void refusesAnEmptyVolumeWhileAnotherZoneHasItsName() {
    ServiceId service = cluster.swarm.services().getFirst().id();
    BlockVolumes.Mount moved = new BlockVolumes.Mount("eu-west-1b", "shop_data", Map.of());
    cluster.swarm.change(service, it -> it.template(TaskTemplates.withVolumes(moved)));
    cluster.swarm.forceUpdate(service);
    cluster.run(MINUTE);

    assertThat(changes()).containsExactly("create", "attach");
    assertThat(cluster.clients().memory().get(VolumeNote.VOLUME, "eu-west-1b/shop_data"))
        .hasValueSatisfying(
            note -> assertThat(note.reason()).startsWith("vol-1 in eu-west-1a has this name"));
  }

  @Test
  void knowsItAgainAfterANewDeploymentOfItsStack() {
    cluster.swarm.removeService(cluster.swarm.services().getFirst().id());
    cluster.run(MINUTE.multipliedBy(2));

    assertThat(note().volume()).isEqualTo("vol-1");
  }

  @Test
  void tellsTheNodeWhyEc2RefusesAndTriesAgain() {
    cluster.volumes.refusal = Optional.of("AttachmentLimitExceeded");
    failPower(cluster);
    assertThat(note().isRefused()).isTrue();
    assertThat(note().reason()).isEqualTo("AttachmentLimitExceeded");

    cluster.volumes.refusal = Optional.empty();
    cluster.run(MINUTE);
    assertThat(note().instance())
        .isEqualTo(nodeOfTheTask(cluster).instance().orElseThrow().value());
  }

  @Test
  void growsItOnce() {
    mount(cluster, cluster.swarm.services().getFirst().id(), Map.of("size", "40GiB"));
    cluster.swarm.forceUpdate(cluster.swarm.services().getFirst().id());
    cluster.run(MINUTE.multipliedBy(3));

    assertThat(cluster.volumes.changes).containsOnlyOnce("modify vol-1 40");
    assertThat(note().instance()).isNotEmpty();
  }

  @Test
  void doesNotReplaceAVolumeThatHasDisappeared() {
    cluster.volumes.delete("vol-1");
    cluster.run(MINUTE.multipliedBy(2));

    assertThat(changes()).containsExactly("create", "attach");
    assertThat(note().reason()).startsWith("vol-1 is deleted or has lost its tags");
    assertThat(cluster.journal.decisions(DecisionKind.VOLUME))
        .filteredOn(it -> it.outcome() == Outcome.REFUSED)
        .hasSize(1);
  }

  @Test
  void remembersItWhileItsServiceHasNoTasks() {
    ServiceId service = cluster.swarm.services().getFirst().id();
    cluster.swarm.scale(service, 0);
    cluster.run(MINUTE.multipliedBy(2));
    assertThat(note())
        .extracting(VolumeNote::service, VolumeNote::gibibytes, VolumeNote::isWaiting)
        .containsExactly("db", 1, false);

    cluster.volumes.delete("vol-1");
    cluster.run(MINUTE.multipliedBy(2));
    cluster.swarm.scale(service, 1);
    cluster.run(MINUTE.multipliedBy(2));
    assertThat(changes()).containsExactly("create", "attach");

    cluster.swarm.removeService(service);
    cluster.run(MINUTE.multipliedBy(2));
    assertThat(cluster.clients().memory().subjects(VolumeNote.VOLUME)).isEmpty();
  }

  @Test
  void saysOnceThatItNeverShrinks() {
    ServiceId service = cluster.swarm.services().getFirst().id();
    for (String size : List.of("40GiB", "2GiB")) {
      mount(cluster, service, Map.of("size", size));
      cluster.swarm.forceUpdate(service);
      cluster.run(MINUTE.multipliedBy(2));
    }

    assertThat(cluster.volumes.only().options().gibibytes()).isEqualTo(40);
    assertThat(cluster.journal.decisions(DecisionKind.VOLUME))
        .filteredOn(it -> it.outcome() == Outcome.REFUSED)
        .singleElement()
        .satisfies(
            it -> assertThat(it.reason()).isEqualTo("it keeps its 40 GiB: volumes never shrink"));
  }

  @Test
  void refusesOptionsThatItDoesNotKnow() {
    mount(cluster, cluster.swarm.services().getFirst().id(), Map.of("sise", "40GiB"));
    cluster.swarm.forceUpdate(cluster.swarm.services().getFirst().id());
    cluster.run(MINUTE);

    assertThat(note().isRefused()).isTrue();
    assertThat(note().reason()).contains("driver_opts.sise", "did you mean \"size\"");
  }

  private ServiceId database() {
    return cluster.swarm.findService("db").orElseThrow().id();
  }

  private void redeploy(BlockVolumes.Mount... mounts) {
    cluster.swarm.change(database(), it -> it.template(TaskTemplates.withVolumes(mounts)));
    cluster.swarm.forceUpdate(database());
    cluster.run(MINUTE);
  }

  private static BlockVolumes.Mount volume(String name, Map<String, String> options) {
    return new BlockVolumes.Mount("eu-west-1a", name, options);
  }

  /** Sends enroll a request of the node that has the volume. */
  private EnrollResponse ask(String more) {
    InstanceId holder = cluster.volumes.volumes().getFirst().instance().orElseThrow();
    return cluster
        .enrollHandler()
        .handle(
            EnrollTestCluster.arn(cluster.instances.get(holder), Node.Role.WORKER),
            "{\"phase\":\"volume\",\"name\":\"eu-west-1a/shop_data\"%s}".formatted(more));
  }

  private Map<String, String> headers() {
    return ((EnrollResponse.Text) ask(",\"canFormat\":true")).headers();
  }

  @Test
  void tellsTheNodeHowOftenATaskMountsIt() {
    redeploy(volume("shop_data", Map.of()), volume("shop_data", Map.of()));
    assertThat(headers()).containsEntry("apiarist-mounts", "2");

    mount(cluster, cluster.swarm.createService("other", 2, Map.of(), List.of()), Map.of());
    cluster.run(MINUTE);
    assertThat(headers()).doesNotContainKey("apiarist-mounts");
  }

  @Test
  void tellsTheNodeWhichFolderOfASnapshotHasTheFiles() {
    redeploy(volume("shop_data", Map.of("folder", "data")));
    assertThat(note().reason()).startsWith("driver_opts: folder must name a folder");
    redeploy(volume("shop_data", Map.of("snapshot", "snap-1", "folder", "../etc")));
    assertThat(note().reason()).startsWith("driver_opts: folder must name a folder");

    redeploy(volume("restored", Map.of("snapshot", "snap-1", "folder", "data")));

    assertThat(
            cluster
                .clients()
                .memory()
                .get(VolumeNote.VOLUME, "eu-west-1a/restored")
                .map(VolumeNote::handling))
        .contains(new VolumeNote.Handling(false, 1, "data"));
  }

  @Test
  void refusesAnEmptyVolumeInPlaceOfALocalOneAlsoAfterTheNextUpdate() {
    cluster.swarm.change(database(), it -> it.previousLocalVolumes("files"));
    redeploy(volume("files", Map.of()));
    cluster.swarm.change(database(), it -> it.previousLocalVolumes());
    redeploy(volume("files", Map.of()));

    assertThat(changes()).containsExactly("create", "attach");
    assertThat(cluster.clients().memory().get(VolumeNote.VOLUME, "eu-west-1a/files"))
        .hasValueSatisfying(
            note -> assertThat(note.reason()).startsWith("its data is in a local volume"));
  }

  @Test
  void remembersALocalVolumeWhileItsServiceHasNoTask() {
    cluster.swarm.change(database(), it -> it.replicas(0));
    cluster.run(MINUTE);
    cluster.swarm.change(database(), it -> it.previousLocalVolumes("files"));
    redeploy(volume("files", Map.of()));

    cluster.swarm.change(database(), it -> it.previousLocalVolumes().replicas(1));
    cluster.run(MINUTE);

    assertThat(cluster.clients().memory().get(VolumeNote.VOLUME, "eu-west-1a/files"))
        .hasValueSatisfying(
            note -> assertThat(note.reason()).startsWith("its data is in a local volume"));
  }

  @Test
  void refusesAVolumeWhoseHardwareHasFailed() {
    cluster.volumes.breakHardware("vol-1");
    cluster.run(MINUTE.multipliedBy(2));

    assertThat(note().isRefused()).isTrue();
    assertThat(note().reason()).startsWith("vol-1 has failed in EC2: restore one of its snapshots");
  }

  @Nested
  class ANewVolume {
    @Test
    void isBlankUntilANodeWantsItForATask() {
      assertThat(headers()).containsEntry("apiarist-blank", "true");

      assertThat(ask("")).isInstanceOf(EnrollResponse.Wait.class);
      cluster.run(MINUTE);

      assertThat(cluster.volumes.only().isBlank()).isFalse();
      assertThat(ask("")).isInstanceOf(EnrollResponse.Text.class);
      assertThat(headers()).isEmpty();
    }

    @Test
    void reachesNoTaskWhileEc2StillCallsItBlank() {
      cluster.volumes.failing.add("markUsed vol-1");

      for (int minute = 0; minute < 3; minute++) {
        assertThat(ask("")).isInstanceOf(EnrollResponse.Wait.class);
        cluster.run(MINUTE);
      }

      assertThat(cluster.volumes.failures).isPositive();
    }
  }

  @Nested
  class AfterTheLossOfTheTable {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aVolumeIsBlankOnlyIfNoTaskHadIt(boolean isUsed) {
      EnrollResponse _ = ask(isUsed ? "" : ",\"canFormat\":true");
      cluster.run(MINUTE);

      cluster.leases.clear();
      cluster.run(MINUTE);

      assertThat(headers().containsKey("apiarist-blank")).isEqualTo(!isUsed);
    }

    @Test
    void onlyANewServiceGetsAnEmptyVolumeForOneThatHasDisappeared() {
      cluster.swarm.scale(database(), 0);
      cluster.run(MINUTE);
      cluster.volumes.delete("vol-1");
      cluster.leases.clear();
      cluster.run(MINUTE.multipliedBy(2));
      cluster.swarm.scale(database(), 1);
      cluster.run(MINUTE.multipliedBy(2));
      assertThat(changes()).containsExactly("create", "attach");
      assertThat(note().reason()).startsWith("vol-1 is deleted or has lost its tags");

      cluster.swarm.removeService(database());
      cluster.run(MINUTE.multipliedBy(2));
      mount(cluster, cluster.swarm.createService("new", 1, Map.of(), List.of()), Map.of());
      cluster.run(MINUTE);
      assertThat(note().volume()).isEqualTo("vol-2");
    }
  }

  @Nested
  class WhenEc2HasAnInternalError {
    @ParameterizedTest
    @ValueSource(strings = {"create cache_data", "attach vol-2"})
    void otherVolumesStillMove(String call) {
      Node node = nodeOfTheTask(cluster);
      cluster.volumes.failing.add(call);
      mount(
          cluster,
          cluster.swarm.createService("cache", 1, Map.of(), List.of()),
          "cache_data",
          Map.of());
      cluster.run(MINUTE);
      assertThat(cluster.volumes.failures).isBetween(1, 5);

      cluster.swarm.kill(node.id());
      cluster.run(MINUTE);
      assertThat(note().instance())
          .isNotEmpty()
          .isNotEqualTo(node.instance().orElseThrow().value());

      cluster.volumes.failing.clear();
      cluster.run(MINUTE);
      assertThat(cluster.volumes.volumes()).hasSize(2).allMatch(it -> it.instance().isPresent());
    }

    @Test
    void aVolumeThatCannotGrowStillMovesAndGrowsLater() {
      cluster.volumes.failing.add("modify vol-1");
      redeploy(volume("shop_data", Map.of("size", "40GiB")));

      failPower(cluster);
      assertThat(cluster.volumes.only().instance()).isEqualTo(nodeOfTheTask(cluster).instance());

      cluster.volumes.failing.clear();
      cluster.run(MINUTE.multipliedBy(3));
      assertThat(cluster.volumes.only().options().gibibytes()).isEqualTo(40);
    }
  }

  @Nested
  class WithoutTasks {
    @Test
    void theVolumeOfARemovedServiceIsDetachedAfterTenMinutes() {
      List<String> parameter = List.of("volumes/eu-west-1a/shop_data");
      cluster.swarm.scale(database(), 0);
      cluster.run(MINUTE);
      cluster.swarm.removeService(database());
      cluster.run(MINUTE.multipliedBy(8));
      assertThat(changes()).containsExactly("create", "attach");
      assertThat(cluster.parameters.get(parameter)).isNotEmpty();

      cluster.run(MINUTE.multipliedBy(5));

      assertThat(changes()).containsExactly("create", "attach", "detach");
      assertThat(cluster.clients().memory().subjects(VolumeNote.VOLUME)).isEmpty();
      assertThat(cluster.parameters.get(parameter)).isEmpty();
    }

    @Test
    void itIsDetachedUntilItsServiceHasATaskAgain() {
      cluster.swarm.scale(database(), 0);
      cluster.run(MINUTE.multipliedBy(13));
      cluster.swarm.scale(database(), 1);
      cluster.run(MINUTE.multipliedBy(13));

      assertThat(changes()).containsExactly("create", "attach", "detach", "attach");
    }

    @Test
    void itStaysAttachedWhileItsNodeHasNotWrittenAllFiles() {
      mountOnItsNode();
      cluster.swarm.scale(database(), 0);
      cluster.run(MINUTE.multipliedBy(20));

      assertThat(changes()).containsExactly("create", "attach");
    }
  }

  /** Creates a volume, and moves it after a power cut. */
  @TestFactory
  @Tag("simulation")
  List<DynamicTest> survivesAKilledFunctionBeforeEachCall() {
    LifecycleTestCluster undisturbed = play(Interruptions.NEVER);
    return Interruptions.testEach(
        undisturbed.interruptions.calls(),
        index -> {
          LifecycleTestCluster disturbed = play(index);
          assertThat(disturbed.volumes.only().instance())
              .isPresent()
              .isEqualTo(nodeOfTheTask(disturbed).instance());
          assertThat(disturbed.volumes.changes).containsOnlyOnce("create vol-1");
        });
  }

  private static LifecycleTestCluster play(int killAt) {
    LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();
    cluster.useVolumes();
    cluster.workers(2);
    cluster.interruptions.killBeforeCall(killAt);
    mount(cluster, cluster.swarm.createService("db", 1, Map.of(), List.of()), Map.of());
    cluster.run(MINUTE.dividedBy(2));
    failPower(cluster);
    return cluster;
  }
}
