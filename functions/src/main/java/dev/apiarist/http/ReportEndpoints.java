package dev.apiarist.http;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.json.Json;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.request.IntegerParser;
import dev.apiarist.request.InvalidRequestException;
import dev.apiarist.status.ClusterStatus;
import dev.apiarist.status.StatusReport;
import dev.apiarist.store.Decision;
import java.util.List;
import java.util.OptionalLong;

/** The read-only endpoints: status, decisions and plan. */
record ReportEndpoints(ClusterClients clients, ClusterObserver observer, RequestSettings settings) {
  private static final int DEFAULT_LIMIT = 20;
  private static final int MAX_LIMIT = 100;

  /** DynamoDB returns about this many in one answer. */
  private static final int SEARCHED = 2000;

  /**
   * {@code GET /v1/decisions?limit=&subject=}: the latest decisions in the journal, newest first.
   * With a subject, those that are {@linkplain Decision#isAbout about it}.
   */
  HttpResponse decisions(QueryString query) {
    int limit = number(query, "limit", DEFAULT_LIMIT);
    String subject = query.get("subject");
    boolean all = subject.isEmpty();
    try {
      List<?> decisions =
          clients.journal().recent(all ? limit : SEARCHED).stream()
              .filter(it -> all || it.isAbout(subject))
              .limit(limit)
              .map(Decision::tree)
              .toList();
      return HttpResponse.json(Json.write(Json.object("status", "OK", "decisions", decisions)));
    } catch (DependencyException failed) {
      return HttpResponse.nok(500, "Unable to read decisions: " + failed.getMessage());
    }
  }

  /**
   * {@code POST /v1/plan?orders=&snapshot=true}: the changes that Apiarist would make now. {@code
   * ./apiarist plan --snapshot} prints exactly the same plan for the same snapshot. With {@code
   * snapshot=true} the response is {@code {"plan": ..., "snapshot": ...}}.
   */
  HttpResponse plan(QueryString query) {
    int orders = number(query, "orders", ClusterObserver.DEFAULT_ORDERS);
    boolean withSnapshot = query.isOn("snapshot", query.has("snapshot"));
    try {
      if (!withSnapshot) {
        return HttpResponse.json(observer.plan(clients.swarm(), orders) + "\n");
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
          "{\"plan\":%s,\n\"snapshot\":%s}\n".formatted(observer.plan(observation, orders), text));
    } catch (DependencyException failed) {
      return HttpResponse.nok(500, "Unable to plan: " + failed.getMessage());
    }
  }

  private static int number(QueryString query, String name, int fallback) {
    OptionalLong number =
        query.has(name) ? IntegerParser.parse(query.get(name)) : OptionalLong.of(fallback);
    if (number.isEmpty() || number.getAsLong() < 1 || number.getAsLong() > MAX_LIMIT) {
      throw new InvalidRequestException(
          "Incorrect " + name + ": it must be a whole number from 1 to " + MAX_LIMIT);
    }
    return (int) number.getAsLong();
  }

  /**
   * {@code GET /v1/status}: groups, nodes, services, pending lifecycle actions and problems. When
   * AWS or Docker does not respond, this is a problem, and the rest is still shown.
   */
  HttpResponse status() {
    ClusterStatus cluster = ClusterStatus.read(clients, observer);
    return HttpResponse.json(
        Json.write(
            new StatusReport(settings.cluster(), settings.ingressAddress(), settings.ingressPorts())
                .write(cluster, clients.now())));
  }
}
