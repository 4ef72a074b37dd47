package dev.apiarist.cli.trial;

import static dev.apiarist.cli.access.CommandException.require;
import static java.util.Objects.requireNonNullElse;

import dev.apiarist.aws.AwsError;
import dev.apiarist.aws.XmlElement;
import dev.apiarist.cli.access.ClusterStack;
import dev.apiarist.cli.access.StackHistory;
import dev.apiarist.cli.demo.ClusterWatcher.Observation;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.settings.ServiceRole;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import software.amazon.awssdk.services.ssm.SsmClient;
import software.amazon.awssdk.services.ssm.model.SendCommandRequest;

/** What AWS itself says about the cluster: logs, metrics, instances and the stack. */
final class AccountChecks {
  /** Amazon Linux offers only a few versions of Docker. */
  static final String DOCKER_29 = "image: {from: ubuntu-24.04, docker: \"29.8\"}\n";

  private static final Pattern DENIAL =
      Pattern.compile("AccessDenied|UnauthorizedOperation|is not authorized to perform");

  private static final Pattern NEEDED_UNIT =
      Pattern.compile(
          "(?m)^\\W*(docker|containerd|cloud-(init|config|final)|apiarist|apps\\.slice)");

  /** Longer than any trial. */
  private static final Duration WHOLE_TRIAL = Duration.ofHours(6);

  private static final Namespace LAMBDA = new Namespace("AWS/Lambda", "FunctionName");
  private static final Namespace EVENTS = new Namespace("AWS/Events", "RuleName");

  private record Namespace(String name, String dimension) {}

  private AccountChecks() {}

  static void findNodeLogs(TrialCluster cluster) {
    List<String> warnings = new ArrayList<>();
    StackHistory history = history(cluster, warnings);
    cluster.until(
        "each node has logged that it joined",
        () -> {
          history.collectLogs();
          String log = history.files().getOrDefault("logs/nodes.log", "");
          List<InstanceId> silent =
              NodeChecks.inService(cluster).stream()
                  .filter(instance -> !log.contains(instance + " has joined as a"))
                  .toList();
          return Observation.of(
              silent.isEmpty(), "without the line: " + silent + String.join("; ", warnings));
        });
  }

  static void assumeRole(TrialCluster cluster) {
    // It prints only the status, because the body has the credentials.
    String ask =
        "(printf 'GET /trial HTTP/1.0\\r\\n\\r\\n'; sleep 1) | nc -w 5 169.254.170.2 80 | (read -r _ status _; echo $status)";
    Services services = cluster.services();
    services.probe(
        "role", Services.on(Checks.FRONT) + "--env " + ServiceRole.VARIABLE + "=/trial", ask);
    cluster.until("the role is assumed", () -> services.prints("role", "200"::equals));
    services.probe("no-role", Services.on(services.nodeOf("role")), ask);
    cluster.until("its neighbour is refused", () -> services.prints("no-role", "403"::equals));
  }

  static void findNoDenial(TrialCluster cluster) {
    List<String> warnings = new ArrayList<>();
    StackHistory history = history(cluster, warnings);
    history.collectLogs();
    require(warnings.isEmpty(), String.join("\n", warnings));
    require(!history.decisions().isEmpty(), "the journal is empty");
    // Local functions write their logs to files.
    String log = cluster.isLocal() ? "logs/nodes.log" : "-controller.log";
    require(history.files().keySet().stream().anyMatch(it -> it.endsWith(log)), "no " + log);
    List<String> denials =
        history.files().values().stream()
            .flatMap(String::lines)
            .filter(DENIAL.asPredicate())
            .limit(5)
            .toList();
    require(denials.isEmpty(), String.join("\n", denials));
  }

  private static StackHistory history(TrialCluster cluster, List<String> warnings) {
    Instant since = Instant.now().minus(WHOLE_TRIAL);
    StackHistory history = new StackHistory(cluster.aws(), cluster.name(), since, warnings::add);
    history.collect();
    return history;
  }

  static void protectMetadata(TrialCluster cluster) {
    for (InstanceId instance : NodeChecks.inService(cluster)) {
      Map<String, String> request = Map.of("InstanceId.1", instance.value());
      XmlElement options =
          cluster
              .aws()
              .aws()
              .list("ec2", "2016-11-15", "DescribeInstances", request, "reservationSet")
              .getFirst()
              .child("instancesSet")
              .child("item")
              .child("metadataOptions");
      String seen =
          options.text("httpTokens") + ", hops: " + options.text("httpPutResponseHopLimit");
      require(seen.equals("required, hops: 1"), instance + " has tokens: " + seen);
    }
  }

  static void findNoFailedUnit(TrialCluster cluster) {
    for (Node node : cluster.state().swarm().nodes()) {
      checkUnits(cluster, node.instance().orElseThrow().value());
    }
  }

  /** Both calls fail until Systems Manager knows the instance and the command. */
  static void checkUnits(TrialCluster cluster, String instance) {
    SsmClient ssm = cluster.aws().sdk().ssm();
    List<String> script = List.of("systemctl list-units --failed --no-legend --plain");
    SendCommandRequest command =
        SendCommandRequest.builder()
            .documentName("AWS-RunShellScript")
            .instanceIds(instance)
            .parameters(Map.of("commands", script))
            .build();
    StringBuilder id = new StringBuilder();
    cluster.until(
        instance + " has listed its failed units",
        () -> {
          if (id.isEmpty()) {
            var sent = AwsError.call("ssm SendCommand", () -> ssm.sendCommand(command));
            id.append(sent.command().commandId());
          }
          var result =
              AwsError.call(
                  "ssm GetCommandInvocation",
                  () -> ssm.getCommandInvocation(it -> it.commandId(id + "").instanceId(instance)));
          String failed = requireNonNullElse(result.standardOutputContent(), "");
          cluster.trial().keep("failed-units-" + instance + ".txt", failed);
          require(!NEEDED_UNIT.matcher(failed).find(), instance + ": " + failed);
          String status = result.statusAsString();
          return Observation.of("Success".equals(status), "the command's status is " + status);
        });
  }

  /** https://docs.aws.amazon.com/lambda/latest/dg/monitoring-metrics-types.html */
  static void findNoFunctionError(TrialCluster cluster) {
    String controller = cluster.trial().cluster().names().prefixed("controller");
    require(
        sum(cluster, LAMBDA, controller, "Invocations") > 0,
        "CloudWatch knows no run of " + controller);
    ClusterStack stack = cluster.trial().cluster().stack();
    List<String> metrics = new ArrayList<>(List.of("Errors", "RecursiveInvocationsDropped"));
    // An account that is too small for a reservation may allow only ten runs at once.
    if (stack.template().contains("ReservedConcurrentExecutions")) {
      metrics.add("Throttles");
    }
    List<String> seen = new ArrayList<>();
    for (ClusterStack.StackResource function : stack.resources()) {
      if (function.is("AWS::Lambda::Function", "")) {
        for (String metric : metrics) {
          long count = sum(cluster, LAMBDA, function.physicalId(), metric);
          if (count > 0) {
            seen.add("%s: %d %s".formatted(function.physicalId(), count, metric));
          }
        }
      }
    }
    require(seen.isEmpty(), String.join(", ", seen));
    findDeliveredEvents(cluster);
  }

  /**
   * The trial's controller never rests, so no other check needs these events. See
   * https://docs.aws.amazon.com/eventbridge/latest/userguide/eb-monitoring.html
   */
  private static void findDeliveredEvents(TrialCluster cluster) {
    String rule = cluster.trial().cluster().names().prefixed("lifecycle-actions");
    require(sum(cluster, EVENTS, rule, "Invocations") > 0, rule + " has matched no event");
    long failed = sum(cluster, EVENTS, rule, "FailedInvocations");
    require(failed == 0, "%s: %d FailedInvocations".formatted(rule, failed));
  }

  private static long sum(TrialCluster cluster, Namespace namespace, String name, String metric) {
    Instant end = Instant.now().plusSeconds(60).truncatedTo(ChronoUnit.MINUTES);
    String query = "MetricDataQueries.member.1.";
    String dimension = query + "MetricStat.Metric.Dimensions.member.1.";
    Map<String, String> request =
        Map.of(
            "StartTime",
            end.minus(WHOLE_TRIAL).toString(),
            "EndTime",
            end.toString(),
            query + "Id",
            "sum",
            query + "MetricStat.Period",
            "60",
            query + "MetricStat.Stat",
            "Sum",
            query + "MetricStat.Metric.Namespace",
            namespace.name(),
            query + "MetricStat.Metric.MetricName",
            metric,
            dimension + "Name",
            namespace.dimension(),
            dimension + "Value",
            name);
    return cluster
        .aws()
        .aws()
        .list("monitoring", "2010-08-01", "GetMetricData", request, "MetricDataResults")
        .stream()
        .flatMap(result -> result.child("Values").children().stream())
        .mapToLong(value -> Math.round(Double.parseDouble(value.text())))
        .sum();
  }

  static void deployUnchanged(TrialCluster cluster) {
    ClusterStack stack = cluster.trial().cluster().stack();
    String template = stack.template();
    cluster.trial().deploy(text -> text);
    require(stack.template().equals(template), "the same configuration gave another template");
    NodeChecks.areUpToDate(cluster);
  }

  static void upgradeToDocker29(TrialCluster cluster) {
    cluster.trial().deploy(text -> text + DOCKER_29);
    cluster.apiarist("upgrade", "--force");
    cluster.awaitOutput("connect", cluster.name());
    cluster.until(
        "all nodes run Docker 29",
        () -> {
          List<String> versions =
              cluster.state().swarm().nodes().stream().map(Node::engineVersion).toList();
          return Observation.of(
              versions.stream().allMatch(it -> it.startsWith("29.")), "" + versions);
        });
    NodeChecks.keepVersions(cluster, "versions-after-upgrade.txt");
    TrafficChecks.serve(cluster, TrafficChecks.TCP_PORT);
    TrafficChecks.crossZones(cluster);
    TrafficChecks.useMesh(cluster);
    findNoDenial(cluster);
  }
}
