package dev.apiarist.cli.trial;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.temporal.ChronoUnit.SECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.ConfigurationFile;
import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.trial.Result.Outcome;
import dev.apiarist.cli.trial.Site.Remains;
import dev.apiarist.cluster.Version;
import dev.apiarist.json.Json;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.program.Polling;
import dev.apiarist.program.Retry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** One trial from its first file to its result. It is the same on AWS and in the local cloud. */
final class TrialRun {
  /** For the deployment and the checks. */
  static final Duration LIMIT = Duration.ofHours(3);

  private static final Duration DEPLOY_LIMIT = Duration.ofMinutes(45);
  private static final Duration EVIDENCE_LIMIT = Duration.ofMinutes(10);
  private static final Retry REMOVAL = new Retry(5, Duration.ofMillis(750), Polling::pause);

  private final Site site;
  private final String name;
  private final Path folder;
  private final Path output;
  private final Instant started = Instant.now().truncatedTo(SECONDS);
  private final Instant expiry = started.plus(LIMIT).plus(EVIDENCE_LIMIT);
  private final Map<String, ByteArrayOutputStream> logs = new ConcurrentHashMap<>();
  private final Terminal screen;
  private final Evidence evidence = new Evidence();
  private final Runner runner = new Runner(this::report);
  private List<String> leftOut = List.of();
  private List<String> kept = List.of();

  /**
   * @param folder for temporary files
   * @param output the folder for the result and the evidence
   */
  TrialRun(Site site, Path folder, Path output, PrintStream out) {
    this.site = site;
    this.name = site.cluster().name();
    this.folder = folder;
    this.output = output;
    ByteArrayOutputStream logged = new ByteArrayOutputStream();
    logs.put("trial.log", logged);
    this.screen = terminal(logged, out);
  }

  /** Skips the remaining checks. The evidence is saved and the cluster removed as always. */
  void stop(String reason) {
    runner.stop(reason);
  }

  /** Returns whether the trial has passed. */
  boolean run(ConfigurationFile configuration, List<Check> checks) {
    leftOut = Checks.leftOut(checks);
    save("running");
    evidence.add("apiarist.yaml", configuration.text());
    CompletableFuture.delayedExecutor(LIMIT.toMinutes(), MINUTES)
        .execute(() -> stop("the trial has reached its time limit"));
    try {
      Runnable create = () -> site.create(configuration, expiry, screen);
      if (!runner.step("deploy", "The cluster is created.", DEPLOY_LIMIT, create)) {
        stop("there is no cluster");
      }
      runner.run(checks, site.cluster().isLocal(), check -> begin(check, configuration));
      runner.finish("evidence", "The evidence is saved.", EVIDENCE_LIMIT, this::saveEvidence);
    } finally {
      remove();
    }
    List<Result> results = runner.results();
    boolean passed = results.stream().allMatch(Result::isGood);
    evidence.add("result.json", save(passed ? "passed" : "failed"));
    screen.plain(
        "\nThe trial has %s: %d passed, %d failed, %d skipped%s."
            .formatted(
                passed ? "passed" : "failed",
                count(Outcome.PASSED),
                count(Outcome.FAILED),
                count(Outcome.SKIPPED),
                site.cluster().isLocal()
                    ? ", " + count(Outcome.ONLY_ON_AWS) + " only on AWS"
                    : ""));
    results.stream()
        .filter(it -> it.outcome() == Outcome.FAILED)
        .forEach(it -> screen.plain(it.line()));
    if (!leftOut.isEmpty()) {
      screen.plain(
          "You chose %d of %d checks. The figures also count deploy, evidence and clean-up."
              .formatted(checks.size(), Checks.all().size()));
      screen.plain("Left out: " + String.join(", ", leftOut));
    }
    writeArchive();
    screen.plain("Result: %s\nEvidence for a bug report: %s".formatted(file("json"), file("zip")));
    return passed;
  }

  private Trial begin(Check check, ConfigurationFile configuration) {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    logs.put("checks/" + check.name() + ".log", text);
    Terminal log = terminal(text);
    log.line("started at " + Instant.now().truncatedTo(SECONDS));
    return new Trial(
        site.cluster(),
        Checkout.here(),
        folder,
        log,
        Instant.now().plus(check.limit()),
        change -> {
          Path file = folder.resolve(check.name() + ".yaml");
          Checkout.writePrivately(file, change.apply(configuration.text()));
          site.update(file, expiry, log);
        });
  }

  /** Removes what the trial has created, and returns whether nothing is left. */
  boolean remove() {
    return runner.finish("clean-up", "Nothing is left.", Duration.ofHours(3), this::removeAll);
  }

  private void removeAll() {
    List<String> problems = new ArrayList<>();
    retry(() -> Programs.disconnect(name, folder), problems);
    retry(
        () -> {
          Remains remains = site.remove(screen);
          problems.addAll(remains.problems());
          kept = remains.kept();
        },
        problems);
    kept.forEach(it -> screen.line("kept at no cost: " + it));
    if (!problems.isEmpty()) {
      throw new CommandException(String.join("\n", problems) + "\nTo try again: " + cleanCommand());
    }
  }

  /** Ctrl-C also ends the programs that the removal is running. */
  private void retry(Runnable action, List<String> problems) {
    try {
      var _ =
          REMOVAL.despite(
              _ -> true,
              () -> {
                action.run();
                return true;
              });
    } catch (RuntimeException failed) {
      problems.add(String.valueOf(failed.getMessage()));
    }
  }

  String cleanCommand() {
    String command = "./apiarist trial --clean " + name;
    return site.cluster().isLocal()
        ? command + " --local"
        : "AWS_REGION=" + site.place() + " " + command;
  }

  private void saveEvidence() {
    evidence.attempt(
        "the checks' files",
        () -> Evidence.read(folder.resolve("evidence")).forEach(evidence::add));
    evidence.collect(site.cluster(), started);
    evidence.attempt(
        "the logs", () -> site.logs().forEach((file, text) -> evidence.add("logs/" + file, text)));
    writeArchive();
  }

  private void writeArchive() {
    logs.forEach((file, text) -> evidence.add(file, text.toString(UTF_8)));
    evidence.write(file("zip"));
  }

  private void report(Result result) {
    screen.plain(result.line());
    if (result.name().equals("deploy") && result.isGood()) {
      // Later, the cluster may no longer answer.
      evidence.attempt("the tokens", () -> evidence.noteSecrets(site.cluster()));
    }
  }

  /** Before anything is created, the file already says what to remove. */
  private String save(String status) {
    String json =
        Json.write(
            Json.object(
                "name",
                name,
                "status",
                status,
                "allChecks",
                leftOut.isEmpty(),
                "leftOut",
                leftOut,
                "version",
                Version.current().toString(),
                "place",
                site.place(),
                "startedAt",
                started.toString(),
                "cleanUp",
                cleanCommand(),
                "checks",
                runner.results().stream().map(it -> it.tree(evidence::redact)).toList(),
                "kept",
                kept));
    Checkout.writePrivately(file("json"), json + "\n");
    return json;
  }

  private long count(Outcome outcome) {
    return runner.results().stream().filter(it -> it.outcome() == outcome).count();
  }

  private Path file(String extension) {
    return output.resolve(name + "." + extension);
  }

  private static Terminal terminal(OutputStream... targets) {
    OutputStream all =
        new OutputStream() {
          @Override
          public void write(int octet) throws IOException {
            write(new byte[] {(byte) octet}, 0, 1);
          }

          @Override
          public void write(byte[] octets, int from, int length) throws IOException {
            for (OutputStream target : targets) {
              target.write(octets, from, length);
            }
          }
        };
    return new Terminal(new PrintStream(all, true, UTF_8), InstantSource.system());
  }
}
