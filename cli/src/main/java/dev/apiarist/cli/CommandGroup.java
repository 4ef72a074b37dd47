package dev.apiarist.cli;

import java.util.List;
import java.util.function.Predicate;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Commands that the help and the manual list together.
 *
 * @param title what people want to do with them
 * @param members annotated commands, or their specifications
 */
public record CommandGroup(String title, List<Object> members) {
  static CommandGroup of(String title, Object... members) {
    return new CommandGroup(title, List.of(members));
  }

  public List<CommandLine> commands() {
    return commands(_ -> true);
  }

  /** Builds only the commands with a wanted name, because picocli takes long for each. */
  List<CommandLine> commands(Predicate<String> isWanted) {
    return members.stream().filter(it -> isWanted.test(name(it))).map(CommandLine::new).toList();
  }

  /** Sets the help of a command without annotations for it. The synopsis begins with its name. */
  static CommandSpec describe(
      CommandSpec command, String synopsis, String header, String... description) {
    command
        .name(synopsis.split(" ", 2)[0])
        .usageMessage()
        .customSynopsis("./apiarist " + synopsis)
        .header(header)
        .description(description);
    return command;
  }

  /** Returns the group's part of the help. */
  String help() {
    StringBuilder text = new StringBuilder("%n%s:%n".formatted(title));
    members.forEach(it -> text.append("  %-12s%s%n".formatted(name(it), header(it))));
    return text.toString();
  }

  private static String name(Object member) {
    return member instanceof CommandSpec spec ? spec.name() : annotation(member).name();
  }

  private static String header(Object member) {
    return member instanceof CommandSpec spec
        ? spec.usageMessage().header()[0]
        : annotation(member).header()[0];
  }

  private static Command annotation(Object member) {
    return member.getClass().getAnnotation(Command.class);
  }
}
