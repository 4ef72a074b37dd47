package dev.apiarist.cli.report;

import dev.apiarist.cluster.group.KeptDisk;
import dev.apiarist.controller.disk.DiskNote;
import dev.apiarist.json.Json;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The disks of former nodes, for {@code volumes} and {@code doctor}. */
final class KeptDiskText {
  private static final String PAGE = "docs/runbook.md#files-from-a-kept-disk";
  private static final int MOST_IN_A_NOTE = 10;

  private KeptDiskText() {}

  /**
   * Returns disks in the format of the status. EC2 lists them also without a cluster, but only the
   * controller knows when they go.
   */
  static List<Map<String, @Nullable Object>> reports(
      List<KeptDisk> disks, Map<String, @Nullable Object> status) {
    return disks.stream()
        .sorted(Comparator.comparing(KeptDisk::id))
        .map(disk -> note(disk, status).report())
        .toList();
  }

  private static DiskNote note(KeptDisk disk, Map<String, @Nullable Object> status) {
    for (Object known : Json.listAt(status, "keptDisks")) {
      if (Json.textAt(known, "", "id").equals(disk.id())) {
        Optional<Instant> deletion =
            Optional.of(Json.textAt(known, "", "deletedAt"))
                .filter(it -> !it.isEmpty())
                .map(Instant::parse);
        return new DiskNote(disk, deletion, Json.textAt(known, "", "reason"));
      }
    }
    return new DiskNote(disk, Optional.empty(), "");
  }

  /** Returns the part of {@code volumes}. */
  static String list(List<? extends @Nullable Object> disks) {
    return table(disks) + "These disks have outlived their nodes. See " + PAGE + "\n";
  }

  /** Returns the note of {@code doctor}; empty without disks. */
  static String note(Map<String, @Nullable Object> status) {
    List<@Nullable Object> disks = Json.listAt(status, "keptDisks");
    if (disks.isEmpty()) {
      return "";
    }
    return "Note: %s kept, for about $%s a month. See %s\n"
            .formatted(
                disks.size() == 1
                    ? "the disk of a former node is"
                    : disks.size() + " disks of former nodes are",
                dollars(disks.stream().mapToDouble(KeptDiskText::cost).sum()),
                PAGE)
        + table(disks.subList(0, Math.min(disks.size(), MOST_IN_A_NOTE)))
        + (disks.size() > MOST_IN_A_NOTE ? "./apiarist volumes lists them all.\n\n" : "");
  }

  private static String table(List<? extends @Nullable Object> disks) {
    return Table.of(
        List.of("KEPT DISK", "ZONE", "GIB", "$ A MONTH", "SERVICES", "DELETED"),
        disks.stream().map(KeptDiskText::row).toList());
  }

  private static List<String> row(@Nullable Object disk) {
    List<String> services = Json.textsAt(disk, "services");
    return List.of(
        Json.textAt(disk, "", "id"),
        Json.textAt(disk, "", "zone"),
        Long.toString(Json.longAt(disk, 0, "gibibytes")),
        dollars(cost(disk)),
        services.isEmpty() ? "none noted" : String.join(", ", services),
        deletion(disk));
  }

  private static String deletion(@Nullable Object disk) {
    String time = Json.textAt(disk, "", "deletedAt");
    String reason = Json.textAt(disk, "", "reason");
    if (!time.isEmpty()) {
      return "after " + time;
    }
    return reason.isEmpty() ? "unknown" : "not while " + reason;
  }

  private static double cost(@Nullable Object disk) {
    return Json.at(disk, "dollarsPerMonth") instanceof Number cost ? cost.doubleValue() : 0;
  }

  private static String dollars(double amount) {
    return String.format(Locale.ROOT, "%.2f", amount);
  }
}
