package dev.apiarist.cluster.change;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The constraint that makes a single replica wait for the node with its data. Without it, Swarm
 * starts the task on any node, and the engine creates an empty volume there.
 *
 * <p>A pin also limits the service to one task on a node. Otherwise {@code docker service scale}
 * would start a second writer on the same files. Labels repeat the constraint and the limit, which
 * tells them from those of the user.
 */
public record DataPin(String constraint) {
  public static final String LABEL = LabelKeys.PREFIX + "dataPin";

  public static final String LIMIT_LABEL = LabelKeys.DATA_PIN_LIMIT;

  /** A stack file cannot leave a constraint out, so this one admits every node. */
  public static final DataPin NONE = new DataPin("node.id!=unpinned");

  private static final Pattern ONE_NODE = Pattern.compile("(?i)\\s*node\\.id\\s*==\\s*(\\S+)\\s*");

  private static final Set<String> MONITORING_AND_LOGGING =
      Set.of("monitoring_prometheus", "monitoring_grafana", "logging_victorialogs");

  public static DataPin to(Node node) {
    return new DataPin("node.id==" + node.id());
  }

  /** Empty for a service without a pin, and if someone has removed the constraint. */
  public static Optional<DataPin> of(Service service) {
    return Optional.ofNullable(service.labels().get(LABEL))
        .filter(service.constraints()::contains)
        .map(DataPin::new);
  }

  /**
   * Returns the constraint for one node of a service with data, also if its user has written it.
   */
  public static Optional<DataPin> byAnyone(Service service) {
    if (!service.keepsFiles()) {
      return of(service).filter(pin -> pin.node().isPresent());
    }
    return service.constraints().stream()
        .filter(ONE_NODE.asMatchPredicate())
        .findFirst()
        .map(DataPin::new);
  }

  /**
   * Whether a service has local data and one replica, and its user has not chosen the node. With a
   * pin, further replicas would all write to the same files.
   */
  public static boolean isNeededBy(Service service) {
    return service.keepsFiles()
        && service.mode() == Service.Mode.REPLICATED
        && !service.isOneOff()
        && service.replicas().orElse(0) <= 1
        && service.label("scaleMax").orElse("").strip().matches("[01]?")
        && usersConstraints(service).stream().noneMatch(ONE_NODE.asMatchPredicate());
  }

  /** Whether a service needs a pin, and has none that names a node. */
  public static boolean isMissingFrom(Service service) {
    return isNeededBy(service) && of(service).flatMap(DataPin::node).isEmpty();
  }

  /**
   * Whether Swarm keeps these tasks of a service when it gets a pin that their nodes meet. A
   * scheduled job gets its pin between two runs, because a write could repeat a run that has ended.
   */
  public static boolean restartsNothing(Service service, List<Task> tasks) {
    return !service.hasScheduledRun() && placed(tasks).stream().allMatch(service::hasPresentLogin);
  }

  /** Whether a service has a pin, and no task on any node. Then an update stops and moves none. */
  public static boolean holdsBack(Service service, List<Task> tasks) {
    return byAnyone(service).isPresent() && !service.runsToCompletion() && placed(tasks).isEmpty();
  }

  /** Returns the tasks that run or start on a node. */
  public static List<Task> placed(List<Task> tasks) {
    return tasks.stream().filter(it -> it.isDesired() && it.holdsResources()).toList();
  }

  /** Whether a service starts empty when its node is gone, because its absence would be worse. */
  public static boolean startsEmptyWithoutNode(Service service) {
    return MONITORING_AND_LOGGING.contains(service.name());
  }

  /** Returns the constraints of a service without its pin. */
  public static List<String> usersConstraints(Service service) {
    List<String> constraints = new ArrayList<>(service.constraints());
    of(service).ifPresent(pin -> constraints.remove(constraints.lastIndexOf(pin.constraint)));
    return constraints;
  }

  /** Returns the node for which the service waits; empty for {@link #NONE}. */
  public Optional<NodeId> node() {
    Matcher parts = ONE_NODE.matcher(constraint);
    return parts.matches() ? Optional.of(new NodeId(parts.group(1))) : Optional.empty();
  }

  public Optional<Node> nodeAmong(List<Node> nodes) {
    return nodes.stream().filter(it -> node().equals(Optional.of(it.id()))).findFirst();
  }

  /** Returns the command with which a user gives a service this pin. */
  public String command(Service service) {
    return command(service, of(service).stream());
  }

  /**
   * Returns the command that moves a service here from its present node. It also removes a pin to
   * that node, which the controller may write before the user reads the command.
   */
  public String commandToLeave(Node present, Service service) {
    return command(service, Stream.concat(of(service).stream(), Stream.of(to(present))));
  }

  private String command(Service service, Stream<DataPin> replaced) {
    String old =
        replaced
            .filter(it -> !it.equals(this))
            .distinct()
            .map(it -> " --constraint-rm '" + it.constraint + "'")
            .collect(Collectors.joining());
    String limit =
        addsLimit(service) ? " --replicas-max-per-node 1 --label-add " + LIMIT_LABEL + "=1" : "";
    return "docker service update%s%s --constraint-add %s --label-add %s=%s %s"
        .formatted(old, limit, constraint, LABEL, constraint, service.name());
  }

  /**
   * Whether a service has the limit with this pin. Its further replicas keep it when their pin is
   * lifted. The user's own limit stays, and an update or rollback with {@code start-first} would
   * wait for ever (moby/swarmkit {@code manager/scheduler/filter.go}).
   */
  public boolean addsLimit(Service service) {
    boolean hasFurtherWriters =
        hasLimit(service) && service.keepsFiles() && service.replicas().orElse(0) > 1;
    return (node().isPresent() || hasFurtherWriters)
        && !service.startsFirst()
        && !service.traits().contains(Service.Trait.ROLLBACK_STARTS_FIRST)
        && usersLimit(service) == 0;
  }

  /** Returns how many tasks of a service its user allows on one node; 0 for any number. */
  public static long usersLimit(Service service) {
    return hasLimit(service) ? 0 : service.currentRevision().template().maxReplicas();
  }

  public static boolean hasLimit(Service service) {
    return service.labels().containsKey(LIMIT_LABEL)
        && service.currentRevision().template().maxReplicas() == 1;
  }

  /** Returns the constraints of a service with this pin, in the place of its present one. */
  public List<String> replaceIn(Service service) {
    List<String> constraints = usersConstraints(service);
    int place =
        of(service)
            .map(pin -> service.constraints().lastIndexOf(pin.constraint))
            .orElse(constraints.size());
    constraints.add(place, constraint);
    return constraints;
  }
}
