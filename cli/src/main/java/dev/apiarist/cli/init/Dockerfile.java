package dev.apiarist.cli.init;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the base and the port of the image that a Dockerfile builds. */
final class Dockerfile {
  private static final Pattern FROM =
      Pattern.compile("(?i)FROM\\s+(?:--\\S+\\s+)*(\\S+)(?:\\s+AS\\s+(\\S+))?");
  private static final Pattern EXPOSE = Pattern.compile("(?i)EXPOSE\\s+(\\S+).*");
  private static final Pattern DECLARATION = Pattern.compile("(?i)(?:ARG|ENV)\\s+(.*)");
  private static final Pattern ASSIGNMENT = Pattern.compile("(\\w+)(?:=|\\s+)(\\S+)");
  private static final Pattern VARIABLE = Pattern.compile("\\$\\{?(\\w+)(?::-([^}]*))?}?");

  private static final class Stage {
    private final Map<String, String> variables = new HashMap<>();
    private String baseImage = "";
    private Optional<String> ownPort = Optional.empty();
    private Optional<String> inheritedPort = Optional.empty();

    Optional<String> port() {
      return ownPort.or(() -> inheritedPort);
    }

    String expand(String word) {
      return VARIABLE
          .matcher(word.replaceAll("[\"']", ""))
          .replaceAll(
              it -> {
                String fallback = it.group(2) == null ? "" : it.group(2);
                return Matcher.quoteReplacement(variables.getOrDefault(it.group(1), fallback));
              });
    }
  }

  private final Map<String, Stage> stages = new HashMap<>();
  private final Stage preamble = new Stage();
  private Stage current = preamble;

  private Dockerfile() {}

  static Dockerfile parse(String text) {
    Dockerfile file = new Dockerfile();
    text.replaceAll("(?m)^[ \\t]*#.*\\R?", "")
        .replaceAll("\\\\[ \\t]*\\R", " ")
        .lines()
        .forEach(it -> file.read(it.strip()));
    return file;
  }

  /** Returns the image that the last stage builds on, also through other stages. */
  String baseImage() {
    return current.baseImage;
  }

  /**
   * Returns the first port of the last stage, or else of the stage that it builds on. Later ports
   * are usually for debuggers and metrics.
   */
  Optional<String> exposedPort() {
    return current.port();
  }

  private void read(String instruction) {
    Matcher from = FROM.matcher(instruction);
    Matcher expose = EXPOSE.matcher(instruction);
    Matcher declaration = DECLARATION.matcher(instruction);
    if (from.matches()) {
      startStage(preamble.expand(from.group(1)));
      if (from.group(2) != null) {
        stages.put(from.group(2).toLowerCase(Locale.ROOT), current);
      }
    } else if (expose.matches() && current.ownPort.isEmpty()) {
      current.ownPort = Optional.of(current.expand(expose.group(1)));
    } else if (declaration.matches()) {
      ASSIGNMENT
          .matcher(declaration.group(1))
          .results()
          .forEach(it -> current.variables.put(it.group(1), current.expand(it.group(2))));
    }
  }

  private void startStage(String base) {
    Stage parent = stages.getOrDefault(base.toLowerCase(Locale.ROOT), preamble);
    current = new Stage();
    current.variables.putAll(parent.variables);
    current.baseImage = parent.baseImage.isEmpty() ? base : parent.baseImage;
    current.inheritedPort = parent.port();
  }
}
