package dev.apiarist.cli;

import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Prints the script with which bash and zsh complete commands and options. */
@Command(
    name = CompletionCommand.NAME,
    header = "Print a completion script for bash and zsh.",
    description = {
      "The script completes commands and options. To load it into your current shell, run"
          + " `source <(./apiarist completion)`.",
      "See docs/install.md#shell-completion."
    })
final class CompletionCommand implements Callable<Integer> {
  static final String NAME = "completion";

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() {
    // The launcher script runs help.
    CommandLine all = spec.root().commandLine().addSubcommand("help", CommandSpec.create());
    PrintWriter out = spec.commandLine().getOut();
    // picocli looks for the command in every word. In `status demo`, it would find `demo`.
    out.print(
        AutoComplete.bash("apiarist", all)
            .replaceAll(
                "if CompWordsContainsArray \"\\$\\{(\\w+)\\[@]}\";",
                "if [ \"\\${COMP_WORDS[*]:1:\\${#$1[@]}}\" = \"\\${$1[*]}\" ];")
            // It would also end the completion of all aliases in zsh.
            .replace("  setopt COMPLETE_ALIASES\n", ""));
    out.flush();
    return 0;
  }
}
