package dev.apiarist.fake;

import dev.apiarist.cluster.BlockVolumes;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.InstanceId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Block volumes in memory. As in EC2, changes take some seconds, and a volume has at most one
 * instance.
 */
public final class FakeBlockVolumes implements BlockVolumes {
  private static final Duration TIME = Duration.ofSeconds(4);

  private final InstantSource clock;
  private final Map<String, Volume> volumes = new LinkedHashMap<>();
  private final Map<String, String> tokens = new LinkedHashMap<>();
  private final Map<String, Instant> ready = new LinkedHashMap<>();

  /** The changes in their order, such as {@code attach vol-1 i-1}. */
  public final List<String> changes = new ArrayList<>();

  /** The message with which EC2 refuses to attach volumes. */
  public Optional<String> refusal = Optional.empty();

  /**
   * The calls that end in an internal error, such as {@code create data} or {@code attach vol-1}.
   */
  public final List<String> failing = new ArrayList<>();

  /** How many calls have ended so. */
  public int failures;

  /** Whether a volume that is detached without force stays mounted. */
  public boolean busy;

  /** Whether the list does not show yet that volumes are being attached or detached. */
  public boolean stale;

  /** Returns the snapshots. By default, each volume has one from the start of the day. */
  public Supplier<List<Snapshot>> snapshots = this::dailySnapshots;

  public FakeBlockVolumes(InstantSource clock) {
    this.clock = clock;
  }

  @Override
  public List<Volume> volumes() {
    volumes.replaceAll((id, volume) -> settled(volume));
    return volumes.values().stream().map(it -> stale ? beforeItsChange(it) : it).toList();
  }

  @Override
  public List<Snapshot> snapshots() {
    return snapshots.get();
  }

  private List<Snapshot> dailySnapshots() {
    Instant today = clock.instant().truncatedTo(ChronoUnit.DAYS);
    return volumes.keySet().stream()
        .map(id -> new Snapshot(id.replace("vol", "snap"), id, today, true))
        .toList();
  }

  private static Volume beforeItsChange(Volume volume) {
    return switch (volume.state()) {
      case DETACHING -> volume.with(State.ATTACHED);
      case ATTACHING -> with(volume, State.AVAILABLE, Optional.empty(), "");
      case CREATING, AVAILABLE, ATTACHED, FAILED -> volume;
    };
  }

  /** Returns the only volume. */
  public Volume only() {
    List<Volume> all = volumes();
    if (all.size() != 1) {
      throw new AssertionError("there are " + all);
    }
    return all.getFirst();
  }

  public void delete(String volume) {
    volumes.remove(volume);
  }

  public void breakHardware(String volume) {
    volumes.put(volume, existing(volume).with(State.FAILED));
  }

  private Volume settled(Volume volume) {
    if (clock.instant().isBefore(ready.getOrDefault(volume.id(), Instant.MIN))) {
      return volume;
    }
    return switch (volume.state()) {
      case CREATING, DETACHING -> with(volume, State.AVAILABLE, Optional.empty(), "");
      case ATTACHING -> with(volume, State.ATTACHED, volume.instance(), volume.device());
      case AVAILABLE, ATTACHED, FAILED -> volume;
    };
  }

  private static Volume with(
      Volume volume, State state, Optional<InstanceId> instance, String device) {
    return new Volume(
        volume.id(),
        volume.zone(),
        volume.name(),
        volume.options(),
        state,
        instance,
        device,
        volume.isBlank(),
        volume.createdAt());
  }

  private void put(Volume volume, Duration time) {
    volumes.put(volume.id(), volume);
    ready.put(volume.id(), clock.instant().plus(time));
  }

  private Volume existing(String volume) {
    List<Volume> _ = volumes();
    return Optional.ofNullable(volumes.get(volume))
        .orElseThrow(() -> refused("InvalidVolume.NotFound"));
  }

  private static DependencyException refused(String message) {
    return new DependencyException(ErrorCode.REFUSED, message);
  }

  @Override
  public String create(String zone, String name, Options options, String token) {
    failIfAsked("create " + name);
    return tokens.computeIfAbsent(
        token,
        it -> {
          String id = "vol-" + (tokens.size() + 1);
          Options made =
              new Options(
                  Math.max(options.gibibytes(), 1), "gp3", Optional.of(3000), options.snapshot());
          put(
              new Volume(
                  id,
                  zone,
                  name,
                  made,
                  State.CREATING,
                  Optional.empty(),
                  "",
                  options.snapshot().isEmpty(),
                  clock.instant()),
              TIME);
          changes.add("create " + id);
          return id;
        });
  }

  @Override
  public void markUsed(String volume) {
    failIfAsked("markUsed " + volume);
    setBlank(volume, false);
  }

  /** Adds or removes the tag, as a user can. */
  public void setBlank(String volume, boolean isBlank) {
    Volume it = existing(volume);
    volumes.put(
        volume,
        new Volume(
            volume,
            it.zone(),
            it.name(),
            it.options(),
            it.state(),
            it.instance(),
            it.device(),
            isBlank,
            it.createdAt()));
  }

  private void failIfAsked(String call) {
    if (failing.contains(call)) {
      failures++;
      throw new DependencyException(ErrorCode.CLOUD_UNAVAILABLE, "InternalError");
    }
  }

  @Override
  public void attach(String volume, InstanceId instance, String device) {
    failIfAsked("attach " + volume);
    Volume found = existing(volume);
    refusal.ifPresent(
        message -> {
          throw refused(message);
        });
    if (found.state() != State.AVAILABLE) {
      throw refused("VolumeInUse");
    }
    if (volumes.values().stream()
        .anyMatch(
            it -> it.instance().equals(Optional.of(instance)) && it.device().equals(device))) {
      throw refused("InvalidParameterValue: " + device + " is already in use");
    }
    put(
        with(found, State.ATTACHING, Optional.of(instance), device),
        stale ? TIME.multipliedBy(2) : TIME);
    changes.add("attach " + volume + " " + instance);
  }

  @Override
  public void detach(String volume, InstanceId instance, boolean force) {
    Volume found = existing(volume);
    if (!found.instance().equals(Optional.of(instance))) {
      throw refused("InvalidAttachment.NotFound");
    }
    put(
        with(found, State.DETACHING, found.instance(), found.device()),
        busy && !force ? Duration.ofDays(1) : TIME);
    changes.add((force ? "force " : "detach ") + volume + " " + instance);
  }

  @Override
  public void modify(String volume, Options options) {
    failIfAsked("modify " + volume);
    Volume found = existing(volume);
    volumes.put(
        volume,
        new Volume(
            volume,
            found.zone(),
            found.name(),
            options,
            found.state(),
            found.instance(),
            found.device(),
            found.isBlank(),
            found.createdAt()));
    changes.add("modify " + volume + " " + options.gibibytes());
  }
}
