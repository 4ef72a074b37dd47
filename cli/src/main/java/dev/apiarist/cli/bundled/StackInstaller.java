package dev.apiarist.cli.bundled;

import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.stack.engine.DockerContext;
import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.engine.Time;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.checkout.EndpointsFile;
import dev.apiarist.local.engine.DemoImages;
import dev.apiarist.local.engine.Docker;
import dev.apiarist.local.engine.ImageRegistry;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Deploys bundled stacks. The local cloud differs from AWS only in its images and its address.
 *
 * @param docker the variables that lead Docker's command to a manager
 */
public record StackInstaller(Checkout checkout, Cluster cluster, Map<String, String> docker) {
  /**
   * Deploys a stack, and waits until it is ready.
   *
   * @param caller the variables of the caller's shell
   * @throws CommandException when the settings are refused, or the stack does not work
   */
  public void deploy(BundledStack stack, Map<String, String> caller) {
    Terminal out = new Terminal(System.out, Time.REAL);
    StackScript script = new StackScript(checkout, stack);
    Optional<EndpointsFile> local = cluster.local();
    Map<String, String> defaults = new HashMap<>(script.defaults());
    local.ifPresent(it -> defaults.putAll(stack.prepareLocalCloud(images(it))));
    Settings settings = new Settings(caller, defaults, cluster.webhookVariables());
    settings.setInternal("LOAD_BALANCER", local.map(EndpointsFile::loadBalancer).orElse(""));

    try (DockerContext manager = DockerContext.of(docker)) {
      Swarm swarm = Swarm.connect(manager, stack.name(), Time.REAL);
      stack.choose(settings, swarm, ClusterTemplate.read(cluster));
      settings.report().forEach(out::line);
      StackState before = swarm.state();
      run(script, settings, "deploy");
      if (new Rollout(swarm, Time.REAL, out).await(before)) {
        run(script, settings, "address");
      }
    }
  }

  private void run(StackScript script, Settings settings, String step) {
    Map<String, String> environment = new HashMap<>(settings.variables());
    environment.putAll(docker);
    if (script.run(environment, step) != 0) {
      throw new CommandException(
          "the deployment of the stack " + script.stack().name() + " has failed");
    }
  }

  /** Publishes images to the registry of the local cloud. */
  public static DemoImages images(EndpointsFile local) {
    return new DemoImages(
        new Docker(),
        new ImageRegistry.Address(local.registry(), "127.0.0.1:" + ImageRegistry.DEFAULT_PORT));
  }
}
