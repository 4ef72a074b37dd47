package dev.apiarist.cli.stack;

import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.engine.Time;
import dev.apiarist.cli.stack.plan.LocalVolumes;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** The flags of a deployment and of a rollback. */
final class WaitFlags {
  @Option(names = "--dry-run", description = "Only show what would change.")
  boolean isDryRun;

  @Option(
      names = {"-q", "--quiet"},
      description = "Hide the progress of tasks.")
  boolean isQuiet;

  @Option(
      names = "--watch",
      paramLabel = "TIME",
      converter = StackCommands.TimeText.class,
      description = "How long new tasks must keep running (default: 30s).")
  Duration watch = Duration.ofSeconds(30);

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = StackCommands.TimeText.class,
      description = "When to stop waiting, without a rollback (default: 30m).")
  Duration timeout = Duration.ofMinutes(30);

  @Option(
      names = LocalVolumes.FLAG,
      description = "Go on even if a service leaves its data behind, and starts empty.")
  boolean allowsEmptyVolumes;

  @Option(names = "--with-registry-auth", description = "Send your registry login to the nodes.")
  Optional<Boolean> sendsLogin = Optional.empty();

  /** Runs a command in a session with these flags. */
  void run(
      Swarm swarm, ContextFacts cluster, Caller caller, Terminal out, Consumer<Session> command) {
    Session.Options options =
        new Session.Options(isDryRun, isQuiet, watch, timeout, allowsEmptyVolumes, sendsLogin);
    Interruption interruption = new Interruption();
    try (var _ = new ShutdownHook(interruption::happen)) {
      cluster.warnings(swarm).forEach(out::line);
      command.accept(new Session(swarm, Time.REAL, caller, cluster, out, options, interruption));
    }
  }
}
