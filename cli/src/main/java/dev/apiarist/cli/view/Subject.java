package dev.apiarist.cli.view;

import static dev.apiarist.cli.view.Format.count;

import dev.apiarist.cluster.Hostnames;
import dev.apiarist.cluster.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The part of a cluster that a name means: a group, node, service or stack, or the nodes in a
 * state.
 *
 * @param kind empty if the cluster has no such part
 * @param address the name by which problems and decisions refer to it
 * @param journalName the name by which the journal finds it
 * @param title the heading of the members
 * @param nodes the IDs of the nodes that belong to it
 */
public record Subject(
    String kind,
    String name,
    String address,
    String journalName,
    List<Note> says,
    List<Note> facts,
    String title,
    List<Member> members,
    List<String> nodes) {

  /**
   * A node or service of a part.
   *
   * @param tasks zero if they are not counted
   */
  public record Member(String address, String name, long tasks, String why) {}

  /** Whether the decisions about an address belong to its history. */
  boolean includes(String other) {
    return other.equals(address) || (kind.equals("stack") && isInStack(other, name));
  }

  static Subject find(Overview cluster, String name) {
    List<NodeView> nodes = cluster.nodes();
    return Stream.of(
            cluster.groups.stream()
                .filter(it -> it.address().equals(name))
                .map(it -> group(cluster, it)),
            nodes.stream()
                .filter(it -> List.of(it.id(), it.instance(), it.name()).contains(name))
                .map(it -> node(cluster, it)),
            cluster.services.stream()
                .filter(it -> name.equals(it.name()) || name.equals("service " + it.name()))
                .map(it -> service(cluster, it)),
            Stream.of(NodeState.values())
                .filter(it -> it.word.equals(name))
                .map(it -> state(nodes, it)),
            cluster.groups.stream()
                .filter(it -> it.name().equals(name))
                .map(it -> group(cluster, it)))
        .flatMap(it -> it)
        .findFirst()
        .or(() -> stack(cluster, name.replaceFirst("^stack ", "")))
        .or(() -> host(cluster, name))
        .orElseGet(() -> unknown(name));
  }

  /** Finds a node by the form of its hostname that is not shown. */
  private static Optional<Subject> host(Overview cluster, String name) {
    List<NodeView> called = Hostnames.find(name, cluster.nodes(), NodeView::hostname);
    return called.size() == 1 ? Optional.of(node(cluster, called.getFirst())) : Optional.empty();
  }

  private static Subject unknown(String name) {
    String journalName = name.replaceFirst("^(group|service) ", "");
    return new Subject("", name, name, journalName, List.of(), List.of(), "", List.of(), List.of());
  }

  private static Subject node(Overview cluster, NodeView node) {
    Stream<Note> hot =
        HotNodes.read(cluster.reports)
            .filter(it -> it.about().contains(node.name()))
            .map(it -> new Note("It is hot", it.why()));
    return new Subject(
        node.isManager() ? "manager" : "node",
        node.name(),
        node.name(),
        Format.or(node.instance(), node.hostname()),
        Stream.concat(hot, node.says().stream()).toList(),
        node.facts(),
        count(node.count(), "task"),
        node.tasks().entrySet().stream()
            .map(it -> new Member(it.getKey(), it.getKey(), it.getValue(), ""))
            .toList(),
        List.of(node.id()));
  }

  private static Subject service(Overview cluster, ServiceView service) {
    String name = service.name();
    List<Note> says = new ArrayList<>(service.says());
    cluster.releases(name).map(Change::note).forEach(says::add);
    cluster.waiting.stream()
        .filter(it -> it.service().equals(name))
        .forEach(it -> says.add(new Note(count(it.count(), "task", "wait"), it.why())));
    Change.blockedVolumes(cluster.reports)
        .filter(it -> it.text("service").equals(name))
        .forEach(
            it ->
                says.add(
                    new Note(
                        "Volume " + it.text("volume"), cluster.reports.plain(it.text("reason")))));
    List<Member> nodes =
        cluster.nodes().stream()
            .filter(it -> it.tasks().containsKey(name))
            .map(it -> new Member(it.id(), it.name(), it.tasks().getOrDefault(name, 0L), ""))
            .toList();
    List<String> ids = nodes.stream().map(Member::address).toList();
    return new Subject(
        "service",
        name,
        name,
        name,
        says,
        service.facts(),
        count(nodes.size(), "node"),
        nodes,
        ids);
  }

  private static Subject group(Overview cluster, GroupView group) {
    List<Note> says = new ArrayList<>(group.says());
    cluster.refused.stream()
        .filter(it -> it.address().equals(group.address()))
        .forEach(it -> says.add(it.note()));
    return new Subject(
        group.isExample() ? "nodes" : "group",
        group.name(),
        group.address(),
        group.name(),
        says,
        group.facts(),
        "Could go",
        members(group.nodes().stream().filter(it -> !it.goes().isEmpty())),
        ids(group.nodes().stream()));
  }

  private static Subject state(List<NodeView> all, NodeState state) {
    List<NodeView> nodes = all.stream().filter(it -> it.state() == state).toList();
    return new Subject(
        "state",
        state.word,
        state.word,
        state.word,
        Note.of("", state.meaning),
        List.of(),
        count(nodes.size(), "node"),
        members(nodes.stream()),
        ids(nodes.stream()));
  }

  /** {@code docker stack deploy} begins the names of services with that of their stack. */
  private static boolean isInStack(String service, String stack) {
    return service.startsWith(stack + "_");
  }

  private static Optional<Subject> stack(Overview cluster, String name) {
    List<Note> says = new ArrayList<>(cluster.releases(name).map(Change::note).toList());
    List<Member> services = new ArrayList<>();
    List<String> copies =
        cluster.reports.services.values().stream()
            .filter(Service::isOneOff)
            .map(Service::name)
            .toList();
    for (ServiceView it : cluster.services) {
      if (isInStack(it.name(), name) && !copies.contains(it.name())) {
        services.add(new Member(it.name(), it.name(), 0, ""));
        JsonValue status = cluster.reports.statusOfService(it.name());
        String why = status.text("scaling");
        says.add(
            new Note(
                it.name(), it.runs() + Format.prefixed(" Why: ", cluster.reports.shorten(why))));
        cluster
            .releases(it.name())
            .forEach(update -> says.add(new Note(update.title(), update.why())));
        says.addAll(Note.of("Requests to " + it.name(), status.text("requests", "text")));
        says.addAll(cluster.problems(it.name(), "Problem of " + it.name()));
      }
    }
    List<String> nodes =
        ids(
            cluster.nodes().stream()
                .filter(
                    node -> services.stream().anyMatch(it -> node.tasks().containsKey(it.name))));
    String title = count(services.size(), "service");
    return services.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Subject("stack", name, name, name, says, List.of(), title, services, nodes));
  }

  private static List<Member> members(Stream<NodeView> nodes) {
    return nodes.map(it -> new Member(it.id(), it.name(), 0, it.goes())).toList();
  }

  private static List<String> ids(Stream<NodeView> nodes) {
    return nodes.map(NodeView::id).toList();
  }
}
