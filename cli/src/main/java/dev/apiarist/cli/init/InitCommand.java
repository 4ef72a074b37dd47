package dev.apiarist.cli.init;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.local.checkout.Checkout;
import java.io.Console;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Writes the files of a new project. */
@Command(
    name = "init",
    header = "Write the files that take an application to production.",
    description = {
      "The command writes the cluster's file, a stack file, a GitHub workflow and their scripts. It needs neither AWS nor Docker, and overwrites nothing.",
      "It asks for each answer that no flag gives. Without a terminal, it uses the defaults.",
      "See docs/first-application.md."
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
      command.addOption(
          OptionSpec.builder(question.flag())
              .type(String.class)
              .paramLabel(question.isSwitch() ? "ANSWER" : question.name())
              .arity(question.isSwitch() ? "0..1" : "1")
              .fallbackValue("yes")
              .description("%s (default: %s).".formatted(question.text, question.byDefault))
              .build());
    }
    return command;
  }

  @Override
  public Integer call() {
    NewFiles files = new NewFiles(folder);
    boolean hasOwnImage = Files.exists(folder.resolve("Dockerfile"));
    // Nobody should answer all questions in vain.
    files.requireAbsent(new Project(Map.of(), hasOwnImage).paths());

    Interview interview = new Interview(flags(), new Defaults(folder, System.getenv()), user());
    Project project = new Project(interview.run(), hasOwnImage);
    String next = new NextSteps(project, folder, Checkout.here().environmentFile()).text();
    files.write(project.files());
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
