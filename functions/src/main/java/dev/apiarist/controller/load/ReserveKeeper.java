package dev.apiarist.controller.load;

import dev.apiarist.autoscaling.LackOfRoom;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Adds the {@link Reserve} to the decisions of one pass. */
final class ReserveKeeper {
  private final ClusterObserver observer;
  private final ClusterState state;
  private final UseDemand use;
  private final Instant now;
  private @Nullable Predicate<Service> takesMissingRoom;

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
                uses.size() >= use.placedTasks(service) && !use.isThrottled(service),
                target.get().perTask().movePointRight(9).longValue()));
  }

  private boolean isComparable(Service service) {
    return !service.isUpdating()
        && service.surge().isEmpty()
        && !use.needsPrometheus(service)
        && use.whyUnmeasured(service).isEmpty();
  }

  /** Applies the rule to the demands and the reserve. */
  Decision decide(
      Service service,
      ScalingLabels labels,
      Reserve learnt,
      ReplicaRule rule,
      List<ReplicaDemand> demands,
      ReplicaWindow earlier) {
    int replicas = service.replicas().orElse(0);
    ReplicaRule.Result plain = rule.decide(replicas, demands, earlier, now);
    ReplicaRule.Result full =
        labels
            .reserveTarget()
            .map(it -> rule.decide(replicas, withReserve(demands, it, learnt), earlier, now))
            .orElse(plain);
    if (full.needed() <= plain.needed() && learnt.held() == 0) {
      return new Decision(plain, learnt.after(replicas, plain, 0));
    }
    Reserve reserve = takesMissingRoom(service) ? learnt.dropped(now) : learnt;
    if (reserve.isDropped(now)) {
      ReplicaRule.Result result = rule.decide(replicas, demands, reserve.takenFrom(earlier), now);
      return new Decision(
          result.withRemark("it keeps no reserve for now, because tasks have lacked room"),
          reserve.after(replicas, result, 0));
    }
    ReplicaRule.Result result = full.withNeeded(plain.needed());
    Reserve next = reserve.after(replicas, result, full.needed());
    return new Decision(next.held() == 0 ? result : result.withRemark(describe(next)), next);
  }

  /** Adds the reserve's demand, unless the service is idle and may stop. */
  private static List<ReplicaDemand> withReserve(
      List<ReplicaDemand> demands, UseTarget target, Reserve reserve) {
    List<ReplicaDemand> all = new ArrayList<>(demands);
    for (ReplicaDemand demand : demands) {
      if (demand.tasks() > 0 && demand.isOf(UseTarget.Resource.CPU.label())) {
        all.add(reserve.demand(demand, target.perTask().doubleValue(), target.percent()));
      }
    }
    return all;
  }

  private static String describe(Reserve reserve) {
    return "%d of them %s a reserve, because its use often rises by %s within %d minutes"
        .formatted(
            reserve.held(),
            reserve.held() == 1 ? "is" : "are",
            UseDemand.cpus(reserve.rise().nanoCpus() / 1e9),
            UsualRise.MINUTES);
  }

  /** Plans at most once in a pass, and only while Swarm finds no node for a task. */
  private boolean takesMissingRoom(Service service) {
    if (takesMissingRoom == null) {
      takesMissingRoom =
          state.swarmState().tasks().stream().anyMatch(LackOfRoom::hasNoNode)
              ? LackOfRoom.competitors(observer.observe(state).snapshot())
              : _ -> false;
    }
    return takesMissingRoom.test(service);
  }

  /** Notes that a service has removed replicas, so that the nodes which it has freed leave soon. */
  void noteScaleDown(ScalingLabels labels, List<Task> before) {
    boolean hasWaited =
        labels.downAfter().filter(it -> it.compareTo(ReplicaRule.DOWN_AFTER) < 0).isEmpty();
    if (labels.reserveTarget().isEmpty() || !hasWaited) {
      return;
    }
    List<Node> nodes =
        before.stream().flatMap(it -> it.node().flatMap(state::node).stream()).toList();
    state.groups().stream()
        .filter(group -> nodes.stream().anyMatch(group::hasInService))
        .forEach(it -> state.memory().renew(ClusterObserver.FREED, it.pool(), true));
  }
}
