package dev.apiarist.controller.capacity;

import static dev.apiarist.fake.TestCluster.reserving;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.GroupName;
import dev.apiarist.cluster.port.Instances.InstanceType;
import dev.apiarist.controller.CapacityTestCluster;
import dev.apiarist.fake.Interruptions;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.json.Json;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import dev.apiarist.store.Upgrade;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A group has a node for 73 dollars a month, and another size would do for 15 dollars. */
@Tag("simulation")
class NodeReplacementTest {
  private static final GroupName SMALL = CapacityTestCluster.name("web.2x4");

  private final CapacityTestCluster cluster = cluster("on");
  private final String old = cluster.firstNode("web");

  private static CapacityTestCluster cluster(String scaleDown) {
    CapacityTestCluster cluster = new CapacityTestCluster();
    cluster.policy("{\"scaleDown\": \"%s\", \"consolidateAfter\": \"10m\"}".formatted(scaleDown));
    cluster.instances.addType(new InstanceType("large", 2, 4L << 30, "x86_64", 0));
    cluster.instances.price("large", 0.1);
    cluster.instances.addType(new InstanceType("small", 2, 4L << 30, "x86_64", 0));
    cluster.instances.price("small", 0.02);
    cluster.asg.create("web", Node.Role.WORKER, 0, 9, Map.of(Group.POOL_TAG, "web"));
    cluster.asg.setInstanceTypes(CapacityTestCluster.name("web"), List.of("large"));
    cluster.asg.setDesiredCapacity(CapacityTestCluster.name("web"), 1);
    cluster.launchInstances();
    cluster.launchGroup("web.2x4", 0, 9, Map.of(Group.POOL_TAG, "web"));
    cluster.asg.setInstanceTypes(SMALL, List.of("small"));
    cluster.service("api", it -> it.template(reserving(1, 1)).replicas(1)).swarm.settle();
    // The first pass ends with reading the prices.
    cluster.pass();
    cluster.pass();
    return cluster;
  }

  private int small() {
    return cluster.asg.view(SMALL).desired();
  }

  @Test
  void buysTheCheaperNodeFirstAndThenRemovesTheOldOne() {
    cluster.run(Duration.ofMinutes(50));
    assertThat(small()).as("the old node is younger than an hour").isZero();

    cluster.clock.advance(Duration.ofMinutes(12));
    cluster.pass();
    assertThat(small()).isEqualTo(1);
    assertThat(cluster.desired("web")).isEqualTo(1);
    assertThat(cluster.reasons())
        .containsExactly(
            "web: it grows by 1 node of 2x4 (small) for $15 a month: replacing "
                + old
                + " saves $58 a month");

    assertThat(cluster.observer().observe(cluster.swarm).snapshot().restrictions())
        .as("two old nodes can be cheaper than the new one, and must still leave first")
        .satisfies(it -> assertThat(it.replaced()).containsExactly(new NodeId(old)));

    cluster.launchInstances();
    cluster.runWithSwarm(Duration.ofMinutes(13));
    assertThat(cluster.desired("web")).as("scale-down finds it unneeded").isZero();
    assertThat(small()).isEqualTo(1);
  }

  @Test
  void triesAgainTwelveHoursAfterAFailedLaunch() {
    cluster.asg.startShortage(SMALL, "no small");
    cluster.run(Duration.ofMinutes(70));
    assertThat(small()).isZero();
    cluster.asg.endShortage(SMALL);

    for (int hour = 0; hour < 11; hour++) {
      cluster.clock.advance(Duration.ofHours(1));
      cluster.pass();
    }
    cluster.run(Duration.ofMinutes(45));
    assertThat(small()).isZero();
    cluster.run(Duration.ofMinutes(20));
    assertThat(small()).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"web", "web.2x4"})
  void theShortageOfASizeIsFoundUnderItsGroupAndItsOwnName(String name) {
    cluster.asg.startShortage(SMALL, "no small");
    cluster.run(Duration.ofMinutes(70));

    assertThat(decisions(name))
        .filteredOn(it -> "failed".equals(Json.at(it, "outcome")))
        .singleElement()
        .satisfies(
            it -> {
              assertThat(Json.at(it, "kind")).isEqualTo("capacity");
              assertThat(Json.at(it, "subject")).isEqualTo("web");
              assertThat(Json.textAt(it, "", "reason")).endsWith("no small (size web.2x4)");
            });
  }

  @ParameterizedTest
  @ValueSource(strings = {"web", "web.2x4"})
  void theNodeOfASizeIsFoundUnderItsGroupAndTheNameOfTheSize(String name) {
    cluster.run(Duration.ofMinutes(62));
    cluster.launchInstances();
    cluster.asg.resize(SMALL, 0, 0);
    String instance = cluster.asg.view(SMALL).members().getFirst().instance().value();
    cluster.pass();

    assertThat(decisions(name)).extracting(it -> Json.at(it, "subject")).contains(instance);
  }

  private List<Object> decisions(String subject) {
    TestWebhook webhook = TestWebhook.standard();
    cluster.journal.recent(100).reversed().forEach(webhook.journal::record);
    String body = webhook.send("GET", "/v1/decisions?subject=" + subject, "").body();
    return List.copyOf(Json.listAt(Json.parseObject(body), "decisions"));
  }

  @Test
  void replacesANodeOfAFullGroup() {
    cluster.asg.resize(CapacityTestCluster.name("web"), 0, 1);
    cluster.asg.resize(SMALL, 0, 1);
    cluster.run(Duration.ofMinutes(62));
    assertThat(small()).isEqualTo(1);
  }

  @Test
  void countsNodesThatARequestHasJustAddedToAnotherSize() {
    cluster.pending("api", 3);
    cluster.locks.beforeTaking(
        () -> cluster.asg.setDesiredCapacity(CapacityTestCluster.name("web"), 8));
    cluster.pass();
    assertThat(small()).isZero();

    cluster.asg.setDesiredCapacity(CapacityTestCluster.name("web"), 1);
    cluster.pass();
    assertThat(small()).isEqualTo(2);
  }

  @Test
  void buysTheNodesThatAGroupLacksSoThatTheOldOneCanLeave() {
    cluster.service("shop", it -> it.template(reserving(0.1, 0.1)).replicas(3)).swarm.settle();
    cluster.clock.advance(Duration.ofHours(1));
    cluster.pass();
    assertThat(small()).isEqualTo(3);
    assertThat(cluster.reasons()).singleElement().asString().endsWith("saves $29 a month");

    cluster.launchInstances();
    // Each pass has a new controller, so the last step waits its whole minute for a plan.
    cluster.runWithSwarm(Duration.ofMinutes(14));
    assertThat(cluster.desired("web")).isZero();
    assertThat(small()).isEqualTo(3);
  }

  @Test
  void savesAShareOfWhatASpotNodeReallyCosts() {
    ClusterObserver.Observation seen = cluster.observer().observe(cluster.swarm);
    Group web = cluster.asg.view(CapacityTestCluster.name("web"));
    GroupCost.InstanceCost spot = new GroupCost.InstanceCost(Instant.EPOCH, Optional.of(20.0));

    assertThat(
            GroupCost.of(
                seen.snapshot().groups(),
                seen.plan(),
                Map.of(web.members().getFirst().instance(), spot)))
        .containsEntry("web", new GroupCost(20, 20 * (58.0 / 73)));
  }

  @Test
  void waitsForAnUpgrade() {
    cluster.asg.setTemplateVersion(CapacityTestCluster.name("managers"), "2");
    new Upgrade.Request("1", 0, false, true, Map.of()).write(cluster.clients().memory());
    cluster.clock.advance(Duration.ofHours(1));
    cluster.pass();
    assertThat(small()).isZero();
  }

  @Test
  void onlyAdvises() {
    CapacityTestCluster advised = cluster("advise");

    advised.run(Duration.ofMinutes(90));

    assertThat(advised.asg.view(SMALL).desired()).isZero();
    assertThat(advised.reasons())
        .singleElement()
        .asString()
        .startsWith("web: with 1 node of 2x4 (small), replacing ")
        .endsWith("saves $58 a month; capacity.scaleDown only advises");
    advised
        .journal
        .assertDecisions(DecisionKind.CAPACITY, Subject.group("web"), Decision.Outcome.REFUSED)
        .flatExtracting(Decision::concerns)
        .extracting(Subject::type)
        .containsOnly(Subject.Type.NODE);
  }

  @Test
  void buysOneNodeWhenKilledAnywhere() {
    int calls = killedWhileReplacing(Interruptions.NEVER).interruptions.count();
    for (int call = 0; call < calls; call++) {
      CapacityTestCluster other = killedWhileReplacing(call);
      other.run(Duration.ofMinutes(2));

      assertThat(other.asg.view(SMALL).desired()).as("killed before call %d", call).isLessThan(2);
    }
  }

  private static CapacityTestCluster killedWhileReplacing(int call) {
    CapacityTestCluster other = cluster("on");
    other.clock.advance(Duration.ofHours(1));
    other.passKilledBefore(call);
    return other;
  }
}
