package dev.apiarist.controller.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.group.KeptDisk;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.fake.FakeNodeDisks;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.status.ClusterStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A database has lost its node. */
class DiskReviewTest extends DiskCluster {
  private static final Duration MONTH = Duration.ofDays(30);

  private final ServiceId service = createDatabase();
  private final InstanceId home = instanceOf(service);
  private final NodeId node = cluster.node(home).id();
  private final String disk = FakeNodeDisks.idOf(home);

  @BeforeEach
  void loseTheNode() {
    cluster.run(Duration.ofMinutes(2));
    cluster.swarm.kill(node);
    cluster.asg.vanish(home);
    cluster.run(Duration.ofMinutes(5));
  }

  private void assertStaysForMonths() {
    after(MONTH);
    after(MONTH);
    assertThat(cluster.disks.exists(home)).isTrue();
    assertThat(alarms(DiskReview.TOPIC)).isEmpty();
  }

  @Test
  void anAlarmNamesBothWaysOut() {
    assertThat(alarms(LostNodeAlarm.TOPIC))
        .singleElement()
        .asString()
        .contains(
            "the kept disk " + disk,
            "docs/runbook.md#files-from-a-kept-disk",
            "docker service update --constraint-rm 'node.id==" + node + "' db");
  }

  @Test
  void theDiskStaysWhileItsServiceWaits() {
    assertStaysForMonths();
    assertThat(DiskNote.all(memory()))
        .singleElement()
        .satisfies(note -> assertThat(note.report()).containsEntry("reason", "db waits for it"));
  }

  @Test
  void theDiskStaysForAServiceWithoutAPinThatMountsItsVolume() {
    cluster.swarm.removeService(service);
    cluster.swarm.mountVolume(cluster.swarm.createService("db", 0, Map.of(), List.of()));

    assertStaysForMonths();
  }

  @Test
  void theDiskGoesAfterFourteenDaysAndAnAlarmThreeDaysBefore() {
    cluster.swarm.removeService(service);
    after(Duration.ofDays(11).minusHours(1));
    assertThat(alarms(DiskReview.TOPIC)).isEmpty();

    cluster.leases.clear();
    after(Duration.ofHours(1));
    assertThat(alarms(DiskReview.TOPIC)).singleElement().asString().contains(disk, "data of db");
    after(Duration.ofDays(3).minusHours(1));
    assertThat(cluster.disks.exists(home)).isTrue();

    after(Duration.ofHours(1));
    assertThat(cluster.disks.exists(home)).isFalse();
    after(Duration.ofMinutes(10));
    assertThat(DiskNote.all(memory())).isEmpty();
    assertThat(alarms(DiskReview.TOPIC)).isEmpty();
  }

  @Test
  void aLateAlarmStillLeavesThreeDays() {
    after(MONTH);
    cluster.swarm.removeService(service);
    after(Duration.ofHours(1));
    after(Duration.ofDays(3).minusHours(1));
    assertThat(cluster.disks.exists(home)).isTrue();

    after(Duration.ofHours(1));
    assertThat(cluster.disks.exists(home)).isFalse();
  }

  @Test
  void aServiceThatComesBackCancelsTheAlarm() {
    cluster.swarm.removeService(service);
    after(MONTH);
    ServiceId again = cluster.swarm.createService("db", 0, Map.of(), List.of());
    cluster.swarm.mountVolume(again);
    after(MONTH);

    cluster.swarm.removeService(again);
    after(Duration.ofHours(1));

    assertThat(cluster.disks.exists(home)).isTrue();
    assertThat(alarms(DiskReview.TOPIC)).hasSize(1);
  }

  @Test
  void aDiskThatWasAttachedOnceStays() {
    cluster.swarm.removeService(service);
    cluster.disks.attach(disk, cluster.asg.view(cluster.web).members().getFirst().instance());
    after(Duration.ofMinutes(10));
    cluster.disks.detach(disk);

    assertStaysForMonths();
  }

  @Test
  void aDiskWithTheUsersTagStays() {
    cluster.swarm.removeService(service);
    cluster.disks.tag(disk, Map.of(KeptDisk.KEEP_TAG, ""));

    assertStaysForMonths();
  }

  @Test
  void nothingIsDeletedWhileTheSwarmIsUnknown() {
    cluster.swarm.removeService(service);
    after(MONTH);
    cluster.swarm.setUnresponsive(true);

    after(MONTH);

    assertThat(cluster.disks.exists(home)).isTrue();
  }

  @Test
  void theStatusListsTheDisk() {
    ClusterObserver observer =
        new ClusterObserver(
            cluster.cluster(), CapacitySettings.DEFAULT, cluster.policy.tagLabels());

    assertThat(ClusterStatus.read(cluster.cluster(), observer, List.of()).keptDisks())
        .extracting(it -> it.disk().id())
        .containsExactly(disk);
  }

  @Test
  void aDiskWithoutNotedDataGoesWithoutAnAlarm() {
    InstanceId old = workers.stream().filter(it -> !it.equals(home)).findFirst().orElseThrow();
    cluster.swarm.useFirstNodeScript(old);
    cluster.pass();
    cluster.swarm.kill(cluster.node(old).id());
    cluster.asg.vanish(old);
    cluster.run(Duration.ofMinutes(2));

    after(Duration.ofDays(13));
    assertThat(cluster.disks.exists(old)).isTrue();
    assertThat(alarms(DiskReview.TOPIC)).isEmpty();

    after(Duration.ofDays(1));
    assertThat(cluster.disks.exists(old)).isFalse();
  }
}
