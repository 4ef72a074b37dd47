package dev.apiarist.cli.stack;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The version that a rollback restores fails to start. */
class RollbackAttemptsTest extends StackScenario {
  private void failStarts(int count) {
    stack.engine.containers.failingStarts.addAll(Collections.nCopies(count, "web:1"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "health start-first",
        "start-first",
        "health",
        "health start-first replicas=3",
        "health start-first failure_action=continue",
        "health start-first failure_action=rollback"
      })
  void endsWithTheGoodVersionAloneAfterFurtherAttempts(String words) {
    deploy("web:1 " + words);
    int replicas = stack.running().size();
    failStarts(2);

    assertThat(failToDeploy("web:2 " + words, "--check=false"))
        .endsWith("It is rolled back to release 1");

    assertThat(stack.running()).containsOnly("web:1").hasSize(replicas);
  }

  @ParameterizedTest
  @ValueSource(strings = {"pause", "rollback"})
  void printsTheLogAndACommandThatWorksIfAllAttemptsFail(String action) {
    String words = " health start-first failure_action=" + action;
    deploy("web:1" + words);
    failStarts(1000);

    assertThat(failToDeploy("web:2" + words, "--check=false"))
        .containsSubsequence(
            "the target of the rollback",
            "shop_web has logged",
            "except for shop_web",
            "./apiarist stack rollback --to 1 --service shop_web shop");

    stack.engine.containers.failingStarts.clear();
    rollBack("--to=1", "--service=shop_web");
    assertThat(stack.running()).containsExactly("web:1");
  }

  @Test
  void doesNotOfferTheImageThatItHasLeft() {
    deploy("web:1");
    deploy("web:2");
    assertThat(previousImage()).startsWith("web:1");

    rollBack();

    assertThat(previousImage()).isEmpty();
  }

  private String previousImage() {
    return swarm().find("shop_web").orElseThrow().service().previousImage().orElse("");
  }

  @Test
  void namesTheCommandAfterATimeout() {
    deploy("web:1 health starts=60");

    assertThat(failToDeploy("web:2 health", "--check=false", "--timeout=30"))
        .contains("has not succeeded either")
        .endsWith("To roll it back: ./apiarist stack rollback --to 1 shop");
  }
}
