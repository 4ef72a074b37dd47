package dev.apiarist.cli.release;

import dev.apiarist.cli.access.AwsOptions;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.Prompt;
import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.destination.DestinationOptions;
import dev.apiarist.cli.destination.EnvFileOption;
import dev.apiarist.cli.destination.ProjectOptions;
import dev.apiarist.cli.destination.ResolvedDestination;
import dev.apiarist.cli.destination.StackVariables;
import dev.apiarist.cli.release.github.Deployer;
import dev.apiarist.cli.release.github.GitHubAccess;
import dev.apiarist.cli.release.settings.Destination;
import dev.apiarist.cli.release.settings.ProjectFiles;
import dev.apiarist.cli.stack.engine.Time;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lets a branch on GitHub release to a destination. */
@Command(
    name = "github",
    header = "Let a branch on GitHub release to a destination.",
    description = {
      "Creates or updates the IAM role for the repository and the branch that the destination's key `github` names, and stores it in a variable of the repository."
          + " Anyone who can push to that branch is then root on the swarm. You need GitHub's CLI `gh`.",
      "See docs/releases.md#deploy-from-ci."
    })
public final class GitHubCommand implements Callable<Integer> {
  /** Without a name, the message lists the destinations. */
  @Parameters(
      arity = "0..1",
      paramLabel = "DESTINATION",
      hideParamSyntax = true,
      description = DestinationOptions.HELP)
  private String name = "";

  @Mixin private ProjectOptions files = new ProjectOptions();
  @Mixin private AwsOptions awsOptions = new AwsOptions();
  @Mixin private EnvFileOption envFiles = new EnvFileOption();

  @Option(names = "--remove", description = "Remove the role and the variable.")
  private boolean removes;

  @Option(
      names = "--yes",
      description = "Do not ask before a further branch gets access to the cluster.")
  private boolean isConfirmed;

  @Override
  public Integer call() {
    ProjectFiles project = files.project();
    Destination destination = project.settings().destination(name);
    awsOptions.requireRegion("the destination " + name, destination.region());
    Destination.Branch branch = destination.github().orElseThrow(() -> lacksBranch(destination));
    ResolvedDestination target = files.resolve(name, false, awsOptions);
    Terminal out = new Terminal(System.out, Time.REAL);
    out.line(target.describe());
    Deployer deployer =
        new Deployer(
            destination.name(),
            target.caller().partition(),
            target.caller().account(),
            destination.region(),
            target.cluster().name(),
            destination.stack(),
            project.settings().repository().orElse(destination.stack()),
            removes ? List.of() : secretSources(project, target),
            branch.repository(),
            branch.name());
    GitHubAccess access = new GitHubAccess(target.aws(), out, this::confirm);
    if (removes) {
      access.revoke(deployer);
    } else {
      access.grant(deployer);
    }
    return 0;
  }

  private List<String> secretSources(ProjectFiles project, ResolvedDestination target) {
    StackVariables variables = envFiles.variables(project, target);
    return List.copyOf(variables.outline(target.destination()).sources().values());
  }

  private void confirm(String question) {
    if (!isConfirmed) {
      Prompt.standard().requireYes(question);
    }
  }

  private static CommandException lacksBranch(Destination destination) {
    return new CommandException(
        destination.isLocal()
            ? "GitHub cannot release to the local cloud"
            : "the destination %s lacks this line: github: {repository: OWNER/NAME, branch: main}"
                .formatted(destination.name()));
  }
}
