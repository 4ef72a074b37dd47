package dev.apiarist.cli.bundled;

import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.MinorVersion;
import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.stack.engine.DockerContext;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.engine.Time;
import dev.apiarist.cluster.Version;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.checkout.EndpointsFile;
import dev.apiarist.local.engine.DemoImages;
import dev.apiarist.local.engine.Docker;
import dev.apiarist.local.engine.ImageRegistry;
import dev.apiarist.store.StackLogin;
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
    Settings settings =
        new Settings(caller, defaults, cluster.webhookVariables(), cluster.secrets());
    settings.setInternal("LOAD_BALANCER", local.map(EndpointsFile::loadBalancer).orElse(""));
    versionWarning(cluster.stack().version(), Version.current()).ifPresent(settings::warn);

    try (DockerContext manager = DockerContext.of(docker)) {
      Swarm swarm = Swarm.connect(manager, stack.name(), Time.REAL);
      new StackChange(stack, swarm, Time.REAL, out)
          .apply(settings, ClusterTemplate.read(cluster), () -> run(script, settings, "deploy"));
    }
    run(script, settings, "address");
    stack.login().ifPresent(it -> out.line(describe(it, settings)));
  }

  /** Does not show the password, because the output may be in a pipeline's log. */
  private String describe(StackLogin login, Settings settings) {
    return "Log in as %s. For the password, run: %s ssm get-parameter --name %s/%s --with-decryption --query Parameter.Value --output text"
        .formatted(
            settings.variables().getOrDefault(LoggingStack.USER, StackLogin.USER),
            cluster.awsCommand(),
            cluster.names().parameters(),
            login.parameter());
  }

  /** Removes a stack. Its volumes stay. */
  public void remove(BundledStack stack) {
    StackScript script = new StackScript(checkout, stack);
    try (DockerContext manager = DockerContext.of(docker)) {
      Swarm swarm = Swarm.connect(manager, stack.name(), Time.REAL);
      new StackChange(stack, swarm, Time.REAL, new Terminal(System.out, Time.REAL))
          .remove(
              () -> {
                if (script.run(docker, "remove") != 0) {
                  throw new CommandException("cannot remove the stack " + stack.name());
                }
              });
    }
  }

  /** A stack relies on the functions of its version, for example to lift a {@link DataPin}. */
  static Optional<String> versionWarning(String cluster, String cli) {
    return MinorVersion.read(cli)
        .filter(it -> !MinorVersion.read(cluster).equals(Optional.of(it)))
        .map(
            "this stack is meant for Apiarist %s, but the cluster runs another version. See docs/upgrade.md#apiarist-itself"
                ::formatted);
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
