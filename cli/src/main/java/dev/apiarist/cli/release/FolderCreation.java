package dev.apiarist.cli.release;

import dev.apiarist.cli.destination.ClusterFileSystem;
import dev.apiarist.cli.stack.engine.DeclaredMount;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cli.stack.files.WantedService;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.cluster.Task;
import dev.apiarist.json.Json;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds a migration that creates a stack's folders on the cluster's file system. NFS mounts only a
 * folder that exists, and AWS has no call that creates one.
 */
record FolderCreation(ClusterFileSystem fileSystem, String stack, StackState state) {
  private static final String MOUNT_POINT = "/apiarist-file-system";

  /**
   * Every user may write to a new folder, because an image does not show who will: many start as
   * root, and then serve as another user. A folder that exists keeps its owner and its mode.
   */
  private static final List<String> CREATE = List.of("mkdir", "-p", "-m", "0777");

  /** Does nothing if running tasks show that all folders exist. */
  void addTo(Map<String, WantedService> services) {
    List<WantedService> waiting =
        services.values().stream().filter(it -> newMounts(it).findAny().isPresent()).toList();
    if (waiting.isEmpty()) {
      return;
    }
    WantedService job = job(waiting);
    for (WantedService service : waiting) {
      if (startsEarly(service, services.values())) {
        Set<String> needs = new HashSet<>(service.dependsOn());
        needs.add(job.name());
        services.put(service.name(), new WantedService(service.spec(), service.login(), needs));
      }
    }
    services.put(job.name(), job);
  }

  private Stream<DeclaredMount> newMounts(WantedService service) {
    return service.spec().mounts().stream()
        .filter(it -> fileSystem.folderOf(it).isPresent() && !isInUse(it));
  }

  private boolean isInUse(DeclaredMount mount) {
    return state.services().values().stream()
        .filter(it -> it.currentTasks().anyMatch(Task::isRunning))
        .flatMap(it -> it.spec().mounts().stream())
        .anyMatch(mount::hasDeviceOf);
  }

  /** All other services start after the migrations anyway. */
  private static boolean startsEarly(WantedService service, Collection<WantedService> all) {
    return service.isMigration()
        || all.stream().anyMatch(it -> it.isMigration() && it.dependsOn().contains(service.name()));
  }

  /** It borrows the image and the nodes of a service that waits, so it needs nothing new. */
  private WantedService job(List<WantedService> waiting) {
    WantedService model = waiting.getFirst();
    List<DeclaredMount> mounts = waiting.stream().flatMap(this::newMounts).toList();
    Map<String, String> labels =
        Map.of(StackDeployment.NAMESPACE, stack, LabelKeys.PREFIX + "migration", "true");
    Map<String, @Nullable Object> task =
        Json.object(
            "ContainerSpec", container(model.spec(), mounts),
            "Placement", Map.of("Constraints", model.spec().service().constraints()),
            "RestartPolicy", Map.of("Condition", "none"));
    Map<String, @Nullable Object> spec =
        Json.object("Name", stack + "_create-folders", "Labels", labels, "TaskTemplate", task);
    spec.put("Mode", Map.of("ReplicatedJob", Map.of()));
    return new WantedService(new Spec(Json.parseObject(Json.write(spec))), model.login(), Set.of());
  }

  private Map<String, Object> container(Spec model, List<DeclaredMount> mounts) {
    List<String> command = new ArrayList<>(CREATE);
    mounts.stream()
        .flatMap(it -> fileSystem.folderOf(it).stream())
        .distinct()
        .sorted()
        .forEach(it -> command.add(MOUNT_POINT + it));
    return Map.of(
        "Image", model.image().reference(),
        "Labels", Map.of(StackDeployment.NAMESPACE, stack),
        "User", "0",
        "Healthcheck", Map.of("Test", List.of("NONE")),
        "Command", command,
        "Mounts", List.of(rootMount(mounts.getFirst())));
  }

  /**
   * A node keeps the options of a volume by its name. Another file system needs a new name for the
   * user's volume, so this name follows that one.
   */
  private Map<String, Object> rootMount(DeclaredMount first) {
    Map<String, Object> driver = Map.of("Name", "local", "Options", fileSystem.driverOptions("/"));
    return Map.of(
        "Type",
        "volume",
        "Source",
        first.source() + ".root",
        "Target",
        MOUNT_POINT,
        "VolumeOptions",
        Map.of("NoCopy", true, "DriverConfig", driver));
  }
}
