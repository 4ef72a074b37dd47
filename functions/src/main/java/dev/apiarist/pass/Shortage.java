package dev.apiarist.pass;

import dev.apiarist.cluster.group.Group;
import dev.apiarist.json.Json;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * AWS had no instances for a group. The group can grow again after {@code until}, or when its
 * instance types have changed.
 */
public record Shortage(Instant until, int inARow, List<String> types) {
  public static final Kind<Shortage> KIND =
      new Kind<>("SHORTAGE", "capacity", Duration.ofHours(3), Shortage::read, Shortage::write);

  /** Returns the latest shortage of a group's present instance types. */
  public static Optional<Shortage> of(Group group, ControllerMemory memory) {
    return memory.get(KIND, group.shortName()).filter(it -> it.types.equals(group.instanceTypes()));
  }

  /** Returns until when a group gets no more nodes; empty if AWS has instances. */
  public static Optional<Instant> backOff(Group group, ControllerMemory memory, Instant now) {
    return of(group, memory).map(Shortage::until).filter(now::isBefore);
  }

  private static Shortage read(Map<String, @Nullable Object> tree) {
    return new Shortage(
        Instant.parse(Json.textAt(tree, "", "until")),
        (int) Json.longAt(tree, 0, "inARow"),
        Json.textsAt(tree, "types"));
  }

  private Map<String, @Nullable Object> write() {
    return Json.object("until", until, "inARow", inARow, "types", types);
  }
}
