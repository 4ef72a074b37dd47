package dev.apiarist.infra.config;

import dev.apiarist.settings.SettingException;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads settings from another YAML file than the cluster's, with the same messages. */
public final class YamlSettings {
  private YamlSettings() {}

  /**
   * Returns all sections of a file, unchecked. Every scalar is a text.
   *
   * @throws ConfigException if it is not YAML, or has no sections
   */
  public static Map<String, @Nullable Object> tree(String file, String yaml) {
    return new YamlFile(file, yaml).tree(_ -> true);
  }

  /**
   * Returns all scalars of a file that are no keys.
   *
   * @throws ConfigException if it is not YAML, or has no sections
   */
  public static List<YamlValue> values(String file, String yaml) {
    return new YamlFile(file, yaml).scalars();
  }

  /**
   * Passes the file's sections to a reader, also those that begin with {@code x-}. Every scalar is
   * a text.
   *
   * @param file the file's name for messages
   * @throws ConfigException with the file and the line of the error
   */
  public static <T> T read(
      String file, String yaml, Function<Map<String, @Nullable Object>, T> reader) {
    YamlFile document = new YamlFile(file, yaml);
    try {
      T settings = reader.apply(document.tree(_ -> true));
      if (document.refusedKeys().isEmpty()) {
        return settings;
      }
    } catch (SettingException invalid) {
      document.report(invalid);
    }
    throw document.errors();
  }
}
