package dev.apiarist.cli.exec;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.stream.Collectors.joining;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.program.ShellWord;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;

/**
 * Runs under the container's {@code sh}, which follows the output with a marker, the exit status
 * and padding. The shell cannot end while the pipes are full, so the engine drops only padding.
 */
record MarkedCommand(List<String> words, EndMarker marker) implements PipedCommand {
  /**
   * Two pipes of 64 KiB and two buffers of 32 KiB lie between a command and the engine's buffer.
   */
  private static final int PADDING_BYTES = 256 * 1024;

  /** Holds the script, because {@code pgrep -f} would find its pattern in the shell's arguments. */
  private static final String VARIABLE = "APIARIST_EXEC";

  /** The command may have left the pipe non-blocking, so that {@code printf} would not wait. */
  private static final String REOPEN_OUTPUT =
      "[ -p /dev/stdout ] && [ -w /dev/stdout ] && exec >/dev/stdout";

  @Override
  public List<String> arguments(String container) {
    String evaluate = "eval \"$" + VARIABLE + "\"";
    return List.of("--env=" + VARIABLE + "=" + script(), "--", container, "sh", "-c", evaluate);
  }

  /** {@code exec} takes the program, even if the shell has a built-in of that name. */
  String script() {
    String command = words.stream().map(ShellWord::quote).collect(joining(" "));
    return "unset %s; (exec %s); status=$?; %s; printf '%s%%03d%%%ds' $status ''"
        .formatted(VARIABLE, command, REOPEN_OUTPUT, marker.forPrintf(), PADDING_BYTES);
  }

  @Override
  public int finish(Process client, OutputStream target) throws IOException {
    InputStream end = marker.copyWhatPrecedes(client.getInputStream(), target);
    String status = new String(end.readNBytes(3), US_ASCII);
    end.transferTo(OutputStream.nullOutputStream());
    int clientStatus = client.onExit().join().exitValue();
    if (status.matches("\\d{3}")) {
      return Integer.parseInt(status);
    }
    throw new CommandException(
        """
        the end of the command's output has not arrived (status of docker exec: %d)
          -> its task has ended, or the connection has broken. The command may have done a part of its work
        """
            .formatted(clientStatus));
  }
}
