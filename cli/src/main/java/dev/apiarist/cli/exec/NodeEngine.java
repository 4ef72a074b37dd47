package dev.apiarist.cli.exec;

import dev.apiarist.cli.stack.files.CallerEnvironment;
import dev.apiarist.program.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A way to the Docker engine of one node. */
interface NodeEngine {
  /** Leaves time for two logins. */
  Duration LIMIT = Duration.ofMinutes(2);

  /** Returns the words that start Docker's client for this engine. */
  List<String> docker(boolean hasTerminal);

  static NodeEngine of(String... words) {
    return _ -> List.of(words);
  }

  /** Returns the options of {@code docker exec} that pass standard input. */
  static String streams(boolean hasTerminal) {
    return hasTerminal ? "-it" : "-i";
  }

  /** Runs the client without input. */
  default Command.Result run(String... arguments) {
    List<String> command = new ArrayList<>(docker(false));
    command.addAll(List.of(arguments));
    return Command.run(LIMIT, CallerEnvironment.program(command), new byte[0]);
  }
}
