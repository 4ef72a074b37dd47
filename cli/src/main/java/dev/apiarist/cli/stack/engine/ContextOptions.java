package dev.apiarist.cli.stack.engine;

import dev.apiarist.cli.access.AwsOptions;
import dev.apiarist.cli.access.ClusterContext;
import dev.apiarist.cli.access.SwarmChoice;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A mixin for the commands that work in the swarm of a Docker context. */
public final class ContextOptions implements SwarmChoice {
  @Option(names = "--context", paramLabel = "NAME", description = "Use this Docker context.")
  private String context = "";

  @Mixin private AwsOptions awsOptions = new AwsOptions();

  /** Opens the chosen context, unless its cluster is in another region than {@code --region}. */
  public DockerContext open() {
    DockerContext docker = new DockerContext(context);
    new ClusterContext(Optional.empty(), docker.host(), System.getenv()).requireRegion(awsOptions);
    return docker;
  }

  public boolean isGiven() {
    return !context.isEmpty();
  }

  public AwsOptions awsOptions() {
    return awsOptions;
  }

  @Override
  public String putInto(String advice) {
    return context.isEmpty() ? advice : SwarmChoice.withContext(context, advice);
  }
}
