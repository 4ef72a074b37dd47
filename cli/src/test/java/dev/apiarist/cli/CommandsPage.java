package dev.apiarist.cli;

import dev.apiarist.cli.access.AwsOptions;
import dev.apiarist.cli.access.ClusterOptions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Writes the reference in {@code docs/commands.md} from the commands' definitions. */
final class CommandsPage {
  /** The text above this line is written by hand. */
  static final String MARKER =
      "<!-- The rest of this page is generated from the commands' help. See cli/README.md. -->\n";

  /** The top of the page says this once. It stays where a further sentence depends on it. */
  private static final String DEFAULT_CLUSTER =
      "\n\nWithout a cluster name or a running local cloud, [^.]*\\.(?= See |$)";

  private CommandsPage() {}

  static String reference() {
    CommandLine all = Main.commands();
    List<CommandGroup> groups = Main.groups(false);
    List<String> lines =
        new ArrayList<>(List.of("", "## All commands", "| task | commands |", "| --- | --- |"));
    for (CommandGroup group : groups) {
      List<String> links =
          group.commands().stream()
              .map(command -> "[`%1$s`](#%1$s)".formatted(command.getCommandName()))
              .toList();
      lines.add("| " + group.title() + " | " + String.join(", ", links) + " |");
    }
    List<String> shared = sharedOptions(groups.stream().flatMap(it -> commands(all, it)).toList());
    lines.addAll(List.of("", "## Shared options"));
    lines.addAll(shared);
    for (CommandGroup group : groups) {
      lines.addAll(List.of("", "## " + group.title()));
      boolean needsClone = group.title().equals(DevelopmentCommands.group().title());
      commands(all, group)
          .flatMap(command -> section(command, shared).stream())
          .map(line -> needsClone ? line : line.replace("./apiarist ", "apiarist "))
          .forEach(lines::add);
    }
    return String.join("\n", lines) + "\n";
  }

  /** Returns a group's commands, each followed by its subcommands. */
  private static Stream<CommandSpec> commands(CommandLine all, CommandGroup group) {
    return group.commands().stream()
        .map(it -> Objects.requireNonNull(all.getSubcommands().get(it.getCommandName())))
        .flatMap(it -> Stream.concat(Stream.of(it), it.getSubcommands().values().stream()))
        .distinct()
        .map(CommandLine::getCommandSpec);
  }

  /** Returns the list items of the options that mean the same in several commands. */
  private static List<String> sharedOptions(List<CommandSpec> commands) {
    List<String> items =
        commands.stream()
            .flatMap(it -> options(it).stream())
            .sorted(Comparator.comparing(OptionSpec::longestName))
            .map(CommandsPage::item)
            .toList();
    return items.stream().filter(it -> Collections.frequency(items, it) > 1).distinct().toList();
  }

  private static List<String> section(CommandSpec command, List<String> shared) {
    String name = command.qualifiedName().replace("./apiarist ", "");
    List<String> lines =
        new ArrayList<>(List.of("", (name.contains(" ") ? "#### " : "### ") + name));
    lines.addAll(List.of(command.usageMessage().header()));
    lines.addAll(List.of("```text", synopsis(command), "```"));
    lines.add(
        withLinks(
            String.join("\n\n", command.usageMessage().description())
                .replace("\n\nSee ", " See ")
                .replaceAll(DEFAULT_CLUSTER, "")));

    List<String> items = new ArrayList<>();
    for (PositionalParamSpec parameter : command.positionalParameters()) {
      if (isListed(command, parameter)) {
        items.add(item(parameter.paramLabel(), parameter));
      }
    }
    List<String> sharedNames = new ArrayList<>();
    for (OptionSpec option : options(command)) {
      if (shared.contains(item(option))) {
        sharedNames.add("`" + String.join("`/`", option.names()) + "`");
      } else {
        items.add(item(option));
      }
    }
    if (!sharedNames.isEmpty()) {
      items.add("- [Shared](#shared-options): " + String.join(", ", sharedNames));
    }
    if (!items.isEmpty()) {
      lines.add("");
      lines.addAll(items);
    }
    return lines;
  }

  /** Names only the required options, because the list below it has all of them. */
  private static String synopsis(CommandSpec command) {
    String[] custom = command.usageMessage().customSynopsis();
    if (custom.length > 0) {
      return String.join(" ", custom).replaceAll("\\s+", " ").strip();
    }
    List<String> words = new ArrayList<>(List.of(command.qualifiedName()));
    if (command.options().stream().anyMatch(it -> !it.hidden() && !it.usageHelp())) {
      words.add("[OPTIONS]");
    }
    for (OptionSpec option : options(command)) {
      if (option.required()) {
        words.add(option.shortestName() + " " + option.paramLabel());
      }
    }
    for (PositionalParamSpec parameter : command.positionalParameters()) {
      if (!parameter.hidden()) {
        String label = parameter.paramLabel() + (parameter.isMultiValue() ? "..." : "");
        boolean isRequired = parameter.arity().min() > 0 || parameter.hideParamSyntax();
        words.add(isRequired ? label : "[" + label + "]");
      }
    }
    if (!command.subcommands().isEmpty()) {
      words.add("COMMAND");
    }
    return String.join(" ", words);
  }

  /**
   * Returns the listed options by name, because reflection finds them in any order. The top of the
   * page explains {@code --config}.
   */
  private static List<OptionSpec> options(CommandSpec command) {
    return command.options().stream()
        .filter(it -> isListed(command, it) && !it.usageHelp())
        .filter(it -> !it.longestName().equals("--config"))
        .sorted(Comparator.comparing(OptionSpec::longestName))
        .toList();
  }

  private static boolean isListed(CommandSpec command, ArgSpec argument) {
    return !argument.hidden() && !argument.inherited() && !isExplainedAtTop(command, argument);
  }

  /** The top of the page explains how to choose a cluster, a profile and a region. */
  private static boolean isExplainedAtTop(CommandSpec owner, ArgSpec argument) {
    if (owner.userObject() instanceof ClusterOptions || owner.userObject() instanceof AwsOptions) {
      return owner.args().contains(argument);
    }
    return owner.mixins().values().stream().anyMatch(it -> isExplainedAtTop(it, argument));
  }

  private static String item(OptionSpec option) {
    String value = option.arity().max() > 0 ? " " + option.paramLabel() : "";
    return item(String.join(", ", option.names()) + value, option);
  }

  private static String item(String name, ArgSpec argument) {
    return "- `%s`: %s".formatted(name, withLinks(String.join(" ", argument.description())));
  }

  /** A release has the manual, but no {@code CONTRIBUTING.md}. */
  private static String withLinks(String text) {
    return text.replaceAll("docs/(([a-z-]+\\.md)(#[a-z0-9-]+)?)", "[$2]($1)")
        .replaceAll("CONTRIBUTING\\.md(#[a-z0-9-]+)?", "`$0` in a clone");
  }
}
