package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.store.Decision;
import java.io.IOException;
import java.io.InputStream;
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
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Services sleep behind two routers, and requests wake them. */
@Tag("integration")
@Tag("daily")
@Order(1)
class SleepTest {
  private static final int UPLOAD = 300_000;

  @TempDir private Path home;
  @AutoClose private SmallCloud cloud;
  @AutoClose private Sleepers sleepers;

  @BeforeEach
  void start() throws IOException {
    cloud = Sleepers.startCloud(home);
    sleepers = Sleepers.in(cloud);
  }

  @Test
  void sleepWithoutRequestsAndLoseNoneWhileTheyWake() throws IOException {
    deployAll();
    InputStream stream =
        sleepers
            .client()
            .sendAsync(sleepers.request(1, "/chat/stream").build(), BodyHandlers.ofInputStream())
            .join()
            .body();
    cloud.await(
        "three that sleep",
        () ->
            sleepers.isAsleep("wiki") && sleepers.isAsleep("staff") && sleepers.isAsleep("model"));
    List<String> loads = configurationLoads();

    assertThat(send(sleepers.request(0, "/staff/")).statusCode()).isEqualTo(401);
    deliversEachOfAHundredRequestsOnce();
    asksToReturnLaterForAServiceThatItsUserHasStopped();
    assertThat(sleepers.isAsleep("staff")).as("after a refused request").isTrue();
    assertThat(send(sleepers.request(0, "/staff/").header("Authorization", login())).statusCode())
        .isEqualTo(200);

    assertThat(cloud.journal("sleep", "chat", Decision.Outcome.DONE)).as("with a stream").isEmpty();
    stream.close();
    cloud.await("a group without nodes", () -> cloud.members("web").isEmpty());
    cloud.await(
        "a node for the request", () -> send(sleepers.request(1, "/model/")).statusCode() == 200);
    cloud.await("its sleep after the stream", () -> sleepers.isAsleep("chat"));
    assertThat(configurationLoads()).as("reloads").isEqualTo(loads);
    assertThat(sleepers.service("stopped").replicas()).hasValue(0);

    cloud.run("docker service update --detach --env-add VERSION=2 chat");
    cloud.awaitReplicas("chat", 1);
    assertThat(cloud.journal("sleep", "chat", Decision.Outcome.DONE))
        .extracting(Decision::reason)
        .containsExactlyInAnyOrder(
            "it falls asleep: it has had no request for 1m", "it wakes: it has been deployed");
  }

  private void deployAll() {
    sleepers.deploy("model", "web", "");
    sleepers.deploy("wiki", "front", "");
    sleepers.deploy("stopped", "front", "--replicas 0");
    sleepers.deploy(
        "staff", "front", "--label apiarist.users=ann:secret --label apiarist.httpsOnly=false");
    sleepers.deploy("chat", "front", "");
    sleepers.awaitAnswers(List.of("model", "wiki", "chat"));
  }

  private void deliversEachOfAHundredRequestsOnce() {
    Instant start = Instant.now();
    List<CompletableFuture<HttpResponse<String>>> answers = new ArrayList<>();
    List<String> expected = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      HttpRequest.Builder request = sleepers.request(i % 2, "/wiki/" + i);
      int size = i < 50 ? UPLOAD : 0;
      if (size > 0) {
        request.POST(BodyPublishers.ofByteArray(new byte[size]));
      }
      answers.add(sleepers.send(request));
      expected.add("/" + i + " " + size);
    }

    assertThat(answers).allSatisfy(it -> assertThat(it.join().statusCode()).isEqualTo(200));
    Instant wake = cloud.journal("sleep", "wiki", Decision.Outcome.DONE).getFirst().at();
    System.out.printf(
        "wiki woke after %s, and had answered all requests after %s%n",
        Duration.between(start, wake), Duration.between(start, Instant.now()));
    assertThat(send(sleepers.request(0, "/wiki/seen")).body().lines())
        .containsExactlyInAnyOrderElementsOf(expected);
  }

  private void asksToReturnLaterForAServiceThatItsUserHasStopped() {
    HttpResponse<String> answer = send(sleepers.request(0, "/stopped/"));

    assertThat(answer.statusCode()).isEqualTo(503);
    assertThat(answer.headers().firstValue("Retry-After")).isPresent();
    assertThat(answer.body()).contains("http-equiv=refresh");
  }

  private List<String> configurationLoads() {
    String count = "docker logs $(docker ps -qf name=router) 2>&1 | grep -c 'Loading success'";
    return sleepers.routers().stream().map(it -> cloud.engine().exec(it, count)).toList();
  }

  private HttpResponse<String> send(HttpRequest.Builder request) {
    return sleepers.send(request).join();
  }

  private static String login() {
    return "Basic "
        + Base64.getEncoder().encodeToString("ann:secret".getBytes(StandardCharsets.UTF_8));
  }
}
