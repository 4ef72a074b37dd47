package dev.apiarist.e2e;

import static dev.apiarist.e2e.ProductionShop.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.bundled.StackInstaller;
import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.json.Json;
import dev.apiarist.local.engine.DjangoImage;
import dev.apiarist.local.engine.Docker;
import dev.apiarist.local.engine.ImageRegistry;
import dev.apiarist.local.engine.PostgresImage;
import dev.apiarist.program.ShellWord;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Updates a running cluster from the last release, as docs/upgrade.md says. {@code ./apiarist test
 * --week UpdateIT} runs this class. Its logs stay in {@code target/update}.
 */
class UpdateIT {
  private static final Path FOLDER = Path.of("../target/update").toAbsolutePath().normalize();
  private static final Path FILES =
      Path.of("src/test/resources/dev/apiarist/e2e/update").toAbsolutePath();
  private static final String ROUTER = "ingress_router";
  private static final String PROMETHEUS = "monitoring_prometheus";
  private static final String ROUTER_SETTINGS =
      "TRUST_FORWARDED_HEADERS=true TIMEOUT_TUNNEL=7200 BALANCE=leastconn LEAVE_SECONDS=10";
  private static final String TOOLS = "node.labels.apiarist.group == tools";

  private final ReleasedCloud cloud = new ReleasedCloud(FOLDER);
  private String images = "";

  UpdateIT() throws IOException {}

  @AfterEach
  void removeTheCloud() {
    cloud.close();
  }

  @Test
  void changesNothingThatTheUserHasNotAskedFor() throws IOException {
    startWithTheLastRelease();
    await("a sample", () -> hasSamplesAt(Instant.now()));
    Instant beforeUpdate = Instant.now();
    try (ShopLoad load =
        new ShopLoad(URI.create(cloud.endpoints().loadBalancer()), Optional.empty())) {
      awaitWrites(load, "first");
      List<String> database = tasksOf("shop_db");
      List<String> servers = tasksOf("shop_web");

      update();
      changeOneSettingOfTheRouter();
      deploy("./apiarist", "first");
      assertThat(tasksOf("shop_web")).isEqualTo(servers);
      releaseAndRollBack(load);
      assertThat(tasksOf("shop_db")).isEqualTo(database);
      assertThat(load.since(0)).noneMatch(ShopLoad.Write::hasFailed);
      Progress.say("none of " + load.count() + " writes has failed");

      upgradeNodes();
      awaitWrites(load, "first");
      assertNoRowIsLost(load);
    }
    assertSettingsAreKept();
    assertThat(hasSamplesAt(beforeUpdate)).as("Prometheus has its history").isTrue();
    loseTheNodeOfPrometheus();
  }

  private void startWithTheLastRelease() throws IOException {
    cloud.start(FILES);
    ImageRegistry.Address registry = StackInstaller.images(cloud.endpoints()).registry();
    images =
        "SHOP_IMAGE=%s POSTGRES_IMAGE=%s"
            .formatted(
                DjangoImage.publishShop(registry), PostgresImage.publish(new Docker(), registry));
    await("all nodes", () -> cloud.groups().groups().stream().allMatch(ProductionShop::isComplete));
    run(ROUTER_SETTINGS + " ./released router small");
    run(
        "PROMETHEUS_RETENTION=30d GRAFANA_ROLE=Editor MONITORING_CONSTRAINT='"
            + TOOLS
            + "' ./released monitoring small");
    deploy("./released", "first");
    await("the route", () -> cloud.shell().run("curl -fs -m 5 $LOAD_BALANCER/up").succeeded());
  }

  private void update() throws IOException {
    run("./apiarist backup small");
    cloud.replaceFunctions();
    run("./apiarist connect small");
    assertThat(run("./apiarist monitoring small"))
        .contains("keeps PROMETHEUS_RETENTION=30d", "warning: with GRAFANA_ROLE=Editor", "is ready")
        .doesNotContain("changes ");
    assertThat(run("./apiarist router small"))
        .contains("keeps INGRESS_GROUP=edge", "is ready")
        .doesNotContain("changes ");
    run("./released status small");
  }

  private void changeOneSettingOfTheRouter() {
    List<String> routers = tasksOf(ROUTER);
    assertThat(cloud.shell().run("INGRESS_GROUP=web ./apiarist router small 2>&1").output())
        .contains("cannot move");
    run("./apiarist router small");
    assertThat(tasksOf(ROUTER)).isEqualTo(routers);

    assertThat(run("TIMEOUT_SERVER=90 ./apiarist router small")).containsOnlyOnce("changes ");

    assertThat(tasksOf(ROUTER)).hasSize(2).doesNotContainAnyElementsOf(routers);
  }

  private void releaseAndRollBack(ShopLoad load) {
    deploy("./apiarist", "new-column");
    awaitWrites(load, "new-column");
    run("./apiarist stack rollback --watch 5s shop");
    awaitWrites(load, "first");
  }

  private void upgradeNodes() {
    NodeId old = nodeOf("shop_db").id();
    run("for group in web data; do curl -fsS $AWS_ENDPOINT_URL/_local/outdate/$group; done");
    run("./apiarist upgrade --local small");
    await("the database on its new node", () -> !nodeOf("shop_db").id().equals(old));
  }

  private void assertNoRowIsLost(ShopLoad load) {
    List<ShopLoad.Write> writes = load.since(0);
    List<String> acknowledged =
        writes.stream().filter(it -> !it.hasFailed()).map(ShopLoad.Write::row).toList();
    assertThat(acknowledged)
        .doesNotHaveDuplicates()
        .isSubsetOf(query("select string_agg(id::text, ',') from shop_row").split(","));
    Progress.say(acknowledged.size() + " of " + writes.size() + " writes have succeeded");
    String runs = query("select count(*) from runs");
    await("the job's next run", () -> !query("select count(*) from runs").equals(runs));
  }

  private void assertSettingsAreKept() {
    assertThat(spec(ROUTER))
        .contains(ROUTER_SETTINGS.split(" "))
        .contains("TIMEOUT_SERVER=90", "group == edge");
    assertThat(spec(PROMETHEUS)).contains("retention.time=30d", TOOLS);
    assertThat(spec("monitoring_grafana")).contains("ROLE=Editor", "/var/lib/grafana", TOOLS);
  }

  /** Only today's controller lifts the pin. */
  private void loseTheNodeOfPrometheus() {
    Node old = nodeOf(PROMETHEUS);
    cloud.groups().terminate(old.instance().orElseThrow());
    await("Prometheus on another node", () -> !nodeOf(PROMETHEUS).id().equals(old.id()));
    List<String> task = tasksOf(PROMETHEUS);
    await(
        "its new pin",
        () -> spec(PROMETHEUS).contains(DataPin.to(nodeOf(PROMETHEUS)).constraint()));
    run("./apiarist monitoring small");
    assertThat(tasksOf(PROMETHEUS)).isEqualTo(task);
  }

  private static void awaitWrites(ShopLoad load, String release) {
    int count = load.count();
    await("writes", () -> load.isSteadySince(count));
    assertThat(load.since(count).getLast().answer()).isEqualTo(release);
  }

  private boolean hasSamplesAt(Instant time) {
    return run("curl -fsS 'http://%s:9090/api/v1/query?query=count(up)&time=%d'"
            .formatted(nodeOf(PROMETHEUS).address(), time.getEpochSecond()))
        .contains("\"value\"");
  }

  private void deploy(String cli, String tag) {
    run(
        "%s TAG=%s %s stack deploy --watch 5s --timeout 5m -c shop.yml shop"
            .formatted(images, tag, cli));
  }

  private String query(String sql) {
    return run("./apiarist exec shop_db -- psql -Atc " + ShellWord.quote(sql));
  }

  private String run(String script) {
    return cloud.shell().succeed(script);
  }

  private String spec(String service) {
    return Json.write(stackOf(service).find(service).orElseThrow().spec().json());
  }

  private List<String> tasksOf(String service) {
    return running(service).map(Task::id).sorted().toList();
  }

  private Node nodeOf(String service) {
    NodeId id = running(service).findFirst().flatMap(Task::node).orElseThrow();
    return stackOf(service).nodes().stream()
        .filter(it -> it.id().equals(id))
        .findFirst()
        .orElseThrow();
  }

  private Stream<Task> running(String service) {
    return stackOf(service).find(service).orElseThrow().tasks().stream().filter(Task::isRunning);
  }

  private StackState stackOf(String service) {
    return cloud.stack(service.substring(0, service.indexOf('_')));
  }
}
