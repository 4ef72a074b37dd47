package dev.apiarist.cli.stack.model;

import static java.util.Objects.requireNonNull;

import dev.apiarist.cli.stack.engine.Image;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.fake.Containers;
import dev.apiarist.cli.stack.fake.ServiceLine;
import dev.apiarist.cluster.Task;
import java.util.List;
import java.util.stream.Stream;

/** Judges what a deployment has done to the services of its file. */
record DeploymentJudge(Outcome run, Memory memory, Verdicts verdicts) {
  void judge(boolean hasKnownFault) {
    if (run.command().watches() && run.hasSucceeded()) {
      judgeSuccess();
    }
    if (hasKnownFault) {
      verdicts.require(
          Property.A_KNOWN_FAULT_CHANGES_NOTHING,
          "the stack",
          !run.hasSucceeded() && hasChangedNothing());
    } else if (isGoodRelease()) {
      judgeGoodRelease();
    } else if (isCalm() && names().anyMatch(this::hasCrashed)) {
      verdicts.require(
          Property.A_CRASH_FAILS_THE_RELEASE_IN_TIME,
          "the stack",
          run.says("the release has failed"));
    }
    if (run.command().has("--dry-run")) {
      verdicts.require(Property.A_DRY_RUN_CHANGES_NOTHING, "the stack", hasChangedNothing());
    }
    names().filter(this::isUnchanged).forEach(this::judgeUnchanged);
    if (!run.hasSucceeded()
        && (run.command().has("--no-rollback") || run.says("apiarist: timed out"))) {
      run.command().file().forEach(this::judgeLeftAsWritten);
    }
  }

  private void judgeSuccess() {
    Property property = Property.SUCCESS_MEANS_THAT_ALL_WORKS;
    run.wanted().keySet().forEach(it -> verdicts.require(property, it, works(it)));
    if (run.command().has("--check")) {
      verdicts.require(property, "the check", run.command().flags().contains("--check=true"));
    }
    if (run.command().has("--prune")) {
      verdicts.require(
          property, "pruning", run.wanted().keySet().containsAll(run.after().keySet()));
    }
  }

  private boolean works(String name) {
    if (Role.of(name) == Role.MIGRATE) {
      return run.newEvents(name)
          .anyMatch(
              it ->
                  it.state() == Task.State.COMPLETE
                      && it.program().image().name().equals(wanted(name).image().name()));
    }
    // An image that has never had a digest may exist only on the nodes.
    boolean staysUnresolved =
        (run.command().failing().contains(name) || wanted(name).image().name().endsWith(":missing"))
            && !run.was(name, it -> it.spec().image().hasDigest());
    return run.runs(
        name,
        staysUnresolved
            ? wanted(name).withImage(new Image(wanted(name).image().name()))
            : wanted(name));
  }

  /** Whether the command can see the result of each service that it changes. */
  private boolean isCalm() {
    Action.Command command = run.command();
    return command.watches()
        && !run.wasDisturbed()
        && !command.has("--timeout")
        && command.file().stream()
            .filter(it -> !Role.of(it.name()).isFaulty())
            .noneMatch(it -> it.words().has("memory") || it.words().all().contains("on=nowhere"));
  }

  private boolean hasCrashed(String name) {
    return Role.of(name).isServer()
        && run.eventsOfNewVersion(name)
            .anyMatch(it -> it.state() == Task.State.FAILED && it.program().words().has("crashes"));
  }

  private boolean isGoodRelease() {
    Action.Command command = run.command();
    return isCalm()
        && names().noneMatch(this::needsLabelOfKind)
        && !command.flags().contains("--check=false")
        && names().allMatch(it -> Seen.isSound(Containers.Program.of(wanted(it).json())))
        && names().filter(command.failing()::contains).allMatch(this::isUnchanged);
  }

  private boolean needsLabelOfKind(String name) {
    return run.was(name, it -> it.mayBeAFinishedJob() && it.has(wanted(name)))
        && run.says("apiarist.kind");
  }

  private void judgeGoodRelease() {
    List<String> failing = names().filter(run.command().failing()::contains).toList();
    if (run.newEvents("gateway").anyMatch(it -> it.state() == Task.State.FAILED)) {
      verdicts.require(
          Property.A_JOINT_RESTART_FAILS_NO_RELEASE,
          "gateway",
          !run.says("the release has failed"));
    }
    if (run.wanted().keySet().stream().anyMatch(it -> Role.of(it).isFaulty())) {
      verdicts.require(
          Property.AN_OLD_FAULT_HOLDS_NO_RELEASE_BACK,
          "the stack",
          run.says("is deployed as release")
              && names().filter(it -> !failing.contains(it)).allMatch(this::works));
    } else if (failing.isEmpty()) {
      verdicts.require(Property.A_GOOD_RELEASE_SUCCEEDS, "the stack", run.hasSucceeded());
    }
    for (String name : failing) {
      verdicts.require(
          Property.A_FAILING_REGISTRY_HOLDS_NO_OTHER_SERVICE_BACK,
          name,
          run.result().status() == 1
              && run.says(name + ": the registry")
              && names().filter(it -> !failing.contains(it)).allMatch(this::works));
    }
  }

  /** Each change of a line has a new tag. */
  private boolean isUnchanged(String name) {
    return Role.of(name) != Role.MIGRATE
        && run.was(
            name,
            it ->
                it.isSettled()
                    && hasWantedImage(name, it.spec().image())
                    && it.service().replicas().orElse(1)
                        == wanted(name).service().replicas().orElse(1));
  }

  private boolean hasWantedImage(String name, Image present) {
    Image image = wanted(name).image();
    return run.command().failing().contains(name)
        ? present.hasDigest() && present.name().equals(image.name())
        : present.equals(image);
  }

  /** A rollback also undoes what an earlier, unfinished release has changed. */
  private void judgeUnchanged(String name) {
    if (memory
        .target(run)
        .map(it -> it.get(name))
        .filter(it -> !run.was(name, old -> old.has(it)))
        .isEmpty()) {
      verdicts.require(Property.AN_UNCHANGED_SERVICE_IS_NOT_RESTARTED, name, run.isUntouched(name));
    }
  }

  private void judgeLeftAsWritten(ServiceLine line) {
    if (!line.words().has("migration") && !line.words().all().contains("failure_action=rollback")) {
      run.eventsOfNewVersion(line.name())
          .findFirst()
          .ifPresent(
              event ->
                  verdicts.require(
                      Property.NOTHING_IS_UNDONE_WITHOUT_A_ROLLBACK,
                      line.name(),
                      run.is(line.name(), it -> it.program().equals(event.program()))));
    }
  }

  private boolean hasChangedNothing() {
    return Stream.concat(names(), run.before().keySet().stream())
        .allMatch(it -> run.isUntouched(it) && run.eventsOfNewVersion(it).findAny().isEmpty());
  }

  /** Leaves out the services that have never worked. */
  private Stream<String> names() {
    return run.wanted().keySet().stream().filter(it -> !Role.of(it).isFaulty());
  }

  private Spec wanted(String name) {
    return requireNonNull(run.wanted().get(name));
  }
}
