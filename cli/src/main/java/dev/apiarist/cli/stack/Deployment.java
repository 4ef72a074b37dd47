package dev.apiarist.cli.stack;

import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.stack.SpecRecorder.Wanted;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Service.UpdateStatus;
import dev.apiarist.controller.job.CronLabel;
import dev.apiarist.json.Json;
import dev.apiarist.snapshot.SwarmReader;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One run of {@code stack deploy}: plan, write, wait, and then clean up or roll back. */
record Deployment(Engine engine, String stack, Terminal out, StackCommands.Deploy options) {
  void run(Consumer<String> onInterrupt) throws IOException {
    StackCommands.Waiting waiting = options.waiting;
    StackFiles files = new StackFiles(options.files);
    Object model = files.read();
    String swarm = Json.textAt(engine.get("/swarm"), "", "ID");
    AwsSecrets aws = new AwsSecrets(new AwsAccess(System.getenv()));
    Versions versions = new Versions(stack, model, kind -> engine.named(kind, stack), swarm, aws);
    SpecRecorder recorder = new SpecRecorder(engine, waiting.isDryRun, new ConcurrentHashMap<>());
    for (Versions.Version version : versions.missing) {
      out.line(version.name() + " is a new version");
      if (waiting.isDryRun) {
        recorder.imagine(version.kind(), version.name());
      } else {
        engine.post("/" + version.kind() + "/create", "", version.spec()).json();
      }
    }
    List<String> flags =
        List.of(
            "--resolve-image=" + options.resolveImage,
            "--with-registry-auth=" + options.sendsLogin,
            stack);
    Map<String, Wanted> wanted = recorder.record(files, versions.overrides, flags, out);

    wanted.values().forEach(it -> checkSchedule(Specs.read(it.spec())));
    Releases releases = new Releases(engine, stack);
    Rollout rollout = new Rollout(engine, stack, out, waiting);
    Map<String, Object> before = engine.named("services", stack);
    boolean isUnfinished = releases.isUnfinished();
    List<String> pruned =
        before.keySet().stream().filter(it -> options.prunes && !wanted.containsKey(it)).toList();
    pruned.forEach(it -> out.line(it + " is removed"));
    Map<String, Wanted> writes = new TreeMap<>(wanted);
    writes
        .entrySet()
        .removeIf(
            it ->
                !plan(it.getKey(), it.getValue(), before.get(it.getKey()), rollout, isUnfinished));
    if (waiting.isDryRun) {
      out.success("this was a dry run: nothing has changed");
      return;
    }
    Stream.concat(pruned.stream(), writes.keySet().stream()).forEach(rollout::awaitEndOfRun);
    // Docker's own command may have deployed what is running.
    boolean isPaused =
        before.values().stream()
            .anyMatch(it -> SwarmReader.readService(it).updateStatus() == UpdateStatus.PAUSED);
    if (!isUnfinished && (!isPaused || releases.all().isEmpty())) {
      releases.save();
    }
    releases.begin();
    try {
      onInterrupt.accept(
          "Only some services may be updated. Deploy again, or run ./apiarist stack rollback "
              + stack);
      // First, as Docker does: a renamed service may need the same port or volume.
      for (String name : pruned) {
        engine.send("DELETE", "/services/" + Json.at(rollout.awaitEndOfRun(name), "ID")).json();
      }
      writes.forEach((name, it) -> rollout.write(name, it.spec(), it.login()));
      if (options.detaches) {
        releases.finish();
        return;
      }
      onInterrupt.accept(
          "Swarm continues the update. Deploy again to wait for it, or run ./apiarist stack rollback "
              + stack);
      rollout.await();
    } catch (Rollout.Failure failure) {
      out.line(versions.redact(String.valueOf(failure.getMessage())));
      versions
          .redact(failure.log(engine))
          .lines()
          .forEach(it -> out.line("| " + Excerpt.printable(it)));
      onInterrupt.accept(
          "The release has failed. To roll it back: ./apiarist stack rollback " + stack);
      String result = rollBack(releases, wanted.keySet(), before);
      throw new CommandException(
          versions.redact("the release has failed: " + failure.getMessage()) + "\n  " + result,
          failure);
    }
    onInterrupt.accept("The release has succeeded. Deploy again to save it for a rollback");
    releases.save();
    releases.finish();
    releases.removeUnused(out);
    out.success(stack + " is deployed");
  }

  /** Such a service would run now, or never. */
  private static void checkSchedule(Service service) {
    Optional<String> problem =
        Rollout.hasRun(service) ? Optional.of(CronLabel.FORM) : CronLabel.problem(service);
    if (problem.isPresent()) {
      throw new CommandException(service.name() + ": its label apiarist.cron " + problem.get());
    }
  }

  /** Says what happens to a service, and returns whether it needs a write. */
  private boolean plan(
      String name, Wanted wanted, @Nullable Object live, Rollout rollout, boolean isUnfinished) {
    if (live == null) {
      out.line(name + " is created");
      return true;
    }
    Set<String> changes = Specs.changes(Specs.next(wanted.spec(), live), Json.at(live, "Spec"));
    if (!changes.isEmpty()) {
      boolean restarts =
          changes.stream()
              .anyMatch(it -> it.matches("TaskTemplate.(?!Placement).*|EndpointSpec.*"));
      out.line(name + (restarts ? " restarts: " : " changes: ") + describe(changes));
      return true;
    }
    Service service = SwarmReader.readService(live);
    Progress progress = rollout.progress(live);
    if (progress.state() == Progress.State.FAILED) {
      out.line(name + " is unchanged, and is tried again: " + Excerpt.printable(progress.text()));
      return true;
    }
    out.line(name + " is unchanged: " + Excerpt.printable(progress.text()));
    if (isUnfinished || service.isUpdating()) {
      rollout.watch(name, live);
    }
    return !wanted.login().isEmpty() && mayRenewLogin(service, live);
  }

  /**
   * An update without a change runs a job again, and makes a surge look like the user's number. A
   * new login restarts the tasks that have older constraints.
   */
  private boolean mayRenewLogin(Service service, Object live) {
    Object template = Json.at(live, "Spec", "TaskTemplate");
    return !service.isJob()
        && !service.hasSurge()
        && !service.isUpdating()
        && !Rollout.hasRun(service)
        && engine.tasks(live).stream()
            .filter(it -> Json.textAt(it, "", "DesiredState").matches("ready|running"))
            .allMatch(it -> Specs.changes(Json.at(it, "Spec"), template).isEmpty());
  }

  private String rollBack(Releases releases, Set<String> names, Map<String, Object> before) {
    List<Releases.Release> all = releases.all();
    if (all.isEmpty()) {
      return "There is no earlier release, so its services stay. To remove them: docker stack rm "
          + stack;
    } else if (options.keepsFailure) {
      return "To roll it back: ./apiarist stack rollback " + stack;
    }
    try {
      Map<String, Object> services = engine.named("services", stack);
      services.putAll(before);
      services.keySet().retainAll(names);
      if (new Restoration(engine, stack, out, options.waiting)
          .restore(all.getFirst(), services, false)) {
        releases.finish();
        return "It is rolled back";
      }
      return "It is rolled back, except for the services that are named above";
    } catch (CommandException failed) {
      return "The rollback has not succeeded either: " + failed.getMessage();
    }
  }

  /** Shortens the paths of changed fields to names such as {@code Image} and {@code Secrets}. */
  static String describe(Set<String> changes) {
    return changes.stream()
        .map(
            it ->
                it.replaceFirst(
                    "^(Mode.Replicated.|TaskTemplate.(ContainerSpec.)?)?(\\w+).*", "$3"))
        .distinct()
        .collect(Collectors.joining(", "));
  }
}
