package dev.apiarist.cli.trial;

import static dev.apiarist.cli.access.CommandException.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.apiarist.program.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Runs commands in the tasks of a worker, with {@code exec} and {@code run}. */
final class CommandChecks {
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final String SCRIPT = "cat; echo \"$SETTING $0\"; exit 3";
  private static final String ARGUMENT = "@a 'b' \"$c\" --help";

  /** Many messages of Session Manager, with bytes that a terminal would change or act on. */
  private static final String INPUT = "\0\3\4\20\21\r\n~.é".repeat(100_000);

  private CommandChecks() {}

  static void exec(TrialCluster cluster) {
    start(cluster, "entered");
    expectEcho(cluster, INPUT, "exec", "entered", "--", "sh");
  }

  /** The service's entrypoint is {@code sh}. */
  static void run(TrialCluster cluster) {
    start(cluster, "copied");
    expectEcho(cluster, "", "run", "copied", "--");
    expectEcho(cluster, INPUT, "run", "-i", "copied", "--");
    String names = cluster.services().docker("service ls --filter name=copied --format {{.Name}}");
    require(names.equals("copied"), "run has left a service:\n" + names);
  }

  private static void start(TrialCluster cluster, String service) {
    String options = Services.on(Checks.FRONT) + "--env SETTING=kept";
    cluster.services().create(service, options, Services.IDLE);
    cluster.awaitReplicas(service, 1);
  }

  private static void expectEcho(TrialCluster cluster, String input, String... start) {
    List<String> words = new ArrayList<>(List.of(start));
    words.add(1, "--context=" + cluster.name());
    words.addAll(List.of("-c", SCRIPT, ARGUMENT));
    ProcessBuilder program = Programs.apiarist(cluster.trial().folder(), words);
    Command.Result result = Command.run(LIMIT, program, input.getBytes(UTF_8));
    result.error().lines().forEach(cluster.trial().log()::line);
    String name = "./apiarist " + String.join(" ", start);
    require(
        result.status() == 3,
        "%s ended with status %d, not 3: %s".formatted(name, result.status(), result.error()));
    String expected = input + "kept " + ARGUMENT;
    require(
        result.output().equals(expected),
        "%s printed %d characters that differ from the expected %d"
            .formatted(name, result.output().length(), expected.length()));
  }
}
