package dev.apiarist.cli.release;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.bundled.RouterStack;
import dev.apiarist.cli.bundled.StackInstaller;
import dev.apiarist.cli.destination.ResolvedDestination;
import dev.apiarist.cli.release.needs.MissingResource;
import dev.apiarist.cli.release.needs.Queues;
import dev.apiarist.cli.release.needs.Secrets;
import dev.apiarist.cli.release.site.StackRoutes;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.files.AwsSecrets;
import dev.apiarist.cli.stack.files.SecretSource;
import dev.apiarist.cli.stack.release.Releases;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.settings.ServiceRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What a stack needs besides its cluster. Nothing that exists is replaced or changed.
 *
 * @param docker the variables that lead Docker's command to a manager
 */
record Prerequisites(ReleaseFacts facts, Map<String, String> docker, AwsSecrets values) {
  /**
   * Returns what is missing, and changes nothing.
   *
   * @param repositories those that get an image
   */
  List<MissingResource> findMissing(List<String> repositories) {
    List<MissingResource> missing =
        new ArrayList<>(facts.target().missingRepositories(repositories));
    missing.addAll(queues().missing());
    missing.addAll(secrets().missing());
    requireOtherSecrets();
    StackRoutes routes = facts.site().routes();
    if (routes.useRouter() && !routes.hasRouter()) {
      missing.add(new MissingResource("the router", this::deployRouter));
    }
    return missing;
  }

  /** Refuses a missing secret that is no plain parameter, because the command cannot create it. */
  private void requireOtherSecrets() {
    for (String source : facts.outline().sources().values()) {
      if (!SecretSource.parse(source).isPlainParameter()) {
        var _ = values.read(source);
      }
    }
  }

  void create(List<MissingResource> missing, Terminal out) {
    for (MissingResource next : missing) {
      out.line("creating " + next.what());
      var _ =
          orAskAdministrator(
              "create " + next.what(),
              () -> {
                next.creation().run();
                return next;
              });
    }
  }

  Queues queues() {
    ResolvedDestination target = facts.target();
    return new Queues(
        target.aws(),
        target.iamAccount(),
        this::roleArn,
        target.cluster().names().alarms(),
        facts.outline().services());
  }

  private String roleArn(String role) {
    ResolvedDestination target = facts.target();
    return facts
        .gaps()
        .ownArnOf(role)
        .orElse(ServiceRole.arnPrefix(target.iamAccount(), target.cluster().name()) + role);
  }

  private Secrets secrets() {
    return new Secrets(
        facts.target().aws(),
        facts.outline(),
        facts.project().settings().generated(),
        this::earlierUse,
        facts.variables().envFileOptions());
  }

  /** A block volume outlives its stack and its cluster. */
  private Optional<String> earlierUse() {
    if (!new Releases(facts.swarm()).read().releases().isEmpty()
        || !facts.swarm().state().services().isEmpty()) {
      return Optional.of("the stack has been deployed before");
    }
    List<Spec> services = facts.outline().services();
    if (services.stream().allMatch(it -> it.blockMounts().isEmpty())) {
      return Optional.empty();
    }
    var cluster = facts.target().cluster();
    return orAskAdministrator(
            "generate the secrets", cluster.aws().blockVolumes(cluster.name())::volumes)
        .stream()
        .filter(volume -> services.stream().anyMatch(it -> mountsInAnyZone(it, volume.name())))
        .map(it -> "the volume " + it.name() + " exists")
        .findFirst();
  }

  private static boolean mountsInAnyZone(Spec service, String volume) {
    return service.blockMounts().stream()
        .anyMatch(it -> it.means(service.name(), it.zone(), volume));
  }

  private void deployRouter() {
    // The shell's variables are the application's, and some have the names of the router's.
    new StackInstaller(Checkout.here(), facts.target().cluster(), docker)
        .deploy(new RouterStack(), Map.of());
  }

  private <T> T orAskAdministrator(String action, Supplier<T> call) {
    try {
      return call.get();
    } catch (DependencyException failed) {
      if (failed.code() != ErrorCode.ACCESS_DENIED) {
        throw new CommandException("cannot " + action + ": " + failed.getMessage(), failed);
      }
      throw new CommandException(
          "you may not %s: %s\n  An administrator must run this in the project's folder: ./apiarist release DESTINATION --create-only%s"
              .formatted(action, failed.getMessage(), facts.variables().envFileOptions()),
          failed);
    }
  }
}
