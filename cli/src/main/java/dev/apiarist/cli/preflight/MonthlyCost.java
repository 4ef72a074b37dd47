package dev.apiarist.cli.preflight;

import dev.apiarist.cluster.group.NodeTemplate;
import dev.apiarist.infra.config.ClusterConfig;
import dev.apiarist.infra.config.ClusterConfig.GroupConfig;
import dev.apiarist.infra.config.InstanceType;
import dev.apiarist.infra.config.NetworkConfig;
import dev.apiarist.infra.config.NetworkConfig.NatInstanceConfig;
import dev.apiarist.local.ec2.InstanceTypes;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * What a cluster costs in dollars a month, without traffic. Instances have the region's On-Demand
 * prices, Spot instances too. The other prices are those of docs/costs.md.
 *
 * @param minimum with the {@code min} nodes of each group
 * @param maximum with {@code max} nodes, of the most expensive size
 * @param flowLogs the part of the maximum for logging accepted traffic between idle nodes
 * @param unpriced the instance types that are left out, because AWS lists no price
 */
public record MonthlyCost(double minimum, double maximum, double flowLogs, List<String> unpriced) {
  public static final int HOURS = NodeTemplate.HOURS_PER_MONTH;

  private static final double GIBIBYTE = 0.08;
  private static final double NAT_GATEWAY = 0.05 * HOURS;
  private static final double ADDRESS = 0.005 * HOURS;
  private static final double ALARM = 0.10;

  /** With a little traffic, and without its address in each zone. */
  private static final double LOAD_BALANCER = 20.05;

  private static final double KEYS_AND_FUNCTIONS = 6;
  private static final double METRICS_OF_A_GROUP = 3;

  /** Four records of 115 bytes a minute, at $0.50 a GB. */
  private static final double FLOW_LOGS_OF_A_PEER = 0.01;

  static MonthlyCost read(Target target, NodeTypes types) {
    return of(target.config, types::all, types.prices.get());
  }

  /** Needs no account. It has the prices of us-east-1, and ignores {@code sizes}. */
  public static MonthlyCost estimate(ClusterConfig config) {
    Function<GroupConfig, List<String>> types =
        it -> it.instanceTypes().stream().map(InstanceType::value).toList();
    Map<String, Double> monthly = new HashMap<>();
    for (String type : all(config, types)) {
      InstanceTypes.price(type).ifPresent(it -> monthly.put(type, it * HOURS));
    }
    return of(config, types, monthly);
  }

  private static List<String> all(ClusterConfig config, Function<GroupConfig, List<String>> types) {
    return Target.groups(config).stream().map(types).flatMap(List::stream).distinct().toList();
  }

  /**
   * @param types of a group, beginning with that of its {@code min} nodes
   */
  private static MonthlyCost of(
      ClusterConfig config,
      Function<GroupConfig, List<String>> types,
      Map<String, Double> monthly) {
    double minimum =
        KEYS_AND_FUNCTIONS
            + nat(config.network())
            + loadBalancer(config)
            + METRICS_OF_A_GROUP * config.measuredGroups().size();
    double growth = 0;
    for (GroupConfig group : Target.groups(config)) {
      double disk = GIBIBYTE * group.diskGibibytes();
      double own = monthly.getOrDefault(types.apply(group).getFirst(), 0.0);
      double highest =
          types.apply(group).stream()
              .mapToDouble(it -> monthly.getOrDefault(it, 0.0))
              .max()
              .orElse(0);
      int more = group.max() - group.min();
      double ceiling = NodeTypes.budget(config, group, own).orElse(Double.POSITIVE_INFINITY);
      minimum += group.min() * (own + disk) + group.warm() * disk;
      growth += Math.min(more * highest, ceiling) + more * disk;
    }
    double flowLogs = flowLogsAtRest(config, GroupConfig::max);
    return new MonthlyCost(
        minimum + flowLogsAtRest(config, GroupConfig::min),
        minimum + growth + flowLogs,
        flowLogs,
        all(config, types).stream().filter(it -> !monthly.containsKey(it)).sorted().toList());
  }

  private static double nat(NetworkConfig network) {
    if (network.natInstance().isEmpty()) {
      return NAT_GATEWAY * NetworkChecks.natGateways(network);
    }
    double instance = InstanceTypes.price(NatInstanceConfig.TYPE).orElseThrow() * HOURS;
    return instance + GIBIBYTE * NatInstanceConfig.DISK_GIBIBYTES + ADDRESS + ALARM;
  }

  private static double loadBalancer(ClusterConfig config) {
    int all = config.network().zoneCount();
    return config
        .ingress()
        .map(it -> LOAD_BALANCER + ADDRESS * Math.min(all, it.zones().orElse(all)))
        .orElse(0.0);
  }

  /** Each engine probes another one every second, and a flow is logged once a minute. */
  private static double flowLogsAtRest(ClusterConfig config, ToIntFunction<GroupConfig> size) {
    int nodes = Target.groups(config).stream().mapToInt(size).sum();
    return config.network() instanceof NetworkConfig.NewVpc vpc && vpc.logsAcceptedFlows()
        ? FLOW_LOGS_OF_A_PEER * nodes * Math.min(nodes - 1, 60)
        : 0;
  }

  List<Finding> findings() {
    String text = "the cost of %s. AWS lists no price.".formatted(String.join(", ", unpriced));
    return unpriced.isEmpty()
        ? List.of()
        : List.of(new Finding(Finding.Level.NOT_CHECKED, text, List.of()));
  }

  String describe() {
    String logs =
        String.format(
            Locale.ROOT,
            "Flow logs are $%,.2f of that maximum, and add $60 for every 100 new connections a second.\nnetwork.flowLogs: rejected avoids most of their cost.\n",
            flowLogs);
    return String.format(
        Locale.ROOT,
        "Cost: about $%,.0f a month at the cluster's minimum, and $%,.0f at its maximum, plus traffic.\nSpot instances count at On-Demand prices (docs/costs.md).\n%s",
        minimum,
        maximum,
        flowLogs > 0 ? logs : "");
  }
}
