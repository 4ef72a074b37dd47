package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.ManualPage;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the files of docs/jobs.md with real Redis, RQ and boto3, and with jobs of a minute. */
@Tag("integration")
@Tag("daily")
@Order(4)
class QueueWorkersTest {
  private static final ManualPage PAGE = new ManualPage("jobs.md");

  /** The page's services use these anchors of a stack file from {@code init}. */
  private static final String ANCHORS =
      """
      x-app: &app {image: "${IMAGE}"}
      x-deploy: &deploy {endpoint_mode: dnsrr}
      """;

  /** The scaled workers lack the wrapper, so that a second signal would fail their jobs. */
  private static final String OVERRIDES =
      """
      x-local: &local
        image: ${IMAGE}
        configs: [backlog.py, first-signal.sh]
        deploy: {endpoint_mode: dnsrr, placement: {constraints: [node.role==worker]}}
      services:
        redis: {<<: *local, command: [redis-server, --protected-mode, "no"]}
        backlog:
          <<: *local
          environment: {AWS_ENDPOINT_URL: "${ENDPOINT:?}", AWS_EC2_METADATA_DISABLED: "true"}
        worker: {<<: *local, entrypoint: [sh, -c, 'exec "$$@"', sh]}
        wrapped:
          <<: *local
          command: [sh, first-signal.sh, python3, -m, rq.cli, worker, --url, "redis://redis", wrapped]
          stop_grace_period: 10m
      configs:
        backlog.py: {file: backlog.py}
        first-signal.sh: {file: first-signal.sh}
      """;

  @AutoClose private static SmallCloud cloud;
  private static String node;

  @BeforeAll
  static void deploy(@TempDir Path home, @TempDir Path folder) throws IOException {
    cloud =
        SmallCloud.start(
            home,
            SmallCloud.CONFIGURATION
                + "capacity: {useInterval: 5s}\n"
                + PAGE.file("apiarist.yaml"));
    String image = cloud.publishDjango();
    Files.writeString(folder.resolve("stack.yml"), ANCHORS + PAGE.file("stack.yml"));
    for (String file : List.of("first-signal.sh", "backlog.py")) {
      Files.writeString(folder.resolve(file), PAGE.file(file));
    }
    Files.writeString(folder.resolve("local.yml"), OVERRIDES);
    cloud.await("a worker", () -> cloud.workers().size() == 1);
    node = cloud.workers().getFirst();
    cloud.awaitInService(node);
    // No request for credentials may leave the node.
    assertThat(onNode("ip -o address")).contains(" 169.254.170.2/32");
    cloud.copy(folder, "/shop");
    cloud.run(
        "cd /shop; STACK=shop AWS_REGION=us-east-1 IMAGE=%s ENDPOINT=%s docker stack deploy -c stack.yml -c local.yml shop"
            .formatted(image, cloud.cloud().services().place().nodeEndpoint()));
    cloud.awaitReplicas("shop_redis", 1);
  }

  @Test
  void scalesFromZeroToFourAndBackWithoutFailingAJob() {
    startJobs("wrapped", 1);
    signalTheWrappedWorkerTwice();
    startJobs("default", 4);
    assertThat(onNode("docker ps --no-trunc --filter name=shop_worker"))
        .doesNotContain("first-signal");

    // The metric would fall only after the jobs. A schedule stops the workers while they are busy.
    cloud.run(
        """
        docker service update --detach --label-rm apiarist.metric --label-rm apiarist.metricPerTask \
          --label-add 'apiarist.schedule=4 %s 07:00-19:00 UTC' \
          --label-add apiarist.scaleDownAfter=0s --label-add apiarist.scaleDownBy=3 shop_worker
        """
            .formatted(LocalDate.now(ZoneOffset.UTC).getDayOfWeek().plus(3)));
    cloud.await("a step down", () -> steps().size() > 1);
    assertThat(count("default", "started")).isEqualTo(4);
    cloud.await("no workers", () -> onNode("docker ps --quiet --filter name=shop_w").isEmpty());

    assertThat(count("wrapped", "finished")).isOne();
    assertThat(count("default", "finished")).isEqualTo(4);
    assertThat(steps()).containsExactly("4", "1", "0");
  }

  private static void signalTheWrappedWorkerTwice() {
    cloud.run("docker service scale --detach shop_wrapped=0");
    cloud.await("the first signal", () -> signalsOfTheWrapper() == 1);
    cloud.run("docker service update --detach --label-add note=x shop_wrapped");
    cloud.await("the second signal", () -> signalsOfTheWrapper() == 2);
  }

  private static long signalsOfTheWrapper() {
    return onNode("docker events --since 10m --until 0s --filter event=kill")
        .lines()
        .filter(it -> it.contains("shop_wrapped"))
        .count();
  }

  private static List<String> steps() {
    return cloud.journal().reversed().stream()
        .filter(it -> it.is(DecisionKind.SCALE_SERVICE) && it.outcome() == Decision.Outcome.DONE)
        .map(it -> it.inputs().getOrDefault("to", ""))
        .toList();
  }

  private static void startJobs(String queue, int jobs) {
    var _ =
        ask(
            queue,
            "enqueue_many([rq.Queue.prepare_data('time.sleep', [60], result_ttl=3600)] * "
                + jobs
                + ")");
    cloud.await("busy workers of " + queue, () -> count(queue, "started") == jobs);
  }

  private static int count(String queue, String state) {
    return Integer.parseInt(ask(queue, state + "_job_registry.count"));
  }

  private static String ask(String queue, String member) {
    return onNode(
        """
        docker exec $(docker ps --quiet --filter name=shop_redis) python3 -c \
          "import redis, rq; print(rq.Queue('%s', redis.Redis()).%s)"
        """
            .formatted(queue, member));
  }

  private static String onNode(String script) {
    return cloud.engine().exec(node, script).strip();
  }
}
