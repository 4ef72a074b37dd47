package dev.apiarist.controller.load;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.load.LoadReading;
import dev.apiarist.cluster.load.LoadSource;
import dev.apiarist.cluster.load.LoadTarget;
import dev.apiarist.cluster.port.LoadSources;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.replicas.ReplicaDemand;
import dev.apiarist.routing.ServiceRoutes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The readings of the labels {@code queue}, {@code metric} and {@code requests} at one time. */
public record ServiceLoads(Map<LoadSource, LoadReading> readings) {
  /** Reads each source once. It does not fail for a source, and makes no call without one. */
  public static ServiceLoads read(
      LoadSources reader, ClusterState state, Collection<Service> services, Instant now) {
    Map<LoadSource, LoadReading> readings =
        new HashMap<>(readWithoutRequests(reader, services, now).readings);
    readings.putAll(readRequests(state, services).readings);
    return new ServiceLoads(readings);
  }

  /** Reads only queues and metrics. */
  static ServiceLoads readWithoutRequests(
      LoadSources reader, Collection<Service> services, Instant now) {
    Set<LoadSource> sources = new HashSet<>();
    for (Service service : services) {
      for (String label : LoadTarget.labelsOf(service)) {
        target(service, label, target -> sources.add(target.source()), problem -> {});
      }
    }
    return new ServiceLoads(reader.read(sources, now));
  }

  /** Reads only what the routers have reported. Queues and metrics count as missing. */
  static ServiceLoads readRequests(ClusterState state, Collection<Service> services) {
    List<LoadSource.Requests> counted =
        services.stream()
            .filter(it -> requestsOf(it).isPresent())
            .map(it -> new LoadSource.Requests(it.name()))
            .toList();
    Map<LoadSource, LoadReading> readings = new HashMap<>();
    if (!counted.isEmpty()) {
      List<Map<String, Double>> routers =
          state.loadWakes().isEmpty()
              ? RouterRates.ofRouters(state.tasks(), state.memory())
              : RouterRates.withRises(state.tasks(), state.memory());
      counted.forEach(source -> readings.put(source, RouterRates.sum(source, routers)));
    }
    return new ServiceLoads(readings);
  }

  /** Says why the routers' reports do not have all requests of a service that scales by them. */
  static Optional<String> uncountedRequests(ClusterState state, Service service) {
    LoadSource source = new LoadSource.Requests(service.name());
    return switch (readRequests(state, List.of(service)).readings.get(source)) {
      case LoadReading.Missing(String why) -> Optional.of(why);
      case LoadReading.AtLeast(double _, String why) -> Optional.of(why);
      case LoadReading.Value _ -> Optional.empty();
      case null -> Optional.empty();
    };
  }

  /** Returns the target of a service's label {@code requests}, unless the label is wrong. */
  static Optional<LoadTarget> requestsOf(Service service) {
    List<LoadTarget> targets = new ArrayList<>();
    target(service, "requests", targets::add, problem -> {});
    return targets.stream().findFirst();
  }

  /** Says which of a service's labels are wrong or lack their permission. Makes no call. */
  public static List<String> problems(Service service, LoadSources sources) {
    List<String> problems = new ArrayList<>();
    for (String label : LoadTarget.labelsOf(service)) {
      target(
          service,
          label,
          target -> sources.refusal(target.source()).ifPresent(problems::add),
          problems::add);
    }
    return problems;
  }

  /**
   * Returns what each of the service's labels asks for, also a wrong one. Its queues add up,
   * because the same tasks work them all off.
   */
  public List<ReplicaDemand> of(Service service) {
    return of(service, LoadTarget.labelsOf(service));
  }

  List<ReplicaDemand> withoutRequests(Service service) {
    return of(
        service,
        LoadTarget.labelsOf(service).stream().filter(it -> !it.equals("requests")).toList());
  }

  private List<ReplicaDemand> of(Service service, List<String> labels) {
    List<ReplicaDemand> demands = new ArrayList<>();
    Map<String, ReplicaDemand> queues = new LinkedHashMap<>();
    for (String label : labels) {
      target(
          service,
          label,
          target -> {
            if (target.source() instanceof LoadSource.Queue queue) {
              queues.putIfAbsent(queue.name(), demand(service, label, target));
            } else {
              demands.add(demand(service, label, target));
            }
          },
          problem -> demands.add(ReplicaDemand.missing(problem)));
    }
    queues.values().stream().reduce(ReplicaDemand::plus).ifPresent(demands::addFirst);
    return demands;
  }

  /** Says which of a service's queues and metrics give no number, although they may be read. */
  String unread(Service service, LoadSources sources) {
    List<LoadSource> own = new ArrayList<>();
    for (String label : LoadTarget.labelsOf(service)) {
      target(service, label, target -> own.add(target.source()), problem -> {});
    }
    return own.stream()
        .filter(
            source -> !(source instanceof LoadSource.Requests) && sources.refusal(source).isEmpty())
        .map(readings::get)
        .flatMap(
            it -> it instanceof LoadReading.Missing(String why) ? Stream.of(why) : Stream.empty())
        .collect(Collectors.joining("; "));
  }

  private ReplicaDemand demand(Service service, String label, LoadTarget target) {
    // Within the tolerance, a job would wait until another one has ended.
    boolean countsJobs =
        switch (target.source()) {
          case LoadSource.Queue _ ->
              target.perTask() <= 1 || service.currentRevision().stopsSlowly();
          case LoadSource.Metric _ -> target.perTask() == 1;
          case LoadSource.Requests _ -> false;
        };
    String perTask = LoadTarget.number(target.perTask());
    LoadReading unread = new LoadReading.Missing(target.source().text() + " was not read");
    return switch (readings.getOrDefault(target.source(), unread)) {
      case LoadReading.Value(double amount) when countsJobs ->
          ReplicaDemand.exactly(target.tasks(amount), target.describe(amount))
              .withInputs(label, LoadTarget.number(amount), perTask);
      case LoadReading.Value(double amount) ->
          ReplicaDemand.measured(target.tasks(amount), target.describe(amount))
              .withInputs(label, LoadTarget.number(amount), perTask);
      case LoadReading.AtLeast(double amount, String reason) ->
          ReplicaDemand.atLeast(target.tasks(amount), target.describe(amount) + ", but " + reason)
              .withInputs(label, LoadTarget.number(amount), perTask);
      case LoadReading.Missing(String reason) -> ReplicaDemand.missing(reason);
    };
  }

  private static void target(
      Service service, String label, Consumer<LoadTarget> valid, Consumer<String> wrong) {
    try {
      Optional<LoadTarget> target = LoadTarget.of(service, label);
      if (target.isPresent() && label.equals("requests") && !ServiceRoutes.exist(service)) {
        wrong.accept(
            "its label %s needs a route of HAProxy, such as apiarist.port=80 with apiarist.servicePath=/. Traefik does not report requests"
                .formatted(service.labelKey(label)));
      } else {
        target.ifPresent(valid);
      }
    } catch (IllegalArgumentException problem) {
      wrong.accept(String.valueOf(problem.getMessage()));
    }
  }
}
