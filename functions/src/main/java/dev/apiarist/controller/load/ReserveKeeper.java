package dev.apiarist.controller.load;

import dev.apiarist.autoscaling.LackOfRoom;
import dev.apiarist.autoscaling.grow.RoomForTasks;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.group.Pool;
import dev.apiarist.cluster.load.ScalingLabels;
import dev.apiarist.cluster.load.UseTarget;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.replicas.ReplicaDemand;
import dev.apiarist.replicas.ReplicaRule;
import dev.apiarist.replicas.ReplicaWindow;
import dev.apiarist.replicas.Reserve;
import dev.apiarist.replicas.UsualRise;
import dev.apiarist.request.ScalingRecord;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adds the {@link Reserve} to the decisions of one pass. */
final class ReserveKeeper {
  private final ClusterObserver observer;
  private final ClusterState state;
  private final UseDemand use;
  private final Instant now;
  private @Nullable LackOfRoom lack;
  private @Nullable RoomForTasks room;

  /** In the result, {@code needed} is without the reserve. */
  record Decision(ReplicaRule.Result result, Reserve reserve) {}

  ReserveKeeper(ClusterObserver observer, ClusterState state, UseDemand use, Instant now) {
    this.observer = observer;
    this.state = state;
    this.use = use;
    this.now = now;
  }

  /** Returns the reserve after this minute's use. Call it only for a regular decision. */
  Reserve learn(Service service, ScalingLabels labels, ScalingRecord last) {
    Optional<UseTarget> target = labels.reserveTarget();
    if (target.isEmpty()) {
      return Reserve.NONE;
    }
    UsualRise rise = last.reserve().rise();
    List<Task> warm = use.warmTasks(service);
    if (!last.isCurrent(now) || warm.isEmpty() || !isComparable(service)) {
      return last.reserve().with(rise.afterGap());
    }
    // Tasks that warm up are left out, because their use may be that of their start.
    List<Long> uses =
        warm.stream()
            .flatMap(it -> state.usage().of(it).stream())
            .map(it -> it.current().nanoCpus())
            .toList();
    return last.reserve()
        .with(
            rise.after(
                uses.stream().mapToLong(it -> it).sum(),
                uses.size() >= service.replicas().orElse(0) && !use.isThrottled(service),
                target.get().perTask().movePointRight(9).longValue()));
  }

  private boolean isComparable(Service service) {
    return !isReplacingTasks(service)
        && !use.needsPrometheus(service)
        && use.whyUnmeasured(service).isEmpty();
  }

  /**
   * Applies the rule twice: as if the service had never had a reserve, and with it. The difference
   * is the reserve.
   */
  Decision decide(
      Service service,
      ScalingLabels labels,
      Reserve learnt,
      ReplicaRule rule,
      List<ReplicaDemand> demands,
      ReplicaWindow earlier) {
    int replicas = service.replicas().orElse(0);
    Optional<ReplicaDemand> demand = demand(labels, demands, learnt);
    ReplicaRule.Result plain = withoutReserve(service, rule, demands, earlier);
    ReplicaRule.Result result = rule.decide(replicas, plus(demands, demand), earlier, now);
    if (labels.reserveTarget().isEmpty()) {
      // What is left of a reserve that its user has switched off leaves like other replicas.
      return new Decision(result, Reserve.NONE);
    }
    if (result.window().equals(plain.window())) {
      return new Decision(plain, learnt.after(0, ReplicaWindow.EMPTY));
    }
    Reserve reserve = withLimit(service, learnt, plain.replicas(), result.replicas());
    int most = plain.replicas() + reserve.limit();
    if (reserve.isLimited(now) && result.replicas() > most) {
      Optional<ReplicaDemand> less = demand.map(it -> it.atMost(plain.needed() + reserve.limit()));
      result =
          rule.decide(Math.min(replicas, most), plus(demands, less), earlier.loweredTo(most), now)
              .withRemark("its reserve is limited for now, because the nodes lack room");
    }
    Reserve next = reserve.after(result.needed(), plain.window().loweredTo(result.replicas()));
    int held = next.heldOf(result.replicas());
    result = result.withNeeded(Math.min(plain.needed(), result.needed()));
    return new Decision(held == 0 ? result : result.withRemark(describe(held, next.rise())), next);
  }

  /** Replicas that somebody else has set or asked for are no reserve. */
  private ReplicaRule.Result withoutReserve(
      Service service, ReplicaRule rule, List<ReplicaDemand> demands, ReplicaWindow earlier) {
    int replicas = service.replicas().orElse(0);
    ScalingRecord last = ScalingRecord.of(service, state.memory());
    ReplicaWindow without = last.reserve().without();
    boolean isByOthers = replicas > last.replicas() || !earlier.equals(last.window());
    return isByOthers || without.equals(ReplicaWindow.EMPTY)
        ? rule.decide(replicas, demands, earlier, now)
        : rule.decide(Math.min(replicas, without.replicas()), demands, without, now);
  }

  /** Empty for a service that may stop: the idle use of a reserve would keep it running. */
  private static Optional<ReplicaDemand> demand(
      ScalingLabels labels, List<ReplicaDemand> demands, Reserve reserve) {
    String cpu = UseTarget.Resource.CPU.label();
    String memory = UseTarget.Resource.MEMORY.label();
    if (labels.scalesToZero()
        && demands.stream().allMatch(it -> it.tasks() == 0 || it.isOf(cpu) || it.isOf(memory))) {
      return Optional.empty();
    }
    return labels
        .reserveTarget()
        .flatMap(
            target ->
                demands.stream()
                    .filter(it -> it.tasks() > 0 && it.isOf(cpu))
                    .findFirst()
                    .map(
                        it ->
                            reserve.demand(it, target.perTask().doubleValue(), target.percent())));
  }

  private static List<ReplicaDemand> plus(List<ReplicaDemand> all, Optional<ReplicaDemand> more) {
    return Stream.concat(all.stream(), more.stream()).toList();
  }

  private static String describe(int held, UsualRise rise) {
    return "%d of them %s a reserve, because its use often rises by %s within %d minutes"
        .formatted(
            held,
            held == 1 ? "is" : "are",
            UseDemand.cpus(rise.nanoCpus() / 1e9),
            UsualRise.MINUTES);
  }

  /**
   * Returns the reserve, limited so that it makes way for needed tasks. It also leaves room for one
   * task of its service's next release, because nothing scales a service during its update.
   */
  private Reserve withLimit(Service service, Reserve reserve, int needed, int wanted) {
    if (lack().competesWith(service, it -> lack().tasksOf(it) > held(it))) {
      return reserve.limitedTo(0, now);
    }
    int most = reserve.isLimited(now) ? Math.min(wanted, needed + reserve.limit()) : wanted;
    if (most <= needed || isReplacingTasks(service) || !mayLackRoom(service)) {
      return reserve;
    }
    int fitting = room().of(service, most + 1) - 1;
    return fitting == most ? reserve : reserve.limitedTo(Math.max(0, fitting - needed), now);
  }

  /** The pending tasks of an update or a move are needed, whatever reserve their service has. */
  private int held(Service service) {
    return isReplacingTasks(service)
        ? 0
        : ScalingRecord.of(service, state.memory()).reserve().heldOf(service.replicas().orElse(0));
  }

  private static boolean isReplacingTasks(Service service) {
    return service.isUpdating() || service.surge().isPresent();
  }

  /** Whether its tasks lack room, or one of its groups is full. Only then is its room simulated. */
  private boolean mayLackRoom(Service service) {
    return lack().tasksOf(service) > 0
        || poolsOf(state.tasksOf(service)).anyMatch(state.purchases()::isFull);
  }

  private RoomForTasks room() {
    if (room == null) {
      room = new RoomForTasks(observer.observe(state).snapshot());
    }
    return room;
  }

  /** Plans at most once in a pass, and only while Swarm finds no node for a task. */
  private LackOfRoom lack() {
    if (lack == null) {
      lack =
          state.swarmState().tasks().stream().anyMatch(Task::hasNoSuitableNode)
              ? LackOfRoom.in(observer.observe(state).snapshot())
              : LackOfRoom.NONE;
    }
    return lack;
  }

  /** Notes that a service has removed replicas, so that the nodes which it has freed leave soon. */
  void noteScaleDown(ScalingLabels labels, Reserve reserve, List<Task> before) {
    boolean hasWaited =
        labels.downAfter().filter(it -> it.compareTo(ReplicaRule.DOWN_AFTER) < 0).isEmpty();
    if (labels.reserveTarget().isEmpty() || !hasWaited || reserve.isLimited(now)) {
      return;
    }
    poolsOf(before).forEach(it -> state.memory().renew(ClusterObserver.FREED, it.name(), true));
  }

  private Stream<Pool> poolsOf(List<Task> tasks) {
    List<Node> nodes =
        tasks.stream().flatMap(it -> it.node().flatMap(state::node).stream()).toList();
    return state.groups().stream()
        .filter(group -> nodes.stream().anyMatch(group::hasInService))
        .map(state::pool);
  }
}
