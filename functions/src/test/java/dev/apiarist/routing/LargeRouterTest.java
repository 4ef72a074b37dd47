package dev.apiarist.routing;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.bootstrap.SecretRotation;
import dev.apiarist.bootstrap.setup.ClusterSetup;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.fake.ServiceDraft;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A router at its limits: 2,000 services with the longest names, of which 500 may sleep. */
class LargeRouterTest {
  private static final String ROUTER = "0123456789ab";

  private final SplittableRandom random = new SplittableRandom(1);
  private final List<Service> services = new ArrayList<>();

  @BeforeEach
  void fillTheRouter() {
    for (int i = 0; i < 2000; i++) {
      add(letters(31) + "_" + letters(31), i % 4 == 0);
    }
  }

  private String letters(int count) {
    return random.ints(count, 'a', 'z' + 1).mapToObj(Character::toString).collect(joining());
  }

  private void add(String name, boolean sleeps) {
    Map<String, String> labels = new HashMap<>();
    labels.put("apiarist.port", "8080");
    labels.put("apiarist.serviceDomain", letters(50) + ".example.com");
    labels.put("apiarist.httpsOnly", "true");
    labels.put("apiarist.requests", "10/s");
    labels.put("apiarist.sleepAfter", sleeps ? "10m" : "");
    services.add(
        new ServiceDraft(new ServiceId(name), name)
            .createdAt(Instant.ofEpochSecond(services.size()))
            .replicas(2)
            .labels(labels)
            .service());
  }

  private RouterConfiguration.Result routes() {
    return RouterConfiguration.haproxy(services, RouterSetup.UNKNOWN);
  }

  @Test
  void refusesOnlyAServiceBeyondTheLimits() {
    services.removeLast();
    add("late_sleeper", true);
    add("late_one", false);
    add("late_two", false);

    assertThat(routes().refusals())
        .containsOnlyKeys("late_sleeper", "late_two")
        .hasEntrySatisfying("late_sleeper", it -> assertThat(it).contains("500", "sleepAfter"))
        .hasEntrySatisfying("late_two", it -> assertThat(it).contains("2000 ports"));
  }

  @Test
  void keepsFewerSlotsAndOldProcesses() {
    assertThat(routes().text()).contains(" t 5 ", "mworker-max-reloads 7\n");
    services.subList(100, 2000).clear();
    assertThat(routes().text()).contains(" t 20 ", "mworker-max-reloads 20\n");
  }

  @Test
  void storesItsRoutesAndAllReports() {
    TestWebhook bench = TestWebhook.standard();
    new ClusterSetup(bench.parameters, bench.clock).createSecrets("test", SecretRotation.NONE);
    String token =
        Json.textAt(Json.parse(bench.post("/v1/app-token?request=routes").body()), "", "token");
    String routes = routes().text();
    bench.storeRoutes(routes, "{}");

    for (int half = 0; half < 12; half++) {
      Map<String, String> headers = Map.of("authorization", "Bearer " + token);
      var answer =
          bench.send(TestWebhook.event("POST", "/v1/routes?format=haproxy", headers, reports()));
      assertThat(answer.body().equals(routes)).as("the routes in answer %d", half).isTrue();
      bench.clock.advance(Duration.ofSeconds(30));
    }

    assertThat(List.of("routes", "requests", "responses", "activity"))
        .allSatisfy(
            list ->
                assertThat(bench.leases.notes(list, bench.clock.instant()).values())
                    .map(String::length)
                    .anyMatch(it -> it > 40_000)
                    .allMatch(it -> it <= 400_000));
  }

  private String reports() {
    String requests = sample(0, () -> "0") + " " + sample(30, () -> "" + random.nextInt(99_999));
    String responses =
        sample(0, () -> "0/0/2")
            + " "
            + sample(30, () -> random.nextInt(9) + "/" + random.nextInt(99_999) + "/2");
    return Stream.of(
            "Requests: %s " + requests,
            "Recent: %s "
                + Stream.of(0, 5, 10, 15)
                    .map(it -> sample(it, () -> it + "00000000"))
                    .collect(joining(" ")),
            "Responses: %s " + responses,
            "Activity: %s " + sample(600, () -> "0/" + random.nextInt(99_999)))
        .map(it -> "X-Apiarist-" + it.formatted(ROUTER) + "\n")
        .collect(joining());
  }

  private String sample(int time, Supplier<String> counters) {
    return services.stream()
        .map(it -> it.name() + "=" + counters.get() + ",")
        .collect(joining("", time + " ", ""));
  }
}
