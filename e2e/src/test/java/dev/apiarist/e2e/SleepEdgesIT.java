package dev.apiarist.e2e;

import static java.util.concurrent.CompletableFuture.delayedExecutor;
import static java.util.concurrent.CompletableFuture.supplyAsync;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.load.Sleep;
import dev.apiarist.program.Wait;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** No request fails while a service falls asleep, or while a router that holds it is replaced. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SleepEdgesIT {
  private static final List<String> NAMES = List.of("one", "two", "three", "four");

  @AutoClose private SmallCloud cloud;
  @AutoClose private Sleepers sleepers;

  @BeforeAll
  void deploy(@TempDir Path home) throws IOException {
    cloud = Sleepers.startCloud(home);
    sleepers = Sleepers.in(cloud);
    sleepers.deploy("slow", "front", "--env START_SECONDS=12");
    NAMES.forEach(it -> sleepers.deploy(it, "front", ""));
    sleepers.awaitAnswers(NAMES);
  }

  @Test
  void answersEachRequestInTheFiveSecondsAfterAServiceFallsAsleep() {
    NAMES.forEach(it -> assertThat(sleepers.answers(0, "/" + it + "/")).isTrue());
    List<String> awake = new ArrayList<>(NAMES);
    List<CompletableFuture<HttpResponse<String>>> answers = new ArrayList<>();

    cloud.await(
        "four that sleep",
        () -> {
          for (String name : List.copyOf(awake)) {
            if (Sleep.of(sleepers.service(name)).isPresent()) {
              awake.remove(name);
              answers.addAll(post(name, 80, 5000));
            }
          }
          return awake.isEmpty();
        });

    assertThat(answers).map(it -> it.join().statusCode()).hasSize(320).containsOnly(200);
  }

  @Test
  void answersTheRequestsThatARouterHoldsWhileItIsReplaced() {
    cloud.await("its sleep", () -> sleepers.isAsleep("slow"));
    Set<String> routers = cloud.runningTasks("ingress_router");
    List<CompletableFuture<HttpResponse<String>>> answers = post("slow", 56, 0);

    cloud.run("docker service update --detach --force ingress_router");

    Wait.QUICK.until("a router that leaves", this::isRouterLeaving);
    assertThat(answers).as("the requests that wait").noneMatch(CompletableFuture::isDone);
    assertThat(answers).map(it -> it.join().statusCode()).containsOnly(200);
    cloud.await(
        "two new routers",
        () ->
            cloud.runningTasks("ingress_router").stream()
                    .filter(it -> !routers.contains(it))
                    .count()
                == 2);
  }

  private boolean isRouterLeaving() {
    return !sleepers.answers(0, "/.apiarist/health") || !sleepers.answers(1, "/.apiarist/health");
  }

  /** Spreads the requests over some time, and over both routers. HAProxy repeats no POST. */
  private List<CompletableFuture<HttpResponse<String>>> post(String name, int count, long millis) {
    List<HttpRequest.Builder> requests =
        List.of(sleepers.request(0, "/" + name + "/"), sleepers.request(1, "/" + name + "/"));
    requests.forEach(it -> it.POST(BodyPublishers.ofString("a")));
    List<CompletableFuture<HttpResponse<String>>> answers = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      HttpRequest.Builder request = requests.get(i % 2);
      answers.add(
          supplyAsync(() -> request, delayedExecutor(millis * i / count, MILLISECONDS))
              .thenCompose(sleepers::send));
    }
    return answers;
  }
}
