package dev.apiarist.controller.health;

import dev.apiarist.settings.Section;
import dev.apiarist.store.MetricLine;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Writes metrics to the log, where CloudWatch finds them. Each group and each service has its own
 * line, because a line has one value per dimension. The first services by name have metrics, and
 * each adds to the bill.
 *
 * @param isMeasured whether the group of this name has metrics
 */
public record EmbeddedMetrics(
    String namespace, Predicate<String> isMeasured, int maxServices, Consumer<String> log) {
  /** Reads the maximum number of services with metrics, from the section {@code metrics}. */
  public static int readMaxServices(Section section) {
    return section.integer("services", 20, 0, 500);
  }

  /** Reads from the section {@code metrics} whether groups without an alarm have metrics too. */
  public static boolean readAllGroups(Section section) {
    return section.isTrue("groups", true);
  }

  /** Returns how many services were left out, unless none is meant to have metrics. */
  public int publish(ClusterMetrics clusterMetrics, Instant at) {
    for (GroupMetrics group : clusterMetrics.groups()) {
      Map<String, Number> values = new LinkedHashMap<>();
      values.put("Nodes", group.nodes());
      values.put("NodesLaunching", group.launching());
      values.put("NodesTerminating", group.terminating());
      values.put("NodesDrained", group.drained());
      values.put("NodesDown", group.down());
      values.put("PendingTasks", group.pendingTasks());
      values.put("ReservedCpu", group.reservedCpu());
      values.put("ReservedMemory", group.reservedMemory());
      group.freeCpu().ifPresent(percent -> values.put("FreeCpu", percent));
      group.freeMemory().ifPresent(percent -> values.put("FreeMemory", percent));
      if (isMeasured.test(group.name())) {
        write("Group", group.name(), values, at);
      }
    }
    List<ClusterMetrics.ServiceMetrics> services = clusterMetrics.services();
    List<ClusterMetrics.ServiceMetrics> published =
        services.subList(0, Math.min(maxServices, services.size()));
    for (ClusterMetrics.ServiceMetrics service : published) {
      Map<String, Number> values = new LinkedHashMap<>();
      service.desired().ifPresent(desired -> values.put("DesiredTasks", desired));
      values.put("RunningTasks", service.running());
      write("Service", service.name(), values, at);
    }
    return maxServices == 0 ? 0 : services.size() - published.size();
  }

  /** Counts a completed pass of the controller. An alarm is raised when passes are missing. */
  public void publishPass(Instant at) {
    write("Function", "controller", Map.of("ControllerPasses", 1), at);
  }

  private void write(String dimension, String value, Map<String, Number> values, Instant at) {
    log.accept(MetricLine.of(namespace, Map.of(dimension, value), values, at));
  }
}
