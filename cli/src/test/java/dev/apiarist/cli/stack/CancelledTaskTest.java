package dev.apiarist.cli.stack;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Docker 29 can reject a healthy task whose preparation Swarm has cancelled. */
class CancelledTaskTest extends StackScenario {
  private static final String SETTINGS = " replicas=5 monitor=5";

  @BeforeEach
  void deployFirstVersion() {
    deploy("web:1" + SETTINGS);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void resumesTheUpdate(int slots) {
    stack.engine.containers.cancelOneTaskIn(slots);

    assertThat(deploy("web:2" + SETTINGS)).contains("is resumed");
    assertThat(stack.running()).hasSize(5).containsOnly("web:2");
    assertThat(stack.spec("web").service().previousImage().orElseThrow()).contains("web:1");
  }

  /** Swarm ends its own rollback and that of an operator with the same status. */
  @Test
  void repeatsNoUpdateThatWasRolledBack() {
    stack.engine.containers.cancelOneTaskIn(1);

    assertThat(failToDeploy("web:2 failure_action=rollback" + SETTINGS))
        .doesNotContain("is resumed");
    assertThat(stack.running()).containsOnly("web:1");
  }

  @Test
  void givesUpAtTheFourthPause() {
    stack.engine.containers.cancelOneTaskIn(4);

    assertThat(failToDeploy("web:2" + SETTINGS)).contains("context canceled", "paused");
    assertThat(stack.running()).containsOnly("web:1");
  }

  @Test
  void resumesNoUpdateWhoseNextTaskCrashes() {
    stack.engine.containers.cancelOneTaskIn(1);

    assertThat(failToDeploy("web:2 crashes" + SETTINGS)).doesNotContain("web: is resumed");
    assertThat(stack.running()).containsOnly("web:1");
  }
}
