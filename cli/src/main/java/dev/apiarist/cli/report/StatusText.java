package dev.apiarist.cli.report;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import dev.apiarist.autoscaling.plan.ResourceText;
import dev.apiarist.cli.view.Overview;
import dev.apiarist.cli.view.RunTexts;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.Version;
import dev.apiarist.json.Json;
import dev.apiarist.store.NodeNames;
import dev.apiarist.store.Remedies;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The parts of a cluster's status, as text for a terminal. */
public final class StatusText {

  private StatusText() {}

  /**
   * The whole status.
   *
   * @param machine the heading of the last column in the table of nodes
   * @param machineOf returns the value of that column for an instance ID
   * @param urlOf returns what to open for a public address such as {@code shop.example.com:80}
   */
  public static String of(
      Map<String, @Nullable Object> reports,
      String machine,
      UnaryOperator<String> machineOf,
      UnaryOperator<String> urlOf) {
    Map<String, @Nullable Object> status = Json.objectAt(reports, "status");
    List<@Nullable Object> journal = Json.listAt(reports, "decisions", "decisions");
    NodeNames names = names(status);
    return summary(status, names)
        + StatusNotes.urgent(status, names)
        + unreserved(reports)
        + problems(status, names)
        + changes(reports)
        + otherVersion(status)
        + groups(status, names)
        + nodes(status, names, machine, machineOf)
        + services(status, urlOf)
        + VolumeText.table(status)
        + hooks(status, names)
        + JournalText.table(journal, NodeNames.read(status, journal))
        + failure(
            "The journal does not answer: ", Json.textAt(reports, "", "decisions", "message"));
  }

  /** Returns what to call the nodes. It reads every node, so the parts of a text share one. */
  public static NodeNames names(Map<String, @Nullable Object> status) {
    return NodeNames.read(status, List.of());
  }

  /** Says why the cluster could not make a report. Empty if it made it. */
  private static String failure(String words, String message) {
    return message.isEmpty() ? "" : words + Excerpt.printable(message) + "\n\n";
  }

  /** One line on the whole cluster, and one for each operation. */
  public static String summary(Map<String, @Nullable Object> status, NodeNames names) {
    String text = Json.textAt(status, "", "summary", "text");
    String operations =
        Json.texts(Json.objectAt(status, "operations")).entrySet().stream()
            .map(
                it ->
                    it.getKey()
                        + ": "
                        + (it.getValue().isEmpty()
                            ? "requested"
                            : Excerpt.printable(names.hostnames().in(it.getValue())))
                        + "\n")
            .collect(joining());
    String pause = Excerpt.printable(Json.textAt(status, "", "pause", "text"));
    return text.isEmpty()
        ? ""
        : text + "\n" + (pause.isEmpty() ? "" : pause + "\n") + operations + "\n";
  }

  /**
   * A note, not a problem: how many tasks reserve nothing. Empty if all reserve, or if there is no
   * plan.
   */
  static String unreserved(Map<String, @Nullable Object> reports) {
    String text = Json.textAt(reports, "", "plan", "plan", "unreserved", "text");
    String action = Json.textAt(reports, "", "plan", "plan", "unreserved", "action");
    return text.isEmpty()
        ? ""
        : "Note: "
            + Excerpt.printable(action.isEmpty() ? text : text + ". To fix this, " + action)
            + "\n\n";
  }

  /** Each problem, followed by what to do about it. Empty when there are none. */
  public static String problems(Map<String, @Nullable Object> status, NodeNames names) {
    return Json.listAt(status, "problems").stream()
        .map(
            problem ->
                names.in(String.join(": ", cells(problem, "", "subject", "problem")))
                    + names
                        .hostnames()
                        .in(cell(problem, "", "action"))
                        .replaceFirst("^(?=.)", "\n  -> ")
                    + "\n\n")
        .collect(joining());
  }

  /** What waits and what will happen. The rest of the status is useful without it. */
  static String changes(Map<String, @Nullable Object> reports) {
    Overview cluster = new Overview(reports);
    return Json.at(reports, "plan", "message") == null
        ? failure("Note: ", cluster.reports.failure) + DetailsText.changes(cluster)
        : failure("What happens next is unknown: ", cluster.reports.failure)
            + DetailsText.changes(cluster);
  }

  /** What to do when the functions of the cluster have another version than this command. */
  static String otherVersion(Map<String, @Nullable Object> status) {
    String functions = Json.textAt(status, "an unknown version", "version");
    return functions.equals(Version.current())
        ? ""
        : "apiarist: the cluster runs %s, and this command is %s\n  -> %s\n\n"
            .formatted(
                functions,
                Version.current(),
                remedy(
                    status,
                    "update the cluster with ./apiarist deploy and ./apiarist upgrade, or use the"
                        + " CLI of the cluster's version"));
  }

  /** The status knows the cluster's name, even if the user has not typed it. */
  static String remedy(Map<String, @Nullable Object> status, String text) {
    return Remedies.forCluster(Json.textAt(status, "", "cluster"), text);
  }

  public static String groups(Map<String, @Nullable Object> status, NodeNames names) {
    String prices = Json.textAt(status, "", "prices");
    List<String> headings = new ArrayList<>(List.of("GROUP", "ROLE", "MIN", "DESIRED", "MAX"));
    if (!prices.isEmpty()) {
      headings.addAll(List.of("$ A MONTH", "SCALE-DOWN SAVES"));
    }
    headings.add("INSTANCES");
    List<List<String>> rows = new ArrayList<>();
    for (Object group : Json.listAt(status, "groups")) {
      List<String> row = cells(group, "", "name", "role", "min", "desired", "max");
      if (!prices.isEmpty()) {
        row.addAll(cells(group, "unknown", "dollarsPerMonth", "scaleDownSaves"));
      }
      row.add(
          Json.listAt(group, "instances").stream()
              .map(it -> instance(it, names))
              .collect(joining("  ")));
      rows.add(row);
    }
    String outOfDate = outOfDate(status);
    String advice =
        Json.at(status, "operations", "upgrade") == null
            ? remedy(status, "  -> ./apiarist upgrade replaces those that can leave\n")
            : "";
    return Table.of(headings, rows)
        + (outOfDate.isEmpty()
            ? ""
            : outOfDate + advice + names.hostnames().in(autoUpgrades(status)) + "\n")
        + (prices.isEmpty() ? "" : "Dollars: " + prices + "\n\n");
  }

  private static String instance(@Nullable Object it, NodeNames names) {
    String old = Boolean.TRUE.equals(Json.at(it, "outOfDate")) ? " (out of date)" : "";
    return names.of(cell(it, "", "instance")) + " " + cell(it, "", "state") + old;
  }

  private static String autoUpgrades(Map<String, @Nullable Object> status) {
    return Json.listAt(status, "groups").stream()
        .filter(group -> Json.at(group, "autoUpgrade") != null)
        .map(
            it ->
                String.join(": its automatic upgrade ", cells(it, "", "name", "autoUpgrade"))
                    + "\n")
        .collect(joining());
  }

  /** A line for each group and each reason why its instances are out of date. */
  public static String outOfDate(Map<String, @Nullable Object> status) {
    StringBuilder lines = new StringBuilder();
    for (Object group : Json.listAt(status, "groups")) {
      Json.listAt(group, "instances").stream()
          .flatMap(instance -> Json.textsAt(instance, "outOfDateReasons").stream())
          .collect(groupingBy(reason -> reason, TreeMap::new, counting()))
          .forEach(
              (reason, count) ->
                  lines.append(
                      "%s: %d out of date: %s\n"
                          .formatted(Json.textAt(group, "", "name"), count, reason)));
    }
    return lines.toString();
  }

  static String nodes(
      Map<String, @Nullable Object> status,
      NodeNames names,
      String machine,
      UnaryOperator<String> machineOf) {
    // Only a cluster of Apiarist has groups and instances.
    boolean isOwn = !"".equals(Json.at(status, "cluster"));
    boolean hasUse = Json.at(status, "use") != null;
    boolean hasDisks =
        Json.objectAt(status, "use", "nodes").values().stream()
            .anyMatch(it -> Json.at(it, "diskPercent") != null);
    boolean hasTypes =
        Json.listAt(status, "nodes").stream().anyMatch(it -> Json.at(it, "instanceType") != null);
    List<String> headings =
        new ArrayList<>(List.of("NODE", "ID", "ROLE", "DOCKER", "STATE", "AVAILABILITY"));
    addIf(isOwn, headings, "GROUP");
    addIf(hasTypes, headings, "TYPE");
    addIf(hasUse, headings, "CPU %");
    addIf(isOwn || hasUse, headings, "MEMORY %");
    addIf(hasDisks, headings, "DISK %");
    addIf(isOwn, headings, machine);
    List<List<String>> rows = new ArrayList<>();
    for (Object node : Json.listAt(status, "nodes")) {
      List<String> row =
          cells(node, "-", "hostname", "node", "role", "engine", "state", "availability");
      row.set(0, names.hostnames().shown(row.getFirst()));
      Object use = Json.at(status, "use", "nodes", Json.textAt(node, "", "node"));
      String unknown = hasUse ? "?" : "-";
      addIf(isOwn, row, cell(node, "-", "group"));
      addIf(hasTypes, row, cell(node, "-", "instanceType"));
      addIf(hasUse, row, cell(use, unknown, "cpuPercent"));
      addIf(isOwn || hasUse, row, cell(use, cell(node, unknown, "memoryUsed"), "memoryPercent"));
      addIf(hasDisks, row, cell(use, unknown, "diskPercent"));
      if (Boolean.TRUE.equals(Json.at(node, "leader"))) {
        row.set(2, row.get(2) + " (leader)");
      }
      row.set(5, row.get(5) + removal(node));
      String instance = Json.textAt(node, "", "instance");
      row.add(instance.isEmpty() ? "-" : machineOf.apply(instance));
      rows.add(row);
    }
    return Table.of(headings, rows);
  }

  private static void addIf(boolean isShown, List<String> row, String cell) {
    if (isShown) {
      row.add(cell);
    }
  }

  /** The step of a node's removal. The problems say why a node came back. */
  private static String removal(@Nullable Object node) {
    String step = Json.textAt(node, "", "removal", "step");
    if (!step.isEmpty()) {
      String waits = Json.textAt(node, "", "removal", "waits");
      return " (removal: " + step + (waits.isEmpty() ? "" : "; " + waits) + ")";
    }
    return Json.at(node, "rollback") == null ? "" : " (came back)";
  }

  public static String services(Map<String, @Nullable Object> status, UnaryOperator<String> urlOf) {
    boolean hasUse = Json.at(status, "use") != null;
    List<String> headings = new ArrayList<>(List.of("SERVICE", "MODE", "RUNNING", "DESIRED"));
    addIf(hasUse, headings, "A TASK USES");
    headings.add("PORTS");
    List<List<String>> rows = new ArrayList<>();
    for (Object service : Json.listAt(status, "services")) {
      String uncounted = Json.textAt(service, "", "mode").startsWith("global") ? "every node" : "-";
      List<String> row = cells(service, uncounted, "service", "mode", "running", "desired");
      if (Boolean.TRUE.equals(Json.at(service, "finished"))) {
        row.set(2, "finished");
      } else if (Boolean.TRUE.equals(Json.at(service, "asleep"))) {
        row.set(2, "asleep");
      } else if (RunTexts.isWaiting(service)) {
        row.set(2, "waiting for a node");
      } else if (Json.at(service, "nextRun") != null
          && Json.longAt(service, 0, "running") == 0
          && (Json.at(service, "lastRun") == null || Json.longAt(service, 0, "desired") == 0)) {
        row.set(2, "idle until " + Json.textAt(service, "", "nextRun"));
      }
      addIf(
          hasUse,
          row,
          use(service, Json.at(status, "use", "services", Json.textAt(service, "", "service"))));
      row.add(
          Json.listAt(service, "ports").stream()
              .map(port -> port(port, urlOf))
              .collect(joining(", ")));
      rows.add(row);
    }
    rows.sort(Comparator.comparing(List::getFirst));
    return Table.of(headings, rows) + previousImages(status);
  }

  private static String use(@Nullable Object service, @Nullable Object use) {
    if (Json.at(use, "nanoCpus") == null) {
      return Json.longAt(service, 0, "running") > 0 ? "?" : "-";
    }
    return "%s CPUs, %d MiB"
        .formatted(
            ResourceText.cpus(Json.longAt(use, 0, "nanoCpus")),
            Math.ceilDiv(Json.longAt(use, 0, "memoryBytes"), 1 << 20));
  }

  /**
   * How to undo the last release of services that Apiarist has changed since: {@code docker service
   * rollback} keeps their new image.
   */
  private static String previousImages(Map<String, @Nullable Object> status) {
    String lines =
        Json.listAt(status, "services").stream()
            .filter(service -> Json.at(service, "previousImage") != null)
            .map(service -> cells(service, "", "service", "previousImage"))
            .map(
                cells ->
                    "%1$s: the previous image is %2$s (docker service update --image %2$s %1$s)\n"
                        .formatted(cells.getFirst(), cells.getLast()))
            .collect(joining());
    return lines.isEmpty() ? "" : lines + "\n";
  }

  /** The public address of a port; without one its number, and the problem if there is one. */
  private static String port(@Nullable Object port, UnaryOperator<String> urlOf) {
    String address = Json.textAt(port, "", "address");
    String problem = Json.textAt(port, "", "problem");
    return (address.isEmpty() ? Json.textAt(port, "", "port") : urlOf.apply(address))
        + (problem.isEmpty() ? "" : " (" + problem + ")");
  }

  /** Replaces the ports of HTTP and HTTPS, so that terminals and browsers open the address. */
  static String url(String address) {
    return address.replaceFirst("(.*):80$", "http://$1").replaceFirst("(.*):443$", "https://$1");
  }

  static String hooks(Map<String, @Nullable Object> status, NodeNames names) {
    return Table.of(
        List.of("OPEN HOOK", "GROUP", "NODE"),
        Json.listAt(status, "openHooks").stream()
            .map(hook -> cells(hook, "", "hook", "group", "instance"))
            .map(row -> List.of(row.get(0), row.get(1), names.of(row.get(2))))
            .toList());
  }

  private static String cell(@Nullable Object tree, String absent, String key) {
    return cells(tree, absent, key).getFirst();
  }

  private static List<String> cells(@Nullable Object tree, String absent, String... keys) {
    List<String> cells = new ArrayList<>();
    for (String key : keys) {
      Object value = Json.at(tree, key);
      cells.add(value == null ? absent : Excerpt.printable(value.toString()));
    }
    return cells;
  }
}
