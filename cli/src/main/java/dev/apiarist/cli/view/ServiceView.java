package dev.apiarist.cli.view;

import static dev.apiarist.cli.view.Format.count;
import static dev.apiarist.cli.view.Format.join;
import static dev.apiarist.cli.view.Format.or;
import static dev.apiarist.cli.view.Format.prefixed;
import static dev.apiarist.cli.view.Format.when;
import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import dev.apiarist.autoscaling.plan.ResourceText;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.dns.TasksDomain;
import dev.apiarist.cluster.load.ScalingLabels;
import dev.apiarist.cluster.load.UseTarget;
import dev.apiarist.json.Json;
import dev.apiarist.snapshot.MountReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A service.
 *
 * @param tally such as {@code 3 of 4}
 * @param runs the same as a sentence
 * @param errors its share of failed requests, if that is high
 * @param cpus what each task reserves, in billionths
 */
record ServiceView(
    String name,
    long running,
    boolean isIncomplete,
    boolean isFinished,
    String tally,
    String runs,
    String errors,
    long cpus,
    long memory,
    List<Curve> curves,
    List<Note> says,
    List<Note> facts) {
  private static final String UNREACHABLE =
      "the bundled router shares no network with it: add it to the network proxy";
  private static final String AMBIGUOUS =
      "a stack's service has the same name: " + TasksDomain.REMEDY;

  /** The desired replicas of a global service or a job. */
  private static final int UNCOUNTED = -1;

  /** Returns the services: first those with too few tasks, and last those that have finished. */
  static List<ServiceView> read(Reports reports) {
    Map<ServiceId, List<Task>> tasks = reports.tasks().collect(groupingBy(Task::service));
    Map<String, Service> services = new HashMap<>();
    reports.services.values().forEach(it -> services.put(it.name(), it));
    Stream<String> names =
        reports.snapshot.isPresent()
            ? services.keySet().stream()
            : reports.status.each("services").map(it -> it.text("service"));
    return names
        .map(name -> read(reports, name, Optional.ofNullable(services.get(name)), tasks))
        .sorted(
            comparing((ServiceView it) -> !it.isIncomplete)
                .thenComparing(ServiceView::isFinished)
                .thenComparing(ServiceView::name, String.CASE_INSENSITIVE_ORDER))
        .toList();
  }

  /** Without a snapshot, only the status knows the service. */
  private static ServiceView read(
      Reports reports, String name, Optional<Service> service, Map<ServiceId, List<Task>> all) {
    JsonValue status = reports.statusOfService(name);
    List<Task> history = service.map(it -> all.get(it.id())).orElse(List.of());
    List<Task> active =
        history.stream().filter(it -> it.holdsResources() && it.isActive()).toList();
    List<Task> started = active.stream().filter(it -> it.state() == Task.State.RUNNING).toList();
    long nodes = started.stream().map(Task::node).distinct().count();
    long running = service.isPresent() ? started.size() : status.number("running");
    long desired =
        service.isPresent()
            ? service.get().replicas().orElse(UNCOUNTED)
            : Json.longAt(status.value(), UNCOUNTED, "desired");
    int starting = active.size() - started.size();
    boolean isFinished = status.is("finished");
    String tally = running + when(running < desired, " of " + desired);
    String rests = when(running == 0 && desired == 0, "It is scaled to 0.");
    if (isFinished) {
      tally = "finished";
      rests = "It has finished.";
    } else if (status.is("asleep")) {
      tally = "asleep";
      rests = "It is asleep.";
    } else if (RunTexts.isWaiting(status.value())) {
      tally = "waiting";
      rests = "Its run is waiting for a node.";
    } else if (running == 0 && status.has("nextRun") && !(status.has("lastRun") && desired > 0)) {
      tally = "idle";
      rests = "It is idle until " + reports.plain(status.text("nextRun")) + ".";
    }
    String starts = when(starting > 0, " " + tasksAre(starting) + " starting.");
    Resources reserved =
        service.map(it -> it.currentRevision().template().reservation()).orElse(Resources.NONE);
    JsonValue use = reports.use.at("services", name);
    JsonValue inspected =
        reports.inspect("services", service.map(it -> it.id().value()).orElse(""));
    Set<String> local = MountReader.localVolumes(inspected.at("Spec", "TaskTemplate").value());
    Stream<JsonValue> volumes =
        reports.status.each("volumes").filter(it -> it.text("service").equals(name));
    return new ServiceView(
        name,
        running,
        status.is("incomplete"),
        isFinished,
        tally,
        or(rests, runs(running, desired, 0)),
        errors(status.at("requests")),
        reserved.nanoCpus(),
        reserved.memoryBytes(),
        Curve.of(
            use.at("day"),
            new NodeView.Share(reserved.nanoCpus(), Curve.UNKNOWN, 0),
            new NodeView.Share(reserved.memoryBytes(), Curve.UNKNOWN, 0)),
        Note.of(
            "",
            or(rests, runs(running, desired, nodes) + starts),
            count(status.number("desired"), "replica"),
            reports.shorten(status.text("scaling"))),
        Note.of(
            "image", service.map(Service::image).orElse("").replaceFirst("@sha256:.*", ""),
            "requests", status.text("requests", "text"),
            "routes", when(isListed(name, reports.status, "unreachableRoutes"), UNREACHABLE),
            "DNS", when(isListed(name, reports.status, "ambiguousNames"), AMBIGUOUS),
            "schedule", service.flatMap(ServiceView::schedule).orElse(""),
            "last run", reports.plain(RunTexts.describe(status.at("lastRun"))),
            "run before", reports.plain(RunTexts.describe(status.at("previousRun"))),
            "next run", reports.plain(status.text("nextRun")),
            "constraints", list(service.stream().flatMap(it -> it.constraints().stream())),
            "each task", when(service.isPresent(), "reserves " + reservation(reserved)),
            "CPU target", service.flatMap(ServiceView::cpuTarget).orElse(""),
            "mean use", when(reports.use.has() && running > 0, meanUse(use, running)),
            "ports", list(status.each("ports").map(ServiceView::port)),
            "volumes", list(volumes.map(ServiceView::volume)),
            "local volumes", list(local.stream().sorted())));
  }

  private static boolean isListed(String service, JsonValue status, String key) {
    return Json.textsAt(status.value(), key).contains(service);
  }

  private static String runs(long running, long desired, long nodes) {
    String where = " running" + when(nodes > 0, " on " + count(nodes, "node"));
    if (running > desired) {
      String surplus =
          when(desired != UNCOUNTED, ", " + (running - desired) + " more than desired");
      return tasksAre(running) + where + surplus + ".";
    }
    String are = running == 1 || desired == 1 ? " is" : " are";
    return running + " of " + count(desired, "task") + are + where + ".";
  }

  private static String tasksAre(long tasks) {
    return count(tasks, "task") + (tasks == 1 ? " is" : " are");
  }

  private static Optional<String> schedule(Service service) {
    return service.label("cron").filter(_ -> service.isScheduled());
  }

  private static String errors(JsonValue requests) {
    return requests.is("high") && requests.at("errorPercent").value() instanceof Number percent
        ? Math.round(percent.doubleValue()) + "% 5xx"
        : "";
  }

  private static String reservation(Resources it) {
    String cpus = when(it.nanoCpus() > 0, ResourceText.cpusWithUnit(Format.cpus(it.nanoCpus())));
    String memory = when(it.memoryBytes() > 0, Format.gibibytes(it.memoryBytes()));
    return or(join(" and ", cpus, memory), "nothing");
  }

  private static Optional<String> cpuTarget(Service service) {
    return ScalingLabels.of(service, Optional.empty(), Optional.empty()).useTargets().stream()
        .filter(it -> it.resource() == UseTarget.Resource.CPU)
        .map(it -> ResourceText.cpusWithUnit(it.perTask().toPlainString()) + " for each task")
        .findFirst();
  }

  private static String meanUse(JsonValue use, long running) {
    long tasks = use.number("tasks");
    return tasks == 0
        ? "unknown"
        : Format.cpusWithUnit(use.number("nanoCpus"))
            + " and "
            + Format.memory(use.number("memoryBytes"))
            + when(tasks < running, " (" + tasks + " of " + running + " tasks report)");
  }

  private static String port(JsonValue port) {
    return or(port.text("address"), port.text("port"))
        + when(port.has("problem"), " (" + port.text("problem") + ")");
  }

  private static String volume(JsonValue it) {
    return it.text("volume")
        + prefixed(" in ", it.text("zone"))
        + prefixed(" on ", it.text("node"))
        + when(it.has("usedPercent"), " (" + it.number("usedPercent") + "% full)");
  }

  private static String list(Stream<String> texts) {
    return texts.collect(joining(", "));
  }
}
