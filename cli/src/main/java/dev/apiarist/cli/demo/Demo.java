package dev.apiarist.cli.demo;

import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cluster.port.ParameterStore;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.checkout.EndpointsFile;
import dev.apiarist.local.engine.Alertmanager;
import dev.apiarist.local.engine.Docker;
import dev.apiarist.store.StackLogin;
import java.time.InstantSource;

/** Runs the demos on a started local cloud. */
public record Demo(Checkout checkout, Terminal terminal, Docker docker, InstantSource clock) {
  /**
   * Scales a cluster with alerts, replaces a killed worker and rolls a removal back: steps 2 to 11.
   *
   * @throws RuntimeException when a step fails
   */
  public void run(EndpointsFile local, ClusterProbe cluster) {
    ClusterChecks checks = new ClusterChecks(cluster, terminal, clock);
    DemoActions actions = new DemoActions(checkout, local, docker);
    try (Alertmanager alertmanager = actions.startAlertmanager()) {
      DemoSteps steps = new DemoSteps(cluster, actions, alertmanager, checks);
      steps.awaitManagers();
      steps.deployServices();
      steps.scaleFrontGroupFromZero();
      steps.scaleUpByAlarm();
      steps.scaleDownByAlert();
      steps.replaceKilledWorker();
      new RollbackSteps(cluster, actions, checks).upgradeANodeThatAServiceNeeds();
      steps.scaleExample(local.loadBalancer());
      new ReliefSteps(actions, checks).overloadANode();
    }
    summarise("11. What happened", checks);
  }

  /**
   * Scales a cluster with alerts from Prometheus in the swarm: steps 2 to 6.
   *
   * @throws RuntimeException when a step fails
   */
  public void runMonitoring(EndpointsFile local, ClusterProbe cluster) {
    ClusterChecks checks = new ClusterChecks(cluster, terminal, clock);
    DemoActions actions = new DemoActions(checkout, local, docker);
    ParameterStore parameters = actions.cluster().parameters();
    Monitoring monitoring =
        new Monitoring(cluster, () -> StackLogin.MONITORING.authorization(parameters));
    MonitoringSteps steps = new MonitoringSteps(cluster, actions, monitoring, checks);
    steps.deployMonitoring();
    steps.addSecondWorker();
    steps.scaleDownWithoutLoad();
    steps.scaleUpUnderLoad();
    summarise("6. What happened", checks);
  }

  private void summarise(String heading, ClusterChecks checks) {
    terminal.heading(heading);
    terminal.plain(checks.timeline());
  }
}
