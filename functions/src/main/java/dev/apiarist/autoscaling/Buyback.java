package dev.apiarist.autoscaling;

import dev.apiarist.autoscaling.forecast.PlanningContext;
import dev.apiarist.autoscaling.plan.CapacityPlan;
import dev.apiarist.autoscaling.plan.CapacityPlan.CapacityIncrease;
import dev.apiarist.autoscaling.stay.RemovalPurpose;
import dev.apiarist.autoscaling.stay.ShrinkRules;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.load.CronLabel;
import dev.apiarist.scheduler.SimulationRuns;
import dev.apiarist.settings.Cron;
import dev.apiarist.snapshot.ClusterSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an alarm from removing a node that Apiarist would buy again. It plans the cluster as it
 * would be afterwards, so it knows every cause for which a plan buys: pending tasks, headroom, hot
 * nodes or a takeover.
 */
public final class Buyback {
  private final PlanningContext context;
  private final ClusterSnapshot snapshot;
  private final String pool;
  private final List<Task> runs;
  private @Nullable List<CapacityIncrease> anyway;

  /** Prepares the removal of a pool's nodes. */
  public Buyback(ClusterSnapshot snapshot, String pool) {
    this.snapshot = snapshot;
    this.pool = pool;
    this.runs = nextRuns(snapshot, snapshot.capacity().of(pool).consolidateAfter());
    this.context = new PlanningContext(snapshot, SimulationRuns.DEFAULT);
  }

  /**
   * Returns a pending task for each scheduled job that is due soon. Plans keep a node between such
   * runs too, because it is never unneeded for long enough.
   */
  private static List<Task> nextRuns(ClusterSnapshot snapshot, Duration within) {
    Instant now = snapshot.takenAt();
    Predicate<Cron> isDue =
        cron -> cron.after(now).limit(1).anyMatch(it -> !it.isAfter(now.plus(within)));
    return snapshot.swarm().services().stream()
        .filter(job -> !job.hasScheduledRun() && CronLabel.read(job).filter(isDue).isPresent())
        .map(job -> pendingRun(job, now))
        .toList();
  }

  private static Task pendingRun(Service job, Instant now) {
    Optional<Instant> created = Optional.of(now);
    return new Task(
        "next run of " + job.id(),
        1,
        job.currentRevision(),
        Optional.empty(),
        Optional.empty(),
        Task.State.PENDING,
        Task.State.RUNNING,
        "",
        List.of(),
        created,
        created,
        created);
  }

  /** Returns why an alarm may remove no node of the pool now, whichever it would choose. */
  public Optional<String> whyNotShrink() {
    return new ShrinkRules(context, RemovalPurpose.ALARM).whyNot(pool);
  }

  /** Returns why a plan would add more nodes without these instances than with them. */
  public Optional<String> after(Set<InstanceId> removed) {
    if (anyway == null) {
      anyway = purchases(Set.of());
    }
    List<CapacityIncrease> before = anyway;
    return purchases(removed).stream()
        .filter(it -> nodes(it) > nodesOf(it.group().shortName(), before))
        .findFirst()
        .map(it -> "a plan would buy another node: " + it.why());
  }

  private static int nodes(CapacityIncrease increase) {
    return increase.to() - increase.from();
  }

  private static int nodesOf(String group, List<CapacityIncrease> increases) {
    return increases.stream()
        .filter(it -> it.group().shortName().equals(group))
        .mapToInt(Buyback::nodes)
        .sum();
  }

  private List<CapacityIncrease> purchases(Set<InstanceId> removed) {
    CapacityPlan plan = CapacityPlanner.plan(without(removed), SimulationRuns.DEFAULT);
    return Stream.concat(plan.scaleUp().stream(), plan.relief().purchase().stream()).toList();
  }

  /** Returns the cluster after these instances, and those that are already leaving, have gone. */
  private ClusterSnapshot without(Set<InstanceId> removed) {
    Set<NodeId> nodes = new HashSet<>(context.leaving());
    Set<InstanceId> instances = new HashSet<>(removed);
    for (Node node : context.swarm.nodes()) {
      if (nodes.contains(node.id()) || node.instance().filter(removed::contains).isPresent()) {
        nodes.add(node.id());
        node.instance().ifPresent(instances::add);
      }
    }
    return new ClusterSnapshot(
        snapshot.takenAt(),
        withoutNodes(nodes, runs),
        snapshot.groups().stream().map(it -> it.without(instances)).toList(),
        snapshot.capacity(),
        snapshot.restrictions(),
        snapshot.usage());
  }

  private SwarmState withoutNodes(Set<NodeId> gone, List<Task> runs) {
    SwarmState swarm = context.observed;
    List<Task> tasks = new ArrayList<>(runs);
    for (Task task : swarm.tasks()) {
      if (task.node().filter(gone::contains).isEmpty()) {
        tasks.add(task);
      } else if (needsAnotherNode(task)) {
        tasks.add(task.asPending());
      }
    }
    return new SwarmState(
        swarm.nodes().stream().filter(it -> !gone.contains(it.id())).toList(),
        swarm.services(),
        tasks,
        swarm.volumes(),
        swarm.unreadable(),
        swarm.networks());
  }

  /** Whether a task must be placed again. The tasks of a surge have their successors already. */
  private boolean needsAnotherNode(Task task) {
    return task.isDesired()
        && context
            .service(task.service())
            .filter(it -> it.mode() == Service.Mode.REPLICATED && it.surge().isEmpty())
            .isPresent();
  }
}
