package dev.apiarist.cli.destination;

import dev.apiarist.cli.access.ClusterContext;
import dev.apiarist.cli.stack.engine.DockerContext;
import java.util.Optional;

/**
 * The manager that a command's arguments lead to.
 *
 * @param destination empty for the swarm of a Docker context
 * @param name the full name of the service or the stack that they mean
 */
public record ChosenSwarm(
    DockerContext docker, Optional<ResolvedDestination> destination, String name)
    implements AutoCloseable {
  /** Says what the destination is. Standard output is for the command's own result. */
  static ChosenSwarm of(ResolvedDestination target, String name) {
    System.err.println("apiarist: " + target.describe());
    return new ChosenSwarm(target.openManager(), Optional.of(target), name);
  }

  /** Returns the destination's stack, or an empty text. */
  public String stack() {
    return destination.map(ResolvedDestination::stack).orElse("");
  }

  /** Returns the way from the manager to its cluster, which a plain swarm does not have. */
  public ClusterContext clusterContext() {
    return new ClusterContext(
        destination
            .map(it -> it.cluster().name())
            .or(() -> ClusterContext.clusterIn(docker.description())),
        docker.host(),
        destination.map(ResolvedDestination::shell).orElseGet(System::getenv));
  }

  /** Returns a text such as "the destination production" or "the Docker context shop". */
  public String place() {
    return destination
        .map(it -> "the destination " + it.destination().name())
        .orElse("the Docker context " + docker.name());
  }

  /** Names the Docker context. A destination has been named already. */
  public void announce() {
    if (destination.isEmpty()) {
      System.err.printf("apiarist: using %s (%s)%n", place(), docker.host());
    }
  }

  @Override
  public void close() {
    docker.close();
  }
}
