package dev.apiarist.cli.report;

import dev.apiarist.autoscaling.plan.ResourceText;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.dns.TasksDomain;
import dev.apiarist.json.Json;
import dev.apiarist.settings.UsePolicy;
import dev.apiarist.store.NodeNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Notes on what is not a problem yet, but may become one if it lasts. */
final class StatusNotes {
  private static final int MAX_NAMES = 5;

  private StatusNotes() {}

  /** Returns the notes that {@code status} shows too. The others are only for {@code doctor}. */
  static String urgent(Map<String, @Nullable Object> status, NodeNames names) {
    return busyNodes(status, names)
        + unreachableRoutes(status)
        + ambiguousNames(status)
        + failingRequests(status)
        + requestedNodes(status);
  }

  /** Names the nodes that use too much now, unless a problem does. */
  private static String busyNodes(Map<String, @Nullable Object> status, NodeNames names) {
    List<String> busy = new ArrayList<>();
    for (Object node : Json.listAt(status, "nodes")) {
      String id = Json.textAt(node, "", "node");
      long cpu = Json.longAt(status, 0, "use", "nodes", id, "cpuPercent");
      long memory = Json.longAt(status, 0, "use", "nodes", id, "memoryPercent");
      if (Math.max(cpu, memory) > UsePolicy.HOT_PERCENT && !hasProblem(status, id, "it uses ")) {
        busy.add(
            "%s uses %d %% of its %s"
                .formatted(names.of(id), Math.max(cpu, memory), cpu >= memory ? "CPU" : "memory"));
      }
    }
    return note("at the moment, ", busy, "A node counts as hot if that lasts");
  }

  /** Names the workers without a memory reserve, and those whose tasks need that memory. */
  static String missingReserves(Map<String, @Nullable Object> status, NodeNames names) {
    List<String> workers = new ArrayList<>();
    List<String> tooFull = new ArrayList<>();
    for (Object worker : Json.listAt(status, "withoutMemoryReserve")) {
      String name = names.of(Json.textAt(worker, "", "node"));
      workers.add(name);
      long used = Json.longAt(worker, 0, "usedMib");
      if (used > 0) {
        tooFull.add(
            "%s (%dM used, but a reserve leaves %dM)"
                .formatted(name, used, Json.longAt(worker, 0, "usableMib")));
      }
    }
    String page = "See docs/runbook.md#a-worker-has-no-memory-reserve";
    return note(
            "no memory reserve protects ",
            workers,
            "A leaking task can take such a node down. " + page)
        + note(
            "a replacement may lack memory for the tasks of ",
            tooFull,
            "The group needs a larger instance type or memoryReserve: false. " + page);
  }

  /** Names the groups that have kept work since a preferred group had no instances. */
  static String fallbackGroups(Map<String, @Nullable Object> status) {
    return note(
        "a group of a higher priority could run work that stays on ",
        Json.textsAt(status, "fallbackGroups"),
        "See docs/costs.md#spot-instances");
  }

  /** Names the services that one failure would stop, although there is room elsewhere. */
  static String unspread(Map<String, @Nullable Object> status) {
    String advice = " has room. To spread them, see docs/rules.md#when-replicas-share-a-node";
    return note(
            "one node runs all replicas of ",
            Json.textsAt(status, "onOneNode"),
            "Another node" + advice)
        + note(
            "one zone runs all replicas of ",
            Json.textsAt(status, "inOneZone"),
            "Another zone" + advice);
  }

  /** Names the services with too few tasks, unless a problem does. */
  static String incompleteServices(Map<String, @Nullable Object> status) {
    return note(
        "too few tasks run of ",
        Json.listAt(status, "services").stream()
            .filter(it -> Boolean.TRUE.equals(Json.at(it, "incomplete")))
            .map(it -> Json.textAt(it, "", "service"))
            .filter(name -> !hasProblem(status, name, ""))
            .toList(),
        "That is normal while tasks start or move");
  }

  /** Names the services that can run only on Spot instances. That may be a deliberate choice. */
  static String spotOnly(Map<String, @Nullable Object> status) {
    return note(
        "only Spot instances can run ",
        Json.listAt(status, "spotOnly").stream().map(String::valueOf).toList(),
        "While AWS has none, their tasks stay pending. To prevent that, let them run in a group without spot too");
  }

  /** Names the databases that lose idle connections. Their clients may not mind. */
  static String idleConnections(Map<String, @Nullable Object> status) {
    return note(
        "after 15 idle minutes, Swarm drops connections to ",
        Json.textsAt(status, "losesIdleConnections"),
        "To keep them, add sysctls: {net.ipv4.tcp_keepalive_time: 600} to the service. See docs/production.md#idle-connections");
  }

  /** Names the routed services outside the router's networks. Another proxy may serve them. */
  private static String unreachableRoutes(Map<String, @Nullable Object> status) {
    return note(
        "the bundled router shares no network with ",
        Json.textsAt(status, "unreachableRoutes"),
        "So it cannot pass on their requests. Add the network proxy in the stack file, or run: docker service update --network-add proxy NAME");
  }

  /** Names the services that share their name in DNS with a service of a stack. */
  static String ambiguousNames(Map<String, @Nullable Object> status) {
    return note(
        "a stack's service of the same name also gets the requests for ",
        Json.textsAt(status, "ambiguousNames"),
        "Docker's DNS knows STACK_NAME as NAME too. To prevent that, " + TasksDomain.REMEDY);
  }

  /**
   * Names the services whose requests keep failing. Visitors can cause that, so it is no problem.
   */
  private static String failingRequests(Map<String, @Nullable Object> status) {
    return note(
        "for several minutes, at least 5% of the requests have got a status 5xx from ",
        Json.textsAt(status, "failingRequests"),
        StatusText.remedy(
            status, "./apiarist status NAME has the share. See docs/traffic.md#failed-requests"));
  }

  /** Says why idle services do not sleep. */
  static String staysAwake(Map<String, @Nullable Object> status) {
    return Json.textsAt(status, "staysAwake").stream()
        .map(it -> note("idle, but awake: ", List.of(it), "See docs/service-rules.md#sleep"))
        .collect(Collectors.joining());
  }

  /** Names the requests that keep a group's nodes, because a forgotten alarm costs money. */
  static String requestedNodes(Map<String, @Nullable Object> status) {
    return Json.textsAt(status, "requestedNodes").stream()
        .map(it -> note("group ", List.of(it), "See docs/rules.md#requests-for-more-nodes"))
        .collect(Collectors.joining());
  }

  /** Names the labels of alerts that had no effect. They may have another purpose. */
  static String ignoredAlertLabels(Map<String, @Nullable Object> status) {
    return note(
        "these labels had no effect: ",
        Json.textsAt(status, "ignoredAlertLabels"),
        "The alerts scaled as if they had no such label. See docs/alarms.md#choose-the-group-and-the-step");
  }

  private static boolean hasProblem(
      Map<String, @Nullable Object> status, String subject, String start) {
    return Json.listAt(status, "problems").stream()
        .filter(it -> Json.textAt(it, "", "subject").equals(subject))
        .anyMatch(it -> Json.textAt(it, "", "problem").startsWith(start));
  }

  private static String note(String start, List<String> items, String meaning) {
    String text = Excerpt.printable(start + ResourceText.some(items, MAX_NAMES));
    return items.isEmpty() ? "" : "Note: " + text + ". " + meaning + "\n\n";
  }
}
