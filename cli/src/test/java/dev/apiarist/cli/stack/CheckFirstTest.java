package dev.apiarist.cli.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.stack.engine.Engine;
import dev.apiarist.cluster.Service;
import dev.apiarist.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The page of a release is requested as early as its service allows. */
class CheckFirstTest extends StackScenario {
  private static final String WEB = " health start-first";

  /** Returns the programs that have started since the first release, without random names. */
  private List<String> startedAfter(int earlier) {
    return stack.started().stream()
        .skip(earlier)
        .map(it -> it.replaceAll("-run-\\w+", "?"))
        .toList();
  }

  private Duration timeOf(Runnable command) {
    Instant start = stack.engine.time.instant();
    command.run();
    return Duration.between(start, stack.engine.time.instant());
  }

  @ParameterizedTest
  @ValueSource(strings = {"start-first", "replicas=2", "health start-first replicas=2"})
  void aVersionThatFailsThePageNeverReachesItsService(String words) {
    deploy("web:1 " + words, "worker:1 image=web");
    List<String> before = stack.running();

    assertThat(failToDeploy("web:2 " + words, "worker:2 image=web", "--probe=web:1"))
        .containsSubsequence(
            "shop_web has logged",
            "no user has reached the new version of shop_web: http://shop.test/ answers 500",
            "No server has changed, and release 1")
        .doesNotContain("depends_on");

    stack.pass(20);
    assertThat(startedAfter(before.size())).containsExactly("web?:2");
    assertThat(stack.running()).isEqualTo(before);
    assertThat(stack.services()).containsExactly("web", "worker");
  }

  @Test
  void triesTheVersionAfterItsMigration() {
    deploy("web:1" + WEB);

    deploy("web:2" + WEB, "migrate:2 migration completes", "--probe=web:2");

    assertThat(startedAfter(1)).containsExactly("migrate:2", "web?:2", "web:2");
    assertThat(stack.services()).containsExactly("web");
  }

  @Test
  void theTemporaryTaskHasItsSecretsButNoRoutePortOrReservation() {
    String words = WEB + " port=80 memory=64 secret=db label=traefik.enable=true";
    deploy("web:1" + words);
    List<String> created = new ArrayList<>();
    stack.intercept(
        call -> {
          if (call.path().equals("/services/create")) {
            created.add(Json.write(Json.parse(call.body())));
          }
          return call.sendTo(stack.engine);
        });

    deploy("web:2" + words, "--probe=web:2");

    assertThat(created)
        .singleElement()
        .asString()
        .contains("shop_db", "apiarist.runUntil", "\"CMD\",\"check\"")
        .doesNotContain("traefik", "PublishedPort", "Reservations", "Init");
  }

  @Test
  void aHealthyReleaseTakesOneStartLonger() {
    String words = WEB + " starts=20";
    deploy("web:1" + words);

    Duration unchecked = timeOf(() -> deploy("web:2" + words));
    Duration checked = timeOf(() -> deploy("web:3" + words, "--probe=web:3"));

    assertThat(checked.minus(unchecked).toSeconds()).isBetween(20L, 26L);
  }

  @Test
  void aDependencyIsWatchedTogetherWithTheService() {
    String web = WEB + " starts=20 depends_on=api";
    deploy("web:1" + web, "api:1 health starts=5");

    Duration unchecked = timeOf(() -> deploy("web:2" + web, "api:2 health starts=5", "--watch=60"));
    Duration checked =
        timeOf(() -> deploy("web:3" + web, "api:3 health starts=5", "--watch=60", "--probe=web:3"));

    assertThat(checked.minus(unchecked).toSeconds()).isBetween(25L, 35L);
  }

  @Test
  void aFailedPageRestoresTheDependencyAndNamesIt() {
    String web = WEB + " depends_on=api";
    deploy("web:1" + web, "api:1 health");

    assertThat(failToDeploy("web:2" + web, "api:2 health", "--probe=web:1"))
        .contains("a service that has started first: api", "It is rolled back to release 1");

    assertThat(stack.running()).containsExactly("api:1", "web:1");
  }

  @Test
  void aRefusedTemporaryTaskRestoresTheDependency() {
    String web = WEB + " depends_on=api";
    deploy("web:1" + web, "api:1 health");
    stack.intercept(
        call ->
            call.path().equals("/services/create")
                ? new Engine.Answer(400, "{\"message\": \"no free address\"}", Map.of())
                : call.sendTo(stack.engine));

    assertThat(failToDeploy("web:2" + web, "api:2 health", "--probe=web:2"))
        .contains("no free address", "It is rolled back to release 1");

    assertThat(stack.running()).containsExactly("api:1", "web:1");
  }

  @Test
  void aTemporaryTaskThatSomebodyRemovesFailsTheRelease() {
    deploy("web:1" + WEB);
    stack.engine.time.after(
        10,
        () ->
            stack.engine.swarm.services().stream()
                .filter(Service::isOneOff)
                .forEach(
                    it -> stack.engine.send("DELETE", "/services/" + it.id(), "", new byte[0])));

    assertThat(failToDeploy("web:2 starts=30" + WEB, "--probe=web:2"))
        .contains("the check has no result", "No server has changed");
  }

  @Test
  void aVersionThatCrashesTouchesNothing() {
    deploy("web:1 replicas=2");

    assertThat(failToDeploy("web:2 replicas=2 health needs=nothing", "--probe=web:2"))
        .contains("no user has reached the new version of shop_web: a task has failed");

    assertThat(startedAfter(2)).containsExactly("web?:2");
  }

  @Test
  void aNewServiceWithAnotherImageStartsFirst() {
    deploy("web:1" + WEB);

    deploy("web:2 needs=cache" + WEB, "cache:1", "worker:2 image=web", "--probe=web:2");

    assertThat(startedAfter(1)).startsWith("cache:1", "web?:2").contains("worker:2");
  }

  @Test
  void aChangedServiceStartsFirstIfTheFileNamesIt() {
    deploy("web:1" + WEB, "api:1");
    String web = "web:2 needs=api:2" + WEB;

    assertThat(failToDeploy(web, "api:2", "--probe=web:2")).contains("depends_on: [api]");
    deploy(web + " depends_on=api", "api:2", "--probe=web:2");

    assertThat(stack.running()).containsExactly("api:2", "web:2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "health",
        "health volume=data",
        "health replicas=2 label=apiarist.evacuate=false",
        "health folder=/srv start-first label=apiarist.evacuate=true label=apiarist.accept=two-writers"
      })
  void otherServicesGetThePageBeforeTheEndOfTheWatch(String words) {
    deploy("web:1 " + words);
    Instant start = stack.engine.time.instant();

    String output = failToDeploy("web:2 " + words, "--probe=web:1", "--watch=60", "--no-rollback");

    assertThat(output).contains("the check: http://shop.test/ answers 500");
    assertThat(stack.started()).containsOnly("web:1", "web:2");
    assertThat(stack.engine.time.instant()).isBefore(start.plusSeconds(40));
  }

  @Test
  void thePageWaitsForAServiceThatItMayNeed() {
    deploy("web:1 health", "api:1 health");
    Instant start = stack.engine.time.instant();

    failToDeploy("web:2 health", "api:2 health starts=50", "--probe=web:1", "--no-rollback");

    assertThat(stack.engine.time.instant()).isAfter(start.plusSeconds(50));
  }

  @ParameterizedTest
  @CsvSource({"/, true", "/shop, false", "/ label=apiarist.timeoutServer=90, false"})
  void onlyAChangeOfItsRouteLetsThePageWaitForTheWatch(String path, boolean isEarly) {
    String routed = " health volume=data label=apiarist.port=80 label=apiarist.servicePath=";
    deploy("web:1" + routed + "/");
    String next = "web:2" + routed + path + " label=team=shop";

    Duration taken =
        timeOf(() -> failToDeploy(next, "--probe=web:1", "--watch=60", "--no-rollback"));

    assertThat(taken.toSeconds() < 60).isEqualTo(isEarly);
  }

  @Test
  void aHealthPageThatIsMissingIsNoSlowStart() {
    deploy("web:1 health start-first");
    String line =
        "\napiarist: the health check of http://127.0.0.1:80/up for http://shop.test got ";
    stack.engine.moreLog = line + "no answer" + line + "404. Set x-apiarist.health";

    assertThat(failToDeploy("web:2 health start-first unhealthy starts=30", "--probe=web:1"))
        .containsSubsequence(
            "its temporary task waits: its health page http://127.0.0.1:80/up answers 404",
            "new version of shop_web: a task has",
            ", and its health page http://127.0.0.1:80/up answers 404. Set")
        .doesNotContain("start_period");
  }

  @Test
  void aHealthPageThatIsNotReadyMayBeASlowStart() {
    deploy("web:1 health start-first");
    stack.engine.moreLog =
        "\napiarist: the health check of http://127.0.0.1:80/up for http://shop.test got 503";

    assertThat(failToDeploy("web:2 health start-first unhealthy starts=30", "--probe=web:1"))
        .containsSubsequence("a task has", "/up answers 503", "start_period");
  }

  @Test
  void aSlowStartIsNamedWithItsSetting() {
    deploy("web:1 health");

    assertThat(failToDeploy("web:2 health unhealthy starts=30"))
        .contains("If it was still starting", "healthcheck: {start_period: 2m}");
  }
}
