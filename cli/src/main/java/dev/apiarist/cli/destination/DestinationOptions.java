package dev.apiarist.cli.destination;

import dev.apiarist.cli.access.AwsOptions;
import dev.apiarist.cli.release.settings.ProjectFiles;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A mixin for the commands whose first argument is always a destination. */
public final class DestinationOptions {
  public static final String HELP =
      "A destination in the stack file, such as `production` or `local`.";

  /** Without a name, the message lists the destinations. */
  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "DESTINATION",
      hideParamSyntax = true,
      description = HELP)
  private String destination = "";

  @Option(names = "--local", description = ProjectOptions.LOCAL)
  private boolean local;

  @Mixin private ProjectOptions files = new ProjectOptions();
  @Mixin private AwsOptions awsOptions = new AwsOptions();

  public ProjectFiles project() {
    return files.project();
  }

  public ResolvedDestination resolve() {
    return files.resolve(destination, local, awsOptions);
  }
}
