package dev.apiarist.cli.demo;

import dev.apiarist.cli.access.Advice;
import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.Endpoints;
import dev.apiarist.cli.bundled.BundledStack;
import dev.apiarist.cli.bundled.ExampleStack;
import dev.apiarist.cli.bundled.MonitoringStack;
import dev.apiarist.cli.bundled.RouterStack;
import dev.apiarist.cli.bundled.StackInstaller;
import dev.apiarist.cli.demo.ClusterWatcher.Observation;
import dev.apiarist.cli.maintain.UpgradeCommand;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.infra.config.ConfigReader;
import dev.apiarist.json.Json;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.checkout.EndpointsFile;
import dev.apiarist.local.cloud.LocalCloud;
import dev.apiarist.local.engine.Alert;
import dev.apiarist.local.engine.Alertmanager;
import dev.apiarist.local.engine.Docker;
import dev.apiarist.local.engine.DockerMachines;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;

/** The changes that the demos make to the cluster, with the tools of a user: docker and alerts. */
record DemoActions(Checkout checkout, EndpointsFile local, Docker docker) {
  /** Runs {@code docker stack deploy} on the first manager. */
  void deploy(String stackFile, String stack) {
    String file = checkout.root().resolve(stackFile).toString();
    local.docker(Map.of("REGISTRY", local.registry()), "stack", "deploy", "-c", file, stack);
  }

  void deployMonitoringStack() {
    StackInstaller.images(local).publishQueue("1");
    // The demo shows Alertmanager's alerts.
    install(
        new MonitoringStack(),
        Map.of(MonitoringStack.ALERTMANAGER_PORT, Integer.toString(Monitoring.ALERTMANAGER_PORT)));
  }

  Cluster cluster() {
    return Cluster.inLocalCloud(Endpoints.read(checkout).cluster());
  }

  private void install(BundledStack stack, Map<String, String> settings) {
    new StackInstaller(checkout, cluster(), local.managers().getFirst().environment())
        .deploy(stack, settings);
  }

  /** Starts an Alertmanager outside the swarm that sends alerts to the local webhook. */
  Alertmanager startAlertmanager() {
    Path folder = checkout.state().resolve("alertmanager");
    Path token = folder.resolve("alert-token");
    Path configuration = folder.resolve("alertmanager.yml");
    Checkout.writePrivately(token, local.alertToken());
    Checkout.writePrivately(
        configuration,
        Checkout.read(checkout.root().resolve("stacks/alertmanager/alertmanager.yml"))
            .replace("{{ env \"WEBHOOK_URL\" }}", local.webhookUrl())
            .replace("/run/secrets/alert-token", token.toString()));
    return Alertmanager.start(
        docker, checkout.installation(), configuration, Alertmanager.DEFAULT_PORT);
  }

  DemoAlarm raiseAlarm() {
    DemoAlarm alarm = new DemoAlarm(Endpoints.read(checkout));
    alarm.raise();
    return alarm;
  }

  /** Asks for one node less. */
  void fireAlert(Alertmanager alertmanager) {
    Map<String, String> labels =
        Map.of("alertname", "ClusterLoad", "scale", "down", "type", "node");
    alertmanager.post(List.of(Alert.firing(labels, Instant.now())));
  }

  /** Their networks stay: {@code docker stack rm} can fail to remove one while tasks stop. */
  void removeServices(String... services) {
    for (String service : services) {
      local.docker(Map.of(), "service", "rm", service);
    }
  }

  /** Changes a machine by hand, so that no other machine has the file. */
  void createFile(InstanceId instance, String file) {
    DockerMachines.createFile(docker, checkout.installation(), instance.value(), file);
  }

  void makeOutOfDate(String group) {
    URI route = URI.create(local.awsEndpoint() + LocalCloud.OUTDATE + group);
    try {
      route.toURL().openStream().close();
    } catch (IOException failed) {
      throw new CommandException("cannot make the nodes of " + group + " out of date", failed);
    }
  }

  /** Runs {@code ./apiarist upgrade} with its output, and returns whether it has succeeded. */
  boolean upgrade() {
    String cluster = ConfigReader.read(checkout.configuration()).cluster().value();
    try {
      CommandLine.populateCommand(new UpgradeCommand(), cluster, "--local").call();
      return true;
    } catch (CommandException failed) {
      Advice.out().println("apiarist: " + failed.getMessage());
      return false;
    }
  }

  /** Deploys the router and {@code stacks/demo}. No other service may use port 80. */
  void deployExample() {
    install(new RouterStack(), Map.of());
    install(new ExampleStack(), Map.of());
  }

  void scale(String service, int replicas) {
    local.docker(Map.of(), "service", "scale", "--detach", service + "=" + replicas);
  }

  /**
   * Whether the page of the example shows the jobs of this many workers. Each does ten a second.
   */
  Observation worksWith(int workers) {
    Observation page = request("/?totals");
    List<?> curve = page.expected() ? Json.listAt(Json.parse(page.state()), "curve") : List.of();
    double jobs = curve.isEmpty() ? 0 : Double.parseDouble(String.valueOf(curve.getLast()));
    return Observation.of(jobs > 10 * workers - 5, Math.round(jobs) + " jobs per second");
  }

  /** Sends a request to port 80 of the load balancer, as users outside the cluster do. */
  Observation request() {
    Observation answer = request("");
    return Observation.of(answer.expected(), local.loadBalancer() + " → " + answer.state());
  }

  private Observation request(String path) {
    try (InputStream answer = URI.create(local.loadBalancer() + path).toURL().openStream()) {
      return Observation.of(
          true, new String(answer.readAllBytes(), StandardCharsets.UTF_8).strip());
    } catch (IOException failed) {
      return Observation.of(false, "no answer yet");
    }
  }

  /** Kills a node's machine without warning. */
  void kill(InstanceId instance) {
    DockerMachines.kill(docker, checkout.installation(), instance.value());
  }
}
