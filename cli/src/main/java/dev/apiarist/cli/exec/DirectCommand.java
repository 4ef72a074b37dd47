package dev.apiarist.cli.exec;

import dev.apiarist.cli.access.CommandException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.stream.Stream;

/** Runs without a shell, so only output that fits into the engine's buffer is known to be whole. */
record DirectCommand(List<String> words) implements PipedCommand {
  /** {@code blockThreshold} of moby's {@code BytesPipe}. */
  private static final int ENGINE_BUFFER_BYTES = 1_000_000;

  @Override
  public List<String> arguments(String container) {
    return Stream.concat(Stream.of("--", container), words.stream()).toList();
  }

  @Override
  public int finish(Process client, OutputStream target) throws IOException {
    long bytes = client.getInputStream().transferTo(target);
    int status = client.onExit().join().exitValue();
    if (status == 0 && bytes >= ENGINE_BUFFER_BYTES) {
      throw new CommandException(
          """
          the command has succeeded, but Docker may have dropped the end of its output
            -> check the output. Apiarist can do so only with the task's sh: see docs/access.md#large-output
          """);
    }
    return status;
  }
}
