package dev.apiarist.controller.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.group.KeptDisk;
import dev.apiarist.fake.FakeNode;
import dev.apiarist.fake.FakeNodeDisks;
import dev.apiarist.fake.FunctionKilledError;
import dev.apiarist.fake.Interruptions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiskKeeperTest extends DiskCluster {
  @Test
  void keepsOnlyTheDiskWithDataWhileTheFunctionsAreDown() {
    InstanceId home = instanceOf(createDatabase());
    String node = cluster.node(home).id().value();
    cluster.pass();

    workers.forEach(cluster.asg::vanish);

    assertThat(cluster.disks.detached()).containsExactly(FakeNodeDisks.idOf(home));
    KeptDisk.Contents contents = diskOf(home).contents();
    assertThat(contents.node()).isEqualTo(node);
    assertThat(contents.services().list()).containsExactly("db");
    assertThat(contents.sources().list()).hasSize(1);
  }

  @Test
  void anIdlePassMakesNoCallAboutDisks() {
    createDatabase();
    cluster.run(Duration.ofMinutes(2));
    cluster.interruptions.killBeforeCall(Interruptions.NEVER);

    after(Duration.ofHours(1));

    assertThat(cluster.interruptions.calls()).isNotEmpty().noneMatch(it -> it.contains("Disks."));
  }

  @ParameterizedTest(name = "the table is lost: {0}")
  @ValueSource(booleans = {false, true})
  void keepsTheDiskWhenARestoreLosesTheServiceAndItsNote(boolean isTableLost) {
    InstanceId home = removedDatabase();
    assertThat(cluster.disks.isKept(home)).isTrue();

    removeNote(home);
    if (isTableLost) {
      cluster.leases.clear();
    }
    cluster.run(Duration.ofMinutes(3));

    assertThat(cluster.disks.isKept(home)).isTrue();
    assertThat(diskOf(home).contents().services().list()).containsExactly("db");
  }

  @Test
  void givesTheDiskUpWhenTheFilesBecomeDisposable() {
    ServiceId service = createDatabase();
    cluster.pass();

    cluster.swarm.edit(service, it -> it.labels(Map.of("apiarist.disposable", "true")));
    cluster.pass();

    assertThat(cluster.disks.isKept(instanceOf(service))).isFalse();
  }

  @Test
  void keepsTheDiskOfAnEngineThatHasJoinedAgainWithoutItsNotes() {
    InstanceId home = removedDatabase();

    cluster.swarm.removeNode(cluster.node(home).id(), true);
    cluster.boot(home);
    cluster.run(Duration.ofMinutes(2));

    assertThat(cluster.disks.isKept(home)).isTrue();
    assertThat(diskOf(home).contents().services().list()).containsExactly("db");
  }

  @Test
  void keepsTheDiskOfAnOldWorkerAlsoAfterItGetsThePresentScript() {
    InstanceId old = workers.getFirst();
    Map<String, String> present = cluster.node(old).engineLabels();
    setEngineLabels(old, Map.of(LabelKeys.NODE_SCRIPT, "4"));
    cluster.swarm.useFirstNodeScript(
        cluster.asg.view(cluster.managers).members().getFirst().instance());
    cluster.pass();

    setEngineLabels(old, present);
    cluster.leases.clear();
    cluster.run(Duration.ofMinutes(3));

    assertThat(cluster.disks.isKept(old)).isTrue();
    assertThat(cluster.disks.view()).containsExactly(diskOf(old));
  }

  @Test
  void holdsATerminationUntilTheDiskIsKept() {
    InstanceId home = instanceOf(createDatabase());
    cluster.disks.setFailure(Optional.of(ErrorCode.ACCESS_DENIED));
    cluster.asg.terminate(home);
    cluster.run(Duration.ofMinutes(12));
    assertThat(cluster.state(home)).isEqualTo("Terminating:Wait");

    cluster.disks.setFailure(Optional.empty());
    cluster.run(Duration.ofMinutes(2));

    assertThat(cluster.state(home)).isEqualTo("gone");
    assertThat(diskOf(home).contents().services().list()).containsExactly("db");
  }

  @Test
  void aDeletedClusterWithoutDataLeavesNoDiskEvenWithoutManagers() {
    cluster.swarm.setUnresponsive(true);

    deleteAllGroups();

    assertThat(cluster.disks.detached()).isEmpty();
  }

  @Test
  void aDeletedClusterLeavesOnlyTheDiskWithData() {
    InstanceId home = instanceOf(createDatabase());
    cluster.run(Duration.ofMinutes(2));

    deleteAllGroups();

    assertThat(cluster.disks.detached()).containsExactly(FakeNodeDisks.idOf(home));
  }

  @Test
  void keepsADiskWhoseDataIsUnknown() {
    InstanceId home = instanceOf(createDatabase());
    cluster.clock.advance(Duration.ofMinutes(10));
    cluster.swarm.setUnresponsive(true);

    deleteAllGroups();

    assertThat(diskOf(home).contents().isUnnoted()).isTrue();
    assertThat(cluster.disks.exists(home)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"mark", "setDeleteOnTermination", "unmark"})
  void goesOnAfterItIsCutOff(String call) {
    ServiceId service = createDatabase();
    InstanceId home = instanceOf(service);
    killOnceBefore(call);
    cluster.run(Duration.ofMinutes(1));
    assertThat(cluster.disks.isKept(home)).isTrue();

    cluster.swarm.edit(service, it -> it.labels(Map.of("apiarist.disposable", "true")));
    killOnceBefore(call);
    cluster.run(Duration.ofMinutes(1));

    assertThat(cluster.kills).isPositive();
    assertThat(cluster.disks.isKept(home)).isFalse();
    assertThat(cluster.disks.view()).isEmpty();
  }

  private void killOnceBefore(String call) {
    cluster.interruptions.before(
        "NodeDisks." + call,
        () -> {
          throw new FunctionKilledError(call);
        });
  }

  private void setEngineLabels(InstanceId instance, Map<String, String> labels) {
    Node old = cluster.node(instance);
    FakeNode rebooted =
        new FakeNode(
            old.id(), old.hostname(), old.address(), old.role(), old.availability(), labels);
    rebooted.nodeLabels.putAll(old.nodeLabels());
    cluster.swarm.put(rebooted);
  }

  private InstanceId removedDatabase() {
    ServiceId service = createDatabase();
    InstanceId home = instanceOf(service);
    cluster.run(Duration.ofMinutes(1));
    cluster.swarm.removeService(service);
    cluster.run(Duration.ofMinutes(1));
    return home;
  }

  private void removeNote(InstanceId instance) {
    cluster.swarm.changeNode(cluster.node(instance).id(), NodeChange.withoutLabel(LabelKeys.DATA));
  }

  private void deleteAllGroups() {
    List.of(cluster.web, cluster.managers).forEach(cluster.asg::delete);
    for (int i = 0; i < 30 && hasInstances(); i++) {
      cluster.run(Duration.ofMinutes(1));
    }
    assertThat(hasInstances()).isFalse();
  }

  private boolean hasInstances() {
    return cluster.asg.view().stream().anyMatch(group -> !group.members().isEmpty());
  }
}
