package dev.apiarist.e2e;

import static dev.apiarist.e2e.GuestCloud.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.CliProcess;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Task;
import dev.apiarist.local.engine.Guest;
import dev.apiarist.local.engine.GuestImage;
import dev.apiarist.program.Command;
import dev.apiarist.store.Decision;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Requests enter at one real machine, through the routing mesh and a virtual address. Both replicas
 * begin on another one, which is called home here. With {@code -Dmachines.guests=1}, home is a
 * container. {@code ./apiarist test --machines} runs this class.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DefaultNetworkingIT {
  /** Emulated nodes are always busy, so plans must not go by their use. */
  private static final String CONFIGURATION =
      """
      cluster: small
      managers: {count: 1}
      network: {zones: [us-east-1a, us-east-1b]}
      groups:
        web: {instanceType: t3.small, min: 2, max: 2, zone: us-east-1b, tags: {local-guest: yes}}
      capacity: {scaleDown: on, consolidateAfter: 0s, maxUse: off}
      metrics: {usage: false}
      """;

  /** As the web service of examples/shop, but a health check costs seconds here. */
  private static final String STACK =
      """
      version: "3.8"
      services:
        web:
          image: ${IMAGE}
          environment: {VERSION: "${VERSION}"}
          networks: [back]
          ports: ["80:80"]
          healthcheck: {test: [CMD, /app, idle, 127.0.0.1, "0"], interval: 1m, timeout: 1m, start_period: 5m}
          stop_grace_period: 30s
          deploy:
            replicas: 2
            update_config: {order: start-first}
            resources: {reservations: {cpus: "0.1", memory: 32M}}
      networks: {back: {external: true}}
      """;

  private static final String WEB = "shop_web";

  @RegisterExtension static final GuestFailure failure = new GuestFailure();

  @AutoClose private static GuestCloud cloud;
  private static Guest entry;
  private static String home;
  private static Task client;

  private int earlierJournal;

  @RegisterExtension final GuestWatch watch = new GuestWatch(() -> cloud, this::findStarvation);

  @BeforeAll
  static void start() throws IOException {
    GuestImage image = GuestImage.PREPARED.unlessOverridden();
    int guests = Integer.getInteger("machines.guests", 2);
    cloud = GuestCloud.start(DefaultNetworkingIT.class, CONFIGURATION, image, guests, failure);
    entry = cloud.guests().getFirst();
    home =
        cloud.small().workers().stream()
            .filter(it -> !it.equals(entry.instance()))
            .findFirst()
            .orElseThrow();
    // Gossip has timeouts of under a second, also on a slow CPU.
    cloud.guests().forEach(it -> it.run("systemctl set-property --runtime docker CPUWeight=1000"));
    cloud.docker("network create --driver overlay back");
    String place = "--constraint node.id==" + cloud.node(entry.instance()).id();
    cloud.create(
        "client", "--network back --reserve-cpu 0.1 --reserve-memory 32m " + place, "hold 1");
    client = cloud.awaitTask("client");
    updateEntry("--availability pause --label-add " + LabelKeys.PROTECT + "=true");
    writeFiles();
    deploy("1");
  }

  @BeforeEach
  void skipEarlierGossip() {
    earlierJournal = entry.journal().length();
  }

  @Test
  @Order(1)
  void aReleaseLosesNoRequest() throws IOException {
    assertNoLossDuring("release", () -> deploy("2"));
  }

  @Test
  @Order(2)
  void aReversibleRemovalLosesNoRequest() throws IOException {
    SmallCloud small = cloud.small();
    updateEntry("--availability active");

    assertNoLossDuring(
        "removal",
        () -> {
          small.cloud().services().autoScaling().resizeGroup("apiarist-small-web", 1, 2);
          small.wakeController();
          await("the end of " + home, () -> !small.workers().contains(home));
        });

    assertThat(small.journal("removal", home, Decision.Outcome.FAILED)).isEmpty();
    assertThat(small.journal("removal", home, Decision.Outcome.DONE))
        .anyMatch(it -> it.reason().startsWith("it is terminated"));
  }

  /** The change must replace both tasks. All old and new tasks must answer in both ways. */
  private static void assertNoLossDuring(String name, Runnable change) throws IOException {
    List<Task> old = cloud.awaitNewTasks(WEB, 2, List.of());
    String address = findVirtualAddress();
    String ask = GuestCloud.standInBeside(client, "idle " + address + " 0");
    await("both ways", () -> cloud.standIn().answersAt(entry) && !entry.run(ask).contains("lost"));
    try (StandInLoad mesh =
            new StandInLoad(
                cloud.standIn().load(entry), cloud.folder().resolve(name + "-mesh.log"));
        StandInLoad virtual =
            new StandInLoad(
                entry.shell(GuestCloud.standInBeside(client, "load " + address)),
                cloud.folder().resolve(name + "-virtual-address.log"))) {
      await("answers of old tasks", () -> mesh.hasAnswersFrom(old) && virtual.hasAnswersFrom(old));

      change.run();

      List<Task> now = cloud.awaitNewTasks(WEB, 2, old);
      await(
          "the end of old tasks",
          () -> cloud.watched().tasks(WEB, Task::holdsResources).size() == 2);
      await("answers of new tasks", () -> mesh.hasAnswersFrom(now) && virtual.hasAnswersFrom(now));
      assertThat(Map.of("mesh", mesh.finish(), "virtual address", virtual.finish()))
          .allSatisfy((way, lost) -> assertThat(lost).as(way).isEmpty());
    }
  }

  private static String findVirtualAddress() {
    String format =
        "{{range .Endpoint.VirtualIPs}}{{if eq .NetworkID \"%s\"}}{{.Addr}}{{end}}{{end}}"
            .formatted(cloud.docker("network ls --quiet --no-trunc --filter name=back"));
    return cloud.docker("service inspect --format '" + format + "' " + WEB).replaceFirst("/.*", "");
  }

  /** The entry's engine decides where requests go. */
  private Optional<String> findStarvation() {
    SmallCloud small = cloud.small();
    return Starvation.inGossip(
        entry.journal().substring(earlierJournal),
        Stream.of(small.manager(), entry.instance(), home)
            .filter(small.machines()::isRunning)
            .map(small::address)
            .toList());
  }

  private static void updateEntry(String options) {
    cloud.update("node update " + options + " " + cloud.node(entry.instance()).id());
  }

  private static void writeFiles() throws IOException {
    Path folder = cloud.folder();
    Files.writeString(folder.resolve("shop.yml"), STACK);
    Files.writeString(folder.resolve("ca.pem"), cloud.small().parameter("ca-certificate"));
    Files.writeString(folder.resolve("cert.pem"), cloud.small().parameter("client-certificate"));
    Files.writeString(folder.resolve("key.pem"), cloud.small().parameter("client-key"));
  }

  private static void deploy(String version) {
    SmallCloud small = cloud.small();
    Map<String, String> shell = new HashMap<>(SmallCloud.administrator(small.cloud()));
    shell.put("DOCKER_HOST", "tcp://" + small.address(small.manager()) + ":2376");
    shell.putAll(Map.of("DOCKER_TLS_VERIFY", "1", "DOCKER_CERT_PATH", cloud.folder().toString()));
    shell.putAll(Map.of("IMAGE", cloud.standIn().image(), "VERSION", version));
    List<String> command =
        CliProcess.command(
            "stack",
            "deploy",
            "--watch=5s",
            "--timeout=12m",
            "--compose-file=" + cloud.folder().resolve("shop.yml"),
            "shop");
    Progress.say("deploying version " + version);
    Command.Result result = Command.run(Duration.ofMinutes(20), shell, command);
    assertThat(result.status()).as("%s", result).isZero();
  }
}
