package dev.apiarist.autoscaling.forecast;

import dev.apiarist.autoscaling.plan.ResourceText;
import dev.apiarist.cluster.BlockVolumes;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Platform;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.NodeTemplate;
import dev.apiarist.scheduler.AttachmentLimit;
import dev.apiarist.scheduler.Constraint;
import dev.apiarist.scheduler.NoSuitableNodeMessage;
import dev.apiarist.scheduler.Scenario;
import dev.apiarist.scheduler.SchedulerFilter;
import dev.apiarist.scheduler.SimulationResult;
import dev.apiarist.scheduler.SimulationResult.TaskGroupResult;
import dev.apiarist.scheduler.SimulationRuns;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the groups whose next node can run a task. Global services take their share of the new
 * node.
 */
public final class GroupCompatibility {
  private static final int MORE_THAN_FIT = 1_000;

  /** Labels whose values are known only after the launch. */
  private static final List<String> LAUNCH_LABELS = List.of(LabelKeys.ZONE, LabelKeys.PURCHASE);

  /**
   * If none of this many nodes meets a constraint on such a label, a new one is not expected to
   * either. Groups usually have three zones.
   */
  private static final int ENOUGH_NODES = 3;

  private static final String ONLY_MANAGERS =
      "its constraints allow managers only: they run tasks with managers.availability: active";

  private final PlanningContext context;
  private final List<GroupForecast> groups;
  private final Scenario empty;
  private final Map<TaskSpecRevision, Map<String, Fit>> known = new HashMap<>();
  private final Map<TaskTemplate, Map<String, Fit>> simulated = new HashMap<>();
  private final Map<TaskSpecRevision, List<GroupForecast>> compatible = new HashMap<>();
  private final Map<TaskSpecRevision, Boolean> leftData = new HashMap<>();
  private final Map<String, Long> globalTasksLeftOut = new HashMap<>();

  /**
   * Why a task gets no node.
   *
   * @param action what would help; empty if the documentation has to tell
   * @param isCommand whether the action is a Docker command, which moves no task
   */
  public record Obstacle(String why, String action, boolean isCommand) {
    public Obstacle(String why, String action) {
      this(why, action, false);
    }

    public Obstacle(String why) {
      this(why, "");
    }

    public Obstacle of(String subject) {
      return new Obstacle(subject + why, action, isCommand);
    }
  }

  /** How many tasks of one revision fit on a new node of a group, and why no more. */
  private record Fit(int perNode, Optional<NoSuitableNodeMessage> refusal) {}

  public GroupCompatibility(PlanningContext context) {
    this.context = context;
    this.groups = context.groups;
    this.empty =
        Scenario.of(
            new SwarmState(
                List.of(), context.swarm.services(), List.of(), context.swarm.volumes(), List.of()),
            Instant.EPOCH);
  }

  public int perNode(TaskSpecRevision revision, GroupForecast group) {
    return fit(revision, group).perNode();
  }

  /**
   * Managers are not added for tasks, so their groups are excluded. Plans advise no new worker for
   * a task whose volume is on another node.
   */
  public List<GroupForecast> compatibleGroups(TaskSpecRevision revision) {
    return compatible.computeIfAbsent(revision, this::findCompatibleGroups);
  }

  private List<GroupForecast> findCompatibleGroups(TaskSpecRevision revision) {
    return withRoomForGlobalServices(
        groups.stream()
            .filter(group -> !group.hasManagers())
            .filter(group -> !group.facts().isForeign() || !hasLeftData(revision))
            .filter(group -> perNode(revision, group) > 0)
            .toList());
  }

  /** Leaves out each size on which fewer global services fit than on another one of its pool. */
  public List<GroupForecast> withRoomForGlobalServices(List<GroupForecast> sizes) {
    Map<String, Long> fewest =
        sizes.stream()
            .collect(Collectors.toMap(GroupForecast::pool, this::globalTasksLeftOut, Math::min));
    return sizes.stream()
        .filter(size -> globalTasksLeftOut(size) <= fewest.getOrDefault(size.pool(), 0L))
        .toList();
  }

  private long globalTasksLeftOut(GroupForecast size) {
    if (size.template().isEmpty() || size.facts().max() == 0 || !context.pool(size).hasSizes()) {
      return Long.MAX_VALUE;
    }
    return globalTasksLeftOut.computeIfAbsent(
        size.name(),
        _ ->
            size.withNodes(empty, 1).run(context.runs).preassignedTasks().stream()
                .filter(task -> task.fit() != SimulationResult.Fit.ALWAYS)
                .count());
  }

  private boolean hasLeftData(TaskSpecRevision revision) {
    return leftData.computeIfAbsent(revision, it -> new NodeObstacles(context, it).hasLeftData());
  }

  public List<Obstacle> obstacles(TaskSpecRevision revision) {
    if (groups.isEmpty()) {
      return List.of(new Obstacle("there is no Auto Scaling group"));
    }
    NodeObstacles nodes = new NodeObstacles(context, revision);
    if (nodes.isForeignSwarm()) {
      return obstaclesInForeignSwarm(revision, nodes);
    }
    if (nodes.isPinnedToOpenNode()) {
      return List.of(nodes.noRoom());
    }
    List<Obstacle> unmet = new ArrayList<>(missingZones(revision));
    for (String constraint : revision.template().requirements().constraints()) {
      if (groups.stream().noneMatch(group -> meets(group, constraint))) {
        unmet.add(
            new Obstacle(
                constraint
                    + (LAUNCH_LABELS.stream().anyMatch(constraint::contains)
                        ? " cannot be predicted for a new node"
                        : " matches no group" + values(constraint)),
                nodes.remedy(constraint)));
      }
    }
    if (!unmet.isEmpty()) {
      return unmet;
    }
    List<GroupForecast> relevant = groups.stream().filter(it -> !it.hasManagers()).toList();
    List<String> constraints = revision.template().requirements().constraints();
    List<GroupForecast> allowed =
        groups.stream()
            .filter(group -> constraints.stream().allMatch(constraint -> meets(group, constraint)))
            .toList();
    if (!relevant.isEmpty()
        && !allowed.isEmpty()
        && allowed.stream().allMatch(GroupForecast::hasManagers)) {
      if (allowed.stream().flatMap(it -> it.nodes().stream()).noneMatch(Node::isSchedulable)) {
        return List.of(
            new Obstacle(
                ONLY_MANAGERS,
                "remove the constraint or set managers.availability: active, and activate the present managers"));
      }
      relevant = allowed;
    }
    Set<Resources> said = new HashSet<>();
    return largest(relevant.isEmpty() ? groups : relevant).stream()
        .map(group -> obstacle(revision, group, said))
        .toList();
  }

  private List<Obstacle> obstaclesInForeignSwarm(TaskSpecRevision revision, NodeObstacles nodes) {
    List<Obstacle> obstacles = nodes.inForeignSwarm();
    if (obstacles.isEmpty()) {
      List<String> constraints = revision.template().requirements().constraints();
      obstacles =
          groups.stream()
              .filter(group -> !group.hasManagers())
              .filter(group -> constraints.stream().allMatch(it -> meets(group, it)))
              .map(group -> obstacle(revision, group, new HashSet<>()))
              .toList();
    }
    return obstacles.isEmpty() ? List.of(nodes.noRoom()) : obstacles;
  }

  /** Each node has only the driver for block volumes of its own zone. */
  private List<Obstacle> missingZones(TaskSpecRevision revision) {
    List<String> zones =
        zones(
            groups.stream()
                .flatMap(group -> group.template().stream())
                .flatMap(template -> template.plugins().stream())
                .map(Node.Plugin::name));
    return zones(revision.template().requirements().volumeDrivers().stream()).stream()
        .filter(zone -> !zones.isEmpty() && !zones.contains(zone))
        .map(
            zone ->
                new Obstacle(
                    "no group is in %s, the zone of its block volume: groups are in %s"
                        .formatted(zone, String.join(", ", zones)),
                    "correct the volume's driver, or add a group with zone: " + zone))
        .toList();
  }

  private static List<String> zones(Stream<String> drivers) {
    return drivers
        .filter(driver -> driver.startsWith(BlockVolumes.DRIVER))
        .map(driver -> driver.substring(BlockVolumes.DRIVER.length()))
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns one group for each pool, because the smaller sizes say nothing more. */
  private static Collection<GroupForecast> largest(List<GroupForecast> groups) {
    Map<String, GroupForecast> pools = new LinkedHashMap<>();
    for (GroupForecast group : groups) {
      pools.merge(
          group.pool(),
          group,
          BinaryOperator.maxBy(
              Comparator.comparingLong(
                  it -> it.template().map(next -> next.resources().memoryBytes()).orElse(0L))));
    }
    return pools.values();
  }

  /** Names the values that groups have for the label of a constraint. */
  private String values(String constraint) {
    for (Constraint parsed : Constraint.parseAll(List.of(constraint)).orElse(List.of())) {
      String values =
          groups.stream()
              .flatMap(group -> group.template().stream())
              .map(
                  it ->
                      parsed.key() == Constraint.Key.ENGINE_LABEL
                          ? it.engineLabels()
                          : it.nodeLabels())
              .flatMap(labels -> Stream.ofNullable(labels.get(parsed.label())))
              .distinct()
              .collect(Collectors.joining(", "));
      if (!values.isEmpty()) {
        return ": groups have " + parsed.label() + " " + values;
      }
    }
    return "";
  }

  private boolean meets(GroupForecast group, String constraint) {
    if (hasNeverMet(group, constraint)) {
      return false;
    }
    return group
        .template()
        .map(template -> template.node(new NodeId("+"), group.facts().role()))
        .map(node -> Constraint.areMet(node, List.of(constraint)))
        .orElse(true);
  }

  /** Whether the nodes of a pool show that new ones will not meet a constraint either. */
  private boolean hasNeverMet(GroupForecast group, String constraint) {
    if (LAUNCH_LABELS.stream().noneMatch(constraint::contains)) {
      return false;
    }
    List<Node> nodes = context.pool(group).nodes();
    return nodes.size() >= ENOUGH_NODES
        && nodes.stream().noneMatch(it -> Constraint.areMet(it, List.of(constraint)));
  }

  private Fit fit(TaskSpecRevision revision, GroupForecast group) {
    return known
        .computeIfAbsent(revision, it -> new HashMap<>())
        .computeIfAbsent(group.name(), it -> findFit(revision, group));
  }

  private Fit findFit(TaskSpecRevision revision, GroupForecast group) {
    if (group.template().isEmpty()
        || unknownPlatform(revision, group).isPresent()
        || revision.template().requirements().constraints().stream()
            .anyMatch(constraint -> hasNeverMet(group, constraint))) {
      return new Fit(0, Optional.empty());
    }
    // On a new node, it does not matter to which service a task belongs.
    return simulated
        .computeIfAbsent(revision.template(), _ -> new HashMap<>())
        .computeIfAbsent(group.name(), _ -> simulate(revision, group));
  }

  private Fit simulate(TaskSpecRevision revision, GroupForecast group) {
    TaskGroupResult taskResult =
        group
            .withNodes(empty, 1)
            .withPendingTasks(revision, MORE_THAN_FIT)
            .run(SimulationRuns.ONE_ORDER)
            .groups()
            .getFirst();
    return new Fit(taskResult.minPlaced(), taskResult.reasons().stream().findFirst());
  }

  private Optional<Obstacle> unknownPlatform(TaskSpecRevision revision, GroupForecast group) {
    return group.template().flatMap(it -> context.platforms().obstacle(revision, it.platform()));
  }

  private Obstacle obstacle(TaskSpecRevision revision, GroupForecast group, Set<Resources> said) {
    String subject = (group.facts().isForeign() ? group.facts().title() : group.pool()) + ": ";
    if (group.template().isEmpty()) {
      return new Obstacle(subject + "the resources of its next node are unknown");
    }
    Optional<Obstacle> platform = unknownPlatform(revision, group);
    if (platform.isPresent()) {
      return platform.get().of(subject);
    }
    if (group.hasManagers() && perNode(revision, group) > 0) {
      return new Obstacle(subject + "managers are not added for pending tasks");
    }
    if (fit(revision, group).refusal().equals(Optional.of(AttachmentLimit.EXCEEDED))) {
      return new Obstacle(
          subject
              + "a new node would need more than "
              + AttachmentLimit.PER_NODE
              + " block volumes",
          "mount fewer block volumes");
    }
    NodeTemplate template = group.template().get();
    Optional<SchedulerFilter> filter =
        fit(revision, group).refusal().flatMap(NoSuitableNodeMessage::filter);
    String why =
        filter
            .map(it -> why(it, revision, group, template, said))
            .orElse("a new node does not fit");
    return filter.equals(Optional.of(SchedulerFilter.RESOURCE))
        ? new Obstacle(
            why,
            "reserve less, or add "
                + (group.facts().isForeign() ? "a larger worker" : "a group with larger instances"))
        : new Obstacle(subject + why);
  }

  /**
   * Names only the resources that lack, unless global services take a part of the node.
   *
   * @param said the reservations that earlier sentences have named; it gets this one
   */
  static String shortage(Resources task, String name, Resources node, Set<Resources> said) {
    boolean cpus = task.nanoCpus() > node.nanoCpus();
    boolean memory = task.memoryBytes() > node.memoryBytes();
    UnaryOperator<Resources> lacking =
        it ->
            cpus || memory
                ? new Resources(cpus ? it.nanoCpus() : 0, memory ? it.memoryBytes() : 0)
                : it;
    Resources reserved = lacking.apply(task);
    return (said.add(reserved) ? "the task reserves " + ResourceText.of(reserved) + ", but " : "")
        + name
        + " has "
        + ResourceText.of(lacking.apply(node));
  }

  private String why(
      SchedulerFilter filter,
      TaskSpecRevision revision,
      GroupForecast group,
      NodeTemplate template,
      Set<Resources> said) {
    return switch (filter) {
      case RESOURCE ->
          shortage(
              revision.template().reservation(),
              "a new node"
                  + (group.facts().isForeign()
                      ? " like " + group.facts().tags().get(Group.LIKE_TAG)
                      : " of " + group.name()),
              template.resources(),
              said);
      case CONSTRAINT ->
          revision.template().requirements().constraints().stream()
              .filter(constraint -> !meets(group, constraint))
              .collect(Collectors.joining(", ", "", " does not hold"));
      case PLATFORM ->
          "its platform is %s, the image needs %s"
              .formatted(
                  text(template.platform()),
                  revision.template().requirements().platforms().stream()
                      .map(GroupCompatibility::text)
                      .collect(Collectors.joining(" or ")));
      case PLUGIN ->
          revision.template().requirements().missingPlugins(template.plugins()).stream()
              .map(driver -> text(driver) + blockVolumeHint(driver, group, template))
              .sorted()
              .collect(Collectors.joining(" and ", "a new node lacks ", ""));
      case HOST_PORT -> "a global service uses the task's host port on every node";
      case MAX_REPLICAS -> "the maximum number of replicas per node is reached";
      case VOLUMES -> "no new node is certain to reach the task's cluster volumes";
      case READY -> "a new node does not accept tasks";
    };
  }

  private static String text(Node.Plugin driver) {
    return "the %s driver %s".formatted(driver.type().toLowerCase(Locale.ROOT), driver.name());
  }

  private static String blockVolumeHint(
      Node.Plugin driver, GroupForecast group, NodeTemplate template) {
    if (!driver.name().startsWith(BlockVolumes.DRIVER) || group.facts().isForeign()) {
      return "";
    }
    return template.plugins().stream()
        .map(Node.Plugin::name)
        .filter(name -> name.startsWith(BlockVolumes.DRIVER))
        .findFirst()
        .map(own -> ", because the node starts in " + own.substring(BlockVolumes.DRIVER.length()))
        .orElseGet(
            () ->
                " (set storage.volumes: true and groups.%s.zone: %s)"
                    .formatted(
                        group.pool(), driver.name().substring(BlockVolumes.DRIVER.length())));
  }

  static String text(Platform platform) {
    return platform.os() + "/" + platform.architecture();
  }
}
