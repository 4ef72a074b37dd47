package dev.apiarist.cli.stack.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.apiarist.cli.stack.engine.Stored;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.json.Json;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * A config or a secret with one content.
 *
 * @param name its name in the swarm
 * @param data its content in Base64
 */
record Version(Declared declared, String name, String data) {
  String kind() {
    return declared.kind();
  }

  /**
   * Returns it with a hash in its name. A secret's is salted and slow, to give no password away.
   */
  Version hashed(String swarmId) {
    char[] content = (declared.templateDriver() + " " + data).toCharArray();
    byte[] salt = (swarmId + name).getBytes(UTF_8);
    PBEKeySpec key = new PBEKeySpec(content, salt, declared.isSecret() ? 600_000 : 1, 48);
    try {
      var hash = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256").generateSecret(key);
      return new Version(
          declared, Stored.versionPrefix(name) + HexFormat.of().formatHex(hash.getEncoded()), data);
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("every Java platform has PBKDF2", impossible);
    }
  }

  /** Swarm never shows the content of a secret. */
  boolean hasContentOf(Stored stored) {
    return !declared.isSecret()
        && data.equals(stored.data())
        && declared
            .templateDriver()
            .equals(Json.textAt(stored.json(), "", "Spec", "Templating", "Name"));
  }

  /** Returns the request that creates it. */
  Map<String, @Nullable Object> spec(String stack) {
    Map<String, String> labels = new TreeMap<>(declared.labels());
    labels.put(StackDeployment.NAMESPACE, stack);
    labels.put(Stored.VERSION_OF, declared.key());
    String driver = declared.templateDriver();
    return Json.object(
        "Name",
        name,
        "Labels",
        labels,
        "Data",
        data,
        "Templating",
        driver.isEmpty() ? null : Map.of("Name", driver));
  }

  /** Leaves the content out. */
  @Override
  public String toString() {
    return (declared.isSecret() ? "secret " : "config ") + name;
  }
}
