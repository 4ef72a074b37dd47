package dev.apiarist.cli.stack.plan;

import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.release.Release;
import dev.apiarist.cli.stack.watch.TaskTexts;
import dev.apiarist.cluster.Disposable;
import dev.apiarist.cluster.Ending;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.Workload;
import dev.apiarist.cluster.Workload.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Says why the older version of a service could harm data. */
record RollbackRisks(Situation situation, Release target) {
  Optional<String> of(Spec saved, LiveService live) {
    if (runsAgain(saved, live)) {
      return Optional.of(
          (kind(saved) == Kind.JOB ? "it is" : "it may be")
              + " a job, and its old version would run again"
              + TaskTexts.ifServer(live.service()));
    }
    // Left as it is, a scheduled job would run the rejected version on its data, unattended.
    boolean isAtRisk =
        hasData(saved, live)
            && !saved.service().isScheduled()
            && !SideBySide.canRun(live)
            && !hasOnlyRun(saved, live);
    return isAtRisk ? Optional.of("it has a writable volume") : Optional.empty();
  }

  /** The present label may declare a cache that the older version did not. */
  private static boolean hasData(Spec saved, LiveService live) {
    return !SideBySide.data(live.service()).isEmpty()
        || SideBySide.data(saved.service()).stream()
            .anyMatch(it -> !Disposable.covers(live.service(), it.target()));
  }

  /** Whether a skipped service goes on serving. One of an uncertain kind counts while it runs. */
  boolean keepsServing(Spec saved, LiveService live) {
    boolean isRunning = live.currentTasks().anyMatch(Task::isRunning);
    return switch (kind(saved)) {
      case SERVER, WORKER -> true;
      case SERVER_OR_JOB -> isRunning;
      case REPEATING_JOB -> isRunning && Workload.isKindUncertain(live.service());
      case JOB, SCHEDULED_JOB -> false;
    };
  }

  /** Whether a write of this version would start a run that nothing has asked for. */
  boolean runsAgain(Spec saved, LiveService live) {
    return switch (kind(saved)) {
      case JOB -> true;
      case SERVER_OR_JOB -> live.neededTasks() > 0;
      // Left as it is, it would repeat the failed run.
      case REPEATING_JOB -> live.currentTasks().noneMatch(Ending::hasFailed);
      case SERVER -> new Workload(saved.service(), live.tasksOf(saved)).mayBeFinishedJob();
      case WORKER, SCHEDULED_JOB -> false;
    };
  }

  Kind kind(Spec saved) {
    return situation.history().kindOf(saved, Optional.of(target), situation.state());
  }

  /** Whether the history proves that no newer version has touched the data, or is about to. */
  private static boolean hasOnlyRun(Spec saved, LiveService live) {
    if (!saved.changesTo(live.spec()).affectsContainers()) {
      return true;
    }
    List<Task> own = live.tasksOf(saved);
    List<Task> newer = new ArrayList<>();
    for (List<Task> slot : live.workload().slots()) {
      List<Task> later = slot.reversed().stream().takeWhile(it -> !own.contains(it)).toList();
      // Swarm keeps only the last few tasks of a slot.
      if (later.size() == slot.size()) {
        return false;
      }
      newer.addAll(later);
    }
    return cannotStart(newer);
  }

  /** Whether none of these tasks has got a container, and something keeps them from getting one. */
  static boolean cannotStart(List<Task> tasks) {
    return tasks.stream().allMatch(it -> it.container().isEmpty())
        && tasks.stream()
            .anyMatch(it -> it.state() == Task.State.REJECTED || it.hasNoSuitableNode());
  }
}
