package dev.apiarist.cli.stack.engine;

import dev.apiarist.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A config or a secret of the swarm.
 *
 * @param kind {@link #CONFIGS} or {@link #SECRETS}
 */
public record Stored(String kind, Map<String, @Nullable Object> json) {
  public static final String CONFIGS = "configs";
  public static final String SECRETS = "secrets";
  public static final List<String> KINDS = List.of(CONFIGS, SECRETS);

  /** Marks a version that a deployment has created. The value is its name in the stack file. */
  public static final String VERSION_OF = "apiarist.versionOf";

  /** Returns what precedes the hash in the name of a version. Swarm allows 64 characters. */
  public static String versionPrefix(String plainName) {
    return plainName.substring(0, Math.min(plainName.length(), 51)) + "-";
  }

  /** Two versions of a long name have the same prefix, but neither is the plain name. */
  public static boolean isVersionOf(String plainName, String name) {
    Pattern version = Pattern.compile(Pattern.quote(versionPrefix(plainName)) + "[0-9a-f]{12}");
    return version.matcher(name).matches() && !version.matcher(plainName).matches();
  }

  public String id() {
    return Json.textAt(json, "", "ID");
  }

  public String name() {
    return Json.textAt(json, "", "Spec", "Name");
  }

  /** Returns the value of a label, or an empty text. */
  public String label(String key) {
    return Json.textAt(json, "", "Spec", "Labels", key);
  }

  /** Returns a config's content in Base64. */
  public String data() {
    return Json.textAt(json, "", "Spec", "Data");
  }

  public Instant createdAt() {
    return Instant.parse(Json.textAt(json, Instant.EPOCH.toString(), "CreatedAt"));
  }
}
