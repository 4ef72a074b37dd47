package dev.apiarist.cli.trial;

import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.trial.Result.Outcome;
import dev.apiarist.program.Polling;
import dev.apiarist.settings.KeySuggestion;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Runs checks in their lanes, each within its time, until it is stopped. */
final class Runner {
  /** Lets a check that waits for a state fail by itself, because its message says more. */
  private static final Duration GRACE = Duration.ofSeconds(10);

  private final List<Result> results = new CopyOnWriteArrayList<>();
  private final CompletableFuture<String> stopped = new CompletableFuture<>();
  private final Consumer<Result> listener;

  Runner(Consumer<Result> listener) {
    this.listener = listener;
  }

  /**
   * Returns the named checks and those that they need, or all if none is named.
   *
   * @param skipped are left out, with the checks that need them
   */
  static List<Check> select(List<Check> all, List<String> names, List<String> skipped) {
    return select(all, names, skipped, "./apiarist trial --list");
  }

  /** Names the command that lists all checks, if a check is unknown. */
  static List<Check> select(
      List<Check> all, List<String> names, List<String> skipped, String listCommand) {
    List<String> known = all.stream().map(Check::name).toList();
    List<String> unknown =
        Stream.concat(names.stream(), skipped.stream())
            .filter(name -> !known.contains(name))
            .map(
                name ->
                    name
                        + KeySuggestion.nearest(name, known)
                            .map(" (did you mean %s?)"::formatted)
                            .orElse(""))
            .toList();
    if (!unknown.isEmpty()) {
      throw new CommandException(
          "there is no check %s: %s".formatted(String.join(" or ", unknown), listCommand));
    }
    Set<String> wanted = new HashSet<>(names.isEmpty() ? known : names);
    for (Check check : all.reversed()) {
      if (wanted.contains(check.name())) {
        wanted.addAll(check.needs());
      }
    }
    for (Check check : all) {
      if (skipped.contains(check.name()) || !wanted.containsAll(check.needs())) {
        wanted.remove(check.name());
      }
    }
    if (wanted.isEmpty()) {
      throw new CommandException("--skip leaves no check to run");
    }
    return all.stream().filter(check -> wanted.contains(check.name())).toList();
  }

  /** Ends the running step, and skips the remaining checks. Any thread may call it. */
  void stop(String reason) {
    stopped.complete(reason);
  }

  List<Result> results() {
    return List.copyOf(results);
  }

  /**
   * @param trials returns what a check may use, when it starts
   */
  void run(List<Check> checks, boolean isLocal, Function<Check, Trial> trials) {
    Map<Check, CompletableFuture<Void>> runs = new LinkedHashMap<>();
    for (Check check : checks) {
      CompletableFuture<?>[] earlier =
          runs.keySet().stream()
              .filter(check::waitsFor)
              .map(runs::get)
              .toArray(CompletableFuture<?>[]::new);
      runs.put(
          check,
          CompletableFuture.allOf(earlier)
              .thenRunAsync(() -> run(check, isLocal, trials), Thread.ofPlatform()::start));
    }
    runs.values().forEach(CompletableFuture::join);
  }

  private void run(Check check, boolean isLocal, Function<Check, Trial> trials) {
    Optional<Result> unmet =
        results.stream()
            .filter(it -> check.needs().contains(it.name()) && it.outcome() != Outcome.PASSED)
            .findFirst();
    if (isLocal && check.whyOnlyOnAws().isPresent()) {
      omit(check, Outcome.ONLY_ON_AWS, check.whyOnlyOnAws().get());
    } else if (stopped.isDone()) {
      omit(check, Outcome.SKIPPED, stopped.join());
    } else if (unmet.isPresent()) {
      Outcome outcome = unmet.get().isGood() ? Outcome.ONLY_ON_AWS : Outcome.SKIPPED;
      omit(check, outcome, "it needs " + unmet.get().name());
    } else {
      step(
          check.name(),
          check.description(),
          check.limit().plus(GRACE),
          () -> check.action().accept(trials.apply(check)));
    }
  }

  /** Runs an action that {@link #stop} or its limit interrupts, and returns whether it passed. */
  boolean step(String name, String description, Duration limit, Runnable action) {
    return step(name, description, limit, action, stopped);
  }

  /** Like {@link #step}, for an action that also runs after {@link #stop}. */
  boolean finish(String name, String description, Duration limit, Runnable action) {
    return step(name, description, limit, action, new CompletableFuture<>());
  }

  private boolean step(
      String name,
      String description,
      Duration limit,
      Runnable action,
      CompletableFuture<String> stop) {
    Instant start = Instant.now();
    CompletableFuture<String> end = new CompletableFuture<>();
    Thread worker =
        Thread.ofPlatform()
            .daemon()
            .uncaughtExceptionHandler((_, thrown) -> end.complete(reason(thrown)))
            .start(
                () -> {
                  action.run();
                  end.complete("");
                });
    String reason =
        stop.applyToEither(end, it -> it)
            .completeOnTimeout(
                "not finished after " + limit.toSeconds() + " s", limit.toMillis(), MILLISECONDS)
            .join();
    // It must not go on changing the cluster.
    worker.interrupt();
    Polling.until(GRACE, () -> !worker.isAlive());
    Outcome outcome = reason.isEmpty() ? Outcome.PASSED : Outcome.FAILED;
    add(new Result(name, description, outcome, Duration.between(start, Instant.now()), reason));
    return reason.isEmpty();
  }

  private static String reason(Throwable thrown) {
    String message = requireNonNullElse(thrown.getMessage(), "");
    return message.isBlank() ? thrown.toString() : message;
  }

  private void omit(Check check, Outcome outcome, String reason) {
    add(new Result(check.name(), check.description(), outcome, Duration.ZERO, reason));
  }

  private void add(Result result) {
    results.add(result);
    listener.accept(result);
  }
}
