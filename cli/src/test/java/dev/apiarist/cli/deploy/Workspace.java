package dev.apiarist.cli.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.program.Command;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * A folder like a built clone, in which Apiarist's commands and the CDK CLI run as processes. The
 * functions' zip and the AWS CLI are stand-ins.
 *
 * @param shell replaces all of the user's variables for AWS and the CDK
 */
record Workspace(Path folder, Map<String, String> shell) {
  private static final Duration LIMIT = Duration.ofMinutes(10);
  private static final String CLASS_PATH = System.getProperty("java.class.path");
  private static final String JAVA_HOME = System.getProperty("java.home");

  /** The two commands with which a trial deletes its bucket. */
  private static final String AWS_CLI =
      """
      #!/usr/bin/env bash
      set -euo pipefail
      s3() {
        curl -fsS --aws-sigv4 "aws:amz:$AWS_REGION:s3" --user "$AWS_ACCESS_KEY_ID:secret" -X "$1" "$AWS_ENDPOINT_URL/$2"
      }
      list() { s3 GET "$1" | tr '<' '\\n' | sed -n "s/^$2>//p"; }
      all="$*" && bucket="${all##*s3://}"
      case "$all" in
        *'s3api list-buckets'*) list '' Name ;;
        *'s3 rb --force s3://'*)
          for key in $(list "$bucket?list-type=2" Key); do s3 DELETE "$bucket/$key"; done
          s3 DELETE "$bucket"
          ;;
        *) echo "the stand-in for the AWS CLI cannot run: $all" >&2 && exit 1 ;;
      esac
      """;

  /** The exit status of a program, and all that it has printed. */
  record Run(int status, String output) {
    String succeeds() {
      assertThat(status).as("the exit status after%n%s", output).isZero();
      return output;
    }

    String fails() {
      assertThat(status).as("the exit status after%n%s", output).isNotZero();
      return output;
    }
  }

  /** Fills npm's cache, without starting the CDK. A workspace keeps npm offline. */
  static void downloadCdk() {
    List<String> command =
        List.of("npx", "--yes", "--prefer-offline", "--package", Cdk.PACKAGE, "--call", "true");
    Command.run(LIMIT, Map.of("npm_config_update_notifier", "false"), command)
        .required("cannot download " + Cdk.PACKAGE);
  }

  static Workspace create(Path folder, Map<String, String> shell) throws IOException {
    Workspace workspace = new Workspace(folder, shell);
    Files.createDirectory(folder.resolve("tmp"));
    Files.copy(Path.of("../cdk.json"), folder.resolve("cdk.json"));
    workspace.write("infra-cdk/target/classpath", CLASS_PATH);
    workspace.write("infra-cdk/target/classes/apiarist-lambda.zip", "the functions");
    workspace.write("functions/target/apiarist-lambda.zip", "the functions");
    workspace.write("bin/aws", AWS_CLI);
    Files.setPosixFilePermissions(
        folder.resolve("bin/aws"), PosixFilePermissions.fromString("rwx------"));
    return workspace;
  }

  Workspace with(String variable, String value) {
    Map<String, String> changed = new HashMap<>(shell);
    changed.put(variable, value);
    return new Workspace(folder, changed);
  }

  void write(String file, String text) throws IOException {
    Files.createDirectories(folder.resolve(file).getParent());
    Files.writeString(folder.resolve(file), text);
  }

  Run apiarist(String arguments) {
    return run(
        arguments,
        JAVA_HOME + "/bin/java",
        "-Djava.io.tmpdir=" + folder.resolve("tmp"),
        "-cp",
        CLASS_PATH,
        "dev.apiarist.cli.Main");
  }

  Run cdk(String arguments) {
    return run(arguments, "npx", "--yes", Cdk.PACKAGE, "--no-notices");
  }

  private Run run(String arguments, String... program) {
    ProcessBuilder builder = new ProcessBuilder(program).directory(folder.toFile());
    builder.command().addAll(List.of(arguments.split(" ", -1)));
    Map<String, String> variables = builder.environment();
    variables
        .keySet()
        .removeIf(it -> it.matches("(?i)(APIARIST|AWS|CDK|DOCKER)_.*|.*_PROXY|CI|FORCE_COLOR"));
    variables.putAll(shell);
    variables.put("JAVA_HOME", JAVA_HOME);
    variables.put("TMPDIR", folder.resolve("tmp").toString());
    variables.put("CDK_HOME", folder.resolve("tmp/" + UUID.randomUUID()).toString());
    variables.put("DOCKER_CONFIG", folder.resolve(".docker").toString());
    variables.put("PATH", folder.resolve("bin") + File.pathSeparator + System.getenv("PATH"));
    variables.put("CDK_DISABLE_CLI_TELEMETRY", "true");
    variables.put("CDK_DISABLE_VERSION_CHECK", "true");
    variables.put("npm_config_offline", "true");
    variables.put("npm_config_update_notifier", "false");
    // These only save time. The tests of infra-cdk validate the templates.
    variables.put("CDK_VALIDATION", "false");
    variables.put("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
    variables.put("NODE_OPTIONS", "--max-semi-space-size=64");
    builder.redirectInput(new File("/dev/null")).redirectErrorStream(true);
    Command.Result result = Command.run(LIMIT, List.of(builder));
    return new Run(result.status(), result.output());
  }
}
