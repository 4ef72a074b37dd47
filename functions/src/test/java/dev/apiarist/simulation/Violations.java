package dev.apiarist.simulation;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Collects the first violation of each kind that has no excuse. */
final class Violations {
  private final World world;
  private final Map<String, Violation> first = new LinkedHashMap<>();

  Violations(World world) {
    this.world = world;
  }

  /** Notes that the world is in a situation in which the check of an invariant can fail. */
  void arm(Invariant invariant) {
    world.census.armed.count(invariant);
  }

  void arm(Invariant invariant, boolean canFail) {
    if (canFail) {
      arm(invariant);
    }
  }

  /** Reports that a promise is broken, unless one of the excuses applies. */
  void report(Invariant invariant, String detail, String what, Excuse.Claim... excuses) {
    Violation violation =
        new Violation(invariant, detail.toLowerCase(Locale.ROOT), world.now - World.HISTORY, what);
    Optional<Excuse.Claim> excuse =
        Arrays.stream(excuses).filter(Excuse.Claim::applies).findFirst();
    if (excuse.isPresent()) {
      Excuse used = excuse.get().excuse();
      world.census.excuses.count(used);
      world.log(
          "excused by %s (docs/%s): %s: %s".formatted(used, used.section, violation.kind(), what));
    } else if (first.putIfAbsent(violation.kind(), violation) == null) {
      world.log("VIOLATION " + violation.kind() + ": " + what);
    }
  }

  void report(RuntimeException fault) {
    report(
        Invariant.EXCEPTION,
        "",
        fault + " at " + Arrays.stream(fault.getStackTrace()).limit(5).toList());
  }

  /** Returns them in the order in which they happened. */
  List<Violation> list() {
    return List.copyOf(first.values());
  }
}
