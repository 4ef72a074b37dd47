package dev.apiarist.simulation;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Surge;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.change.Relief;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.GroupName;
import dev.apiarist.store.Decision;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes what the functions change into the trace, and shows it to the checks. */
record Audit(World world) implements Call.Interceptor {
  @Override
  public @Nullable Object intercept(Call call) {
    return switch (call.name()) {
      case "state", "nodes" -> read(call);
      case "changeNode" -> changeNode(call);
      case "removeNode" -> removeNode(call);
      case "beginSurge", "endSurge" -> changeService(call, call.argument(Service.class).id());
      case "removeSurplusTasks" -> changeService(call, call.argument(Service.class).id());
      case "forceUpdate" -> changeService(call, call.argument(ServiceId.class));
      case "removeService" -> removeService(call);
      case "relieve" -> relieve(call);
      case "changeReplicas" -> changeReplicas(call);
      case "changeSleep" -> changeSleep(call);
      case "setDesiredCapacity" -> setDesiredCapacity(call);
      case "terminate", "terminateAndDecrement" -> terminate(call);
      case "register", "deregister" -> changeTargets(call);
      case "detach" -> detach(call);
      case "record" -> record(call);
      default -> call.proceed();
    };
  }

  private @Nullable Object read(Call call) {
    Object result = call.proceed();
    if (call.caller() == Call.Caller.CONTROLLER) {
      world.calls.nodesReadAt = world.now;
      if (call.name().equals("state")) {
        world.readAt = world.now;
        world.jobs.read();
        world.diskChecks.read();
      }
    }
    return result;
  }

  private @Nullable Object changeNode(Call call) {
    Machine machine = world.machines.of(call.argument(NodeId.class));
    NodeChange change = call.argument(NodeChange.class);
    if (call.caller() == Call.Caller.WEBHOOK
        && change.setLabels().getOrDefault(LabelKeys.REMOVAL, "").startsWith("step=pause")) {
      world.gate.shrank(machine);
      world.alarmChecks.chosen(machine);
    } else {
      world.gate.changingNode(machine, change);
    }
    world.doubts.changingNode(machine, change);
    boolean wasFailing = machine.hasLabel(LabelKeys.FAILING);
    if (change.role().equals(Optional.of(Node.Role.WORKER))) {
      world.calls.demoting(machine);
    } else if (change.role().isPresent()) {
      world.calls.joining(machine);
    }
    Optional<Node.Availability> availability = change.availability().filter(it -> !machine.is(it));
    ServiceChecks.Before before = world.services.before();
    Object result = call.proceed();
    if (!wasFailing && machine.hasLabel(LabelKeys.FAILING)) {
      world.repairs.paused(machine);
    }
    if (change.setLabels().containsKey(LabelKeys.REMOVAL)) {
      world.voluntaryRemovals.labelled(machine);
    }
    change.role().ifPresent(it -> world.act("make " + machine + " a " + it.word()));
    if (change.role().equals(Optional.of(Node.Role.WORKER))) {
      world.removals.demoted(machine);
    }
    if (availability.isPresent()) {
      world.act(availability.get().word() + " " + machine);
      world.uses.availabilityChanged(machine);
      world.removals.availabilityChanged(machine, before);
      new TargetGroupChecks(world).availabilityChanged(machine);
    }
    world.services.check("drain", Optional.of(machine), before);
    return result;
  }

  private @Nullable Object removeNode(Call call) {
    Machine machine = world.machines.of(call.argument(NodeId.class));
    ServiceChecks.Before before = world.services.before();
    List<Task> stopping = world.jobs.stoppingOn(machine);
    Object result = call.proceed();
    if (machine.node.isPresent()) {
      world.act("remove the node of " + machine);
      world.jobs.removed(machine, stopping);
      world.services.check("remove", Optional.of(machine), before);
      world.removals.removed(machine);
      machine.node = Optional.empty();
    }
    return result;
  }

  private @Nullable Object changeService(Call call, ServiceId id) {
    ServiceChecks.Before before = world.services.before();
    long changes = world.swarm.changes();
    Workload workload = world.workloads.of(id);
    int extra =
        workload.isRemoved
            ? 0
            : workload.surplus() + workload.service().surge().map(Surge::extra).orElse(0);
    Object result = call.proceed();
    if (world.swarm.changes() != changes) {
      Optional<Surge> surge = world.swarm.service(id).surge();
      world.act(
          call.name()
              + " "
              + id
              + surge.map(it -> " " + it.replicas() + "+" + it.extra()).orElse(""));
      workload.hadSurge |= surge.isPresent();
      world.services.check(call.name(), Optional.empty(), before, extra);
    }
    return result;
  }

  private @Nullable Object removeService(Call call) {
    Workload workload = world.workloads.of(call.argument(ServiceId.class));
    Object result = call.proceed();
    world.act("remove " + workload);
    workload.isRemoved = true;
    return result;
  }

  private @Nullable Object relieve(Call call) {
    Workload workload = world.workloads.of(call.argument(Service.class).id());
    ServiceChecks.Before before = world.services.before();
    long changes = world.swarm.changes();
    Object result = call.proceed();
    if (world.swarm.changes() != changes) {
      world.act("relieve " + workload);
      world.relief.restarted(workload, call.argument(Relief.Last.class).move(), before);
    }
    return result;
  }

  /** A request changes what the user wants by as much as it changes the replicas. */
  private @Nullable Object changeReplicas(Call call) {
    Object result = call.proceed();
    if (result instanceof Service before) {
      Workload workload = world.workloads.of(before.id());
      int from = before.replicas().orElse(0);
      if (workload.service().replicas().orElse(0) < from && workload.runs.isEmpty()) {
        world.gate.shrank(workload);
      }
      if (workload.demand.isPresent()) {
        world.scaling.scaled(workload, workload.demand.get(), call.caller(), from);
      } else if (call.caller() == Call.Caller.WEBHOOK) {
        workload.want(workload.wanted + workload.service().replicas().orElse(0) - from);
      }
    }
    return result;
  }

  private @Nullable Object changeSleep(Call call) {
    Workload workload = world.workloads.of(call.argument(Service.class).id());
    if (workload.isRemoved) {
      return call.proceed();
    }
    Service before = workload.service();
    Object result = call.proceed();
    world.sleep.written(workload, before);
    return result;
  }

  private @Nullable Object setDesiredCapacity(Call call) {
    Group before = world.asg.view(call.argument(GroupName.class));
    int desired = call.argument(Integer.class);
    Object result = call.proceed();
    world.act("desired of %s %d -> %d".formatted(before.shortName(), before.desired(), desired));
    if (desired > before.desired()) {
      Pool pool = world.machines.pool(before.name());
      world.capacity.grew(pool);
      world.alarmChecks.grew(pool, call.caller());
      // Up to its surplus, a group only keeps instances that it has.
      if (desired > before.desired() + before.surplus()) {
        world.capacity.bought(Objects.requireNonNull(pool.sizes.get(before.name())));
      }
      world.capacity.checkCeiling(pool, call.caller());
    }
    return result;
  }

  private @Nullable Object terminate(Call call) {
    Machine machine = world.machines.of(call.argument(InstanceId.class));
    boolean wasTerminating = machine.isTerminating();
    if (call.caller() == Call.Caller.CONTROLLER) {
      world.calls.terminating(machine);
    }
    Object result = call.proceed();
    if (!wasTerminating) {
      boolean isDead =
          !machine.isUp(world.now)
              || machine.is(Node.State.DOWN)
              || world.isUnseen(machine.revivedAt);
      if (call.caller() == Call.Caller.WEBHOOK) {
        machine.terminatedFor = Machine.Cause.REQUESTED;
      } else if (!machine.pool.isDeleted) {
        machine.terminatedFor = isDead ? Machine.Cause.DEAD : Machine.Cause.CHOSEN;
      }
      world.log("Apiarist has terminated " + machine + ": " + machine.cause());
      world.uses.terminated(machine);
      world.removals.terminated(machine);
      world.capacity.terminated(machine);
      world.alarmChecks.terminated(machine);
      if (call.caller() == Call.Caller.WEBHOOK) {
        world.gate.shrank(machine);
      }
    }
    return result;
  }

  private @Nullable Object detach(Call call) {
    world.drivers.detaching(
        call.argument(String.class), world.machines.of(call.argument(InstanceId.class)));
    return call.proceed();
  }

  private @Nullable Object changeTargets(Call call) {
    Object result = call.proceed();
    Collection<?> instances = call.argument(Collection.class);
    instances.forEach(it -> world.machines.of((InstanceId) it).wasTarget = true);
    String change =
        call.name()
            + " "
            + instances.stream()
                .map(it -> world.machines.of((InstanceId) it).toString())
                .sorted()
                .toList();
    // The targets have to follow tasks that keep moving, so these changes never end.
    if (world.removals.hostServices().stream().anyMatch(Workload::keepsEnding)) {
      world.log(change);
    } else {
      world.act(change);
    }
    return result;
  }

  private @Nullable Object record(Call call) {
    Decision decision = call.argument(Decision.class);
    if (!decision.kind().equals("enroll")) {
      world.log(
          "  journal %s %s %s: %s"
              .formatted(
                  decision.kind(),
                  decision.outcome().word(),
                  decision.subject().name(),
                  decision.reason()));
    }
    if (decision.reason().startsWith("internal error")) {
      world.violations.report(Invariant.EXCEPTION, "", decision.reason());
    }
    world.services.recorded(decision);
    world.calls.recorded(decision);
    world.jobs.recorded(decision);
    world.workloads.list().forEach(it -> it.runs.ifPresent(runs -> runs.recorded(decision)));
    world.capacity.recorded(decision);
    world.gate.recorded(decision);
    world.relief.recorded(decision);
    world.voluntaryRemovals.recorded(decision);
    return call.proceed();
  }
}
