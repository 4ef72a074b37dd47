package dev.apiarist.benchmarks.function;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Checks which calls one request to a warm function makes, as listed in
 * docs/adr/0080-what-a-request-may-cost.md. It runs the shipped artifact.
 */
@Tag("integration")
@ResourceLock("the fake manager's port")
class WarmCallsTest {
  private static final String SERVICE = "v1/scale-service?service=service1";
  private static final String NODES = "v1/scale-nodes?type=worker&scale=up&by=1";
  private static final String ALERT =
      """
      {"version": "4", "groupKey": "g", "status": "firing", "groupLabels": {},
       "alerts": [{"status": "firing", "startsAt": "2026-11-21T02:18:16Z", "fingerprint": "f"}]}
      """;

  private static WarmWebhook webhook;

  @BeforeAll
  static void warm() {
    webhook = WarmWebhook.start(Path.of(".."));
    assertThat(webhook.send("POST", SERVICE + "&scale=up").status()).isEqualTo(200);
  }

  @BeforeEach
  void restoreTheInitialState() {
    webhook.reset();
  }

  @AfterAll
  static void stop() {
    webhook.close();
  }

  @Test
  void readsAndUpdatesAServiceOnce() {
    assertThat(callsOf(SERVICE + "&scale=up", ""))
        .containsExactly(
            "UpdateItem", // takes the service's lock
            "GetParameters", // the addresses of the managers
            "GET /services/service1",
            "PutItem", // the pending rollout, for the controller
            "GET /nodes", // the versions of the managers
            "POST /services/service1/update",
            "PutItem", // the journal
            "UpdateItem"); // releases the lock
  }

  @Test
  void makesMoreCallsForAnAlertAboutAService() {
    assertThat(callsOf(SERVICE + "&scale=down", ALERT))
        .containsExactly(
            "UpdateItem",
            "GetParameters",
            "GET /services/service1",
            "Query", // whether an alarm asks for more replicas
            "UpdateItem", // the planned change, in case the alert is repeated
            "PutItem",
            "GET /nodes", // the versions of the managers
            "POST /services/service1/update",
            "PutItem",
            "UpdateItem",
            "GetItem"); // whether the alert has failed before
  }

  @Test
  void readsAndUpdatesAGroupOnce() {
    assertThat(callsOf(NODES, ""))
        .containsExactly(
            "UpdateItem", // takes the group's lock
            "DescribeAutoScalingGroups",
            "Query", // whether that read shows the last change
            "Query", // whether leaving nodes can be taken back, and earlier requests
            "PutItem", // the request, which keeps the group's nodes
            "DescribeInstanceRefreshes",
            "GetItem", // whether launches are paused after failures
            "SetDesiredCapacity",
            "PutItem", // the new capacity, for the next read
            "PutItem", // and for the controller, to tell who has changed it
            "PutItem", // the journal
            "UpdateItem"); // releases the lock
  }

  @Test
  void makesMoreCallsForAnAlertAboutNodes() {
    assertThat(callsOf(NODES, ALERT))
        .containsExactly(
            "UpdateItem",
            "DescribeAutoScalingGroups",
            "Query",
            "Query",
            "PutItem",
            "DescribeInstanceRefreshes",
            "GetItem",
            "UpdateItem", // the planned change, in case the alert is repeated
            "SetDesiredCapacity",
            "PutItem",
            "PutItem",
            "PutItem",
            "UpdateItem",
            "Query", // whether its labels had no effect before
            "GetItem"); // whether the alert has failed before
  }

  /** The instances and their prices are known from the first request. */
  @Test
  void readsTheStatusWithFewCalls() {
    assertThat(webhook.send("GET", "v1/status").status()).isEqualTo(200);
    assertThat(webhook.send("GET", "v1/status").calls())
        .containsExactlyInAnyOrder( // some at the same time
            "DescribeAutoScalingGroups",
            "GetParameters", // the addresses of the managers
            "GET /_ping",
            "GET /nodes", // which manager leads
            "GET /nodes",
            "GET /services",
            "GET /tasks",
            "Query", // the controller's notes, one query for each list
            "GetItem", // whether launches are paused after failures, for each group
            "GetItem",
            "Query",
            "Query",
            "Query",
            "Query", // the journal of the last 24 hours, one query for each day
            "Query",
            "Query",
            "Query",
            "Query", // the alerts' labels without effect
            "Query", // the peaks of use
            "Scan", // the nodes' reports
            "Query", // the curves, which are cached only once there is a history
            "GET /swarm",
            "GET /"); // the backups
  }

  @Test
  void makesNoCallsForAPing() {
    assertThat(webhook.send("GET", "v1/ping").calls()).isEmpty();
  }

  private static List<String> callsOf(String target, String body) {
    WarmWebhook.Reply reply = webhook.send("POST", target, body);
    assertThat(reply.status()).as(reply.body()).isEqualTo(200);
    return reply.calls();
  }
}
