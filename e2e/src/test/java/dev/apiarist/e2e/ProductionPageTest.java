package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.access.AwsAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deploys the stack of docs/production.md to the cluster of that page. */
@Tag("integration")
class ProductionPageTest {
  /** The local cloud has neither the page's images nor virtual addresses. */
  private static final String STAND_INS =
      """
      version: "3.8"
      x-app: &app {image: IMAGE, deploy: {endpoint_mode: dnsrr}}
      services:
        web: *app
        worker: *app
        report: *app
        migrate: {<<: *app, entrypoint: [sh, -c, cat /run/secrets/db_app]}
        db: {image: IMAGE}
      """;

  @Test
  void itsStackRunsWithoutProblems(@TempDir Path home, @TempDir Path folder) throws IOException {
    // No router runs here, and the database does not move, so three workers are enough.
    try (SmallCloud cloud = SmallCloud.start(home, ProductionFiles.cluster(0, 1))) {
      new AwsAccess(SmallCloud.administrator(cloud.cloud()))
          .json("sqs", "1.0", "AmazonSQS.CreateQueue", Map.of("QueueName", "orders"));
      ProductionFiles.read()
          .edit("shop.yml", "curl, -f, \"http://127.0.0.1/up\"", "cat, /run/secrets/db_app")
          .edit("shop.yml", "pg_isready, -h, 127.0.0.1", "cat, /run/secrets/db_app")
          .writeTo(folder);
      Files.writeString(
          folder.resolve("local.yml"),
          STAND_INS.replace("IMAGE", cloud.images().publishWhoami("1")));
      cloud.await("two workers", () -> cloud.workers().size() == 2);
      cloud.workers().forEach(cloud::awaitInService);
      cloud.await(
          "a node for the database",
          () ->
              cloud.members("data").stream()
                  .anyMatch(it -> it.lifecycleState().equals("InService")));
      cloud.run("docker network create --driver overlay proxy");
      cloud.await("the manager", () -> cloud.members("managers").getFirst().isInService());
      OperatorShell shell = OperatorShell.open(cloud, folder);
      shell.storePasswords("/shop/db-owner", "/shop/db-app");

      String output =
          shell.succeed(
              "./apiarist stack deploy --watch=5s --compose-file=shop.yml,local.yml shop");

      assertThat(output)
          .containsSubsequence(
              "shop_db: 1 of 1", "shop_migrate: 1 of 1 tasks have completed", "shop_web: ");
      WatchedCloud watched = new WatchedCloud(cloud);
      watched.awaitPasses();
      assertThat(List.of("web", "worker", "report", "db"))
          .allSatisfy(it -> assertThat(watched.problems("shop_" + it)).isEmpty());
      assertThat(watched.statusOf("shop_report", "nextRun")).isNotEmpty();
    }
  }
}
