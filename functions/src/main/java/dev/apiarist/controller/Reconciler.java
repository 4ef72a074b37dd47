package dev.apiarist.controller;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.group.Instance;
import dev.apiarist.cluster.port.RegistryLogin;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.controller.capacity.GroupAutoscaler;
import dev.apiarist.controller.health.EmbeddedMetrics;
import dev.apiarist.controller.ingress.TargetReconciler;
import dev.apiarist.node.NodeLifecyclePolicy;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.GroupCapacity;
import dev.apiarist.pass.Phase;
import dev.apiarist.pass.Phase.Needs;
import dev.apiarist.pass.Phase.Rhythm;
import dev.apiarist.request.ScalingPolicy;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Makes one pass over the cluster: reads its state once, and runs the {@link Phases}. Nodes and
 * instances that Apiarist does not manage are never changed.
 */
public final class Reconciler {
  private final ClusterClients clients;
  private final CapacitySettings settings;
  private final JournalWriter journalWriter;
  private final List<Phase> phases;
  private final Map<InstanceId, Instance> known = new HashMap<>();

  /** When tasks can be read again, which may take a tenth of the managers' time. */
  private Instant tasksDue = Instant.EPOCH;

  private Instant plannedAt = Instant.EPOCH;

  /** If the tasks were not read, the result is incomplete. Faults are bugs in Apiarist. */
  public record Result(
      Map<String, String> inProgress, boolean complete, List<RuntimeException> faults) {}

  /** {@code capacity} adjusts the number of replicas and nodes, {@code alarms} repeats alarms. */
  public Reconciler(
      ScalingPolicy.ServiceDefaults services,
      ClusterClients clients,
      NodeLifecyclePolicy policy,
      CapacitySettings settings,
      Optional<TargetReconciler.Ingress> ingress,
      EmbeddedMetrics metrics,
      Phase.Action capacity,
      Phase.Action alarms,
      Supplier<RegistryLogin> registryLogin) {
    this.clients = clients;
    this.settings = settings;
    this.journalWriter = clients.journalWriter(DecisionKind.CONTROLLER);
    this.phases =
        new Phases(clients)
            .list(policy, settings, ingress, metrics, services, capacity, alarms, registryLogin);
  }

  /** No step starts after {@code until}. Fails if Auto Scaling refuses to list the groups. */
  public Result reconcile(Instant until) {
    boolean readsTasks = !clients.now().isBefore(tasksDue);
    ClusterState state;
    try {
      state = new ClusterState(clients, known, readsTasks);
      state.settings(settings);
      state.until(until);
      state.plannedAt(plannedAt);
      if (!GroupCapacity.areCurrent(state.groups(), state.memory())) {
        return new Result(
            Map.of(ControllerMemory.CLUSTER, GroupCapacity.LAGGING), false, List.of());
      }
    } catch (DependencyException failed) {
      if (!failed.code().isRetryable()) {
        throw failed;
      }
      Phases.recordWaiting(clients, failed.reason());
      return new Result(Map.of(ControllerMemory.CLUSTER, failed.reason()), true, List.of());
    }
    Pass pass = new Pass(state);
    pass.run(Rhythm.PASS);
    if (readsTasks && !pass.succeeded.contains(GroupAutoscaler.NAME)) {
      // Without a plan it is unknown which nodes are needed, so their unneeded time restarts.
      state.memory().retain(ClusterObserver.UNNEEDED, node -> false);
      state
          .unknownNeeds()
          .put(Subject.CLUSTER, GroupAutoscaler.NO_PLAN + "planning fails. The journal says why");
    } else if (readsTasks && !state.inProgress().containsKey(GroupAutoscaler.NAME)) {
      plannedAt = clients.now();
    }
    boolean complete = readsTasks && !pass.isLate();
    if (complete && state.isMinuteOver()) {
      state.memory().restart(ClusterState.MINUTE_DONE, ControllerMemory.CLUSTER);
      pass.run(Rhythm.MINUTE);
    }
    if (state.readDuration().isPositive()) {
      tasksDue = clients.now().plus(state.readDuration().multipliedBy(9));
    }
    return new Result(state.inProgress(), complete, pass.faults);
  }

  /** Planning may have run out of memory, which kills the function each time. */
  public void skipOptionalPhases() {
    clients.memory().put(ClusterState.OPTIONAL_PHASES_SKIPPED, ControllerMemory.CLUSTER, true);
    clients
        .journalWriter(DecisionKind.ALARM)
        .recordOnce(
            Subject.other("controller"),
            Outcome.FAILED,
            "it was killed twice in a row: planning and rebalancing are skipped for 10 minutes;"
                + " see docs/runbook.md#the-controller-does-not-run",
            Map.of());
  }

  private final class Pass {
    private final ClusterState state;
    private final List<RuntimeException> faults = new ArrayList<>();
    private final List<String> succeeded = new ArrayList<>();

    Pass(ClusterState state) {
      this.state = state;
    }

    void run(Rhythm rhythm) {
      phases.stream().filter(phase -> phase.rhythm() == rhythm).forEach(this::run);
    }

    /** Runs a phase. An error ends only this phase. */
    void run(Phase phase) {
      if (!has(phase.needs()) || isLate()) {
        return;
      }
      try {
        phase.action().run(state, (subject, step) -> guard(phase, subject, step));
        succeeded.add(phase.name());
      } catch (DependencyException failed) {
        state.managersUnreachable(failed);
        if (!isAboutRemovedService(failed)) {
          Phases.recordWaiting(clients, failed.reason());
        }
      } catch (RuntimeException fault) {
        recordFault(phase, journalWriter, Subject.CLUSTER, fault);
      }
    }

    /** Runs a step of a phase. An error that affects all calls ends the phase. */
    private void guard(Phase phase, Subject subject, Runnable step) {
      if (isLate()) {
        return;
      }
      try {
        step.run();
      } catch (DependencyException failed) {
        if (!isAboutRemovedService(failed)) {
          phase
              .journal()
              .recordOnce(subject, Outcome.FAILED, failed.reasonForOneSubject(), Map.of());
        }
      } catch (RuntimeException fault) {
        recordFault(phase, phase.journal(), subject, fault);
      }
    }

    /** It is no fault if someone removes a service during the pass. */
    private boolean isAboutRemovedService(DependencyException failed) {
      if (failed.code() != ErrorCode.NOT_FOUND || !state.readsTasks()) {
        return false;
      }
      try {
        return state.services().stream()
            .filter(it -> Stream.of(it.id().value(), it.name()).anyMatch(failed.reason()::contains))
            .anyMatch(it -> state.swarm().findService(it.id().value()).isEmpty());
      } catch (DependencyException unknown) {
        return false;
      }
    }

    private void recordFault(
        Phase phase, JournalWriter journal, Subject subject, RuntimeException fault) {
      faults.add(fault);
      String why = "internal error: " + fault;
      journal.recordOnce(subject, Outcome.FAILED, why, Map.of("phase", phase.name()));
    }

    private boolean has(Needs needs) {
      return switch (needs) {
        case NOTHING -> true;
        case LEADER -> state.hasLeader() && state.readsTasks();
        case NODES -> state.areNodesTrusted();
        case TASKS -> has(Needs.NODES) && state.readsTasks();
        case MEMORY -> has(Needs.TASKS) && !state.skipsOptionalPhases();
      };
    }

    boolean isLate() {
      return !state.hasTimeFor(Duration.ZERO);
    }
  }
}
