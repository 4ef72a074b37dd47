package dev.apiarist.cli.stack.watch;

import static java.util.Objects.requireNonNull;

import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cli.stack.watch.Expectation.Change;
import dev.apiarist.cluster.Workload.Kind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the services whose start explains the failures of another one, from one look at them.
 *
 * <p>A dependency is starting until a task is healthy. Without a health check, a task must have run
 * for the watch, or three times as long in a new service.
 */
final class Dependencies {
  private final Map<String, WatchedService> services;
  private final StackState state;
  private final List<String> starting;
  private final Map<String, Set<String>> needs = new HashMap<>();

  Dependencies(Map<String, WatchedService> services, StackState state) {
    this.services = Map.copyOf(services);
    this.state = state;
    starting =
        services.values().stream()
            .filter(it -> it.isStarting(state))
            .map(it -> it.spec().name())
            .toList();
  }

  /** Two services that fail, and that need each other, are no excuse for each other. */
  Optional<String> startingFor(String name) {
    return starting.stream()
        .filter(it -> !it.equals(name) && of(name).contains(it))
        .filter(it -> !service(it).hasHadFailures() || !of(it).contains(name))
        .findFirst();
  }

  private Set<String> of(String name) {
    return needs.computeIfAbsent(name, it -> collect(it, new HashSet<>()));
  }

  private Set<String> collect(String name, Set<String> found) {
    for (String needed : direct(service(name))) {
      if (found.add(needed)) {
        collect(needed, found);
      }
    }
    return found;
  }

  /**
   * Swarm ignores {@code depends_on}, so many files lack it. Any service may then need one that
   * stores data, and a new service may need any other new one.
   */
  private List<String> direct(WatchedService client) {
    Set<String> named = client.expected().dependsOn();
    if (!named.isEmpty()) {
      return named.stream().filter(services::containsKey).toList();
    }
    return starting.stream()
        .filter(it -> client.mayNeed(service(it)) && probablyNeeds(client.expected(), service(it)))
        .toList();
  }

  /** A wrong guess delays a rollback, so a service that may wait for ever is left out. */
  private boolean probablyNeeds(Expectation client, WatchedService other) {
    if (other.expected().change() == Change.CREATE) {
      return client.change() == Change.CREATE;
    }
    return other.expected().kind() != Kind.JOB
        && !other.spec().storage().isEmpty()
        && !other.in(state).lacksNode();
  }

  private WatchedService service(String name) {
    return requireNonNull(services.get(name));
  }
}
