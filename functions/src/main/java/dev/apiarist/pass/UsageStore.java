package dev.apiarist.pass;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Usage;
import dev.apiarist.cluster.Usage.Curves;
import dev.apiarist.cluster.Usage.Hour;
import dev.apiarist.cluster.UsageHistory;
import dev.apiarist.cluster.UsageReading;
import dev.apiarist.json.Json;
import dev.apiarist.settings.UsePolicy;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Stores the history of use. DynamoDB charges for a write by its size, so the short history is
 * written once a minute, and the curves once an hour. Each has a list of its own.
 */
public record UsageStore(ClusterClients clients) {
  static final Kind<Map<String, @Nullable Object>> RECENT =
      Kind.tree("USE", Duration.ofDays(7)).in("use");
  static final Kind<Map<String, @Nullable Object>> HOURS =
      Kind.tree("USE_HOURS", Duration.ofDays(7)).in("use-hours");

  /** An item of DynamoDB holds 400 KB. */
  private static final int PART_LENGTH = 300_000;

  /** Returns the current use, without curves, and stores nothing. */
  public Usage read(SwarmState swarm, UsePolicy policy) {
    return clients.usage().isEmpty() ? Usage.NONE : read(history(), swarm, policy);
  }

  /** Like {@link #read}, also in a function that has no permission to read the reports. */
  public Usage readPeaks(SwarmState swarm, UsePolicy policy) {
    return clients.usage().isPresent()
        ? read(swarm, policy)
        : history().usage(new UsageReading(Map.of(), swarm, now()), policy);
  }

  /** If the reports cannot be read, only the peaks are known. */
  public Usage read(UsageHistory history, SwarmState swarm, UsePolicy policy) {
    try {
      return history.usage(reading(swarm), policy);
    } catch (DependencyException unreadable) {
      return history.usage(new UsageReading(Map.of(), swarm, now()), policy);
    }
  }

  /** Reads the reports. Measuring must be on. */
  public UsageReading reading(SwarmState swarm) {
    return UsageReading.ofInstances(clients.usage().orElseThrow().read(), swarm, now());
  }

  private Instant now() {
    return clients.now().truncatedTo(ChronoUnit.SECONDS);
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
      switch (words[0]) {
        case "s" -> curves.services().put(new ServiceId(words[1]), Hour.parse(words[2]));
        case "n" -> curves.nodes().put(new NodeId(words[1]), Hour.parse(words[2]));
        default -> {}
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
    ControllerMemory memory = clients.memory();
    for (int i = parts.size() - 1; i >= 0; i--) {
      memory.renew(
          kind, "" + i, Json.object("parts", parts.size(), "lines", parts.get(i).toString()));
    }
  }

  private List<String> lines(Kind<Map<String, @Nullable Object>> kind) {
    ControllerMemory memory = clients.memory();
    List<String> lines = new ArrayList<>();
    long parts = 1;
    for (int i = 0; i < parts; i++) {
      Map<String, @Nullable Object> part = memory.get(kind, "" + i).orElse(Map.of());
      parts = i == 0 ? Json.longAt(part, 0, "parts") : parts;
      Json.textAt(part, "", "lines").lines().forEach(lines::add);
    }
    return lines;
  }
}
