package dev.apiarist.cli.stack.files;

import dev.apiarist.infra.config.YamlValue;
import java.util.List;

/**
 * A value of a stack file.
 *
 * @param place its file and line
 * @param text with the values of its variables
 */
record StackValue(String place, YamlValue written, String text) {
  /** Whether it belongs to this key of a service. */
  boolean isUnder(String key) {
    List<String> path = written.path();
    return path.size() > 2 && path.get(0).equals("services") && path.get(2).equals(key);
  }

  Doubt doubt(String reason) {
    return new Doubt(written.path(), place + ": " + reason);
  }
}
