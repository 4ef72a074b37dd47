package dev.apiarist.controller;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.port.RegistryLogin;
import dev.apiarist.controller.health.EmbeddedMetrics;
import dev.apiarist.controller.ingress.TargetReconciler;
import dev.apiarist.fake.EnrollTestCluster;
import dev.apiarist.fake.FunctionKilledError;
import dev.apiarist.node.ExistingSwarm;
import dev.apiarist.node.NodeLifecyclePolicy;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.Phase;
import dev.apiarist.request.ScalingPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The fakes with a controller, which makes a pass when the test says so. */
public abstract class ControllerTestCluster extends EnrollTestCluster {
  /** The maximum number of services with metrics. */
  public static final int MAX_SERVICES = 3;

  /** The login to the account's registry. */
  public static final RegistryLogin REGISTRY_LOGIN =
      new RegistryLogin("123456789012.dkr.ecr.eu-west-1.amazonaws.com", "AWS", "new");

  static final NodeLifecyclePolicy POLICY =
      policy(Duration.ofMinutes(15), Duration.ofMinutes(1), Optional.empty());

  public final List<String> metrics = new ArrayList<>();
  final List<String> passes = new ArrayList<>();
  public NodeLifecyclePolicy policy = POLICY;
  public int kills;

  /** What was in progress after the last pass. */
  public Map<String, String> inProgress = Map.of();

  private @Nullable Reconciler reconciler;
  private NodeLifecyclePolicy reconcilerPolicy = POLICY;

  static NodeLifecyclePolicy policy(
      Duration drainTimeout, Duration watch, Optional<ExistingSwarm> existing) {
    return new NodeLifecyclePolicy(
        Duration.ofMinutes(10),
        drainTimeout,
        Duration.ofMinutes(1),
        watch,
        LABELS,
        Node.Availability.DRAIN,
        existing);
  }

  /** The controller's clients, which {@link #interruptions} counts and can kill. */
  public ClusterClients cluster() {
    return clients(interruptions::guard);
  }

  Optional<TargetReconciler.Ingress> ingress() {
    return Optional.empty();
  }

  Phase.Action autoscaler(ClusterClients clients) {
    return (_, _) -> {};
  }

  /** Creates a reconciler, as a new function instance does. */
  Reconciler reconciler() {
    ClusterClients clients = cluster();
    EmbeddedMetrics emf =
        new EmbeddedMetrics(
            "Apiarist/demo",
            _ -> true,
            MAX_SERVICES,
            line -> (line.contains("ControllerPasses") ? passes : metrics).add(line));
    return new Reconciler(
        ScalingPolicy.ServiceDefaults.STANDARD,
        clients,
        policy,
        snapshot().capacity(),
        ingress(),
        emf,
        autoscaler(clients),
        (_, _) -> {},
        () -> REGISTRY_LOGIN);
  }

  /** Leaves the next pass to a new function instance. */
  public void restartController() {
    reconciler = null;
  }

  /** Makes one pass of the controller. */
  public void pass() {
    if (reconciler == null || !policy.equals(reconcilerPolicy)) {
      reconciler = reconciler();
      reconcilerPolicy = policy;
    }
    Reconciler.Result result;
    try {
      result = reconciler.reconcile(Instant.MAX);
    } catch (FunctionKilledError killed) {
      kills++;
      reconciler = null;
      inProgress = Map.of("controller", "killed");
      return;
    }
    inProgress = result.inProgress();
    if (!result.faults().isEmpty()) {
      throw result.faults().getFirst();
    }
  }
}
