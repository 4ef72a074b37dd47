package dev.apiarist.local.engine;

import dev.apiarist.settings.PackagedText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A temporary folder with files from this package's resources. */
record ResourceFolder(Path path, List<String> files) implements AutoCloseable {

  static ResourceFolder of(List<String> files) {
    try {
      Path folder = Files.createTempDirectory("apiarist");
      for (String file : files) {
        Files.writeString(folder.resolve(file), read(file));
      }
      return new ResourceFolder(folder, List.copyOf(files));
    } catch (IOException unwritable) {
      throw new UncheckedIOException("cannot write temporary files", unwritable);
    }
  }

  static String read(String file) {
    return PackagedText.of(ResourceFolder.class, file);
  }

  @Override
  public void close() {
    try {
      for (String file : files) {
        Files.deleteIfExists(path.resolve(file));
      }
      Files.deleteIfExists(path);
    } catch (IOException busy) {
      path.toFile().deleteOnExit();
    }
  }
}
