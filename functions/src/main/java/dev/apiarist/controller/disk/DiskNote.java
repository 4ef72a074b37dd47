package dev.apiarist.controller.disk;

import dev.apiarist.cluster.group.KeptDisk;
import dev.apiarist.json.Json;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A disk without a node, as the controller has last seen it. The status shows it.
 *
 * @param deletedAt empty while the disk stays
 * @param reason why it stays; empty text if it does not
 */
public record DiskNote(KeptDisk disk, Optional<Instant> deletedAt, String reason) {
  /** By the disk's ID. */
  static final Kind<DiskNote> DISK =
      Kind.of("KEPT_DISK", Duration.ofDays(365), DiskNote::read, DiskNote::tree).in("disks");

  /** The last review has found no disk without a node. Saves calls to EC2. */
  static final Kind<Boolean> NO_DISKS = Kind.present("NO_KEPT_DISKS", Duration.ofDays(1));

  static DiskNote of(KeptDisk disk, DiskExpiry.Fate fate) {
    return switch (fate) {
      case DiskExpiry.Stays(String reason) -> new DiskNote(disk, Optional.empty(), reason);
      case DiskExpiry.Expires expires -> new DiskNote(disk, Optional.of(expires.at()), "");
    };
  }

  public static List<DiskNote> all(ControllerMemory memory) {
    if (memory.has(NO_DISKS, ControllerMemory.CLUSTER)) {
      return List.of();
    }
    return memory.subjects(DISK).stream()
        .sorted()
        .flatMap(id -> memory.get(DISK, id).stream())
        .toList();
  }

  /** Returns an entry of {@code keptDisks} in the status. */
  public Map<String, @Nullable Object> report() {
    return Json.object(
        "id", disk.id(),
        "zone", disk.zone(),
        "gibibytes", disk.gibibytes(),
        "dollarsPerMonth", Math.round(100 * disk.monthlyCost()) / 100.0,
        "instance", disk.contents().instance(),
        "services", disk.contents().services().list(),
        "sources", disk.contents().sources().list(),
        "deletedAt", deletedAt.map(Instant::toString).orElse(null),
        "reason", reason);
  }

  private Map<String, @Nullable Object> tree() {
    return Json.object(
        "id", disk.id(),
        "zone", disk.zone(),
        "gibibytes", disk.gibibytes(),
        "tags", new TreeMap<>(disk.tags()),
        "deletedAt", deletedAt.map(Instant::toString).orElse(""),
        "reason", reason);
  }

  private static DiskNote read(Map<String, @Nullable Object> tree) {
    return new DiskNote(
        new KeptDisk(
            Json.textAt(tree, "", "id"),
            Json.textAt(tree, "", "zone"),
            (int) Json.longAt(tree, 0, "gibibytes"),
            Optional.empty(),
            Json.texts(Json.objectAt(tree, "tags"))),
        Optional.of(Json.textAt(tree, "", "deletedAt"))
            .filter(it -> !it.isEmpty())
            .map(Instant::parse),
        Json.textAt(tree, "", "reason"));
  }
}
