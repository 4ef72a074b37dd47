package dev.apiarist.cli.report;

import dev.apiarist.cli.access.ClusterOptions;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.destination.ProjectOptions;
import dev.apiarist.cli.destination.ResolvedDestination;
import dev.apiarist.cli.destination.ShellSwarm;
import dev.apiarist.cli.release.settings.Destination;
import dev.apiarist.cli.release.settings.ProjectFiles;
import dev.apiarist.cli.view.Overview;
import dev.apiarist.cluster.DependencyException;
import java.util.Optional;

/**
 * Decides whether the first argument of {@code status} is a destination. A cluster of that name
 * wins, and so does a part of the present cluster.
 */
record StatusTarget(ClusterOptions options, ProjectOptions files) {
  /**
   * Empty if the arguments name no destination.
   *
   * @param isOnlyWord whether no second argument follows
   */
  Optional<ResolvedDestination> destination(boolean isOnlyWord) {
    if (!files.isGiven() && !meansDestination(options.name(), isOnlyWord)) {
      return Optional.empty();
    }
    ResolvedDestination target =
        files.resolve(options.name(), options.asksForLocalCloud(), options.awsOptions());
    System.err.println("apiarist: " + target.describe());
    return Optional.of(target);
  }

  private boolean meansDestination(String word, boolean isOnlyWord) {
    if (word.isEmpty() || files.find(word).isEmpty()) {
      return false;
    }
    if (options.namesKnownCluster(!word.equals(Destination.LOCAL))
        || (isOnlyWord && isPart(word))) {
      System.err.printf(
          "apiarist: %s is also a destination. To see that, add -c %s%n",
          word, ProjectFiles.DEFAULT_FILE);
      return false;
    }
    return true;
  }

  private boolean isPart(String word) {
    try {
      return options
          .clusterWithoutName()
          .map(it -> new Overview(it.reports().read()).has(word))
          .orElseGet(() -> ShellSwarm.read().hasPart(word));
    } catch (CommandException | DependencyException unreadable) {
      return false;
    }
  }
}
