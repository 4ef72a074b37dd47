package dev.apiarist.e2e;

import static dev.apiarist.e2e.ProductionShop.await;

import dev.apiarist.cli.bundled.StackInstaller;
import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.Version;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.json.Json;
import dev.apiarist.local.engine.DjangoImage;
import dev.apiarist.local.engine.Docker;
import dev.apiarist.local.engine.ImageRegistry;
import dev.apiarist.local.engine.NodeImage;
import dev.apiarist.local.engine.PostgresImage;
import dev.apiarist.program.ShellWord;
import dev.apiarist.store.StackLogin;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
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

  /** A run takes long, so it goes on after a failed check. */
  private final SoftAssertions checks = new SoftAssertions();

  private String images = "";

  UpdateIT() throws IOException {}

  @AfterEach
  void removeTheCloudAndReport() {
    cloud.close();
    checks.assertAll();
  }

  @Test
  void changesNothingThatTheUserHasNotAskedFor() throws IOException {
    startWithTheLastRelease();
    await("a sample", () -> hasSamplesAt(Instant.now()));
    Instant beforeUpdate = Instant.now();
    try (ShopLoad load = new ShopLoad(cloud.site(), Optional.empty())) {
      awaitWrites(load, "first");
      List<String> database = tasksOf("shop_db");
      List<String> servers = tasksOf("shop_web");

      update();
      changeOneSettingOfTheRouter();
      deploy("./apiarist", "first");
      checks.assertThat(tasksOf("shop_web")).isEqualTo(servers);
      releaseAndRollBack(load);
      checks.assertThat(tasksOf("shop_db")).isEqualTo(database);
      checks.assertThat(load.since(0)).noneMatch(ShopLoad.Write::hasFailed);
      Progress.say(load.count() + " writes before the upgrade");

      upgradeNodes();
      awaitWrites(load, "first");
      assertNoRowIsLost(load);
    }
    assertSettingsAreKept();
    checks.assertThat(hasSamplesAt(beforeUpdate)).as("Prometheus has its history").isTrue();
    loseTheNodeOfPrometheus();
  }

  private void startWithTheLastRelease() throws IOException {
    cloud.start(FILES);
    // The images of the shop start from today's node image, which the release has not built.
    NodeImage.TRIXIE.ensure(new Docker(), Progress::say);
    ImageRegistry.Address registry = StackInstaller.images(cloud.endpoints()).registry();
    images =
        "SHOP_IMAGE=%s POSTGRES_IMAGE=%s"
            .formatted(
                DjangoImage.publishShop(registry), PostgresImage.publish(new Docker(), registry));
    await("all nodes", () -> cloud.groups().groups().stream().allMatch(ProductionShop::isComplete));
    run(ROUTER_SETTINGS + " ./released router --local small");
    run(
        "PROMETHEUS_RETENTION=30d GRAFANA_ROLE=Editor MONITORING_CONSTRAINT='"
            + TOOLS
            + "' ./released monitoring --local small");
    run(
        "docker service update --detach --label-add apiarist.alertName=full --label-add apiarist.alertIf=@node_fs_limit:0.99 --label-add 'apiarist.alertAnnotations=summary={{ $value }}' monitoring_node-exporter");
    deploy("./released", "first");
    await(
        "the route on both routers",
        () ->
            cloud
                .shell()
                .run("for _ in {1..6}; do curl -fs -m 5 " + cloud.site() + "/up; done")
                .succeeded());
  }

  private void update() throws IOException {
    run("./apiarist backup --local small");
    cloud.replaceFunctions();
    String status =
        "curl -fs -H \"Authorization: Bearer $WEBHOOK_TOKEN\" $WEBHOOK_URL/v1/status | jq -r .version";
    await(
        "today's functions",
        () ->
            cloud
                .shell()
                .run(status)
                .output()
                .startsWith(Version.current().replaceFirst("[-+].*", "")));
    run("./apiarist connect --local small");
    checks
        .assertThat(run("./apiarist monitoring --local small"))
        .contains(
            "keeps PROMETHEUS_RETENTION=30d",
            "keeps GRAFANA_ROLE=Editor",
            "is ready",
            "Log in as apiarist")
        .doesNotContain("changes ");
    checks
        .assertThat(updateRoutersWhileNodesChange())
        .contains("keeps INGRESS_GROUP=edge", "is ready")
        .doesNotContain("changes ");
    run("./released status --local small");
  }

  /** Swarm then stops each outdated router on an active node, as after a change of the leader. */
  private String updateRoutersWhileNodesChange() {
    var command =
        CompletableFuture.supplyAsync(
            () -> run("./apiarist router --local small"), Thread::startVirtualThread);
    await("the first router's stop", () -> command.isDone() || tasksOf(ROUTER).size() < 2);
    run("docker node ls -q | xargs -n 1 docker node update --label-add rack=1");
    String output = command.join();
    checks.assertThat(stackOf(ROUTER).nodes()).noneMatch(Node::isHeld);
    return output;
  }

  private void changeOneSettingOfTheRouter() {
    List<String> routers = tasksOf(ROUTER);
    checks
        .assertThat(
            cloud.shell().run("INGRESS_GROUP=front ./apiarist router --local small 2>&1").output())
        .contains("from the group edge to front, because the load balancer would have no router");
    run("./apiarist router --local small");
    checks.assertThat(tasksOf(ROUTER)).isEqualTo(routers);

    checks
        .assertThat(run("TIMEOUT_SERVER=90 ./apiarist router --local small"))
        .containsOnlyOnce("changes ");

    checks.assertThat(tasksOf(ROUTER)).hasSize(2).doesNotContainAnyElementsOf(routers);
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
    checks
        .assertThat(acknowledged)
        .doesNotHaveDuplicates()
        .isSubsetOf(query("select string_agg(id::text, ',') from shop_row").split(","));
    Progress.say(acknowledged.size() + " of " + writes.size() + " writes have succeeded");
    String runs = query("select count(*) from runs");
    await("the job's next run", () -> !query("select count(*) from runs").equals(runs));
  }

  private void assertSettingsAreKept() {
    checks
        .assertThat(spec(ROUTER))
        .contains(ROUTER_SETTINGS.split(" "))
        .contains("TIMEOUT_SERVER=90", "group == edge");
    checks.assertThat(spec(PROMETHEUS)).contains("retention.time=30d", TOOLS);
    checks.assertThat(spec("monitoring_node-exporter")).contains("{{ $value }}", "scrapePort");
    checks
        .assertThat(spec("monitoring_grafana"))
        .contains("ROLE=Editor", "/var/lib/grafana", TOOLS);
  }

  /** Today's controller lifts the pin that the release has set. */
  private void loseTheNodeOfPrometheus() {
    Node old = nodeOf(PROMETHEUS);
    cloud.groups().terminate(old.instance().orElseThrow());
    await("Prometheus on another node", () -> !nodeOf(PROMETHEUS).id().equals(old.id()));
    List<String> task = tasksOf(PROMETHEUS);
    await(
        "its new pin",
        () -> spec(PROMETHEUS).contains(DataPin.to(nodeOf(PROMETHEUS)).constraint()));
    run("./apiarist monitoring --local small");
    checks.assertThat(tasksOf(PROMETHEUS)).isEqualTo(task);
  }

  private void awaitWrites(ShopLoad load, String release) {
    int count = load.count();
    await("writes", () -> load.isSteadySince(count));
    checks.assertThat(load.since(count).getLast().answer()).isEqualTo(release);
  }

  private boolean hasSamplesAt(Instant time) {
    // The last release has no password.
    String password = StackLogin.MONITORING.password(cloud.parameters()).orElse("");
    return run("curl -fsS -u apiarist:%s 'http://%s:9090/api/v1/query?query=count(up)&time=%d'"
            .formatted(password, nodeOf(PROMETHEUS).address(), time.getEpochSecond()))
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
