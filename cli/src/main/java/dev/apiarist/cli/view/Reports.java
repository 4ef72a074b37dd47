package dev.apiarist.cli.view;

import static dev.apiarist.cli.view.Format.or;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import dev.apiarist.autoscaling.plan.CapacityPlan;
import dev.apiarist.autoscaling.plan.CapacityPlanJson;
import dev.apiarist.cli.access.Snapshots;
import dev.apiarist.cluster.Hostnames;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.Pool;
import dev.apiarist.json.Json;
import dev.apiarist.snapshot.ClusterSnapshot;
import dev.apiarist.store.NodeNames;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster's snapshot, plan and status, and what to call the nodes, services and groups in them.
 */
public final class Reports {
  /** A reader needs neither the seconds nor the T of a time such as 2026-12-24T10:30:12Z. */
  private static final Pattern TIME = Pattern.compile("(?<=\\d)T(\\d\\d:\\d\\d)[\\d:.]*Z");

  /** Empty until the plan has arrived, and if it does not fit into an answer. */
  public final Optional<ClusterSnapshot> snapshot;

  /** Why there is no snapshot. */
  public final String failure;

  /**
   * Whether Apiarist does not run the swarm. It changes nothing there, and groups have no limits.
   */
  public final boolean isForeign;

  public final NodeNames names;

  final JsonValue status;
  final JsonValue plan;
  final Instant now;

  /** What nodes and services use. It is missing if nothing is measured. */
  final JsonValue use;

  /** By ID. Without a snapshot, the nodes come from the status, and have no size. */
  final Map<String, Node> nodes = new LinkedHashMap<>();

  final Map<String, Service> services = new LinkedHashMap<>();

  final Map<String, JsonValue> statusOfNode;
  final Map<String, JsonValue> refusalOfNode;

  /** By the name that plans use. */
  private final Map<String, Group> groups = new LinkedHashMap<>();

  private final JsonValue json;
  private final Map<String, JsonValue> statusOfService;
  private final Set<String> pendingServices;
  private final Map<String, List<Task>> tasksOfNode;

  private Reports(JsonValue json, Optional<ClusterSnapshot> snapshot, String failure) {
    this.json = json;
    this.snapshot = snapshot;
    this.failure = failure;
    status = json.at("status");
    plan = json.at("plan", "plan");
    statusOfNode = status.index("nodes", "node");
    statusOfService = status.index("services", "service");
    refusalOfNode = plan.index("refused", "node");
    use = status.at("use");
    now = snapshot.map(ClusterSnapshot::takenAt).or(() -> status.time("at")).orElse(Instant.EPOCH);
    if (snapshot.isPresent()) {
      snapshot.get().swarm().nodes().forEach(it -> nodes.put(it.id().value(), it));
      snapshot.get().swarm().services().forEach(it -> services.put(it.id().value(), it));
      snapshot.get().groups().forEach(it -> groups.put(it.shortName(), it));
    } else {
      status.each("nodes").forEach(it -> nodes.put(it.text("node"), readNode(it)));
    }
    isForeign =
        status.has("cluster")
            ? status.text("cluster").isEmpty()
            : Group.isForeignSwarm(groups.values());
    tasksOfNode =
        tasks()
            .filter(Task::holdsResources)
            .collect(groupingBy(it -> it.node().orElseThrow().value()));
    pendingServices = plan.each("pending").map(it -> service(it.text("service"))).collect(toSet());
    names = names();
  }

  /** Only the journal still knows the names of nodes that are gone. */
  private NodeNames names() {
    List<@Nullable Object> journal = Json.listAt(json.value(), "decisions", "decisions");
    Hostnames ofSnapshot =
        Hostnames.of(nodes.values()).and(services.values().stream().map(Service::name).toList());
    NodeNames known = NodeNames.read(status.value(), journal, ofSnapshot);
    Map<String, String> all = new HashMap<>(known.names());
    NodeNames present =
        NodeNames.of(
            nodes.values().stream().collect(toMap(it -> it.id().value(), Node::hostname)),
            known.hostnames());
    all.putAll(present.names());
    nodes.forEach((id, node) -> all.put(label(node, LabelKeys.INSTANCE), present.of(id)));
    groups.values().stream()
        .flatMap(it -> it.members().stream())
        .forEach(
            it ->
                it.node()
                    .ifPresent(
                        id -> all.putIfAbsent(it.instance().value(), present.of(id.value()))));
    all.remove("");
    return new NodeNames(all, known.hostnames());
  }

  /** Reads the answers that {@link Overview} describes. */
  static Reports read(JsonValue json) {
    Optional<ClusterSnapshot> snapshot;
    try {
      snapshot =
          Optional.ofNullable(json.at("plan", "snapshot").value())
              .map(Json::write)
              .map(Snapshots::parse);
    } catch (IllegalArgumentException unknown) {
      // The cluster may run a later version. Its status and plan are still worth showing.
      return new Reports(
          json, Optional.empty(), "cannot read the snapshot: " + unknown.getMessage());
    }
    return new Reports(json, snapshot, json.text("plan", "message"));
  }

  /** Returns what the API would answer about a plan that this command has made. */
  public static Reports of(ClusterSnapshot snapshot, CapacityPlan plan) {
    Object answer = Json.object("plan", Json.parse(CapacityPlanJson.write(plan)));
    return new Reports(new JsonValue(Json.object("plan", answer)), Optional.of(snapshot), "");
  }

  private static Node readNode(JsonValue it) {
    return new Node(
        new NodeId(it.text("node")),
        0,
        it.constant("role", Node.Role.WORKER),
        it.constant("availability", Node.Availability.ACTIVE),
        it.constant("state", Node.State.UNKNOWN),
        it.text("hostname"),
        it.text("engine"),
        it.text("address"),
        Resources.NONE,
        Map.of(),
        Map.of(
            LabelKeys.INSTANCE,
            it.text("instance"),
            LabelKeys.INSTANCE_TYPE,
            it.text("instanceType")),
        it.is("leader") ? Optional.of(new Node.ManagerStatus(true, true, "")) : Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Map.of(),
        Optional.empty(),
        Optional.empty());
  }

  /** Returns a label of a node or its engine. */
  static String label(Node node, String key) {
    return node.nodeLabels().getOrDefault(key, node.engineLabels().getOrDefault(key, ""));
  }

  /** Returns Docker's JSON of a service or task, for details that no plan depends on. */
  JsonValue inspect(String list, String id) {
    return json.at("plan", "snapshot").find(list, "ID", id);
  }

  Stream<Task> tasks() {
    return snapshot.stream().flatMap(it -> it.swarm().tasks().stream());
  }

  /** Returns the tasks that take room on a node, also those that are stopping. */
  public List<Task> tasks(Node node) {
    // Swarm lists the tasks of a dead node as stopping for a day.
    return tasksOfNode.getOrDefault(node.id().value(), List.of()).stream()
        .filter(it -> it.isActive() || node.state() != Node.State.DOWN)
        .toList();
  }

  public Resources reserved(Node node) {
    return tasks(node).stream().map(Task::reservation).reduce(Resources.NONE, Resources::plus);
  }

  /** Returns the step of a node's removal, if it has one. The status is read more often. */
  String step(String id) {
    JsonValue status = statusOfNode.get(id);
    return status != null
        ? status.text("removal", "step")
        : Optional.ofNullable(nodes.get(id))
            .flatMap(Removal::of)
            .map(it -> it.step().word())
            .orElse("");
  }

  /** Returns how many nodes the plan adds to a pool. */
  public long growth(String pool) {
    return increases(pool)
        .filter(it -> takesBack(it) == 0)
        .mapToLong(it -> it.number("to") - it.number("from"))
        .sum();
  }

  /** Returns how many leaving nodes an increase gets. If it gets any, it launches none. */
  int takesBack(JsonValue increase) {
    int more = (int) (increase.number("to") - increase.number("from"));
    return group(increase.text("group"))
        .map(
            it ->
                Math.min(
                    more - it.surplus(), it.nodesToTakeBack(List.copyOf(nodes.values())).size()))
        .filter(it -> it > 0)
        .orElse(0);
  }

  Stream<JsonValue> increases(String pool) {
    return plan.each("scaleUp").filter(it -> !isForeign && title(it.text("group")).equals(pool));
  }

  /** Names the nodes to which the plan moves tasks. */
  List<String> targets(List<String> ids) {
    return ids.stream().map(id -> names.names().getOrDefault(id, "a new node")).distinct().toList();
  }

  public int pendingTasks() {
    return (int) plan.each("pending").count();
  }

  public String service(String id) {
    Service known = services.get(id);
    return or(known == null ? inspect("services", id).text("Spec", "Name") : known.name(), id);
  }

  JsonValue statusOfService(String name) {
    return statusOfService.getOrDefault(name, JsonValue.NONE);
  }

  boolean isPending(String service) {
    return pendingServices.contains(service);
  }

  /** Returns the pools of the snapshot that are worth showing. */
  public List<Pool> pools() {
    return Pool.of(List.copyOf(groups.values())).stream()
        .filter(it -> !it.own().isForeign() || !it.members().isEmpty())
        .toList();
  }

  public String titleOfOthers() {
    return isForeign ? "workers that get no tasks" : "in no group";
  }

  Optional<Group> group(String name) {
    return Optional.ofNullable(groups.get(name));
  }

  /**
   * Returns what users call a group of the plan or the snapshot: a size by its pool, and workers
   * that Apiarist did not launch by an example, such as {@code workers like apps1}.
   */
  String title(String group) {
    return group(group).map(it -> isExample(group) ? shorten(it.title()) : it.pool()).orElse(group);
  }

  /** Whether a group is called by an example. */
  boolean isExample(String group) {
    return group(group).filter(it -> it.isForeign() && it.role() == Node.Role.WORKER).isPresent();
  }

  /** Returns the name that finds a group's details. A service can have the group's name. */
  String address(String group) {
    return isExample(group) ? title(group) : "group " + title(group);
  }

  /** Returns the name that finds a subject's details. Its type may be unknown. */
  String address(String type, String subject) {
    return type.equals("group") || (type.isEmpty() && isGroup(subject) && !isService(subject))
        ? address(subject)
        : names.of(subject);
  }

  private boolean isGroup(String name) {
    return status.find("groups", "name", name).has()
        || group(name)
            .filter(it -> it.hasSizes() || !(status.has("groups") || isForeign))
            .isPresent();
  }

  boolean isService(String name) {
    return statusOfService(name).has()
        || services.values().stream().anyMatch(it -> it.name().equals(name));
  }

  /** Shortens only the hostnames in a text. Its commands may need IDs. */
  String shorten(String text) {
    return names.hostnames().in(text);
  }

  /** Shows the IDs and times in a text as names and minutes. */
  String plain(String text) {
    return TIME.matcher(names.in(text)).replaceAll(" $1 UTC");
  }
}
