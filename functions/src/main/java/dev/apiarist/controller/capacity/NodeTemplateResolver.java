package dev.apiarist.controller.capacity;

import dev.apiarist.autoscaling.forecast.NodeTemplateEstimate;
import dev.apiarist.cluster.BlockVolumes;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Platform;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.group.CostCeiling;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.GroupName;
import dev.apiarist.cluster.group.NodeTemplate;
import dev.apiarist.cluster.group.TagLabelMapping;
import dev.apiarist.cluster.port.Instances;
import dev.apiarist.json.Json;
import dev.apiarist.pass.StoredPrice;
import dev.apiarist.snapshot.GroupJson;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Predicts the properties of each group's next node. They come from the group's nodes of the
 * current instance types, and are stored for the time when the group has no nodes. For instance
 * types without a node they come from EC2, minus the memory that the kernel reserves. Labels come
 * from the group's tags, and the driver for block volumes from its zone.
 */
public record NodeTemplateResolver(
    Instances instances, TagLabelMapping tagLabels, boolean hasBlockVolumes) {
  /** The usable share of memory, as Karpenter's {@code vm-memory-overhead-percent}. */
  private static final double USABLE_MEMORY = 0.925;

  /** What c, m and r types of five generations cost an hour, within 4 %. */
  private static final double DOLLARS_PER_CPU = 0.031;

  private static final double DOLLARS_PER_GIB = 0.0028;

  /** The properties of a group's nodes, for the time when it has none. */
  public static final Kind<KnownTemplate> KNOWN =
      new Kind<>(
          "TEMPLATE", "capacity", Duration.ofDays(365), KnownTemplate::read, KnownTemplate::write);

  public static final Kind<NodeTemplate> SHAPE =
      new Kind<>(
          "SHAPE", "capacity", Duration.ofDays(7), GroupJson::readTemplate, GroupJson::write);

  /** EC2 does not have an instance type in this region. */
  private static final Kind<Boolean> MISSING_TYPE =
      Kind.present("MISSING_TYPE", Duration.ofDays(1)).in("capacity");

  /** The common properties of nodes with these instance types. */
  record KnownTemplate(List<String> types, NodeTemplate template) {
    private static KnownTemplate read(Map<String, @Nullable Object> tree) {
      return new KnownTemplate(
          Json.textsAt(tree, "types"), GroupJson.readTemplate(Json.objectAt(tree, "template")));
    }

    private Map<String, @Nullable Object> write() {
      return Json.object("types", types, "template", GroupJson.write(template));
    }
  }

  /** Adds the nodes and the template of each group, and stores new properties of their nodes. */
  List<Group> groups(List<Group> groups, List<Node> nodes, ControllerMemory memory) {
    Map<GroupName, List<Node>> own = nodesByGroup(groups, nodes);
    return groups.stream()
        .map(group -> describe(group, groups, own.getOrDefault(group.name(), List.of()), memory))
        .toList();
  }

  private static Map<GroupName, List<Node>> nodesByGroup(List<Group> groups, List<Node> nodes) {
    Map<InstanceId, List<GroupName>> owners = new HashMap<>();
    for (Group group : groups) {
      for (Group.Member member : group.members()) {
        owners.computeIfAbsent(member.instance(), _ -> new ArrayList<>()).add(group.name());
      }
    }
    Map<GroupName, List<Node>> own = new HashMap<>();
    for (Node node : nodes) {
      for (GroupName group : node.instance().map(owners::get).orElse(List.of())) {
        own.computeIfAbsent(group, _ -> new ArrayList<>()).add(node);
      }
    }
    return own;
  }

  public Group describe(
      Group group, List<Group> groups, List<Node> nodes, ControllerMemory memory) {
    Set<InstanceId> own =
        group.members().stream().map(Group.Member::instance).collect(Collectors.toSet());
    List<Node> nodesOfCurrentTypes =
        nodes.stream()
            .filter(node -> node.instance().filter(own::contains).isPresent())
            .filter(node -> hasCurrentType(node, group))
            .toList();
    NodeTemplateEstimate.of(nodesOfCurrentTypes)
        .ifPresent(learned -> remember(group, nodesOfCurrentTypes, learned, memory));
    return group.with(nextNode(group, groups, memory), nodes);
  }

  /** After a change of instance types, old nodes say nothing about the next one. */
  private static boolean hasCurrentType(Node node, Group group) {
    String type = node.instanceType();
    return type.isEmpty()
        || group.instanceTypes().isEmpty()
        || group.instanceTypes().contains(type);
  }

  private static void remember(
      Group group, List<Node> nodes, NodeTemplate learned, ControllerMemory memory) {
    Set<String> types = new TreeSet<>();
    for (Node node : nodes) {
      String type = node.instanceType();
      types.addAll(type.isEmpty() ? group.instanceTypes() : List.of(type));
    }
    memory.put(KNOWN, group.shortName(), new KnownTemplate(List.copyOf(types), learned));
  }

  /** Returns what the instance types have in common. EC2 describes those without a node. */
  private Optional<NodeTemplate> nextNode(
      Group group, List<Group> groups, ControllerMemory memory) {
    List<String> unknownTypes = new ArrayList<>(group.instanceTypes());
    List<NodeTemplate> templates = new ArrayList<>();
    memory
        .get(KNOWN, group.shortName())
        .filter(
            it -> group.instanceTypes().isEmpty() || group.instanceTypes().containsAll(it.types()))
        .ifPresent(
            it -> {
              unknownTypes.removeAll(it.types());
              templates.add(it.template());
            });
    for (String type : unknownTypes) {
      shape(type, group, memory)
          .map(shape -> otherSize(group, groups, memory).map(it -> like(it, shape)).orElse(shape))
          .ifPresent(templates::add);
    }
    if (templates.stream().map(NodeTemplate::platform).distinct().count() > 1) {
      // The platform of the next node cannot be predicted.
      return Optional.empty();
    }
    return templates.stream()
        .map(template -> withGroupLabels(template, group))
        .reduce(NodeTemplateEstimate::common)
        .map(
            template ->
                template.withPrice(
                    groups.stream().anyMatch(Group::hasSizes)
                        ? comparablePrice(group, template, memory)
                        : price(group.instanceTypes().stream().limit(1), memory)))
        .map(
            template ->
                CostCeiling.dollars(groups).isPresent()
                    ? template.withHighestPrice(StoredPrice.highest(group, memory))
                    : template);
  }

  /** One size without a price would keep prices from deciding between all. */
  private static Optional<Double> comparablePrice(
      Group group, NodeTemplate template, ControllerMemory memory) {
    Resources resources = template.resources();
    return price(group.instanceTypes().stream(), memory)
        .or(
            () ->
                Optional.of(
                        resources.nanoCpus() / 1e9 * DOLLARS_PER_CPU
                            + resources.memoryBytes() / (double) (1L << 30) * DOLLARS_PER_GIB)
                    .filter(price -> resources.generic().isEmpty()));
  }

  /** Returns the first known price. The first type is the one that Auto Scaling tries first. */
  private static Optional<Double> price(Stream<String> types, ControllerMemory memory) {
    return types.flatMap(type -> StoredPrice.of(type, memory).stream()).findFirst();
  }

  private Optional<NodeTemplate> shape(String type, Group group, ControllerMemory memory) {
    if (!memory.has(SHAPE, type) && !memory.has(MISSING_TYPE, type)) {
      instances.describeTypes(group.instanceTypes()).values().forEach(it -> store(it, memory));
      if (!memory.has(SHAPE, type)) {
        memory.put(MISSING_TYPE, type, true);
      }
    }
    return memory.get(SHAPE, type);
  }

  /** Returns what is known of the nodes of another size in the group's pool. */
  private static Optional<NodeTemplate> otherSize(
      Group group, List<Group> groups, ControllerMemory memory) {
    return groups.stream()
        .filter(it -> it.pool().equals(group.pool()) && !it.name().equals(group.name()))
        .map(Group::shortName)
        .sorted()
        .flatMap(name -> memory.get(KNOWN, name).stream())
        .map(KnownTemplate::template)
        .max(Comparator.comparingInt(template -> template.resources().generic().size()));
  }

  /** All sizes have one image. It decides about plugins, and how nodes call their GPUs. */
  private static NodeTemplate like(NodeTemplate other, NodeTemplate shape) {
    List<Resources.Generic> gpus = new ArrayList<>(shape.resources().generic());
    other.resources().generic().stream()
        .limit(1)
        .forEach(
            known ->
                gpus.replaceAll(
                    it -> new Resources.Generic(known.kind(), it.amount(), known.named())));
    return new NodeTemplate(
        new Resources(shape.resources().nanoCpus(), shape.resources().memoryBytes(), gpus),
        shape.engineLabels(),
        shape.nodeLabels(),
        shape.platform(),
        other.plugins());
  }

  private static void store(Instances.InstanceType shape, ControllerMemory memory) {
    long memoryBytes = (long) (shape.memoryBytes() * USABLE_MEMORY);
    memory.put(
        SHAPE,
        shape.type(),
        new NodeTemplate(
            new Resources(shape.cpus() * 1_000_000_000L, memoryBytes, gpus(shape)),
            Map.of(),
            Map.of(),
            new Platform("linux", shape.architecture()),
            Set.of()));
  }

  /** As {@code settings.sh} advertises them. */
  private static List<Resources.Generic> gpus(Instances.InstanceType shape) {
    return shape.gpus() == 0
        ? List.of()
        : List.of(new Resources.Generic("NVIDIA-GPU", shape.gpus(), true));
  }

  private NodeTemplate withGroupLabels(NodeTemplate template, Group group) {
    Map<String, String> own = new HashMap<>(tagLabels.apply(group.tags()).labels());
    own.put(LabelKeys.GROUP, group.pool());
    if (group.instanceTypes().size() == 1) {
      own.put(LabelKeys.INSTANCE_TYPE, group.instanceTypes().getFirst());
    }
    return new NodeTemplate(
        template.resources(),
        with(template.engineLabels(), own),
        with(template.nodeLabels(), own),
        template.platform(),
        plugins(template, group));
  }

  /** Its present nodes may be in other zones, or older than {@code storage.volumes}. */
  private Set<Node.Plugin> plugins(NodeTemplate template, Group group) {
    Set<Node.Plugin> plugins = new HashSet<>(template.plugins());
    plugins.removeIf(plugin -> plugin.name().startsWith(BlockVolumes.DRIVER));
    if (hasBlockVolumes && group.zones().size() == 1) {
      String driver = BlockVolumes.DRIVER + group.zones().getFirst();
      plugins.add(new Node.Plugin(Node.Plugin.VOLUME, driver));
    }
    return plugins;
  }

  /** Replaces the managed labels of earlier nodes, because the group's tags may have changed. */
  private static Map<String, String> with(Map<String, String> labels, Map<String, String> own) {
    Map<String, String> all = new HashMap<>(labels);
    all.keySet().removeIf(key -> !key.startsWith(LabelKeys.PREFIX));
    all.putAll(own);
    return all;
  }
}
