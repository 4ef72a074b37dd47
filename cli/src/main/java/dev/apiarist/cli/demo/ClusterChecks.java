package dev.apiarist.cli.demo;

import static dev.apiarist.cli.access.CommandException.require;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.demo.ClusterWatcher.Observation;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Waits for states of the cluster, prints them, and records a timeline. Contains the checks that
 * both demos use.
 */
final class ClusterChecks {
  private static final Duration LIMIT = Duration.ofMinutes(4);

  static final String WEB = "web";

  private final ClusterProbe cluster;
  private final Terminal terminal;
  private final ClusterWatcher watcher;
  private final InstantSource clock;
  private final StringBuilder timeline = new StringBuilder();
  private Instant start;

  ClusterChecks(ClusterProbe cluster, Terminal terminal, InstantSource clock) {
    this.cluster = cluster;
    this.terminal = terminal;
    this.watcher = new ClusterWatcher(terminal, clock);
    this.clock = clock;
    this.start = clock.instant();
  }

  /** Prints a heading. */
  void heading(String text) {
    terminal.heading(text);
  }

  /** Prints an expected state that has been reached. */
  void success(String text) {
    terminal.success(text);
  }

  /** Starts a part of the timeline. Its times count from now. */
  void begin(String cause) {
    timeline.append(cause).append('\n');
    start = clock.instant();
  }

  /** The recorded timeline, with one line for each event. */
  String timeline() {
    return timeline.toString();
  }

  /**
   * Waits for an expected state.
   *
   * @throws CommandException after four minutes
   */
  void until(String what, Supplier<Observation> observe) {
    watcher.until(what, LIMIT, observe);
  }

  /** As {@link #until(String, Supplier)}. Also adds a note to the timeline. */
  void until(String what, String note, Supplier<Observation> observe) {
    watcher.until(what, LIMIT, observe);
    double seconds = Duration.between(start, clock.instant()).toMillis() / 1000.0;
    timeline.append(String.format(Locale.ROOT, "  +%6.1f s  %s%n", seconds, note));
  }

  /** Whether a group has this many instances in service, each with a ready, active node. */
  Observation settled(String group, int count) {
    Set<InstanceId> inService = cluster.inService(group);
    Set<InstanceId> ready = new HashSet<>();
    for (Node node : cluster.nodesOf(group)) {
      if (node.isReady() && node.availability() == Node.Availability.ACTIVE) {
        node.instance().ifPresent(ready::add);
      }
    }
    require(
        ready.containsAll(inService),
        "an instance of " + group + " is in service, but its node is not ready");
    return Observation.of(
        inService.size() == count && inService.equals(ready),
        members(group) + "; ready and labelled nodes: " + ready.size());
  }

  Observation replicas(String service, int expected) {
    long running = cluster.runningCount(service);
    return Observation.of(running == expected, running + " of " + expected + " replicas");
  }

  Observation balanced(String service, int nodes, int each) {
    Collection<Long> spread = cluster.running(service).values();
    return Observation.of(
        cluster.isComplete(service)
            && spread.size() == nodes
            && spread.stream().allMatch(count -> count == each),
        spread(service));
  }

  Observation desired(String group, int expected) {
    int desired = cluster.group(group).desired();
    return Observation.of(desired == expected, "desired capacity " + desired);
  }

  /** Whether no node is down and every service has all its replicas. */
  Observation healthy() {
    long down = cluster.swarm().nodes().stream().filter(n -> n.state() == Node.State.DOWN).count();
    boolean complete = cluster.isComplete();
    return Observation.of(
        down == 0 && complete,
        down + " nodes down, " + (complete ? "all replicas run" : "replicas are missing"));
  }

  String members(String group) {
    List<String> states =
        cluster.group(group).members().stream().map(Group.Member::lifecycleState).toList();
    return group + " " + states;
  }

  String availability(String group) {
    List<String> words =
        cluster.nodesOf(group).stream()
            .map(node -> node.state().name() + "/" + node.availability().word())
            .toList();
    return group + " nodes " + words;
  }

  String spread(String service) {
    return "tasks of " + service + " on each node: " + cluster.running(service).values();
  }

  void awaitRaisedCapacity() {
    until("desired capacity raised", "desired capacity raised (web 1 → 2)", () -> desired(WEB, 2));
  }

  void awaitWorkerInService() {
    until(
        "the node is ready and labelled, the instance is in service",
        "in service (launch hook completed)",
        () -> settled(WEB, 2));
  }

  /**
   * Waits until Apiarist has removed one of two workers. Its tasks must run elsewhere before its
   * node is removed from the swarm, and the instance must be terminated last.
   *
   * @param before the instances that were in service
   */
  void awaitWorkerRemoval(Set<InstanceId> before, String service, int replicas) {
    until(
        "a node is chosen, and gets no new tasks",
        "node chosen",
        () ->
            Observation.of(
                cluster.nodesOf(WEB).size() < 2
                    || cluster.nodesOf(WEB).stream()
                        .anyMatch(node -> node.availability() != Node.Availability.ACTIVE),
                availability(WEB)));
    until(
        "desired capacity lowered",
        "tasks moved, desired capacity lowered (web 2 → 1)",
        () -> desired(WEB, 1));
    until(
        "its tasks run elsewhere, and it is removed from the swarm",
        "drained and removed from the swarm",
        () -> {
          boolean removed = cluster.nodesOf(WEB).size() == 1;
          require(
              !removed || cluster.runningCount(service) >= replicas,
              "the node was removed before all its tasks ran elsewhere");
          return Observation.of(removed, availability(WEB));
        });
    until(
        "its instance is terminated",
        "terminated",
        () -> Observation.of(cluster.group(WEB).members().size() == 1, members(WEB)));
    Set<InstanceId> terminated = new HashSet<>(before);
    terminated.removeAll(cluster.inService(WEB));
    for (InstanceId instance : terminated) {
      require(
          cluster
                  .subjects(DecisionKind.SCALE_DOWN, Outcome.DONE, "group")
                  .contains(Subject.of(instance))

              // Only the last decision of a termination says how long it took.
              && cluster
                  .subjects(DecisionKind.LEAVE, Outcome.DONE, "seconds")
                  .contains(Subject.of(instance)),
          instance + " was not chosen by Apiarist, or was terminated without a drain");
      success(instance + " was chosen by Apiarist, drained, removed from the swarm and terminated");
    }
  }
}
