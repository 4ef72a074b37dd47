package dev.apiarist.cli.stack.plan;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.files.WantedService;
import dev.apiarist.cli.stack.files.WantedStack;
import dev.apiarist.cli.stack.plan.Plan.End;
import dev.apiarist.cli.stack.plan.Step.Remove.Purpose;
import dev.apiarist.cli.stack.watch.Failure;
import dev.apiarist.cli.stack.watch.TaskTexts;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Workload;
import dev.apiarist.cluster.Workload.Kind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Plans a deployment: the migrations, a check of the new version, the services, and the rest. */
public final class DeploymentPlanner {
  /**
   * What the user has asked for.
   *
   * @param resolvesImages whether Docker has asked the registries for digests
   * @param check the command that must succeed after the watch
   * @param page must work before the command runs
   */
  public record Options(
      boolean resolvesImages,
      boolean prunes,
      boolean detaches,
      Optional<String> check,
      Optional<Page> page) {}

  private final Situation situation;
  private final Options options;
  private final ClusterQuestions cluster;
  private final Ports ports;
  private final Map<String, WantedService> unplanned = new TreeMap<>();
  private final List<LiveService> pruned = new ArrayList<>();
  private final List<Plan.Stage> stages = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private final List<Failure> refusals = new ArrayList<>();

  private DeploymentPlanner(Situation situation, Options options, ClusterQuestions cluster) {
    this.situation = situation;
    this.cluster = cluster;
    this.options = options;
    ports = new Ports(situation.allServices());
  }

  /**
   * Returns the plan.
   *
   * @throws CommandException with all faults that can be known beforehand
   */
  public static Plan plan(
      WantedStack wanted,
      Situation situation,
      Options options,
      ImageVolumes images,
      ClusterQuestions cluster) {
    return new DeploymentPlanner(situation, options, cluster)
        .plan(wanted, images, new KeptData(situation, cluster::keptDisks));
  }

  private Plan plan(WantedStack wanted, ImageVolumes images, KeptData kept) {
    Digests digests = new Digests(situation, refusals::add);
    wanted.services().values().stream()
        .map(it -> Digests.likeItsServers(it, wanted))
        .forEach(it -> accept(options.resolvesImages() ? digests.restore(it) : it));
    for (Failure doubt : wanted.doubts()) {
      Optional.ofNullable(unplanned.get(doubt.subject()))
          .ifPresent(it -> refuseIfChanged(it, doubt.reason()));
    }
    planEarlierServices();
    List<Spec> all = unplanned.values().stream().map(WantedService::spec).toList();
    List<Spec> changed = all.stream().filter(situation::changes).toList();
    checkRoutes(all, changed);
    refusals.addAll(SpecChecks.unreadableLoad(changed, cluster));
    MigrationOrder.of(unplanned, refusals::add).forEach(this::planEarlyStage);
    Optional<PageSteps> page =
        options.page().map(it -> new PageSteps(situation, it, new TreeMap<>(unplanned)));
    page.ifPresent(this::planVersionCheck);
    List<Step> services =
        steps(unplanned.values().stream().filter(it -> !isWrittenLast(it)).toList());
    page.flatMap(PageSteps::earlyProbe).ifPresent(services::add);
    addStage("The services", services, options.detaches() ? End.WRITTEN : End.WATCHED);
    options.page().ifPresent(it -> addStage("The site", List.of(new Step.Probe(it)), End.WATCHED));
    options
        .check()
        .ifPresent(it -> addStage("Your check", List.of(new Step.Check(it)), End.WATCHED));
    addStage("Scheduled jobs", steps(List.copyOf(unplanned.values())), End.WRITTEN);
    addStage(
        "Pruning",
        pruned.stream()
            .<Step>map(
                it ->
                    new Step.Remove(
                        it.name(),
                        situation.kindOf(it.spec()),
                        Purpose.PRUNE,
                        "will be removed at the end"))
            .toList(),
        End.WRITTEN);
    new DataChecks(situation, stages.stream().flatMap(it -> it.steps().stream()).toList())
        .run(images, kept, refusals::add, warnings::add);
    if (!refusals.isEmpty()) {
      throw Failure.refusal(refusals);
    }
    return new Plan(stages, warnings.stream().distinct().toList(), digests.kept());
  }

  private void accept(WantedService wanted) {
    refuse(wanted, SpecChecks.refusalOfLabels(wanted.spec()));
    refuse(wanted, situation.history().observedKind(wanted.spec()).map(TaskTexts::needsKindLabel));
    new SpecChecks(situation).warnings(wanted.spec()).forEach(warnings::add);
    warnings.addAll(Routes.ignoredLabels(wanted.spec()));
    situation
        .live(wanted.spec())
        .flatMap(live -> situation.merger().describeLostReplicas(wanted.spec(), live))
        .ifPresent(it -> warnings.add(wanted.name() + ": " + it));
    WantedService next = new InheritedJobs(situation, warnings::add).keepSecrets(wanted);
    for (String mistake : new SpecChecks(situation).mistakes(next.spec().service())) {
      refuseIfChanged(next, mistake);
    }
    unplanned.put(next.name(), next);
  }

  /** An unchanged service gets only a warning, so that an urgent fix of another one deploys. */
  private void refuseIfChanged(WantedService wanted, String reason) {
    Failure failure = new Failure(wanted.name(), reason);
    if (situation.changes(wanted.spec())) {
      refusals.add(failure);
    } else {
      warnings.add(failure.text());
    }
  }

  private void checkRoutes(List<Spec> all, List<Spec> changed) {
    Set<String> removed = pruned.stream().map(LiveService::name).collect(Collectors.toSet());
    Instant now = situation.state().now();
    refusals.addAll(Routes.obstacles(changed, removed, situation.allServices(), now));
    List<Service> after = Routes.after(changed, removed, situation.allServices(), now);
    refusals.addAll(Routes.exposedPasswords(changed, after, cluster::hasCertificate));
    refusals.addAll(RouterReach.obstacles(changed, situation.allServices()));
    Routes.refused(all, removed, situation.allServices(), now)
        .forEach(it -> warnings.add("Apiarist refuses the route of " + it.text()));
  }

  /** A migration that a killed command has left must end before its database changes. */
  private void planEarlierServices() {
    List<Step> migrations = new ArrayList<>();
    for (LiveService live : List.copyOf(situation.state().services().values())) {
      WantedService wanted = unplanned.get(live.name());
      if (wanted == null ? Workload.isMigration(live.service()) : wanted.isMigration()) {
        migrations.add(
            new Step.Remove(
                live.name(),
                Kind.JOB,
                Purpose.MAKE_WAY,
                "is left from an earlier deployment, and will be removed when it has ended"));
      } else if (wanted == null && options.prunes()) {
        pruned.add(live);
      }
    }
    addStage("Earlier migrations", migrations, End.WRITTEN);
  }

  private void planEarlyStage(List<WantedService> services) {
    List<Step> steps = steps(services);
    addStage(
        services.getFirst().isMigration() ? "Migrations" : "What the migrations need",
        steps,
        End.WATCHED);
    for (Step step : steps) {
      if (step instanceof Step.Write write
          && write.expected().kind() != Kind.JOB
          && !write.spec().service().hasHealthCheck()) {
        warnings.add(
            "%s: its stack file has no health check, so the migration starts when it has run for %d s"
                .formatted(step.subject(), situation.watch().toSeconds()));
      }
    }
  }

  private void planVersionCheck(PageSteps page) {
    addStage("What the new version needs", steps(page.neededFirst()), End.SERVING);
    addStage("The new version", page.versionCheck().stream().toList(), End.WRITTEN);
  }

  /** So the run of a scheduled job holds no other service back, and it keeps no failed release. */
  private boolean isWrittenLast(WantedService wanted) {
    return wanted.spec().service().isScheduled()
        && situation.live(wanted.spec()).map(it -> it.service().isScheduled()).orElse(true);
  }

  private List<Step> steps(List<WantedService> services) {
    ServicePlanner planner =
        new ServicePlanner(situation, situation.history().lastSuccess(), false, refusals::add);
    List<Step> steps = new ArrayList<>();
    for (LiveService old : List.copyOf(pruned)) {
      replacement(old, services).ifPresent(steps::add);
    }
    for (WantedService service : services) {
      unplanned.remove(service.name());
      steps.add(planner.plan(service));
    }
    return steps;
  }

  /**
   * Removes a pruned service early if another one takes its port or volume. That may be the same
   * service with a new name.
   */
  private Optional<Step> replacement(LiveService old, List<WantedService> services) {
    List<WantedService> successors =
        services.stream().filter(it -> situation.takesOver(it.spec(), old)).toList();
    successors.forEach(
        it -> refuse(it, situation.volumes().risk(situation.complete(it.spec()), old, true)));
    // The end of a scheduled run could keep the others waiting.
    if (old.service().isScheduled()
        || successors.stream().allMatch(it -> it.isMigration() || isWrittenLast(it))) {
      return Optional.empty();
    }
    pruned.remove(old);
    return Optional.of(
        new Step.Remove(
            old.name(),
            situation.kindOf(old.spec()),
            Purpose.MAKE_WAY,
            "will be removed first, because "
                + successors.getFirst().name()
                + " takes its port or volume"));
  }

  private void addStage(String title, List<Step> steps, End end) {
    stages.add(new Plan.Stage(title, ports.order(steps, refusals::add), end));
  }

  private void refuse(WantedService wanted, Optional<String> reason) {
    reason.ifPresent(it -> refusals.add(new Failure(wanted.name(), it)));
  }
}
