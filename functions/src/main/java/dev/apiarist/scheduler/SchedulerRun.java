package dev.apiarist.scheduler;

import dev.apiarist.scheduler.SimulationBase.PreassignedTask;
import dev.apiarist.scheduler.SimulationBase.TaskGroup;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * One simulation run. It repeats the scheduler's pass until no more tasks find a node.
 *
 * <p>Each pass first handles the tasks of global services and then one task group after another
 * (moby/swarmkit {@code manager/scheduler/scheduler.go}: {@code processPreassignedTasks}, {@code
 * tick}).
 */
final class SchedulerRun {
  private static final Comparator<TaskGroup> BY_RESERVATION =
      Comparator.<TaskGroup>comparingLong(group -> group.requirements().memoryBytes)
          .thenComparingLong(group -> group.requirements().nanoCpus);

  private final SimulationBase base;
  private final int run;
  private final SimulationState state;
  private final TaskGroupScheduler.Result[] groupResults;
  private final List<Optional<NoSuitableNodeMessage>> preassignedRefusals = new ArrayList<>();

  /**
   * @param groups the result of each task group
   * @param preassignedRefusals why each preassigned task was refused, if it was
   */
  record Result(
      List<TaskGroupScheduler.Result> groups,
      List<Optional<NoSuitableNodeMessage>> preassignedRefusals) {}

  SchedulerRun(SimulationBase base, SimulationRuns runs, int run) {
    this.base = base;
    this.run = runs.count() < 3 ? 0 : run;
    this.state = new SimulationState(base, runs.random(run));
    this.groupResults = new TaskGroupScheduler.Result[base.taskGroups.size()];
    Arrays.setAll(
        groupResults, group -> new TaskGroupScheduler.Result(new ArrayList<>(), Optional.empty()));
  }

  /**
   * @param repeatUntilStable whether to run one more pass for the messages that tasks finally keep;
   *     otherwise the messages are those of the first pass
   */
  Result run(boolean repeatUntilStable) {
    schedulePreassignedTasks();
    int[] groupOrder = groupOrder();
    boolean hasPlacedTasks = scheduleTaskGroups(groupOrder);
    if (!repeatUntilStable) {
      // Later passes only matter for tasks with cluster volumes. The first pass considers as many
      // nodes as there are tasks, so each of these nodes already has one.
      groupOrder =
          Arrays.stream(groupOrder)
              .filter(group -> !base.taskGroups.get(group).requirements().mounts.isEmpty())
              .toArray();
    }
    while (hasPlacedTasks) {
      hasPlacedTasks = scheduleTaskGroups(groupOrder);
    }
    for (int task = 0; task < preassignedRefusals.size(); task++) {
      if (preassignedRefusals.get(task).isPresent()) {
        preassignedRefusals.set(task, schedulePreassignedTask(base.preassignedTasks.get(task)));
      }
    }
    Result result = new Result(Arrays.asList(groupResults), preassignedRefusals);
    return base.needsAttachments ? AttachmentLimit.apply(base, result) : result;
  }

  /** Runs one pass over the unplaced tasks. Returns whether it placed any. */
  private boolean scheduleTaskGroups(int[] groupOrder) {
    boolean hasPlacedTasks = false;
    for (int index : groupOrder) {
      TaskGroup group = base.taskGroups.get(index);
      List<Integer> nodes = groupResults[index].nodes();
      int placedBefore = nodes.size();
      if (placedBefore < group.count()) {
        groupResults[index] = new TaskGroupScheduler(state, group, nodes).run();
        hasPlacedTasks |= nodes.size() > placedBefore;
      }
    }
    return hasPlacedTasks;
  }

  private int[] groupOrder() {
    int[] shuffled = state.shuffled(base.taskGroups.size());
    Comparator<Integer> bySize = Comparator.comparing(base.taskGroups::get, BY_RESERVATION);
    int[] order =
        switch (run) {
          case 1 -> sorted(shuffled, bySize);
          case 2 -> sorted(shuffled, bySize.reversed());
          default -> shuffled;
        };
    return sorted(order, Comparator.comparing(this::isHypothetical));
  }

  /** Such tasks do not exist yet, so they take no real task's room. */
  private boolean isHypothetical(int group) {
    return base.taskGroups.get(group).requirements().isHypothetical;
  }

  private static int[] sorted(int[] row, Comparator<Integer> by) {
    return Arrays.stream(row).boxed().sorted(by).mapToInt(Integer::intValue).toArray();
  }

  private void schedulePreassignedTasks() {
    base.preassignedTasks.forEach(task -> preassignedRefusals.add(Optional.empty()));
    for (int task : state.shuffled(base.preassignedTasks.size())) {
      preassignedRefusals.set(task, schedulePreassignedTask(base.preassignedTasks.get(task)));
    }
  }

  private Optional<NoSuitableNodeMessage> schedulePreassignedTask(PreassignedTask task) {
    IndexedRequirements requirements = task.requirements();
    Optional<NoSuitableNodeMessage> refusal =
        new FilterPipeline(state, requirements)
            .findRefusal(task.node())
            .map(NoSuitableNodeMessage::nodeRefused);
    if (refusal.isPresent()) {
      return refusal;
    }
    // Swarm does not record volumes of global services until its manager restarts. Use a copy to
    // check whether every mount has a volume.
    Optional<NoSuitableNodeMessage> missing =
        state
            .volumes
            .copy()
            .reserveAll(requirements.mounts, base.node(task.node()), task.node(), state.random)
            .map(NoSuitableNodeMessage::missingVolume);
    if (missing.isEmpty()) {
      state.placeTask(requirements, task.node());
    }
    return missing;
  }
}
