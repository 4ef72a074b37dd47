package dev.apiarist.e2e;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.local.engine.DjangoImage;
import dev.apiarist.local.sqs.Queue;
import dev.apiarist.local.sqs.QueueSettings;
import dev.apiarist.program.Command;
import dev.apiarist.program.Wait;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** The stack of examples/shop with Django, PostgreSQL and boto3, behind the router. */
final class ProductionShop {
  static final String WEB = "shop_web";
  static final String WORKER = "shop_worker";
  static final String DATABASE = "shop_db";

  private static final String QUEUE = "shop-jobs";

  private final SmallCloud cloud;
  private final WatchedCloud watched;
  private final OperatorShell shell;
  private final String repository;
  private final String postgres;
  private ProductionFiles files;
  private String release = "first";

  /** Publishes the images while the nodes boot, and waits for the nodes. */
  ProductionShop(SmallCloud cloud, Path folder) throws IOException {
    this.cloud = cloud;
    Progress.say("publishing the images");
    this.repository = DjangoImage.publishShop(cloud.images().registry());
    this.postgres = cloud.publishPostgres();
    this.files = ProductionFiles.read();
    awaitNodes();
    this.watched = new WatchedCloud(cloud);
    this.shell = OperatorShell.open(cloud, folder);
  }

  /** Deploys the router and the first release, and starts the load. */
  ShopLoad open() throws IOException {
    for (String node : cloud.workers()) {
      // No request for credentials may leave the node.
      assertThat(cloud.engine().exec(node, "ip -o address")).contains(" 169.254.170.2/32");
    }
    Queue orders = createQueue();
    // A release would run this script, but expects the registry on its usual port.
    Path router = Path.of("../stacks/ingress/deploy.sh").toAbsolutePath();
    shell.succeed("HAPROXY_IMAGE=%s sh '%s'".formatted(cloud.images().publishRouter(), router));
    change(files, "");
    return new ShopLoad(
        URI.create(shell.variables().getOrDefault("LOAD_BALANCER", "")), Optional.of(orders));
  }

  /** No job returns to the queue, where another worker would hide that it was cut short. */
  private Queue createQueue() {
    String arn = cloud.cloud().services().place().arn("sqs", QUEUE);
    QueueSettings settings = new QueueSettings(Duration.ofHours(12), Duration.ofDays(1));
    Queue queue = new Queue(QUEUE, arn, settings, InstantSource.system());
    cloud.cloud().services().sqs().add(queue);
    return queue;
  }

  OperatorShell shell() {
    return shell;
  }

  WatchedCloud watched() {
    return watched;
  }

  /** The files of the last successful deployment. */
  ProductionFiles files() {
    return files;
  }

  /** The tag of the last successful deployment. */
  String release() {
    return release;
  }

  /** Deploys another tag of the application's image. */
  Command.Result deploy(String tag) throws IOException {
    files.writeTo(shell.folder());
    Command.Result result = shell.run(command(tag, ""));
    release = result.succeeded() ? tag : release;
    return result;
  }

  /**
   * Deploys other files, which must succeed.
   *
   * @param sql a file to run as a migration. Empty for none
   */
  void change(ProductionFiles next, String sql) throws IOException {
    next.writeTo(shell.folder());
    shell.succeed(
        sql.isEmpty() ? command(release, "") : "SQL=" + sql + " " + command(release, "-c sql.yml"));
    files = next;
  }

  /** Returns the output of a dry run with another tag. */
  String plan(String tag) {
    return shell.succeed(command(tag, "--dry-run"));
  }

  private String command(String tag, String options) {
    return """
        POSTGRES_IMAGE=%s ./apiarist release local --image %s:%s --watch 5s --timeout 8m \
        -c stack.yml -c changes.yml %s 2>&1"""
        .formatted(postgres, repository, tag, options);
  }

  /** The instances on which a service runs. */
  List<String> instancesOf(String service) {
    return watched.tasks(service, Task::isRunning).stream()
        .map(it -> watched.node(it.node().orElseThrow()).instance().orElseThrow().value())
        .toList();
  }

  /** Asks the database without a command of Apiarist. */
  String query(String database, String sql) {
    String psql =
        "docker exec $(docker ps --quiet --filter name=shop_db) psql -Atc \"%s\" %s"
            .formatted(sql, database);
    return cloud.engine().exec(instancesOf(DATABASE).getFirst(), psql);
  }

  /** What a worker has noted in each row, by its number. */
  Map<String, String> rows(String database) {
    return query(database, "select id, finished_by from shop_row")
        .lines()
        .map(it -> it.split("\\|", 2))
        .collect(toMap(it -> it[0], it -> it[1]));
  }

  void awaitNodes() {
    await(
        "all nodes",
        () ->
            cloud.aws().autoScalingGroups(SmallCloud.CLUSTER).groups().stream()
                .allMatch(ProductionShop::isComplete));
  }

  static boolean isComplete(Group group) {
    return group.members().size() == group.desired()
        && group.members().stream().allMatch(Group.Member::isInService);
  }

  /** Waits until each server has its replicas, and the application's old tasks have ended. */
  void awaitTasks() {
    await(
        "all tasks",
        () ->
            Stream.of(WEB, WORKER, DATABASE).allMatch(this::isRunning)
                && Stream.of(WEB, WORKER).noneMatch(this::isStopping));
  }

  private boolean isRunning(String name) {
    var service = watched.service(name);
    int replicas = Math.max(1, service.replicas().orElseThrow());
    return !service.isUpdating() && watched.runningTasks(name).size() == replicas;
  }

  private boolean isStopping(String service) {
    return !watched
        .tasks(service, it -> it.state() == Task.State.RUNNING && !it.isRunning())
        .isEmpty();
  }

  static void await(String what, BooleanSupplier condition) {
    Progress.await(what, Wait.ENGINES.every(Duration.ofSeconds(1)), condition);
  }
}
