package dev.apiarist.cli.stack.release;

import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.Stored;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.engine.SwarmException;
import dev.apiarist.cli.stack.files.WantedService;
import dev.apiarist.cli.stack.files.WantedStack;
import dev.apiarist.json.Json;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Stores the releases of a stack as configs of the swarm, because any change of a service
 * overwrites Swarm's own previous specification. Only the owner of the lock may write.
 */
public record Releases(Swarm swarm) {
  private static final int LISTED = 10;

  /** So many successful releases stay whatever their age, with their configs and secrets. */
  private static final int COMPLETE = 2;

  /**
   * The label of a config that says: a deployment or rollback has begun, and has not succeeded. It
   * names the release to which a rollback leads.
   */
  private static final String MARKER = "0";

  public History read() {
    List<Stored> configs = configs();
    Map<Long, Release> releases = new TreeMap<>(Comparator.reverseOrder());
    // A command that was killed in save() has left two states. The later one holds.
    configs.stream()
        .sorted(Comparator.comparing(Stored::createdAt))
        .flatMap(it -> ReleaseFormat.read(it).stream())
        .forEach(it -> releases.put(it.number(), it));
    Map<String, ObservedKind> kinds = new TreeMap<>();
    configs.forEach(it -> kinds.putAll(ReleaseFormat.readKinds(it)));
    return new History(
        List.copyOf(releases.values()), withLabel(configs, MARKER).map(Releases::target), kinds);
  }

  /** Saves the kinds of further services. They stay as long as the stack. */
  public void saveKinds(Map<String, ObservedKind> kinds) {
    if (!kinds.isEmpty()) {
      create(ReleaseFormat.labelOfKinds(kinds), ReleaseFormat.writeKinds(kinds));
    }
  }

  /** Saves a new release, or the new state of one. */
  public void save(Release release) {
    String label = ReleaseFormat.label(release);
    List<Stored> earlier = withNumber(release.number());
    if (withLabel(earlier, label).isEmpty()) {
      create(label, ReleaseFormat.write(release));
    }
    earlier.stream()
        .filter(it -> !it.label(ReleaseFormat.LABEL).equals(label))
        .forEach(swarm::remove);
  }

  public void remove(Release release) {
    withNumber(release.number()).forEach(swarm::remove);
  }

  /**
   * Records that services are about to change.
   *
   * @param target the release to which a rollback leads until {@link #finish}; 0 if there is none
   */
  public void begin(long target) {
    Optional<Stored> marker = withLabel(configs(), MARKER);
    if (marker.filter(it -> target(it) == target).isEmpty()) {
      marker.ifPresent(swarm::remove);
      create(MARKER, ReleaseFormat.pack(Map.of("target", target)));
    }
  }

  public void finish() {
    withLabel(configs(), MARKER).ifPresent(swarm::remove);
  }

  public void removeOld() {
    History history = read();
    List<Release> complete = history.successes().limit(COMPLETE).toList();
    history.releases().stream()
        .skip(LISTED)
        .filter(it -> !complete.contains(it))
        .forEach(this::remove);
  }

  /**
   * Removes the versions of configs and secrets that are no longer used, and returns them.
   *
   * @param wanted its versions stay, also if a job has kept its plain secrets
   */
  public List<Stored> removeUnusedVersions(WantedStack wanted) {
    Stream<Spec> released =
        read()
            .successes()
            .limit(COMPLETE)
            .flatMap(it -> it.services().values().stream())
            .map(Release.Entry::spec);
    Set<String> used =
        Stream.concat(released, wanted.services().values().stream().map(WantedService::spec))
            .flatMap(it -> it.configsAndSecrets().keySet().stream())
            .collect(Collectors.toSet());
    List<Stored> removed = new ArrayList<>();
    for (String kind : Stored.KINDS) {
      for (Stored version : swarm.stored(kind, Stored.VERSION_OF)) {
        if (!used.contains(version.id()) && tryToRemove(version)) {
          removed.add(version);
        }
      }
    }
    return removed;
  }

  private boolean tryToRemove(Stored version) {
    try {
      swarm.remove(version);
      return true;
    } catch (SwarmException usedByAService) {
      return false;
    }
  }

  private void create(String label, String data) {
    swarm.createConfig(
        swarm.configName("release") + "-" + label, Map.of(ReleaseFormat.LABEL, label), data);
  }

  private List<Stored> configs() {
    return swarm.stored(Stored.CONFIGS, ReleaseFormat.LABEL);
  }

  private List<Stored> withNumber(long number) {
    return configs().stream().filter(it -> ReleaseFormat.number(it) == number).toList();
  }

  private static Optional<Stored> withLabel(List<Stored> configs, String label) {
    return configs.stream().filter(it -> it.label(ReleaseFormat.LABEL).equals(label)).findFirst();
  }

  private static long target(Stored marker) {
    return Json.longAt(ReleaseFormat.unpack(marker), 0, "target");
  }
}
