package dev.apiarist.cli.deploy;

import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.joining;

import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.ClusterStack.StackEvent;
import dev.apiarist.cli.access.StackHistory;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.store.Decision;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Remedies;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import software.amazon.awssdk.services.autoscaling.model.Activity;

/**
 * Shows what the nodes do while CloudFormation waits for them. When a deployment fails, it saves
 * the stack's history and names the causes. It prints nothing before CloudFormation has started,
 * because the CDK asks for approval until then.
 */
final class DeploymentWatch {
  private static final Set<String> STARTED = Set.of("CREATE_IN_PROGRESS", "UPDATE_IN_PROGRESS");
  private static final Set<String> FAILED =
      Set.of(
          "CREATE_FAILED", "UPDATE_FAILED", "ROLLBACK_IN_PROGRESS", "UPDATE_ROLLBACK_IN_PROGRESS");

  /** The reasons of events that only follow from another failure. */
  private static final Pattern CONSEQUENCE =
      Pattern.compile("^$|^Resource \\w+ cancelled|^The following resource");

  /** What differs between two attempts that fail in the same way. */
  private static final Pattern ID = Pattern.compile("i-\\p{XDigit}+|[-\\p{XDigit}]{36}");

  private static final Duration SHUTDOWN_LIMIT = Duration.ofSeconds(30);
  private static final String INTERRUPTED =
      """

      Interrupted. If CloudFormation has started, it continues without this command, and later logs are not saved.
        Follow the stack in CloudFormation's console.
      """;

  /** Something to tell the user. */
  private record Note(Instant at, String text, boolean isProblem) {
    String key() {
      return isProblem ? ID.matcher(text).replaceAll("") : text;
    }
  }

  private final StackHistory history;
  private final WaitingCertificate certificate;
  private final String cluster;
  private final boolean isCreation;
  private final Path folder;
  private final Consumer<String> progress;
  private final Set<String> warnings = new LinkedHashSet<>();
  private final Set<String> shown = new HashSet<>();
  private boolean isSaved;
  private boolean isReported;

  /**
   * @param isCreation whether the stack is new. A rollback then deletes its logs
   * @param parent where a failed deployment gets its folder
   * @param progress prints a line
   */
  DeploymentWatch(
      AwsAccess aws, String cluster, boolean isCreation, Path parent, Consumer<String> progress) {
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    this.history = new StackHistory(aws.clients(), cluster, now, warnings::add);
    this.certificate = new WaitingCertificate(aws, cluster);
    this.cluster = cluster;
    this.isCreation = isCreation;
    this.folder = parent.resolve("failed-" + cluster + "-" + now.toString().replaceAll("[-:]", ""));
    this.progress = progress;
  }

  /**
   * Watches while a deployment runs, and returns its exit status.
   *
   * @param report prints the explanation of a failure, also after Ctrl-C
   */
  int during(Duration interval, IntSupplier deployment, Consumer<String> report) {
    Thread hook = new Thread(() -> reportInterruption(report));
    Runtime.getRuntime().addShutdownHook(hook);
    try {
      int status = pollDuring(interval, deployment);
      if (status != 0) {
        reportOnce(report);
      }
      return status;
    } finally {
      try {
        Runtime.getRuntime().removeShutdownHook(hook);
      } catch (IllegalStateException shuttingDown) {
        // The hook is running.
      }
    }
  }

  private void reportInterruption(Consumer<String> report) {
    report.accept(INTERRUPTED);
    CompletableFuture.runAsync(() -> reportOnce(report))
        .completeOnTimeout(null, SHUTDOWN_LIMIT.toSeconds(), TimeUnit.SECONDS)
        .join();
  }

  /** Ctrl-C also ends the CDK, so two threads get here. */
  private synchronized void reportOnce(Consumer<String> report) {
    if (!isReported) {
      isReported = true;
      report.accept(explainFailure());
    }
  }

  private int pollDuring(Duration interval, IntSupplier deployment) {
    CountDownLatch ended = new CountDownLatch(1);
    try (var background = Executors.newSingleThreadExecutor()) {
      var _ =
          background.submit(
              () -> {
                while (!ended.await(interval.toMillis(), TimeUnit.MILLISECONDS)) {
                  poll();
                }
                return ended;
              });
      try {
        return deployment.getAsInt();
      } finally {
        ended.countDown();
      }
    }
  }

  /** Reads once, and prints what is new. It never throws. */
  void poll() {
    poll(Instant.now());
  }

  synchronized void poll(Instant now) {
    attempt(
        () -> {
          history.collect();
          if (isCreation) {
            history.collectLogs();
          }
          if (!hasStarted()) {
            return;
          }
          nodeNotes().filter(note -> shown.add(note.key())).forEach(this::show);
          certificate.explain(history.events(), now).forEach(this::say);
          // A rollback takes long, and the user may not wait for its end.
          if (isCreation && failures().findAny().isPresent()) {
            save();
            showOnce("The logs are saved in " + folder);
          }
        });
    if (hasStarted()) {
      warnings.forEach(this::showOnce);
    }
  }

  /** Saves the history of a failed deployment, and returns its causes. It never throws. */
  String explainFailure() {
    attempt(history::collect);
    if (!hasStarted()) {
      return warningLines();
    }
    attempt(history::collectLogs);
    attempt(this::save);
    Instant failed = failures().map(StackEvent::at).findFirst().orElse(Instant.MAX);
    Stream<Note> ofStack =
        failures()
            .filter(it -> !CONSEQUENCE.matcher(it.reason()).find())
            .map(it -> new Note(it.at(), it.resource().logicalId() + ": " + it.reason(), true));
    Set<String> said = new HashSet<>();
    // An instance that was never launched cannot join. An abandoned launch is Cancelled.
    if (history.activities().stream().anyMatch(it -> "Failed".equals(it.statusCodeAsString()))
        && history.activities().stream()
            .noneMatch(it -> "Cancelled".equals(it.statusCodeAsString()))) {
      said.add(DeploymentErrors.NOT_JOINED);
    }
    StringBuilder text = new StringBuilder();
    Stream.concat(nodeNotes().filter(it -> it.isProblem() && !it.at().isAfter(failed)), ofStack)
        .filter(note -> said.add(note.key()))
        .forEachOrdered(
            note -> {
              text.append("  %s\n".formatted(Excerpt.printable(note.text())));
              DeploymentErrors.advice(note.text())
                  .filter(said::add)
                  .ifPresent(
                      advice ->
                          text.append("    %s\n".formatted(Remedies.forCluster(cluster, advice))));
            });
    text.insert(0, text.isEmpty() ? "\n" : "\nWhy the deployment failed:\n");
    return text
        + warningLines()
        + (isSaved ? "Its logs and events are saved in " + folder + "\n" : "");
  }

  private String warningLines() {
    return warnings.stream().map(warning -> warning + "\n").collect(joining());
  }

  private void save() {
    history.save(folder);
    isSaved = true;
  }

  /** No failure of the watch may end the deployment, or hide its result. */
  private void attempt(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException failed) {
      warnings.add("Cannot follow the deployment: " + failed.getMessage());
    }
  }

  /** A user who may not read the events may still see the logs or groups of a new stack. */
  boolean hasStarted() {
    return history.events().stream().anyMatch(it -> STARTED.contains(it.resource().status()))
        || (isCreation && !List.of("stack-events.txt").containsAll(history.files().keySet()));
  }

  private Stream<StackEvent> failures() {
    return history.events().stream().filter(it -> FAILED.contains(it.resource().status()));
  }

  private Stream<Note> nodeNotes() {
    return Stream.concat(
            history.activities().stream().flatMap(it -> note(it).stream()),
            history.decisions().stream().flatMap(it -> note(it).stream()))
        .sorted(Comparator.comparing(Note::at));
  }

  private static Optional<Note> note(Activity activity) {
    String description = requireNonNullElse(activity.description(), "");
    boolean failed = List.of("Failed", "Cancelled").contains(activity.statusCodeAsString());
    String text =
        failed
            ? "a launch failed: " + requireNonNullElse(activity.statusMessage(), "")
            : description;
    return description.startsWith("Launching")
        ? Optional.of(
            new Note(activity.startTime(), activity.autoScalingGroupName() + ": " + text, failed))
        : Optional.empty();
  }

  private static Optional<Note> note(Decision decision) {
    if (!decision.is(DecisionKind.JOIN) && !decision.is(DecisionKind.ENROLL)) {
      return Optional.empty();
    }
    String group = decision.inputs().getOrDefault("group", "");
    String node = decision.subject().name() + (group.isEmpty() ? "" : " (" + group + ")");
    if (decision.outcome() == Outcome.REFUSED || decision.outcome() == Outcome.FAILED) {
      String what = decision.outcome() == Outcome.REFUSED ? " is refused: " : ": ";
      return Optional.of(new Note(decision.at(), node + what + decision.reason(), true));
    }
    return decision.is(DecisionKind.JOIN) && decision.outcome() == Outcome.DONE
        ? Optional.of(new Note(decision.at(), node + " has joined the swarm", false))
        : Optional.empty();
  }

  private void show(Note note) {
    say(note.text());
    DeploymentErrors.advice(note.text())
        .ifPresent(advice -> showOnce("  " + Remedies.forCluster(cluster, advice)));
  }

  private void showOnce(String line) {
    if (shown.add(line)) {
      say(line);
    }
  }

  private void say(String line) {
    progress.accept("Apiarist | " + Excerpt.printable(line));
  }
}
