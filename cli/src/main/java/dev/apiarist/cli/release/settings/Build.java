package dev.apiarist.cli.release.settings;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.files.Interpolation;
import dev.apiarist.settings.Section;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Compose's {@code build} of a service. The texts may have variables.
 *
 * @param folder that of the stack file, to which the context is relative
 * @param dockerfile relative to the context
 * @param target empty for the last stage
 * @param args the build arguments that have a value in the file
 * @param passedArgs the build arguments that take the value of a variable, if it has one
 */
public record Build(
    Path folder,
    String context,
    String dockerfile,
    String target,
    Map<String, String> args,
    List<String> passedArgs) {
  private static final String DOCKERFILE = "Dockerfile";
  private static final String FILE_OPTION = "--file=";

  /** As variables, they would change what Docker's command does. */
  private static final Pattern READ_BY_DOCKER =
      Pattern.compile("(?i)HOME|PATH|TMPDIR|(DOCKER|BUILDX|BUILDKIT)_.*|.*_PROXY");

  /**
   * Reads the key {@code build} of a service.
   *
   * @param nullArgs the keys under {@code args} that have no value
   */
  static Build read(Section service, List<String> nullArgs, Path folder) {
    if (service.isText("build")) {
      String context = service.value("build", ".", Build::readContext);
      return new Build(folder, context, DOCKERFILE, "", Map.of(), List.of());
    }
    return service.section("build", it -> readSection(it, nullArgs, folder));
  }

  private static Build readSection(Section build, List<String> nullArgs, Path folder) {
    String context = build.value("context", ".", Build::readContext);
    String dockerfile = build.value("dockerfile", DOCKERFILE, Interpolation::requireValid);
    String target = build.value("target", "", Interpolation::requireValid);
    Map<String, String> args = new TreeMap<>();
    List<String> passed = new ArrayList<>(nullArgs);
    if (build.isList("args")) {
      for (String entry : build.values("args", List.of(), Interpolation::requireValid)) {
        String[] parts = entry.split("=", 2);
        if (parts.length == 2) {
          args.put(parts[0], parts[1]);
        } else {
          passed.add(entry);
        }
      }
    } else {
      Section section = build.section("args");
      section.names().stream()
          .filter(it -> !nullArgs.contains(it))
          .forEach(it -> args.put(it, section.value(it, "", Interpolation::requireValid)));
    }
    return new Build(folder, context, dockerfile, target, args, passed);
  }

  private static String readContext(String text) {
    if (text.matches("\\w+://.*|git@.*")) {
      throw new IllegalArgumentException("must be a folder on this machine");
    }
    return Interpolation.requireValid(text);
  }

  /** The arguments and the additional variables of {@code docker build}. */
  public record Call(List<String> arguments, Map<String, String> variables) {
    public Path context() {
      return Path.of(arguments.getLast());
    }

    public Path dockerfile() {
      return Path.of(arguments.getFirst().substring(FILE_OPTION.length()));
    }
  }

  /**
   * Returns the call of {@code docker build}. The values of build arguments are in its variables,
   * because other users of this machine can read its arguments.
   *
   * @throws CommandException when a file or a variable is missing
   */
  public Call call(Map<String, String> variables) {
    Path root = folder.resolve(Interpolation.expand(context, variables)).normalize();
    Path file = root.resolve(Interpolation.expand(dockerfile, variables)).normalize();
    if (!Files.isDirectory(root)) {
      throw new CommandException("the build's context " + root + " is no folder");
    }
    if (!Files.isRegularFile(file)) {
      throw new CommandException(
          "there is no " + file + "\n  The key dockerfile is relative to the build's context");
    }
    List<String> arguments = new ArrayList<>(List.of(FILE_OPTION + file));
    String stage = Interpolation.expand(target, variables);
    if (!stage.isEmpty()) {
      arguments.add("--target=" + stage);
    }
    Map<String, String> hidden = new TreeMap<>();
    values(variables)
        .forEach(
            (name, value) -> {
              if (READ_BY_DOCKER.matcher(name).matches()) {
                arguments.add("--build-arg=" + name + "=" + value);
              } else {
                arguments.add("--build-arg=" + name);
                hidden.put(name, value);
              }
            });
    arguments.add(root.toString());
    return new Call(arguments, hidden);
  }

  private Map<String, String> values(Map<String, String> variables) {
    Map<String, String> values = new TreeMap<>();
    args.forEach((name, it) -> values.put(name, Interpolation.expand(it, variables)));
    for (String name : passedArgs) {
      String value = variables.getOrDefault(name, "");
      if (!value.isEmpty()) {
        values.put(name, value);
      }
    }
    return values;
  }
}
