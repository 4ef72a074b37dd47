package dev.apiarist.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.CommandGroup;
import dev.apiarist.cli.Main;
import dev.apiarist.local.checkout.EndpointsFile;
import dev.apiarist.program.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Tests how the launcher passes commands to Java. */
class LauncherTest extends LauncherCheckout {
  @ParameterizedTest
  @ValueSource(strings = {"plan", "snapshot"})
  void resolvesFilesInTheDirectoryOfTheCaller(String command) throws IOException {
    fakeProgram("jdk/bin/java", "echo \"java $* in $PWD\"");

    assertThat(launch(command, "--snapshot", "pom.xml").output())
        .endsWith("Main " + command + " --snapshot pom.xml in " + Path.of("").toAbsolutePath());
  }

  /** Without the optimising compiler, each secret of a release takes four times as long. */
  @Test
  void onlyShortCommandsGoWithoutTheOptimisingCompiler() {
    assertThat(launch("status").output()).contains("TieredStopAtLevel=1");
    assertThat(launch("release").output()).endsWith("release").doesNotContain("TieredStopAtLevel");
  }

  @Test
  void replacesTheCdksValidationUnlessTheUserHasSwitchedItOff() throws IOException {
    fakeProgram("jdk/bin/java", "echo \"$CDK_VALIDATION:$APIARIST_VALIDATED\"");

    assertThat(launch(Map.of("CDK_VALIDATION", ""), "synth").output())
        .isEqualTo("false:" + checkout + "/cache/validated");
    assertThat(launch(Map.of("CDK_VALIDATION", "false"), "synth").output()).isEqualTo("false:");
  }

  @ParameterizedTest
  @ValueSource(strings = {"bootstrap", "deploy", "diff", "destroy", "synth"})
  void removesTheFilesThatTheCdkLeaves(String command) throws IOException {
    fakeProgram("jdk/bin/java", "touch \"${TMPDIR:?}/left-behind\"; echo \"java $*\"; exit 3");

    Command.Result result = launch(command, "--config", "my.yaml");

    assertThat(result.output())
        .contains("-Djava.io.tmpdir=" + temporary + "/")
        .endsWith("Main " + command + " --config my.yaml");
    assertThat(result.status()).isEqualTo(3);
    assertThat(temporary).isEmptyDirectory();
  }

  @Test
  void leavesTheLocalCloudForAwsButKeepsSettingsThatTheUserHasMadeSince() throws IOException {
    fakeProgram(
        "jdk/bin/java", "echo \"${AWS_ENDPOINT_URL:-AWS} with ${AWS_ACCESS_KEY_ID:-profile}\"");
    Map<String, String> shell = new HashMap<>();
    shell.put("DOCKER_CERT_PATH", checkout.resolve(".apiarist/certificates").toString());
    shell.put("AWS_ENDPOINT_URL", "http://127.0.0.1:4566");
    shell.put("AWS_ACCESS_KEY_ID", "local");

    assertThat(launch(shell, "upgrade", "demo").output())
        .isEqualTo("http://127.0.0.1:4566 with local");
    assertThat(launch(shell, "upgrade", "demo", "--aws").output()).isEqualTo("AWS with profile");

    shell.putAll(Map.of("AWS_ENDPOINT_URL", "", "AWS_ACCESS_KEY_ID", "own"));

    assertThat(launch(shell, "upgrade", "demo", "--aws").output()).isEqualTo("AWS with own");
  }

  @ParameterizedTest
  @ValueSource(strings = {"status", "connect", "exec", "release"})
  void turnsProfileAndRegionIntoVariables(String command) throws IOException {
    fakeProgram(
        "jdk/bin/java",
        "echo $AWS_PROFILE $AWS_REGION $AWS_DEFAULT_REGION $AWS_ACCESS_KEY_ID"
            + " $(env | grep -E '^APIARIST_(CALLERS_|ADDED=).*AWS_')");
    Map<String, String> shell =
        Map.of("AWS_PROFILE", "old", "AWS_REGION", "us-east-2", "AWS_ACCESS_KEY_ID", "key");

    assertThat(launch(shell, command, "--profile", "me", "--region=eu-west-1").output())
        .isEqualTo("me eu-west-1 eu-west-1");
    assertThat(launch(shell, command, "--region", "eu-west-1", "--", "--profile=me").output())
        .isEqualTo("old eu-west-1 eu-west-1 key");
  }

  /** The file itself is missing, as after {@code down}. */
  @ParameterizedTest
  @CsvSource({
    "'', ''",
    "AWS_REGION=eu-west-1, AWS_REGION=eu-west-1",
    "AWS_DEFAULT_REGION=eu-west-1, AWS_DEFAULT_REGION=eu-west-1",
    "AWS_ENDPOINT_URL=http://own:4566, AWS_ENDPOINT_URL=http://own:4566",
    "KEYS AWS_REGION=eu-west-1, KEYS AWS_REGION=eu-west-1",
    "KEYS AWS_DEFAULT_REGION=eu-west-1, KEYS AWS_DEFAULT_REGION=eu-west-1",
    "KEYS AWS_REGION=us-east-1, KEYS AWS_REGION=us-east-1 AWS_DEFAULT_REGION=us-east-1"
  })
  void unsetsOnlyTheValuesOfTheLocalCloud(String exported, String left) throws IOException {
    fakeProgram("jdk/bin/java", "env | grep -E '^(DOCKER_|AWS_(.*REGION|.*KEY|ENDPOINT_URL=))'");
    String certificates = checkout.resolve(".apiarist/certificates").toString();
    List<EndpointsFile.Manager> managers =
        List.of(new EndpointsFile.Manager("i-1", "tcp://10.0.0.1:2376", certificates));
    Map<String, String> shell =
        new EndpointsFile(
                "http://127.0.0.1:4566", "local", "key", "", "", "", "", managers, "", "", Map.of())
            .environment();
    variables(exported).forEach(it -> shell.put(it.split("=", 2)[0], it.split("=", 2)[1]));

    assertThat(launch(shell, "upgrade", "demo", "--aws").output().lines())
        .containsExactlyInAnyOrderElementsOf(variables(left));
    assertThat(launch(shell, "deploy").output().lines())
        .containsExactlyInAnyOrderElementsOf(variables(left));
  }

  private static List<String> variables(String words) {
    String keys = "AWS_ACCESS_KEY_ID=own AWS_SECRET_ACCESS_KEY=own";
    return words.replace("KEYS", keys).replace(' ', '\n').lines().toList();
  }

  @Test
  void listsTheCommandsAfterAnUnknownOne() {
    Command.Result result = launch("dmeo");

    assertThat(result.succeeded()).isFalse();
    assertThat(result.error()).contains("no command 'dmeo'").contains("demo");
  }

  @Test
  void listsTheSameGroupsBeforeTheFirstBuild() {
    assertThat(launch().output().lines().filter(line -> line.startsWith(" ")))
        .map(line -> line.strip().replaceAll(" +", " "))
        .containsExactlyElementsOf(
            Main.groups(false).stream()
                .map(group -> group.title() + ": " + String.join(" ", names(group)))
                .toList());
    assertThat(checkout.resolve("mvn.log")).doesNotExist();
  }

  @Test
  void refusesInAReleaseExactlyWhatItsHelpOmits() throws IOException {
    fakeProgram("lib/apiarist.jar", "");
    fakeProgram("jre/bin/java", "echo \"java $*\"");

    assertThat(commands().filter(command -> launch(command, "--help").succeeded()))
        .containsExactlyElementsOf(
            Main.groups(true).stream().flatMap(group -> names(group).stream()).toList());
    assertThat(launch("test").error()).contains("test needs a clone");
  }

  @ParameterizedTest
  @ValueSource(strings = {"exec", "run"})
  void passesTheArgumentsAndInputOfAProgramThroughABuild(String command) throws IOException {
    fakeProgram("bin/mvn", "echo 'Apache Maven 3.10.3'; [ \"$1\" = --version ] || cat");
    fakeProgram("jdk/bin/java", "echo \"$* in $(locale charmap) reads $(cat)\"");
    fakeProgram("pipe", "echo dump | \"$CHECKOUT/apiarist\" $1 web -- ls --help --aws é");

    assertThat(run("pipe", Map.of("LC_ALL", "C"), command).output())
        .endsWith("Main " + command + " web -- ls --help --aws é in UTF-8 reads dump");
  }

  @Test
  void explainsACommandOfStack() throws IOException {
    Files.writeString(checkout.resolve("cli/target/.built"), "");

    assertThat(launch("stack", "deploy", "--help").output()).endsWith("Main stack deploy --help");
  }

  private static List<String> names(CommandGroup group) {
    return group.commands().stream().map(CommandLine::getCommandName).toList();
  }

  static Stream<String> commands() {
    return Main.commands().getSubcommands().entrySet().stream()
        .filter(line -> !line.getValue().getCommandSpec().usageMessage().hidden())
        .map(Map.Entry::getKey)
        .filter(command -> !command.equals("help"));
  }

  @ParameterizedTest
  @MethodSource("commands")
  void knowsEachCommandOfJava(String command) throws IOException {
    assertThat(Files.readString(Path.of("../apiarist")))
        .containsPattern("(?m)^  (.* \\| )?" + command + "( \\| .*)?\\)");
  }

  @ParameterizedTest
  @MethodSource("commands")
  @Tag("slow")
  void printsTheUsageAndDoesNothingElse(String command) throws IOException {
    assertThat(launch(command, "--help").output()).startsWith("Usage: ./apiarist ");

    Files.writeString(checkout.resolve("cli/target/.built"), "");

    assertThat(launch(command, "--help").output()).endsWith("Main " + command + " --help");
    assertThat(launch(command, "--some", "-h").output()).endsWith("Main " + command + " --help");
    assertThat(launch("help", command).output()).endsWith("Main " + command + " --help");
    assertThat(checkout.resolve("mvn.log")).doesNotExist();
    CommandLine all = Main.commands();
    assertThat(all.getUsageMessage()).containsPattern("\n  " + command + " +\\w");
    assertThat(all.getSubcommands())
        .hasEntrySatisfying(
            command,
            line ->
                assertThat(line.getUsageMessage())
                    .contains("Usage: ./apiarist " + command, "-h, --help"));
  }
}
