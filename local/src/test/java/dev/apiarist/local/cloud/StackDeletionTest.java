package dev.apiarist.local.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.fake.MutableClock;
import dev.apiarist.json.Json;
import dev.apiarist.local.autoscaling.AutoScaling;
import dev.apiarist.local.autoscaling.GroupDescription;
import dev.apiarist.local.autoscaling.GroupDescription.MemberDescription;
import dev.apiarist.local.autoscaling.GroupHook.Result;
import dev.apiarist.local.autoscaling.WarmPool;
import dev.apiarist.local.ec2.FakeMachines;
import dev.apiarist.program.Wait;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Deletes a stack with two groups. The second one depends on the first, and each has a protected
 * instance.
 */
class StackDeletionTest {
  private static final String FIRST = "sample-web";
  private static final String SECOND = "sample-second";

  @TempDir private Path directory;
  private LocalCloud cloud;

  @BeforeEach
  void start() throws InterruptedException {
    SampleAssembly assembly = new SampleAssembly();
    assembly.change(
        "Group",
        group ->
            assembly.add(
                "Second",
                Json.write(group).replace(FIRST, SECOND).replace("\"Sweep\"", "\"Group\"")));
    assembly.change("Cluster", resource -> resource.put("DeletionPolicy", "Retain"));
    cloud =
        LocalCloud.startWithoutTimer(
            new LocalCloudOptions(
                assembly.write(directory.resolve("cdk.out")),
                "127.0.0.1",
                0,
                directory.resolve("state"),
                new FakeMachines(),
                new MutableClock()));
    awaitState("Pending:Wait");
    for (String group : List.of(FIRST, SECOND)) {
      autoScaling().complete(group, "launch", member(group).instanceId(), Result.CONTINUE);
    }
    awaitState("InService");
  }

  @AfterEach
  void stop() {
    cloud.close();
  }

  @Test
  void sendsNoRequestForARetainedCustomResource() {
    cloud.close();

    assertThat(directory.resolve("state/logs/sample-setup.log"))
        .content()
        .contains("\"RequestType\":\"Create\"")
        .doesNotContain("\"RequestType\":\"Delete\"");
  }

  @Test
  void waitsForProtectedInstancesAndDeletesGroupsInOrder() throws InterruptedException {
    for (int step = 0; step < 10; step++) {
      assertThat(delete()).isFalse();
    }
    assertThat(member(SECOND).lifecycleState()).isEqualTo("InService");
    assertThat(group(SECOND).definition().max()).isZero();
    assertThat(group(FIRST).definition().max()).isEqualTo(3);

    autoScaling().terminate(member(SECOND).instanceId(), false);
    Wait.QUICK.until(() -> !delete() && group(FIRST).definition().max() == 0);
    assertThat(autoScaling().describe()).extracting(GroupDescription::name).containsExactly(FIRST);

    autoScaling().terminate(member(FIRST).instanceId(), false);
    Wait.QUICK.until(this::delete);
  }

  @Test
  void deletesAWarmPoolBeforeItsGroup() throws InterruptedException {
    autoScaling().putWarmPool(SECOND, new WarmPool(1, 1, true));
    awaitWarmState("Warmed:Pending:Wait");
    String warm = group(SECOND).warmMembers().getFirst().instanceId();
    autoScaling().complete(SECOND, "launch", warm, Result.CONTINUE);
    awaitWarmState("Warmed:Stopped");

    delete();
    assertThat(group(SECOND).definition().max()).isEqualTo(3);

    Wait.QUICK.until(() -> !delete() && group(SECOND).definition().max() == 0);
    assertThat(group(SECOND).warmMembers()).isEmpty();
  }

  private void awaitWarmState(String state) throws InterruptedException {
    Wait.QUICK.until(
        () -> {
          cloud.tick();
          return group(SECOND).warmMembers().stream()
              .anyMatch(member -> member.lifecycleState().equals(state));
        });
  }

  private boolean delete() {
    boolean deleted = cloud.deleteGroups();
    cloud.tick();
    return deleted;
  }

  /** Waits for both instances, because machines start in the background. */
  private void awaitState(String state) throws InterruptedException {
    Wait.QUICK.until(
        () -> {
          cloud.tick();
          return member(FIRST).lifecycleState().equals(state)
              && member(SECOND).lifecycleState().equals(state);
        });
  }

  private AutoScaling autoScaling() {
    return cloud.services().autoScaling();
  }

  private GroupDescription group(String name) {
    return autoScaling().describe(name);
  }

  private MemberDescription member(String group) {
    return group(group).members().getFirst();
  }
}
