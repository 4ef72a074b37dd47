package dev.apiarist.cli.deploy;

import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.program.Command;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Synthesises the stack with the CDK app that {@code cdk deploy} uses, in a separate JVM. */
public final class Synth {
  private static final Duration LIMIT = Duration.ofMinutes(5);

  private Synth() {}

  /**
   * Writes the cloud assembly to {@code .apiarist/cdk.out}. The CDK does not check the template,
   * because that takes twice as long as all the rest; {@code synth} and {@code deploy} check it.
   */
  public static void run(Checkout checkout) {
    run(checkout, checkout.configuration());
  }

  public static void run(Checkout checkout, Path configuration) {
    List<String> command = new ArrayList<>(command(checkout.temporary()));
    command.addAll(List.of("--config", configuration.toString()));
    command.addAll(List.of("--out", checkout.cdkOut().toString()));
    command.addAll(artifact(checkout));
    Command.run(LIMIT, Map.of("CDK_VALIDATION", "false"), command)
        .required("cannot synthesise the stack");
  }

  /**
   * The command that starts the app, without its options.
   *
   * @param temporary a directory for the files that jsii leaves
   */
  static List<String> command(Path temporary) {
    return List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1",
        "-Djava.io.tmpdir=" + temporary,
        "-cp",
        System.getProperty("java.class.path"),
        "dev.apiarist.infra.ApiaristApp");
  }

  /** The option with the functions of a checkout. A release has them in its libraries. */
  static List<String> artifact(Checkout checkout) {
    Path artifact = checkout.functionArtifact();
    return Files.exists(artifact) ? List.of("--artifact", artifact.toString()) : List.of();
  }
}
