package dev.apiarist.pass;

import dev.apiarist.json.Json;
import dev.apiarist.store.ControllerMemory.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An increase of a group's desired capacity.
 *
 * @param at makes each fact differ, because an unchanged fact would not be renewed
 */
public record PastIncrease(int from, int to, Instant at) {
  public static final Kind<PastIncrease> LAST =
      new Kind<>(
          "GROWTH", "capacity", Duration.ofHours(1), PastIncrease::read, PastIncrease::write);

  /** The increase of a group for the nodes that replace out-of-date ones. */
  public static final Kind<PastIncrease> FOR_UPGRADE =
      new Kind<>(
          "UPGRADE_GROWTH", "nodes", Duration.ofDays(365), PastIncrease::read, PastIncrease::write);

  private static PastIncrease read(Map<String, @Nullable Object> tree) {
    return new PastIncrease(
        (int) Json.longAt(tree, 0, "from"),
        (int) Json.longAt(tree, 0, "to"),
        Instant.parse(Json.textAt(tree, Instant.EPOCH.toString(), "at")));
  }

  private Map<String, @Nullable Object> write() {
    return Json.object("from", from, "to", to, "at", at);
  }
}
