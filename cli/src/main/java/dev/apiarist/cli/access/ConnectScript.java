package dev.apiarist.cli.access;

import dev.apiarist.settings.PackagedText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The script {@code connect.sh} of this version. The user's copy may be older. */
public final class ConnectScript {
  private ConnectScript() {}

  /** Gives the runner a command that works until the runner returns. */
  public static <T> T run(Function<List<String>, T> runner, String... arguments) {
    try {
      Path script = Files.createTempFile("apiarist-connect", ".sh");
      try {
        Files.writeString(script, PackagedText.of(ConnectScript.class, "connect.sh"));
        List<String> command = new ArrayList<>(List.of("sh", script.toString()));
        command.addAll(List.of(arguments));
        return runner.apply(command);
      } finally {
        Files.delete(script);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot run connect.sh", e);
    }
  }
}
