package dev.apiarist.http;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.NodeTemplate;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.controller.job.RunLog;
import dev.apiarist.json.Json;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.request.IntegerParser;
import dev.apiarist.request.InvalidRequestException;
import dev.apiarist.snapshot.ClusterSnapshot;
import dev.apiarist.status.ClusterStatus;
import dev.apiarist.status.StatusReport;
import dev.apiarist.status.checklist.Checklist;
import dev.apiarist.store.Decision;
import dev.apiarist.store.Remedies;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The read-only endpoints: status, checklist, decisions, plan, and the log of a failed run. */
record ReportEndpoints(ClusterClients clients, ClusterObserver observer, RequestSettings settings) {
  private static final int DEFAULT_LIMIT = 20;
  private static final int MAX_LIMIT = 500;
  private static final int MAX_ORDERS = 100;

  /** DynamoDB returns about this many in one answer. */
  private static final int SEARCHED = 2000;

  /** Where a page begins: at a time, after the decisions of that time on earlier pages. */
  private record Cursor(Instant at, int skipped) {
    static Cursor parse(String text) {
      if (text.isEmpty()) {
        return new Cursor(Instant.MAX, 0);
      }
      if (!text.matches("[^_]+_\\d{1,4}")) {
        throw new InvalidRequestException("Incorrect cursor: it must be next of the previous page");
      }
      String[] parts = text.split("_", 2);
      return new Cursor(time("cursor", parts[0]), Integer.parseInt(parts[1]));
    }

    static String after(List<Decision> read) {
      Instant at = read.getLast().at();
      return at + "_" + read.stream().filter(it -> it.at().equals(at)).count();
    }
  }

  /**
   * {@code GET /v1/decisions?limit=&subject=&since=&cursor=}: a page of the journal, newest first.
   * With a subject, the decisions that are {@linkplain Decision#isAbout about it}. {@code next} is
   * the cursor of the next page, and empty on the last one.
   */
  HttpResponse decisions(QueryString query) {
    int limit = number(query, "limit", DEFAULT_LIMIT, MAX_LIMIT);
    String subject = query.get("subject");
    Instant since = query.has("since") ? time("since", query.get("since")) : Instant.EPOCH;
    Cursor cursor = Cursor.parse(query.get("cursor"));
    int most = cursor.skipped + (subject.isEmpty() ? limit : SEARCHED);
    try {
      List<Decision> read = clients.journal().recent(most + 1, since, cursor.at);
      List<Object> page = new ArrayList<>();
      int end = cursor.skipped;
      for (; end < Math.min(most, read.size()) && page.size() < limit; end++) {
        if (subject.isEmpty() || read.get(end).isAbout(subject)) {
          page.add(read.get(end).tree());
        }
      }
      String next = end < read.size() ? Cursor.after(read.subList(0, end)) : "";
      return HttpResponse.json(
          named(Json.write(Json.object("status", "OK", "decisions", page, "next", next))));
    } catch (DependencyException failed) {
      return HttpResponse.nok(500, "Unable to read decisions: " + failed.getMessage());
    }
  }

  /**
   * {@code POST /v1/plan?orders=&snapshot=true}: the changes that Apiarist would make now. {@code
   * ./apiarist plan --snapshot} prints the same plan for the same snapshot, apart from the
   * cluster's name in remedies. With {@code snapshot=true} the response is {@code {"plan": ...,
   * "snapshot": ...}}.
   */
  HttpResponse plan(QueryString query) {
    int orders = number(query, "orders", ClusterObserver.DEFAULT_ORDERS, MAX_ORDERS);
    boolean withSnapshot = query.isOn("snapshot", query.has("snapshot"));
    try {
      if (!withSnapshot) {
        return HttpResponse.json(named(observer.plan(clients.swarm(), orders)) + "\n");
      }
      ClusterObserver.Observation observation = observer.observeText(clients.swarm());
      String text =
          observation
              .text()
              .orElseThrow(
                  () ->
                      new InvalidRequestException(
                          413,
                          "The snapshot is too large for a response. Run ./apiarist snapshot"
                              + " without WEBHOOK_URL where docker is connected to a manager"));
      return HttpResponse.json(
          "{\"plan\":%s,\n\"snapshot\":%s}\n"
              .formatted(named(observer.plan(observation, orders)), text));
    } catch (DependencyException failed) {
      return HttpResponse.nok(500, "Unable to plan: " + failed.getMessage());
    }
  }

  private String named(String report) {
    return Remedies.forCluster(settings.cluster(), report);
  }

  private static Instant time(String name, String text) {
    try {
      return OffsetDateTime.parse(text).withOffsetSameInstant(ZoneOffset.UTC).toInstant();
    } catch (DateTimeException malformed) {
      throw new InvalidRequestException(
          "Incorrect " + name + ": it needs a time such as 2026-01-31T08:00:00Z");
    }
  }

  private static int number(QueryString query, String name, int fallback, int max) {
    OptionalLong number =
        query.has(name) ? IntegerParser.parse(query.get(name)) : OptionalLong.of(fallback);
    if (number.isEmpty() || number.getAsLong() < 1 || number.getAsLong() > max) {
      throw new InvalidRequestException(
          "Incorrect " + name + ": it must be a whole number from 1 to " + max);
    }
    return (int) number.getAsLong();
  }

  /**
   * {@code GET /v1/status}: groups, nodes, services, pending lifecycle actions and problems. When
   * AWS or Docker does not respond, this is a problem, and the rest is still shown.
   */
  HttpResponse status() {
    ClusterStatus cluster = ClusterStatus.read(clients, observer, settings.roles());
    return HttpResponse.json(
        named(
            Json.write(
                new StatusReport(
                        settings.cluster(), settings.ingressAddress(), settings.ingressPorts())
                    .write(cluster, clients.now()))));
  }

  /** {@code GET /v1/checklist}: what {@code doctor --production} finds in the swarm. */
  HttpResponse checklist() {
    try {
      ClusterSnapshot cluster = observer.observe(clients.swarm()).snapshot();
      List<NodeTemplate> emptyGroups =
          cluster.groups().stream()
              .filter(
                  it -> it.max() > 0 && it.members().stream().noneMatch(Group.Member::isInService))
              .flatMap(it -> it.template().stream())
              .toList();
      Checklist checklist =
          new Checklist(cluster.swarm(), Optional.of(settings.roles()), emptyGroups);
      return HttpResponse.json(Json.write(checklist.report()));
    } catch (DependencyException failed) {
      return HttpResponse.nok(500, "Unable to read the swarm: " + failed.getMessage());
    }
  }

  /** {@code GET /v1/run-log?service=}: the last lines of a scheduled job's last failed run. */
  HttpResponse runLog(QueryString query) {
    String service = query.get("service");
    if (service.isEmpty()) {
      throw new InvalidRequestException("Missing service: it must name a scheduled job");
    }
    try {
      return clients
          .swarm()
          .findService(service)
          .flatMap(it -> RunLog.read(clients.memory(), it.id()))
          .map(it -> HttpResponse.json("{\"status\":\"OK\"}").with(it.tree()))
          .orElseGet(() -> HttpResponse.nok(404, "No failed run of this service is known"))
          .with("Cache-Control", "no-store");
    } catch (DependencyException failed) {
      return HttpResponse.nok(500, "Unable to read the log: " + failed.getMessage());
    }
  }
}
