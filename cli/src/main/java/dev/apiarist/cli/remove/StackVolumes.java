package dev.apiarist.cli.remove;

import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.destination.OtherUsers;
import dev.apiarist.cli.report.VolumePrice;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.Time;
import dev.apiarist.cli.stack.watch.Waiter;
import dev.apiarist.cluster.BlockVolumes;
import dev.apiarist.cluster.BlockVolumes.Mount;
import dev.apiarist.cluster.BlockVolumes.Snapshot;
import dev.apiarist.cluster.BlockVolumes.State;
import dev.apiarist.cluster.BlockVolumes.Volume;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Finds and deletes the files of a stack.
 *
 * @param ec2 the block volumes of its cluster
 */
record StackVolumes(BlockVolumes ec2, AwsAccess aws, OtherUsers others) {
  private static final Duration INTERVAL = Duration.ofSeconds(5);

  /**
   * Returns the block volumes that these services mount. It also returns those that they may have
   * mounted under an earlier name or in another zone, which the command keeps.
   */
  List<Remnant> blockVolumes(List<Spec> services) {
    List<Snapshot> snapshots = ec2.snapshots();
    List<Remnant> found = new ArrayList<>();
    for (Volume volume : ec2.volumes()) {
      Predicate<Spec> mounts = it -> mounts(it, volume);
      if (services.stream().anyMatch(mounts)) {
        found.add(remnant(volume, snapshots, others.ofVolume(volume.name(), mounts)));
      } else if (mayHaveMounted(services, volume) && !others.claimVolume(volume.name(), mounts)) {
        String why =
            "no service mounts it under this name in %s, so it may not be this stack's"
                .formatted(volume.zone());
        found.add(remnant(volume, snapshots, Optional.of(why)));
      }
    }
    return found;
  }

  private boolean mayHaveMounted(List<Spec> services, Volume volume) {
    return others.isNamedAfterStack(volume.name())
        || services.stream()
            .flatMap(it -> it.blockMounts().stream())
            .anyMatch(it -> it.canMean(it.zone(), volume.name()));
  }

  private Remnant remnant(Volume volume, List<Snapshot> all, Optional<String> whyKept) {
    long snapshots = all.stream().filter(it -> it.volume().equals(volume.id())).count();
    String size =
        volume.options().gibibytes() + " GiB" + (snapshots > 0 ? ", snapshots: " + snapshots : "");
    return new Remnant(
        Remnant.Kind.VOLUME,
        "the volume %s (%s, %s)".formatted(volume.name(), volume.id(), size),
        VolumePrice.text(volume.options())
            + (snapshots > 0 ? ", and 0.05 per GB in snapshots" : ""),
        whyKept,
        waiter -> awaitDetached(volume, waiter),
        () -> delete(volume));
  }

  /**
   * Returns the volumes and folders that are not in EBS.
   *
   * @param running the services whose files are on the nodes now
   */
  static List<Remnant> otherFiles(List<Spec> services, List<Spec> running) {
    Map<String, Remnant> found = new TreeMap<>();
    for (Spec spec : services) {
      List<String> sources = new ArrayList<>(spec.storage());
      sources.removeAll(spec.blockMounts().stream().map(Mount::name).toList());
      sources.removeIf(spec.service()::usesAsCache);
      sources.forEach(it -> found.put(it, otherFiles(it, spec, running)));
    }
    return List.copyOf(found.values());
  }

  private static Remnant otherFiles(String source, Spec service, List<Spec> running) {
    String what = "the files in " + source;
    if (!writesToNode(service, source)) {
      return Remnant.kept(
          Remnant.Kind.VOLUME, what, "by size", "the command deletes no files on a file server");
    }
    boolean isInUse = running.stream().anyMatch(it -> writesToNode(it, source));
    return Remnant.kept(
        isInUse ? Remnant.Kind.LOCAL_DATA : Remnant.Kind.VOLUME,
        what,
        "that of their node",
        "they last as long as their node, which may leave after a day");
  }

  private static boolean writesToNode(Spec service, String source) {
    return service.service().localData().stream().anyMatch(it -> it.source().equals(source));
  }

  private static boolean mounts(Spec service, Volume volume) {
    return service.blockMounts().stream()
        .anyMatch(it -> it.means(service.name(), volume.zone(), volume.name()));
  }

  private void awaitDetached(Volume volume, Waiter waiter) {
    while (ec2.volumes().stream().anyMatch(it -> it.id().equals(volume.id()) && isInUse(it))) {
      waiter.waitFor(
          volume.name(), "is detached about ten minutes after its last task has stopped");
      waiter.pause();
      Time.REAL.pause(INTERVAL);
    }
  }

  private static boolean isInUse(Volume volume) {
    return volume.state() != State.AVAILABLE && volume.state() != State.FAILED;
  }

  /** The volume is last, because only its ID leads another run to the snapshots. */
  private void delete(Volume volume) {
    for (Snapshot snapshot : ec2.snapshots()) {
      if (snapshot.volume().equals(volume.id())) {
        var _ =
            aws.query("ec2", "2016-11-15", "DeleteSnapshot", Map.of("SnapshotId", snapshot.id()));
      }
    }
    var _ = aws.query("ec2", "2016-11-15", "DeleteVolume", Map.of("VolumeId", volume.id()));
  }
}
