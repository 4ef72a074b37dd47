package dev.apiarist.cli.stack.plan;

import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.TaskTemplate.Mount;
import dev.apiarist.json.Json;
import dev.apiarist.snapshot.MountReader;
import java.util.List;

/**
 * Decides whether two versions of a service can use the same files. That holds if its updates run
 * them at the same time anyway.
 */
final class SideBySide {
  private SideBySide() {}

  /** Judges by the present specification, because Swarm has followed it in the last update. */
  static boolean canRun(LiveService live) {
    return live.service().startsFirst() || (updatesInSteps(live) && sharesFiles(live));
  }

  /** Returns the mounts in which a version may leave files for the next one. */
  static List<Mount> data(Service version) {
    return version.dataMounts().stream()
        .filter(it -> it.kind() != Mount.Kind.ANONYMOUS_VOLUME)
        .toList();
  }

  private static boolean updatesInSteps(LiveService live) {
    long parallelism = live.spec().parallelism();
    return parallelism > 0 && parallelism < live.replicasWhenAwake().orElse(0);
  }

  /** The members of a database cluster each have their own files, which a version may convert. */
  private static boolean sharesFiles(LiveService live) {
    boolean isOnOneNode = live.lastNodes().size() == 1;
    return data(live.service()).stream()
        .allMatch(it -> !it.source().contains("{{") && (isOnOneNode || isOnNetwork(it, live)));
  }

  private static boolean isOnNetwork(Mount mount, LiveService live) {
    return mount.kind() == Mount.Kind.OTHER_VOLUME
        && Json.listAt(live.spec().json(), "TaskTemplate", "ContainerSpec", "Mounts").stream()
            .filter(it -> mount.target().equals(Json.at(it, "Target")))
            .noneMatch(MountReader::isUnsharedVolume);
  }
}
