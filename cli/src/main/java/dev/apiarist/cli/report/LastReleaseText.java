package dev.apiarist.cli.report;

import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.destination.ResolvedDestination;
import dev.apiarist.cli.stack.engine.DockerContext;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.engine.Time;
import dev.apiarist.cli.stack.release.Release;
import dev.apiarist.cli.stack.release.Releases;
import dev.apiarist.program.ProgramException;
import java.io.UncheckedIOException;
import java.util.List;

/**
 * Why the last release of a stack has failed. Releases are configs, which only Docker's API shows.
 */
final class LastReleaseText {
  private LastReleaseText() {}

  /**
   * Returns empty text if the release has not failed.
   *
   * @param nodes the IDs of the cluster's nodes
   */
  static String of(Cluster cluster, String stack, List<String> nodes) {
    if (cluster.name().isEmpty() && !cluster.isForeign()) {
      return advice(stack);
    }
    try (DockerContext manager = connect(cluster)) {
      return of(Swarm.connect(manager, stack, Time.REAL), nodes);
    } catch (CommandException | ProgramException | UncheckedIOException noAccess) {
      return advice(stack);
    }
  }

  /** The same for a destination, for which {@code stack releases} needs no context. */
  static String of(ResolvedDestination target, List<String> nodes) {
    String text = of(target.cluster(), target.stack(), nodes);
    return text.equals(advice(target.stack())) ? command(target.stack()) : text;
  }

  static String of(Swarm swarm, List<String> nodes) {
    // A context with the cluster's name may lead to another account or region.
    if (swarm.nodes().stream().noneMatch(it -> nodes.contains(it.id().value()))) {
      return advice(swarm.stack());
    }
    return new Releases(swarm)
        .read().releases().stream()
            .findFirst()
            .flatMap(Release::describeFailure)
            .map(it -> it + "\n")
            .orElse("");
  }

  /** {@code ./apiarist connect} names a context after its cluster. */
  private static DockerContext connect(Cluster cluster) {
    return cluster
        .local()
        .flatMap(it -> it.managers().stream().findFirst())
        .map(it -> DockerContext.of(it.environment()))
        .orElseGet(() -> new DockerContext(cluster.name()));
  }

  private static String advice(String stack) {
    return "With a Docker context for this swarm, " + command(stack);
  }

  private static String command(String stack) {
    return "./apiarist stack releases " + stack + " shows whether a release has failed.\n";
  }
}
