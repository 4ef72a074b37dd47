package dev.apiarist.cli.stack.plan;

import dev.apiarist.cli.stack.engine.DeclaredMount;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.release.Release;
import dev.apiarist.cluster.Disposable;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.TaskTemplate.Mount;
import dev.apiarist.data.DataNote;
import dev.apiarist.data.NodeData;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds the volumes and folders that a new version would no longer use.
 *
 * @param stack all services as they will be after the deployment
 */
record AbandonedData(Situation situation, Collection<Spec> stack) {
  private static final String LAST_RESORT =
      ". If the files are not needed, add " + LocalVolumes.FLAG;

  /** Returns a refusal for each mount whose files the new version would lack. */
  List<String> find(LiveService live, Spec next) {
    List<String> refusals = new ArrayList<>();
    for (Mount mount : dataOf(live)) {
      if (!Disposable.covers(next.service(), mount.target())) {
        loss(live, mount, next).ifPresent(refusals::add);
      }
    }
    return refusals;
  }

  /** Returns the refusals for a new service that has another volume where a pruned one had data. */
  List<String> findAfterRename(LiveService pruned, Spec next) {
    return dataOf(pruned).stream()
        .filter(it -> next.mountAt(it.target()).isPresent())
        .filter(it -> !Disposable.covers(next.service(), it.target()))
        .filter(it -> mounts(next.service(), it) || !isWrittenByServer(it))
        .flatMap(it -> loss(pruned, it, next).stream())
        .toList();
  }

  /**
   * Returns the refusals for a new service whose name is in the notes of files that nothing mounts.
   * Only the files that it used last count, because it has given up the others before its removal.
   */
  List<String> findAfterRemoval(Service next) {
    if (situation.allowsEmptyVolumes()) {
      return List.of();
    }
    NodeData data = new DataHomes(situation.state()).nodeData();
    TreeMap<Instant, List<String>> byLastUse = new TreeMap<>();
    for (Node node : situation.state().nodes()) {
      for (DataNote note : data.on(node)) {
        if (note.service().equals(next.name()) && note.unusedSince().isPresent()) {
          List<String> refusals =
              byLastUse.computeIfAbsent(note.unusedSince().get(), _ -> new ArrayList<>());
          if (!isMounted(note.source()) && !Disposable.covers(next, note.source())) {
            refusals.add(
                "it would leave %s behind on %s, and start without its files. Mount it as before the service was removed%s"
                    .formatted(
                        note.describe(), situation.volumes().names(List.of(node)), LAST_RESORT));
          }
        }
      }
    }
    return byLastUse.isEmpty() ? List.of() : byLastUse.lastEntry().getValue();
  }

  private boolean isMounted(String source) {
    return stack.stream()
        .flatMap(it -> it.service().mounts().stream())
        .anyMatch(it -> it.source().equals(source));
  }

  private List<Mount> dataOf(LiveService live) {
    Service service = live.service();
    if (situation.allowsEmptyVolumes()) {
      return List.of();
    }
    return service.dataMounts().stream()
        .filter(it -> !(it.writesToNode() && NodeData.isAgent(service)))
        .filter(it -> !declared(live.spec(), it).isInMemory() && !wasNeverUsed(live, it))
        .toList();
  }

  private Optional<String> loss(LiveService live, Mount mount, Spec next) {
    DeclaredMount old = declared(live.spec(), mount);
    List<DeclaredMount> sameName =
        next.mounts().stream()
            .filter(it -> it.type().equals(old.type()) && it.source().equals(old.source()))
            .toList();
    if (!sameName.isEmpty()) {
      return changedVolume(old, sameName.getFirst())
          .or(() -> movedFiles(old, sameName))
          .or(() -> hiddenFiles(live.spec(), old, next));
    }
    boolean isKept =
        mounts(next.service(), mount)
            || next.mountAt(mount.target())
                .map(it -> it.hasSnapshot() || it.hasDeviceOf(old) || isCopy(live, mount, it))
                .orElseGet(() -> isWrittenByServer(mount));
    if (isKept) {
      return Optional.empty();
    }
    return Optional.of(
        "it would leave the %s %s behind, and start without its files in %s. Keep that mount as it was"
                .formatted(
                    mount.kind() == Mount.Kind.FOLDER ? "folder" : "volume",
                    mount.source(),
                    mount.target())
            + LAST_RESORT);
  }

  /** A node keeps the driver and the options of a volume that it has used (docker/cli#1279). */
  private static Optional<String> changedVolume(DeclaredMount old, DeclaredMount next) {
    boolean hasOtherDriver = !old.driver().equals(next.driver());
    if (old.hasLocalDriver() && (hasOtherDriver || !old.options().equals(next.options()))) {
      return Optional.of(
          "the volume %s would get other options, which its node ignores as long as it has a volume of that name. Give the volume a new name, and copy the files: docs/data.md#from-a-local-volume"
                  .formatted(old.source())
              + LAST_RESORT);
    }
    if (hasOtherDriver && !next.hasSnapshot()) {
      return Optional.of(
          "the volume %s would get the driver %s, and its files would stay with %s. Keep the driver, or name a snapshot: docs/data.md#snapshots-and-the-loss-of-a-zone"
                  .formatted(old.source(), next.driver(), old.driver())
              + LAST_RESORT);
    }
    return Optional.empty();
  }

  /** Finds files that the containers would get at another path, as after a typing error. */
  private static Optional<String> movedFiles(DeclaredMount old, List<DeclaredMount> sameName) {
    if (sameName.stream()
        .anyMatch(it -> it.isAt(old.target()) && it.subpath().equals(old.subpath()))) {
      return Optional.empty();
    }
    return Optional.of(
        "it would no longer find the files of %s in %s, because that mount gets another path or subpath. The files stay. If the new version looks for them there, add %s"
            .formatted(old.source(), old.target(), LocalVolumes.FLAG));
  }

  /** Finds a new mount that covers a part of the old one. */
  private static Optional<String> hiddenFiles(Spec present, DeclaredMount old, Spec next) {
    return next.service().dataMounts().stream()
        .filter(
            it ->
                declared(next, it).isBelow(old.target()) && present.mountAt(it.target()).isEmpty())
        .findFirst()
        .map(
            it ->
                "its new mount at %s would hide the files that %s has there. If there are none, or you have copied them, add %s"
                    .formatted(it.target(), old.source(), LocalVolumes.FLAG));
  }

  /** The manual's steps for a copy to a block volume begin by switching the service off. */
  private static boolean isCopy(LiveService live, Mount old, DeclaredMount next) {
    Service service = live.service();
    return old.writesToNode()
        && next.isBlockVolume()
        && service.replicas().orElse(1) == 0
        && !service.isOn("autoscale", true);
  }

  /** A release with a mistyped folder starts no container, and its correction loses nothing. */
  private boolean wasNeverUsed(LiveService live, Mount mount) {
    List<Release> releases =
        situation.history().releases().stream()
            .filter(
                release ->
                    release
                        .find(live.name())
                        .filter(it -> mounts(it.spec().service(), mount))
                        .isPresent())
            .toList();
    return !releases.isEmpty()
        && releases.stream()
            .allMatch(it -> it.state() != Release.State.SUCCEEDED && situation.runs(live, it))
        && !live.tasks().isEmpty()
        && live.tasksOf(live.spec()).stream().noneMatch(it -> it.container().isPresent());
  }

  private boolean isWrittenByServer(Mount mount) {
    return stack.stream()
        .map(Spec::service)
        .filter(it -> !it.runsToCompletion())
        .flatMap(it -> it.mounts().stream())
        .anyMatch(it -> !it.isReadOnly() && it.source().equals(mount.source()));
  }

  private static boolean mounts(Service service, Mount mount) {
    return service.mounts().stream().anyMatch(it -> it.source().equals(mount.source()));
  }

  private static DeclaredMount declared(Spec spec, Mount mount) {
    return spec.mountAt(mount.target()).orElseThrow();
  }
}
