package dev.apiarist.e2e;

import static dev.apiarist.e2e.GuestCloud.await;
import static dev.apiarist.e2e.GuestCloud.processOf;
import static dev.apiarist.e2e.GuestCloud.standInBeside;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.use.UsageReports;
import dev.apiarist.json.Json;
import dev.apiarist.local.engine.Guest;
import dev.apiarist.local.engine.GuestImage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * What a worker must survive, on one real machine. Each method also runs alone. The web service and
 * the database start when a method first needs them, and stay. {@code ./apiarist test --machines}
 * runs this class.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class NodeSurvivalIT {
  /** No other node may take the tasks while this one is away. */
  private static final String CONFIGURATION =
      """
      cluster: small
      managers: {count: 1}
      network: {zones: [us-east-1a, us-east-1b]}
      groups:
        web:
          instanceType: t3.small
          min: 1
          max: 1
          zone: us-east-1b
          tags: {local-guest: yes}
          sysctls: {vm.swappiness: 7}
      capacity: {scaleUp: off, scaleDown: off}
      storage: {volumes: true}
      roles: {orders: {}}
      """;

  private static final String WEB = "web";
  private static final String DATABASE = "shop_database";
  private static final String ONCE = "--restart-condition none ";

  private static final Map<String, Integer> LOWEST_LIMITS =
      Map.of(
          "vm.max_map_count", 262_144,
          "fs.inotify.max_user_instances", 8_192,
          "fs.inotify.max_user_watches", 524_288,
          "fs.aio-max-nr", 1_048_576,
          "net.netfilter.nf_conntrack_max", 262_144);

  @RegisterExtension static final GuestFailure failure = new GuestFailure();

  @AutoClose private static GuestCloud cloud;
  private static Guest guest;

  /** Gossip says nothing here: a node that stalls is the fault that these tests look for. */
  @RegisterExtension final GuestWatch watch = new GuestWatch(() -> cloud, Optional::empty);

  @BeforeAll
  static void start() throws IOException {
    cloud =
        GuestCloud.start(
            NodeSurvivalIT.class, CONFIGURATION, GuestImage.PLAIN.unlessOverridden(), 1, failure);
    guest = cloud.guests().getFirst();
  }

  @BeforeEach
  void awaitTheNode() {
    assertThat(guest.isRunning()).as("the guest runs").isTrue();
    await("a Ready and active node", () -> node().isSchedulable());
  }

  @AfterEach
  void removeOtherServices() {
    services().stream()
        .filter(it -> !Set.of(WEB, DATABASE).contains(it))
        .forEach(it -> cloud.docker("service rm " + it));
  }

  @Test
  @Order(1)
  void reachesOnlyItsLocalCloud() throws IOException {
    assertThat(guest.run("cat /run/cloud-init/cloud-id")).isEqualTo("nocloud");
    assertThat(guest.run("grep datasource_list /run/cloud-init/cloud.cfg"))
        .isEqualToIgnoringCase("datasource_list: [ NoCloud, None ]");
    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.ofLiteral(guest.gateway()))) {
      assertThat(connectTo(enrollPort())).isEqualTo("connected");
      assertThat(connectTo(other.getLocalPort())).isEqualTo("no connection");
    }
  }

  private static String connectTo(int port) {
    return guest.run(
        "timeout 10 bash -c ': </dev/tcp/%s/%d' && echo connected || echo no connection"
            .formatted(guest.gateway(), port));
  }

  @Test
  @Order(2)
  void runsItsProgramsAfterTheFirstBoot() {
    assertProgramsServe(web());
  }

  @Test
  @Order(3)
  void hasTheKernelLimitsOfAContainerHost() {
    assertThat(LOWEST_LIMITS)
        .allSatisfy(
            (name, lowest) -> assertThat(sysctl(name)).isGreaterThanOrEqualTo((long) lowest));
    assertThat(sysctl("vm.swappiness")).isEqualTo(7);
  }

  private static long sysctl(String name) {
    return Long.parseLong(guest.run("sysctl -n " + name));
  }

  /** The node is fully reserved, and the cache uses what it has reserved. */
  @Test
  @Order(4)
  void aLeakKillsOnlyItsTask() throws IOException {
    Task web = web();
    cloud.create("cache", "--reserve-memory 512m", "hold 500");
    Task cache = cloud.awaitTask("cache");
    long rest = node().resources().memoryBytes() - cache.reservation().memoryBytes();
    Set<Node.State> states = EnumSet.noneOf(Node.State.class);
    try (StandInLoad load =
        new StandInLoad(cloud.standIn().load(guest), cloud.folder().resolve("leak-mesh.log"))) {
      await("an answer", () -> load.hasAnswersFrom(List.of(web)));

      cloud.create("leak", ONCE + "--reserve-memory " + rest, "leak");
      await(
          "the end of the leak",
          () -> {
            states.add(node().state());
            return !endedTasks("leak").isEmpty();
          });

      assertAll(
          () -> assertThat(load.finish()).as("lost requests").isEmpty(),
          () -> assertThat(states).containsExactly(Node.State.READY),
          () -> assertThat(endedTasks("leak").getFirst().error()).contains("non-zero exit (137)"),
          () -> assertThat(cloud.watched().runningTasks(WEB)).containsExactly(web.id()),
          () -> assertThat(cloud.watched().runningTasks("cache")).containsExactly(cache.id()),
          // A fast machine may survive the end of its own memory, but only by luck.
          () ->
              assertThat(guest.console().lines().filter(it -> it.contains("] Out of memory")))
                  .isEmpty());
    }
    String leak = containerOf(endedTasks("leak").getFirst());
    Progress.say("just before the kill: " + guest.run("docker logs --tail 1 " + leak));
    awaitReport("the kill", it -> it.killed().equals(Set.of(leak)));
    awaitReport("the cache", it -> it.containers().containsKey(containerOf(cache)));
    awaitInLog("Memory cgroup out of memory");
  }

  @Test
  @Order(5)
  void aFullDiskIsPrunedAndThenCountsAsFailing() {
    Task web = web();
    cloud.create("ended", ONCE + "--mount type=volume,target=/scratch", "exit");
    await("an ended task", () -> endedTasks("ended").getFirst().isComplete());
    String itsVolume = guest.run("cd /var/lib/docker/volumes; echo */").replace("/", "");
    assertThat(itsVolume).matches("[0-9a-f]{64}");
    List<String> unusedVolumes =
        guest.run("docker volume create named; docker volume create").lines().toList();
    guest.run("tar -C /etc -c hosts | docker import - unused");
    try {
      guest.run(
          """
          read -r used free < <(df -B1 --output=used,avail / | tail -n 1)
          fallocate -l $((free - (used + free) * 3 / 100)) /var/tmp/fill-most
          """);
      await("a full disk in the status", () -> diskPercent() >= 95);
      await("the pruning", () -> !guest.run("echo /var/lib/docker/volumes/*").contains(itsVolume));
      assertThat(guest.run("docker images")).contains("stand-in").doesNotContain("unused");

      guest.run("fallocate -l 8G /var/tmp/fill-rest || cat /dev/zero >/var/tmp/fill-last || :");

      assertLogsEachLineOnce();
      await("a report without a free byte", () -> diskPercent() == 100);
      await("a failing node", () -> node().nodeLabels().containsKey(LabelKeys.FAILING));
      assertThat(node().availability()).isEqualTo(Node.Availability.PAUSE);
      assertThat(Json.write(Json.at(status(), "problems"))).containsPattern("disk is \\d+ ?% full");
    } finally {
      guest.run("rm -f /var/tmp/fill-*");
    }
    assertThat(guest.run("docker volume ls --quiet").lines()).containsAll(unusedVolumes);
    await("an active node", () -> node().isSchedulable());
    assertThat(cloud.watched().runningTasks(WEB)).containsExactly(web.id());
  }

  private static long diskPercent() {
    return Json.longAt(status(), 0, "use", "nodes", node().id().value(), "diskPercent");
  }

  private static void assertLogsEachLineOnce() {
    String first = warnInKernel("the first line on a full disk");
    awaitInLog(first);
    awaitInLog(warnInKernel("the second line on a full disk"));
    assertThat(cloud.logOf(guest)).filteredOn(it -> it.contains(first)).hasSize(1);
  }

  /** IPVS and the database's keepalive run 30 times faster, so 50 seconds stand for 25 minutes. */
  @Test
  @Order(6)
  void theDatabaseStackKeepsAnIdleConnection() {
    Task database = database();
    cloud.create("plain", "--network shop_database", "serve");
    Task plain = cloud.awaitTask("plain");
    await("a virtual address", () -> !guest.run(standInBeside(plain, "idle plain 0")).isEmpty());
    guest.run(
        """
        for balancer in /run/docker/netns/lb_*; do nsenter --net=$balancer ipvsadm --set $((900 / 30)) 0 0; done
        nsenter --net --target %s bash -ec '
          for file in /proc/sys/net/ipv4/tcp_keepalive_{time,intvl}; do echo $(($(<$file) / 30)) >$file; done'
        """
            .formatted(processOf(database)));

    guest.run(
        "%s >/run/database & %s >/run/plain; wait $!"
            .formatted(
                standInBeside(plain, "idle database 50"), standInBeside(plain, "idle plain 50")));

    assertThat(guest.run("cat /run/plain"))
        .as("without a precaution")
        .matches("answered.*\nlost.*");
    assertThat(guest.run("cat /run/database")).matches("answered.*\nanswered.*");
  }

  @Test
  @Order(7)
  void itsProgramsWorkAfterARestartOfTheEngine() {
    Task web = web();
    Task database = database();
    guest.run("echo restart >" + fileOf(database));

    guest.run("systemctl restart docker");

    assertThat(guest.run("cat " + fileOf(awaitSuccessor(DATABASE, database)))).isEqualTo("restart");
    assertProgramsServe(awaitSuccessor(WEB, web));
  }

  /** The job needs longer than the engine's 10 seconds, and than systemd's 90. */
  @Test
  @Order(8)
  void aRebootWaitsForTasksAndGivesTheSameNode() {
    Task web = web();
    Task database = database();
    guest.run("echo reboot >" + fileOf(database));
    String options = "--stop-grace-period 130s --mount type=bind,source=/srv,target=/srv";
    cloud.create("job", ONCE + options, "work 95 /srv/job");
    Task job = cloud.awaitTask("job");
    List<String> firstBoot = describeKernel();
    assertThat(firstBoot).contains("module ip_vs").anyMatch(it -> it.contains("--dport 4789"));
    int enroll = enrollPort();

    Progress.say("rebooting");
    cloud.small().cloud().services().ec2().reboot(guest.instance());

    guest.withoutPort(
        enroll,
        () -> {
          awaitSuccessor(WEB, web);
          awaitMesh();
          assertAll(
              () -> assertThat(guest.run("tail -n 1 /srv/job")).isEqualTo("finished"),
              () -> assertThat(linesAbout(job)).anyMatch(it -> it.contains("has 130 s to stop")),
              () -> assertThat(describeKernel()).containsExactlyInAnyOrderElementsOf(firstBoot),
              () -> assertThat(countJoins()).as("joins, while enroll is down").isOne());
        });
    await("the node script", () -> countJoins() == 2);
    assertThat(guest.run("cat " + fileOf(awaitSuccessor(DATABASE, database)))).isEqualTo("reboot");
    assertProgramsServe(web());
  }

  /** The state before the engine's start, and how the engine has then tuned the mesh. */
  private static List<String> describeKernel() {
    return guest
        .run(
            """
            grep -E '^(module (ip_vs|xt_ipvs|vxlan)$|-A |vm.swappiness|%s)' /run/before-engine
            nsenter --net=/run/docker/netns/ingress_sbox \
              sysctl net.ipv4.vs.{conn_reuse_mode,expire_nodest_conn,expire_quiescent_template}
            """
                .formatted(String.join("|", LOWEST_LIMITS.keySet())))
        .lines()
        .toList();
  }

  private static Stream<String> linesAbout(Task task) {
    return guest.journal().lines().filter(it -> it.contains(task.id()));
  }

  private static long countJoins() {
    return guest.journal().lines().filter(it -> it.contains("has joined as a worker")).count();
  }

  @Test
  @Order(9)
  void itsLogHasItsLastLines() {
    String sent = warnInKernel("a line before the shutdown");
    awaitInLog(sent);
    String last = warnInKernel("the last warning");

    guest.powerOff();

    assertThat(
            String.join(
                "\n", cloud.logOf(guest).stream().dropWhile(it -> !it.contains(sent)).toList()))
        .containsSubsequence(last, "Daemon shutdown complete");
  }

  /** Roles work beside the mesh on port 80, the task is measured, and the log is sent. */
  private static void assertProgramsServe(Task web) {
    String line = warnInKernel("the task " + web.id() + " runs");
    awaitMesh();
    // No request may leave the node.
    assertThat(guest.run("ip -o address show dev lo")).contains(" 169.254.170.2/32");
    String ask =
        "nsenter --net --target %s curl -sS --fail-with-body -m 60 http://169.254.170.2/orders"
            .formatted(processOf(web));
    await("the role", () -> guest.run(ask).contains("role/apiarist.small.orders"));
    awaitReport("the web task", it -> it.containers().containsKey(containerOf(web)));
    awaitInLog(line);
    assertThat(guest.run("systemctl --failed --no-legend --type=service,socket")).isEmpty();
    assertThat(guest.run("systemctl is-active apiarist-prune")).isEqualTo("active");
    assertThat(guest.journal().lines().filter(it -> it.contains("ordering cycle"))).isEmpty();
  }

  private static Task web() {
    if (!services().contains(WEB)) {
      cloud.create(
          WEB, "--publish 80:80 --env AWS_CONTAINER_CREDENTIALS_RELATIVE_URI=/orders", "serve");
    }
    awaitMesh();
    return cloud.awaitTask(WEB);
  }

  private static Task database() {
    if (!services().contains(DATABASE)) {
      String stack = SmallCloud.read(Path.of("../stacks/database-volume.yml"));
      cloud
          .small()
          .run(
              """
              printf secret | docker secret create database-password -
              POSTGRES_IMAGE=%s ZONE=us-east-1b docker stack deploy --compose-file - shop <<'END'
              %s
              END
              """
                  .formatted(cloud.standIn().image(), stack.replace("20GiB", "1GiB")));
    }
    return cloud.awaitTask(DATABASE);
  }

  private static String fileOf(Task database) {
    return "/proc/" + processOf(database) + "/root/var/lib/postgresql/data/file";
  }

  private static Task awaitSuccessor(String service, Task old) {
    return cloud.awaitNewTasks(service, 1, List.of(old)).getFirst();
  }

  private static void awaitMesh() {
    await("the mesh", () -> cloud.standIn().answersAt(guest));
  }

  private static List<String> services() {
    return cloud.docker("service ls --format '{{.Name}}'").lines().toList();
  }

  private static List<Task> endedTasks(String service) {
    return cloud.watched().tasks(service, Task::hasEnded);
  }

  private static Node node() {
    return cloud.node(guest.instance());
  }

  private static @Nullable Object status() {
    return Json.parse(cloud.watched().api().send("GET", "/v1/status", "").body());
  }

  private static int enrollPort() {
    return Integer.parseInt(
        guest.run(
            "grep -oP -m 1 '^enroll=.http://[0-9.]+:\\K[0-9]+' /usr/local/sbin/apiarist-loader"));
  }

  private static String containerOf(Task task) {
    return UsageReports.shortId(task.container().orElseThrow());
  }

  private static void awaitReport(String what, Predicate<UsageReports.Report> condition) {
    UsageReports reports = cloud.small().aws().usageReports(UsageReports.table(SmallCloud.CLUSTER));
    InstanceId instance = new InstanceId(guest.instance());
    await(
        "a report of " + what,
        () -> Optional.ofNullable(reports.read().get(instance)).filter(condition).isPresent());
  }

  private static String warnInKernel(String line) {
    guest.run("echo '<4>" + line + "' >/dev/kmsg");
    return line;
  }

  private static void awaitInLog(String text) {
    await("the log: " + text, () -> cloud.logOf(guest).stream().anyMatch(it -> it.contains(text)));
  }
}
