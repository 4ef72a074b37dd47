package dev.apiarist.cli.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.release.Releases;
import dev.apiarist.cluster.load.Sleep;
import dev.apiarist.json.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SleepingServiceTest extends StackScenario {
  private static final String SLEEPS =
      " label=apiarist.port=80 label=apiarist.servicePath=/ label=apiarist.sleepAfter=30m ";

  /** Does what the controller does. */
  private void letWebSleep() {
    Spec web = stack.spec("web");
    String mark = Sleep.beginning(web.service()).labelValue();
    stack.engine.services.put(
        web.withReplicas(0).edit(it -> Json.objectAt(it, "Labels").put(Sleep.LABEL, mark)).json());
    stack.pass(60);
    assertThat(stack.running()).noneMatch(it -> it.startsWith("web"));
  }

  private void assertWebRuns(int replicas, String version) {
    assertThat(stack.running()).filteredOn(version::equals).hasSize(replicas);
    assertThat(Sleep.isMarked(stack.spec("web").service())).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "replicas=2, 2",
    "label=apiarist.scaleMax=5, 3",
    "label=apiarist.scaleMin=2 label=apiarist.scaleMax=5, 2",
    "label=apiarist.scaleMin=0 label=apiarist.scaleMax=5, 1"
  })
  void anUnchangedFileWakesItAndIsNoNewRelease(String words, int replicas) {
    deploy("web:1" + SLEEPS + words);
    stack.scaleByHand("web", 3);
    letWebSleep();

    assertThat(deploy("web:1" + SLEEPS + words))
        .contains("is unchanged, and will wake", "deployed as release 1");
    assertWebRuns(replicas, "web:1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "label=apiarist.scaleMin=1", "label=apiarist.autoscale=false"})
  void aFileWithoutReplicasSwitchesItOff(String label) {
    deploy("web:1" + SLEEPS);
    letWebSleep();

    deploy("web:1" + SLEEPS + "replicas=0 " + label);

    assertWebRuns(0, "web:1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "label=apiarist.scaleMin=0", "label=apiarist.scaleMin=1"})
  void aFailedReleaseIsNoticedAndLeavesItRunning(String label) {
    deploy("web:1" + SLEEPS + label);
    letWebSleep();

    assertThat(failToDeploy("web:2 crashes" + SLEEPS + label)).contains("rolled back to release 1");
    assertWebRuns(1, "web:1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--to=1", "--service=web"})
  void aRollbackWakesIt(String flag) {
    deploy("web:1" + SLEEPS + "replicas=2");
    deploy("web:2" + SLEEPS + "replicas=2");
    letWebSleep();

    rollBack(flag);

    assertWebRuns(2, "web:1");
  }

  @Test
  void theLabelStartsAServiceThatHasScaledToZero() {
    String bounds = " label=apiarist.scaleMin=0 label=apiarist.scaleMax=5";
    deploy("web:1" + bounds);
    stack.scaleByHand("web", 0);

    deploy("web:1" + SLEEPS + bounds);

    assertWebRuns(1, "web:1");
  }

  @Test
  void itIsSavedWithItsFormerReplicas() {
    stack.deployByHand("web:1" + SLEEPS + "replicas=2");
    letWebSleep();

    deploy("web:2" + SLEEPS);

    Spec saved =
        new Releases(swarm()).read().find(1).orElseThrow().find("shop_web").orElseThrow().spec();
    assertThat(saved.service().replicas()).hasValue(2);
    assertThat(Sleep.isMarked(saved.service())).isFalse();
  }

  @Test
  void itReturnsToItsVersionIfTheEarlierImageIsGone() {
    deploy("web:1" + SLEEPS);
    deploy("web:2" + SLEEPS);
    letWebSleep();
    stack.engine.registry.fail("web");
    stack.engine.containers.forgetImage("web:1");

    assertThat(failToRollBack("--service=web")).contains("will return to");
    assertWebRuns(1, "web:2");
  }
}
