package dev.apiarist.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.CommandShell.Outcome;
import dev.apiarist.cli.access.ClusterOptions;
import dev.apiarist.local.checkout.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs every command that works on a cluster, and looks at whom it calls. */
@Tag("slow")
class ClusterChoiceTest {
  private static final List<String> ALL = commands(ClusterOptions.class);
  private static final List<String> EXPLICIT =
      List.of("backup", "restore", "upgrade", "new-swarm", "pause", "resume");
  private static final List<String> READING =
      List.of("status", "doctor", "console", "plan", "snapshot");
  private static final List<String> WITH_PART = List.of("status", "journal");
  private static final String LOCAL = "apiarist: using the cluster demo in the local cloud\n";

  @TempDir private Path folder;
  private CommandShell shell;

  private static List<String> commands(Class<?> mixin) {
    return Main.commands().getSubcommands().entrySet().stream()
        .filter(
            command -> command.getValue().getMixins().values().stream().anyMatch(mixin::isInstance))
        .map(Map.Entry::getKey)
        .toList();
  }

  @BeforeEach
  void open() throws IOException {
    shell = new CommandShell(folder);
  }

  @AfterEach
  void close() {
    shell.close();
  }

  @Test
  void leavesOutOnlyCommandsThatNameNoRunningCluster() {
    assertThat(Main.commands().getSubcommands().keySet())
        .filteredOn(Predicate.not(ALL::contains))
        .containsExactlyInAnyOrder(
            "demo up down serve adopt preflight trial bootstrap synth diff deploy destroy release secrets remove github stack exec run logs test simulate bench prepare package init install completion"
                .split(" "));
    assertThat(commands(ClusterOptions.RequiredName.class))
        .containsExactlyInAnyOrder("restore", "upgrade", "new-swarm", "takeover");
  }

  @Test
  void choosesTheSameClusterWhileTheLocalCloudRuns() throws IOException {
    shell.startLocalCloud("demo");

    for (String command : ALL) {
      if (EXPLICIT.contains(command)) {
        assertRefused(command + " demo", 1, "add --local or --aws");
      } else {
        assertLocal(command + " demo");
      }
      assertLocal(command + " demo --local");
      assertAws(command + " demo --aws", "demo");
      assertThat(assertAws(command + " dmeo", "dmeo")).contains("local cluster is called demo");
      assertRefused(command + " demo --aws --local", 2, "either --aws or --local");
      if (!WITH_PART.contains(command)) {
        assertRefused(command + " dmeo --local", 1, "is called demo, not dmeo");
      }
    }
    for (String command : commands(ClusterOptions.OptionalName.class)) {
      assertLocal(command);
      assertRefused(command + " --aws", 2, "--aws needs the cluster's name");
    }
    for (String command : List.of("connect", "router", "monitoring", "logging", "example")) {
      assertRefused(command + " --remove", 2, "--remove needs the cluster's name");
    }
    assertLocal("journal shop_web");
    assertRefused("journal --since yesterday", 2, "is not a time up to 30d");
    assertLocal("status shop_web");
    assertLocal("status web --local");
  }

  @Test
  void saysWhyAWordIsNeitherALocalPartNorACluster() throws IOException {
    shell.startLocalCloud("demo");
    shell.answerEmpty();
    shell.unset("AWS_REGION");

    assertThat(shell.run("status prod").errors())
        .contains("no service, node or group is called prod", "no AWS region is set");
  }

  @Test
  void looksForNoClusterToRemoveAContext() throws IOException {
    // The script's output would break the shell's answers, so this only notes its arguments.
    Files.setPosixFilePermissions(
        Files.writeString(folder.resolve("sh"), "#!/bin/sh\necho \"$2 $3\" >\"$HOME/script\"\n"),
        PosixFilePermissions.fromString("rwx------"));

    assertThat(shell.run("connect --remove demo").errors()).isEmpty();
    assertThat(folder.resolve("script")).hasContent("demo remove");
  }

  @Test
  void choosesAwsOrDockerWithoutALocalCloud() throws IOException {
    for (String command : ALL) {
      assertAws(command + " demo", "demo");
      assertRefused(command + " demo --local", 1, "the local cloud is not running");
      if (READING.contains(command)) {
        assertThat(shell.run(command).called()).as(command).containsExactly("docker");
      } else {
        assertRefused(command, 2, "CLUSTER");
      }
    }
    assertThat(shell.run("status shop_web").called()).containsExactly("docker");
  }

  @Test
  void staysInTheLocalCloudInAShellThatIsSetUpForIt() throws IOException {
    shell.export(shell.startLocalCloud("demo").environment());

    for (String command : ALL) {
      assertLocal(command + " demo");
      assertRefused(
          command + " prod" + (WITH_PART.contains(command) ? " web" : ""), 1, "add --aws");
      assertRefused(command + " demo --aws", 1, "AWS_ENDPOINT_URL is the local cloud");
    }
    assertLocal("status");

    Path stack =
        Files.writeString(
            folder.resolve("stack.yml"),
            "x-apiarist: {destinations: {live: {cluster: demo, region: eu-west-1, stack: shop}}}");
    assertRefused("stack rollback live -c " + stack, 1, "AWS_ENDPOINT_URL is the local cloud");
  }

  @Test
  void readsTheWebhookOfTheShellBeforeTheLocalCloud() throws IOException {
    shell.startLocalCloud("demo");
    shell.export(Map.of("WEBHOOK_URL", shell.otherWebhook(), "WEBHOOK_TOKEN", "token"));

    for (String command : List.of("status", "doctor", "journal", "plan", "snapshot")) {
      assertThat(shell.run(command).called()).as(command).containsExactly("webhook");
      assertLocal(command + " --local");
    }
    assertRefused("volumes", 2, "name a cluster");
  }

  @Test
  void doesNotTurnToAwsWhenTheLocalCloudHasCrashedAtItsStart() throws IOException {
    Checkout checkout = new Checkout(folder);
    Checkout.writePrivately(checkout.pidFile(), "4194304000 2026-11-21T08:00:00Z");
    Checkout.writePrivately(
        checkout.startedConfiguration(), "{cluster: demo, groups: {web: {max: 1}}}");

    assertRefused("upgrade demo", 1, "add --local or --aws");
    assertRefused("takeover demo --all", 1, "the local cloud has crashed");
  }

  @Test
  void needsNoHttpsSettingsForTheLocalCloud() throws IOException {
    shell.startLocalCloud("demo");
    shell.export(Map.of("HTTPS_PROXY", "socks5://localhost:1", "AWS_CA_BUNDLE", "/nonexistent"));

    assertThat(shell.run("--version").status()).isZero();
    assertThat(shell.run("down --help").status()).isZero();
    assertLocal("status");
  }

  private void assertLocal(String line) throws IOException {
    Outcome outcome = shell.run(line);
    assertThat(outcome.errors()).as(line).startsWith(LOCAL);
    if (line.startsWith("image")) {
      assertThat(outcome.errors()).contains("the local cloud builds no images");
      assertThat(outcome.called()).isEmpty();
    } else {
      assertThat(outcome.called()).as(line).containsExactly("local");
    }
  }

  private String assertAws(String line, String cluster) throws IOException {
    // A single word may also name a part of the local cluster.
    Outcome outcome =
        shell.run(WITH_PART.stream().anyMatch(line::startsWith) ? line + " web" : line);
    assertThat(outcome.errors())
        .as(line)
        .startsWith("apiarist: using the cluster " + cluster + " on AWS in eu-west-1");
    assertThat(outcome.called()).as(line).containsExactly("aws");
    return outcome.errors();
  }

  private void assertRefused(String line, int status, String reason) throws IOException {
    Outcome outcome = shell.run(line);
    assertThat(outcome.errors()).as(line).contains(reason);
    assertThat(outcome.status()).as(line).isEqualTo(status);
    assertThat(outcome.called()).as(line).isEmpty();
  }
}
