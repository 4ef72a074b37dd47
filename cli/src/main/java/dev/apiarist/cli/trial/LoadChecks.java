package dev.apiarist.cli.trial;

import static dev.apiarist.cli.access.CommandException.require;
import static dev.apiarist.cli.trial.Checks.BUSY;
import static dev.apiarist.cli.trial.Checks.FRONT;
import static dev.apiarist.cli.trial.ExpectedDecision.ANY;
import static dev.apiarist.cli.trial.ExpectedDecision.done;
import static dev.apiarist.cli.trial.Services.on;

import dev.apiarist.cli.demo.ClusterWatcher.Observation;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.change.Relief;
import dev.apiarist.json.Json;
import dev.apiarist.store.DecisionKind;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** How services and nodes follow measured use, a queue and a metric. */
final class LoadChecks {
  /**
   * The share of its CPUs that a local node of the group {@code busy} gives to its containers. It
   * is so small that they get all of it while ten nodes compete for this machine.
   */
  static final int LOCAL_CPU_PERCENT = 4;

  private static final String FROM_ZERO =
      "--replicas 0 --label apiarist.scaleMin=0 --label apiarist.scaleMax=4 ";
  private static final String HOST_FOLDER = "--mount type=bind,source=/tmp,target=/host ";

  /** Uses as much CPU as it may, until {@link #calm} has run on its node. */
  private static final String LOOP = "until [ -e /host/calm ]; do :; done; " + Services.IDLE;

  static final ExpectedDecision GREW_FOR_RELIEF =
      done(DecisionKind.CAPACITY, BUSY, Map.of("forRelief", "true"));
  static final ExpectedDecision FOLLOWED_CPU =
      scaled("api", Map.of("scale", "up", "from", "1", "label", "cpu", "perTask", "0.01"));
  static final ExpectedDecision FOLLOWED_QUEUE =
      scaled("orders", Map.of("to", "3", "label", "queue", "load", "12", "perTask", "5"));
  static final ExpectedDecision SCALED_TO_ZERO = scaled("orders", Map.of("to", "0"));
  static final ExpectedDecision FOLLOWED_METRIC =
      scaled(
          "jobs", Map.of("from", "0", "to", "2", "label", "metric", "load", "17", "perTask", "10"));

  private LoadChecks() {}

  private static ExpectedDecision scaled(String service, Map<String, String> inputs) {
    return done(DecisionKind.SCALE_SERVICE, service, inputs);
  }

  /** A relief that ends early does not say how many services it has moved. */
  static ExpectedDecision relieved(Node node) {
    return done(DecisionKind.RELIEF, node.id().value(), Map.of("moved", ANY));
  }

  /** No task reserves anything. Together they need 120% of a node. */
  static void relieveAndShrink(TrialCluster cluster) {
    Services services = cluster.services();
    services.create("first", on(BUSY), Services.IDLE);
    Node node = cluster.awaitNodes(BUSY, 1).getFirst();
    double cpus = node.resources().nanoCpus() / 1e9;
    double all = cluster.isLocal() ? cpus * LOCAL_CPU_PERCENT / 100 : cpus;
    String shop = "--replicas 2 --update-order start-first " + limit(all * 0.25);
    services.create("shop", on(BUSY) + HOST_FOLDER + shop, LOOP);
    cluster.awaitReplicas("shop", 2);
    services.remove("first");
    // One loop can use only one CPU.
    services.create(
        "report", on(BUSY) + HOST_FOLDER + limit(all * 0.7), "(%s) & %s".formatted(LOOP, LOOP));

    untilWithShop(
        cluster,
        "the services run on different nodes",
        () -> {
          var shops = cluster.state().running("shop").keySet();
          var reports = cluster.state().running("report").keySet();
          return Observation.of(
              !reports.isEmpty()
                  && Collections.disjoint(shops, reports)
                  && !Relief.isUnderWay(services.swarm().nodes()),
              "shop runs on %s, report on %s".formatted(shops, reports));
        });
    cluster.awaitDecision(GREW_FOR_RELIEF);
    cluster.awaitDecision(relieved(node));
    rest(cluster);

    calm(cluster, BUSY);
    untilWithShop(
        cluster,
        "one node is left",
        () -> {
          int instances = cluster.state().group(BUSY).members().size();
          return Observation.of(instances == 1, instances + " instances");
        });
    cluster.awaitReplicas("report", 1);
  }

  private static void untilWithShop(
      TrialCluster cluster, String what, Supplier<Observation> observe) {
    cluster.until(
        what,
        () -> {
          int running = cluster.services().runningTasks("shop").size();
          require(running >= 2, "only " + running + " of the 2 tasks of shop ran during a move");
          return observe.get();
        });
  }

  /** Watches for longer than a node needs to become hot, and than an unneeded node stays. */
  private static void rest(TrialCluster cluster) {
    Supplier<List<Set<String>>> tasks =
        () ->
            List.of(
                cluster.services().runningTasks("shop"), cluster.services().runningTasks("report"));
    List<Set<String>> before = tasks.get();
    Instant end = Instant.now().plus(Checks.useInterval(cluster.isLocal()).multipliedBy(15));
    cluster.until(
        "no task moves while the load lasts",
        () -> {
          require(tasks.get().equals(before), "tasks moved again after the relief");
          return Observation.of(Instant.now().isAfter(end), "none has moved");
        });
  }

  private static void calm(TrialCluster cluster, String group) {
    cluster
        .services()
        .create("calm-" + group, on(group) + HOST_FOLDER + "--mode global-job", "touch /host/calm");
  }

  private static String limit(double cpus) {
    return String.format(Locale.ROOT, "--limit-cpu %.3f", cpus);
  }

  /** Each busy task uses five times its target. */
  static void followCpu(TrialCluster cluster) {
    String labels =
        "--label apiarist.cpu=50% --label apiarist.scaleMin=1 --label apiarist.scaleMax=3"
            + " --label apiarist.scaleDownAfter=10s --reserve-cpu 0.02 ";
    cluster.services().create("api", on(FRONT) + HOST_FOLDER + labels + limit(0.05), LOOP);
    cluster.awaitDecision(FOLLOWED_CPU);
    cluster.awaitReplicas("api", 3);
    calm(cluster, FRONT);
    cluster.awaitReplicas("api", 1);
  }

  /** The queue is full before the service exists, so the first reading is known. */
  static void followQueue(TrialCluster cluster) {
    Map<String, Object> queue =
        Map.of("QueueName", cluster.name(), "tags", Map.of("apiarist:trial", cluster.name()));
    String url = Json.textAt(sqs(cluster, "CreateQueue", queue), "", "QueueUrl");
    for (int order = 1; order <= 12; order++) {
      sqs(cluster, "SendMessage", Map.of("QueueUrl", url, "MessageBody", "order " + order));
    }
    String options = on(FRONT) + FROM_ZERO + "--label apiarist.queue=" + url;
    var local = cluster.trial().cluster().local();
    if (local.isPresent()) {
      String login =
          " --env AWS_ACCESS_KEY_ID=%s --env AWS_SECRET_ACCESS_KEY=%s"
              .formatted(local.get().accessKey(), local.get().secretKey());
      cluster
          .services()
          .create("orders", options + login, local.get().registry() + "/worker:1", url, "1");
    } else {
      cluster.services().create("orders", options, Services.IDLE);
    }
    cluster.awaitDecision(FOLLOWED_QUEUE);
    if (local.isEmpty()) {
      // No container gets the user's credentials, so none can take the messages.
      cluster.awaitReplicas("orders", 3);
      sqs(cluster, "PurgeQueue", Map.of("QueueUrl", url));
    }
    cluster.awaitDecision(SCALED_TO_ZERO);
    cluster.awaitReplicas("orders", 0);
  }

  private static @Nullable Object sqs(
      TrialCluster cluster, String operation, Map<String, ?> input) {
    return cluster.aws().aws().json("sqs", "1.0", "AmazonSQS", operation, input);
  }

  static void followMetric(TrialCluster cluster) {
    String metric =
        "--label 'apiarist.metric=Apiarist/" + cluster.name() + " Open jobs Maximum Kind=big mail'";
    cluster
        .services()
        .create(
            "jobs",
            on(FRONT) + FROM_ZERO + "--label apiarist.metricPerTask=10 " + metric,
            Services.IDLE);
    cluster.until(
        "jobs has 2 tasks",
        () -> {
          putMetric(cluster);
          return cluster.services().runs("jobs", 2);
        });
    cluster.awaitDecision(FOLLOWED_METRIC);
  }

  /** Only whole minutes count, so the value belongs to the previous one. */
  private static void putMetric(TrialCluster cluster) {
    String datum = "MetricData.member.1.";
    Map<String, String> value =
        Map.of(
            "Namespace",
            "Apiarist/" + cluster.name(),
            datum + "MetricName",
            "Open jobs",
            datum + "Dimensions.member.1.Name",
            "Kind",
            datum + "Dimensions.member.1.Value",
            "big mail",
            datum + "Timestamp",
            Instant.ofEpochSecond(Instant.now().getEpochSecond() - 60).toString(),
            datum + "Value",
            "17");
    var _ = cluster.aws().aws().list("monitoring", "2010-08-01", "PutMetricData", value);
  }
}
