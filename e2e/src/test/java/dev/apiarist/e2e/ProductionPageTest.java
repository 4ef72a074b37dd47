package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.program.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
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
    List<String> blocks =
        Pattern.compile("(?s)```(?:yaml|sql)\n(.*?)```")
            .matcher(Files.readString(Path.of("../docs/production.md")))
            .results()
            .map(it -> it.group(1))
            .toList();
    // No router runs here, and the database does not move, so three workers are enough.
    String cluster =
        blocks
            .getFirst()
            .replace("front: {min: 2", "front: {min: 0")
            .replace("data: {min: 2", "data: {min: 1");
    try (SmallCloud cloud =
        SmallCloud.start(home, "cluster: small\nmanagers: {count: 1}\n" + cluster)) {
      Map<String, String> shell = new HashMap<>(SmallCloud.administrator(cloud.cloud()));
      AwsAccess aws = new AwsAccess(shell);
      aws.json("sqs", "1.0", "AmazonSQS.CreateQueue", Map.of("QueueName", "orders"));
      for (String name : List.of("/shop/db-owner", "/shop/db-app")) {
        Map<String, String> secret = Map.of("Name", name, "Value", "secret", "Type", "String");
        aws.json("ssm", "1.1", "AmazonSSM.PutParameter", secret);
      }
      Files.writeString(folder.resolve("init.sql"), blocks.get(1));
      Files.writeString(
          folder.resolve("shop.yml"),
          blocks.getLast().replaceAll("(curl|pg_isready), .*?]", "cat, /run/secrets/db_app]"));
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
      Files.writeString(folder.resolve("ca.pem"), cloud.parameter("ca-certificate"));
      Files.writeString(folder.resolve("cert.pem"), cloud.parameter("client-certificate"));
      Files.writeString(folder.resolve("key.pem"), cloud.parameter("client-key"));
      shell.put("DOCKER_HOST", "tcp://" + cloud.address(cloud.manager()) + ":2376");
      shell.putAll(Map.of("DOCKER_TLS_VERIFY", "1", "DOCKER_CERT_PATH", folder.toString()));

      Command.Result result =
          Command.run(
              Duration.ofMinutes(6),
              shell,
              List.of(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-cp",
                  System.getProperty("java.class.path"),
                  "dev.apiarist.cli.Main",
                  "stack",
                  "deploy",
                  "--watch=5s",
                  "--compose-file="
                      + folder.resolve("shop.yml")
                      + ","
                      + folder.resolve("local.yml"),
                  "shop"));

      assertThat(result.status()).as(result.toString()).isZero();
      assertThat(result.output())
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
