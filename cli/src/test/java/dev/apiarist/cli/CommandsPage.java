package dev.apiarist.cli;

import dev.apiarist.cli.access.AwsOptions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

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
    for (CommandGroup group : groups) {
      lines.addAll(List.of("", "## " + group.title()));
      for (CommandLine command : group.commands()) {
        lines.addAll(
            section(Objects.requireNonNull(all.getSubcommands().get(command.getCommandName()))));
        Objects.requireNonNull(all.getSubcommands().get(command.getCommandName()))
            .getSubcommands()
            .values()
            .stream()
            .distinct()
            .forEach(it -> lines.addAll(section(it)));
      }
    }
    return String.join("\n", lines) + "\n";
  }

  private static List<String> section(CommandLine command) {
    CommandSpec spec = command.getCommandSpec();
    Help help = new Help(spec, Help.defaultColorScheme(Help.Ansi.OFF));
    String synopsis = help.synopsis(0).replace(" [-h]", "").replaceAll("\\s+", " ").strip();
    String name = spec.qualifiedName().replace("./apiarist ", "");
    String heading = (name.contains(" ") ? "#### " : "### ") + name;
    List<String> lines = new ArrayList<>(List.of("", heading));
    lines.addAll(List.of(spec.usageMessage().header()));
    lines.addAll(List.of("```text", synopsis.replace('=', ' '), "```"));
    List<String> paragraphs = List.of(spec.usageMessage().description());
    String description =
        String.join("\n\n", paragraphs)
            .replace("\n\nSee ", " See ")
            .replaceAll(DEFAULT_CLUSTER, "");
    lines.add(withLinks(description));
    List<String> rows = new ArrayList<>();
    for (ArgSpec argument : spec.positionalParameters()) {
      addRow(spec, argument, argument.paramLabel(), rows);
    }
    // Reflection finds options on methods in any order.
    for (OptionSpec option :
        spec.options().stream().sorted(Comparator.comparing(OptionSpec::longestName)).toList()) {
      String value = option.arity().max() > 0 ? " " + option.paramLabel() : "";
      addRow(spec, option, String.join(", ", option.names()) + value, rows);
    }
    if (!rows.isEmpty()) {
      lines.addAll(List.of("", "| argument | meaning |", "| --- | --- |"));
      lines.addAll(rows);
    }
    return lines;
  }

  /** The top of the page explains {@code --help}, shared options, and how to choose a cluster. */
  private static void addRow(CommandSpec spec, ArgSpec argument, String name, List<String> rows) {
    boolean isShared =
        name.equals("--config FILE")
            || (!AwsOptions.of(spec).isEmpty() && name.matches("--profile NAME|--region REGION"))
            || (spec.parent().parent() == null
                && spec.mixins().values().stream()
                    .filter(it -> !it.userObject().getClass().getPackageName().endsWith(".release"))
                    .anyMatch(it -> it.args().contains(argument)));
    if (!argument.hidden() && !argument.inherited() && !isShared) {
      String meaning = withLinks(String.join(" ", argument.description()));
      rows.add("| `" + name.replace("|", "\\|") + "` | " + meaning + " |");
    }
  }

  /** A release has the manual, but no {@code CONTRIBUTING.md}. */
  private static String withLinks(String text) {
    return text.replaceAll("docs/(([a-z-]+\\.md)(#[a-z0-9-]+)?)", "[$2]($1)")
        .replaceAll("CONTRIBUTING\\.md(#[a-z0-9-]+)?", "`$0` in a clone");
  }
}
