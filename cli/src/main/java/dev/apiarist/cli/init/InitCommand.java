package dev.apiarist.cli.init;

import dev.apiarist.cli.access.CommandException;
import java.io.Console;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Stack;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Writes the files of a new project. */
@Command(
    name = "init",
    header = "Write the files that take an application to production.",
    description = {
      "The command writes the cluster's file, a stack file, a GitHub workflow and a start script. It needs neither AWS nor Docker, and overwrites nothing.",
      "It asks for each answer that no flag gives. Without a terminal, it uses the defaults, and names the flag of an answer that has none.",
      "See docs/get-started.md."
    })
public final class InitCommand implements Callable<Integer> {
  @Parameters(
      arity = "0..1",
      paramLabel = "FOLDER",
      description = "The project's folder (default: the current folder).")
  private Path folder = Path.of("");

  @Spec private CommandSpec spec = CommandSpec.create();

  private InitCommand() {}

  /** Returns the command with a flag for each question. */
  public static CommandSpec withFlags() {
    CommandSpec command = CommandSpec.forAnnotatedObject(new InitCommand());
    for (Question question : Question.values()) {
      OptionSpec.Builder option =
          OptionSpec.builder(question.flag())
              .type(String.class)
              .paramLabel(question.label())
              .arity("1")
              .description("%s (default: %s).".formatted(question.text, question.byDefault));
      if (question.isSwitch()) {
        option.arity("0..1").fallbackValue("yes").preprocessor(InitCommand::keepFolder);
      }
      command.addOption(option.build());
    }
    return command;
  }

  /** Gives a switch its answer, so that it does not take the folder in {@code --worker shop}. */
  @SuppressWarnings("JdkObsolete") // picocli's type
  private static boolean keepFolder(
      Stack<String> rest, CommandSpec command, ArgSpec option, Map<String, Object> info) {
    if (rest.isEmpty() || rest.peek().matches(Question.YES_OR_NO)) {
      return false;
    }
    String attached = ((OptionSpec) option).longestName() + "=" + rest.peek();
    if (!command.commandLine().getParseResult().originalArgs().contains(attached)) {
      rest.push("yes");
    }
    return false;
  }

  @Override
  public Integer call() {
    NewFiles files = new NewFiles(folder);
    Map<Question, String> flags = flags();
    // Nobody should answer all questions in vain.
    String cluster = flags.getOrDefault(Question.CLUSTER, "");
    files.requireAbsent(
        new Project(Map.of(Question.CLUSTER, cluster), Application.SAMPLE).deploymentFiles());

    Defaults defaults = new Defaults(new ProjectFolder(folder), System.getenv());
    Project project = defaults.project(new Interview(flags, defaults, user()).run());
    Map<String, String> texts = project.files();
    Project.OPTIONAL.stream().filter(files::exists).forEach(texts::remove);
    files.write(texts);
    List<String> notIgnored =
        new DockerIgnore(defaults.folder().read(DockerIgnore.PATH)).lacks(project.dockerIgnore());
    String next = new NextSteps(project, folder, texts.keySet(), notIgnored).text();
    spec.commandLine().getOut().append(next).flush();
    return 0;
  }

  private Map<Question, String> flags() {
    Map<Question, String> flags = new EnumMap<>(Question.class);
    for (Question question : Question.values()) {
      Optional.<String>ofNullable(spec.findOption(question.flag()).getValue())
          .ifPresent(it -> flags.put(question, it));
    }
    return flags;
  }

  private static Optional<UnaryOperator<String>> user() {
    return Optional.ofNullable(System.console())
        .filter(Console::isTerminal)
        .map(console -> question -> ask(console, question));
  }

  private static String ask(Console console, String question) {
    String line = console.readLine("%s", question);
    if (line == null) {
      throw new CommandException("nothing was written, because the input has ended");
    }
    return line;
  }
}
