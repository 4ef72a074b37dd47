package dev.apiarist.cli.destination;

import static java.util.stream.Collectors.joining;

import dev.apiarist.cli.access.Advice;
import dev.apiarist.cli.access.AwsOptions;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.SwarmChoice;
import dev.apiarist.cli.release.settings.Destination;
import dev.apiarist.cli.release.settings.ProjectFiles;
import dev.apiarist.infra.config.ConfigException;
import dev.apiarist.program.ShellWord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * A mixin that chooses the stack files, and resolves one of their destinations. From then on, the
 * command's remedies name that destination.
 */
public final class ProjectOptions implements SwarmChoice {
  /** The help for {@code --local} in a command that takes a destination. */
  static final String LOCAL = "Use the destination's rehearsal in the local cloud.";

  @Option(
      names = {"-c", "--compose-file"},
      paramLabel = "FILE",
      split = ",",
      hideParamSyntax = true,
      description =
          "A stack file (default: stack.yml). Can be repeated. The first has the destinations.")
  private List<String> files = new ArrayList<>();

  private volatile @Nullable DestinationAdvice advice;

  /** Whether the user has named the files, and so means a destination. */
  public boolean isGiven() {
    return !files.isEmpty();
  }

  public ProjectFiles project() {
    return ProjectFiles.read(isGiven() ? files : List.of(ProjectFiles.DEFAULT_FILE));
  }

  /**
   * Returns the destination of this folder's project that a word names. A broken stack file is only
   * reported, because the word may mean something else.
   */
  public Optional<Destination> find(String word) {
    try {
      return ProjectFiles.inThisFolder().map(it -> it.settings().destinations().get(word));
    } catch (CommandException | ConfigException broken) {
      Advice.err()
          .println("apiarist: warning: cannot read the destinations: " + broken.getMessage());
      return Optional.empty();
    }
  }

  /**
   * Finds the account and the cluster of a destination.
   *
   * @param inLocalCloud whether {@code --local} is given
   */
  public ResolvedDestination resolve(String name, boolean inLocalCloud, AwsOptions aws) {
    Destination written = project().settings().destination(name);
    Destination chosen = inLocalCloud ? written.inLocalCloud() : written;
    if (chosen.isLocal()) {
      aws.refuseForLocalCloud("leave them out");
    }
    aws.requireRegion("the destination " + name, chosen.region());
    ResolvedDestination target = ResolvedDestination.of(chosen, System.getenv());
    String options =
        (chosen.equals(written) ? "" : " --local")
            + files.stream().map(it -> " -c " + ShellWord.quoteIfNeeded(it)).collect(joining())
            + aws.forRemedies(Optional.empty());
    advice = new DestinationAdvice(target, options, target.clusterOptions(aws));
    return target;
  }

  @Override
  public boolean knowsCluster() {
    return advice != null;
  }

  @Override
  public String putInto(String text) {
    DestinationAdvice chosen = advice;
    return chosen == null ? text : chosen.putInto(text);
  }
}
