package dev.apiarist.cli.maintain;

import dev.apiarist.bootstrap.BackupChanges;
import dev.apiarist.bootstrap.BackupScheduler;
import dev.apiarist.bootstrap.SwarmInventory;
import dev.apiarist.bootstrap.SwarmJoiner;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.port.BackupStore.Backup;
import dev.apiarist.store.Decision;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Journal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What has happened since a backup, as far as the journal knows.
 *
 * @param decisions the oldest first
 * @param doubt why the journal may lack changes
 */
record LaterChanges(
    Backup backup, List<Decision> decisions, Optional<String> doubt, Workers workers) {
  private static final int MOST_DECISIONS = 20_000;

  /** Swarm replaces one of three keys every 12 hours (moby/swarmkit {@code manager/keymanager}). */
  private static final Duration LIFE_OF_GOSSIP_KEYS = Duration.ofHours(24);

  static LaterChanges read(Journal journal, Backup backup, Workers workers) {
    try {
      List<Decision> all = journal.recent(MOST_DECISIONS, backup.createdAt()).reversed();
      return new LaterChanges(
          backup,
          all.stream().filter(it -> !it.at().isBefore(endOfCopy(backup))).toList(),
          doubt(all, backup),
          workers);
    } catch (DependencyException failed) {
      return new LaterChanges(backup, List.of(), Optional.of(failed.reason()), workers);
    }
  }

  /** The name of a backup has whole seconds. */
  private static Instant endOfCopy(Backup backup) {
    return backup.createdAt().plusSeconds(1);
  }

  /** A journal that has the backup itself has neither expired nor been lost since. */
  private static Optional<String> doubt(List<Decision> all, Backup backup) {
    if (all.size() == MOST_DECISIONS) {
      return Optional.of("it has too many entries since then");
    }
    Instant stored = backup.createdAt().plus(BackupScheduler.LONGEST);
    return all.stream()
            .anyMatch(
                it ->
                    it.is(DecisionKind.BACKUP)
                        && it.outcome() == Outcome.DONE
                        && it.at().isBefore(stored))
        ? Optional.empty()
        : Optional.of("it does not reach back to this backup");
  }

  /** Unknown changes count too. */
  boolean exist() {
    return doubt.isPresent() || !list().isEmpty();
  }

  /** Says what a restore will undo, and what it puts at risk. */
  List<String> describe() {
    List<String> lines = new ArrayList<>();
    doubt.ifPresent(
        it -> lines.add("The journal cannot tell all that has changed since then: " + it + "."));
    if (!list().isEmpty()) {
      lines.add("The backup lacks these changes:");
      list().forEach((what, how) -> lines.add(Excerpt.printable("  " + what + ": " + how)));
      lines.add("It may also lack changes of the managers' last two minutes.");
    } else if (doubt.isEmpty()) {
      lines.add(
          "The journal has no change since then. It may lack those of the managers' last two minutes.");
    }
    lines.addAll(warnings());
    lines.addAll(warningsOfNewWorkers());
    return lines;
  }

  private Map<String, String> list() {
    Map<String, String> changes = new TreeMap<>();
    changed()
        .filter(it -> !it.startsWith(SwarmInventory.STACK))
        .forEach(it -> changes.put(it, "added, changed or removed"));
    of(DecisionKind.UPDATE)
        .forEach(it -> changes.put("service " + it.subject().name(), it.reason()));
    done(DecisionKind.VOLUME)
        .forEach(it -> changes.put("volume " + it.subject().name(), it.reason()));
    done(DecisionKind.LEAVE).forEach(it -> changes.put("node " + it.subject().name(), it.reason()));
    startedWorkers()
        .instances()
        .forEach(it -> changes.put("node " + it.id(), "it has launched or restarted"));
    newerWorkers().instances().forEach(it -> changes.put("node " + it.id(), "it has joined"));
    return changes;
  }

  private List<String> warnings() {
    List<String> lines = new ArrayList<>();
    if (!stacks().isEmpty()) {
      lines.add(
          "warning: earlier releases may fail with today's data and passwords, until you deploy again: "
              + String.join(", ", stacks()));
    }
    volumes()
        .forEach(
            (volume, service) ->
                lines.add(
                    "warning: %s now uses %s. If it has another volume in the backup, it is not restored, so that its data does not split"
                        .formatted(service, volume)));
    if (changed().anyMatch(SwarmInventory.AUTHORITY::equals)) {
      lines.add(
          "warning: the workers do not trust the backup's CA, so none can return. Choose a later backup if there is one");
    }
    return lines;
  }

  private List<String> warningsOfNewWorkers() {
    List<String> lines = new ArrayList<>();
    Workers newer = newerWorkers();
    if (!newer.isEmpty()) {
      lines.add("warning: these workers cannot return, so their containers will stop:");
      lines.add(newer.describe());
      lines.add(Workers.REPLACEMENT);
    }
    Workers uncertain = startedWorkers().only(it -> !newer.instances().contains(it));
    if (doubt.isPresent() && !uncertain.isEmpty()) {
      lines.add("warning: unless they have only restarted, these workers cannot return:");
      lines.add(uncertain.describe());
      lines.add(Workers.REPLACEMENT);
    }
    return lines;
  }

  /** Returns the workers that the backup may have. */
  Workers olderWorkers() {
    Workers newer = newerWorkers();
    return workers.only(it -> !newer.instances().contains(it));
  }

  private Workers startedWorkers() {
    return workers.only(it -> it.launchedAt().isAfter(backup.createdAt()));
  }

  /** Returns a warning if the backup and the workers may have no key in common. */
  Optional<String> staleKeys(Instant now) {
    return Optional.of(
            "warning: the backup is over a day old, so its keys for overlay networks may be outdated. Afterwards, reboot each worker, or tasks on new nodes may not find those on old ones")
        .filter(_ -> backup.createdAt().plus(LIFE_OF_GOSSIP_KEYS).isBefore(now));
  }

  /** Returns the stacks to deploy again. */
  List<String> stacks() {
    return Stream.concat(
            of(DecisionKind.UPDATE).flatMap(it -> Stream.ofNullable(it.inputs().get("stack"))),
            changed()
                .filter(it -> it.startsWith(SwarmInventory.STACK))
                .map(it -> it.substring(SwarmInventory.STACK.length())))
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns the volumes that an updated service has got, with its name. */
  private Map<String, String> volumes() {
    Map<String, String> services = new TreeMap<>();
    for (String subject : done(DecisionKind.VOLUME).map(it -> it.subject().name()).toList()) {
      Optional.ofNullable(workers.volumes().get(subject))
          .filter(note -> of(DecisionKind.UPDATE).anyMatch(it -> it.isAbout(note.service())))
          .ifPresent(it -> services.put(subject, it.service()));
    }
    return services;
  }

  private Workers newerWorkers() {
    Set<String> joined =
        decisions.stream()
            .filter(SwarmJoiner::isJoin)
            .map(it -> it.subject().name())
            .collect(Collectors.toSet());
    return workers.only(
        it -> joined.contains(it.id().value()) || it.wasCreatedAfter(endOfCopy(backup)));
  }

  private Stream<String> changed() {
    return decisions.stream().flatMap(it -> BackupChanges.in(it).stream());
  }

  private Stream<Decision> of(DecisionKind kind) {
    return decisions.stream().filter(it -> it.is(kind));
  }

  private Stream<Decision> done(DecisionKind kind) {
    return of(kind).filter(it -> it.outcome() == Outcome.DONE);
  }
}
