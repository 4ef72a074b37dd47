package dev.apiarist.pass;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Failures;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.port.AutoScalingGroups;
import dev.apiarist.controller.LifecycleTestCluster;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GroupCapacityTest {
  private final LifecycleTestCluster cluster = new LifecycleTestCluster();
  private final GroupCapacity capacity = new GroupCapacity(cluster.cluster());

  @Test
  void ignoresAPlanAfterARequestHasChangedTheGroup() {
    Group planned = cluster.asg.view(cluster.web);
    cluster.locks.beforeTaking(() -> request(2));

    capacity.change(planned, group -> group.setDesiredCapacity(1));
    assertThat(desired()).isEqualTo(2);

    capacity.change(cluster.asg.view(cluster.web), group -> group.setDesiredCapacity(3));
    assertThat(desired()).isEqualTo(3);
  }

  @Test
  void saysHowToCancelAnInstanceRefresh() {
    cluster.asg.setRefreshing(cluster.web, true);

    assertThat(GroupCapacity.suspension(cluster.asg, cluster.asg.view(cluster.web), "Launch"))
        .get()
        .asString()
        .startsWith("an instance refresh is in progress. Cancel it, and use ./apiarist upgrade")
        .endsWith(
            " aws autoscaling cancel-instance-refresh --auto-scaling-group-name apiarist-demo-web");
  }

  @Test
  void ignoresAPlanDuringARequest() {
    Group planned = cluster.asg.view(cluster.web);
    capacity.request(
        "web",
        false,
        group -> {
          capacity.change(planned, same -> same.setDesiredCapacity(1));
          return group;
        });

    assertThat(desired()).isZero();
  }

  @Test
  void allowsOnlyOneRemovalAtATimeInTheCluster() {
    Group other = cluster.asg.view(cluster.managers);

    capacity.request(
        "web",
        true,
        group -> {
          capacity.remove(other, managers -> managers.setDesiredCapacity(1));
          assertThat(Failures.codeOf(() -> capacity.request("db", true, db -> db)))
              .isEqualTo(ErrorCode.BUSY);
          return group;
        });

    assertThat(cluster.asg.view(cluster.managers).desired()).isEqualTo(other.desired());
  }

  @Test
  void keepsItsLocksAsLongAsTheControllerMayRun() {
    List<ErrorCode> refusals = new ArrayList<>();
    capacity.remove(
        cluster.asg.view(cluster.managers),
        managers -> {
          cluster.clock.advance(Duration.ofSeconds(119));
          refusals.add(Failures.codeOf(() -> capacity.request("web", true, web -> web)));
        });

    assertThat(refusals).containsExactly(ErrorCode.BUSY);
  }

  @Test
  void scalesUpDuringARemoval() {
    capacity.remove(cluster.asg.view(cluster.managers), managers -> request(1));

    assertThat(desired()).isEqualTo(1);
  }

  @Test
  void ignoresAPlanFromAReadThatLagsBehindTheLastChange() {
    Group before = cluster.asg.view(cluster.web);
    request(2);

    lagging(before, Duration.ofSeconds(2)).change(before, group -> group.setDesiredCapacity(1));

    assertThat(desired()).isEqualTo(2);
  }

  @Test
  void ignoresAReadThatStillShowsARemovedSurplus() {
    cluster.asg.setDesiredCapacity(cluster.web, 2);
    List<InstanceId> _ = cluster.asg.tick();
    cluster.asg.setDesiredCapacity(cluster.web, 1);
    Group before = cluster.asg.view(cluster.web);
    capacity.remove(
        before, group -> group.removeSurplusFirst(before.members().getLast().instance()));

    lagging(before, Duration.ofSeconds(2))
        .remove(before, group -> group.removeSurplusFirst(before.members().getFirst().instance()));

    assertThat(cluster.asg.view(cluster.web).instancesInDesiredCapacity()).isOne();
  }

  @Test
  void letsARequestWaitUntilReadsShowTheLastChange() {
    Group before = cluster.asg.view(cluster.web);
    request(2);

    assertThat(
            lagging(before, Duration.ofSeconds(4))
                .request("web", false, group -> group.pool().desired()))
        .contains(2);
  }

  @Test
  void acceptsThatSomebodyElseHasUndoneTheLastChange() {
    request(2);
    cluster.asg.setDesiredCapacity(cluster.web, 0);
    cluster.locks.whilePausing(cluster.clock::advance);

    assertThat(capacity.request("web", false, group -> group.pool().desired())).contains(0);
  }

  /** Gets an old state of the group for some time. */
  private GroupCapacity lagging(Group old, Duration lag) {
    Instant end = cluster.clock.instant().plus(lag);
    cluster.locks.whilePausing(cluster.clock::advance);
    InvocationHandler replica =
        (_, method, arguments) ->
            switch (cluster.clock.instant().isBefore(end) ? method.getName() : "") {
              case "groups" -> List.of(old);
              case "group" -> Optional.of(old);
              default -> method.invoke(capacity.groups(), arguments);
            };
    Class<?>[] port = {AutoScalingGroups.class};
    return new GroupCapacity(
        (AutoScalingGroups) Proxy.newProxyInstance(getClass().getClassLoader(), port, replica),
        capacity.exclusion());
  }

  private void request(int desired) {
    capacity.request(
        "web",
        false,
        group -> {
          group.own().setDesiredCapacity(desired);
          return group;
        });
  }

  private int desired() {
    return cluster.asg.view(cluster.web).desired();
  }
}
