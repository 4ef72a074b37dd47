package dev.apiarist.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.access.SwarmChoice;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** A pasted command must not reach the user's own engine. */
class ContextInAdviceTest {
  private static final String ADVICE =
      "As by docker stack deploy. Run docker stack rm shop, or ./apiarist stack rollback --to 1 shop";

  private static String adapt(String advice, String arguments) {
    CommandLine commands = Main.commands();
    commands.parseArgs(arguments.split(" ", -1));
    return CommandCluster.putInto(advice, commands);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "stack deploy --context live -c stack.yml shop",
        "stack rollback --context live shop",
        "run --context live shop_web -- true"
      })
  void namesTheContextOfTheCommandOnce(String arguments) {
    assertThat(adapt(adapt(ADVICE, arguments), arguments))
        .isEqualTo(
            "As by docker stack deploy. Run docker --context live stack rm shop, or ./apiarist stack rollback --context live --to 1 shop");
  }

  @Test
  void addsNothingForTheShellsOwnContext() {
    assertThat(adapt(ADVICE, "stack rollback shop")).isEqualTo(ADVICE);
  }

  @Test
  void loadsTheVariablesOfTheLocalCloudOnce() {
    assertThat(SwarmChoice.after(". env", SwarmChoice.after(". env", ADVICE)))
        .endsWith(
            ". env && docker stack rm shop, or . env && ./apiarist stack rollback --to 1 shop");
  }
}
