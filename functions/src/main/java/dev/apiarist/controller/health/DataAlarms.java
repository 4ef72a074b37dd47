package dev.apiarist.controller.health;

import static java.util.stream.Collectors.joining;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.data.DataNote;
import dev.apiarist.data.NodeData;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.store.Alarms;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Raises alarms for single replicas that have left their data, or that nothing keeps with it. */
public record DataAlarms(JournalWriter.Factory journals, ClusterState state, Instant now) {
  public static final String LEFT_BEHIND = "data-left-behind";
  public static final String UNPINNED = "data-unpinned";

  /** A pin waits for a deployment to end. */
  private static final Duration TIME_TO_PIN = Duration.ofMinutes(30);

  public void report() {
    NodeData data = new NodeData(state.swarmState(), now);
    Map<Subject, String> leftBehind = new HashMap<>();
    Map<Subject, String> unpinned = new HashMap<>();
    for (Service service : state.services()) {
      if (service.isScheduled()) {
        scatteredData(data, service).ifPresent(it -> unpinned.put(Subject.of(service), it));
      } else if (service.keepsFiles()
          && service.replicas().orElse(0) == 1
          && !service.runsToCompletion()) {
        Subject subject = Subject.of(service);
        nodeOf(service)
            .ifPresent(
                node -> {
                  leftData(data, service, node).ifPresent(it -> leftBehind.put(subject, it));
                  missingPin(service, node).ifPresent(it -> unpinned.put(subject, it));
                });
      }
    }
    Alarms alarms = new Alarms(journals, state.memory(), now);
    alarms.report(LEFT_BEHIND, leftBehind);
    alarms.report(UNPINNED, unpinned, TIME_TO_PIN);
  }

  /** Returns the node of the only running task. During a surge or an update, there may be two. */
  private Optional<Node> nodeOf(Service service) {
    List<Task> running = state.tasksOf(service).stream().filter(Task::isRunning).toList();
    return running.size() == 1 ? running.getFirst().node().flatMap(state::node) : Optional.empty();
  }

  private Optional<String> leftData(NodeData data, Service service, Node present) {
    for (Node former : data.nodesOf(service)) {
      String files =
          data.on(former).stream()
              .filter(note -> note.service().equals(service.name()) && note.unusedSince().isEmpty())
              .map(DataNote::describe)
              .collect(joining(" and "));
      if (!former.id().equals(present.id()) && !files.isEmpty()) {
        return Optional.of(
            ("it runs on %s, but has left %s on %s. To move it back, run %s."
                    + " If those files are not needed, run docker node update --label-rm %s %s")
                .formatted(
                    present.name(),
                    files,
                    former.name(),
                    DataPin.to(former).commandToLeave(present, service),
                    LabelKeys.DATA,
                    former.id()));
      }
    }
    return Optional.empty();
  }

  /** Only the user knows which copy of a job's files is the right one. */
  private static Optional<String> scatteredData(NodeData data, Service job) {
    List<Node> nodes = DataPin.isMissingFrom(job) ? data.nodesOf(job) : List.of();
    if (nodes.size() < 2) {
      return Optional.empty();
    }
    return Optional.of(
        ("its runs have left different files on %s, and each run starts on any node."
                + " To keep those on %s, run between two runs: %s")
            .formatted(
                nodes.stream().map(Node::name).collect(joining(" and ")),
                nodes.getFirst().name(),
                DataPin.to(nodes.getFirst()).command(job)));
  }

  private static Optional<String> missingPin(Service service, Node node) {
    if (!DataPin.isMissingFrom(service) || node.instance().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        ("it could start on another node, without its data. Apiarist has not pinned it to %s,"
                + " because that could restart it. At a quiet time, run %s")
            .formatted(node.name(), DataPin.to(node).command(service)));
  }
}
