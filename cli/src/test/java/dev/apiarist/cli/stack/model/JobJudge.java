package dev.apiarist.cli.stack.model;

import static java.util.Objects.requireNonNull;

import dev.apiarist.cli.stack.fake.Containers;
import dev.apiarist.cli.stack.fake.Containers.Event;
import dev.apiarist.cli.stack.fake.ServiceLine;
import dev.apiarist.cluster.Task;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

/** Judges when jobs and migrations have run. */
record JobJudge(Outcome run, Memory memory, Verdicts verdicts) {
  private static final String MIGRATION = "migrate";
  private static final String SEED = "seed";

  /**
   * @param afterElection lets the swarm elect a leader, and returns what containers then do
   */
  void judge(Supplier<List<Event>> afterElection) {
    run.events().stream()
        .filter(this::endsARun)
        .forEach(
            it ->
                verdicts.require(
                    Property.NO_RUNNING_JOB_IS_STOPPED, it.program().service(), !it.isStop()));
    if (run.before().containsKey(SEED)) {
      verdicts.require(
          Property.A_FINISHED_JOB_DOES_NOT_RUN_AGAIN,
          SEED,
          run.newEvents(SEED).findAny().isEmpty());
    }
    if (run.wanted().containsKey(MIGRATION)) {
      judgeMigration();
    }
    if (run.hasFailedWithRollback()) {
      judgeFailedJobs(afterElection);
    }
  }

  private boolean endsARun(Event event) {
    String name = event.program().service();
    return event.task().state() == Task.State.RUNNING
        && (isKnownJob(name) || Role.of(name) == Role.NIGHTLY);
  }

  private void judgeMigration() {
    Instant migrated =
        run.newEvents(MIGRATION)
            .filter(it -> it.state() == Task.State.COMPLETE)
            .map(Event::time)
            .findFirst()
            .orElse(Instant.MAX);
    for (String name : run.wanted().keySet()) {
      if (Role.of(name).isServer()
          && Role.of(name) != Role.DB
          && !run.was(name, it -> it.has(requireNonNull(run.wanted().get(name))))) {
        verdicts.require(
            Property.SERVERS_CHANGE_ONLY_AFTER_THE_MIGRATION,
            name,
            run.eventsOfNewVersion(name).noneMatch(it -> it.task().created().isBefore(migrated)));
      }
    }
  }

  private void judgeFailedJobs(Supplier<List<Event>> afterElection) {
    List<Containers.Program> failed =
        run.wanted().keySet().stream()
            .filter(this::isKnownJob)
            .filter(it -> !couldNotBeRemoved(it))
            .flatMap(run::eventsOfNewVersion)
            .filter(it -> it.state() == Task.State.FAILED && !it.time().isAfter(run.end()))
            .map(Event::program)
            .distinct()
            .toList();
    List<Event> later = failed.isEmpty() ? List.of() : afterElection.get();
    for (Containers.Program job : failed) {
      verdicts.require(
          Property.A_FAILED_JOB_DOES_NOT_RUN_AGAIN,
          job.service(),
          later.stream()
                  .noneMatch(
                      it ->
                          it.time().isAfter(run.end()) && it.isStart() && it.program().equals(job))
              && !run.is(
                  job.service(), it -> it.role() == Role.REPEATER && it.program().equals(job)));
    }
  }

  /** Where the file leaves the kind open, only an earlier release shows that it is a job. */
  private boolean isKnownJob(String name) {
    return Role.of(name).isJob() && (Role.of(name) != Role.SETUP || memory.hasJustPassed(name));
  }

  private boolean couldNotBeRemoved(String name) {
    return (run.wasDisturbed() || run.command().has("--timeout"))
        && run.says("To prevent that: docker service rm " + ServiceLine.PREFIX + name);
  }
}
