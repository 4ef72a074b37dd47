package dev.apiarist.controller.job;

import static dev.apiarist.controller.job.JobRecord.JOB;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.port.EngineCompatibility;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.Guard;
import dev.apiarist.pass.LongJobs;
import dev.apiarist.service.RegistryLoginRenewer;
import dev.apiarist.settings.Cron;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Starts and ends the runs of scheduled jobs. A job that is not due costs no call. */
public record JobScheduler(
    JournalWriter journal, InstantSource clock, RegistryLoginRenewer logins) {
  public void run(ClusterState state, Guard guard) {
    List<Service> jobs =
        state.services().stream().filter(it -> CronLabel.read(it).isPresent()).toList();
    Set<String> ids = jobs.stream().map(it -> it.id().value()).collect(Collectors.toSet());
    state.memory().retain(JOB, ids::contains);
    jobs.forEach(job -> guard.run(Subject.of(job), () -> run(state, job)));
  }

  private void run(ClusterState state, Service seen) {
    String id = seen.id().value();
    JobRecord record = state.memory().get(JOB, id).orElse(JobRecord.NONE);
    if (JobStep.isIdle(seen, CronLabel.read(seen).orElseThrow(), record, clock.instant())) {
      return;
    }
    // A change between this read and the start costs the run, so the read must be fresh.
    Service service = state.refresh(seen);
    Cron cron = CronLabel.read(service).orElse(null);
    if (cron == null) {
      return;
    }
    List<Task> deleted = state.tasksOf(service).stream().filter(LongJobs::isDeleted).toList();
    JobStep.Result step =
        JobStep.decide(
            service,
            cron,
            record,
            Stream.concat(state.swarm().tasksOf(service.id()).stream(), deleted.stream()).toList(),
            EngineCompatibility.whyNoEdits(state.nodes()),
            clock.instant());
    step.entries()
        .forEach(
            it -> journal.recordOnce(Subject.of(service), it.outcome(), it.reason(), Map.of()));
    if (step.action() == JobStep.Action.START && logins.renewBeforeRun(state.swarm(), service)) {
      // The renewal has changed the service, so the next pass starts the run.
      state.memory().put(JOB, id, step.record().unstarted());
    } else {
      state.memory().put(JOB, id, step.record());
      if (!carryOut(state.swarm(), service, step.action())
          && step.action() == JobStep.Action.START) {
        state.memory().put(JOB, id, step.record().unstarted());
      }
    }
    if (step.action() != JobStep.Action.NONE) {
      state.inProgress().put(service.name(), "a run begins or ends: " + step.record().lastRun());
    }
  }

  /** Returns whether it has sent a change of the replicas, which Swarm may have refused. */
  private static boolean carryOut(SwarmClient swarm, Service seen, JobStep.Action action) {
    AtomicBoolean isSent = new AtomicBoolean();
    if (action == JobStep.Action.CLEAR && seen.replicas().orElse(0) == 0) {
      swarm.removeSurplusTasks(seen);
    } else if (action == JobStep.Action.START || action == JobStep.Action.CLEAR) {
      swarm.changeReplicas(
          seen.id().value(),
          now -> {
            if (now.version() != seen.version()) {
              return OptionalInt.empty();
            }
            isSent.set(true);
            return OptionalInt.of(action == JobStep.Action.START ? 1 : 0);
          });
    }
    return isSent.get();
  }
}
