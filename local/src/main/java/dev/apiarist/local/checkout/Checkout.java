package dev.apiarist.local.checkout;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.apiarist.cluster.Hash;
import dev.apiarist.local.engine.Installation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HexFormat;
import java.util.Optional;

/**
 * The files of one checkout or unpacked release.
 *
 * @param root its directory
 * @param state the directory of the local cloud, which only the owner can read
 */
public record Checkout(Path root, Path state) {
  public Checkout {
    root = root.toAbsolutePath().normalize();
    state = state.toAbsolutePath().normalize();
  }

  /** A checkout with the local cloud's state in {@code .apiarist}. */
  public Checkout(Path root) {
    this(root, root.resolve(".apiarist"));
  }

  /**
   * The checkout in {@code APIARIST_HOME}, or the working directory. The launcher sets it, and for
   * a release, which can be read-only, {@code APIARIST_LOCAL} for the state.
   */
  public static Checkout here() {
    Path home = Path.of(System.getenv().getOrDefault("APIARIST_HOME", "."));
    return Optional.ofNullable(System.getenv("APIARIST_LOCAL"))
        .map(state -> new Checkout(home, Path.of(state)))
        .orElseGet(() -> new Checkout(home));
  }

  /**
   * The ID of this local cloud, so that two checkouts or users on one machine do not share
   * containers.
   */
  public Installation installation() {
    byte[] digest = Hash.sha256(state.resolveSibling("").toString());
    return new Installation(HexFormat.of().formatHex(digest, 0, 4));
  }

  public Path localFile() {
    return state().resolve("local.json");
  }

  public Path environmentFile() {
    return state().resolve("env");
  }

  /** The server writes this file when the local cloud is ready. {@code up} adds the tokens. */
  public Path endpointsFile() {
    return state().resolve("endpoints.json");
  }

  public Path pidFile() {
    return state().resolve("server.pid");
  }

  public Path serverLog() {
    return state().resolve("server.log");
  }

  /** Temporary files of libraries, which remain when a process is killed. */
  public Path temporary() {
    return state().resolve("tmp");
  }

  public Path certificates() {
    return state().resolve("certificates");
  }

  public Path cdkOut() {
    return state().resolve("cdk.out");
  }

  public Path configuration() {
    return root.resolve("apiarist.yaml");
  }

  /** The copy of the configuration that the local cloud was started with. */
  public Path startedConfiguration() {
    return state().resolve("apiarist.yaml");
  }

  /**
   * The configuration of the local cloud that runs. One that an older version started has no copy.
   */
  public Path runningConfiguration() {
    return Files.exists(startedConfiguration()) ? startedConfiguration() : configuration();
  }

  public Path functionArtifact() {
    return root.resolve("functions/target/apiarist-lambda.zip");
  }

  /** Creates the state directory and its directory for temporary files. */
  public void createState() {
    try {
      Files.createDirectories(temporary());
      Files.setPosixFilePermissions(state(), PosixFilePermissions.fromString("rwx------"));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot create " + state(), e);
    }
  }

  /**
   * Writes a record as JSON, with {@link #writePrivately}. Readers avoid data binding, which is
   * slow to start.
   */
  public static void writeJson(Path file, Record content) {
    try {
      writePrivately(file, new ObjectMapper().writeValueAsString(content) + "\n");
    } catch (IOException impossible) {
      throw new UncheckedIOException("cannot write " + file, impossible);
    }
  }

  /** Reads a text file. */
  public static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file, e);
    }
  }

  /** Writes a file atomically and creates its folders. Only the owner can read the file. */
  public static void writePrivately(Path file, String text) {
    try {
      Path folder = file.toAbsolutePath().getParent();
      Files.createDirectories(folder);
      Path temporary =
          Files.createTempFile(
              folder,
              ".new",
              "",
              PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      Files.writeString(temporary, text);
      Files.move(
          temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file, e);
    }
  }
}
