package dev.apiarist.cli.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.stack.engine.Engine;
import dev.apiarist.cluster.Task;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WaitingRunTest extends StackScenario {
  private static final String JOB = " cron completes=2 failure_action=rollback monitor=30";

  @BeforeEach
  void startARunThatFitsNowhere() {
    deploy("dump:1 on=nowhere" + JOB);
    stack.scaleByHand("dump", 1);
    stack.pass(5);
  }

  @Test
  void runsOnceInTheCorrectedVersionWhichSwarmDoesNotRollBack() {
    assertThat(deploy("dump:2" + JOB)).contains("its waiting run now has the new version");
    stack.pass(60);

    assertThat(stack.started()).containsExactly("dump:2");
    assertThat(stack.spec("dump").service().constraints()).isEmpty();
  }

  @Test
  void keepsWaitingIfOnlyALabelChanges() {
    List<String> before = stack.engine.swarm.tasks().stream().map(Task::id).toList();

    deploy("dump:1 on=nowhere label=apiarist.runTimeout=1h" + JOB);

    assertThat(stack.engine.swarm.tasks())
        .allMatch(Task::isPending)
        .map(Task::id)
        .isEqualTo(before);
  }

  @Test
  void doesNotDelayTheRemovalOfItsJob() {
    deploy("web:1", "--prune");

    assertThat(stack.services()).containsExactly("web");
  }

  @Test
  void saysHowToStartItIfSwarmRefuses() {
    stack.intercept(
        call ->
            call.path().contains("/services/") && call.body().contains("\"Replicas\":1")
                ? new Engine.Answer(503, "no leader", Map.of())
                : call.sendTo(stack.engine));

    assertThat(deploy("dump:2" + JOB)).contains("docker service scale --detach shop_dump=1");
    assertThat(stack.started()).isEmpty();
  }
}
