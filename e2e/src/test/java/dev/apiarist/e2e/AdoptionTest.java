package dev.apiarist.e2e;

import static dev.apiarist.cli.local.UntidySwarm.Machine.DATABASE;
import static dev.apiarist.cli.local.UntidySwarm.Machine.LICENCE;
import static dev.apiarist.cli.local.UntidySwarm.Machine.PLAIN;
import static dev.apiarist.cli.local.UntidySwarm.Machine.PROXY;
import static dev.apiarist.cli.local.UntidySwarm.Machine.TOOL;
import static dev.apiarist.cli.local.UntidySwarm.Machine.UPLOADS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.CliProcess;
import dev.apiarist.cli.local.UntidySwarm;
import dev.apiarist.cli.local.UntidySwarm.Machine;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.json.Json;
import dev.apiarist.local.engine.NodeImage;
import dev.apiarist.node.ExistingSwarm;
import dev.apiarist.pass.Quorum;
import dev.apiarist.program.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows docs/moving.md with an {@link UntidySwarm}: looks at it, joins it, takes it over, and
 * gives it back. Its leader has a newer Docker version than the default image. One manager and the
 * workers have the oldest supported version.
 */
@Tag("integration")
@Tag("daily")
@Order(3)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class AdoptionTest {
  /** Longer than {@link SmallCloud#await}, which explains why a command does not end. */
  private static final Duration COMMAND = Duration.ofMinutes(11);

  private static final List<Machine> STAYING = List.of(LICENCE, UPLOADS, DATABASE);

  /** The services with data, and where it is. */
  private static final Map<String, Machine> DATA =
      Map.of(
          "admin", LICENCE, "uploads", UPLOADS, "archive", UPLOADS, "db", DATABASE, "search",
          DATABASE);

  @TempDir private static Path home;
  private static UntidySwarm swarm;
  private static SmallCloud cloud;
  private static List<String> pinnedContainers = List.of();

  @BeforeAll
  static void start() throws IOException {
    Path docker = Files.createDirectory(home.resolve("bin")).resolve("docker");
    Files.writeString(
        docker, "#!/bin/sh\nPATH=${PATH#*:} exec docker exec -i \"$MANAGER\" docker \"$@\"\n");
    Files.setPosixFilePermissions(docker, PosixFilePermissions.fromString("rwx------"));
    CompletableFuture<UntidySwarm> started = new CompletableFuture<>();
    cloud =
        SmallCloud.start(
            home,
            nodes -> {
              started.complete(UntidySwarm.start(nodes, AdoptionTest::image));
              followAdvice(started.join());
              return started.join().adopt(SmallCloud.CLUSTER);
            });
    swarm = started.join();
    pinnedContainers = pinnedContainers();
    cloud
        .aws()
        .parameters("/apiarist/" + SmallCloud.CLUSTER)
        .putSecret(ExistingSwarm.TOKEN, swarm.token("manager"));
  }

  @AfterAll
  static void stop() throws IOException {
    if (cloud != null) {
      cloud.close();
    }
  }

  private static NodeImage image(Machine machine) {
    return machine == LICENCE || machine == PROXY ? NodeImage.FORKY : NodeImage.BOOKWORM;
  }

  /** Drains the nodes that are not needed, and runs the commands that the doctor offers. */
  private static void followAdvice(UntidySwarm swarm) {
    Object plan = Json.parse(look(swarm, "plan", "--format", "json").required("plan"));
    for (Object unneeded : Json.listAt(plan, "scaleDown")) {
      swarm.docker("node update --availability drain " + Json.textAt(unneeded, "", "node"));
    }
    Command.Result doctor = look(swarm, "doctor");
    assertThat(doctor.output()).as(doctor.error()).contains("tasks reserve nothing");
    doctor
        .output()
        .lines()
        .filter(line -> line.startsWith("  -> ") && line.contains("docker "))
        .forEach(
            line -> swarm.docker(line.substring(line.indexOf("docker ") + "docker ".length())));
  }

  @Test
  @Order(1)
  void theClusterJoinsWithoutARestartOfAContainer() {
    cloud.await("both managers", () -> quorum().equals(new Quorum(5, 5)));
    cloud.await(
        "the token deleted",
        () ->
            cloud
                .aws()
                .parameters("/apiarist/" + SmallCloud.CLUSTER)
                .get(List.of(ExistingSwarm.TOKEN))
                .isEmpty());

    assertThat(pinnedContainers()).isEqualTo(pinnedContainers);
  }

  @Test
  @Order(2)
  void aManagerBecomesAWorkerUnlessItsTasksNeedTheRole() {
    List<String> proxy = containers(PROXY, "proxy");
    cloud.machines().stop(cloud.manager());

    String output = run("takeover", "--managers").required("takeover");

    assertThat(announcement(output)).containsPattern(shortName(PROXY) + " .*proxy");
    cloud.await("two managers beside two new ones", () -> quorum().equals(new Quorum(4, 4)));
    assertThat(node(UPLOADS).manager()).as(output).isEmpty();
    assertThat(node(PROXY).manager()).as(output).isPresent();
    assertThat(containers(PROXY, "proxy")).isNotEmpty().isEqualTo(proxy);
    assertThat(pinnedContainers()).isEqualTo(pinnedContainers);
  }

  @Test
  @Order(3)
  void everyNodeLeavesThatHasNoReasonToStay() {
    String listing = run("takeover").required("takeover");
    Command.Result takeover = run("takeover", "--all");

    for (String reasons : List.of(listing, announcement(takeover.output()))) {
      assertThat(reasons).contains(shortName(LICENCE) + " must stay: licence");
      DATA.forEach(
          (service, machine) ->
              assertThat(reasons)
                  .containsPattern(shortName(machine) + " must stay: .*\\b" + service + "\\b"));
      Stream.of(PROXY, TOOL, PLAIN)
          .forEach(it -> assertThat(reasons).doesNotContain(shortName(it) + " must stay"));
    }
    assertThat(takeover.status()).as("%s", takeover).isOne();
    assertThat(takeover.error()).contains("tool did not run on other nodes", "No such image");
    assertThat(cloud.cluster().swarm().nodes())
        .as("%s", takeover)
        .filteredOn(node -> node.instance().isEmpty())
        .extracting(Node::hostname)
        .containsExactlyInAnyOrderElementsOf(hostnames(LICENCE, UPLOADS, DATABASE, TOOL));
    assertThat(journal("removal", ""))
        .doesNotContainAnyElementsOf(hostnames(LICENCE, UPLOADS, DATABASE));
    assertThat(journal("takeover", "has left the swarm"))
        .hasSameElementsAs(hostnames(PROXY, PLAIN));
    assertThat(pinnedContainers()).isEqualTo(pinnedContainers);
    cloud.await("all replicas", () -> cloud.cluster().isComplete());
    cloud.await("the node back", () -> node(TOOL).isSchedulable());
    assertThat(node(TOOL).nodeLabels()).containsKey(LabelKeys.ROLLBACK);
  }

  @Test
  @Order(4)
  void everyServiceFindsItsFiles() {
    swarm.docker("service scale --detach archive=1");
    cloud.awaitReplicas("archive", 1);

    DATA.forEach(
        (service, machine) ->
            assertThat(
                    swarm.on(
                        machine,
                        "docker exec $(docker ps -q --filter name=^%s) cat %s"
                            .formatted(service, UntidySwarm.FILE)))
                .isEqualTo(service));
  }

  /** Docker knows this setting since version 27. */
  @Test
  @Order(5)
  void anEditKeepsTheSettingsOfANewerEngine() {
    swarm.docker(
        "service create --quiet --detach --no-resolve-image --endpoint-mode dnsrr --name tuned"
            + " --oom-score-adj 100 "
            + swarm.docker("service inspect -f '{{.Spec.TaskTemplate.ContainerSpec.Image}}' shop"));

    cloud.post("/v1/scale-service?service=tuned&scale=up&by=1");

    assertThat(
            swarm.docker(
                "service inspect -f '{{.Spec.Mode.Replicated.Replicas}}"
                    + " {{.Spec.TaskTemplate.ContainerSpec.OomScoreAdj}}' tuned"))
        .isEqualTo("2 100");
  }

  @Test
  @Order(6)
  void theSwarmStaysWhenTheClusterIsRemoved() {
    assertThat(run("leave").required("leave")).contains("You have 2 managers", "node promote");
    swarm.docker("node promote " + swarm.hostname(DATABASE));
    cloud.await("five managers", () -> quorum().equals(new Quorum(5, 5)));

    cloud.await("the cluster gone", () -> cloud.cloud().deleteGroups());

    // The cluster's last manager can remove its own node only while it still counts as one.
    cloud.await(
        "a swarm of three managers",
        () ->
            swarm
                .docker("node ls --format '{{.ManagerStatus}}' | grep . | sort | xargs")
                .equals("Leader Reachable Reachable"));
    assertThat(pinnedContainers()).isEqualTo(pinnedContainers);
  }

  /** Those on the nodes that stay, except {@code shop}: a surge may end any of its tasks. */
  private static List<String> pinnedContainers() {
    return STAYING.stream()
        .flatMap(
            it -> containers(it, "agent", "admin", "licence", "uploads", "db", "search").stream())
        .toList();
  }

  private static List<String> containers(Machine machine, String... services) {
    return swarm
        .on(
            machine,
            "docker ps -q --filter name=^"
                + String.join(" --filter name=^", services)
                + " | xargs -r docker inspect -f '{{.Name}} {{.State.StartedAt}}' | sort")
        .lines()
        .toList();
  }

  private static String shortName(Machine machine) {
    return swarm.hostname(machine).replace(".ec2.internal", "");
  }

  private static List<String> hostnames(Machine... machines) {
    return Stream.of(machines).map(swarm::hostname).toList();
  }

  private static Node node(Machine machine) {
    return cloud.cluster().swarm().nodes().stream()
        .filter(node -> node.hostname().equals(swarm.hostname(machine)))
        .findFirst()
        .orElseThrow();
  }

  private static Quorum quorum() {
    return Quorum.of(cloud.cluster().swarm().nodes());
  }

  /** Returns the subjects of decisions. */
  private static List<String> journal(String kind, String reason) {
    return cloud.journal().stream()
        .filter(it -> it.kind().equals(kind) && it.reason().contains(reason))
        .map(it -> it.subject().name())
        .toList();
  }

  /** Returns what a takeover prints before it writes its request. */
  private static String announcement(String output) {
    assertThat(output).contains("Requested.");
    return output.substring(0, output.indexOf("Requested."));
  }

  /** Runs a command whose {@code docker} is that of the swarm's leader. */
  private static Command.Result look(UntidySwarm swarm, String... arguments) {
    String path = home.resolve("bin") + ":" + Objects.requireNonNull(System.getenv("PATH"));
    return apiarist(Map.of("PATH", path, "MANAGER", swarm.container(LICENCE)), List.of(arguments));
  }

  /** Runs a command for the cluster. */
  private static Command.Result run(String command, String... options) {
    Map<String, String> variables = SmallCloud.administrator(cloud.cloud());
    List<String> arguments = new ArrayList<>(List.of(command, SmallCloud.CLUSTER));
    arguments.addAll(List.of(options));
    CompletableFuture<Command.Result> result =
        CompletableFuture.supplyAsync(
            () -> apiarist(variables, arguments), Thread::startVirtualThread);
    cloud.await("the end of " + arguments, result::isDone);
    System.out.println(result.join().output());
    return result.join();
  }

  private static Command.Result apiarist(Map<String, String> variables, List<String> arguments) {
    Map<String, String> environment = new HashMap<>(variables);
    environment.put("APIARIST_HOME", home.resolve("bin").toString());
    environment.put("AWS_EC2_METADATA_DISABLED", "true");
    List<String> command = CliProcess.command();
    command.addAll(arguments);
    return Command.run(COMMAND, environment, command);
  }
}
