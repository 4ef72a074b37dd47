package dev.apiarist.cli.destination;

import dev.apiarist.cli.release.settings.ProjectFiles;
import dev.apiarist.cli.stack.files.Variables;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** A mixin for the commands that read a project's stack, but deploy nothing. */
public final class EnvFileOption {
  @Option(
      names = "--env-file",
      paramLabel = "FILE",
      description = "Read variables that your shell has not set. Can be repeated.")
  private List<Path> envFiles = new ArrayList<>();

  /** Returns the variables with which a release would read the stack. The cluster must exist. */
  public StackVariables variables(ProjectFiles project, ResolvedDestination target) {
    target.requireCluster();
    return StackVariables.read(project, Variables.read(envFiles), target);
  }
}
