package dev.apiarist.cli.deploy;

import dev.apiarist.autoscaling.plan.ResourceText;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.group.KeptDisk;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Says what the removal of a cluster does to the disks of its nodes.
 *
 * @param reader may read the stack and the disks
 */
record KeptDisks(String cluster, Account reader) {
  /** Returns what the user must know before the removal. The deployed functions decide. */
  String announce() {
    String start = "Removing the cluster terminates its nodes. ";
    String version = reader.version(cluster);
    if (DataVersion.isReachedBy(version)) {
      return start
          + "The disks of nodes with local data stay, and cost money until you delete them.";
    }
    return start
        + "%s, all data in their local volumes is deleted. To keep their disks, first run deploy, and wait until ./apiarist volumes lists them."
            .formatted(
                version.isEmpty()
                    ? "If it is older than " + DataVersion.FIRST
                    : "Because it runs " + Excerpt.printable(version));
  }

  /** Returns the disks that have stayed, with the commands that delete them; empty if none has. */
  String explain() {
    Optional<List<KeptDisk>> disks = read();
    if (disks.isEmpty()) {
      return """

      The disks of nodes with local data stay, and cost money until you delete them. They could not be listed. To find and delete them:
        aws ec2 describe-volumes --filters Name=tag:%1$s,Values=%2$s --query "Volumes[].[VolumeId,Size,Tags[?Key=='%3$s']|[0].Value]"%4$s
        aws ec2 delete-volume --volume-id vol-…%4$s
      """
          .formatted(KeptDisk.CLUSTER_TAG, cluster, KeptDisk.SERVICES_TAG, reader.options());
    }
    return disks.get().isEmpty() ? "" : list(disks.get());
  }

  private Optional<List<KeptDisk>> read() {
    try {
      return Optional.of(reader.aws().clients().nodeDisks(cluster).list());
    } catch (DependencyException | CommandException unknown) {
      return Optional.empty();
    }
  }

  private String list(List<KeptDisk> disks) {
    return String.format(
        Locale.ROOT,
        """

        The cluster leaves %s, for about $%.2f a month at the prices of us-east-1.
        Nothing deletes them now that its functions are gone. To get files back, see docs/runbook.md#files-from-a-kept-disk.
        To delete them with their data:
        %s\
        """,
        ResourceText.count(disks.size(), "kept disk"),
        disks.stream().mapToDouble(KeptDisk::monthlyCost).sum(),
        disks.stream().map(this::deletion).collect(Collectors.joining()));
  }

  /** The description has its own line, because an interactive zsh has no comments. */
  private String deletion(KeptDisk disk) {
    List<String> services = disk.contents().services().list();
    String description =
        "%d GiB, %s%s"
            .formatted(
                disk.gibibytes(),
                services.isEmpty() ? "contents unknown" : "data of " + String.join(", ", services),
                disk.attachedTo().map(it -> ", still attached to " + it).orElse(""));
    return "  %s:\n    aws ec2 delete-volume --volume-id %s%s\n"
        .formatted(Excerpt.printable(description), disk.id(), reader.options());
  }
}
