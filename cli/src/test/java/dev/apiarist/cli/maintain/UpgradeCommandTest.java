package dev.apiarist.cli.maintain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.report.StatusParts;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.GroupName;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.fake.FakeNodeDisks;
import dev.apiarist.node.NodeSettings;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.status.ClusterStatus;
import dev.apiarist.status.StatusReport;
import dev.apiarist.store.Upgrade;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Upgrades a simulated cluster, whose controller works while the command waits. */
class UpgradeCommandTest {
  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();
  private final List<InstanceId> first = managers();
  private Supplier<Map<String, @Nullable Object>> status = this::readStatus;
  private int exitStatus;

  @Test
  void showsTheProgressAndReturnsToTheVersionBeforeTheUpgrade() {
    assertThat(run()).isEqualTo("All nodes are up to date.\n");
    cluster.asg.setTemplateVersion(cluster.managers, "2");
    cluster.asg.setTemplateVersion(cluster.managers, "3");

    assertThat(run())
        .startsWith("managers: 3 out of date: new nodes get another launch template")
        .contains("\nRequested.")
        .contains("\nmanagers: 3 out of date, launching new nodes\n")
        .contains("\nwaiting: the managers changed their leader")
        .endsWith("\nall nodes are up to date\n");
    List<InstanceId> second = managers();
    assertThat(second).doesNotContainAnyElementsOf(first);

    assertThat(run("--back")).endsWith("\nall nodes are up to date\n");
    assertThat(managers()).doesNotContainAnyElementsOf(second);
    cluster.asg.setTemplateVersion(cluster.managers, "1");
    assertThat(cluster.asg.view(cluster.managers).members()).noneMatch(Group.Member::isOutOfDate);
  }

  @Test
  void alsoReturnsForSizesOfAGroupWithoutNodes() {
    Map<String, String> web = Map.of(Group.POOL_TAG, "web");
    GroupName empty = cluster.asg.create("web.4x16", Node.Role.WORKER, 0, 4, web);
    cluster.workers(1);
    List.of(cluster.web, empty).forEach(it -> cluster.asg.setTemplateVersion(it, "2"));
    run();
    run("--back");

    cluster.asg.setDesiredCapacity(empty, 1);
    cluster.asg.tick();
    cluster.asg.setTemplateVersion(empty, "1");
    assertThat(cluster.asg.view(empty).members()).noneMatch(Group.Member::isOutOfDate);
  }

  @Test
  void replacesOnlyTheNodesWithAScheduledEvent() {
    List<InstanceId> workers = cluster.workers(3);
    InstanceId leader =
        first.stream().filter(it -> cluster.node(it).isLeader()).findFirst().orElseThrow();
    schedule(leader);
    schedule(workers.get(1));

    assertThat(run())
        .contains("web: 1 out of date: AWS has scheduled a stop of the instance for ")
        .endsWith("\nall nodes are up to date\n");

    assertThat(managers()).hasSize(3).doesNotContain(leader).filteredOn(first::contains).hasSize(2);
    assertThat(cluster.asg.view(cluster.web).members())
        .extracting(Group.Member::instance)
        .hasSize(3)
        .contains(workers.getFirst(), workers.getLast())
        .doesNotContain(workers.get(1));
    assertThat(run()).isEqualTo("All nodes are up to date.\n");
  }

  @Test
  void canStillRollBackAfterReplacingANodeForItsEvent() {
    cluster.asg.setTemplateVersion(cluster.managers, "2");
    run();
    schedule(managers().getFirst());
    assertThat(run()).contains("AWS has scheduled");

    assertThat(run("--back")).contains("managers: 3 out of date");
  }

  @Test
  void anAutomaticUpgradeLeavesANodeWithAScheduledEvent() {
    InstanceId worker = cluster.workers(1).getFirst();
    schedule(worker);
    cluster.asg.setTemplateVersion(cluster.managers, "2");
    cluster.policy("{\"autoUpgrade\": \"on\"}");
    cluster.restartController();

    cluster.run(Duration.ofMinutes(40));

    assertThat(managers()).doesNotContainAnyElementsOf(first);
    assertThat(cluster.state(worker)).isEqualTo("InService");
  }

  private void schedule(InstanceId instance) {
    cluster.instances.schedule(
        instance, "instance-stop", cluster.clock.instant().plus(Duration.ofDays(14)));
    cluster.clock.advance(Duration.ofHours(1));
    cluster.nextMinute();
  }

  @Test
  void saysWhyTheUpgradeHasStopped() {
    cluster.asg.setTemplateVersion(cluster.managers, "2");
    cluster.nothingBoots = true;

    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(this::run)
        .withMessageContaining("of group managers did not join: it was not Ready in time");
    assertThat(run("--back")).isEqualTo("All nodes are up to date.\n");
    assertThat(managers()).isEqualTo(first);
  }

  @Test
  void endsWithARemedyForEachNodeThatStays() {
    List<InstanceId> workers = cluster.workers(2);
    List<String> values = List.of("true", "always");
    for (int index = 0; index < 2; index++) {
      Map<String, String> label = Map.of(LabelKeys.PROTECT, values.get(index));
      cluster.swarm.changeNode(
          cluster.node(workers.get(index)).id(),
          new NodeChange(Optional.empty(), Optional.empty(), label, Set.of()));
    }
    cluster.asg.setTemplateVersion(cluster.web, "2");

    assertThat(run())
        .containsPattern(
            "some nodes must stay:\n"
                + "(  web: ip-[^ ]+ must stay: it has the label .*: remove the label.*\n){2}"
                + "These nodes are still out of date")
        .containsPattern("# ip-.*\n  " + InstanceId.REPLACE_COMMAND + workers.getFirst())
        .contains(InstanceId.REPLACE_COMMAND + workers.getLast());
    assertThat(exitStatus).isEqualTo(3);

    cluster.asg.terminate(workers.getFirst(), false);
    cluster.runUntilIdle();
    assertThat(cluster.disks.detached()).containsExactly(FakeNodeDisks.idOf(workers.getFirst()));
  }

  @Test
  void replacesNodesWhoseSettingsHaveChangedButNotForTheFirstHash() {
    InstanceId worker = cluster.workers(1).getFirst();
    deploySettings("first");
    assertThat(run()).isEqualTo("All nodes are up to date.\n");

    deploySettings("second");
    assertThat(run())
        .startsWith("web: 1 out of date: new nodes get other settings")
        .endsWith("\nall nodes are up to date\n");

    assertThat(exitStatus).isZero();
    assertThat(cluster.asg.view(cluster.web).member(worker)).isEmpty();
    assertThat(managers()).isEqualTo(first);
    assertThat(run()).isEqualTo("All nodes are up to date.\n");
  }

  private void deploySettings(String hash) {
    Map<String, String> tags = new HashMap<>(cluster.asg.view(cluster.web).tags());
    tags.put(NodeSettings.TAG, hash);
    cluster.asg.setTags(cluster.web, tags);
    cluster.nextMinute();
  }

  @Test
  void theStatusSaysWhatAnAutomaticUpgradeWaitsFor() {
    cluster.workers(1);
    cluster.asg.setTemplateVersion(cluster.web, "2");
    assertThat(StatusParts.groups(status.get())).doesNotContain("automatic");

    cluster.policy("{\"autoUpgrade\": \"on\"}");
    assertThat(StatusParts.groups(status.get()))
        .contains("\nweb: its automatic upgrade starts soon\n")
        .doesNotContain("managers: its");

    cluster.policy("{\"autoUpgrade\": \"on\", \"windows\": [\"Wed 02:00-04:00 UTC\"]}");
    assertThat(StatusParts.groups(status.get()))
        .contains("web: its automatic upgrade waits for the window, Wednesday 02:00");
  }

  @Test
  void theStatusShowsARunningUpgrade() {
    cluster.asg.setTemplateVersion(cluster.managers, "2");
    cluster.nothingBoots = true;
    new Upgrade.Request("1", 0, false, true, Map.of()).write(cluster.cluster().memory());
    cluster.run(Duration.ofMinutes(1));

    assertThat(StatusParts.summary(status.get()))
        .isEqualTo(
            "An upgrade is running\nupgrade: managers: 3 out of date, waiting for nodes to join or leave\n\n");
    assertThat(StatusParts.groups(status.get())).doesNotContain("./apiarist upgrade");
  }

  @Test
  void replacesNodesWithAnOlderNodeScriptAndSaysWhy() {
    cluster.swarm.useFirstNodeScript(first.getLast());
    String why =
        "managers: 1 out of date: the node script is too old for this version of Apiarist\n";
    assertThat(StatusParts.groups(status.get()))
        .contains("ip-10-0-0-3 InService (out of date)")
        .contains(why + "  -> ./apiarist upgrade");

    assertThat(run()).startsWith(why).endsWith("\nall nodes are up to date\n");

    assertThat(managers()).containsAll(first.subList(0, 2)).doesNotContain(first.getLast());
    assertThat(run()).isEqualTo("All nodes are up to date.\n");
    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> run("--back"))
        .withMessageContaining("deploy the earlier version");
  }

  @Test
  void keepsNodesWithAnOlderNodeScriptWhenItReturns() {
    first.forEach(cluster.swarm::useFirstNodeScript);
    cluster.asg.setTemplateVersion(cluster.managers, "2");
    InstanceId worker = cluster.launch(1).getFirst();
    cluster.runUntilIdle();
    cluster.swarm.useFirstNodeScript(worker);
    cluster.asg.setTemplateVersion(cluster.web, "2");
    cluster.swarm.createNetwork("back");
    cluster.swarm.newEngines("29.1.3");
    assertThatExceptionOfType(CommandException.class).isThrownBy(this::run);
    cluster.swarm.newEngines("28.5.2");

    assertThat(run("--back", "--force")).contains("some have an older node script");

    assertThat(managers()).isEqualTo(first);
    assertThat(cluster.asg.view(cluster.web).member(worker)).isPresent();
  }

  @Test
  void waitsForANodeThatMayHaveGotAnOlderScript() {
    cluster.nothingBoots = true;
    InstanceId late = cluster.launch(1).getFirst();
    cluster.boot(late);
    cluster.swarm.useFirstNodeScript(late);
    cluster.nothingBoots = false;

    assertThat(run()).startsWith("waiting for new nodes to join\nweb: 1 out of date: the node");
    assertThat(cluster.asg.view(cluster.web).member(late)).isEmpty();
  }

  @Test
  void letsTheControllerDecideIfTheStatusCannotBeRead() {
    cluster.asg.setTemplateVersion(cluster.managers, "2");
    run();
    InstanceId old = managers().getLast();
    cluster.swarm.useFirstNodeScript(old);
    status =
        () -> {
          throw new CommandException("access denied");
        };

    assertThat(run()).contains("access denied").endsWith("\nall nodes are up to date\n");

    assertThat(managers()).doesNotContain(old);
    assertThat(run("--back")).contains("managers: 3 out of date");
  }

  private Map<String, @Nullable Object> readStatus() {
    ClusterClients clients = cluster.cluster();
    ClusterObserver observer =
        new ClusterObserver(clients, cluster.snapshot().capacity(), cluster.policy.tagLabels());
    return new StatusReport("demo", "", List.of())
        .write(ClusterStatus.read(clients, observer, List.of()), clients.now());
  }

  private String run(String... options) {
    UpgradeCommand command = new UpgradeCommand();
    new CommandLine(command)
        .parseArgs(Stream.concat(Stream.of("demo"), Stream.of(options)).toArray(String[]::new));
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    exitStatus =
        command.run(
            cluster.asg,
            cluster.leases,
            status,
            cluster.clock,
            cluster::step,
            new PrintStream(output, true, StandardCharsets.UTF_8));
    return output.toString(StandardCharsets.UTF_8);
  }

  private List<InstanceId> managers() {
    return cluster.asg.view(cluster.managers).members().stream()
        .map(Group.Member::instance)
        .toList();
  }
}
