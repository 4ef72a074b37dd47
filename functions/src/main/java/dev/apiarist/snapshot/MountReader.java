package dev.apiarist.snapshot;

import dev.apiarist.cluster.TaskTemplate.Mount;
import dev.apiarist.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the mounts of a task template that keep files on the node. */
public final class MountReader {
  /** The file system types of local volumes that store nothing on the node's disk. */
  private static final Set<String> OTHER_FILE_SYSTEMS =
      Set.of("nfs", "nfs4", "cifs", "smb3", "ceph", "9p", "glusterfs", "tmpfs");

  /** Sockets, and paths that every machine has for itself. */
  private static final Predicate<String> IS_SYSTEM_PATH =
      Pattern.compile(
              "/|.*\\.sock"
                  + "|/(proc|sys|dev|run|tmp|var/run|var/log|lib/modules|etc/ssl/certs)(/.*)?"
                  + "|/var/lib/docker(/volumes|/containers)?/?"
                  + "|/etc/(localtime|timezone|hostname|hosts|machine-id|os-release|passwd|group)")
          .asMatchPredicate();

  private MountReader() {}

  /** Returns the names of the volumes that are stored on the node. */
  public static Set<String> localVolumes(@Nullable Object template) {
    return mounts(template)
        .filter(mount -> isLocalVolume(mount) && bindOptions(mount).isEmpty())
        .map(mount -> Json.textAt(mount, "", "Source"))
        .filter(name -> !name.isEmpty())
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Whether a mount is a named volume whose files a task on another node may not get. */
  public static boolean isUnsharedVolume(@Nullable Object mount) {
    return Json.textAt(mount, "", "Type").matches("volume|cluster")
        && !Json.textAt(mount, "", "Source").isEmpty()
        && bindOptions(mount).isEmpty()
        && !OTHER_FILE_SYSTEMS.contains(Json.textAt(driver(mount), "", "Options", "type"));
  }

  /** Whether a path is a socket, or a folder that every machine or container has for itself. */
  public static boolean isSystemPath(String path) {
    return IS_SYSTEM_PATH.test(path);
  }

  static List<Mount> read(@Nullable Object template) {
    return mounts(template).flatMap(mount -> readMount(mount).stream()).toList();
  }

  private static Optional<Mount> readMount(@Nullable Object mount) {
    String target = Json.textAt(mount, "", "Target");
    boolean isReadOnly = Boolean.TRUE.equals(Json.at(mount, "ReadOnly"));
    Optional<String> path = boundPath(mount);
    if (path.isPresent()) {
      return path.filter(IS_SYSTEM_PATH.negate())
          .map(it -> new Mount(Mount.Kind.FOLDER, it, target, isReadOnly));
    }
    String name = Json.textAt(mount, "", "Source");
    if (!Json.textAt(mount, "", "Type").matches("volume|cluster")) {
      return Optional.empty();
    }
    if (name.isEmpty()) {
      return isLocalVolume(mount) && !isSystemPath(target)
          ? Optional.of(new Mount(Mount.Kind.ANONYMOUS_VOLUME, name, target, isReadOnly))
          : Optional.empty();
    }
    Mount.Kind kind = isLocalVolume(mount) ? Mount.Kind.LOCAL_VOLUME : Mount.Kind.OTHER_VOLUME;
    return Optional.of(new Mount(kind, name, target, isReadOnly));
  }

  /** Returns the options that make a local volume a bind mount; empty for other mounts. */
  static List<String> bindOptions(@Nullable Object mount) {
    return Stream.of(Json.textAt(driver(mount), "", "Options", "o").split(",", -1))
        .filter(option -> isLocalVolume(mount) && Set.of("bind", "rbind").contains(option))
        .toList();
  }

  private static Optional<String> boundPath(@Nullable Object mount) {
    if (Json.textAt(mount, "", "Type").equals("bind")) {
      return Optional.of(Json.textAt(mount, "", "Source"));
    }
    return bindOptions(mount).stream()
        .findFirst()
        .map(_ -> Json.textAt(driver(mount), "", "Options", "device"));
  }

  private static boolean isLocalVolume(@Nullable Object mount) {
    return Json.textAt(mount, "", "Type").equals("volume")
        && Set.of("", "local").contains(Json.textAt(driver(mount), "", "Name"))
        && !OTHER_FILE_SYSTEMS.contains(Json.textAt(driver(mount), "", "Options", "type"));
  }

  private static Map<String, @Nullable Object> driver(@Nullable Object mount) {
    return Json.objectAt(mount, "VolumeOptions", "DriverConfig");
  }

  private static Stream<@Nullable Object> mounts(@Nullable Object template) {
    return Json.listAt(template, "ContainerSpec", "Mounts").stream();
  }
}
