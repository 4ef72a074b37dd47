package dev.apiarist.cli.access;

import dev.apiarist.infra.config.ClusterConfig;
import dev.apiarist.infra.config.ConfigReader;
import dev.apiarist.infra.config.InputFile;
import dev.apiarist.local.checkout.Checkout;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The configuration of a command. It is read once, because it may come from a pipe.
 *
 * @param isFallback whether it is Apiarist's own file, because the user chose none
 */
public record ConfigurationFile(Path path, String text, ClusterConfig config, boolean isFallback) {
  public static final String HELP =
      "The cluster's configuration (default: apiarist.yaml in the current folder, or else in"
          + " Apiarist's folder).";

  /**
   * Reads the named file, or else {@code apiarist.yaml} in the current folder, or else in
   * Apiarist's folder.
   *
   * @param folder the current folder
   */
  public static ConfigurationFile choose(Optional<Path> named, Path folder, Checkout checkout) {
    Path here = folder.resolve("apiarist.yaml");
    return named
        // A broken link is an error, not a reason to use another cluster's file.
        .or(() -> Optional.of(here).filter(it -> !Files.notExists(it, LinkOption.NOFOLLOW_LINKS)))
        .map(ConfigurationFile::read)
        .orElseGet(() -> read(checkout.configuration(), true));
  }

  public static ConfigurationFile read(Path file) {
    return read(file, false);
  }

  private static ConfigurationFile read(Path file, boolean isFallback) {
    if (Files.notExists(file)) {
      throw new CommandException("there is no configuration " + file);
    }
    String text = InputFile.CONFIGURATION.text(file);
    ClusterConfig config = ConfigReader.parse(String.valueOf(file.getFileName()), text);
    return new ConfigurationFile(file.toAbsolutePath(), text, config, isFallback);
  }

  /**
   * Refuses the demo's file unless the user chose it. With another cluster's name in it, the file
   * in Apiarist's folder is the user's own.
   */
  public void refuseDemoFallback() {
    if (isFallback && config.cluster().value().equals("demo")) {
      throw new CommandException(
          """
          there is no apiarist.yaml in the current folder
            Name your cluster's file: --config FILE
            For the demo cluster: --config %s\
          """
              .formatted(path));
    }
  }

  /** Says which file and cluster the command uses. */
  public String describe() {
    return "cluster %s of %s%s"
        .formatted(
            config.cluster(),
            path,
            isFallback ? ", because the current folder has no apiarist.yaml" : "");
  }
}
