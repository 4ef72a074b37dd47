package dev.apiarist.controller.health;

import static java.util.stream.Collectors.joining;

import dev.apiarist.autoscaling.plan.ResourceText;
import dev.apiarist.autoscaling.stay.RemovalCheck.Blocker;
import dev.apiarist.autoscaling.stay.RemovalPurpose;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.ScheduledEvent;
import dev.apiarist.controller.upgrade.EventReplacements;
import dev.apiarist.node.NodeFaults;
import dev.apiarist.node.OutOfDateNodes;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.ScheduledEvents;
import dev.apiarist.store.Alarms;
import dev.apiarist.store.Subject;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Raises an alarm for each instance with a scheduled event. It says when the event is, what runs
 * there, and how to replace the node beforehand.
 */
public record ScheduledEventAlarm(ClusterClients clients, ClusterState state) {
  private static final String TOPIC = "scheduled-event";
  private static final String CLUSTER_TAG = "apiarist:cluster";
  private static final int MAX_NAMES = 10;
  private static final int MAX_REASONS_LENGTH = 600;

  public void report() {
    Map<InstanceId, ScheduledEvent> events = new ScheduledEvents(state.memory()).all();
    Map<Subject, String> causes = new HashMap<>();
    for (Group group : state.groups()) {
      for (Group.Member member : group.members()) {
        ScheduledEvent event = events.get(member.instance());
        if (event != null && !member.isTerminating()) {
          causes.put(Subject.of(member.instance()), describe(event, group, member));
        }
      }
    }
    new Alarms(clients.journals(), state.memory(), clients.now()).report(TOPIC, causes);
  }

  private String describe(ScheduledEvent event, Group group, Group.Member member) {
    Optional<Node> node = state.nodeOf(member.instance());
    List<Blocker> blockers = node.map(this::reasonsToStay).orElse(List.of());
    String what =
        "%s, and Auto Scaling then replaces it. This %s runs %s"
            .formatted(event.describe(), group.role().word(), services(node));
    String remedy =
        "To replace it beforehand, %srun ./apiarist upgrade %s"
            .formatted(
                condition(member, blockers), group.tags().getOrDefault(CLUSTER_TAG, "CLUSTER"));
    if (blockers.isEmpty()
        && new EventReplacements(clients, state).isPlanned(group, member, event)) {
      return "%s. capacity.autoUpgrade replaces it shortly before, within its group's windows. %s"
          .formatted(what, remedy.replace("beforehand", "now"));
    }
    if (blockers.stream().noneMatch(it -> it.kind() == Blocker.Kind.DATA)) {
      return what + ". " + remedy;
    }
    return "%s, and its local data would be lost. %s. Or save the data, and run %s"
        .formatted(what, remedy, InstanceId.REPLACE_COMMAND + member.instance());
  }

  private List<Blocker> reasonsToStay(Node node) {
    return NodeFaults.rules(state, clients.now()).reasonsToStay(node, RemovalPurpose.UPGRADE);
  }

  /** Lists the services on a node. Global ones come last, because they also run on other nodes. */
  private String services(Optional<Node> node) {
    List<String> names =
        state.services().stream()
            .filter(service -> node.filter(it -> runsOn(service, it)).isPresent())
            .sorted(Comparator.comparing(Service::isGlobal).thenComparing(Service::name))
            .map(Service::name)
            .toList();
    return names.isEmpty() ? "no task" : ResourceText.some(names, MAX_NAMES);
  }

  private boolean runsOn(Service service, Node node) {
    return state.tasksOf(service).stream()
        .filter(Task::holdsResources)
        .anyMatch(task -> task.node().equals(Optional.of(node.id())));
  }

  /** Says what an upgrade needs first, or what else it does. */
  private String condition(Group.Member member, List<Blocker> blockers) {
    if (!blockers.isEmpty()) {
      String reasons = blockers.stream().map(Blocker::describe).collect(joining("; "));
      return "remove what keeps it (%s), and "
          .formatted(Excerpt.of(Excerpt.printable(reasons), MAX_REASONS_LENGTH));
    }
    if (!member.countsInDesiredCapacity()) {
      return "take it out of standby, and ";
    }
    return hasOtherOutOfDateNodes(member) ? "together with all other out-of-date nodes, " : "";
  }

  private boolean hasOtherOutOfDateNodes(Group.Member member) {
    OutOfDateNodes outOfDate =
        OutOfDateNodes.of(state.groups(), state.nodes(), clients.usage().isPresent())
            .withScheduledEvents(state.memory());
    return state.groups().stream()
        .flatMap(group -> group.members().stream())
        .anyMatch(it -> !it.equals(member) && it.isInService() && outOfDate.contains(it));
  }
}
