package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.program.Polling;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A stranger owns {@code tasks.app} and {@code tasks.dev} in the DNS that the router uses. Each
 * service has its name as its host.
 */
@Tag("integration")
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
  void theRouterSendsNoRequestToAStranger() {
    cloud.await("all nodes", () -> cloud.cluster().swarm().nodes().size() == 2);
    front = cloud.members("front").getFirst().instance().value();
    cloud.deployRouter();
    startStranger();

    deploy("app", 0, "--network proxy");
    deploy("dev", 1, "");
    staysUnavailable("app");
    staysUnavailable("dev");

    cloud.run("docker service scale --detach app=1");
    awaitAnswerOf("app");

    cloud.run("docker network create --driver overlay other");
    cloud.run("docker service update --detach --network-add other ingress_router");
    deploy("shop", 1, "--network other");
    awaitAnswerOf("shop");
    awaitAnswerOf("app");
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
  private void staysUnavailable(String service) {
    cloud.await("the route of " + service, () -> status(service).matches("200|503"));
    assertThat(Polling.until(Duration.ofSeconds(5), () -> !status(service).equals(UNAVAILABLE)))
        .as("somebody answers for " + service)
        .isFalse();
  }

  private void awaitAnswerOf(String service) {
    cloud.await(service, () -> status(service).equals("200"));
    assertThat(get(service, "")).doesNotContain("stranger");
  }

  private String status(String service) {
    return get(service, "--output /dev/null --write-out %{http_code}");
  }

  private String get(String service, String options) {
    String curl =
        "curl --silent --max-time 30 %s --header 'Host: %s' http://%s/"
            .formatted(options, service, cloud.address(front));
    return cloud.engine().exec(front, curl).strip();
  }
}
