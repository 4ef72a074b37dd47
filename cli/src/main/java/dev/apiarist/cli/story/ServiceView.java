package dev.apiarist.cli.story;

import static dev.apiarist.cli.story.Words.count;
import static dev.apiarist.cli.story.Words.join;
import static dev.apiarist.cli.story.Words.or;
import static dev.apiarist.cli.story.Words.prefixed;
import static dev.apiarist.cli.story.Words.when;
import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.joining;

import dev.apiarist.snapshot.MountReader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * A service.
 *
 * @param tally such as {@code 3 of 4}
 * @param runs the same as a sentence
 * @param failure why its tasks fail, if there is no status to tell
 * @param cpus what each task reserves, in billionths
 */
record ServiceView(
    String name,
    long running,
    boolean isIncomplete,
    boolean isFinished,
    String tally,
    String runs,
    String failure,
    long cpus,
    long memory,
    List<Curve> curves,
    List<Saying> says,
    List<Saying> facts) {

  /** Tasks that start now may have nothing to do with an older failure. */
  private static final Duration RECENT_FAILURE = Duration.ofMinutes(5);

  /** Returns the services: first those with too few tasks, and last those that have finished. */
  static List<ServiceView> read(Answers answers) {
    return answers.services.values().stream()
        .map(it -> read(answers, it))
        .sorted(
            comparing((ServiceView it) -> !it.isIncomplete)
                .thenComparing(ServiceView::isFinished)
                .thenComparing(ServiceView::name, String.CASE_INSENSITIVE_ORDER))
        .toList();
  }

  private static ServiceView read(Answers answers, Tree service) {
    String id = service.text("ID");
    Tree spec = service.at("Spec");
    String name = spec.text("Name");
    Tree status = answers.status.find("services", "service", name);
    List<Tree> tasks = answers.tasksOfService.getOrDefault(id, List.of());
    List<String> nodes =
        tasks.stream()
            .filter(it -> it.text("Status", "State").equals("running"))
            .map(it -> it.text("NodeID"))
            .toList();
    long running = answers.snapshot.has("tasks") ? nodes.size() : status.number("running");
    int starting = tasks.size() - nodes.size();
    Tree replicas = spec.at("Mode", "Replicated", "Replicas");
    boolean lacksTasks = running < replicas.number();
    Tree last =
        lacksTasks && !answers.status.has("problems") && !answers.isPending(name)
            ? lastEnded(answers, id)
            : Tree.NONE;
    boolean isFinished =
        status.is("finished") || (last.text("State").equals("complete") && starting == 0);
    String runs =
        running
            + (replicas.has()
                ? " of " + count(replicas.number(), "task")
                : running == 1 ? " task" : " tasks")
            + (running == 1 || replicas.number() == 1 ? " is running" : " are running");
    String nextRun = when(running == 0, answers.plain(status.text("nextRun")));
    String rests =
        isFinished
            ? "It has finished."
            : when(!nextRun.isEmpty(), "It sleeps until " + nextRun + ".");
    String where =
        when(!nodes.isEmpty(), " on " + count(nodes.stream().distinct().count(), "node"));
    String starts =
        when(
            starting > 0,
            " " + count(starting, "task") + (starting == 1 ? " is" : " are") + " starting.");
    Tree reserved = spec.at("TaskTemplate", "Resources", "Reservations");
    Tree use = answers.use.at("services", name);
    return new ServiceView(
        name,
        running,
        status.is("incomplete"),
        isFinished,
        isFinished
            ? "finished"
            : !nextRun.isEmpty()
                ? "sleeps"
                : running + when(lacksTasks, " of " + replicas.number()),
        or(rests, runs + "."),
        failure(last, starting > 0, answers.now),
        reserved.number("NanoCPUs"),
        reserved.number("MemoryBytes"),
        Curve.of(
            use.at("day"),
            new NodeView.Share(reserved.number("NanoCPUs"), Curve.UNKNOWN, 0),
            new NodeView.Share(reserved.number("MemoryBytes"), Curve.UNKNOWN, 0)),
        Saying.of(
            "",
            or(rests, runs + where + "." + starts + update(service)),
            count(status.number("desired"), "replica"),
            status.text("scaling")),
        Saying.of(
            "image",
                spec.text("TaskTemplate", "ContainerSpec", "Image").replaceFirst("@sha256:.*", ""),
            "constraints",
                list(spec.each("TaskTemplate", "Placement", "Constraints").map(Tree::text)),
            "each task", "reserves " + reservation(reserved),
            "mean use", when(answers.use.has() && running > 0, meanUse(use, running)),
            "ports", list(status.each("ports").map(ServiceView::port)),
            "volumes",
                list(
                    answers
                        .status
                        .each("volumes")
                        .filter(it -> it.text("service").equals(name))
                        .map(ServiceView::volume)),
            "local volumes",
                list(MountReader.localVolumes(spec.at("TaskTemplate").value()).stream().sorted())));
  }

  private static String update(Tree service) {
    return switch (service.text("UpdateStatus", "State")) {
      case "updating" -> " It is being updated.";
      case "paused" -> " Its update is paused.";
      case "rollback_started" -> " It is being rolled back.";
      case "rollback_paused" -> " Its rollback is paused.";
      default -> "";
    };
  }

  /** Returns the status of the service's task that ended last. */
  private static Tree lastEnded(Answers answers, String id) {
    return answers
        .snapshot
        .each("tasks")
        .filter(it -> it.text("ServiceID").equals(id))
        .map(it -> it.at("Status"))
        .filter(it -> List.of("complete", "failed", "rejected").contains(it.text("State")))
        .max(comparing(it -> it.time("Timestamp").orElse(Instant.EPOCH)))
        .orElse(Tree.NONE);
  }

  private static String failure(Tree last, boolean isStarting, Instant now) {
    boolean isOld = last.time("Timestamp").filter(now.minus(RECENT_FAILURE)::isBefore).isEmpty();
    long code = last.number("ContainerStatus", "ExitCode");
    // Snapshots leave out errors, which may contain secrets.
    return when(
        List.of("failed", "rejected").contains(last.text("State")) && !(isStarting && isOld),
        or(last.text("Err"), code == 0 ? "they do not start" : "exit code " + code));
  }

  private static String reservation(Tree reserved) {
    long cpus = reserved.number("NanoCPUs");
    long memory = reserved.number("MemoryBytes");
    return or(
        join(
            " and ",
            when(cpus > 0, Words.cpus(cpus) + (cpus == 1_000_000_000 ? " CPU" : " CPUs")),
            when(memory > 0, Words.gibibytes(memory))),
        "nothing");
  }

  private static String meanUse(Tree use, long running) {
    long tasks = use.number("tasks");
    return tasks == 0
        ? "unknown"
        : Words.cpusWithUnit(use.number("nanoCpus"))
            + " and "
            + Words.memory(use.number("memoryBytes"))
            + when(tasks < running, " (" + tasks + " of " + running + " tasks report)");
  }

  private static String port(Tree port) {
    return or(port.text("address"), port.text("port"))
        + when(port.has("problem"), " (" + port.text("problem") + ")");
  }

  private static String volume(Tree it) {
    return it.text("volume")
        + prefixed(" in ", it.text("zone"))
        + prefixed(" on ", it.text("node"));
  }

  private static String list(Stream<String> texts) {
    return texts.collect(joining(", "));
  }
}
