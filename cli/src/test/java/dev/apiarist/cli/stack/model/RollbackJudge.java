package dev.apiarist.cli.stack.model;

import dev.apiarist.cli.stack.engine.Image;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.fake.Containers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compares what a command says about its rollback with what runs. */
record RollbackJudge(Outcome run, Memory memory, Verdicts verdicts) {
  private static final Pattern CLAIM =
      Pattern.compile("is rolled back to release \\d+.*|release \\d+ of \\S+ still runs");

  void judge() {
    if (mustRollBack() && memory.releaseBefore(run.command()).isPresent()) {
      verdicts.require(
          Property.A_ROLLBACK_LEADS_TO_THE_RELEASE_BEFORE,
          "the stack",
          memory.target(run).isPresent());
    }
    memory.target(run).ifPresent(this::judgeTarget);
    Optional<String> claim = run.says(CLAIM).map(Matcher::group);
    if (claim.isPresent()) {
      Map<String, Spec> target = memory.target(run).orElseThrow();
      judgeClaim(Property.ROLLED_BACK_MEANS_THAT_THE_RELEASE_RUNS, claim.get(), target, this::runs);
      memory
          .releaseBefore(run.command())
          .ifPresent(
              it ->
                  judgeClaim(
                      Property.A_ROLLBACK_LEADS_TO_THE_RELEASE_BEFORE, claim.get(), it, this::has));
    } else if (!run.command().isDeployment()
        && !run.command().has("--dry-run")
        && run.hasSucceeded()) {
      throw new AssertionError("a rollback has succeeded in unknown words");
    }
    if (claim.isPresent()
        || !(run.wasDisturbed()
            || run.command().has("--dry-run")
            || run.command().has("--timeout"))) {
      memory.target(run).ifPresent(it -> it.forEach(this::judgeRestored));
    }
  }

  private void judgeTarget(Map<String, Spec> target) {
    for (Image image : memory.rejected()) {
      verdicts.require(
          Property.NO_ROLLBACK_RETURNS_TO_A_FAILED_CHECK,
          image.name(),
          target.values().stream().noneMatch(it -> it.image().equals(image)));
    }
    // A deployment that repeats an unfinished one is that release's own test.
    if (run.command().isDeployment()
        && !run.wanted().entrySet().stream().allMatch(it -> repeats(it.getKey(), it.getValue()))) {
      memory
          .working()
          .forEach(
              (name, version) -> {
                if (Role.of(name).isServer()) {
                  verdicts.require(
                      Property.AN_AUTOMATIC_ROLLBACK_RETURNS_TO_WHAT_WORKED,
                      name,
                      hasImage(target, name, version));
                }
              });
    }
  }

  private boolean repeats(String name, Spec version) {
    return Role.of(name) == Role.MIGRATE || hasImage(memory.working(), name, version);
  }

  private static boolean hasImage(Map<String, Spec> release, String name, Spec version) {
    return release.containsKey(name) && release.get(name).image().equals(version.image());
  }

  private boolean mustRollBack() {
    return !run.wasDisturbed() && (!run.command().isDeployment() || run.hasFailedWithRollback());
  }

  private void judgeClaim(
      Property property, String claim, Map<String, Spec> release, BiPredicate<String, Spec> holds) {
    List<String> named = List.of(claim.split("\\W+"));
    release.forEach(
        (name, version) -> {
          if (isChosen(name) && !named.contains(version.name())) {
            verdicts.require(property, name, holds.test(name, version));
          }
        });
  }

  /** A job of the earlier release is not meant to run again. */
  private boolean runs(String name, Spec version) {
    return (Role.of(name).isJob() || Role.of(name).isFaulty())
        ? has(name, version)
        : run.runs(name, version);
  }

  private boolean has(String name, Spec version) {
    return run.is(name, it -> it.has(version));
  }

  private void judgeRestored(String name, Spec version) {
    boolean isDue =
        run.command().isDeployment()
            ? run.was(name, it -> it.has(version))
                && (run.eventsOfNewVersion(name).findAny().isPresent()
                    || !run.wanted().containsKey(name))
            : run.was(name, it -> !it.has(version)) && isChosen(name);
    if (isDue
        && Role.of(name).isServer()
        && Role.of(name) != Role.DB
        && !isAffected(name, version)) {
      verdicts.require(Property.A_ROLLBACK_SKIPS_ONLY_AFFECTED_SERVICES, name, has(name, version));
    }
  }

  private boolean isAffected(String name, Spec version) {
    return run.command().failing().contains(name)
        || lacksDatabase(version)
        || version.service().constraints().contains("node.hostname==nowhere")
        || run.was(name, Seen::mayBeAFinishedJob)
        || run.spoiled().filter(it -> it.body().contains('"' + version.name() + '"')).isPresent()
        || run.is(name, it -> it.service().mode() != version.service().mode())
        || ((run.wasDisturbed() || !run.command().isDeployment())
            && run.after().values().stream().anyMatch(it -> it.sharesPortWith(version)));
  }

  private boolean lacksDatabase(Spec version) {
    return Containers.Program.of(version.json()).words().has("needs") && !run.is("db", Seen::works);
  }

  private boolean isChosen(String name) {
    return !run.command().has("--service") || run.command().flags().contains("--service=" + name);
  }
}
