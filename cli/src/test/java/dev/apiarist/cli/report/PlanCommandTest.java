package dev.apiarist.cli.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.autoscaling.plan.CapacityPlan;
import dev.apiarist.autoscaling.plan.ReliefPlan;
import dev.apiarist.autoscaling.plan.UnreservedTasks;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.Snapshots;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.fake.FakeInstances;
import dev.apiarist.fake.TestCluster;
import dev.apiarist.settings.UsePolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

class PlanCommandTest {
  private static final String SAVED =
      Path.of("..", "functions", "src", "test", "resources")
          .resolve(Path.of("dev", "apiarist", "autoscaling", "saved.json"))
          .toString();

  @TempDir private Path directory;

  private static PlanCommand command(String... arguments) {
    return CommandLine.populateCommand(new PlanCommand(), arguments);
  }

  private PlanCommand of(String snapshot) throws IOException {
    Path file = directory.resolve("snapshot.json");
    Files.writeString(file, snapshot);
    return command("--snapshot", file.toString());
  }

  @Test
  void writesTheSameJsonAsTheWebhook() throws IOException {
    assertThat(command("--snapshot=" + SAVED, "--format", "json").render())
        .isEqualTo(Files.readString(Path.of(SAVED).resolveSibling("saved-plan.json")));
  }

  @Test
  void writesText() throws IOException {
    assertThat(command("--snapshot", SAVED).render())
        .isEqualTo(Files.readString(Path.of(SAVED).resolveSibling("saved-plan.txt")));
  }

  @Test
  void saysWhatNodesCostThatApiaristDidNotLaunch() {
    FakeInstances instances = new FakeInstances();
    instances.launch("a");
    instances.launch("b");
    String nodes =
        """
        {"takenAt": "2026-11-28T12:00:00Z", "services": [], "tasks": [],
         "nodes": [{"ID": "one", "Status": {"Addr": "10.0.0.1"}},
                   {"ID": "two", "Status": {"Addr": "10.0.0.2"}},
                   {"ID": "elsewhere", "Status": {"Addr": "192.168.0.1"}}]}
        """;

    assertThat(
            PlanCommand.savings(
                Snapshots.parse(nodes).swarm().nodes(),
                Set.of(new NodeId("one"), new NodeId("two"), new NodeId("elsewhere")),
                instances))
        .isEqualTo("\n2 of these nodes cost $ 29 a month\n");
  }

  @Test
  void saysWhichNodeHasABlockVolume() throws IOException {
    String mounts =
        """
        {"Spec": {"ContainerSpec": {"Mounts": [{"Type": "volume", "Source": "shop_data",
         "VolumeOptions": {"DriverConfig": {"Name": "ebs-eu-west-1a"}}}]}}}
        """;
    String swarm =
        """
        {"takenAt": "2026-11-28T12:00:00Z",
         "nodes": [{"ID": "one", "Description": {"Hostname": "host"}, "Status": {"State": "ready"}}],
         "services": [{"ID": "db", "Spec": {"Name": "db"}}],
         "tasks": [{"ID": "t", "ServiceID": "db", "NodeID": "one", "DesiredState": "running",
                    "Status": {"State": "running"}, %s]}
        """
            .formatted(mounts.strip().substring(1));

    assertThat(of(swarm).render()).contains("1 task, block volumes shop_data");
  }

  @Test
  void showsTheSizesOfAGroupTogetherAndWhatCheaperNodesSave() {
    TestCluster cluster =
        new TestCluster()
            .group("web", 1, 9, "own")
            .size("web.8x32", 9, "m7g.2xlarge", 0.33, "big")
            .size("web.2x16", 9, "r7g.large", 0.11);
    Group small = cluster.snapshot().groups().getLast();
    CapacityPlan.NodeReplacement replacement =
        new CapacityPlan.NodeReplacement(
            List.of(new NodeId("big")),
            small,
            1,
            161,
            false,
            false,
            List.of(
                new CapacityPlan.TaskMove(
                    new ServiceId("db"), 1, List.of(new NodeId("web.2x16+1")))),
            "all tasks fit",
            Optional.of(cluster.snapshot().takenAt().plusSeconds(600)),
            Optional.empty());

    String text = PlanText.of(cluster.snapshot(), plan(replacement));

    assertThat(text)
        .contains("group web: desired 2, min 1, max 9")
        .doesNotContain("group web.")
        .contains(
            "big will be replaced in about 10 min: the tasks fit with 1 node of 2x16 (r7g.large) for $80 a month instead; saves $161 a month")
        .contains("1 task of db to a new node");
  }

  private static CapacityPlan plan(CapacityPlan.NodeReplacement replacement) {
    return new CapacityPlan(
        new CapacityPlan.Simulation(1, true, Map.of(), List.of()),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(replacement),
        new UnreservedTasks(0, 0, 0, List.of(), List.of(), false, UsePolicy.DEFAULT),
        ReliefPlan.NONE);
  }

  @Test
  void namesNodesThatShareAHostnameWithTheirIds() throws IOException {
    String saved =
        Files.readString(Path.of(SAVED))
            .replace("ip-10-0-0-3", "ip-10-0-0-2")
            .replaceAll("worker(\\d)", "worker$10123456789");

    assertThat(of(saved).render())
        .contains("ip-10-0-0-2 (worker201234)")
        .contains("ip-10-0-0-2 (worker301234)")
        .doesNotContain("ip-10-0-0-4 (");
  }

  @Test
  void simulatesTheGivenNumberOfOrders() {
    assertThat(command("--snapshot", SAVED, "--orders", "3", "--format=json").render())
        .startsWith("{\"simulation\":{\"orders\":3,");
  }

  @Test
  void reportsAMissingSnapshot() {
    PlanCommand command = command("--snapshot", "no-such.json");

    assertThatThrownBy(command::call)
        .isInstanceOf(CommandException.class)
        .hasMessage("there is no snapshot no-such.json");
  }

  @Test
  void refusesAFolder() {
    PlanCommand command = command("--snapshot", directory.toString());

    assertThatThrownBy(command::call)
        .isInstanceOf(CommandException.class)
        .hasMessage(directory + " is a folder, not a snapshot");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"takenAt": "2026-11-28T12:00:00Z",#"nodes": [},#"x"}              | :2: not valid JSON
          {"takenAt": "x",#}                                                 | :2: not valid JSON: Unexpected character ('}'): was expecting double-quote
          {#// The time#"takenAt": 1}                                        | :2: not valid JSON: Unexpected character ('/'): maybe a (non-standard) comment?
          {"takenAt":#NaN}                                                   | :2: not valid JSON: Non-standard token 'NaN'
          {"nodes": [                                                        | :1: not valid JSON: Unexpected end-of-input: expected close marker for Array
          {"nodes":#1e99999999999}                                           | :2: not valid JSON: Number out of range
          ''                                                                 | : empty
          []                                                                 | : expected a JSON object
          {"nodes": [], "services": [], "tasks": []}                         | : the snapshot lacks the member takenAt
          {"takenAt": "2026-11-28T12:00:00Z", "nodes": []}                   | : the snapshot lacks the member services
          {"takenAt": "2026-11-28T12:00:00Z", "nodes": [{"Spec": {}}]}       | : nodes[0]: a node ID is never blank
          {"takenAt": "noon", "nodes": [], "services": [], "tasks": []}      | : takenAt must be the time of the snapshot
          {"takenAt": "2026-11-28T12:00:00Z", "nodes": [], "services": [], "tasks": [], "policy": {"a": 1}} | : policy.a: 1: is not a known key
          {"takenAt": "2026-11-28T12:00:00Z", "nodes": [], "services": [], "tasks": [], "policy": []}       | : policy must be an object
          """)
  void reportsWhatIsWrongWithASnapshot(String snapshot, String message) throws IOException {
    PlanCommand command = of(snapshot.replace('#', '\n'));

    assertThatThrownBy(command::call)
        .isInstanceOf(CommandException.class)
        .hasMessageStartingWith(directory.resolve("snapshot.json") + message);
  }

  @Test
  void namesTheLineOfAListThatIsNestedTooDeeply() throws IOException {
    PlanCommand command = of("{\n\"policy\": " + "[".repeat(200));

    assertThatThrownBy(command::call)
        .hasMessageEndingWith(
            ":2: not valid JSON: Document nesting depth (101) exceeds the maximum allowed (100)");
  }

  @Test
  void refusesTwoFormats() {
    assertThatThrownBy(() -> command("--snapshot", SAVED, "--json", "--format", "text").render())
        .isInstanceOf(ParameterException.class)
        .hasMessage("use either --json or --format text");
    assertThat(command("--snapshot", SAVED, "--json", "--format", "json").render()).startsWith("{");
  }

  @ParameterizedTest
  @CsvSource({"--orders, 0", "--orders, many", "--orders, 99999", "--format, xml"})
  void refusesInvalidOptions(String option, String value) {
    assertThatThrownBy(() -> command("--snapshot", SAVED, option, value))
        .isInstanceOf(ParameterException.class)
        .hasMessageContaining("not '" + value + "'");
  }
}
