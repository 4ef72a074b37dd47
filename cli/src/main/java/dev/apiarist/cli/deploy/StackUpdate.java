package dev.apiarist.cli.deploy;

import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.ClusterStack;
import dev.apiarist.cli.access.ClusterStack.StackResource;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.preflight.Finding;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.infra.config.ClusterConfig;
import dev.apiarist.infra.config.IngressConfig;
import dev.apiarist.infra.stack.ResourceNames;
import dev.apiarist.json.Json;
import dev.apiarist.json.JsonException;
import dev.apiarist.local.cloudformation.CloudAssembly;
import dev.apiarist.routing.Certificate;
import dev.apiarist.snapshot.ClusterSnapshot;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.LeaseStore;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Says what the update of an existing cluster would harm, and what remains to be done after it. */
final class StackUpdate {
  private final ClusterConfig config;
  private final Account reader;
  private final List<String> warnings;
  private final List<String> removedGroups;
  private final boolean hasTable;

  /**
   * Compares the deployed stack with an assembly.
   *
   * @param reader may read the stack
   */
  StackUpdate(
      ClusterConfig config, Account reader, List<StackResource> deployed, CloudAssembly assembly) {
    this.config = config;
    this.reader = reader;
    Replacements replacements = new Replacements(deployed, template(), assembly.template());
    warnings = replacements.warnings(config);
    removedGroups = replacements.removedGroups();
    hasTable = deployed.stream().anyMatch(it -> it.is("AWS::DynamoDB::Table", ""));
  }

  /** Whether a stack has a cluster, and not only the remains of a failed creation. */
  static boolean hasCluster(List<StackResource> deployed) {
    return deployed.stream().anyMatch(it -> it.is("AWS::Logs::LogGroup", ""));
  }

  List<String> warnings() {
    return warnings;
  }

  /**
   * Looks for data on the nodes that the update would terminate.
   *
   * @param user reads the webhook's token, which the CDK's read-only role cannot decrypt
   */
  RemovedGroups checkRemovedGroups(AwsAccess user) {
    return RemovedGroups.check(
        removedGroups,
        new ResourceNames(config.cluster()),
        () -> reader.aws().clients().groupsWithoutWarmPools(config.cluster().value()),
        () -> snapshot(user));
  }

  /**
   * Says which running services would lose their routes. The first update to today's rules can
   * cause that, and so can a certificate that comes or goes.
   *
   * @param user reads the webhook's token, which the CDK's read-only role cannot decrypt
   */
  Optional<String> droppedRoutes(AwsAccess user) {
    if (!hasTable) {
      return Optional.empty();
    }
    boolean willHave = config.ingress().filter(IngressConfig::hasCertificate).isPresent();
    try {
      boolean has = stack().hasCertificate();
      if (has == willHave && DataVersion.isReachedBy(reader.version(config.cluster().value()))) {
        return Optional.empty();
      }
      LeaseStore table = reader.aws().clients().leases(new ResourceNames(config.cluster()).table());
      return new DroppedRoutes(
              new ControllerMemory(table, Instant.now()),
              Certificate.of(willHave),
              has && !willHave)
          .refusal(() -> snapshot(user).swarm().services());
    } catch (DependencyException | CommandException unknown) {
      return Optional.of(
          "it is unknown whether this update would take services offline: %s\n  Read the upgrade steps for routes in CHANGELOG.md, and add %s"
              .formatted(unknown.getMessage(), CdkCommand.ALLOW_DROPPED_ROUTES));
    }
  }

  /**
   * Asks the cluster's present functions, which may be of an earlier version.
   *
   * @throws CommandException for each kind of failure
   */
  private ClusterSnapshot snapshot(AwsAccess user) {
    try {
      if (!stack().outputs().containsKey("WebhookUrl")) {
        throw new CommandException("the stack has no webhook that could list the nodes");
      }
      return Cluster.onAws(config.cluster().value(), user.clients()).snapshot();
    } catch (DependencyException
        | JsonException
        | IllegalArgumentException
        | UncheckedIOException unknown) {
      throw new CommandException("cannot read the cluster: " + unknown.getMessage(), unknown);
    }
  }

  /** Returns a note on the services that wait for their node since this update. */
  Optional<String> waitingServices(String earlierVersion, AwsAccess user) {
    if (DataVersion.isReachedBy(earlierVersion)) {
      return Optional.empty();
    }
    try {
      return WaitingServices.note(Optional.of(snapshot(user).swarm()));
    } catch (CommandException unknown) {
      return WaitingServices.note(Optional.empty());
    }
  }

  /**
   * Returns the steps that follow the update.
   *
   * @param user reads the webhook's token, which the CDK's read-only role cannot decrypt
   */
  Optional<String> remainingSteps(String earlierVersion, AwsAccess user) {
    return new UpgradeSteps(config, earlierVersion, status(user)).text();
  }

  /** Reads the cluster's status. The update has succeeded, so a failure here is no error. */
  private Optional<Map<String, @Nullable Object>> status(AwsAccess user) {
    try {
      if (!stack().outputs().containsKey("WebhookUrl")) {
        return Optional.empty();
      }
      return Optional.of(Cluster.onAws(config.cluster().value(), user.clients()).status());
    } catch (DependencyException
        | CommandException
        | JsonException
        | UncheckedIOException unknown) {
      return Optional.empty();
    }
  }

  private Map<String, @Nullable Object> template() {
    try {
      return Json.parseObject(stack().template());
    } catch (DependencyException | CommandException | JsonException unknown) {
      reader
          .warnings()
          .accept(Finding.notChecked("whether the subnets and swarm.dataPort stay", unknown));
      return Map.of();
    }
  }

  private ClusterStack stack() {
    return reader.aws().stack(config.cluster().value());
  }
}
