package dev.apiarist.infra.config;

import dev.apiarist.settings.Section;
import dev.apiarist.settings.SettingException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads {@code apiarist.yaml}. */
public final class ConfigReader {
  private ConfigReader() {}

  /**
   * Reads a file.
   *
   * @throws ConfigException when the file is missing, has more than 1 MiB, is not YAML, or contains
   *     an invalid value; the message has a line for each error, with the file, line, key and value
   */
  public static ClusterConfig read(Path file) {
    return parse(file.getFileName().toString(), InputFile.CONFIGURATION.text(file));
  }

  /**
   * Reads a configuration from a text.
   *
   * @param file the file name for error messages
   * @throws ConfigException as {@link #read(Path)}
   */
  public static ClusterConfig parse(String file, String yaml) {
    return parse(file, yaml, key -> {});
  }

  /**
   * Reads a configuration from a text.
   *
   * @param keys receives every key that is read, also if it is missing
   */
  static ClusterConfig parse(String file, String yaml, Consumer<Section.Key> keys) {
    YamlFile document = new YamlFile(file, yaml);
    Map<String, @Nullable Object> tree = document.tree();
    try {
      ClusterConfig config =
          Section.listing(tree, keys).read(root -> ClusterConfig.read(root, tree));
      if (document.refusedKeys().isEmpty()) {
        return config;
      }
    } catch (SettingException invalid) {
      ConfigErrors.report(document, tree);
    }
    throw document.errors();
  }
}
