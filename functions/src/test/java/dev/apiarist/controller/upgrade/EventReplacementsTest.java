package dev.apiarist.controller.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.GroupName;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.store.Alarms;
import dev.apiarist.store.Upgrade;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The clock starts on Saturday, the 21st, at 08:00. Events are on the 24th, at 12:00. */
class EventReplacementsTest {
  private static final String NIGHTLY =
      "{\"autoUpgrade\": \"on\", \"windows\": [\"02:00-02:20 UTC\"]}";

  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();
  private final List<InstanceId> workers = cluster.workers(2);
  private final InstanceId worker = workers.getFirst();
  private final ServiceId shop =
      cluster.swarm.createService("shop", 2, Map.of(), List.of("node.role==worker"));

  @Test
  void replacesOnlyThatWorkerInTheLastWindowThoughItIsShort() {
    schedule(worker, NIGHTLY);
    assertThat(alarms()).singleElement().asString().contains("capacity.autoUpgrade replaces it");

    for (String earlier : List.of("22T01:40", "23T01:40", "24T01:00")) {
      runFrom(earlier, 45);
      assertThat(upgrade()).isEmpty();
    }
    runFrom("24T01:59", 15);

    assertThat(members(cluster.web)).hasSize(2).contains(workers.getLast()).doesNotContain(worker);
    assertThat(cluster.swarm.serving(shop)).isEqualTo(2);
    assertThat(upgrade().map(Upgrade::status)).contains(Upgrade.Status.DONE);
    assertThat(alarms()).isEmpty();
  }

  @Test
  void replacesAManager() {
    List<InstanceId> managers = members(cluster.managers);
    schedule(managers.getLast(), NIGHTLY);

    runFrom("24T01:40", 40);

    assertThat(members(cluster.managers))
        .hasSize(3)
        .containsAll(managers.subList(0, 2))
        .doesNotContain(managers.getLast());
  }

  @Test
  void doesNotCountOnAWindowThatOpensJustBeforeTheEvent() {
    schedule(worker, "{\"autoUpgrade\": \"on\", \"windows\": [\"11:30-13:00 UTC\"]}");

    runFrom("23T11:10", 35);

    assertThat(members(cluster.web)).hasSize(2).doesNotContain(worker);
  }

  @Test
  void withoutWindowsReplacesItADayBefore() {
    schedule(worker, "{\"autoUpgrade\": \"on\"}");

    runFrom("23T11:30", 29);
    assertThat(upgrade()).isEmpty();
    cluster.run(Duration.ofMinutes(30));

    assertThat(members(cluster.web)).hasSize(2).doesNotContain(worker);
  }

  @Test
  void leavesANodeWithData() {
    cluster.swarm.change(shop, it -> it.localVolumes());
    schedule(worker, NIGHTLY);

    runFrom("24T01:40", 40);

    assertThat(upgrade()).isEmpty();
    assertThat(alarms()).singleElement().asString().doesNotContain("autoUpgrade");
  }

  @Test
  void needsAutoUpgrade() {
    schedule(worker, "{}");

    runFrom("24T01:40", 40);

    assertThat(upgrade()).isEmpty();
    assertThat(alarms()).singleElement().asString().doesNotContain("autoUpgrade");
  }

  @Test
  void promisesNothingIfNoWindowComesBeforeTheEvent() {
    schedule(worker, "{\"autoUpgrade\": \"on\", \"windows\": [\"fri 02:00-06:00 UTC\"]}");

    runFrom("24T01:40", 40);

    assertThat(upgrade()).isEmpty();
    assertThat(alarms()).singleElement().asString().doesNotContain("autoUpgrade");
  }

  @Test
  void aManagersEventHoldsBackNoUpgradeOfWorkers() {
    schedule(
        members(cluster.managers).getLast(),
        """
        {"autoUpgrade": "on", "windows": ["mon 02:00-06:00 UTC"], "groups": {"web": {"windows": []}}}
        """);
    cluster.asg.setTemplateVersion(cluster.web, "2");

    cluster.run(Duration.ofMinutes(40));

    assertThat(members(cluster.web)).hasSize(2).doesNotContainAnyElementsOf(workers);
  }

  @Test
  void keepsTheWayBackFromTheLastUpgrade() {
    InstanceId manager = members(cluster.managers).getLast();
    schedule(manager, "{\"autoUpgrade\": \"on\"}");
    cluster.asg.setTemplateVersion(cluster.web, "2");
    cluster.run(Duration.ofMinutes(40));

    runFrom("23T12:00", 30);

    assertThat(members(cluster.managers)).doesNotContain(manager);
    assertThat(upgrade().orElseThrow().request().previous()).containsOnlyKeys("web");
  }

  private void schedule(InstanceId instance, String policy) {
    cluster.swarm.settle();
    cluster.policy(policy);
    cluster.restartController();
    cluster.instances.schedule(instance, "instance-stop", time("24T12:00"));
    runFrom("21T10:00", 2);
  }

  private void runFrom(String time, int minutes) {
    cluster.clock.advance(Duration.between(cluster.clock.instant(), time(time)));
    cluster.run(Duration.ofMinutes(minutes));
  }

  private static Instant time(String dayAndTime) {
    return Instant.parse("2026-11-" + dayAndTime + ":00Z");
  }

  private List<InstanceId> members(GroupName group) {
    return cluster.asg.view(group).members().stream().map(Group.Member::instance).toList();
  }

  private Optional<Upgrade> upgrade() {
    return Upgrade.read(cluster.clients().memory());
  }

  private List<String> alarms() {
    return Alarms.raised(cluster.clients().memory()).stream()
        .filter(it -> it.topic().equals("scheduled-event"))
        .map(Alarms.Alarm::cause)
        .toList();
  }
}
