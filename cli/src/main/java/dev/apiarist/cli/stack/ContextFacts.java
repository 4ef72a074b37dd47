package dev.apiarist.cli.stack;

import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.ClusterContext;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.DeployedSettings;
import dev.apiarist.cli.access.MinorVersion;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.plan.ClusterQuestions;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.KeptDisk;
import dev.apiarist.cluster.load.LoadPermissions;
import dev.apiarist.cluster.load.ScalingLabels;
import dev.apiarist.json.Json;
import dev.apiarist.request.BoundKeys;
import dev.apiarist.request.ScalingPolicy.ServiceDefaults;
import dev.apiarist.settings.Section;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The cluster for which {@code ./apiarist connect} has created a Docker context. For any other
 * context, AWS is asked only for the version and the {@link ClusterQuestions}, and only if the
 * context's host names a cluster.
 */
final class ContextFacts implements ClusterFacts {
  private static final Pattern LIKE_A_BOUND =
      Pattern.compile("(?i)(?!apiarist\\.|traefik\\.).*((?<!ad)min|max).*=\\d+");
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  private final Optional<Cluster> cluster;
  private final Supplier<Optional<Cluster>> anyCluster;
  private boolean hasReadKeys;
  private Optional<ServiceDefaults> configured = Optional.empty();
  private Instant nextLook = Instant.EPOCH;
  private boolean isLaunching;

  ContextFacts(Cluster known) {
    cluster = Optional.of(known);
    anyCluster = () -> Optional.of(known);
  }

  ContextFacts(ClusterContext context) {
    cluster = context.cluster();
    anyCluster = context::anyCluster;
  }

  @Override
  public Optional<MinorVersion> version() {
    return anyCluster.get().flatMap(MinorVersion::of);
  }

  @Override
  public Optional<List<KeptDisk>> keptDisks() {
    try {
      return anyCluster.get().map(it -> it.aws().nodeDisks(it.name()).list());
    } catch (CommandException | DependencyException unknown) {
      return Optional.empty();
    }
  }

  @Override
  public boolean hasCertificate() {
    try {
      return anyCluster.get().filter(it -> it.stack().hasCertificate()).isPresent();
    } catch (CommandException | DependencyException unknown) {
      return false;
    }
  }

  @Override
  public Optional<LoadPermissions> loadPermissions() {
    try {
      return anyCluster
          .get()
          .map(it -> it.stack().template())
          .filter(it -> Json.parseOrNull(it) != null)
          .map(it -> new DeployedSettings(it).section("services"))
          .map(it -> LoadPermissions.read(Section.lenient("services", it)));
    } catch (CommandException | DependencyException unknown) {
      return Optional.empty();
    }
  }

  @Override
  public ServiceDefaults scaling() {
    return configured().orElse(ServiceDefaults.STANDARD);
  }

  private Optional<ServiceDefaults> configured() {
    if (!hasReadKeys) {
      hasReadKeys = true;
      configured =
          groups()
              .filter(it -> it.role() == Node.Role.MANAGER)
              .findFirst()
              .map(it -> BoundKeys.read(it.tags()));
    }
    return configured;
  }

  /**
   * If a cluster's keys are unknown, warns of each running service that seems to use custom ones.
   */
  List<String> warnings(Swarm swarm) {
    if (configured().isPresent() || !mayBeCluster(swarm)) {
      return List.of();
    }
    String remedy =
        cluster.isPresent()
            ? "Check your AWS credentials"
            : "Use a context from ./apiarist connect";
    return swarm.state().services().values().stream()
        .filter(it -> mayHaveCustomBounds(it.service()))
        .map(
            it ->
                "warning: %s may get the replicas of its file, because services.minLabel and services.maxLabel cannot be read. %s, or label it with apiarist.scaleMin and apiarist.scaleMax"
                    .formatted(it.name(), remedy))
        .toList();
  }

  private boolean mayBeCluster(Swarm swarm) {
    return cluster.isPresent()
        || Json.listAt(swarm.send("GET", "/nodes", "", new byte[0]).json()).stream()
            .anyMatch(it -> Json.at(it, "Spec", "Labels", LabelKeys.GROUP) != null);
  }

  private static boolean mayHaveCustomBounds(Service service) {
    ScalingLabels standard = ServiceDefaults.STANDARD.labelsOf(service);
    return service.replicas().isPresent()
        && standard.min().isEmpty()
        && standard.max().isEmpty()
        && service.labels().entrySet().stream()
            .anyMatch(it -> LIKE_A_BOUND.matcher(it.getKey() + "=" + it.getValue()).matches());
  }

  @Override
  public boolean isNodeLaunching() {
    if (Instant.now().isAfter(nextLook)) {
      nextLook = Instant.now().plus(INTERVAL);
      isLaunching =
          groups().flatMap(it -> it.members().stream()).anyMatch(Group.Member::isLaunching);
    }
    return isLaunching;
  }

  /** Returns none if they cannot be read. */
  private Stream<Group> groups() {
    try {
      return cluster
          .map(it -> it.aws().groupsWithoutWarmPools(it.name()))
          .orElse(List.of())
          .stream();
    } catch (CommandException | DependencyException unknown) {
      return Stream.empty();
    }
  }
}
