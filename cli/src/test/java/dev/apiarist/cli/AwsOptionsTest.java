package dev.apiarist.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.CommandShell.Outcome;
import dev.apiarist.cli.access.AwsOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class AwsOptionsTest {
  private static final String WITHOUT_AWS =
      "demo up down serve synth init test simulate bench prepare package install completion";

  /** They check or call the CDK, which has these options itself. */
  private static final String FOR_THE_CDK = "preflight bootstrap diff deploy destroy";

  @TempDir private Path folder;

  @Test
  void everyCommandForAwsTakesThem() {
    Stream<String> others =
        leaves(Main.commands())
            .map(CommandLine::getCommandSpec)
            .filter(it -> AwsOptions.of(it).isEmpty())
            .map(it -> it.qualifiedName().replace("./apiarist ", ""));

    assertThat(others).containsExactlyInAnyOrder((WITHOUT_AWS + " " + FOR_THE_CDK).split(" "));
    for (String command : FOR_THE_CDK.split(" ", -1)) {
      var _ = Main.commands().parseArgs(command, "--profile", "me", "--region", "eu-west-1");
    }
  }

  @Test
  void refusesOptionsThatWouldHaveNoEffect() throws IOException {
    Path stack =
        Files.writeString(
            folder.resolve("stack.yml"),
            """
            x-apiarist:
              destinations:
                production: {cluster: shop, region: eu-north-1, stack: shop}
            services: {web: {image: nginx}}
            """);
    try (CommandShell shell = new CommandShell(folder)) {
      shell.startLocalCloud("demo");

      for (String command : List.of("release", "github")) {
        assertRefused(
            shell.run(command + " production --region eu-west-1 -c " + stack),
            "production is in eu-north-1, not in eu-west-1");
      }
      assertRefused(shell.run("pause shop --profile me"), "must be arguments of ./apiarist");
      assertRefused(shell.run("stack releases shop --region us-east-2"), "must be arguments");
      assertRefused(shell.run("pause shop --profile="), "cannot be empty");
      assertRefused(shell.run("router demo --region eu-west-1"), "not for the local cloud");
      assertThat(shell.run("status shop --region eu-west-1").called()).containsExactly("aws");
    }
  }

  private static void assertRefused(Outcome outcome, String reason) {
    assertThat(outcome.errors()).contains(reason);
    assertThat(outcome.status()).isEqualTo(2);
    assertThat(outcome.called()).isEmpty();
  }

  private static Stream<CommandLine> leaves(CommandLine command) {
    return command.getSubcommands().isEmpty()
        ? Stream.of(command)
        : command.getSubcommands().values().stream().flatMap(AwsOptionsTest::leaves);
  }
}
