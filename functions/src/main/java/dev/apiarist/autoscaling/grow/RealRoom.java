package dev.apiarist.autoscaling.grow;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.scheduler.Constraint;
import dev.apiarist.settings.UsePolicy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The CPU that the present nodes can really give to a service, whatever its tasks reserve. More
 * replicas add no load: they share what the service uses now.
 */
public final class RealRoom {
  private static final double HOT = UsePolicy.HOT_PERCENT / 100.0;

  private final Service service;
  private final List<Node> nodes;
  private final Usage usage;
  private final Map<NodeId, List<Task>> tasks = new HashMap<>();

  /** {@code tasks} are those of the service. */
  public RealRoom(Service service, List<Task> tasks, List<Node> nodes, Usage usage) {
    this.service = service;
    this.nodes = nodes;
    this.usage = usage;
    for (Task task : tasks) {
      if (task.holdsResources() && task.isActive()) {
        this.tasks.computeIfAbsent(task.node().orElseThrow(), _ -> new ArrayList<>()).add(task);
      }
    }
  }

  /** Returns what all tasks of the service use together. */
  public long usedMilliCpus() {
    return tasks.values().stream().mapToLong(this::milliCpus).sum();
  }

  /** Returns what one task will use when the service has these replicas. */
  public long milliCpusOfOne(int replicas) {
    return Math.max(1, usedMilliCpus() / replicas);
  }

  /** Returns how many more tasks fit without making a node hot, once it has these replicas. */
  public long moreTasks(int replicas) {
    long each = milliCpusOfOne(replicas);
    return nodes.stream()
        .filter(it -> it.isSchedulable() && Constraint.areMet(it, service.constraints()))
        .mapToLong(node -> moreTasks(node, each))
        .sum();
  }

  /** A hot node hides how much its tasks need. A node without a report counts as empty. */
  private long moreTasks(Node node, long each) {
    if (usage.exceeds(node, HOT)) {
      return 0;
    }
    List<Task> own = tasks.getOrDefault(node.id(), List.of());
    long others =
        usage.of(node.id()).map(it -> it.current().milliCpus() - milliCpus(own)).orElse(0L);
    long free = (long) (HOT * node.resources().milliCpus()) - others;
    return Math.max(0, free / each - own.size());
  }

  private long milliCpus(List<Task> some) {
    return some.stream()
        .flatMap(it -> usage.of(it).stream())
        .mapToLong(it -> it.current().milliCpus())
        .sum();
  }
}
