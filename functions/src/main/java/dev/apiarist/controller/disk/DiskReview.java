package dev.apiarist.controller.disk;

import static dev.apiarist.store.ControllerMemory.CLUSTER;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.group.KeptDisk;
import dev.apiarist.controller.disk.DiskExpiry.Expires;
import dev.apiarist.controller.disk.DiskExpiry.Fate;
import dev.apiarist.node.DiskKeeper;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.Guard;
import dev.apiarist.store.Alarms;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reviews the disks that have outlived their nodes, announces their deletion, and deletes them. It
 * asks EC2 every ten minutes while there are such disks, and otherwise once a day.
 */
public record DiskReview(ClusterClients clients, ClusterState state) {
  public static final String TOPIC = "kept-disk-expires";

  /** The next review is due when this fact expires. */
  private static final Kind<Boolean> REVIEWED =
      Kind.present("DISKS_REVIEWED", Duration.ofMinutes(10));

  public void run(Guard guard) {
    ControllerMemory memory = state.memory();
    Instant now = clients.now().truncatedTo(ChronoUnit.SECONDS);
    Alarms alarms = new Alarms(clients.journals(), memory, clients.now());
    noteDepartures(memory);
    if (!isDue(memory)) {
      if (memory.has(DiskNote.NO_DISKS, CLUSTER)) {
        alarms.report(TOPIC, Map.of());
      }
      return;
    }
    memory.put(REVIEWED, CLUSTER, true);
    List<KeptDisk> marked = clients.disks().list();
    DiskExpiry expiry = new DiskExpiry(state.swarmState(), marked, now);
    Map<KeptDisk, Fate> fates = new LinkedHashMap<>();
    for (KeptDisk disk : marked) {
      if (!disk.isOnItsInstance() || !state.isMember(disk.attachedTo().orElseThrow())) {
        fates.put(disk, expiry.decide(disk));
      } else if (!memory.has(DiskKeeper.MARKED, disk.contents().instance())) {
        // The keeper has forgotten this mark, and would never take it back.
        memory.put(DiskKeeper.MARKED, disk.contents().instance(), "");
      }
    }
    remember(fates, memory);
    // Before the tag that says so, because that tag permits the deletion.
    alarms.report(TOPIC, announcements(fates));
    fates.forEach((disk, fate) -> guard.run(subject(disk), () -> step(disk, fate, now)));
  }

  /** Makes the review due when an instance with a marked disk has left its group. */
  private void noteDepartures(ControllerMemory memory) {
    for (String instance : memory.subjects(DiskKeeper.MARKED)) {
      if (!state.isMember(new InstanceId(instance))) {
        memory.forget(DiskNote.NO_DISKS, CLUSTER);
        memory.forget(REVIEWED, CLUSTER);
        memory.forget(DiskKeeper.MARKED, instance);
      }
    }
  }

  private boolean isDue(ControllerMemory memory) {
    return !memory.has(REVIEWED, CLUSTER)
        && (!memory.has(DiskNote.NO_DISKS, CLUSTER)
            || state.services().stream()
                .anyMatch(it -> DiskExpiry.lostNode(it, state.swarmState()).isPresent()));
  }

  private static void remember(Map<KeptDisk, Fate> fates, ControllerMemory memory) {
    List<String> ids = fates.keySet().stream().map(KeptDisk::id).toList();
    memory.retain(DiskNote.DISK, ids::contains);
    fates.forEach((disk, fate) -> memory.put(DiskNote.DISK, disk.id(), DiskNote.of(disk, fate)));
    if (fates.isEmpty()) {
      memory.put(DiskNote.NO_DISKS, CLUSTER, true);
    } else {
      memory.forget(DiskNote.NO_DISKS, CLUSTER);
    }
  }

  private static Map<Subject, String> announcements(Map<KeptDisk, Fate> fates) {
    Map<Subject, String> causes = new HashMap<>();
    fates.forEach(
        (disk, fate) -> {
          if (fate instanceof Expires(Instant at, boolean needsAlarm) && needsAlarm) {
            causes.put(subject(disk), announcement(disk, at));
          }
        });
    return causes;
  }

  private static String announcement(KeptDisk disk, Instant deletion) {
    return ("this disk of the former node %s will be deleted after %s, with the data of %s (%s)."
            + " To keep it: aws ec2 create-tags --resources %s --tags Key=%s,Value=true")
        .formatted(
            disk.contents().instance(),
            deletion,
            String.join(", ", disk.contents().services().list()),
            String.join(", ", disk.contents().sources().list()),
            disk.id(),
            KeptDisk.KEEP_TAG);
  }

  private void step(KeptDisk disk, Fate fate, Instant now) {
    boolean isAnnounced = fate instanceof Expires expires && expires.needsAlarm();
    if (isAnnounced != disk.announcedAt().isPresent()) {
      // A disk that is needed again gets a new alarm, and three new days.
      tag(disk, KeptDisk.ANNOUNCED_TAG, isAnnounced ? now.toString() : "");
    }
    if (disk.attachedTo().isPresent()) {
      if (!disk.hasKeepTag() && (!disk.isOnItsInstance() || disk.detachedAt().isPresent())) {
        tag(disk, KeptDisk.KEEP_TAG, "attached");
        record(disk, "it is kept until you delete it, because it was attached to an instance");
      }
    } else if (disk.detachedAt().isEmpty()) {
      record(disk, "it has outlived its instance: see docs/runbook.md#files-from-a-kept-disk");
      tag(disk, KeptDisk.DETACHED_TAG, now.toString());
    } else if (fate instanceof Expires expires && !now.isBefore(expires.at()) && !isPaused()) {
      clients.disks().delete(disk.id());
      record(disk, "it is deleted: no service waits for it, and its time is over");
      state.memory().forget(DiskNote.DISK, disk.id());
    }
  }

  private boolean isPaused() {
    return state.view().pause().filter(it -> it.isInForce(clients.now())).isPresent();
  }

  private void tag(KeptDisk disk, String key, String value) {
    clients.disks().tag(disk.id(), Map.of(key, value));
  }

  private void record(KeptDisk disk, String reason) {
    Map<String, String> inputs =
        Map.of("instance", disk.contents().instance(), "sources", disk.contents().sources().text());
    clients.journalWriter(DecisionKind.VOLUME).record(subject(disk), Outcome.DONE, reason, inputs);
  }

  private static Subject subject(KeptDisk disk) {
    return Subject.other(disk.id());
  }
}
