package dev.apiarist.cli.stack.files;

import dev.apiarist.cli.stack.engine.Image;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * A stack as its files describe it.
 *
 * @param services by their names in the swarm, in order
 * @param redaction hides the values of its secrets in a text
 * @param imageVolumes the paths of the volumes in those images that are on this machine
 */
public record WantedStack(
    Map<String, WantedService> services,
    UnaryOperator<String> redaction,
    Map<Image, Set<String>> imageVolumes) {
  public WantedStack(Map<String, WantedService> services, UnaryOperator<String> redaction) {
    this(services, redaction, Map.of());
  }
}
