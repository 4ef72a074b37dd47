package dev.apiarist.infra.config;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

/**
 * Reads the user's files and pipes, each kind up to its size limit. A {@link ConfigException} names
 * a file that is unreadable, too large or no text.
 */
public enum InputFile {
  /** More than the 1 MB of a CloudFormation template, which contains the settings. */
  CONFIGURATION("a configuration", 1),
  STACK_FILE("a stack file", 16),
  ENVIRONMENT_FILE("an environment file", 4),
  SNAPSHOT_FILE("a snapshot", 256);

  private final String noun;
  private final int mebibytes;

  InputFile(String noun, int mebibytes) {
    this.noun = noun;
    this.mebibytes = mebibytes;
  }

  /** Returns the text of a file, as {@link #decode} does. */
  public String text(Path file) {
    return decode(file.toString(), read(file));
  }

  /** Decodes UTF-8, or the encoding that a byte order mark names. The mark is not returned. */
  public static String decode(String name, byte[] content) {
    try (var reader = new YamlUnicodeReader(new ByteArrayInputStream(content))) {
      return reader.readAllAsString();
    } catch (IOException malformed) {
      throw new ConfigException(name + ": is not UTF-8: save the file as UTF-8", malformed);
    }
  }

  /** Opens a file without holding it in memory. A pipe has no size, so it is read first. */
  public InputStream open(Path file) throws IOException {
    if (Files.exists(file) && !Files.isRegularFile(file)) {
      return new ByteArrayInputStream(read(file));
    }
    requireAllowed(file.toString(), Files.size(file));
    return Files.newInputStream(file);
  }

  public byte[] read(Path file) {
    if (Files.isDirectory(file)) {
      throw new ConfigException(file + ": is a folder: name the file in it");
    }
    try (InputStream in = Files.newInputStream(file)) {
      return read(file.toString(), in);
    } catch (NoSuchFileException missing) {
      throw new ConfigException(file + ": cannot be read: no such file", missing);
    } catch (IOException unreadable) {
      throw unreadable(file.toString(), unreadable);
    }
  }

  /** Reads a stream, and stops as soon as it is too large. */
  public byte[] read(String name, InputStream in) {
    try {
      byte[] content = in.readNBytes((mebibytes << 20) + 1);
      requireAllowed(name, content.length);
      return content;
    } catch (IOException unreadable) {
      throw unreadable(name, unreadable);
    }
  }

  private static ConfigException unreadable(String name, IOException cause) {
    return new ConfigException(name + ": cannot be read: " + cause, cause);
  }

  private void requireAllowed(String name, long bytes) {
    if (bytes > mebibytes << 20) {
      throw new ConfigException(
          "%s: is too large: %s has at most %d MiB".formatted(name, noun, mebibytes));
    }
  }
}
