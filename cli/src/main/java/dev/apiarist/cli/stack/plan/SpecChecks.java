package dev.apiarist.cli.stack.plan;

import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.watch.Failure;
import dev.apiarist.cluster.Hostnames;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.Workload;
import dev.apiarist.cluster.load.CronLabel;
import dev.apiarist.cluster.load.LoadPermissions;
import dev.apiarist.cluster.load.LoadSource;
import dev.apiarist.cluster.load.LoadTarget;
import dev.apiarist.cluster.load.ScalingLabels;
import dev.apiarist.controller.labels.IneffectiveLabels;
import dev.apiarist.scheduler.Constraint;
import dev.apiarist.settings.Quantities;
import dev.apiarist.settings.ServiceRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds what is wrong with one service before it is written. */
record SpecChecks(Situation situation) {
  private static final int LONGEST_NAME = 63;
  private static final long LEAST_MEMORY = 4 << 20;
  private static final String MIGRATION = "apiarist.migration";

  /** Returns why Swarm would refuse the write, or why the write would stop the service. */
  Optional<String> refusalOfWrite(Spec next) {
    Optional<LiveService> live =
        situation.live(next).filter(_ -> !Workload.isMigration(next.service()));
    return invalid(next)
        .or(() -> takenName(next))
        .or(() -> live.flatMap(it -> refusalOfUpdate(it, next.service())));
  }

  private Optional<String> takenName(Spec spec) {
    boolean isTaken =
        situation.live(spec).isEmpty()
            && situation.allServices().stream().anyMatch(it -> it.name().equals(spec.name()));
    return isTaken ? Optional.of("a service outside the stack has its name") : Optional.empty();
  }

  /** Follows moby/swarmkit {@code manager/controlapi/service.go}. */
  private static Optional<String> invalid(Spec spec) {
    if (spec.name().length() > LONGEST_NAME || spec.name().contains(".")) {
      return Optional.of("its name can have at most " + LONGEST_NAME + " characters, and no dot");
    }
    if (spec.image().reference().matches("|/.*|.*:")) {
      return Optional.of(
          "its image \"" + spec.image().reference() + "\" is incomplete. Is a variable unset?");
    }
    if (spec.service().isJob() && spec.hasUpdateConfig()) {
      return Optional.of("a job cannot have an update_config");
    }
    if (Set.copyOf(spec.mountTargets()).size() < spec.mountTargets().size()) {
      return Optional.of("two of its volumes have the same target");
    }
    if (Stream.of("Limits", "Reservations")
        .map(spec::memory)
        .anyMatch(it -> it != 0 && it < LEAST_MEMORY)) {
      return Optional.of("its memory must be at least 4 MiB. A number without a unit means bytes");
    }
    if (!spec.hasVirtualAddress() && !spec.ingressPorts().isEmpty()) {
      return Optional.of("with endpoint_mode: dnsrr, its ports need mode: host");
    }
    return spec.service().constraints().stream()
        .filter(it -> Constraint.parseAll(List.of(it)).isEmpty())
        .map(it -> "its constraint " + it + " must have the form key==value or key!=value")
        .findFirst();
  }

  private Optional<String> refusalOfUpdate(LiveService live, Service next) {
    if (live.service().mode() != next.mode()) {
      return Optional.of(
          "Swarm cannot change its mode. Rename it, or first remove it: docker service rm "
              + live.name());
    }
    boolean losesAllNodes =
        next.mode() == Service.Mode.GLOBAL
            && live.tasks().stream().anyMatch(Task::isDesired)
            && situation.state().nodes().stream().noneMatch(it -> Constraint.mayRun(next, it));
    return losesAllNodes
        ? Optional.of(
            "all its tasks would stop, because no node meets "
                + String.join(", ", next.constraints()))
        : Optional.empty();
  }

  /** A job with a wrong label would run at the wrong time, or never. */
  static Optional<String> refusalOfLabels(Spec spec) {
    Service service = spec.service();
    Optional<String> cron =
        service.hasScheduledRun() ? Optional.of(CronLabel.FORM) : CronLabel.problem(service);
    return cron.map("its label apiarist.cron "::concat).or(() -> refusalOfMigration(spec));
  }

  private static Optional<String> refusalOfMigration(Spec spec) {
    Service service = spec.service();
    String value = service.label("migration").orElse("");
    if (value.isBlank()) {
      return Optional.of("its label " + MIGRATION + " must be under deploy.labels")
          .filter(_ -> service.containerLabels().contains(MIGRATION));
    }
    if (Quantities.readSwitch(value).isEmpty()) {
      return Optional.of("its label " + MIGRATION + " must be true or false, not " + value);
    }
    return Optional.of(
            "a migration needs mode: replicated-job and a replica, and can have no schedule, port or route")
        .filter(_ -> Workload.isMigration(service) && !canMigrate(spec));
  }

  /** Without a task it would pass at once. With a port it is a server that shares the label. */
  private static boolean canMigrate(Spec spec) {
    Service service = spec.service();
    return service.mode() == Service.Mode.REPLICATED_JOB
        && spec.completions() > 0
        && !Workload.takesRequests(service);
  }

  /** Says why the service would not do what its labels and variables ask for. */
  List<String> mistakes(Service service) {
    List<String> mistakes = new ArrayList<>(IneffectiveLabels.mistakes(service, scaling(service)));
    service.awsRole().flatMap(ServiceRole::problemOfPath).ifPresent(mistakes::add);
    service.misspeltRoleVariable().map(ServiceRole::problemOfName).ifPresent(mistakes::add);
    return mistakes;
  }

  /** Returns the services that scale by a queue or metric which the controller may not read. */
  static List<Failure> unreadableLoad(List<Spec> specs, ClusterQuestions cluster) {
    if (specs.stream().allMatch(it -> sourcesInAws(it.service()).isEmpty())) {
      return List.of();
    }
    Optional<LoadPermissions> permissions = cluster.loadPermissions();
    List<Failure> refusals = new ArrayList<>();
    for (Spec spec : specs) {
      for (LoadSource source : sourcesInAws(spec.service())) {
        permissions
            .flatMap(it -> it.refusal(source))
            .ifPresent(it -> refusals.add(new Failure(spec.name(), it)));
      }
    }
    return refusals;
  }

  private static List<LoadSource> sourcesInAws(Service service) {
    if (!LoadTarget.problems(service).isEmpty()) {
      return List.of();
    }
    return LoadTarget.labelsOf(service).stream()
        .flatMap(it -> LoadTarget.of(service, it).stream())
        .map(LoadTarget::source)
        .filter(it -> it instanceof LoadSource.Queue || it instanceof LoadSource.Metric)
        .toList();
  }

  Stream<String> warnings(Spec spec) {
    Service service = spec.service();
    return Stream.concat(
        IneffectiveLabels.of(service, scaling(service)).stream()
            .map(it -> service.name() + ": " + it),
        pausedNodes(spec));
  }

  private ScalingLabels scaling(Service service) {
    return situation.merger().scaling().labelsOf(service);
  }

  /** Names the nodes on which a global service will keep another version. */
  Stream<String> pausedNodes(Spec spec) {
    return situation.live(spec).stream()
        .flatMap(
            live -> {
              List<Task> wanted = live.tasksOf(spec);
              return live.tasks().stream()
                  .filter(it -> it.isDesired() && !wanted.contains(it))
                  .flatMap(it -> live.pausedNodeOf(it).stream());
            })
        .map(
            it ->
                spec.name()
                    + ": its task on "
                    + Hostnames.of(situation.state().nodes()).shown(it.name())
                    + " keeps its version as long as that node is paused");
  }
}
