package dev.apiarist.cli.stack.plan;

import dev.apiarist.cli.stack.engine.DeclaredMount;
import dev.apiarist.cli.stack.engine.Image;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cli.stack.files.WantedService;
import dev.apiarist.cli.stack.watch.Failure;
import dev.apiarist.cluster.Disposable;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.TaskTemplate.Mount;
import dev.apiarist.cluster.Workload;
import dev.apiarist.data.NodeData;
import dev.apiarist.request.ScalingPolicy.ServiceDefaults;
import dev.apiarist.snapshot.MountReader;
import dev.apiarist.status.BlockVolumeFault;
import dev.apiarist.status.checklist.DataTrap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Refuses the new and changed services of a deployment that would lose or damage files. A rollback
 * is not checked. {@link LocalVolumes} checks the nodes on which a service may start.
 */
public final class DataChecks {
  /** Begins a further line of one refusal. */
  static final String NEXT_LINE = "\n    ";

  private final Situation situation;
  private final Map<String, Spec> stack = new TreeMap<>();
  private final List<LiveService> pruned = new ArrayList<>();

  /** The services that keep running although the file lacks them. */
  private final List<LiveService> leftOver = new ArrayList<>();

  private final List<WantedService> changed = new ArrayList<>();

  /** The services that get new tasks: the changed ones, and those that start from 0 replicas. */
  private final List<Service> starting = new ArrayList<>();

  /** The otherwise unchanged services that get a second replica. */
  private final List<Service> multiplied = new ArrayList<>();

  DataChecks(Situation situation, List<Step> steps) {
    this.situation = situation;
    situation.state().services().forEach((name, live) -> stack.put(name, live.spec()));
    for (Step step : steps) {
      if (step instanceof Step.Write write) {
        stack.put(write.subject(), situation.complete(write.spec()));
        if (isChanged(write.spec()) || startsAgain(write.spec())) {
          starting.add(situation.complete(write.spec()).service());
        }
        if (isChanged(write.spec())) {
          changed.add(new WantedService(situation.complete(write.spec()), write.login(), Set.of()));
        } else if (getsSecondReplica(write.spec())) {
          multiplied.add(situation.complete(write.spec()).service());
        }
      } else if (step instanceof Step.Remove) {
        stack.remove(step.subject());
        situation.state().find(step.subject()).ifPresent(pruned::add);
      }
    }
    Set<String> planned =
        steps.stream()
            .filter(it -> !(it instanceof Step.Skip))
            .map(Step::subject)
            .collect(Collectors.toSet());
    situation.state().services().values().stream()
        .filter(it -> !planned.contains(it.name()))
        .forEach(leftOver::add);
    pruned.removeIf(it -> Workload.isMigration(it.service()));
  }

  /** Returns the refusals of new services that need neither their images nor their secrets. */
  public static List<Failure> ofOutline(List<Spec> outline, StackState state) {
    List<Service> created =
        outline.stream()
            .map(Spec::service)
            .filter(it -> state.find(it.name()).isEmpty() && !Workload.isMigration(it))
            .toList();
    Set<String> names = created.stream().map(Service::name).collect(Collectors.toSet());
    DataTraps traps = new DataTraps(state, ServiceDefaults.STANDARD, outline, names);
    return created.stream()
        .flatMap(next -> traps.refusals(next).stream().map(it -> new Failure(next.name(), it)))
        .toList();
  }

  private boolean getsSecondReplica(Spec spec) {
    return situation.complete(spec).service().replicas().orElse(0) > 1
        && situation.live(spec).filter(it -> it.replicasWhenAwake().orElse(0) <= 1).isPresent();
  }

  /** A migration is new in each deployment, also when its file is unchanged. */
  private boolean isChanged(Spec spec) {
    return !Workload.isMigration(spec.service()) && situation.changes(spec);
  }

  private boolean startsAgain(Spec spec) {
    return situation.complete(spec).service().replicas().orElse(0) > 0
        && situation.live(spec).filter(it -> it.service().replicas().orElse(1) == 0).isPresent();
  }

  void run(ImageVolumes images, KeptData kept, Consumer<Failure> refused, Consumer<String> warned) {
    Set<String> names = changed.stream().map(WantedService::name).collect(Collectors.toSet());
    AbandonedData abandoned = new AbandonedData(situation, stack.values());
    DataTraps traps =
        new DataTraps(situation.state(), situation.merger().scaling(), stack.values(), names);
    // A job's files are not meant to outlive it.
    List<WantedService> servers =
        changed.stream().filter(it -> !it.spec().service().runsToCompletion()).toList();
    Map<Image, Set<String>> volumes = images.of(servers);
    for (WantedService service : changed) {
      Spec next = service.spec();
      List<String> reasons = new ArrayList<>();
      situation
          .live(next)
          .ifPresentOrElse(
              live -> reasons.addAll(abandoned.find(live, next)),
              () -> {
                pruned.forEach(old -> reasons.addAll(abandoned.findAfterRename(old, next)));
                reasons.addAll(abandoned.findAfterRemoval(next.service()));
                leftOver.forEach(
                    old -> secondWriter(old.service(), next.service()).ifPresent(reasons::add));
              });
      if (servers.contains(service)) {
        lostFiles(next, volumes.getOrDefault(next.image(), Set.of())).ifPresent(reasons::add);
      }
      reasons.addAll(traps.refusals(next.service()));
      reasons.forEach(it -> refused.accept(new Failure(next.name(), it)));
      BlockVolumeFault.of(next.service())
          .forEach(it -> warned.accept(next.name() + ": " + it.text()));
    }
    for (Service next : multiplied) {
      traps.refusals(next).forEach(it -> refused.accept(new Failure(next.name(), it)));
    }
    kept.check(starting, refused, warned);
    String unread =
        servers.stream()
            .map(it -> it.spec().image())
            .filter(it -> !volumes.containsKey(it))
            .map(Image::brief)
            .distinct()
            .collect(Collectors.joining(", "));
    if (!unread.isEmpty()) {
      warned.accept(
          "cannot read %s. If an image has a VOLUME that nothing mounts, each new task loses its files"
              .formatted(unread));
    }
  }

  /** Finds a service that was renamed without {@code --prune}, so that it would run twice. */
  private static Optional<String> secondWriter(Service old, Service next) {
    if (old.runsToCompletion()
        || next.runsToCompletion()
        || old.replicas().orElse(1) == 0
        || !NodeData.isWrittenBy(next)
        || !DataHomes.hasDataOf(old, next)
        || DataTrap.TWO_WRITERS.isAcceptedBy(next)) {
      return Optional.empty();
    }
    return Optional.of(
        "%s would keep writing to the same files, although the stack file lacks it. To replace it, add --prune. If both may write, add under deploy.labels: apiarist.accept: %s"
            .formatted(old.name(), DataTrap.TWO_WRITERS.id()));
  }

  /** Each task gets a new anonymous volume, and so does a VOLUME (moby/moby#33080). */
  private Optional<String> lostFiles(Spec next, Set<String> volumesOfImage) {
    Set<String> paths = new TreeSet<>();
    next.service().anonymousData().forEach(it -> paths.add(Mount.plainPath(it)));
    volumesOfImage.stream()
        .filter(it -> next.mountAt(it).isEmpty())
        .forEach(it -> paths.add(Mount.plainPath(it)));
    paths.removeIf(it -> MountReader.isSystemPath(it) || Disposable.covers(next.service(), it));
    if (paths.isEmpty()) {
      return Optional.empty();
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        "each new task would lose the files in "
            + paths.stream()
                .map(
                    it ->
                        it
                            + (next.mountAt(it).isPresent()
                                ? " (an anonymous volume)"
                                : " (a VOLUME of its image)"))
                .collect(Collectors.joining(", ")));
    for (String path : paths) {
      Optional<DeclaredMount> inside =
          next.mounts().stream()
              .filter(it -> it.isBelow(path) && !it.source().isEmpty())
              .findFirst();
      if (inside.isPresent()) {
        lines.add(
            "It mounts only %s. If the image has moved its data folder, as PostgreSQL 18 has, first follow the image's steps for that upgrade"
                .formatted(inside.get().target()));
      }
      lines.add(
          "To keep them, add to its volumes: \"%1$s:%2$s\", and to the file's volumes: %1$s: {}"
              .formatted(volumeName(next, path), path));
    }
    if (situation.live(next).isPresent()) {
      lines.add("The new volume starts empty, so first save the files of the running task");
    }
    String present = next.service().labels().getOrDefault(Disposable.LABEL, "");
    lines.add(
        "If they are a cache, add under deploy.labels: %s: %s%s"
            .formatted(
                Disposable.LABEL,
                present.startsWith("/") ? present + "," : "",
                String.join(",", paths)));
    return Optional.of(String.join(NEXT_LINE, lines));
  }

  private String volumeName(Spec spec, String path) {
    return (spec.name().substring(situation.stack().length() + 1) + path).replaceAll("\\W+", "-");
  }
}
