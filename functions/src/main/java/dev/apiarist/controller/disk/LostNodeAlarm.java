package dev.apiarist.controller.disk;

import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.cluster.group.KeptDisk;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.store.Alarms;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Raises an alarm for a service that waits for a node which will never return. */
public record LostNodeAlarm(JournalWriter.Factory journals, InstantSource clock) {
  public static final String TOPIC = "data-node-gone";

  /** A node is removed before its instance ends, and only then is its disk listed. */
  private static final Duration TIME_TO_TERMINATE = Duration.ofMinutes(3);

  public void report(ClusterState state) {
    Map<Subject, String> causes = new HashMap<>();
    for (Service service : state.services()) {
      Optional<NodeId> lost = DiskExpiry.lostNode(service, state.swarmState());
      if (lost.isPresent() && !DataPin.startsEmptyWithoutNode(service)) {
        causes.put(Subject.of(service), cause(service, lost.get(), DiskNote.all(state.memory())));
      }
    }
    new Alarms(journals, state.memory(), clock.instant()).report(TOPIC, causes, TIME_TO_TERMINATE);
  }

  private static String cause(Service service, NodeId node, List<DiskNote> notes) {
    String disk =
        notes.stream()
            .map(DiskNote::disk)
            .filter(it -> it.contents().node().equals(node.value()))
            .map(KeptDisk::id)
            .findFirst()
            .map(id -> "Get its files back from the kept disk " + id)
            .orElse(
                "No kept disk names that node, but ./apiarist volumes may list one with its files");
    return ("it waits for the node %s with its data, which is gone for good. %s"
            + " (docs/runbook.md#files-from-a-kept-disk), or start it empty:"
            + " docker service update --constraint-rm '%s' %s")
        .formatted(
            node, disk, DataPin.byAnyone(service).orElseThrow().constraint(), service.name());
  }
}
