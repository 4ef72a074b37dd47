package dev.apiarist.controller.ingress;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.PortRange;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.port.LoadBalancer;
import dev.apiarist.cluster.port.LoadBalancer.TargetGroup;
import dev.apiarist.node.NodeLifecyclePolicy;
import dev.apiarist.node.SpotInterruptionHandler;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.PendingLifecycleAction;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Registers nodes with the load balancer, and deregisters them before they are drained.
 *
 * <ul>
 *   <li>If a service publishes a port in host mode, the targets are the nodes with its tasks.
 *   <li>Otherwise the targets are the nodes of one group that accept tasks: each of them forwards
 *       to every service. They are registered in advance, because AWS needs minutes for a new
 *       target.
 *   <li>A port keeps its last healthy target as long as another one can follow.
 *   <li>A port that fails does not stop the others, unless the load balancer's API fails.
 * </ul>
 */
public final class TargetReconciler {
  /** EC2 interrupts two minutes after the warning, which leaves 30 seconds to drain. */
  private static final Duration SPOT_TIMEOUT = Duration.ofSeconds(75);

  private static final String CONNECTED =
      "the load balancer may still send connections to its node";

  /** When an instance was last deregistered from the load balancer. */
  private static final Kind<Instant> DEREGISTERED = Kind.since("DEREGISTERED", Duration.ofHours(1));

  private final InstantSource clock;
  private final Ingress ingress;
  private final JournalWriter journalWriter;

  /** How long a leaving node waits for a replacement, and then for its connections to end. */
  private final Duration timeout;

  /** The versions of all nodes and services when the targets were last compared. */
  private List<Long> comparedVersions = List.of();

  /**
   * A load balancer and its settings.
   *
   * @param group the short name of the group whose nodes are registered in advance
   * @param deregistrationWait how long new connections can arrive after a deregistration
   * @param publish the ports that services may open; empty if they may open none
   * @param hasCertificate whether it terminates TLS on port 443
   */
  public record Ingress(
      LoadBalancer loadBalancer,
      String group,
      Duration deregistrationWait,
      Optional<PortRange> publish,
      boolean hasCertificate) {}

  /** A port of the load balancer, with a receiver of what is done to its targets. */
  private record Port(
      TargetGroup group, Map<InstanceId, String> targets, Consumer<Change> changes) {
    Set<InstanceId> registered() {
      return targets(state -> !state.equals("draining"));
    }

    Set<InstanceId> healthy() {
      return targets("healthy"::equals);
    }

    private Set<InstanceId> targets(Predicate<String> state) {
      return targets.keySet().stream()
          .filter(target -> state.test(targets.getOrDefault(target, "")))
          .collect(Collectors.toCollection(HashSet::new));
    }
  }

  /** A change of targets. Equal changes of several ports share an entry in the journal. */
  private record Change(Outcome outcome, String reason, Set<Subject> concerns) {
    static Change of(Outcome outcome, String what, Collection<InstanceId> instances, String why) {
      String names =
          instances.stream().map(InstanceId::value).sorted().collect(Collectors.joining(", "));
      return new Change(
          outcome,
          "the load balancer is " + what + " " + names + ": " + why,
          instances.stream().map(Subject::of).collect(Collectors.toSet()));
    }

    Change concerning(List<Service> services) {
      Set<Subject> all = new HashSet<>(concerns);
      services.forEach(it -> all.add(Subject.of(it)));
      return new Change(outcome, reason, all);
    }
  }

  public TargetReconciler(
      JournalWriter.Factory journals,
      InstantSource clock,
      NodeLifecyclePolicy policy,
      Ingress ingress) {
    this.clock = clock;
    this.ingress = ingress;
    this.journalWriter = journals.writer(DecisionKind.INGRESS);
    this.timeout = policy.drainTimeout().dividedBy(3);
  }

  /** Stores which terminating workers cannot be drained yet. It needs no manager. */
  public void deregisterTerminating(ClusterState state) {
    deregister(state, Set.of());
  }

  /** The same for removals. They have no timeout, so the last healthy target always stays. */
  public void deregisterRemovals(ClusterState state) {
    Set<InstanceId> removed =
        state.nodes().stream()
            .filter(
                node ->
                    Removal.of(node).filter(it -> it.step() == Removal.Step.DEREGISTER).isPresent())
            .flatMap(node -> node.instance().stream())
            .collect(Collectors.toSet());
    if (!removed.isEmpty()) {
      deregister(state, removed);
    }
  }

  private void deregister(ClusterState state, Set<InstanceId> removed) {
    Map<InstanceId, String> obstacles = state.connected();
    Set<InstanceId> workers = new HashSet<>(removed);
    Set<InstanceId> replaceable = new HashSet<>(removed);
    removed.forEach(instance -> obstacles.put(instance, CONNECTED));
    for (PendingLifecycleAction action : state.pendingActions()) {
      if (action.isLaunch() || action.isManager()) {
        continue;
      }
      InstanceId instance = action.instance();
      workers.add(instance);
      boolean interrupted = SpotInterruptionHandler.isInterrupted(state, instance.value());
      Duration age = action.age(clock.instant());
      if (!interrupted && action.group().desired() > 0 && age.compareTo(timeout) < 0) {
        replaceable.add(instance);
      }
      if (interrupted
          ? !state
              .memory()
              .hasLasted(SPOT_TIMEOUT, SpotInterruptionHandler.SPOT_INTERRUPTION, instance.value())
          : age.compareTo(timeout.multipliedBy(2)) < 0) {
        obstacles.put(instance, CONNECTED);
      }
    }
    if (workers.isEmpty()) {
      return;
    }
    Set<InstanceId> connected = new HashSet<>();
    Set<InstanceId> forwarding = new HashSet<>();
    boolean complete =
        forEachPort(
            port -> {
              Set<InstanceId> targets = new HashSet<>(port.targets().keySet());
              Set<InstanceId> surplus = port.registered();
              if (!surplus.isEmpty() && workers.containsAll(surplus)) {
                if (!state.readsTasks()) {
                  return;
                }
                // Only the drain moves the port's tasks to another node. Until then it stays.
                Optional<InstanceId> only = onlyHost(state, port.group());
                only.ifPresent(surplus::remove);
                only.ifPresent(targets::remove);
              }
              connected.addAll(targets);
              // A former host of the port may be in any group. Now the routing mesh answers there.
              if (state.readsTasks() && hostServices(state, port.group()).isEmpty()) {
                workers.stream()
                    .filter(it -> targets.contains(it) || isRecent(state, it))
                    .forEach(forwarding::add);
              }
              // If the time of a deregistration was lost, the wait starts again.
              workers.stream()
                  .filter(
                      it ->
                          (removed.contains(it) && canAnswer(state, it))
                              || (!port.targets().containsKey(it) && wasTarget(state, port, it)))
                  .forEach(it -> state.memory().age(DEREGISTERED, it.value()));
              surplus.retainAll(workers);
              deregister(
                      state,
                      port,
                      surplus,
                      replaceable,
                      removed.isEmpty() ? "the instances terminate" : "the nodes leave")
                  .ifPresent(
                      last ->
                          obstacles.replace(
                              last,
                              "port " + port.group().name() + " has no other healthy target"));
            });
    if (state.readsTasks()) {
      obstacles
          .keySet()
          .removeIf(
              instance ->
                  (complete && !connected.contains(instance) && !isRecent(state, instance))
                      || !(forwarding.contains(instance) || canAnswer(state, instance)));
    }
  }

  /** Whether a node answers a port. One that is drained has had its wait. */
  private boolean wasTarget(ClusterState state, Port port, InstanceId instance) {
    Optional<Node> node =
        state
            .nodeOf(instance)
            .filter(it -> state.readsTasks() && it.availability() != Node.Availability.DRAIN);
    if (node.isEmpty()) {
      return false;
    }
    List<Service> services = hostServices(state, port.group());
    return services.isEmpty()
        ? ingress.group().equals(node.get().nodeLabels().get(LabelKeys.GROUP))
        : desiredTasks(state, services).stream()
            .anyMatch(it -> it.node().equals(node.map(Node::id)));
  }

  /** Returns the instance that runs all tasks behind a port in host mode, if it is only one. */
  private static Optional<InstanceId> onlyHost(ClusterState state, TargetGroup group) {
    List<Service> services = hostServices(state, group);
    Set<Optional<NodeId>> nodes =
        desiredTasks(state, services).stream().map(Task::node).collect(Collectors.toSet());
    return nodes.size() == 1 && services.stream().noneMatch(Service::isGlobal)
        ? nodes.iterator().next().flatMap(state::node).flatMap(Node::instance)
        : Optional.empty();
  }

  private static List<Service> hostServices(ClusterState state, TargetGroup group) {
    return state.services().stream()
        .filter(service -> !Collections.disjoint(service.hostPorts(), group.ports()))
        .toList();
  }

  private static List<Task> desiredTasks(ClusterState state, List<Service> services) {
    return services.stream()
        .flatMap(service -> state.tasksOf(service).stream())
        .filter(Task::isDesired)
        .toList();
  }

  /** Whether new connections can arrive although the instance is deregistered. */
  private boolean isRecent(ClusterState state, InstanceId instance) {
    return state.memory().has(DEREGISTERED, instance.value())
        && !state.memory().hasLasted(ingress.deregistrationWait(), DEREGISTERED, instance.value());
  }

  /** Whether the node is in the ingress group or has tasks in host mode. */
  private boolean canAnswer(ClusterState state, InstanceId instance) {
    Optional<Node> node = state.nodeOf(instance);
    return node.filter(it -> ingress.group().equals(it.nodeLabels().get(LabelKeys.GROUP)))
            .isPresent()
        || state.tasks().stream()
            .filter(task -> task.isDesired() && task.node().equals(node.map(Node::id)))
            .anyMatch(task -> !task.revision().template().hostPorts().isEmpty());
  }

  /** Compares the targets when a node or a service has changed, and once a minute. */
  public void reconcile(ClusterState state) {
    List<Long> versions =
        Stream.concat(
                state.nodes().stream().map(Node::version),
                state.services().stream().map(Service::version))
            .toList();
    if (!state.isMinuteOver() && versions.equals(comparedVersions)) {
      return;
    }
    comparedVersions = versions;
    Workers workers = workers(state);
    forEachPort(port -> reconcile(state, port, workers));
  }

  /**
   * The workers as targets.
   *
   * @param ingress those of the ingress group that accept tasks
   * @param undecided the instances that leave or whose node is not Ready. They stay as they are:
   *     the load balancer checks their health itself, and to register them again takes minutes
   */
  private record Workers(
      Map<NodeId, InstanceId> ready, Set<InstanceId> ingress, Set<InstanceId> undecided) {}

  private Workers workers(ClusterState state) {
    Workers workers = new Workers(new HashMap<>(), new HashSet<>(), new HashSet<>());
    for (Group group : state.groups()) {
      for (Group.Member member : group.members()) {
        Optional<Node> node = state.nodeOf(member.instance()).filter(Node::isReady);
        Optional<Removal> removal = node.flatMap(Removal::active);
        if (node.isEmpty()
            || member.isTerminating()
            || removal.filter(it -> it.hasReached(Removal.Step.DEREGISTER)).isPresent()) {
          workers.undecided.add(member.instance());
        } else if (group.role() == Node.Role.WORKER) {
          workers.ready.put(node.get().id(), member.instance());
          // A paused node stays a target for as long as it can: to register it again takes minutes.
          Node.Availability availability =
              removal.map(Removal::availability).orElse(node.get().availability());
          if (group.pool().equals(ingress.group()) && availability == Node.Availability.ACTIVE) {
            workers.ingress.add(member.instance());
          }
        }
      }
    }
    return workers;
  }

  private void reconcile(ClusterState state, Port listed, Workers workers) {
    List<Service> services = hostServices(state, listed.group());
    Port port =
        new Port(
            listed.group(),
            listed.targets(),
            it -> listed.changes().accept(it.concerning(services)));
    List<Task> tasks = desiredTasks(state, services);
    Set<InstanceId> wanted =
        services.isEmpty()
            ? workers.ingress
            : tasks.stream()
                .flatMap(task -> task.node().map(workers.ready::get).stream())
                .collect(Collectors.toSet());
    String why =
        services.isEmpty()
            ? "the targets are the nodes of group " + ingress.group() + " that accept tasks"
            : "the targets are the nodes of "
                + services.stream().map(Service::name).sorted().collect(Collectors.joining(", "));
    // While a task waits for its port, its next node is unknown. Often it is the same one.
    if (tasks.stream().allMatch(task -> task.node().isPresent())) {
      Set<InstanceId> surplus = port.registered();
      surplus.removeAll(wanted);
      surplus.removeAll(workers.undecided);
      Optional<InstanceId> _ = deregister(state, port, surplus, surplus, why);
    }
    Set<InstanceId> missing = new HashSet<>(wanted);
    missing.removeAll(port.registered());
    if (!missing.isEmpty()) {
      ingress.loadBalancer().register(port.group(), missing);
      port.changes().accept(Change.of(Outcome.DONE, "registering", missing, why));
    }
  }

  /**
   * Deregisters instances from a port.
   *
   * @param replaceable those that stay while no other target is healthy
   * @return the instance that stays
   */
  private Optional<InstanceId> deregister(
      ClusterState state,
      Port port,
      Set<InstanceId> surplus,
      Set<InstanceId> replaceable,
      String why) {
    Set<InstanceId> healthy = port.healthy();
    boolean anyHealthy = !healthy.isEmpty();
    healthy.removeAll(surplus);
    Optional<InstanceId> last =
        healthy.isEmpty()
            ? port.healthy().stream().filter(replaceable::contains).findFirst()
            : Optional.empty();
    List<InstanceId> chosen =
        surplus.stream().filter(target -> !last.equals(Optional.of(target))).toList();
    if (!chosen.isEmpty()) {
      // The wait starts when the call has ended. The first note is for a call that never returns.
      Runnable startWait =
          () -> chosen.forEach(it -> state.memory().put(DEREGISTERED, it.value(), clock.instant()));
      startWait.run();
      ingress.loadBalancer().deregister(port.group(), chosen);
      startWait.run();
      boolean forced = anyHealthy && healthy.isEmpty() && last.isEmpty();
      port.changes()
          .accept(Change.of(forced ? Outcome.FORCED : Outcome.DONE, "deregistering", chosen, why));
    }
    return last;
  }

  private boolean forEachPort(Consumer<Port> step) {
    LoadBalancer loadBalancer = ingress.loadBalancer();
    Map<Change, List<String>> changes = new LinkedHashMap<>();
    boolean succeeded = true;
    try {
      for (TargetGroup group : loadBalancer.targetGroups()) {
        try {
          step.accept(
              new Port(
                  group,
                  loadBalancer.targets(group),
                  change ->
                      changes.computeIfAbsent(change, _ -> new ArrayList<>()).add(group.name())));
        } catch (DependencyException failed) {
          succeeded = false;
          if (failed.code().managersUnreachable()) {
            continue; // The controller reports this itself.
          }
          String why = failed.reasonForOneSubject();
          journalWriter.recordOnce(Subject.other(group.name()), Outcome.FAILED, why, Map.of());
        }
      }
    } catch (DependencyException failed) {
      succeeded = false;
      journalWriter.recordOnce(
          Subject.other("load balancer"), Outcome.FAILED, failed.reason(), Map.of());
    }
    changes.forEach(
        (change, ports) ->
            journalWriter
                .concerning(change.concerns().stream())
                .record(
                    Subject.other(String.join(", ", ports)),
                    change.outcome(),
                    change.reason(),
                    Map.of()));
    return succeeded;
  }
}
