package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.program.Polling;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A stranger owns {@code tasks.app}, {@code tasks.dev} and {@code tasks.shop} in the DNS that the
 * routers use. Each service has its name as its host.
 */
@Tag("integration")
@Tag("daily")
@Order(5)
class PublicDnsTest {
  private static final String CONFIGURATION =
      """
      cluster: small
      managers: {count: 1}
      groups:
        front: {min: 1, max: 1}
      ingress: {group: front, ports: [80]}
      """;

  private static final String UNAVAILABLE = "503";
  private static final int BUNDLED = 80;
  private static final int OWN = 8081;

  @TempDir private Path home;
  private SmallCloud cloud;
  private String front = "";

  @BeforeEach
  void start() throws IOException {
    cloud = SmallCloud.start(home, CONFIGURATION);
  }

  @AfterEach
  void stop() throws IOException {
    cloud.close();
  }

  @Test
  void routersFindTheTasksAndNoStranger() {
    cloud.await("all nodes", () -> cloud.cluster().swarm().nodes().size() == 2);
    front = cloud.members("front").getFirst().instance().value();
    cloud.deployRouter();
    startStranger();

    cloud.run("for name in other our_net; do docker network create --driver overlay $name; done");
    deploy("dev", 0, "--network our_net");
    String routes = "docker exec $(docker ps -qf name=router) cat routes.cfg";
    cloud.await(
        "the route of dev", () -> cloud.engine().tryExec(front, routes).contains("tasks.dev"));
    assertThat(cloud.engine().exec(front, routes))
        .as("while its network has no tasks")
        .contains("tasks.dev.our_net:");
    startOwnRouter("--network other --network our_net");

    deploy("app", 0, "--network proxy --network other");
    deploy("shop", 1, "--network other");
    staysUnavailable(BUNDLED, "app");
    staysUnavailable(BUNDLED, "dev");
    staysUnavailable(BUNDLED, "shop");
    staysUnavailable(OWN, "dev");
    staysUnavailable(OWN, "app");

    cloud.run("docker service scale --detach app=1 dev=1");
    awaitAnswerOf(BUNDLED, "app");
    awaitAnswerOf(OWN, "dev");

    cloud.run(
        "docker service update --detach --network-add other --network-add our_net ingress_router");
    awaitAnswerOf(BUNDLED, "app");
    awaitAnswerOf(BUNDLED, "dev");
    cloud.await(
        "the end of the route that has no private name",
        () ->
            cloud.engine().tryExec(front, routes).matches("(?s)(?!.*tasks\\.shop).*tasks\\.dev.*"));
  }

  /** It has the bundled router's image and script, but none of its networks. */
  private void startOwnRouter(String networks) {
    cloud.run(
        """
        docker service create --quiet --detach --name own --endpoint-mode dnsrr %s --dns %s \
          --constraint node.labels.apiarist.group==front --publish mode=host,published=%d,target=80 \
          --secret source=$(docker secret ls -f name=ingress --format '{{.Name}}'),target=token \
          --config source=$(docker config ls -f name=ingress --format '{{.Name}}'),target=/run.sh \
          --env ROUTES_TOKEN_FILE=/run/secrets/token --env WEBHOOK_URL=%s --env LEAVE_SECONDS=0 \
          --workdir /routes --entrypoint sh %s /run.sh
        """
            .formatted(
                networks,
                cloud.address(front),
                OWN,
                cloud.webhookUrl(),
                cloud.images().publishRouter()));
  }

  private void startStranger() {
    cloud.copy(Path.of("src/test/resources/dev/apiarist/e2e/stranger"), "/stranger");
    cloud.run(
        """
        docker config create stranger /stranger/server.py
        docker service create --quiet --detach --name stranger --network host --config stranger \
          --init --constraint node.labels.apiarist.group==front %s /stranger %s
        """
            .formatted(cloud.images().publishProgram("python3"), cloud.address(front)));
    cloud.run(
        "docker service update --detach --dns-add %s ingress_router"
            .formatted(cloud.address(front)));
    String call =
        "docker exec $(docker ps -qf name=router) timeout 5 wget -q -O - http://tasks.app:8080";
    cloud.await("the stranger", () -> cloud.engine().tryExec(front, call).contains("stranger"));
  }

  private void deploy(String name, int replicas, String network) {
    cloud.deploy(
        name,
        replicas,
        network + " --label apiarist.port=8080 --label apiarist.serviceDomain=" + name);
  }

  /** HAProxy looks names up once a second. */
  private void staysUnavailable(int router, String service) {
    cloud.await("the route of " + service, () -> status(router, service).matches("200|503"));
    assertThat(
            Polling.until(
                Duration.ofSeconds(5), () -> !status(router, service).equals(UNAVAILABLE)))
        .as("somebody answers for " + service)
        .isFalse();
  }

  private void awaitAnswerOf(int router, String service) {
    cloud.await(service, () -> status(router, service).equals("200"));
    assertThat(get(router, service, "")).doesNotContain("stranger");
  }

  private String status(int router, String service) {
    return get(router, service, "--output /dev/null --write-out %{http_code}");
  }

  private String get(int router, String service, String options) {
    String curl =
        "curl --silent --max-time 30 %s --header 'Host: %s' http://%s:%d/"
            .formatted(options, service, cloud.address(front), router);
    return cloud.engine().exec(front, curl).strip();
  }
}
