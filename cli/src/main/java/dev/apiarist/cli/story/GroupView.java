package dev.apiarist.cli.story;

import static dev.apiarist.cli.story.Words.count;
import static dev.apiarist.cli.story.Words.monthly;
import static dev.apiarist.cli.story.Words.or;
import static dev.apiarist.cli.story.Words.when;
import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A group with all its sizes, or the nodes that are in no group.
 *
 * @param key empty for the nodes in no group
 * @param address the name that finds its story
 * @param caption its size, use and cost in one line
 */
record GroupView(
    String key,
    String name,
    String address,
    boolean isExample,
    String caption,
    List<NodeView> nodes,
    List<Saying> says,
    List<Saying> facts) {

  /** Returns the groups, with the managers last. */
  static List<GroupView> read(Answers answers, List<Departure> departures) {
    Map<String, String> nodeOfInstance = new HashMap<>();
    answers.nodes.forEach((id, node) -> nodeOfInstance.put(Answers.label(node, "instance"), id));
    Function<Tree, String> idOf =
        member -> {
          String instance = or(member.text("instance"), member.text("instanceId"));
          return answers.nodes.containsKey(member.text("nodeId"))
              ? member.text("nodeId")
              : nodeOfInstance.getOrDefault(instance, instance);
        };
    // The status has one group for each pool, and a snapshot has one for each size.
    Tree source =
        answers.status.each("groups").findAny().isPresent() ? answers.status : answers.snapshot;
    List<GroupView> groups = new ArrayList<>();
    List<GroupView> managers = new ArrayList<>();
    source
        .each("groups")
        .collect(groupingBy(it -> answers.title(it.text("name")), LinkedHashMap::new, toList()))
        .forEach(
            (name, sizes) -> {
              String group = when(!answers.isExample(sizes.getFirst().text("name")), name);
              // The newest nodes are last, so that the others keep their places.
              List<NodeView> nodes =
                  sizes.stream()
                      .flatMap(it -> it.each("instances"))
                      .filter(it -> !NodeView.lifecycle(it).startsWith("Warmed"))
                      .map(it -> NodeView.read(answers, departures, idOf.apply(it), group, it))
                      .sorted(
                          comparing((NodeView it) -> created(answers, it))
                              .thenComparing(NodeView::name))
                      .toList();
              if (!answers.isForeign || !nodes.isEmpty()) {
                (sizes.getFirst().text("role").equals("manager") ? managers : groups)
                    .add(of(answers, name, sizes, nodes));
              }
            });
    Set<String> members =
        Stream.concat(groups.stream(), managers.stream())
            .flatMap(it -> it.nodes.stream())
            .map(NodeView::id)
            .collect(Collectors.toSet());
    List<NodeView> others =
        answers.nodes.keySet().stream()
            .filter(id -> !members.contains(id))
            .map(id -> NodeView.read(answers, departures, id, "", Tree.NONE))
            .toList();
    if (!others.isEmpty()) {
      String name = answers.isForeign ? "workers that get no tasks" : "in no group";
      groups.add(of(answers, name, List.of(Tree.NONE), others));
    }
    groups.addAll(managers);
    return groups;
  }

  private static String created(Answers answers, NodeView node) {
    return or(answers.nodes.getOrDefault(node.id(), Tree.NONE).text("CreatedAt"), "9");
  }

  private static GroupView of(
      Answers answers, String name, List<Tree> sizes, List<NodeView> nodes) {
    Tree own = sizes.getFirst();
    long min = answers.isForeign ? 0 : sum(sizes, "min");
    long max = answers.isForeign ? 0 : own.number("max");
    List<Tree> growth =
        answers
            .plan
            .each("scaleUp")
            .filter(it -> !answers.isForeign && answers.title(it.text("group")).equals(name))
            .toList();
    long grows = sum(sizes, "desired") + sum(growth, "to") - sum(growth, "from");
    int tasks = nodes.stream().mapToInt(NodeView::count).sum();
    String cost =
        Words.join(
            ", ",
            monthly(own.number("dollarsPerMonth")),
            Words.prefixed("at most ", monthly(own.number("maxDollarsPerMonth"))));
    return new GroupView(
        own.text("name"),
        name,
        answers.address(or(own.text("name"), name)),
        answers.isExample(own.text("name")),
        Words.join(
            " · ",
            count(nodes.size(), "node") + when(min != max, " (" + min + " to " + max + ")"),
            when(!growth.isEmpty(), "grows to " + grows),
            shares(nodes),
            cost),
        nodes,
        Saying.of(
            "",
            tasks == 0
                ? count(nodes.size(), "node") + "."
                : count(nodes.size(), "node", "run") + " " + count(tasks, "task") + ".",
            "It grows to " + grows,
            growth.stream().map(it -> it.text("why")).collect(joining("; ")),
            "Scale-down",
            waits(answers, "scaleDown", name),
            "Replacement",
            waits(answers, "replace", name),
            "Automatic upgrade",
            own.text("autoUpgrade")),
        Saying.of(
            "size", when(max > 0, when(min != max, min + " to ") + count(max, "node")),
            "types", types(nodes),
            "cost", cost,
            "savings", monthly(own.number("scaleDownSaves"))));
  }

  /** Returns the pause or window that the group's changes in a list of the plan wait for. */
  private static String waits(Answers answers, String list, String name) {
    return answers
        .plan
        .each(list)
        .filter(it -> it.has("waits") && answers.title(it.text("group")).equals(name))
        .map(it -> it.text("waits"))
        .distinct()
        .collect(joining("; "));
  }

  private static long sum(List<Tree> trees, String member) {
    return trees.stream().mapToLong(it -> it.number(member)).sum();
  }

  /** Nodes that do not report are left out of the use. */
  private static String shares(List<NodeView> nodes) {
    List<NodeView> active =
        nodes.stream().filter(it -> !it.isIdle() && it.state() != NodeState.DOWN).toList();
    List<NodeView> measured = active.stream().filter(it -> it.cpus().isMeasured()).toList();
    boolean reserves =
        active.stream().anyMatch(it -> it.cpus().reserved() + it.memory().reserved() > 0);
    long cpus = percent(active, NodeView::cpus, NodeView.Share::reserved);
    long memory = percent(active, NodeView::memory, NodeView.Share::reserved);
    if (measured.isEmpty()) {
      return when(reserves, cpus + "% of CPUs and " + memory + "% of memory reserved");
    }
    return "CPU %d%% used%s · memory %d%% used%s"
        .formatted(
            percent(measured, NodeView::cpus, NodeView.Share::used),
            when(reserves, ", " + cpus + "% reserved"),
            percent(measured, NodeView::memory, NodeView.Share::used),
            when(reserves, ", " + memory + "% reserved"));
  }

  private static long percent(
      List<NodeView> nodes,
      Function<NodeView, NodeView.Share> resource,
      ToLongFunction<NodeView.Share> part) {
    long some = nodes.stream().map(resource).mapToLong(part).sum();
    long all = nodes.stream().map(resource).mapToLong(NodeView.Share::all).sum();
    return all == 0 ? 0 : Math.min(100, Math.round(100 * (double) some / (double) all));
  }

  private static String types(List<NodeView> nodes) {
    return nodes.stream()
        .filter(it -> !it.type().isEmpty())
        .collect(groupingBy(NodeView::type, LinkedHashMap::new, counting()))
        .entrySet()
        .stream()
        .map(it -> it.getValue() + " × " + it.getKey())
        .collect(joining(", "));
  }
}
