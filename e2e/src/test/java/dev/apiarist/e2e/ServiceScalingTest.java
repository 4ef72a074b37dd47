package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Group;
import dev.apiarist.local.iam.Credentials;
import dev.apiarist.local.sqs.Queue;
import dev.apiarist.local.sqs.QueueSettings;
import dev.apiarist.local.sqs.Sqs;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Services scale by their labels, without a monitoring stack. Time passes ten times faster. */
@Tag("integration")
@Order(6)
class ServiceScalingTest {
  private static final String CONFIGURATION =
      """
      cluster: small
      managers: {count: 1}
      groups:
        web: {min: 0, max: 1}
      capacity: {scaleDown: on, consolidateAfter: 0s, useInterval: 6s}
      services: {queues: [orders], cloudWatch: true}
      """;

  private static final String FROM_ZERO = "--label apiarist.scaleMin=0 --label apiarist.scaleMax=4";

  @Test
  void worksOffAQueueFromZeroReplicasAndZeroNodesAndBack(@TempDir Path home) throws IOException {
    try (SmallCloud cloud = SmallCloud.start(home, CONFIGURATION)) {
      String image = cloud.images().publishWorker();
      cloud.await(
          "the manager",
          () -> cloud.members("managers").stream().anyMatch(Group.Member::isInService));
      assertThat(cloud.workers()).isEmpty();

      Queue orders = startWorker(cloud, image, 12);
      followsAMetric(cloud);
      cloud.await("a worker", () -> !scalings(cloud, "worker").isEmpty());
      followsItsCpu(cloud);
      cloud.await("an empty queue", () -> orders.depth().equals(new Queue.Depth(0, 0)));
      assertThat(scalings(cloud, "worker").getFirst())
          .contains("from 0 to 3 replicas", "the queue orders has 12 messages, 5 for each task");

      cloud.await("no replicas", () -> replicas(cloud, "worker") == 0);
      cloud.await("no nodes", () -> cloud.workers().isEmpty());
    }
  }

  /** Fills the queue first, so that the controller's first reading is known. */
  private static Queue startWorker(SmallCloud cloud, String image, int messages) {
    Queue orders =
        new Queue(
            "orders",
            "arn:aws:sqs:us-east-1:000000000000:orders",
            QueueSettings.DEFAULTS,
            InstantSource.system());
    for (int message = 0; message < messages; message++) {
      orders.send("order " + message, Map.of());
    }
    Sqs sqs = cloud.cloud().services().sqs();
    sqs.add(orders);
    String url = sqs.url(cloud.cloud().services().place().nodeEndpoint(), "orders");
    Credentials administrator = cloud.cloud().administrator();
    cloud.run(
        "docker service create --quiet --detach --name worker --replicas 0 %s --label apiarist.queue=%s --env AWS_ACCESS_KEY_ID=%s --env AWS_SECRET_ACCESS_KEY=%s %s %s"
            .formatted(
                FROM_ZERO, url, administrator.accessKey(), administrator.secretKey(), image, url));
    return orders;
  }

  /** No node can run this service, so it buys none and keeps none. */
  private static void followsAMetric(SmallCloud cloud) {
    cloud.deploy(
        "report",
        0,
        FROM_ZERO
            + " --constraint node.labels.absent==true --label apiarist.metricPerTask=10"
            + " --label 'apiarist.metric=Shop Open jobs Maximum Kind=big mail'");
    cloud.await(
        "replicas for the metric",
        () -> {
          AwsQuery.call(
              cloud.cloud().services().cloudWatch(),
              "PutMetricData",
              Map.of(
                  "Namespace", "Shop",
                  "MetricData.member.1.MetricName", "Open jobs",
                  "MetricData.member.1.Dimensions.member.1.Name", "Kind",
                  "MetricData.member.1.Dimensions.member.1.Value", "big mail",
                  "MetricData.member.1.Timestamp", Instant.now().minusSeconds(60).toString(),
                  "MetricData.member.1.Value", "17"));
          return !scalings(cloud, "report").isEmpty();
        });
    assertThat(scalings(cloud, "report").getFirst())
        .contains("from 0 to 2 replicas", "the metric Open jobs is 17, 10 for each task");
    cloud.run("docker service rm report");
  }

  /** One busy task uses up to ten times its target. */
  private static void followsItsCpu(SmallCloud cloud) {
    cloud.deploy(
        "shop",
        1,
        "--reserve-cpu 0.02 --limit-cpu 0.1 --label apiarist.cpu=50% --label apiarist.scaleMin=1"
            + " --label apiarist.scaleMax=3 --label apiarist.scaleDownAfter=10s");
    cloud.await("the web service", () -> cloud.cluster().runningCount("shop") > 0);
    String node = cloud.workers().getFirst();
    String task = "$(docker ps -qf name=shop.1)";

    cloud
        .engine()
        .exec(node, "docker exec -d " + task + " sh -c 'until [ -e /dev/shm/idle ]; do :; done'");
    cloud.await("replicas for the load", () -> cloud.cluster().runningCount("shop") == 3);
    cloud.engine().exec(node, "docker exec " + task + " sh -c ': > /dev/shm/idle'");
    cloud.await("one replica", () -> replicas(cloud, "shop") == 1);

    assertThat(scalings(cloud, "shop").getFirst()).contains("from 1 to", "should use 0.01 CPUs");
    cloud.run("docker service rm shop");
  }

  private static int replicas(SmallCloud cloud, String service) {
    return cloud.cluster().swarm().service(service).replicas().orElseThrow();
  }

  /** Why a service was scaled, oldest first. */
  private static List<String> scalings(SmallCloud cloud, String service) {
    return cloud
        .journal(DecisionKind.SCALE_SERVICE.word(), service, Decision.Outcome.DONE)
        .reversed()
        .stream()
        .map(Decision::reason)
        .toList();
  }
}
