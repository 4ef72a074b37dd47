package dev.apiarist.cli.exec;

import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cluster.Service;
import dev.apiarist.json.Json;
import dev.apiarist.snapshot.MountReader;
import java.util.Optional;
import java.util.regex.Pattern;

/** The files of a service that only its own tasks get, and the way to them. */
public final class UnsharedFiles {
  private static final Pattern OWN_PATH = Pattern.compile("\\{\\{[^}]*\\.(Service|Task)\\.");
  private static final String PAGE = "docs/access.md#the-files-of-a-service-that-does-not-start";

  private UnsharedFiles() {}

  /** Returns the target of the first mount that a copy of the service may not get. */
  public static Optional<String> find(Spec spec) {
    for (Object mount : Json.listAt(spec.json(), "TaskTemplate", "ContainerSpec", "Mounts")) {
      if (MountReader.isUnsharedVolume(mount) || OWN_PATH.matcher(Json.write(mount)).find()) {
        return Optional.of(Json.textAt(mount, "", "Target"));
      }
    }
    return Optional.empty();
  }

  /** Says how to reach them while no task runs. The service's own task is never a second writer. */
  public static String advice(Service service) {
    // The rollback would run a job again.
    if (!service.restartsCompletedTasks()
        || service.mayRepeat()
        || service.replicas().orElse(1) == 0) {
      return "to reach its files, see " + PAGE;
    }
    return """
        to reach its files, replace its program with a placeholder (%2$s):
               docker service update --entrypoint sleep --args %3$s --no-healthcheck --init %1$s
               ./apiarist exec %1$s -- sh
               docker service rollback --detach %1$s\
        """
        .formatted(service.name(), PAGE, Spec.PLACEHOLDER_SECONDS);
  }
}
