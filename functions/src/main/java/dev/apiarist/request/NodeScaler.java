package dev.apiarist.request;

import dev.apiarist.autoscaling.LackOfRoom;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.change.Pause;
import dev.apiarist.cluster.group.Pool;
import dev.apiarist.node.GroupScaleDown;
import dev.apiarist.node.GroupScaleDown.Requester;
import dev.apiarist.node.Snapshots;
import dev.apiarist.node.removal.UnneededNodes;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.GroupCapacity;
import dev.apiarist.pass.GroupCapacity.LockedPool;
import dev.apiarist.pass.Purchases;
import dev.apiarist.pass.Purchases.Purpose;
import dev.apiarist.pass.Purchases.Refusal;
import dev.apiarist.request.ScaleRequest.Nodes;
import dev.apiarist.request.ScaleResult.Kind;
import dev.apiarist.request.ScalingPolicy.Windows;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.PauseParameter;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Changes the desired capacity of a group as requested. Each notification is handled once, even if
 * the function is killed halfway and the sender retries.
 */
record NodeScaler(
    String defaultGroup,
    Windows windows,
    Duration alarmRepeat,
    Snapshots snapshots,
    ClusterClients clients,
    RequestJournal journal) {
  /**
   * An internal result: an interrupted removal must be finished first. That needs a lock which is
   * taken before the group's lock, so the request starts again.
   */
  private static final ScaleResult REMOVAL_FIRST = ScaleResult.of(Kind.REFUSED, "removal first");

  /** Finds the request's group, locks it, and carries the request out. */
  ScaleResult scale(Nodes request) {
    Map<String, String> inputs = request.inputs();
    try {
      String name = request.group();
      if (name.isEmpty() && !request.node().isEmpty()) {
        Optional<String> nodeGroup = findGroup(request);
        if (nodeGroup.isEmpty()) {
          // Do not fall back to the default group: it may be the wrong one.
          String why =
              "No %s group has node %s: it may have been removed. Nothing changed"
                  .formatted(request.role().word(), request.node());
          return journal.write(
              DecisionKind.SCALE_NODES,
              Subject.other(request.role().word()),
              ScaleResult.of(Kind.IMPOSSIBLE, why),
              inputs);
        }
        name = nodeGroup.get();
      }
      if (request.role() == Node.Role.MANAGER) {
        return refuseManagers(name, request, inputs);
      }
      ScalingPolicy policy = policy(request.service());
      if (!policy.ignored().isEmpty()) {
        inputs.put("ignoredLabels", String.join(", ", policy.ignored()));
      }
      String worker = name.isEmpty() ? defaultGroup : name;
      boolean removal = isDown(request);
      GroupCapacity capacity = new GroupCapacity(clients, journal::warn);
      Optional<ScaleResult> result =
          capacity.request(
              worker,
              removal,
              locked ->
                  !removal && hasUnfinishedRemoval(locked, request)
                      ? REMOVAL_FIRST
                      : scale(locked, request, policy, inputs));
      if (result.equals(Optional.of(REMOVAL_FIRST))) {
        result = capacity.request(worker, true, locked -> scale(locked, request, policy, inputs));
      }
      return result.orElseGet(() -> unknownGroup(worker, Node.Role.WORKER, inputs));
    } catch (DependencyException failed) {
      return journal.write(
          DecisionKind.SCALE_NODES,
          inputs.containsKey("group")
              ? Subject.group(inputs.get("group"))
              : Subject.other(request.role().word()),
          ScaleResult.failed("node scaling failed: ", failed),
          inputs);
    }
  }

  private ScaleResult refuseManagers(String name, Nodes request, Map<String, String> inputs) {
    for (Pool pool : pools(Node.Role.MANAGER)) {
      if (name.isEmpty() || pool.name().equals(name)) {
        addGroup(pool, inputs);
        return journal.write(
            DecisionKind.SCALE_NODES,
            Subject.of(pool),
            ScalingPolicy.managersUnchanged(request.direction(), pool.desired()),
            inputs);
      }
    }
    return unknownGroup(name, Node.Role.MANAGER, inputs);
  }

  /**
   * Carries out a request for a locked pool. Journals the decision under the lock, so that the
   * retry of a killed function repeats it.
   */
  private ScaleResult scale(
      LockedPool locked, Nodes request, ScalingPolicy policy, Map<String, String> inputs) {
    ScalingHistory history = history(locked, request);
    Optional<ScaleResult> earlier = finishEarlier(locked, request, history);
    addGroup(locked.pool(), inputs);
    ScaleResult result =
        earlier.isPresent() ? earlier.get() : decide(locked, request, policy, history);
    // A low-load alarm repeats its request all the time: do not notify about each refusal.
    if (result.kind() == Kind.REFUSED && request.origin().isAlarm() && isDown(request)) {
      journal.recordNoChange(
          DecisionKind.SCALE_NODES, Subject.of(locked.pool()), result.message(), inputs);
      return result;
    }
    return journal.write(DecisionKind.SCALE_NODES, Subject.of(locked.pool()), result, inputs);
  }

  /**
   * Finishes a change that a killed function has begun. If the change had no effect yet, it is
   * dropped and the retry decides again.
   *
   * @return the result, when the change was made for this request
   */
  private Optional<ScaleResult> finishEarlier(
      LockedPool locked, Nodes request, ScalingHistory history) {
    Optional<ScalingHistory.Change> unfinished =
        history.unfinished().filter(it -> it.isVisibleIn(capacity(locked.pool(), it.direction())));
    if (unfinished.isEmpty()) {
      history.dropUnfinished();
      return Optional.empty();
    }
    ScalingHistory.Change change = unfinished.get();
    int desired = capacity(locked.pool(), change.direction());
    List<String> notes = new ArrayList<>(List.of("resumed after an interruption"));
    int reached = change.to();
    if (change.direction() == ScaleRequest.Direction.DOWN && desired > change.to()) {
      // The sender of another request's change is unknown, and may have been an alarm.
      Requester requester = history.isForThisRequest(change) ? requester(request) : Requester.ALARM;
      ScaleResult remaining = apply(locked, desired, change.to(), requester);
      reached = remaining.size().map(ScaleResult.Size::to).orElse(desired);
      if (reached != change.to()) {
        notes.add(remaining.message());
      }
      locked.read();
    } else if (change.direction() == ScaleRequest.Direction.UP) {
      UnneededNodes leaving = UnneededNodes.of(clients, clients.memory(), locked.pool());
      leaving.takeBack(Math.max(0, change.to() - desired + leaving.nodes().size()));
    }
    ScaleResult result = ScalingPolicy.nodesChanged(change.from(), reached, notes);
    return history.finishEarlier(
        change,
        result,
        it -> journal.write(DecisionKind.SCALE_NODES, Subject.of(locked.pool()), it, Map.of()));
  }

  /**
   * Returns the capacity in which a change shows. A removal shows as soon as its node is leaving.
   * An increase shows in the desired capacity, which includes the nodes that it takes back.
   */
  private int capacity(Pool pool, ScaleRequest.Direction direction) {
    return direction == ScaleRequest.Direction.DOWN
        ? pool.desired() - UnneededNodes.of(clients, clients.memory(), pool).nodes().size()
        : pool.desired();
  }

  /**
   * Computes the new number of nodes within the limits, and applies it unless something forbids
   * that.
   */
  private ScaleResult decide(
      LockedPool locked, Nodes request, ScalingPolicy policy, ScalingHistory history) {
    Pool pool = locked.pool();
    ControllerMemory memory = clients.memory();
    UnneededNodes leaving = UnneededNodes.of(clients, memory, pool);
    int from = pool.desired() - leaving.nodes().size();
    Optional<String> useless = whyUseless(pool, request);
    if (useless.isPresent()) {
      return ScaleResult.of(
          Kind.UNCHANGED, "worker nodes stay at %d: %s".formatted(from, useless.get()));
    }
    ScaleResult decided = policy.decide(pool.min(), from, pool.max(), request);
    if (!isDown(request) && decided.kind() != Kind.INVALID) {
      LastingRequest.store(
          memory, LastingRequest.ofPool(pool.name()), request.origin(), alarmRepeat, clients.now());
    }
    if (decided.size().isEmpty()) {
      return decided;
    }
    if (history.isHandled()) {
      return ScaleResult.of(
          Kind.UNCHANGED,
          "Notification already handled: the number of worker nodes stays at " + pool.desired());
    }
    Purchases purchases = purchases();
    int wanted = decided.size().get().to();
    int to = wanted;
    List<String> notes = List.of();
    if (wanted > pool.desired()) {
      int count = wanted - pool.desired();
      to = pool.desired() + Math.min(count, purchases.room(pool, pool.own(), Purpose.REQUEST));
      notes =
          purchases.whyNoRoom(pool, pool.own(), count, Purpose.REQUEST).map(Refusal::why).stream()
              .toList();
    }
    if (to == from) {
      return refused(pool, wanted, notes.getFirst());
    }
    Optional<String> obstacle =
        isDown(request) ? whyNotShrink(pool, history) : whyNotGrow(purchases, pool, to, history);
    if (obstacle.isPresent()) {
      return refused(pool, to, obstacle.get());
    }
    ScalingHistory.Change change = history.begin(from, to);
    ScaleResult result = apply(locked, from, to, requester(request));
    // Cancel removals after the increase, because a retry recognises this change by the increase.
    leaving.takeBack(Math.max(0, to - from));
    if (result.changed()) {
      history.finish(change);
    } else {
      history.dropUnfinished();
    }
    return result.changed() && !notes.isEmpty()
        ? ScalingPolicy.nodesChanged(from, to, notes)
        : result;
  }

  /** Returns why no node helps, if all alerts ask for nodes only while a task lacks room. */
  private Optional<String> whyUseless(Pool pool, Nodes request) {
    List<String> services =
        request.alerts().stream().map(AlertLabels::ifPending).distinct().sorted().toList();
    if (isDown(request)
        || services.isEmpty()
        || services.contains("")
        || LackOfRoom.exists(
            snapshots.snapshotOf(clients.swarm().state()), services, pool.name())) {
      return Optional.empty();
    }
    return Optional.of(
        "no task of %s lacks room that a node of group %s would provide"
            .formatted(String.join(" or ", services), pool.name()));
  }

  private static Requester requester(Nodes request) {
    if (request.origin().isAlarm()) {
      return Requester.ALARM;
    }
    return request.force() ? Requester.FORCED_CALL : Requester.CALL;
  }

  private Optional<String> whyNotGrow(
      Purchases purchases, Pool pool, int to, ScalingHistory history) {
    Optional<Refusal> refusal =
        purchases.whyNot(pool, pool.own(), to - pool.desired(), Purpose.REQUEST);
    if (refusal.isPresent() && refusal.get().limit() != Purchases.Limit.COOL_DOWN) {
      return refusal.map(Refusal::why);
    }
    // The answer names the cool-down that ends last.
    return history.findObstacle(windows, refusal.flatMap(Refusal::until));
  }

  private Optional<String> whyNotShrink(Pool pool, ScalingHistory history) {
    return GroupCapacity.suspension(clients.groups(), pool.own(), "Terminate")
        .or(() -> Pause.refusal(PauseParameter.read(clients.parameters()), clients.now()))
        .or(() -> history.findObstacle(windows, purchases().coolsDownUntil(pool.own())));
  }

  private Purchases purchases() {
    return new Purchases(clients, clients.memory());
  }

  /** Raises the desired capacity, or begins to remove workers. */
  private ScaleResult apply(LockedPool locked, int from, int to, Requester requester) {
    try {
      if (to > from) {
        // Nodes that came back are still in the desired capacity.
        if (to > locked.pool().desired()) {
          purchases().buy(locked.own(), to - locked.pool().desired(), Purpose.REQUEST);
        }
        return ScalingPolicy.nodesChanged(from, to, List.of());
      }
      GroupScaleDown.Result removal =
          new GroupScaleDown(clients, snapshots).removeWorkers(locked, from - to, requester);
      int leaving = removal.leaving().size();
      return leaving == 0
          ? refused(locked.pool(), to, removal.shortfall().orElse(""))
          : ScalingPolicy.nodesChanged(from, from - leaving, removal.shortfall().stream().toList());
    } catch (DependencyException failed) {
      // A call may fail after it took effect: read the result from the group.
      int desired = desiredAfter(locked, failed);
      if (to > from ? desired < to : desired >= from) {
        throw failed;
      }
      return to > from || desired <= to
          ? ScalingPolicy.nodesChanged(from, to, List.of())
          : ScalingPolicy.nodesChanged(from, desired, List.of("stopped: " + failed.getMessage()));
    }
  }

  private int desiredAfter(LockedPool locked, DependencyException failed) {
    try {
      return locked.read().desired();
    } catch (DependencyException unknown) {
      journal.warn("group " + locked.pool().name() + " cannot be read", unknown);
      throw failed;
    }
  }

  private static ScaleResult refused(Pool pool, int to, String why) {
    return ScaleResult.of(
        Kind.REFUSED,
        "worker nodes of group %s are not changed from %d to %d: %s"
            .formatted(pool.name(), pool.desired(), to, why));
  }

  private ScalingPolicy policy(String service) {
    if (service.isEmpty()) {
      return ScalingPolicy.ofNodes(Map.of());
    }
    try {
      return ScalingPolicy.ofNodes(clients.swarm().service(service).labels());
    } catch (DependencyException failed) {
      throw new DependencyException(
          failed.code(), ServiceScaler.describeFailure(failed, service), failed);
    }
  }

  private Optional<String> findGroup(Nodes request) {
    List<Pool> candidates = pools(request.role());
    Optional<InstanceId> instance =
        clients.swarm().nodes().stream()
            .filter(node -> node.id().value().equals(request.node()))
            .findFirst()
            .flatMap(Node::instance);
    return candidates.stream()
        .filter(pool -> instance.flatMap(pool::member).isPresent())
        .map(Pool::name)
        .findFirst();
  }

  private List<Pool> pools(Node.Role role) {
    return Pool.of(clients.groups().groups()).stream().filter(pool -> pool.role() == role).toList();
  }

  private ScaleResult unknownGroup(String name, Node.Role role, Map<String, String> inputs) {
    String known = pools(role).stream().map(Pool::name).collect(Collectors.joining(", "));
    String why = "Unknown %s group: %s, known are: %s".formatted(role.word(), name, known);
    return journal.write(
        DecisionKind.SCALE_NODES, Subject.REQUEST, ScaleResult.of(Kind.INVALID, why), inputs);
  }

  private ScalingHistory history(LockedPool locked, Nodes request) {
    return new ScalingHistory(
        locked.lock(), clients.clock(), request.origin(), request.direction());
  }

  private boolean hasUnfinishedRemoval(LockedPool locked, Nodes request) {
    return history(locked, request)
        .unfinished()
        .filter(change -> change.direction() == ScaleRequest.Direction.DOWN)
        .isPresent();
  }

  private static boolean isDown(Nodes request) {
    return request.direction() == ScaleRequest.Direction.DOWN;
  }

  private static void addGroup(Pool pool, Map<String, String> inputs) {
    inputs.put("group", pool.name());
    inputs.put("min", String.valueOf(pool.min()));
    inputs.put("max", String.valueOf(pool.max()));
    inputs.put("desired", String.valueOf(pool.desired()));
  }
}
