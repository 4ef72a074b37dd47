package dev.apiarist.autoscaling.plan;

import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.settings.UsePolicy;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Counts the tasks whose need is unknown: their service lacks a reservation, and has not been
 * measured for an hour. Tasks of global services are left out, as they never move.
 *
 * @param tasks all tasks that run or should run
 * @param nothing how many of them reserve neither CPU nor memory
 * @param partly how many of them reserve only one of the two
 * @param services the services of both kinds, those with the most such tasks first
 * @param withData the names of those that keep files on their nodes
 * @param isMeasuring whether all of these services are being measured
 * @param policy says how long that takes
 */
public record UnreservedTasks(
    int tasks,
    int nothing,
    int partly,
    List<ServiceId> services,
    List<String> withData,
    boolean isMeasuring,
    UsePolicy policy) {
  public static UnreservedTasks of(SwarmState swarm, Usage usage, UsePolicy policy) {
    Set<ServiceId> replicated =
        swarm.services().stream()
            .filter(service -> !service.isGlobal())
            .map(Service::id)
            .collect(Collectors.toSet());
    int tasks = 0;
    int nothing = 0;
    int partly = 0;
    Map<ServiceId, Integer> counts = new HashMap<>();
    for (Task task : swarm.tasks()) {
      if (task.isActive() && !task.hasEnded() && replicated.contains(task.service())) {
        Resources reserved = task.reservation();
        int missing = (reserved.nanoCpus() == 0 ? 1 : 0) + (reserved.memoryBytes() == 0 ? 1 : 0);
        missing = usage.isMeasured(task.service()) ? 0 : missing;
        tasks++;
        nothing += missing == 2 ? 1 : 0;
        partly += missing == 1 ? 1 : 0;
        if (missing > 0) {
          counts.merge(task.service(), 1, Integer::sum);
        }
      }
    }
    Comparator<ServiceId> mostFirst =
        Comparator.<ServiceId>comparingInt(it -> -counts.getOrDefault(it, 0))
            .thenComparing(ServiceId::value);
    List<String> withData =
        swarm.services().stream()
            .filter(it -> counts.containsKey(it.id()) && it.keepsFiles())
            .filter(it -> DataPin.byAnyone(it).isEmpty())
            .map(Service::name)
            .sorted()
            .toList();
    return new UnreservedTasks(
        tasks,
        nothing,
        partly,
        counts.keySet().stream().sorted(mostFirst).toList(),
        withData,
        swarm.services().stream()
            .filter(it -> counts.containsKey(it.id()))
            .allMatch(it -> isBeingMeasured(it, usage)),
        policy);
  }

  /** Whether waiting helps. A repeating job may need weeks for an hour. */
  public static boolean isBeingMeasured(Service service, Usage usage) {
    return usage.peak(service.id()).isPresent() && !service.mayRepeat();
  }

  /** An update replaces the tasks, and Swarm may put the new ones on other nodes. */
  public String action() {
    if (isMeasuring) {
      return "wait until they have been measured for " + policy.timeToSettle();
    }
    return "set cpus and memory in deploy.resources.reservations. Tasks then restart"
        + (withData.isEmpty()
            ? ""
            : ", so first pin these services to the nodes with their data: "
                + String.join(", ", withData));
  }

  /** Such as {@code 61 of 67 tasks reserve nothing, so …}. */
  public String text() {
    String partial = " only CPU or only memory";
    String counts =
        nothing == 0
            ? share(partly) + partial
            : share(nothing) + " nothing" + (partly == 0 ? "" : " and " + partly + partial);
    return counts
        + (isMeasuring
            ? ", so Apiarist does not know yet what "
            : ", so Apiarist does not know what ")
        + (nothing + partly == 1 ? "it needs" : "they need");
  }

  private String share(int count) {
    return count
        + " of "
        + ResourceText.count(tasks, "task")
        + (count == 1 ? " reserves" : " reserve");
  }

  /** Whether a change moves such tasks. It then rests on an estimate, and promises no saving. */
  public boolean isAmong(List<CapacityPlan.TaskMove> moves) {
    return moves.stream().anyMatch(move -> services.contains(move.service()));
  }

  /** Whether every task is measured, or reserves CPU and memory. */
  public boolean isEmpty() {
    return services.isEmpty();
  }
}
