package dev.apiarist.controller.labels;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.dns.BundledClient;
import dev.apiarist.cluster.dns.TasksDomains;
import dev.apiarist.cluster.load.ScalingLabels;
import dev.apiarist.controller.load.MemoryEffect;
import dev.apiarist.controller.load.ServiceLoads;
import dev.apiarist.controller.load.ServiceSleeper;
import dev.apiarist.controller.load.UseDemand;
import dev.apiarist.json.Json;
import dev.apiarist.monitoring.PrometheusFiles;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.request.ScalingPolicy;
import dev.apiarist.routing.RouterConfiguration;
import dev.apiarist.routing.TraefikFilter;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Stores what HTTP routers and Prometheus need of the labels of services, so that they need no
 * manager to read it.
 */
public final class ConfigurationPublisher {
  public static final String NO_PROMETHEUS =
      "it does not scale by use: deploy Prometheus with ./apiarist monitoring";

  /** The subject of the facts about all services, such as the routes of HAProxy. */
  public static final String SUBJECT = "services";

  static final String HAPROXY = "haproxy";
  static final String TRAEFIK = "traefik";

  /** For how many Traefiks with different filters the routes are published. */
  public static final int MAX_FILTERS = 10;

  /** The services with labels or ports that cannot be honoured, and the reasons. */
  public static final Kind<Map<String, String>> REFUSED_LABELS =
      Kind.texts("REFUSED_LABELS", Duration.ofDays(1)).in("rules");

  /** A token for HTTP routers was created, so the routes are published from now on. */
  private static final Kind<Boolean> ROUTER_TOKEN =
      Kind.present("ROUTER_TOKEN", Duration.ofDays(3650));

  /** The configuration of HAProxy, and one for each {@link #TRAEFIK_FILTER}. */
  public static final Kind<Map<String, String>> ROUTES =
      Kind.texts("ROUTES", Duration.ofDays(30)).in("routes");

  /** When a Traefik has read its selection of the routes. Without this, it is not published. */
  public static final Kind<Instant> TRAEFIK_FILTER =
      Kind.since("TRAEFIK_FILTER", Duration.ofDays(1)).in("routes");

  /** When a Prometheus has read its rules. Without this, they are not published. */
  private static final Kind<Instant> PROMETHEUS =
      Kind.since("PROMETHEUS", Duration.ofHours(3)).in("rules");

  /** A file for Prometheus. Removed with the label that it comes from. */
  public static final Kind<Map<String, @Nullable Object>> RULES =
      Kind.tree("RULES", Duration.ofDays(3650)).in("rules");

  private ConfigurationPublisher() {}

  /** Starts publishing the routes. */
  public static void startRoutes(ControllerMemory memory) {
    memory.put(ROUTER_TOKEN, SUBJECT, true);
  }

  public static boolean publishesRoutes(ControllerMemory memory) {
    return memory.has(ROUTER_TOKEN, SUBJECT);
  }

  public static boolean publishesRules(ControllerMemory memory) {
    return memory.has(PROMETHEUS, SUBJECT);
  }

  /** Returns why the routes will change without an event of Docker, as when a task starts. */
  public static Optional<String> changingRoutes(ClusterState state) {
    if (!publishesRoutes(state.memory())) {
      return Optional.empty();
    }
    return state.services().stream()
        .filter(RouterConfiguration::needsTasks)
        .filter(
            service ->
                service.updateStatus() == Service.UpdateStatus.IN_PROGRESS
                    || state.tasksOf(service).stream()
                        .filter(task -> task.node().isPresent() && task.isDesired())
                        .anyMatch(task -> !task.isRunning()))
        .findFirst()
        .map(service -> "Traefik needs the new tasks of " + service.name());
  }

  /** Returns why rules are refused and other labels have no effect, by service. */
  public static Map<String, String> publishRules(
      ClusterClients clients, ClusterState state, ScalingPolicy.ServiceDefaults defaults) {
    Map<String, String> refused = new TreeMap<>();
    TasksDomains domains = state.tasksDomains(BundledClient.ROUTER);
    for (Service service : state.services()) {
      ScalingLabels labels = defaults.labelsOf(service);
      IneffectiveLabels.of(service, labels)
          .forEach(why -> into(refused).accept(service.name(), why));
      MemoryEffect.problem(service, labels, state.memory())
          .ifPresent(why -> into(refused).accept(service.name(), why));
      ServiceSleeper.problem(service, domains, state.memory())
          .ifPresent(why -> into(refused).accept(service.name(), why));
      ServiceLoads.problems(service, clients.loadSources())
          .forEach(why -> into(refused).accept(service.name(), why));
    }
    ControllerMemory memory = state.memory();
    UseDemand use = new UseDemand(clients.usage(), clients.clock(), state);
    if (publishesRules(memory)) {
      Map<String, Map<String, @Nullable Object>> files =
          PrometheusFiles.of(
              defaults::labelsOf,
              state.services(),
              state.tasksDomains(BundledClient.PROMETHEUS),
              into(refused));
      for (Service service : state.services()) {
        // Either Prometheus or the controller scales a service down by use.
        String rules = PrometheusFiles.useRules(service);
        if (files.containsKey(rules) && !use.needsPrometheus(service)) {
          files.remove(rules);
        }
      }
      files.putAll(PrometheusFiles.ofEngines(state.nodes()));
      files.forEach((name, content) -> memory.put(RULES, name, content));
      memory.retain(RULES, files::containsKey);
      return refused;
    }
    for (Service service : state.services()) {
      if (!defaults.labelsOf(service).useTargets().isEmpty() && use.needsPrometheus(service)) {
        into(refused).accept(service.name(), NO_PROMETHEUS);
        state.unknownNeeds().put(Subject.of(service), NO_PROMETHEUS);
      }
    }
    return refused;
  }

  static BiConsumer<String, String> into(Map<String, String> refused) {
    return (service, reason) ->
        refused.merge(
            service, reason, (one, other) -> one.contains(other) ? one : one + "; " + other);
  }

  /** Returns the stored configuration of HAProxy; empty before the first one is stored. */
  public static Optional<String> haproxy(ControllerMemory memory) {
    return memory.get(ROUTES, SUBJECT).map(routes -> routes.getOrDefault(HAPROXY, ""));
  }

  /**
   * Returns the stored configuration of a Traefik. It stays up to date while the Traefik reads it.
   */
  public static Optional<String> traefik(ControllerMemory memory, TraefikFilter filter) {
    List<String> filters = memory.subjects(TRAEFIK_FILTER);
    if (filters.contains(filter.text()) || filters.size() < MAX_FILTERS) {
      renew(memory, TRAEFIK_FILTER, filter.text());
    }
    return memory.get(ROUTES, filter.text()).map(routes -> routes.getOrDefault(TRAEFIK, ""));
  }

  /** Returns files as names, spaces and contents. They stay up to date while they are read. */
  public static List<String> rules(ControllerMemory memory) {
    renew(memory, PROMETHEUS, SUBJECT);
    return memory.subjects(RULES).stream()
        .sorted()
        .map(name -> name + " " + Json.write(memory.get(RULES, name).orElseThrow()))
        .toList();
  }

  /** Stores that a configuration is being read, at most once an hour. */
  private static void renew(ControllerMemory memory, Kind<Instant> kind, String subject) {
    if (memory.age(kind, subject).compareTo(Duration.ofHours(1)) > 0) {
      memory.restart(kind, subject);
    }
  }
}
