package dev.apiarist.cli.stack.plan;

import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.files.WantedService;
import dev.apiarist.cli.stack.plan.Step.Remove.Purpose;
import dev.apiarist.cli.stack.release.Release;
import dev.apiarist.cli.stack.watch.Failure;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.TaskTemplate.Mount;
import dev.apiarist.cluster.Workload.Kind;
import dev.apiarist.cluster.change.DataPin;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans the return to an earlier release. A fault skips only the services that it affects. */
public final class RollbackPlanner {
  private final Situation situation;
  private final Release target;
  private final RollbackScope scope;
  private final Registries registries;
  private final Set<String> storedIds;
  private final RollbackRisks risks;
  private final List<String> warnings = new ArrayList<>();
  private final Map<String, Failure> faults = new TreeMap<>();

  /** The changed servers that it skips. Unlike a service with a fault, each keeps its step. */
  private final List<Failure> skippedServers = new ArrayList<>();

  private boolean risksData;

  /**
   * @param storedIds those of the swarm's configs and secrets
   */
  public RollbackPlanner(
      Situation situation,
      Release target,
      RollbackScope scope,
      Registries registries,
      Set<String> storedIds) {
    this.situation = situation;
    this.target = target;
    this.scope = scope;
    this.registries = registries;
    this.storedIds = storedIds;
    risks = new RollbackRisks(situation, target);
  }

  public Plan plan() {
    List<Step> steps = new ArrayList<>();
    for (String name : names()) {
      step(name).filter(_ -> !faults.containsKey(name)).ifPresent(steps::add);
    }
    List<Step> ordered = order(steps);
    return new Plan(
        List.of(
            new Plan.Stage(
                "The services",
                ordered.stream().filter(it -> !isScheduled(it)).toList(),
                Plan.End.WATCHED),
            new Plan.Stage(
                "Scheduled jobs",
                ordered.stream().filter(RollbackPlanner::isScheduled).toList(),
                Plan.End.WRITTEN)),
        warnings,
        Stream.concat(faults.values().stream(), skippedServers.stream()).toList());
  }

  /** Whether a service could lack its files after the {@link #plan}. */
  public boolean risksData() {
    return risksData;
  }

  /** Nothing is removed for a write that is refused all the same. */
  private List<Step> order(List<Step> steps) {
    List<Failure> refused = new ArrayList<>();
    List<Step> ordered =
        new Ports(situation.allServices()).order(withRemovals(steps), refused::add);
    refused.forEach(this::fault);
    return refused.isEmpty()
        ? ordered
        : order(steps.stream().filter(it -> !faults.containsKey(it.subject())).toList());
  }

  private Set<String> names() {
    if (scope instanceof RollbackScope.Chosen(Set<String> names)) {
      return new TreeSet<>(names);
    }
    Set<String> names = new TreeSet<>(target.services().keySet());
    names.addAll(situation.state().services().keySet());
    return names;
  }

  private Optional<Step> step(String name) {
    Optional<Release.Entry> saved = target.find(name);
    Optional<LiveService> live = situation.state().find(name);
    if (saved.isEmpty()) {
      return skip(name, "stays, because it is new. To remove it: docker service rm " + name);
    }
    if (live.isEmpty()) {
      return recreate(saved.get())
          .or(() -> skip(name, "was removed. To restore it, deploy its stack file"));
    }
    if (scope instanceof RollbackScope.Deployed deployed && !deployed.reached().contains(name)) {
      return skip(name, "stays, because this deployment has not changed it")
          .filter(_ -> !situation.runs(live.get(), target) || situation.isBroken(live.get()))
          .or(() -> stoppedServer(live.get()));
    }
    return restore(saved.get(), live.get());
  }

  private Optional<Step> restore(Release.Entry saved, LiveService live) {
    boolean isSame = situation.runs(live, target);
    Optional<String> risk =
        risks.of(saved.spec(), live).filter(_ -> !(scope instanceof RollbackScope.Chosen));
    if (risk.isPresent()) {
      return isSame ? stoppedServer(live) : skipChanged(saved.spec(), live, risk.get());
    }
    warnOfLeftData(saved.spec(), live);
    Spec spec = withItsData(saved.spec(), live).withReplicas(replicas(saved.spec(), live));
    Spec noted = spec.image().equals(live.spec().image()) ? spec : spec.asRestored();
    Step step = stepTo(noted, saved, isSame && situation.works(live) ? "" : login(spec));
    if (step instanceof Step.Write write) {
      warnOfEmptyStart(situation.complete(write.spec()), live);
    }
    // Nothing in the plan gives it a node, so waiting would only end in the timeout.
    if (step instanceof Step.Keep && live.hasNoNode() && !live.service().isScheduled()) {
      faults.put(live.name(), new Failure(live.name(), "no node can run it"));
    }
    return Optional.of(step);
  }

  /** A server that keeps the rejected version fails the rollback. A job has only run once. */
  private Optional<Step> skipChanged(Spec saved, LiveService live, String risk) {
    String remedy = "To restore it: " + command(live.name());
    if (!risks.keepsServing(saved, live)) {
      return skip(live.name(), "stays, because " + risk + ". " + remedy);
    }
    skippedServers.add(new Failure(live.name(), "it keeps its newer version. " + remedy));
    return skip(live.name(), "stays, because " + risk);
  }

  /** A deployment is refused for this, but a rollback is urgent. */
  private void warnOfLeftData(Spec saved, LiveService live) {
    for (Mount mount : SideBySide.data(live.service())) {
      if (saved.service().mounts().stream().noneMatch(it -> it.source().equals(mount.source()))) {
        risksData = true;
        warnings.add(
            "%s: in that release, it does not mount %s. Copy the files that you need"
                .formatted(live.name(), mount.source()));
      }
    }
  }

  /** Several replicas have no pin, so only their constraints keep them with their data. */
  private void warnOfEmptyStart(Spec next, LiveService live) {
    boolean restarts = live.spec().changesTo(next).affectsContainers();
    if (situation.volumes().risk(next, live, restarts).isPresent()) {
      risksData = true;
      warnings.add(live.name() + ": a new task could start on a node without its local data");
    }
  }

  /** Names a service that has the target's version, but has exited although it may be a server. */
  private Optional<Step> stoppedServer(LiveService live) {
    if (!live.workload().mayBeFinishedJob()
        || live.service().isScheduled()
        || risks.kind(live.spec()) == Kind.JOB) {
      return Optional.empty();
    }
    return skip(
        live.name(),
        "has exited, and may be a job. If it is a server: docker service update --force "
            + live.name());
  }

  /** Recreates a server that the failed deployment has replaced, unless its data may be newer. */
  private Optional<Step> recreate(Release.Entry saved) {
    Optional<LiveService> removed =
        beforeDeployment(saved.spec().name()).filter(it -> !risks.runsAgain(saved.spec(), it));
    List<LiveService> sharers =
        created()
            .filter(it -> !Collections.disjoint(it.spec().storage(), saved.spec().storage()))
            .toList();
    if (removed.isEmpty()
        || !situation.runs(removed.get(), target)
        || !sharers.stream().allMatch(it -> RollbackRisks.cannotStart(it.tasks()))) {
      return Optional.empty();
    }
    Spec spec =
        withItsData(saved.spec(), sharers.isEmpty() ? removed.get() : sharers.getFirst())
            .withReplicas(removed.get().replicasWhenAwake().orElse(1));
    situation
        .volumes()
        .risk(spec, removed.get(), true)
        .ifPresent(it -> fault(new Failure(spec.name(), it)));
    return Optional.of(stepTo(spec, saved, login(spec)));
  }

  private Step stepTo(Spec spec, Release.Entry saved, String login) {
    spec.configsAndSecrets()
        .forEach(
            (id, name) -> {
              if (!storedIds.contains(id)) {
                fault(
                    new Failure(
                        spec.name(),
                        name + " no longer exists. Deploy the stack file of that release"));
              }
            });
    new SpecChecks(situation).pausedNodes(spec).forEach(warnings::add);
    if (spec.runsPlaceholder()) {
      warnings.add(
          spec.name() + ": in that release, it only runs a placeholder. Deploy its stack file");
    }
    return new ServicePlanner(situation, Optional.of(target), true, this::fault)
        .plan(new WantedService(spec, login, saved.dependsOn()));
  }

  /** Its present constraints keep a service on the node that has its local volume. */
  private Spec withItsData(Spec released, LiveService live) {
    // The data may have moved since the release saved its pin.
    Spec saved = released.withoutPin();
    Service service = live.service();
    boolean couldLeave =
        scope instanceof RollbackScope.Chosen
            || live.lastNodes().isEmpty()
            || situation.volumes().risk(situation.complete(saved), live, true).isPresent();
    if (!service.keepsFiles()
        || service.isGlobal()
        || !couldLeave
        || DataPin.usersConstraints(service).equals(saved.service().constraints())) {
      return saved;
    }
    warnings.add(
        saved.name() + ": it keeps its present constraints, to stay with its local volume");
    return saved.withConstraints(DataPin.usersConstraints(service));
  }

  /** Replicas stay, unless a release has changed them. */
  private int replicas(Spec saved, LiveService live) {
    OptionalInt own = saved.service().replicas();
    if (scope instanceof RollbackScope.Deployed deployed && deployed.wasSettled()) {
      return deployed
          .before()
          .find(live.name())
          .map(LiveService::replicasWhenAwake)
          .orElse(own)
          .orElse(1);
    }
    boolean isReleased =
        !(scope instanceof RollbackScope.Chosen)
            && situation.history().releases().stream()
                .filter(it -> it.hasSucceeded() || situation.runs(live, it))
                .filter(it -> it.number() > target.number() || !target.hasSucceeded())
                .flatMap(it -> it.find(live.name()).stream())
                .anyMatch(it -> !it.spec().service().replicas().equals(own));
    return (isReleased ? own : live.replicasWhenAwake()).orElse(1);
  }

  /** A service that works is not stopped for an image that its node may be unable to pull. */
  private String login(Spec spec) {
    String image = spec.image().brief();
    boolean isAtStake =
        situation
            .live(spec)
            .filter(it -> !it.spec().image().equals(spec.image()) && situation.works(it))
            .isPresent();
    switch (registries.access(spec.image())) {
      case Registries.Granted(String login) -> {
        return login;
      }
      case Registries.Unknown() ->
          warnings.add(
              "%s: %s is private. If its stored login has expired, add --with-registry-auth"
                  .formatted(spec.name(), image));
      case Registries.Denied(String reason)
          when isAtStake && !(scope instanceof RollbackScope.Chosen) ->
          fault(
              new Failure(
                  spec.name(),
                  "the registry does not give %s: %s. If its nodes have the image: %s"
                      .formatted(image, reason, command(spec.name()))));
      case Registries.Denied(String reason) ->
          warnings.add(
              "%s: only a node that has %s can run it: %s".formatted(spec.name(), image, reason));
    }
    return "";
  }

  /** Removes the failed deployment's new services that have what a restored one needs. */
  private List<Step> withRemovals(List<Step> steps) {
    List<String> inTheWay =
        created()
            .filter(
                it ->
                    steps.stream()
                        .anyMatch(
                            step ->
                                step instanceof Step.Write write
                                    && situation.takesOver(write.spec(), it)))
            .map(LiveService::name)
            .toList();
    return Stream.concat(
            inTheWay.stream()
                .map(
                    it ->
                        new Step.Remove(
                            it,
                            Kind.SERVER,
                            Purpose.UNDO,
                            "will be removed, because it has taken a port or a volume")),
            steps.stream().filter(it -> !inTheWay.contains(it.subject())))
        .toList();
  }

  private Stream<LiveService> created() {
    return situation.state().services().values().stream()
        .filter(
            it ->
                scope instanceof RollbackScope.Deployed deployed
                    && deployed.reached().contains(it.name()))
        .filter(it -> target.find(it.name()).isEmpty());
  }

  private Optional<LiveService> beforeDeployment(String name) {
    return scope instanceof RollbackScope.Deployed deployed && deployed.reached().contains(name)
        ? deployed.before().find(name)
        : Optional.empty();
  }

  private String command(String service) {
    return command(situation.stack(), target, List.of(service));
  }

  /** Returns the command that restores these services, or else all that are safe to restore. */
  public static String command(String stack, Release target, List<String> services) {
    return "./apiarist stack rollback --to %d %s%s"
        .formatted(
            target.number(),
            services.stream().map("--service %s "::formatted).collect(Collectors.joining()),
            stack);
  }

  private void fault(Failure cause) {
    faults.putIfAbsent(
        cause.subject(), new Failure(cause.subject(), "cannot be restored: " + cause.reason()));
  }

  private static Optional<Step> skip(String name, String why) {
    return Optional.of(new Step.Skip(name, why));
  }

  private static boolean isScheduled(Step step) {
    return step instanceof Step.Write write && write.spec().service().isScheduled();
  }
}
