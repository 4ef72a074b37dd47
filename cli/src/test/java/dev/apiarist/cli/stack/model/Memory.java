package dev.apiarist.cli.stack.model;

import dev.apiarist.cli.stack.engine.Image;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.fake.FakeEngine;
import dev.apiarist.cli.stack.fake.ServiceLine;
import dev.apiarist.cli.stack.release.Release;
import dev.apiarist.cli.stack.release.Releases;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a user knows about the releases of a stack. A release maps short names to versions. */
final class Memory {
  private static final Pattern DEPLOYED = Pattern.compile("is deployed as release (\\d+)");
  private static final Pattern TARGET =
      Pattern.compile("(?:rollback is|rolled back to|changed, and) release (\\d+)");

  private final Releases saved;
  private final Map<Long, Map<String, Spec>> announced = new HashMap<>();

  /** The successful deployments since anything else has changed a version, the newest first. */
  private final List<Map<String, Spec>> streak = new ArrayList<>();

  /** The versions that were deployed without a failed check. */
  private final Set<Image> known = new HashSet<>();

  /** The versions that have only ever failed their check. */
  private final Set<Image> rejected = new HashSet<>();

  /** The versions of the last deployment, unless its check has not passed, or it has failed. */
  private Map<String, Spec> written = Map.of();

  /** Those versions, once they have been seen to work. */
  private Map<String, Spec> working = Map.of();

  Memory(FakeEngine engine) {
    saved = new Releases(Swarm.connect(engine, ServiceLine.STACK, engine.time));
  }

  void inherit(Map<String, Seen> services) {
    written = new TreeMap<>();
    services.forEach((name, it) -> written.put(name, it.spec()));
    known.addAll(images(written));
    noteWhatWorks(services);
  }

  void noteWhatWorks(Map<String, Seen> services) {
    boolean allWork =
        services.values().stream().allMatch(it -> it.role().isFaulty() || it.isSettled());
    boolean allRun =
        written.entrySet().stream()
            .allMatch(
                it ->
                    Role.of(it.getKey()).isFaulty()
                        || (services.containsKey(it.getKey())
                            && services.get(it.getKey()).has(it.getValue())));
    working = allWork && allRun ? written : Map.of();
  }

  Map<String, Spec> working() {
    return working;
  }

  Set<Image> rejected() {
    return rejected;
  }

  private void noteVersions(Outcome run) {
    boolean mayWork =
        run.says(DEPLOYED).isPresent()
            || !(run.command().has("--check")
                || run.says("the release has failed")
                || run.says("No service has changed")
                || run.wasDisturbed());
    written = mayWork ? run.wanted() : Map.of();
    working = Map.of();
    if (run.says("the release has failed: the check")) {
      images(run.wanted()).stream().filter(it -> !known.contains(it)).forEach(rejected::add);
    } else {
      known.addAll(images(run.wanted()));
      rejected.removeAll(known);
    }
  }

  void note(Outcome run) {
    if (!run.command().has("--dry-run")) {
      noteVersions(run);
    }
    Optional<Matcher> deployed = run.says(DEPLOYED).filter(_ -> run.hasSucceeded());
    if (deployed.isPresent()) {
      Map<String, Spec> release = new TreeMap<>();
      run.after().forEach((name, it) -> release.put(name, it.spec()));
      release.keySet().retainAll(run.wanted().keySet());
      announced.put(Long.valueOf(deployed.get().group(1)), release);
      streak.addFirst(release);
    } else if (!run.command().has("--dry-run")) {
      endStreak();
    }
  }

  void endStreak() {
    streak.clear();
  }

  boolean hasJustPassed(String service) {
    return !streak.isEmpty() && streak.getFirst().containsKey(service);
  }

  /**
   * Returns the release that a rollback has named. Only an unannounced one is read from its record.
   */
  Optional<Map<String, Spec>> target(Outcome run) {
    return run.says(TARGET)
        .map(it -> Long.valueOf(it.group(1)))
        .map(it -> announced.containsKey(it) ? announced.get(it) : read(it));
  }

  /** Returns the release to which a rollback must lead, if the history leaves no doubt. */
  Optional<Map<String, Spec>> releaseBefore(Action.Command command) {
    if (command.isDeployment()) {
      return streak.stream().findFirst();
    }
    return streak.stream()
        .skip(1)
        .findFirst()
        .filter(
            it -> command.flags().isEmpty() && !images(it).containsAll(images(streak.getFirst())));
  }

  private static List<Image> images(Map<String, Spec> release) {
    return release.values().stream().map(Spec::image).toList();
  }

  private Map<String, Spec> read(long number) {
    Release release = saved.read().find(number).orElseThrow();
    Map<String, Spec> versions = new TreeMap<>();
    release
        .services()
        .forEach((name, it) -> versions.put(name.replace(ServiceLine.PREFIX, ""), it.spec()));
    return versions;
  }
}
