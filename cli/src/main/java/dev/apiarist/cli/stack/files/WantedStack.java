package dev.apiarist.cli.stack.files;

import dev.apiarist.cli.stack.engine.Image;
import dev.apiarist.cli.stack.watch.Failure;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * A stack as its files describe it.
 *
 * @param services by their names in the swarm, in order
 * @param redaction hides the values of its secrets in a text
 * @param imageVolumes the paths of the volumes in those images that are on this machine
 * @param doubts why values may not be what the user means. A changed service is refused for them
 */
public record WantedStack(
    Map<String, WantedService> services,
    UnaryOperator<String> redaction,
    Map<Image, Set<String>> imageVolumes,
    List<Failure> doubts) {
  public WantedStack(Map<String, WantedService> services, UnaryOperator<String> redaction) {
    this(services, redaction, Map.of(), List.of());
  }
}
