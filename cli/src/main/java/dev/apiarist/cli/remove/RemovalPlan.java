package dev.apiarist.cli.remove;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.destination.ResolvedDestination;
import dev.apiarist.cli.release.settings.Destination;
import dev.apiarist.cli.report.Table;
import dev.apiarist.cli.stack.plan.LocalVolumes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * What a removal takes away, and what it leaves.
 *
 * @param services the names of those that run now
 * @param deletesData whether {@code --delete-data} is given
 */
record RemovalPlan(List<String> services, List<Remnant> remnants, boolean deletesData) {
  List<Remnant> deleted() {
    return remnants.stream().filter(this::isDeleted).toList();
  }

  private boolean isDeleted(Remnant remnant) {
    return deletesData && remnant.whyKept().isEmpty();
  }

  String text() {
    List<List<String>> staying =
        remnants.stream()
            .filter(it -> !isDeleted(it))
            .map(it -> List.of(it.what(), it.cost(), it.whyKept().orElse("")))
            .toList();
    String text =
        Table.of(
                List.of("WILL BE REMOVED"),
                services.stream().map(it -> List.of("the service " + it)).toList())
            + Table.of(
                List.of("WILL BE DELETED FOR GOOD"),
                deleted().stream().map(it -> List.of(it.what())).toList())
            + Table.of(List.of("STAYS", "$ A MONTH", "NOTE"), staying);
    return "\n" + text + (staying.isEmpty() ? "" : "Dollars: list prices of us-east-1\n");
  }

  /** Refuses local data, because its node may leave a day after the service is removed. */
  void requireNoLoss() {
    List<String> lost =
        remnants.stream()
            .filter(it -> it.kind() == Remnant.Kind.LOCAL_DATA)
            .map(Remnant::what)
            .toList();
    if (!lost.isEmpty()) {
      throw new CommandException(
          "nothing was changed, because %s would be lost with the node\n  Save the files that you need, and then add %s"
              .formatted(String.join(" and ", lost), LocalVolumes.FLAG));
    }
  }

  /** Another stack may have begun to use the data while the command asked and waited. */
  void requireNoNewUser(Supplier<List<Remnant>> now) {
    if (deleted().isEmpty()) {
      return;
    }
    List<String> kept = remnants.stream().filter(it -> !isDeleted(it)).map(Remnant::what).toList();
    for (Remnant remnant : now.get()) {
      if (!isDeleted(remnant) && !kept.contains(remnant.what())) {
        throw new CommandException(
            "no data was deleted, because %s must stay now: %s"
                .formatted(remnant.what(), remnant.whyKept().orElseThrow()));
      }
    }
  }

  String question(ResolvedDestination target) {
    return "Remove %s %s%s?"
        .formatted(
            target.destination().name(),
            target.place(),
            deletesData ? ", and delete its data" : "");
  }

  /**
   * Returns the next steps after the removal.
   *
   * @param options those that read the stack file in the same way
   */
  List<String> advice(Destination destination, String options) {
    List<String> lines = new ArrayList<>();
    if (!deletesData && remnants.stream().anyMatch(it -> it.whyKept().isEmpty())) {
      lines.add(
          "A release finds its data again. To delete the data: ./apiarist remove DESTINATION --delete-data"
              + options);
    }
    if (destination.github().isPresent()) {
      lines.add(
          "A push to GitHub would release it again. To prevent that: ./apiarist github DESTINATION --remove");
    }
    return lines;
  }
}
