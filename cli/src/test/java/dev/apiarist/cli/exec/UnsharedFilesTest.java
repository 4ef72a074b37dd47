package dev.apiarist.cli.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.apiarist.cli.stack.TestStack;
import dev.apiarist.cli.stack.engine.Swarm;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnsharedFilesTest {
  private final TestStack stack = new TestStack();

  private String adviceFor(String service) {
    stack.deployByHand(service);
    stack.pass(10);
    Swarm swarm = Swarm.connect(stack.engine, "", stack.engine.time);
    return String.valueOf(catchThrowable(() -> RunningTask.find(swarm, "shop_db")).getMessage());
  }

  @Test
  void aCrashingServiceCanRunAPlaceholder() {
    assertThat(adviceFor("db:1 volume=data crashes delay=50"))
        .containsSubsequence(
            "--entrypoint sleep", "./apiarist exec shop_db", "docker service rollback")
        .doesNotContain("./apiarist run");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "job completes",
        "restart=none crashes",
        "restart=on-failure completes",
        "cron",
        "replicas=0"
      })
  void advisesNoUpdateThatWouldRepeatAJobOrStartNoTask(String words) {
    assertThat(adviceFor("db:1 volume=data " + words))
        .contains("docs/access.md#")
        .doesNotContain("./apiarist run", "service update");
  }
}
