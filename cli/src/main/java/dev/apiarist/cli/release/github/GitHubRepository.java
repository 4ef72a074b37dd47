package dev.apiarist.cli.release.github;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.Terminal;
import dev.apiarist.program.Command;
import dev.apiarist.program.ProgramException;
import dev.apiarist.settings.Addresses;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Reads and changes the deployer's repository with GitHub's CLI.
 *
 * @param programs runs a command line
 */
record GitHubRepository(
    Deployer deployer, Function<List<String>, Command.Result> programs, Terminal out) {
  private static final int NOT_RUN = 127;

  /** Returns the subject of the tokens that GitHub gives to the branch's workflows. */
  String subject() {
    if (!deployer.repository().matches(Addresses.REPOSITORY)) {
      throw new CommandException(
          "name one repository as OWNER/NAME, not '" + deployer.repository() + "'");
    }
    if (!deployer.branch().matches("[^*?$:\\[\\s]+")) {
      throw new CommandException(
          "name one branch without wildcards, not '" + deployer.branch() + "'");
    }
    String prefix = subjectPrefix();
    if (!prefix.matches("repo:[^*?$:\\s]+")) {
      throw new CommandException("GitHub's subject '" + prefix + "' does not name one repository");
    }
    return prefix + ":ref:refs/heads/" + deployer.branch();
  }

  /** GitHub names some repositories with their IDs, as in {@code repo:acme@1/shop@2}. */
  private String subjectPrefix() {
    Command.Result prefix = read("oidc/customization/sub", ".sub_claim_prefix");
    if (!prefix.succeeded()) {
      String fix =
          prefix.status() == NOT_RUN
              ? "Install GitHub's CLI (https://cli.github.com), and log"
              : "Log";
      throw new CommandException(
          "cannot ask GitHub about %s: %s\n  %s in as an administrator of that repository: gh auth login"
              .formatted(deployer.repository(), prefix.error(), fix));
    }
    if (read("oidc/customization/sub", ".use_default").output().equals("false")) {
      throw new CommandException(
          "%1$s has its own template for the subjects of its tokens, so AWS would refuse its workflows\n  To use GitHub's default: gh api --method PUT repos/%1$s/actions/oidc/customization/sub -F use_default=true\n  That also changes the tokens for the repository's other roles"
              .formatted(deployer.repository()));
    }
    return prefix.output().isEmpty() ? "repo:" + deployer.repository() : prefix.output();
  }

  void setVariable() {
    if (readVariable().output().equals(deployer.roleArn())) {
      out.line("The variable " + deployer.variable() + " names the role already.");
      return;
    }
    changeVariable("Set", "set", deployer.variable(), "--body", deployer.roleArn());
  }

  /** Keeps a variable that names another role. */
  void deleteVariable() {
    Command.Result value = readVariable();
    if (value.error().contains("HTTP 404")) {
      out.line(
          "gh finds no variable %s in %s.".formatted(deployer.variable(), deployer.repository()));
    } else if (value.succeeded() && !value.output().equals(deployer.roleArn())) {
      out.line("The variable " + deployer.variable() + " stays, because it names another role.");
    } else {
      changeVariable("Deleted", "delete", deployer.variable());
    }
  }

  /** A failure only prints the command, because the work in AWS is done. */
  private void changeVariable(String done, String... arguments) {
    List<String> command = new ArrayList<>(List.of("gh", "variable"));
    command.addAll(List.of(arguments));
    command.addAll(List.of("--repo", deployer.repository()));
    Command.Result result = run(command);
    if (result.succeeded()) {
      out.success(
          "%s the variable %s of %s.".formatted(done, deployer.variable(), deployer.repository()));
      return;
    }
    out.line(
        "warning: the variable %s is unchanged: %s".formatted(deployer.variable(), result.error()));
    out.line("Run this as an administrator of the repository:");
    out.plain("  " + String.join(" ", command));
  }

  private Command.Result readVariable() {
    return read("variables/" + deployer.variable(), ".value");
  }

  private Command.Result read(String path, String member) {
    return run(
        List.of(
            "gh", "api", "repos/" + deployer.repository() + "/actions/" + path, "--jq", member));
  }

  private Command.Result run(List<String> command) {
    try {
      return programs.apply(command);
    } catch (ProgramException failed) {
      return new Command.Result(NOT_RUN, "", String.valueOf(failed.getMessage()));
    }
  }
}
