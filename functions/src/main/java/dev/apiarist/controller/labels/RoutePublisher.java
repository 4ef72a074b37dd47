package dev.apiarist.controller.labels;

import static dev.apiarist.controller.labels.ConfigurationPublisher.HAPROXY;
import static dev.apiarist.controller.labels.ConfigurationPublisher.ROUTES;
import static dev.apiarist.controller.labels.ConfigurationPublisher.SUBJECT;
import static dev.apiarist.controller.labels.ConfigurationPublisher.TRAEFIK;
import static dev.apiarist.controller.labels.ConfigurationPublisher.TRAEFIK_FILTER;

import dev.apiarist.cluster.dns.BundledClient;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.routing.Certificate;
import dev.apiarist.routing.RouterConfiguration;
import dev.apiarist.routing.RouterSetup;
import dev.apiarist.routing.TraefikFilter;
import dev.apiarist.store.Alarms;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Stores the configurations of the HTTP routers, and raises an alarm for routes that they lack. */
public record RoutePublisher(
    JournalWriter.Factory journals, InstantSource clock, Certificate certificate) {
  /** The topic of the alarm for a service whose route is refused. */
  public static final String REFUSED = "route";

  /** The topic of the alarm for routers that get no new routes. */
  private static final String FROZEN = "routes-frozen";

  /** Longer than two services share a route while it moves from one to the other. */
  private static final Duration ALARM_AFTER = Duration.ofMinutes(2);

  /**
   * Does nothing before {@link ConfigurationPublisher#startRoutes}. Returns why routes are refused
   * and labels have no effect, by service.
   */
  public Map<String, String> publish(ClusterState state) {
    Map<String, String> problems = new TreeMap<>();
    if (!ConfigurationPublisher.publishesRoutes(state.memory())) {
      return problems;
    }
    Alarms alarms = new Alarms(journals, state.memory(), clock.instant());
    List<RouterConfiguration.Result> stored;
    try {
      stored = store(state);
    } catch (RuntimeException failed) {
      String why = "routers get no new routes or passwords: " + failed.getMessage();
      alarms.report(FROZEN, Map.of(Subject.other("routes"), why), ALARM_AFTER);
      throw failed;
    }
    alarms.report(FROZEN, Map.of());
    Map<Subject, String> refused = new HashMap<>();
    for (RouterConfiguration.Result result : stored) {
      result.describeProblems(ConfigurationPublisher.into(problems));
      result
          .refusals()
          .forEach((name, why) -> refused.put(Subject.service(name), "it lacks a route: " + why));
    }
    alarms.report(REFUSED, refused, ALARM_AFTER);
    return problems;
  }

  private List<RouterConfiguration.Result> store(ClusterState state) {
    ControllerMemory memory = state.memory();
    RouterSetup setup = new RouterSetup(state.tasksDomains(BundledClient.ROUTER), certificate);
    RouterConfiguration.Result haproxy = RouterConfiguration.haproxy(state.services(), setup);
    memory.put(ROUTES, SUBJECT, Map.of(HAPROXY, haproxy.text()));
    List<RouterConfiguration.Result> stored = new ArrayList<>(List.of(haproxy));
    List<String> filters = memory.subjects(TRAEFIK_FILTER);
    for (String filter : filters) {
      RouterConfiguration.Result traefik =
          RouterConfiguration.traefik(
              state.services(), TraefikFilter.parse(filter), state::tasksOf);
      memory.put(ROUTES, filter, Map.of(TRAEFIK, traefik.text()));
      stored.add(traefik);
    }
    memory.retain(ROUTES, subject -> subject.equals(SUBJECT) || filters.contains(subject));
    return stored;
  }
}
