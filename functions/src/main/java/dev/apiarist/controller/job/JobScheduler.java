package dev.apiarist.controller.job;

import static dev.apiarist.controller.job.JobRecord.JOB;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.load.CronLabel;
import dev.apiarist.cluster.port.EngineCompatibility;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.node.DataPinner;
import dev.apiarist.node.LocalDataRecorder;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.Guard;
import dev.apiarist.service.RegistryLoginRenewer;
import dev.apiarist.settings.Cron;
import dev.apiarist.store.Alarms;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Starts and ends the runs of scheduled jobs. A job that is not due costs no call. */
public record JobScheduler(
    JournalWriter journal, InstantSource clock, RegistryLoginRenewer logins, DataPinner pins) {
  /** The topic of the alarm that a job has from a failure until a run completes. */
  public static final String TOPIC = "job";

  public void run(ClusterState state, Guard guard) {
    List<Service> jobs =
        state.services().stream().filter(it -> CronLabel.read(it).isPresent()).toList();
    forgetOthers(state.memory(), jobs);
    RunLogReader logs = new RunLogReader(state, clock);
    Map<Subject, String> failures = new HashMap<>();
    for (Service job : jobs) {
      guard.run(Subject.of(job), () -> run(state, job, logs));
      recordOf(state, job).failure().ifPresent(it -> failures.put(Subject.of(job), it));
    }
    alarms(state).report(TOPIC, failures);
  }

  private static void forgetOthers(ControllerMemory memory, List<Service> jobs) {
    Set<String> ids = jobs.stream().map(it -> it.id().value()).collect(Collectors.toSet());
    for (String id : memory.subjects(JOB)) {
      if (!ids.contains(id)) {
        RunLog.forget(memory, new ServiceId(id));
        memory.forget(JOB, id);
      }
    }
  }

  private void run(ClusterState state, Service seen, RunLogReader logs) {
    JobRecord record = recordOf(state, seen);
    if (JobStep.isIdle(seen, CronLabel.read(seen).orElseThrow(), record, clock.instant())) {
      return;
    }
    // A change between this read and the start costs the run, so the read must be fresh.
    Service service = state.refresh(seen);
    Cron cron = CronLabel.read(service).orElse(null);
    if (cron == null) {
      return;
    }
    JobTasks tasks = JobTasks.read(state, service, record.run(), clock.instant());
    new LocalDataRecorder(state, clock.instant()).recordRun(service, tasks.present());
    Optional<String> obstacle = EngineCompatibility.whyNoEdits(state.nodes());
    Function<Service, JobStep.Result> decide =
        it -> JobStep.decide(it, cron, record, tasks, obstacle, clock.instant());
    if (tasks.hasAbandoned() && decide.apply(service).action() == JobStep.Action.START) {
      service = freeSlot(state, service);
    }
    JobStep.Result step = decide.apply(service);
    step.failed().ifPresent(it -> logs.read(it, tasks.newest()).store(state.memory(), seen.id()));
    recordEntries(state, Subject.of(service), step.entries());
    // Last, because scaling to 0 deletes the task, and with it the log and the trace of its volume.
    apply(state, service, step);
  }

  /**
   * A task without restarts keeps its slot until an update replaces it (moby/swarmkit {@code
   * manager/orchestrator/restart/restart.go}: {@code UpdatableTasksInSlot}).
   */
  private static Service freeSlot(ClusterState state, Service job) {
    state.swarm().forceUpdate(job.id());
    return state.refresh(job);
  }

  private void recordEntries(ClusterState state, Subject job, List<JobStep.Entry> entries) {
    Map<String, String> inputs =
        alarms(state).isAnnounced(TOPIC, job) ? Map.of(Alarms.DURING, TOPIC) : Map.of();
    entries.forEach(it -> journal.recordOnce(job, it.outcome(), it.reason(), inputs));
  }

  private Alarms alarms(ClusterState state) {
    return new Alarms(journal.shared(), state.memory(), clock.instant());
  }

  private static JobRecord recordOf(ClusterState state, Service job) {
    return state.memory().get(JOB, job.id().value()).orElse(JobRecord.NONE);
  }

  private void apply(ClusterState state, Service service, JobStep.Result step) {
    String id = service.id().value();
    if (step.action() == JobStep.Action.START
        && (pins.pinBeforeRun(state, service) || logins.renewBeforeRun(state.swarm(), service))) {
      // The pin or the renewal has changed the service, so the next pass starts the run.
      state.memory().put(JOB, id, step.record().unstarted());
    } else {
      state.memory().put(JOB, id, step.record());
      if (!carryOut(state.swarm(), service, step.action())
          && step.action() == JobStep.Action.START) {
        state.memory().put(JOB, id, step.record().unstarted());
      }
    }
    if (step.action() != JobStep.Action.NONE) {
      state
          .inProgress()
          .put(service.name(), "a run begins or ends: " + step.record().run().report());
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
