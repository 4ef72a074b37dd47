package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.CliProcess;
import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.Endpoints;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.cloud.LocalCloud;
import dev.apiarist.program.Command;
import dev.apiarist.program.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** A shell as after {@code . .apiarist/env}, in a folder that has {@code ./apiarist}. */
record OperatorShell(Path folder, Map<String, String> variables) {
  private static final Duration LIMIT = Wait.ENGINES.limit();

  /** Writes the files by which commands find a local cloud. Its manager must be in service. */
  static OperatorShell open(SmallCloud small, Path folder) throws IOException {
    LocalCloud cloud = small.cloud();
    Checkout checkout = small.checkout();
    Endpoints endpoints =
        new Endpoints(
            cloud.awsEndpoint().toString(),
            cloud.administrator().accessKey(),
            cloud.administrator().secretKey(),
            cloud.stackName(),
            cloud.outputs(),
            cloud.loadBalancerPorts(),
            "");
    Checkout.writeJson(checkout.endpointsFile(), endpoints);
    Path certificates = checkout.certificates();
    Checkout.writePrivately(certificates.resolve("ca.pem"), small.parameter("ca-certificate"));
    Checkout.writePrivately(
        certificates.resolve("cert.pem"), small.parameter("client-certificate"));
    Checkout.writePrivately(certificates.resolve("key.pem"), small.parameter("client-key"));
    writeLauncher(checkout, folder.resolve("apiarist"));
    String registry = small.images().registry().forMachines();
    return new OperatorShell(folder, endpoints.refresh(checkout, registry).environment());
  }

  private static void writeLauncher(Checkout checkout, Path file) throws IOException {
    Files.writeString(
        file,
        """
      #!/bin/sh
      export APIARIST_HOME='%s' APIARIST_LOCAL='%s' AWS_EC2_METADATA_DISABLED=true
      %s
      """
            .formatted(checkout.root(), checkout.state(), CliProcess.scriptLine()));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  /** Runs a script, and shows what it prints meanwhile. The result has only the standard output. */
  Command.Result run(String script) {
    Progress.say("$ " + script);
    // timeout stops the script's children too.
    String shown =
        "timeout %d bash -eo pipefail -c \"$0\" </dev/null | tee >(cat >&2)"
            .formatted(LIMIT.toSeconds());
    ProcessBuilder shell =
        new ProcessBuilder("bash", "-o", "pipefail", "-c", shown, script)
            .directory(folder.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    shell.environment().remove("DOCKER_CONTEXT");
    shell.environment().putAll(variables);
    return Command.run(LIMIT.plusMinutes(1), List.of(shell));
  }

  /** Returns the output of a script that must succeed. */
  String succeed(String script) {
    Command.Result result = run(script);
    assertThat(result.status()).as("the status of %s%n%s", script, result.output()).isZero();
    return result.output();
  }

  /** Replaces a text that a file of the folder has once. */
  void edit(String file, String old, String replacement) throws IOException {
    String text = Files.readString(folder.resolve(file));
    assertThat(text).containsOnlyOnce(old);
    Files.writeString(folder.resolve(file), text.replace(old, replacement));
  }

  /** Stores a new password in each of these parameters. */
  void storePasswords(String... names) {
    AwsAccess aws = new AwsAccess(variables);
    for (String name : names) {
      Map<String, String> parameter =
          Map.of("Name", name, "Value", UUID.randomUUID().toString(), "Type", "SecureString");
      aws.json("ssm", "1.1", "AmazonSSM.PutParameter", parameter);
    }
  }
}
