package dev.apiarist.cli.access;

import dev.apiarist.cluster.Node;
import dev.apiarist.program.ProgramException;
import java.util.regex.Pattern;

/**
 * The user's own way to the engine of each node.
 *
 * @param option the option that has given it, for messages
 * @param text a Docker host or context, with the placeholders {@code {address}} and {@code {name}}
 */
public record HostPattern(String option, String text) {
  private static final String ADDRESS = "{address}";
  private static final String NAME = "{name}";

  /** A node chooses its own name, which must not become an option of ssh or another host. */
  private static final Pattern HOST = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");

  public HostPattern {
    if (!text.contains(ADDRESS) && !text.contains(NAME)) {
      throw new IllegalArgumentException(
          option + " needs {address} or {name}, as in 'ssh://admin@{address}'");
    }
  }

  /**
   * Returns the option that connects {@code docker} to a node.
   *
   * @throws ProgramException if the node's name or address is unfit for that
   */
  public String dockerOption(Node node) {
    return (text.contains("://") ? "--host=" : "--context=") + host(node);
  }

  String host(Node node) {
    return fill(fill(text, ADDRESS, node.address()), NAME, node.name());
  }

  private static String fill(String text, String placeholder, String value) {
    if (text.contains(placeholder) && !HOST.matcher(value).matches()) {
      throw new ProgramException("its " + placeholder + " is no host name or IPv4 address");
    }
    return text.replace(placeholder, value);
  }
}
