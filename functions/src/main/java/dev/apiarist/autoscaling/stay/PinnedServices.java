package dev.apiarist.autoscaling.stay;

import dev.apiarist.autoscaling.forecast.GroupCompatibility;
import dev.apiarist.autoscaling.forecast.NodeObstacles;
import dev.apiarist.autoscaling.forecast.NodeTemplateEstimate;
import dev.apiarist.autoscaling.forecast.PlanningContext;
import dev.apiarist.autoscaling.stay.RemovalCheck.Blocker;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.cluster.group.NodeTemplate;
import dev.apiarist.scheduler.Constraint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the services that need a certain node, however much room the others have. Whether tasks
 * have room is the question of the scheduler simulation.
 */
final class PinnedServices {
  private final PlanningContext context;
  private final Map<ServiceId, List<Task>> tasks;
  private @Nullable List<Service> scarce;
  private @Nullable List<Service> withoutGroup;
  private @Nullable GroupCompatibility groups;
  private @Nullable GlobalServices global;

  PinnedServices(PlanningContext context, Map<ServiceId, List<Task>> tasks) {
    this.context = context;
    this.tasks = tasks;
  }

  /**
   * Returns the first constraint that the node meets, but not a node that replaces it. Such a
   * constraint names a host, or a label that was set by hand.
   */
  static Optional<String> selectingConstraint(Service service, Node node) {
    return service.constraints().isEmpty() || !Constraint.areMet(node, service.constraints())
        ? Optional.empty()
        : Constraint.firstUnmet(successor(node), service.constraints());
  }

  /**
   * A group launches a node like the old one, possibly in the same zone. A node that Apiarist did
   * not launch has no group, so a plain worker stands for its successor.
   */
  private static Node successor(Node node) {
    NodeTemplate like = NodeTemplateEstimate.of(node);
    boolean isOwn = node.instance().isPresent();
    return new NodeTemplate(
            like.resources(),
            isOwn ? withLaunchLabels(like.engineLabels(), node.engineLabels()) : Map.of(),
            isOwn ? withLaunchLabels(like.nodeLabels(), node.nodeLabels()) : Map.of(),
            like.platform(),
            like.plugins())
        .node(new NodeId("+"), isOwn ? node.role() : Node.Role.WORKER);
  }

  private static Map<String, String> withLaunchLabels(
      Map<String, String> labels, Map<String, String> old) {
    Map<String, String> all = new HashMap<>(old);
    all.keySet().retainAll(List.of(LabelKeys.ZONE, LabelKeys.PURCHASE));
    all.putAll(labels);
    return all;
  }

  /**
   * Finds the reasons of a node that runs tasks of these services.
   *
   * @param hasData the services with data on the node. Their constraints are not named, because the
   *     remedy would start them elsewhere without it
   */
  List<Blocker> find(Node node, List<Service> running, Predicate<Service> hasData) {
    List<Blocker> found = new ArrayList<>();
    for (Service service : running) {
      if (service.mode() == Service.Mode.GLOBAL) {
        Optional<String> unmet =
            selectingConstraint(service, node)
                .filter(_ -> node.instance().isPresent() || !hasHostInCluster(service));
        if (unmet.isEmpty()) {
          notInCluster(service, node).ifPresent(found::add);
        } else if (!hasData.test(service)) {
          found.add(blocker(service, " runs on it, and would not run on a new node", unmet.get()));
        }
      }
    }
    found.addAll(needing(node, running, hasData, scarce(), Optional::of));
    return found;
  }

  /**
   * Finds the replicated services that need a node which Apiarist did not launch, when other nodes
   * change too.
   *
   * @param afterwards what becomes of another node; empty if it leaves with its tasks
   */
  List<Blocker> findAfter(
      Node node,
      List<Service> running,
      Predicate<Service> hasData,
      Function<Node, Optional<Node>> afterwards) {
    if (withoutGroup == null) {
      withoutGroup = replicated().filter(it -> !fitsGroup(it)).toList();
    }
    List<Service> services =
        withoutGroup.stream()
            .filter(
                it ->
                    running.contains(it)
                        || desired(it)
                            .anyMatch(
                                task ->
                                    task.node()
                                        .flatMap(context::node)
                                        .map(afterwards)
                                        .map(Optional::isPresent)
                                        .orElse(true)))
            .toList();
    return needing(node, running, hasData, services, afterwards);
  }

  private List<Blocker> needing(
      Node node,
      List<Service> running,
      Predicate<Service> hasData,
      List<Service> services,
      Function<Node, Optional<Node>> afterwards) {
    List<Blocker> found = new ArrayList<>();
    Resources agents =
        running.stream()
            .filter(Service::isGlobal)
            .map(it -> it.currentRevision().template().reservation())
            .reduce(Resources.NONE, Resources::plus);
    for (Service service : services) {
      Resources reserved = service.currentRevision().template().reservation().plus(agents);
      boolean needsNode =
          running.contains(service)
              || (isOpen(node)
                  && couldRun(service).test(node)
                  && node.resources().isEnoughFor(reserved));
      if (needsNode
          && !hasData.test(service)
          && !hasOtherHost(service, node, afterwards)
          && !fitsNewNode(service, node)) {
        found.add(
            selectingConstraint(service, node)
                .map(it -> blocker(service, " can run only here", it))
                .orElseGet(() -> withoutOtherNode(service)));
      }
    }
    return found;
  }

  /**
   * Returns a service that only this node could run, even if it has no task now. A new node would
   * lack its files.
   */
  Optional<Service> withOnlyHost(Node node) {
    return context.swarm.services().stream()
        .filter(it -> couldRun(it).test(node) && !hasOtherHost(it, node, Optional::of))
        .filter(it -> it.keepsFiles() || !fitsNewNode(it, node))
        .findFirst();
  }

  /** Returns the nodes that take tasks, and could run the service if they had no others. */
  Stream<Node> hosts(Service service) {
    return context.swarm.nodes().stream()
        .filter(node -> node.availability() == Node.Availability.ACTIVE)
        .filter(node -> !EvictionBlockers.isDown(node))
        .filter(couldRun(service));
  }

  /** An agent that the cluster has not tried, or that does not work here either, keeps no node. */
  private Optional<Blocker> notInCluster(Service service, Node node) {
    if (node.instance().isPresent()) {
      return Optional.empty();
    }
    if (global == null) {
      global = new GlobalServices(context.swarm.nodes(), context.now);
    }
    List<Task> all = tasks.getOrDefault(service.id(), List.of());
    boolean isSelected = selectingConstraint(service, node).isPresent();
    boolean worksHere = all.stream().anyMatch(it -> it.runsOn(node));
    boolean needsNode =
        switch (global.progress(all)) {
          case RUNNING, STARTING -> false;
          case FAILED -> isSelected || worksHere;
          case ABSENT -> isSelected;
        };
    String name = context.name(service.id());
    return Optional.of(
            new Blocker(
                Blocker.Kind.PINNED,
                service,
                name + " runs on it, but on none of the cluster's nodes",
                "fix the error that docker service ps --no-trunc " + name + " shows"))
        .filter(_ -> needsNode);
  }

  private boolean hasHostInCluster(Service service) {
    return hosts(service).anyMatch(node -> node.instance().isPresent());
  }

  /** Returns the replicated services that have tasks, and at most one host. */
  private List<Service> scarce() {
    if (scarce == null) {
      scarce = replicated().filter(service -> hosts(service).limit(2).count() < 2).toList();
    }
    return scarce;
  }

  private Stream<Service> replicated() {
    return context.swarm.services().stream()
        .filter(it -> it.mode() == Service.Mode.REPLICATED && desired(it).findAny().isPresent());
  }

  private Stream<Task> desired(Service service) {
    return tasks.getOrDefault(service.id(), List.of()).stream().filter(Task::isDesired);
  }

  /** Whether the node takes tasks, or does so again if its removal ends. */
  private static boolean isOpen(Node node) {
    return node.availability() == Node.Availability.ACTIVE || Removal.isLeaving(node);
  }

  /** Of two leaving nodes only one is needed. Otherwise both would come back, again and again. */
  private boolean hasOtherHost(
      Service service, Node node, Function<Node, Optional<Node>> afterwards) {
    Stream<Node> comingBack =
        context.swarm.nodes().stream()
            .filter(_ -> Removal.isLeaving(node))
            .filter(it -> it.availability() == Node.Availability.PAUSE && Removal.isLeaving(it))
            .filter(it -> it.id().value().compareTo(node.id().value()) > 0)
            .filter(couldRun(service));
    return Stream.concat(hosts(service), comingBack)
        .filter(it -> !it.id().equals(node.id()))
        .flatMap(it -> afterwards.apply(it).stream())
        .anyMatch(couldRun(service));
  }

  private boolean fitsNewNode(Service service, Node node) {
    return (node.instance().isPresent() && couldRun(service).test(successor(node)))
        || fitsGroup(service);
  }

  private boolean fitsGroup(Service service) {
    if (groups == null) {
      groups = new GroupCompatibility(context);
    }
    // The groups of a swarm that is not Apiarist's only describe its nodes.
    return groups.compatibleGroups(service.currentRevision()).stream()
        .anyMatch(group -> group.facts().max() > 0 && !group.facts().isForeign());
  }

  private static Predicate<Node> couldRun(Service service) {
    TaskTemplate template = service.currentRevision().template();
    TaskTemplate.NodeRequirements needs = template.requirements();
    List<Constraint> constraints = Constraint.parseAll(needs.constraints()).orElse(List.of());
    return node ->
        constraints.stream().allMatch(it -> it.isMetBy(node))
            && node.resources().isEnoughFor(template.reservation())
            && node.plugins().map(it -> needs.missingPlugins(it).isEmpty()).orElse(true)
            && (needs.platforms().isEmpty()
                || needs.platforms().stream()
                    .anyMatch(it -> node.platform().filter(it::runsOn).isPresent()));
  }

  private Blocker blocker(Service service, String what, String constraint) {
    Constraint.Key key = Constraint.parseAll(List.of(constraint)).orElseThrow().getFirst().key();
    String remedy =
        switch (key) {
          case ROLE -> "let the cluster's managers run tasks with managers.availability: active";
          case NODE_LABEL, ENGINE_LABEL ->
              (NodeObstacles.isForeignSwarm(context) ? "give another node" : "give a group")
                  + " this label, or remove the constraint";
          default -> "remove the constraint";
        };
    String why =
        context.name(service.id())
            + (key == Constraint.Key.ROLE && !service.isGlobal()
                ? " needs a manager, and no other one can run it"
                : what + " (" + constraint + ")");
    return new Blocker(Blocker.Kind.PINNED, service, why, remedy);
  }

  private Blocker withoutOtherNode(Service service) {
    return new Blocker(
        Blocker.Kind.PINNED,
        service,
        context.name(service.id()) + " can run on no other node",
        "add a node that has the platform, the plugins and the resources for it");
  }
}
