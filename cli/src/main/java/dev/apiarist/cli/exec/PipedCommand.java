package dev.apiarist.cli.exec;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/**
 * A command without a terminal, which succeeds only if its whole output has arrived. Two seconds
 * after a command ends, an engine discards what a slow client has kept it from reading
 * (moby#45689).
 */
interface PipedCommand {
  /** Returns the end of the arguments of {@code docker exec}. */
  List<String> arguments(String container);

  /**
   * Copies the output of Docker's client, and returns the command's exit status.
   *
   * @throws dev.apiarist.cli.access.CommandException in place of a success that is in doubt
   */
  int finish(Process client, OutputStream target) throws IOException;
}
