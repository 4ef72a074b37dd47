package dev.apiarist.settings;

import static dev.apiarist.settings.Quantities.DURATION;
import static dev.apiarist.settings.Quantities.PERCENT;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How plans treat the use of nodes and tasks.
 *
 * @param maxPercent how much of its CPU and memory a node may use after it gets moved tasks; empty
 *     if only Swarm's rules count
 * @param interval how often use is read
 */
public record UsePolicy(Optional<Integer> maxPercent, Duration interval, Relieve relieve) {
  private static final int DEFAULT_PERCENT = 80;
  private static final Duration MINUTE = Duration.ofMinutes(1);

  /** A node that uses more than this share of its CPU or memory is hot. */
  public static final int HOT_PERCENT = 90;

  public static final UsePolicy DEFAULT =
      new UsePolicy(Optional.of(DEFAULT_PERCENT), MINUTE, Relieve.ADVISE);

  /** What hot nodes get. Only {@code ON} restarts tasks and buys nodes. */
  public enum Relieve {
    OFF,
    ADVISE,
    ON
  }

  /** Without a limit, consolidation would undo each relief. */
  public UsePolicy {
    if (relieve == Relieve.ON && maxPercent.isEmpty()) {
      maxPercent = Optional.of(HOT_PERCENT);
    }
  }

  /** Reads its keys of the section {@code capacity}. */
  static UsePolicy read(Section section) {
    return new UsePolicy(
        section.value("maxUse", PERCENT.write(DEFAULT_PERCENT), UsePolicy::parseMaxUse),
        section.duration("useInterval", MINUTE, Duration.ofSeconds(1), MINUTE),
        section.choice("relieve", Relieve.ADVISE, Relieve.values()));
  }

  private static Optional<Integer> parseMaxUse(String text) {
    Optional<Integer> percent = PERCENT.read(text).filter(it -> it >= 10 && it <= HOT_PERCENT);
    if (percent.isEmpty() && Quantities.readSwitch(text).orElse(true)) {
      throw new IllegalArgumentException("is not off or within 10% to " + HOT_PERCENT + "%");
    }
    return percent;
  }

  /** Writes the keys that differ from their defaults. */
  void writeTo(Map<String, @Nullable Object> tree) {
    if (!maxPercent.equals(DEFAULT.maxPercent)) {
      tree.put("maxUse", maxPercent.map(PERCENT::write).orElse("off"));
    }
    if (relieve != DEFAULT.relieve) {
      tree.put("relieve", relieve.name().toLowerCase(Locale.ROOT));
    }
    if (!interval.equals(MINUTE)) {
      tree.put("useInterval", DURATION.write(interval));
    }
  }

  /** Returns the limit as a share from 0 to 1, or its default if the limit is off. */
  public double maxShare() {
    return maxPercent.orElse(DEFAULT_PERCENT) / 100.0;
  }

  /** Says how long a service is measured until plans rely on its peak. */
  public String timeToSettle() {
    long minutes = scaled(Duration.ofHours(1)).toMinutes();
    return minutes == 60 ? "an hour" : minutes == 1 ? "a minute" : minutes + " minutes";
  }

  /** Shortens a time window as much as {@link #interval} is shorter than a minute. */
  public Duration scaled(Duration window) {
    return window.multipliedBy(interval.toSeconds()).dividedBy(MINUTE.toSeconds());
  }
}
