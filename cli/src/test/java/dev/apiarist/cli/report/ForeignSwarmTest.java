package dev.apiarist.cli.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.autoscaling.CapacityPlanner;
import dev.apiarist.cli.access.ClusterReports;
import dev.apiarist.cli.access.DockerCommandTransport;
import dev.apiarist.cli.access.Snapshots;
import dev.apiarist.cli.access.Snapshots.UsageSource;
import dev.apiarist.cli.view.Overview;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.docker.DockerSwarmClientFactory;
import dev.apiarist.json.Json;
import dev.apiarist.scheduler.SimulationRuns;
import dev.apiarist.snapshot.ClusterSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The first look at a swarm that Apiarist does not run. It has the manager boss, the small worker
 * tools1 with the service logs, and the large worker apps1, which is too full for two tasks of
 * portal. Constraints on labels place both services.
 */
class ForeignSwarmTest {
  private static final Path SWARM =
      Path.of("src/test/resources/dev/apiarist/cli/workers-with-roles.json");

  private static final String APPS = "\"Constraints\":[\"node.labels.apps == true\"]";
  private static final String TOOLS = "\"Constraints\":[\"node.labels.tools == true\"]";

  @TempDir private Path engine;

  /** One line for each node, service and task. */
  private String swarm = "";

  @BeforeEach
  void read() throws IOException {
    swarm = Files.readString(SWARM);
  }

  @Test
  void namesTheKindOfWorkerThatPendingTasksNeed() throws IOException {
    assertThat(plan())
        .contains(
            "workers like tools1\n",
            "+ add 1 more worker like apps1: no room for 2 tasks of portal");
    assertThat(problems())
        .contains("no room for 2 tasks of portal\n  -> add 1 more worker like apps1\n")
        .doesNotContain("constraint");
    assertThat(overview()).containsPattern("add 1 more worker like apps1 +no room");
  }

  @ParameterizedTest
  @CsvSource({"active, active", "active, drain", "ready, down", "8000000000, 2000000000"})
  void showsLongHostnamesLikeShortOnes(String old, String changed) throws IOException {
    edit("apps1", old, changed);
    String asShort = plan() + status() + overview();

    swarm = swarm.replaceAll("(\"Hostname\":\"\\w+)", "$1.ec2.internal");

    assertThat(Json.write(reports())).contains("\"hostname\":\"apps1.ec2.internal\"");
    assertThat(plan() + status() + overview()).isEqualTo(asShort);
  }

  @Test
  void findsANodeByBothFormsOfItsHostname() throws IOException {
    rename("apps1", "ip-1.ec2.internal");

    assertThat(details("ip-1"))
        .containsPattern("hostname +ip-1.ec2.internal")
        .isEqualTo(details("ip-1.ec2.internal"));
  }

  @Test
  void keepsHostnamesWholeThatCouldBeMistaken() throws IOException {
    rename("apps1", "db.a.example");
    rename("tools1", "db.b.example");
    rename("boss", "portal.example");

    assertThat(List.of(plan(), status()))
        .allSatisfy(
            it -> assertThat(it).contains("db.a.example", "db.b.example", "portal.example"));
    assertThat(details("portal")).contains("each task");
    assertThatThrownBy(() -> details("db")).hasMessageContaining("is called db");
  }

  @Test
  void notesADatabaseThatLosesIdleConnections() throws IOException {
    edit("logs", "\"Image\"", "\"Mounts\":[{\"Target\":\"/var/lib/mysql\"}],\"Image\"");
    assertThat(StatusNotes.idleConnections(Json.objectAt(reports(), "status"))).isEmpty();

    edit("logs", "\"Spec\":{}", "\"VirtualIPs\":[{\"Addr\":\"10.0.1.2/24\"}]");

    assertThat(StatusNotes.idleConnections(Json.objectAt(reports(), "status")))
        .contains("Swarm drops connections to logs.", "tcp_keepalive_time: 600");
  }

  @Test
  void notesARoutedServiceOutsideTheRoutersNetworks() throws IOException {
    routePortal();
    assertThat(status()).doesNotContain("shares no network");

    addRouter();
    join("logs");
    assertThat(status()).contains("shares no network with portal.", "--network-add proxy");
    assertThat(details("portal")).contains("shares no network with it");
    assertThat(details("ingress_router")).doesNotContain("shares no network");

    join("portal");
    assertThat(status()).doesNotContain("shares no network");
  }

  @Test
  void notesARoutedServiceWhoseNameIsAnAlias() throws IOException {
    addRouter();
    routePortal();
    join("logs");
    join("portal");
    nameTheNetwork("proxy");
    assertThat(details("portal")).doesNotContain("same name");

    swarm =
        swarm.replace(
            "\"services\":[",
            """
            "services":[{"ID":"alias","Version":{"Index":5},"Spec":{"Name":"shop_portal",\
            "Labels":{"com.docker.stack.namespace":"shop"},"Mode":{"Replicated":{"Replicas":0}},\
            "TaskTemplate":{"ContainerSpec":{"Image":"portal:1"},"Networks":[{"Target":"n1"}]}}},\
            """);

    assertThat(status()).contains("also gets the requests for portal.", "a new name");
    assertThat(details("portal")).containsPattern("DNS +a stack's service has the same name");
  }

  @Test
  void aGlobalServiceForWindowsNeedsNoNode() throws IOException {
    edit("logs", "\"Replicated\"", "\"Global\"");
    edit("logs", "node.labels.tools == true", "node.platform.os == linus");
    assertThat(problems()).contains("runs nowhere");

    edit("logs", "linus", "windows");

    assertThat(problems()).doesNotContain("runs nowhere");
  }

  @Test
  void countsTheRunningTaskOfAJob() throws IOException {
    edit("logs", "\"Replicated\"", "\"ReplicatedJob\"");
    swarm = swarm.replace("\"DesiredState\":\"running\"", "\"DesiredState\":\"complete\"");

    assertThat(Json.listAt(reports(), "status", "services"))
        .filteredOn(it -> "logs".equals(Json.at(it, "service")))
        .map(it -> Json.longAt(it, 0, "running"))
        .containsExactly(1L);
  }

  @Test
  void usesNoWordsOfApiaristsConfiguration() throws IOException {
    swarm = swarm.replace(TOOLS, "\"Constraints\":[]");
    edit("apps1", "8000000000", "16000000000");
    swarm = swarm.replace("\"NanoCPUs\":3000000000", "\"NanoCPUs\":1000000000");

    assertThat(plan()).contains("nodes that could go\n  - tools1: ");
    assertThat(plan() + problems() + overview())
        .doesNotContain("group", "existing", "capacity.", "scale-down", "desired");
  }

  @Test
  void advisesToDrainAnUnneededNodeBeforeItIsTerminated() throws IOException {
    assertThat(plan()).doesNotContain("drain NODE");

    swarm = swarm.replace(TOOLS, "\"Constraints\":[]");
    swarm = swarm.replace("\"NanoCPUs\":3000000000", "\"NanoCPUs\":500000000");

    assertThat(plan())
        .containsSubsequence(
            "- tools1: ", "an image", "drain NODE", "terminate", "--availability active");
  }

  @Test
  void advisesTheSameAfterTheClusterHasJoined() throws IOException {
    swarm = swarm.replace(TOOLS, "\"Constraints\":[]");
    swarm = swarm.replace("\"NanoCPUs\":3000000000", "\"NanoCPUs\":500000000");
    edit(
        "apps1",
        "\"apps\":\"true\"",
        "\"apps\":\"true\",\"apiarist.group\":\"web\",\"apiarist.instance\":\"i-0123456789abcdef0\"");

    assertThat(plan())
        .contains("group web", "- tools1: ", "drain NODE")
        .doesNotContain("capacity.scaleDown");
  }

  @Test
  void labelsThatNoConstraintUsesDoNotPartEqualWorkers() throws IOException {
    swarm = swarm.replace(TOOLS, "\"Constraints\":[]").replace(APPS, "\"Constraints\":[]");
    assertThat(plan()).contains("workers like apps1\n", "workers like tools1\n");

    edit("apps1", "8000000000", "2000000000");
    edit("apps1", "31782757990", "7945600000");

    assertThat(plan()).contains("workers like apps1\n").doesNotContain("like tools1");
  }

  @Test
  void withoutWorkersNewOnesAreLikeTheManagers() throws IOException {
    swarm = swarm.replace("\"Role\":\"worker\"", "\"Role\":\"manager\"");

    assertThat(plan()).contains("+ add 1 more worker like apps1").doesNotContain("minimum");
  }

  @Test
  void aTaskThatIsTooLargeIsComparedWithTheLargestNode() throws IOException {
    swarm = swarm.replace("\"NanoCPUs\":3000000000", "\"NanoCPUs\":9000000000");

    assertThat(problems())
        .contains("reserves 9 CPUs, but apps1, its largest possible node, has 8 CPUs");
  }

  @Test
  void aConstraintMatchesNoNode() throws IOException {
    edit("apps1", "\"apps\":\"true\"", "");

    assertThat(problems())
        .contains("node.labels.apps == true matches no node\n  -> remove the constraint or label");
  }

  @Test
  void aDatabaseWaitsForItsNodeThatIsDown() throws IOException {
    givePortalAVolume();
    edit("apps1", "\"State\":\"ready\"", "\"State\":\"down\"");

    assertThat(problems())
        .contains(
            "it waits for apps1, which is Down and has its data\n  -> start the machine of apps1")
        .contains(
            "apps1: it is Down, and portal has a local volume on it\n  -> start its machine. If the data is lost")
        .doesNotContain("label a node", "remove the constraint");
    assertThat(plan()).doesNotContain("more worker", "joining");
  }

  @Test
  void aDatabaseThatHasLostItsRoomGetsNoOtherWorker() throws IOException {
    givePortalAVolume();
    assertThat(plan()).as("new replicas have no data yet").contains("1 more worker like apps1");

    edit("t001", "\"Slot\":1", "\"Slot\":3");
    edit("t001", "\"DesiredState\":\"running\"", "\"DesiredState\":\"shutdown\"");

    assertThat(plan())
        .contains("it needs the node that has its data")
        .doesNotContain("more worker");
  }

  @Test
  void aDatabaseWhoseLabelIsGoneNeedsItBackOnTheSameNode() throws IOException {
    givePortalAVolume();
    edit("apps1", "\"apps\":\"true\"", "");

    assertThat(problems())
        .contains("-> label the node that has its data. On another node, portal would start empty");
  }

  @Test
  void aBindMountCountsAsData() throws IOException {
    givePortalAVolume();
    swarm = swarm.replace("\"volume\",\"Source\":\"db\"", "\"bind\",\"Source\":\"/srv/db\"");
    edit("apps1", "\"State\":\"ready\"", "\"State\":\"down\"");

    assertThat(problems())
        .contains("portal mounts /srv/db writable", "which is Down and has its data");
  }

  @Test
  void namesADrainedWorkerThatRuns() throws IOException {
    edit("tools1", "\"active\"", "\"drain\"");
    edit("t005", "\"running\"", "\"shutdown\"");

    assertThat(problems())
        .contains("tools1: it is drained", "-> docker node update --availability active tools1");
    assertThat(plan())
        .contains("workers that get no tasks\n  1 node without tasks (ready, drain): tools1");
  }

  @Test
  void namesAGlobalServiceWithoutANode() throws IOException {
    edit("logs", "{\"Replicated\":{\"Replicas\":1}}", "{\"Global\":{}}");
    assertThat(problems()).doesNotContain("logs");

    edit("tools1", "\"tools\":\"true\"", "");

    assertThat(problems())
        .contains("logs: this global service runs nowhere", "its constraints, or label a node");
  }

  @Test
  void saysBeforeAnyAdviceHowManyTasksReserveNothing() throws IOException {
    assertThat(plan()).doesNotContain("nothing");

    swarm = swarm.replace("\"NanoCPUs\":1000000000,\"MemoryBytes\":4294967296", "");

    String sentence = "1 of 5 tasks reserves nothing";
    assertThat(plan()).containsSubsequence(sentence, "1 more worker");
    assertThat(StatusWatch.screen(reports()))
        .containsSubsequence("Note: " + sentence, "add 1 more worker");
  }

  @Test
  void namesTheServicesWithDataThatANewReservationWouldRestart() throws IOException {
    swarm = swarm.replaceAll("\"Reservations\":\\{[^}]*}", "\"Reservations\":{}");
    assertThat(plan()).contains("Tasks then restart\n");

    givePortalAVolume();

    assertThat(plan()).contains("with their data: portal\n");
    assertThat(StatusText.unreserved(reports())).contains("with their data: portal\n");
  }

  @Test
  void omitsTheAdviceOnReservationsIfThePlanHasNone() {
    Object plan = Json.object("unreserved", Json.object("text", "1 task reserves nothing"));

    assertThat(StatusText.unreserved(Json.object("plan", Json.object("plan", plan))))
        .isEqualTo("Note: 1 task reserves nothing\n\n");
  }

  @Test
  void aRemovalThatMovesTasksWithoutReservationsIsOnlyAnEstimate() throws IOException {
    swarm = swarm.replace(TOOLS, "\"Constraints\":[]");
    swarm = swarm.replace("\"NanoCPUs\":3000000000", "\"NanoCPUs\":500000000");
    assertThat(plan()).contains("  - tools1: ").doesNotContain("estimate");

    swarm = swarm.replace("\"NanoCPUs\":1000000000,\"MemoryBytes\":4294967296", "");
    edit("boss", "7945689497", "31782757990");
    edit("boss", "2000000000", "8000000000");

    assertThat(plan()).containsPattern("  - tools1: .*, based on an estimate of their needs\n");
  }

  private void givePortalAVolume() {
    String image = "\"Image\":\"registry.example.com/portal:1\"";
    swarm =
        swarm.replace(
            image,
            image + ",\"Mounts\":[{\"Type\":\"volume\",\"Source\":\"db\",\"Target\":\"/db\"}]");
  }

  private void addRouter() {
    edit("logs", "\"Name\":\"logs\"", "\"Name\":\"ingress_router\"");
  }

  private void routePortal() {
    edit(
        "portal",
        "\"Labels\":{",
        "\"Labels\":{\"apiarist.port\":\"80\",\"apiarist.servicePath\":\"/\"");
  }

  private void join(String service) {
    edit(service, "\"ForceUpdate\"", "\"Networks\":[{\"Target\":\"n1\"}],\"ForceUpdate\"");
  }

  private void nameTheNetwork(String name) {
    edit(
        "t005",
        "\"Slot\"",
        """
        "NetworksAttachments":[{"Addresses":["10.0.1.3/24"],"Network":{"ID":"n1","Spec":{"Name":"%s"},\
        "DriverState":{"Name":"overlay"},"IPAMOptions":{"Configs":[{"Subnet":"10.0.1.0/24"}]}}}],"Slot"\
        """
            .formatted(name));
  }

  private void edit(String id, String old, String replacement) {
    String line =
        swarm
            .lines()
            .filter(it -> it.startsWith("{\"ID\":\"" + id + "\""))
            .findFirst()
            .orElseThrow();
    assertThat(line).contains(old);
    swarm = swarm.replace(line, line.replace(old, replacement));
  }

  private String plan() throws IOException {
    ClusterSnapshot snapshot =
        Snapshots.parse(
            Snapshots.take(managers(), UsageSource.NONE, Instant.parse("2026-12-01T12:00:00Z")));
    return PlanText.of(snapshot, CapacityPlanner.plan(snapshot, SimulationRuns.DEFAULT));
  }

  private void rename(String node, String hostname) {
    edit(node, "\"Hostname\":\"" + node, "\"Hostname\":\"" + hostname);
  }

  private String status() throws IOException {
    return StatusText.of(reports(), "INSTANCE", it -> it, it -> it);
  }

  private String details(String name) throws IOException {
    Map<String, @Nullable Object> reports = reports();
    return DetailsText.of(() -> reports, name, 1);
  }

  private String problems() throws IOException {
    return StatusParts.problems(Json.objectAt(reports(), "status"));
  }

  private String overview() throws IOException {
    return DetailsText.overview(new Overview(reports()));
  }

  private Map<String, @Nullable Object> reports() throws IOException {
    return ClusterReports.read(managers(), UsageSource.NONE, Instant.parse("2026-12-01T12:00:00Z"));
  }

  private SwarmClient managers() throws IOException {
    Map<String, @Nullable Object> answers = Json.parseObject(swarm);
    answers.putAll(
        Json.parseObject(
            """
            {"_ping": "OK", "swarm": {"ID": "swarm"}, "networks": [], "configs": [], "volumes": {"Volumes": []}}
            """));
    for (var answer : answers.entrySet()) {
      Files.writeString(
          engine.resolve(answer.getKey()),
          "HTTP/1.0 200 OK\r\nApi-Version: 1.45\r\n\r\n" + Json.write(answer.getValue()));
    }
    String docker = "read -r method path rest; cat \"$0/$(basename \"${path%%[?]*}\")\"";
    return DockerSwarmClientFactory.connect(
        new DockerCommandTransport(List.of("sh", "-c", docker, engine.toString())));
  }
}
