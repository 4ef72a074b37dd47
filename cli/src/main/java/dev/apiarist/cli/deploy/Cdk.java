package dev.apiarist.cli.deploy;

import dev.apiarist.cli.access.AccountLimits;
import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.Terminal;
import dev.apiarist.local.checkout.Checkout;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The CDK's command line, which a release contains and npm downloads for a checkout.
 *
 * @param programs starts programs on the terminal
 */
record Cdk(AwsAccess aws, Programs programs) {
  static final String PACKAGE = "aws-cdk@2.1152.0";

  /** Starts programs. */
  interface Programs {
    /** Runs a program with additional environment variables, and returns its exit status. */
    int run(Map<String, String> environment, List<String> command, Redirect output);

    /** Whether the programs can ask the user. */
    default boolean hasTerminal() {
      return Terminal.isAttached();
    }
  }

  /** Uses the programs and the AWS credentials of the user. */
  static Cdk ofUser() {
    return new Cdk(new AwsAccess(System.getenv()), Cdk::start);
  }

  /**
   * Refuses a missing region, and one without Lambda's Function URLs, before anything is created.
   *
   * @throws CommandException with what to do
   */
  static void requireFunctionUrls(AwsAccess aws) {
    String region = aws.requiredRegion();
    if (!AccountLimits.hasFunctionUrls(region)) {
      throw new CommandException(
          """
          AWS offers no Lambda Function URLs in %s, and Apiarist needs them
            Choose another region: export AWS_REGION=…\
          """
              .formatted(region));
    }
  }

  /** Whether a command with these arguments may ask the user. */
  boolean mayAsk(CdkArguments arguments) {
    return programs.hasTerminal() && !arguments.hasYes();
  }

  /**
   * Runs a command with a cloud assembly.
   *
   * @param assembly its directory
   * @return the exit status
   */
  int run(String command, String assembly, List<String> arguments) {
    Path released = Checkout.here().root().resolve("node/node_modules/aws-cdk/bin/cdk");
    List<String> all =
        new ArrayList<>(
            Files.exists(released)
                ? List.of("node", released.toString())
                : List.of("npx", "--yes", PACKAGE));
    all.addAll(List.of(command, "--app", assembly));
    all.add("--no-notices");
    all.addAll(arguments);
    // https://docs.aws.amazon.com/cdk/v2/guide/cli-telemetry.html
    return programs.run(
        Map.of("CDK_DISABLE_CLI_TELEMETRY", "true", "CDK_DISABLE_VERSION_CHECK", "true"),
        all,
        Redirect.INHERIT);
  }

  private static int start(Map<String, String> environment, List<String> command, Redirect output) {
    ProcessBuilder builder = new ProcessBuilder(command).inheritIO().redirectOutput(output);
    builder.environment().putAll(environment);
    try {
      return builder.start().onExit().join().exitValue();
    } catch (IOException missing) {
      throw new CommandException(
          command.getFirst()
              + " not found: it is needed to run the CDK.\n"
              + "  Debian and Ubuntu: apt-get install npm",
          missing);
    }
  }
}
