package dev.apiarist.node;

import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingInt;
import static java.util.Objects.requireNonNull;

import dev.apiarist.autoscaling.CapacityPlanner;
import dev.apiarist.autoscaling.plan.CapacityPlan;
import dev.apiarist.autoscaling.stay.RemovalCheck;
import dev.apiarist.autoscaling.stay.RemovalPurpose;
import dev.apiarist.autoscaling.stay.RemovalRules;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.cluster.change.ScalingRestrictions;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.GroupName;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.settings.CapacitySettings.GroupPolicy;
import dev.apiarist.settings.CapacitySettings.ScaleDown;
import dev.apiarist.settings.UsePolicy;
import dev.apiarist.snapshot.ClusterSnapshot;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The order in which the instances of a group are removed by a scale-down. Among equal ones it
 * starts in the zone with the most, because Auto Scaling launches instances in a zone that has
 * fewer than the others.
 *
 * <ol>
 *   <li>Instances without a node that takes tasks.
 *   <li>Nodes whose tasks all fit elsewhere, according to the simulation of Swarm's scheduler.
 *   <li>The other nodes: first those that no pending task could use, then those with the fewest
 *       tasks.
 * </ol>
 *
 * @param instances without managers and without instances that are leaving or on standby
 * @param obstacle why the other nodes cannot be removed without leaving tasks pending
 */
public record RemovalOrder(List<Candidate> instances, Optional<String> obstacle) {
  /**
   * An instance that may be removed.
   *
   * @param node its node; empty when it has not joined
   * @param tasks the number of running tasks; 0 while the node is not Ready
   * @param fitting whether all of its tasks fit on other nodes
   */
  public record Candidate(Group.Member member, Optional<Node> node, long tasks, boolean fitting) {
    public InstanceId instance() {
      return member.instance();
    }

    String state() {
      return node.map(it -> it.state() + ", " + it.availability().word()).orElse("not joined");
    }

    private int readiness() {
      if (node.filter(it -> it.state() == Node.State.UNKNOWN).isPresent()) {
        return 3; // it may run many tasks
      }
      if (node.isEmpty() || !node.get().isReady()) {
        return 0;
      }
      return node.get().availability() == Node.Availability.ACTIVE ? 2 : 1;
    }
  }

  /**
   * The instances that leave, and a sentence for each that must stay or wait.
   *
   * @param concerns the first three that must stay, and the services that keep them
   */
  public record Choice(
      List<Candidate> chosen, List<String> blocked, List<String> waiting, List<Subject> concerns) {
    /** Returns why instances were left out, if the rules have kept any. */
    public Optional<String> whyFewer() {
      List<String> reasons = blocked.isEmpty() ? waiting : blocked;
      return reasons.isEmpty() ? Optional.empty() : Optional.of(ScaleDownJournal.join(reasons));
    }

    private void keep(Candidate candidate, String why, Stream<Subject> services) {
      blocked.add(candidate.instance() + " must stay: " + why);
      if (blocked.size() <= 3) {
        concerns.add(Subject.of(candidate.instance()));
        services.forEach(concerns::add);
      }
    }
  }

  /** Returns the order with some instances at its end. */
  RemovalOrder withLast(Predicate<Candidate> isLast) {
    return new RemovalOrder(instances.stream().sorted(comparing(isLast::test)).toList(), obstacle);
  }

  /** What a chooser asks of a candidate, beyond the {@link RemovalRules}. */
  public interface Chooser {
    /** Is asked while more instances are needed. One that it accepts is chosen. */
    boolean takes(Candidate candidate, RemovalCheck check);

    default Optional<String> whyStay(Candidate candidate) {
      return Optional.empty();
    }
  }

  /**
   * Chooses up to so many instances. Each is checked without those before it: two nodes that can
   * take each other's tasks cannot both leave.
   */
  public Choice choose(RemovalRules first, RemovalPurpose purpose, int count, Chooser chooser) {
    Choice choice =
        new Choice(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    RemovalRules rules = first;
    for (Candidate candidate : instances) {
      if (mayLeave(candidate, rules, purpose, chooser, choice)
          && choice.chosen.size() < count
          && chooser.takes(candidate, rules.check())) {
        choice.chosen.add(candidate);
        if (choice.chosen.size() < count && candidate.node().isPresent()) {
          rules = rules.after(candidate.node().get().id());
        }
      }
    }
    return choice;
  }

  /** Notes in the choice why a candidate must stay or wait. */
  private static boolean mayLeave(
      Candidate candidate,
      RemovalRules rules,
      RemovalPurpose purpose,
      Chooser chooser,
      Choice choice) {
    Optional<String> stay =
        rules
            .whyStay(candidate.instance(), candidate.node(), purpose)
            .or(() -> chooser.whyStay(candidate));
    if (stay.isPresent()) {
      Optional<ServiceId> service =
          candidate
              .node()
              .flatMap(it -> rules.whyStay(it, purpose))
              .flatMap(RemovalCheck.Blocker::service);
      choice.keep(candidate, stay.get(), Subject.of(rules.swarm().services(), service.stream()));
      return false;
    }
    Optional<String> wait =
        candidate.node().flatMap(node -> rules.whyWait(node, purpose).map(it -> it.describe(node)));
    wait.ifPresent(choice.waiting::add);
    return wait.isEmpty();
  }

  public static RemovalOrder of(
      String group,
      List<Group.Member> workers,
      SwarmState observed,
      Usage usage,
      UsePolicy use,
      int count,
      Instant now) {
    SwarmState swarm = observed.with(Node.Availability.ACTIVE, Node::isPausedForOthers);
    CapacityPlan plan =
        CapacityPlanner.planRequest(snapshot(group, workers, swarm, use, count, now).with(usage));
    Map<NodeId, Integer> fitting = new HashMap<>();
    plan.scaleDown().forEach(removal -> fitting.put(removal.node(), fitting.size()));
    Set<NodeId> forPendingTasks = CapacityPlanner.nodesForPendingTasks(swarm, now);
    Map<InstanceId, Node> nodes = new HashMap<>();
    for (Node node : swarm.nodes()) {
      node.instance()
          .ifPresent(
              it ->
                  nodes.merge(
                      it,
                      node,
                      BinaryOperator.maxBy(
                          comparing((Node each) -> each.isBoundTo(it))
                              .thenComparing(Node::isReady))));
    }
    Map<NodeId, Long> running =
        swarm.tasks().stream()
            .filter(Task::isRunning)
            .flatMap(it -> it.node().stream())
            .collect(Collectors.groupingBy(it -> it, Collectors.counting()));
    Map<String, Queue<Candidate>> zones = new HashMap<>();
    Comparator<Candidate> order =
        comparingInt(Candidate::readiness)
            .thenComparingInt(
                it ->
                    it.node()
                        .map(node -> fitting.getOrDefault(node.id(), fitting.size()))
                        .orElse(0))
            .thenComparing(
                it -> it.node().map(Node::id).filter(forPendingTasks::contains).isPresent())
            .thenComparingInt(it -> -requireNonNull(zones.get(it.member().zone())).size())
            .thenComparingLong(Candidate::tasks)
            .thenComparing(it -> it.instance().value());
    for (Group.Member member : workers) {
      Optional<Node> node = Optional.ofNullable(nodes.get(member.instance()));
      if (member.countsInDesiredCapacity()
          && node.map(it -> isWorker(it) && Removal.of(it).isEmpty()).orElse(true)) {
        zones
            .computeIfAbsent(member.zone(), _ -> new PriorityQueue<>(order))
            .add(candidate(member, node, running, fitting.keySet()));
      }
    }
    List<Candidate> ordered = new ArrayList<>();
    // The order within a zone never changes, so only the first of each zone is compared.
    while (!zones.isEmpty()) {
      ordered.add(Collections.min(zones.values(), comparing(Queue::element, order)).remove());
      zones.values().removeIf(Queue::isEmpty);
    }
    return new RemovalOrder(
        ordered,
        plan.rejections().stream()
            .filter(refused -> refused.about() == CapacityPlan.Rejection.About.SCALE_DOWN)
            .map(CapacityPlan.Rejection::why)
            .findFirst());
  }

  private static Candidate candidate(
      Group.Member member, Optional<Node> node, Map<NodeId, Long> running, Set<NodeId> fitting) {
    Optional<NodeId> ready = node.filter(Node::isReady).map(Node::id);
    long tasks = ready.map(running::get).orElse(0L);
    return new Candidate(
        member, node, tasks, tasks == 0 || ready.filter(fitting::contains).isPresent());
  }

  /**
   * Describes a scale-down of this group. Nodes that already leave are part of it. The limit on
   * removals is lifted, because the caller decides how many nodes to remove.
   */
  private static ClusterSnapshot snapshot(
      String group,
      List<Group.Member> workers,
      SwarmState swarm,
      UsePolicy use,
      int count,
      Instant now) {
    Set<InstanceId> counted =
        workers.stream()
            .filter(Group.Member::countsInDesiredCapacity)
            .map(Group.Member::instance)
            .collect(Collectors.toSet());
    List<Group.Member> members = new ArrayList<>();
    for (Node node : swarm.nodes()) {
      Optional<InstanceId> instance = node.instance();
      boolean isLeaving = node.availability() == Node.Availability.DRAIN || node.isBeingVacated();
      boolean isRemovable = node.isSchedulable() && instance.filter(counted::contains).isPresent();
      if (instance.isPresent() && isWorker(node) && (isLeaving || isRemovable)) {
        members.add(
            new Group.Member(
                instance.get(),
                isLeaving ? "Terminating:Wait" : "InService",
                "",
                true,
                Optional.empty(),
                Optional.of(node.id())));
      }
    }
    Group simulated =
        new Group(
            new GroupName(group),
            group,
            Node.Role.WORKER,
            0,
            members.size(),
            (int) members.stream().filter(Group.Member::isInService).count(),
            Map.of(),
            members,
            List.of(),
            Set.of(),
            List.of(),
            List.of(),
            Optional.empty(),
            "");
    GroupPolicy policy =
        new GroupPolicy(
            false,
            ScaleDown.ON,
            Optional.of(Duration.ZERO),
            count + members.size(),
            0,
            Optional.empty(),
            List.of());
    return new ClusterSnapshot(
        now,
        swarm,
        List.of(simulated),
        new CapacitySettings(policy, Map.of(), false, Duration.ZERO, use, false, false, false),
        ScalingRestrictions.NONE);
  }

  private static boolean isWorker(Node node) {
    return node.role() == Node.Role.WORKER && node.manager().isEmpty();
  }
}
