package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.CliProcess;
import dev.apiarist.cluster.Task;
import dev.apiarist.program.Command;
import dev.apiarist.program.Wait;
import dev.apiarist.store.Decision.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A job runs twice by its label, each time from zero nodes. Beside it, one job hangs, and one fits
 * on no node.
 */
@Tag("integration")
@Tag("daily")
@Order(1)
class ScheduledJobTest {
  private static final String CONFIGURATION =
      """
      cluster: small
      managers: {count: 1}
      groups:
        web: {min: 0, max: 1}
      capacity: {scaleDown: on, consolidateAfter: 0s}
      """;

  private static final String STACK =
      """
      version: "3.8"
      x-job: &job {replicas: 0, restart_policy: {condition: none}, endpoint_mode: dnsrr}
      services:
        hung:
          image: IMAGE
          entrypoint: [sh, -c, echo waiting for a lock; sleep 999]
          tty: true
          stop_grace_period: 1s
          deploy: {<<: *job, labels: {apiarist.cron: 0 0 29 2 *, apiarist.runTimeout: 30s}}
        late:
          image: IMAGE
          entrypoint: [sh, -c, exit 0]
          deploy:
            <<: *job
            labels: {apiarist.cron: 0 0 29 2 *}
            placement: {constraints: [CONSTRAINT]}
            update_config: {failure_action: rollback}
      """;

  /** Only its output has the word {@code hunter2}. */
  private static final String REPORT =
      "echo password hunter$((1+1)); sleep 20; printf \"\\033[31mno database\\n\" >&2; exit $STATUS";

  @Test
  void aNodeComesForEachRunAndLeavesAfterIt(@TempDir Path directory, @TempDir Path folder)
      throws IOException, InterruptedException {
    try (SmallCloud cloud = SmallCloud.start(directory, CONFIGURATION)) {
      String image = cloud.images().publishWhoami("1");
      cloud.await("a manager", () -> !cloud.cluster().swarm().nodes().isEmpty());
      WatchedCloud watched = new WatchedCloud(cloud);
      assertThat(cloud.workers()).isEmpty();

      cloud.run(
          "docker service create --quiet --detach --name report --replicas 0 --restart-condition none"
              + " --reserve-memory 16m --entrypoint sh --env STATUS=0 --label %s %s -c '%s'"
                  .formatted(soon(), image, REPORT));
      String stack = STACK.replace("IMAGE", image);
      deploy(cloud, folder, stack.replace("CONSTRAINT", "node.hostname==nowhere"));
      cloud.run("docker service scale --detach shop_late=1");
      awaitEnd(cloud, watched, awaitRun(cloud, watched));

      assertThat(cloud.journal("job", "report", Outcome.DONE)).hasSize(1);
      assertThat(watched.statusOf("report", "lastRun", "state")).isEqualTo("completed");
      assertThat(watched.statusOf("report", "nextRun")).endsWith(":00Z");
      assertThat(watched.problems("report")).isEmpty();

      cloud.run("docker service update --quiet --detach --env-add STATUS=3 report");
      watched.awaitPasses();
      assertThat(watched.tasks("report", _ -> true)).as("after a deployment").isEmpty();
      assertThat(cloud.workers()).isEmpty();
      cloud.run("docker service update --quiet --detach --label-add " + soon() + " report");
      assertThat(status(cloud, "webhook-token", "shop_late"))
          .contains("Its run is waiting for a node");
      List<String> second = awaitRun(cloud, watched);
      cloud.run("docker service scale --detach shop_hung=1");
      deploy(cloud, folder, stack.replace("CONSTRAINT", "node.role==worker"));
      awaitEnd(cloud, watched, second);

      assertThat(cloud.journal("job", "report", Outcome.FAILED)).hasSize(1);
      assertThat(watched.problems("report")).singleElement().asString().contains("exit (3)");
      assertThat(cloud.journal("alarm", "report", Outcome.FAILED)).hasSize(1);
      assertThat(cloud.journal("job", "shop_late", Outcome.DONE)).hasSize(1);
      assertThat(cloud.journal("job", "shop_late", Outcome.FAILED)).isEmpty();
      assertThat(watched.service("shop_late").constraints()).containsExactly("node.role==worker");
      assertThat(cloud.journal("update", "report", Outcome.DONE))
          .as("only the new variable, and neither runs nor labels")
          .map(it -> it.inputs().get("action"))
          .filteredOn(it -> !"create".equals(it))
          .containsExactly("update");
      assertLinesOutlastTheirNode(cloud, watched);
    }
  }

  private static void assertLinesOutlastTheirNode(SmallCloud cloud, WatchedCloud watched)
      throws IOException, InterruptedException {
    assertThat(status(cloud, "webhook-token", "report").strip())
        .endsWith("| password hunter2\n| no database");
    assertThat(status(cloud, "webhook-token", "shop_hung").strip())
        .contains("has timed out after 30s")
        .endsWith("| waiting for a lock");
    assertThat(status(cloud, "alert-token", "report"))
        .contains("needs the owner's token")
        .doesNotContain("hunter2");
    assertThat(watched.api().post("/v1/plan?snapshot=true").body())
        .contains("shop_hung")
        .doesNotContain("hunter2");
    assertThat(new SecretScanner(cloud).textsOfTheCloud())
        .allSatisfy((place, text) -> assertThat(text).as(place).doesNotContain("hunter2"));
  }

  private static void deploy(SmallCloud cloud, Path folder, String stack) throws IOException {
    Files.writeString(folder.resolve("ca.pem"), cloud.parameter("ca-certificate"));
    Files.writeString(folder.resolve("cert.pem"), cloud.parameter("client-certificate"));
    Files.writeString(folder.resolve("key.pem"), cloud.parameter("client-key"));
    Path file = Files.writeString(folder.resolve("shop.yml"), stack);
    Map<String, String> shell = new HashMap<>(SmallCloud.administrator(cloud.cloud()));
    shell.put("DOCKER_HOST", "tcp://" + cloud.address(cloud.manager()) + ":2376");
    shell.putAll(Map.of("DOCKER_TLS_VERIFY", "1", "DOCKER_CERT_PATH", folder.toString()));
    assertThat(apiarist(shell, "stack", "deploy", "--compose-file=" + file, "shop"))
        .contains("shop is deployed");
  }

  private static String status(SmallCloud cloud, String token, String service) {
    Map<String, String> shell = new HashMap<>(SmallCloud.administrator(cloud.cloud()));
    shell.put("WEBHOOK_URL", WebhookApi.of(cloud).url());
    shell.put("WEBHOOK_TOKEN", cloud.parameter(token));
    // Without a cluster's name, the command uses these variables.
    return apiarist(shell, "status", "", service);
  }

  private static String apiarist(Map<String, String> shell, String... arguments) {
    List<String> command = CliProcess.command(arguments);
    Command.Result result = Command.run(Wait.ENGINES.limit(), shell, command);
    System.out.println(result.output());
    assertThat(result.status()).as(result.toString()).isZero();
    return result.output();
  }

  private static String soon() {
    ZonedDateTime due = ZonedDateTime.now(ZoneId.of("Europe/Berlin")).plusSeconds(70);
    return "apiarist.cron='%d * * * * Europe/Berlin'".formatted(due.getMinute());
  }

  private static List<String> awaitRun(SmallCloud cloud, WatchedCloud watched) {
    cloud.await("a run", () -> !watched.runningTasks("report").isEmpty());
    List<String> run = watched.runningTasks("report");
    // Only its run keeps the node now, and the controller is killed during it.
    cloud.cloud().services().ec2().backdateLaunches(Duration.ofHours(1));
    cloud.killController();
    return run;
  }

  private static void awaitEnd(SmallCloud cloud, WatchedCloud watched, List<String> run) {
    cloud.await(
        "no worker",
        () -> {
          assertThat(watched.tasks("report", _ -> true)).map(Task::id).isSubsetOf(run);
          return cloud.workers().isEmpty();
        });
    assertThat(watched.service("report").replicas()).hasValue(0);
  }
}
