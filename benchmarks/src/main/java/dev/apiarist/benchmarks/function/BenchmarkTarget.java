package dev.apiarist.benchmarks.function;

import dev.apiarist.json.Json;
import dev.apiarist.local.checkout.Checkout;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;

/**
 * A function to measure, with its event and its limit. The webhook has the lowest limit, because
 * users and alerts wait for its response.
 */
enum BenchmarkTarget {
  WEBHOOK("dev.apiarist.handler.WebhookFunction", 10, 12, "SetDesiredCapacity"),
  ENROLL("dev.apiarist.handler.EnrollFunction", 16, 13, "GET /swarm"),
  CONTROLLER("dev.apiarist.handler.ControllerFunction", 16, 27, "GET /nodes"),
  SETUP("dev.apiarist.handler.SetupFunction", 16, 3, "PUT /cloudformation"),
  NOTIFY("dev.apiarist.handler.NotifyFunction", 16, 3, "POST /api/v2/alerts");

  private final String handler;
  private final double limit;
  private final int maxCalls;
  private final String expectedCall;

  BenchmarkTarget(String handler, double limit, int maxCalls, String expectedCall) {
    this.handler = handler;
    this.limit = limit;
    this.maxCalls = maxCalls;
    this.expectedCall = expectedCall;
  }

  String handler() {
    return handler;
  }

  /** The longest allowed cold start, as a multiple of the baseline. Both are medians. */
  double limit() {
    return limit;
  }

  /** The highest allowed number of calls to AWS and Docker. */
  int maxCalls() {
    return maxCalls;
  }

  /** A call to AWS or Docker that the function makes when it processes its event normally. */
  String expectedCall() {
    return expectedCall;
  }

  /** Whether nodes are joining the swarm when the event arrives. */
  boolean joining() {
    return this == ENROLL;
  }

  /**
   * The event for the function.
   *
   * @param events the folder of recorded events
   * @param services the URL of the fake services, which also receive the response to CloudFormation
   */
  String event(Path events, URI services) {
    return switch (this) {
      case WEBHOOK -> Checkout.read(events.resolve("curl-scale-nodes.json"));
      case ENROLL -> Checkout.read(events.resolve("node-join.json"));
      case CONTROLLER -> Checkout.read(events.resolve("eventbridge-schedule.json"));
      case SETUP -> create(services);
      case NOTIFY -> Checkout.read(events.resolve("dynamodb-stream-decision.json"));
    };
  }

  private static String create(URI services) {
    return Json.write(
        Map.of(
            "RequestType", "Create",
            "ResponseURL", services.resolve("/cloudformation").toString(),
            "StackId", "stack",
            "RequestId", "request",
            "LogicalResourceId", "Setup",
            "ResourceProperties", Map.of("Cluster", FakeServices.CLUSTER)));
  }
}
