package dev.apiarist.cli.stack.plan;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.MinorVersion;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.watch.Failure;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Version;
import dev.apiarist.cluster.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Refuses to add an {@code apiarist.} label on a cluster that is older than the CLI. Its functions
 * may not know the label. They would drop the routes of the service, because a label may limit
 * access.
 */
public final class AddedLabels {
  private AddedLabels() {}

  /**
   * Passes unless a service gets a label that it lacks, and the cluster is known to be older.
   *
   * @param wanted the services as the user's files describe them
   * @param cluster returns the cluster's version; empty if it is unknown. It is asked only if a
   *     label is added
   * @throws CommandException with the services and their labels
   */
  public static void requireCurrentCluster(
      List<Spec> wanted, List<LiveService> running, Supplier<Optional<MinorVersion>> cluster) {
    List<Failure> additions = new ArrayList<>();
    for (Spec spec : wanted) {
      Set<String> added = addedBy(spec, running);
      // Each deployment creates its migrations again, and a migration has no route to lose.
      if (!added.isEmpty() && !Workload.isMigration(spec.service())) {
        additions.add(new Failure(spec.name(), "it would get " + String.join(", ", added)));
      }
    }
    if (additions.isEmpty()) {
      return;
    }
    MinorVersion cli = MinorVersion.read(Version.current()).orElseThrow();
    Optional<MinorVersion> older = cluster.get().filter(cli::isAfter);
    if (older.isPresent()) {
      String summary =
          "the cluster runs Apiarist %s, and may not know the labels of %s"
              .formatted(older.get(), cli);
      throw new CommandException(
          Failure.list(summary, additions)
              + "\n  First update the cluster with ./apiarist deploy. No service has changed");
    }
  }

  private static Set<String> addedBy(Spec spec, List<LiveService> running) {
    Set<String> keys = new TreeSet<>(spec.service().labels().keySet());
    keys.removeIf(it -> !it.startsWith(LabelKeys.PREFIX));
    running.stream()
        .filter(it -> it.name().equals(spec.name()))
        .forEach(it -> keys.removeAll(it.service().labels().keySet()));
    return keys;
  }
}
