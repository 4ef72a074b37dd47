package dev.apiarist.cli.destination;

import dev.apiarist.cli.access.AwsOptions;
import dev.apiarist.cli.release.settings.Destination;
import dev.apiarist.cli.release.settings.ProjectFiles;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A mixin that chooses the stack files and one of their destinations. */
public final class ProjectOptions {
  /** Without a name, the message lists the destinations. */
  @Parameters(
      arity = "0..1",
      paramLabel = "DESTINATION",
      hideParamSyntax = true,
      description = "A destination in the stack file, such as `production` or `local`.")
  private String destination = "";

  @Option(
      names = {"-c", "--compose-file"},
      paramLabel = "FILE",
      split = ",",
      hideParamSyntax = true,
      description =
          "A stack file (default: stack.yml). Can be repeated. The first has the destinations.")
  private List<String> files = new ArrayList<>();

  @Mixin private AwsOptions awsOptions = new AwsOptions();

  public ProjectFiles project() {
    return ProjectFiles.read(files.isEmpty() ? List.of(ProjectFiles.DEFAULT_FILE) : files);
  }

  public Destination destination(ProjectFiles project) {
    Destination chosen = project.settings().destination(destination);
    if (chosen.isLocal()) {
      awsOptions.refuseForLocalCloud("leave them out");
    }
    awsOptions.requireRegion("the destination " + chosen.name(), chosen.region());
    return chosen;
  }
}
