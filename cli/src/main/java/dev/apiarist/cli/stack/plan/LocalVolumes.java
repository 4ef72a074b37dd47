package dev.apiarist.cli.stack.plan;

import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cluster.Hostnames;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Workload;
import dev.apiarist.scheduler.Constraint;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a service from losing sight of its data. Swarm places each new task anew, and the engine
 * silently creates a local volume that its node lacks.
 */
public record LocalVolumes(List<Node> nodes, boolean mayBeEmpty) {
  public static final String FLAG = "--allow-empty-volumes";

  /**
   * Says why a task with this specification could start on a node without its data.
   *
   * @param owner the service that has had the volumes until now
   * @param restarts whether tasks restart even if their nodes meet the new constraints
   */
  Optional<String> risk(Spec next, LiveService owner, boolean restarts) {
    Service service = next.service();
    boolean hasTasks = service.replicas().orElse(0) > 0 || Workload.isMigration(service);
    if (mayBeEmpty
        || !hasTasks
        || service.isScheduled()
        || Collections.disjoint(next.localVolumes(), owner.spec().storage())) {
      return Optional.empty();
    }
    Set<NodeId> used = owner.lastNodes();
    if (used.isEmpty() && owner.service().replicas().orElse(1) == 0) {
      return riskOfStart(service, owner);
    }
    List<Node> homes = nodes.stream().filter(it -> used.contains(it.id())).toList();
    boolean mustLeave =
        homes.stream().anyMatch(it -> !Constraint.areMet(it, service.constraints()));
    boolean mayLeave = restarts && candidates(service).anyMatch(it -> !used.contains(it.id()));
    return homes.isEmpty() || !(mustLeave || mayLeave)
        ? Optional.empty()
        : Optional.of(describe(homes));
  }

  /**
   * Swarm forgets the tasks of a service without replicas, so any node with a note may be the right
   * one.
   */
  private Optional<String> riskOfStart(Service next, LiveService owner) {
    List<Node> homes = nodes.stream().filter(owner::hasNoteOn).toList();
    return homes.isEmpty() || candidates(next).allMatch(homes::contains)
        ? Optional.empty()
        : Optional.of(describe(homes));
  }

  /** A migration is removed after its run, so no task shows where its volume is. */
  Optional<String> riskOfMigration(Spec next) {
    Service service = next.service();
    if (mayBeEmpty
        || next.localVolumes().isEmpty()
        || service.isGlobal()
        || candidates(service).count() <= 1) {
      return Optional.empty();
    }
    return Optional.of(
        "it has a local volume, and could run on several nodes"
            + advice("a constraint for the node that has the data"));
  }

  private Stream<Node> candidates(Service service) {
    return nodes.stream().filter(it -> Constraint.mayRun(service, it));
  }

  private String describe(List<Node> homes) {
    String names = homes.stream().map(Node::name).sorted().collect(Collectors.joining(", "));
    return "its local volume is on "
        + Hostnames.of(nodes).in(names)
        + ", but it could start on another node, where that volume is empty"
        + advice(
            homes.size() == 1
                ? "the constraint node.id==" + homes.getFirst().id()
                : "a constraint for a label that only these nodes have");
  }

  private static String advice(String constraint) {
    return ". Deploy it with " + constraint + ". If the data is not needed, add " + FLAG;
  }
}
