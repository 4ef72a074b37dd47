package dev.apiarist.cli.report;

import dev.apiarist.autoscaling.CapacityPlanner;
import dev.apiarist.autoscaling.advice.AdviceJson;
import dev.apiarist.autoscaling.plan.CapacityPlan;
import dev.apiarist.autoscaling.plan.CapacityPlanJson;
import dev.apiarist.cli.access.Advice;
import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.ClusterOptions;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.Snapshots;
import dev.apiarist.cli.access.StatsOption;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.group.NodeTemplate;
import dev.apiarist.cluster.port.Instances;
import dev.apiarist.json.Json;
import dev.apiarist.scheduler.SimulationRuns;
import dev.apiarist.snapshot.ClusterSnapshot;
import dev.apiarist.snapshot.SnapshotReader;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Prints the plan for the running cluster or for a snapshot. Changes nothing. */
@Command(
    name = "plan",
    header = "Show how Apiarist would scale the cluster now.",
    description = {
      "Simulates Swarm's scheduler, and lists the nodes to add, the nodes to remove"
          + " and stuck tasks, with reasons. The command changes nothing. The same snapshot"
          + " always gives the same plan.",
      "Without a cluster name or a running local cloud, the command uses the cluster or swarm of"
          + " your Docker context.",
      "See docs/scaling-nodes.md."
    })
public final class PlanCommand implements Callable<Integer> {
  private static final int MAX_ORDERS = 10_000;

  @Spec private CommandSpec spec;

  @Mixin private ClusterOptions.OptionalName options = new ClusterOptions.OptionalName();
  @Mixin private StatsOption stats = new StatsOption();

  @Option(
      names = "--snapshot",
      paramLabel = "FILE",
      description = "Plan from a file written by `snapshot` instead of a running cluster.")
  private @Nullable Path snapshot;

  @Option(
      names = "--advice",
      description =
          "Print only the reservations that fit, for all services, as lines for their stack files.")
  private boolean onlyAdvice;

  @Option(
      names = "--json",
      description = "The same as `--format json` (docs/api.md#plans-and-snapshots).")
  private boolean hasJsonFlag;

  private int orders;
  private boolean hasJsonFormat;

  @Option(
      names = "--orders",
      paramLabel = "N",
      defaultValue = "10",
      description =
          "How many different orderings of the pending tasks to simulate (default: 10)."
              + " See docs/api.md#orders.")
  void orders(String digits) {
    orders = digits.matches("[0-9]{1,5}") ? Integer.parseInt(digits) : 0;
    if (orders < 1 || orders > MAX_ORDERS) {
      throw new ParameterException(
          spec.commandLine(),
          "--orders must be a number from 1 to " + MAX_ORDERS + ", not '" + digits + "'");
    }
  }

  @Option(
      names = "--format",
      paramLabel = "text|json",
      defaultValue = "text",
      description = "The output format (default: text).")
  void format(String word) {
    hasJsonFormat = word.equals("json");
    if (!hasJsonFormat && !word.equals("text")) {
      throw new ParameterException(
          spec.commandLine(), "--format must be text or json, not '" + word + "'");
    }
  }

  @Override
  public Integer call() {
    System.out.print(isJson() ? render() : Advice.adapt(render()));
    System.out.flush();
    return 0;
  }

  /** The plan as text or JSON. */
  public String render() {
    boolean json = isJson();
    if (snapshot != null) {
      stats.refuseForFile();
    }
    ClusterSnapshot cluster =
        snapshot == null
            ? stats.applyTo(options.swarm(stats)).snapshot()
            : Snapshots.read(snapshot, SnapshotReader::read);
    try {
      if (onlyAdvice) {
        Object advice = AdviceJson.withMissingEvidence(cluster);
        return json ? Json.write(advice) + "\n" : AdviceText.whole(advice);
      }
      CapacityPlan plan =
          CapacityPlanner.plan(cluster, new SimulationRuns(orders, SimulationRuns.DEFAULT.seed()));
      if (json) {
        return CapacityPlanJson.withAdvice(plan, AdviceJson.write(cluster)) + "\n";
      }
      String advice = AdviceText.brief(AdviceJson.write(cluster));
      return PlanText.of(cluster, plan)
          + (snapshot == null ? savings(cluster, plan) : "")
          + (advice.isEmpty() ? "" : "\n" + advice.stripTrailing() + "\n");
    } catch (IllegalArgumentException wrong) {
      String where = snapshot == null ? "the running cluster" : snapshot.toString();
      throw new CommandException(where + ": " + wrong.getMessage(), wrong);
    }
  }

  private boolean isJson() {
    if (hasJsonFlag
        && !hasJsonFormat
        && spec.commandLine().getParseResult().hasMatchedOption("--format")) {
      throw new ParameterException(spec.commandLine(), "use either --json or --format text");
    }
    return hasJsonFlag || hasJsonFormat;
  }

  /** What the existing workers cost that could go; empty if the user has no AWS credentials. */
  private static String savings(ClusterSnapshot cluster, CapacityPlan plan) {
    Set<NodeId> unneeded =
        plan.scaleDown().stream()
            .filter(it -> it.group().isForeign() && !plan.unreserved().isAmong(it.moves()))
            .map(CapacityPlan.NodeRemoval::node)
            .collect(Collectors.toSet());
    try {
      return unneeded.isEmpty()
          ? ""
          : new AwsAccess(System.getenv())
              .clientsIfLoggedIn()
              .map(aws -> savings(cluster.swarm().nodes(), unneeded, aws.instances()))
              .orElse("");
    } catch (DependencyException failed) {
      return "\nPrices for these nodes are not available: " + failed.reason() + "\n";
    } catch (CommandException failed) {
      return "\nPrices for these nodes are not available: " + failed.getMessage() + "\n";
    }
  }

  static String savings(List<Node> nodes, Set<NodeId> unneeded, Instances instances) {
    List<String> addresses =
        nodes.stream().filter(node -> unneeded.contains(node.id())).map(Node::address).toList();
    Collection<Double> hourly = instances.hourlyPrices(instances.at(addresses)).values();
    return hourly.isEmpty()
        ? ""
        : "\n%d of these nodes cost $ %.0f a month\n"
            .formatted(
                hourly.size(),
                NodeTemplate.HOURS_PER_MONTH
                    * hourly.stream().mapToDouble(Double::doubleValue).sum());
  }
}
