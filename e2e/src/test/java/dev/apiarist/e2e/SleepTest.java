package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.bundled.RouterStack;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.load.Sleep;
import dev.apiarist.program.Wait;
import dev.apiarist.store.Decision;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Services sleep behind two routers, and requests wake them. Each has its name as its path. */
@Tag("integration")
@Tag("daily")
@Order(1)
class SleepTest {
  private static final String CONFIGURATION =
      """
      cluster: small
      managers: {count: 1}
      groups:
        web: {min: 0, max: 1}
        front: {min: 2, max: 2}
      ingress: {group: front, ports: [80]}
      capacity: {scaleDown: on, consolidateAfter: 0s}
      """;

  private static final int UPLOAD = 300_000;

  @TempDir private Path home;
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private SmallCloud cloud;
  private List<String> routers = List.of();

  @BeforeEach
  void start() throws IOException {
    cloud = SmallCloud.start(home, CONFIGURATION);
  }

  @AfterEach
  void stop() throws IOException {
    client.shutdownNow();
    cloud.close();
  }

  @Test
  void sleepWithoutRequestsAndLoseNoneWhileTheyWake() throws IOException {
    deployAll();
    InputStream stream =
        client
            .sendAsync(request(1, "/chat/stream").build(), BodyHandlers.ofInputStream())
            .join()
            .body();
    cloud.await(
        "three that sleep", () -> isAsleep("wiki") && isAsleep("staff") && isAsleep("model"));
    List<String> loads = configurationLoads();

    assertThat(send(request(0, "/staff/")).statusCode()).isEqualTo(401);
    deliversEachOfAHundredRequestsOnce();
    asksToReturnLaterForAServiceThatItsUserHasStopped();
    assertThat(isAsleep("staff")).as("after a refused request").isTrue();
    assertThat(send(request(0, "/staff/").header("Authorization", login())).statusCode())
        .isEqualTo(200);

    assertThat(cloud.journal("sleep", "chat", Decision.Outcome.DONE)).as("with a stream").isEmpty();
    stream.close();
    cloud.await("a group without nodes", () -> cloud.members("web").isEmpty());
    cloud.await("a node for the request", () -> send(request(1, "/model/")).statusCode() == 200);
    cloud.await("its sleep after the stream", () -> isAsleep("chat"));
    assertThat(configurationLoads()).as("reloads").isEqualTo(loads);
    assertThat(service("stopped").replicas()).hasValue(0);

    cloud.run("docker service update --detach --env-add VERSION=2 chat");
    cloud.awaitReplicas("chat", 1);
    assertThat(cloud.journal("sleep", "chat", Decision.Outcome.DONE))
        .extracting(Decision::reason)
        .containsExactlyInAnyOrder(
            "it falls asleep: it has had no request for 1m", "it wakes: it has been deployed");
  }

  private void deployAll() {
    cloud.await("all nodes", () -> cloud.cluster().swarm().nodes().size() == 3);
    new BundledCommands(cloud)
        .deploy(
            new RouterStack(),
            Map.of("LEAVE_SECONDS", "2", "HAPROXY_IMAGE", cloud.images().publishRouter()));
    routers = cloud.members("front").stream().map(it -> it.instance().value()).toList();
    String image = cloud.images().publishProgram("python3");
    cloud.copy(Path.of("src/test/resources/dev/apiarist/e2e/sleeper"), "/sleeper");
    cloud.run("docker config create sleeper /sleeper/server.py");
    deploy("model", "web", image);
    deploy("wiki", "front", image);
    deploy("stopped", "front", "--replicas 0 " + image);
    deploy(
        "staff",
        "front",
        "--label apiarist.users=ann:secret --label apiarist.httpsOnly=false " + image);
    deploy("chat", "front", image);
    for (String name : List.of("model", "wiki", "chat")) {
      cloud.await(name, () -> answers(0, "/" + name + "/") && answers(1, "/" + name + "/"));
    }
  }

  private void deploy(String name, String group, String optionsAndImage) {
    cloud.run(
        """
        docker service create --quiet --detach --endpoint-mode dnsrr --network proxy --name NAME \
          --config sleeper --init --constraint node.labels.apiarist.group==GROUP \
          --label apiarist.port=8080 --label apiarist.servicePath=/NAME \
          --label apiarist.reqPathSearch=^/NAME --label apiarist.sleepAfter=1m REST /sleeper
        """
            .replace("NAME", name)
            .replace("GROUP", group)
            .replace("REST", optionsAndImage));
  }

  private void deliversEachOfAHundredRequestsOnce() {
    Instant start = Instant.now();
    List<CompletableFuture<HttpResponse<String>>> answers = new ArrayList<>();
    List<String> expected = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      HttpRequest.Builder request = request(i % 2, "/wiki/" + i);
      int size = i < 50 ? UPLOAD : 0;
      if (size > 0) {
        request.POST(BodyPublishers.ofByteArray(new byte[size]));
      }
      answers.add(client.sendAsync(request.build(), BodyHandlers.ofString()));
      expected.add("/" + i + " " + size);
    }

    assertThat(answers).allSatisfy(it -> assertThat(it.join().statusCode()).isEqualTo(200));
    Instant wake = cloud.journal("sleep", "wiki", Decision.Outcome.DONE).getFirst().at();
    System.out.printf(
        "wiki woke after %s, and had answered all requests after %s%n",
        Duration.between(start, wake), Duration.between(start, Instant.now()));
    assertThat(send(request(0, "/wiki/seen")).body().lines())
        .containsExactlyInAnyOrderElementsOf(expected);
  }

  private void asksToReturnLaterForAServiceThatItsUserHasStopped() {
    HttpResponse<String> answer = send(request(0, "/stopped/"));

    assertThat(answer.statusCode()).isEqualTo(503);
    assertThat(answer.headers().firstValue("Retry-After")).isPresent();
    assertThat(answer.body()).contains("http-equiv=refresh");
  }

  private List<String> configurationLoads() {
    String count = "docker logs $(docker ps -qf name=router) 2>&1 | grep -c 'Loading success'";
    return routers.stream().map(it -> cloud.engine().exec(it, count)).toList();
  }

  private Service service(String name) {
    return cloud.cluster().swarm().service(name);
  }

  /** A task that is gone from the API may still run. */
  private boolean isAsleep(String name) {
    String containers = "docker ps --quiet --filter name=" + name;
    return Sleep.of(service(name)).isPresent()
        && routers.stream().allMatch(it -> cloud.engine().exec(it, containers).isBlank());
  }

  private boolean answers(int router, String path) {
    return send(request(router, path)).statusCode() == 200;
  }

  private HttpRequest.Builder request(int router, String path) {
    URI address = URI.create("http://" + cloud.address(routers.get(router)) + path);
    return HttpRequest.newBuilder(address).timeout(Wait.QUICK.limit());
  }

  private HttpResponse<String> send(HttpRequest.Builder request) {
    return client.sendAsync(request.build(), BodyHandlers.ofString()).join();
  }

  private static String login() {
    return "Basic "
        + Base64.getEncoder().encodeToString("ann:secret".getBytes(StandardCharsets.UTF_8));
  }
}
