package dev.apiarist.cli.report;

import dev.apiarist.cli.access.Advice;
import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.ClusterOptions;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.MailSubscription;
import dev.apiarist.cli.access.StatsOption;
import dev.apiarist.cli.access.UncheckedCluster;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.json.Json;
import dev.apiarist.status.checklist.Point;
import dev.apiarist.status.checklist.Verdict;
import dev.apiarist.store.NodeNames;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Shows only the problems in the status of a cluster. */
@Command(
    name = "doctor",
    header = "List problems and how to fix them.",
    description = {
      "The command changes nothing. It exits with status 1 if it finds a problem.",
      "Without a cluster name or a running local cloud, the command uses the cluster or swarm of"
          + " your Docker context.",
      "See docs/runbook.md#what-the-doctor-finds."
    })
public final class DoctorCommand implements Callable<Integer> {
  @Mixin private ClusterOptions.OptionalName options = new ClusterOptions.OptionalName();
  @Mixin private StatsOption stats = new StatsOption();

  @Option(
      names = "--production",
      description =
          "Check the checklist for production instead (docs/production.md#checklist). The exit status is 1 if a point fails.")
  private boolean production;

  @Option(
      names = "--accept",
      paramLabel = "POINT",
      split = ",",
      hideParamSyntax = true,
      converter = PointId.class,
      description =
          "With `--production`: let this point pass everywhere, such as `--accept mail`. Can be repeated.")
  private List<Point> accepted = new ArrayList<>();

  @Option(
      names = "--json",
      description =
          "Print `summary`, `problems` and `unchecked` of the status (docs/api.md#the-status). With `--production`, print the format of `GET /v1/checklist`, with `mail` and `logs`.")
  private boolean json;

  static final class PointId implements ITypeConverter<Point> {
    @Override
    public Point convert(String id) {
      return Point.read(id)
          .orElseThrow(
              () ->
                  new TypeConversionException(
                      id + " is not one of " + Stream.of(Point.values()).map(Point::id).toList()));
    }
  }

  @Override
  public Integer call() {
    if (!production && !accepted.isEmpty()) {
      throw new CommandException("--accept needs --production");
    }
    return production ? showChecklist() : showProblems();
  }

  private int showChecklist() {
    Cluster cluster = options.swarm(stats);
    ProductionReport report = ProductionReport.of(cluster);
    accepted.forEach(report::accept);
    Optional<UncheckedCluster> unchecked = cluster.unchecked();
    if (json) {
      Map<String, @Nullable Object> answer = report.write();
      unchecked.ifPresent(it -> answer.put("unchecked", it.text()));
      System.out.println(Json.write(answer));
    } else {
      Advice.out().print(new ProductionText(report).text());
      unchecked.ifPresent(it -> Advice.out().println(it.text()));
    }
    boolean functionsFail = unchecked.filter(UncheckedCluster::isProblem).isPresent();
    return report.points(Verdict.FAILED).isEmpty() && !functionsFail ? 0 : 1;
  }

  private int showProblems() {
    Cluster cluster = stats.applyTo(options.swarm(stats));
    return json ? showJson(cluster.reports().status()) : showText(cluster);
  }

  private static int showJson(Map<String, @Nullable Object> status) {
    Map<String, @Nullable Object> shown = new LinkedHashMap<>(status);
    shown.keySet().retainAll(Set.of("summary", "problems", "unchecked"));
    System.out.println(Json.write(shown));
    return Json.listAt(status, "problems").isEmpty() ? 0 : 1;
  }

  private static int showText(Cluster cluster) {
    Map<String, @Nullable Object> reports = cluster.reports().read();
    Map<String, @Nullable Object> status = Json.objectAt(reports, "status");
    NodeNames names = StatusText.names(status);
    String problems = StatusText.problems(status, names);
    String lastLine = cluster.unchecked().map(UncheckedCluster::text).orElse("no problems found");
    Advice.out()
        .print(
            StatusText.summary(status, names)
                + StatusNotes.incompleteServices(status)
                + StatusNotes.fallbackGroups(status)
                + StatusNotes.urgent(status, names)
                + StatusNotes.missingReserves(status, names)
                + StatusNotes.ignoredAlertLabels(status)
                + StatusNotes.spotOnly(status)
                + StatusNotes.unspread(status)
                + StatusNotes.idleConnections(status)
                + StatusNotes.staysAwake(status)
                + KeptDiskText.note(status)
                + StatusText.unreserved(reports)
                + (isOnAws(cluster) ? new MailSubscription(cluster).note() : "")
                + UpgradeNote.of(status)
                + oldImages(cluster, status, names)
                + AdviceText.brief(Json.at(reports, "plan", "plan", "advice"))
                + (problems.isEmpty() ? lastLine + "\n" : problems));
    return problems.isEmpty() ? 0 : 1;
  }

  private static boolean isOnAws(Cluster cluster) {
    return !cluster.isLocal() && !cluster.name().isEmpty();
  }

  /** Only a cluster on AWS has machine images. */
  private static String oldImages(
      Cluster cluster, Map<String, @Nullable Object> status, NodeNames names) {
    Map<String, String> hostnames = new HashMap<>();
    Json.listAt(status, "nodes")
        .forEach(
            node ->
                hostnames.put(
                    Json.textAt(node, "", "instance"),
                    Excerpt.printable(names.of(Json.textAt(node, "", "node")))));
    return !isOnAws(cluster) || hostnames.isEmpty()
        ? ""
        : OldImages.of(cluster).notes(cluster.name(), hostnames, Instant.now());
  }
}
