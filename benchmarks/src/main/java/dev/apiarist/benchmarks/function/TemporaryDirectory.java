package dev.apiarist.benchmarks.function;

import dev.apiarist.cli.access.Server;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A temporary directory that is deleted on close. */
public record TemporaryDirectory(Path directory) implements AutoCloseable {
  public static TemporaryDirectory create() {
    try {
      return new TemporaryDirectory(Files.createTempDirectory("apiarist-bench"));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  @Override
  public void close() {
    Server.deleteTree(directory);
  }
}
