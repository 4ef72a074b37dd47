package dev.apiarist.pass;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.cluster.use.Usage.Curves;
import dev.apiarist.cluster.use.Usage.Hour;
import dev.apiarist.cluster.use.UsageHistory;
import dev.apiarist.cluster.use.UsageReading;
import dev.apiarist.cluster.use.UsageReports;
import dev.apiarist.json.Json;
import dev.apiarist.json.NoteText;
import dev.apiarist.settings.UsePolicy;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.LeaseStore;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Stores the history of use. DynamoDB charges for a write by its size, so all is compressed, and
 * the curves, which change only once an hour, have a list of their own.
 */
public record UsageStore(Optional<UsageReports> usage, LeaseStore leases, InstantSource clock) {
  static final Kind<Map<String, @Nullable Object>> RECENT =
      Kind.tree("USE", Duration.ofDays(7)).in("use");
  static final Kind<Map<String, @Nullable Object>> HOURS =
      Kind.tree("USE_HOURS", Duration.ofDays(7)).in("use-hours");

  /** An item of DynamoDB holds 400 KB. */
  private static final int PART_LENGTH = 300_000;

  /**
   * Returns the current use, without curves. Only the peaks are known if the reports cannot be
   * read, as in a function without the permission.
   */
  public Usage read(UsageHistory history, SwarmState swarm, UsePolicy policy) {
    UsageReading none = new UsageReading(Map.of(), swarm, now());
    try {
      return history.usage(usage.isPresent() ? reading(swarm) : none, policy);
    } catch (DependencyException unreadable) {
      return history.usage(none, policy);
    }
  }

  /** Reads the reports. Measuring must be on. */
  public UsageReading reading(SwarmState swarm) {
    return reading(usage.orElseThrow().read(), swarm);
  }

  public UsageReading reading(Map<InstanceId, UsageReports.Report> reports, SwarmState swarm) {
    return UsageReading.ofInstances(reports, swarm, now());
  }

  private Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.SECONDS);
  }

  public UsageHistory history() {
    return UsageHistory.parse(lines(RECENT));
  }

  public void save(UsageHistory history) {
    save(RECENT, history.write());
  }

  /** Returns the stored curves, which lack the current hour. */
  public Curves curves() {
    Curves curves = new Curves(new HashMap<>(), new HashMap<>());
    for (String line : lines(HOURS)) {
      String[] words = line.split(" ", 3);
      try {
        switch (words[0]) {
          case "s" -> curves.services().put(new ServiceId(words[1]), Hour.parse(words[2]));
          case "n" -> curves.nodes().put(new NodeId(words[1]), Hour.parse(words[2]));
          default -> {}
        }
      } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
        // Another version may have written it. Its curve begins again.
      }
    }
    return curves;
  }

  public void save(Curves curves) {
    List<String> lines = new ArrayList<>();
    curves.services().forEach((id, it) -> lines.add("s " + id.value() + " " + Hour.write(it)));
    curves.nodes().forEach((id, it) -> lines.add("n " + id.value() + " " + Hour.write(it)));
    lines.sort(null);
    save(HOURS, lines);
  }

  /** The first part is written last, and says how many there are. */
  private void save(Kind<Map<String, @Nullable Object>> kind, List<String> lines) {
    List<StringBuilder> parts = new ArrayList<>(List.of(new StringBuilder()));
    for (String line : lines) {
      if (parts.getLast().length() + line.length() > PART_LENGTH) {
        parts.add(new StringBuilder());
      }
      parts.getLast().append(line).append('\n');
    }
    ControllerMemory memory = new ControllerMemory(leases, clock.instant());
    for (int i = parts.size() - 1; i >= 0; i--) {
      memory.renew(
          kind,
          "" + i,
          Json.object(
              "parts", parts.size(), "deflated", NoteText.deflate(parts.get(i).toString())));
    }
  }

  private List<String> lines(Kind<Map<String, @Nullable Object>> kind) {
    ControllerMemory memory = new ControllerMemory(leases, clock.instant());
    List<String> lines = new ArrayList<>();
    long parts = 1;
    for (int i = 0; i < parts; i++) {
      Map<String, @Nullable Object> part = memory.get(kind, "" + i).orElse(Map.of());
      parts = i == 0 ? Json.longAt(part, 0, "parts") : parts;
      NoteText.inflate(Json.textAt(part, "", "deflated")).lines().forEach(lines::add);
    }
    return lines;
  }
}
