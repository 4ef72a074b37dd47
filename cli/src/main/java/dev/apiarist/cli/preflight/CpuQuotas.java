package dev.apiarist.cli.preflight;

import dev.apiarist.aws.XmlElement;
import dev.apiarist.infra.config.ClusterConfig.GroupConfig;
import dev.apiarist.infra.config.NetworkConfig.NatInstanceConfig;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/**
 * Checks the quotas of vCPUs, which EC2 has for each class of families, for On-Demand and for Spot
 * (https://docs.aws.amazon.com/ec2/latest/instancetypes/ec2-instance-quotas.html).
 */
record CpuQuotas(Target target, NodeTypes types) {
  private enum Families {
    STANDARD("Standard", "[acdhimrtz]|im|is", "L-1216C47A", "L-34B43A08"),
    G("G and VT", "g|gr|vt", "L-DB2E81BA", "L-3819A6DF"),
    P("P", "p", "L-417A185B", "L-7212CCBC"),
    X("X", "x", "L-7295265B", "L-E3A00192"),
    F("F", "f", "L-74FC7D96", "L-88CF9481"),
    DL("DL", "dl", "L-6E869C2A", "L-85EED4F7"),
    INF("Inf", "inf", "L-1945791B", "L-B5D1601B"),
    TRN("Trn", "trn", "L-2C3B7624", "L-6B0D517C");

    private final String title;
    private final String prefixes;
    private final String onDemand;
    private final String spot;

    Families(String title, String prefixes, String onDemand, String spot) {
      this.title = title;
      this.prefixes = prefixes;
      this.onDemand = onDemand;
      this.spot = spot;
    }

    boolean include(String type) {
      return type.matches("(" + prefixes + ")\\d.*");
    }

    Quota quota(boolean isSpot) {
      return new Quota(
          "ec2",
          isSpot ? spot : onDemand,
          "vCPUs of %s %s instances".formatted(isSpot ? "Spot" : "On-Demand", title));
    }
  }

  /**
   * The vCPUs that groups need of one quota.
   *
   * @param least without these the deployment fails
   * @param spare for the node that replaces another
   */
  private record Demand(long least, long spare, long most) {
    static final Demand NONE = new Demand(0, 0, 0);

    Demand plus(Demand other) {
      return new Demand(least + other.least, Math.max(spare, other.spare), most + other.most);
    }
  }

  /** Each quota has its own check, so that one without an answer hides no other. */
  Map<String, Callable<List<Finding>>> checks() {
    Answer<List<XmlElement>> others = target.start(this::otherInstances);
    Map<String, Callable<List<Finding>>> checks = new LinkedHashMap<>();
    for (Families families : Families.values()) {
      for (boolean isSpot : List.of(false, true)) {
        checks.put(
            "the quota of " + families.quota(isSpot).unit(),
            () -> judge(families, isSpot, others).stream().toList());
      }
    }
    return checks;
  }

  private Demand demand(GroupConfig group, Families families, boolean isSpot) {
    int max = share(group, group.max(), isSpot);
    int warm = isSpot ? 0 : group.warm();
    if (max + warm == 0) {
      return Demand.NONE;
    }
    List<String> own = types.own(group);
    int largest = cpus(types.all(group), families).max().orElse(0);
    int largestOwn = cpus(own, families).max().orElse(0);
    int min = share(group, group.min(), isSpot);
    // Auto Scaling falls back to a group's other types, which may be smaller or have another quota.
    int smallest =
        own.stream().allMatch(families::include) ? cpus(own, families).min().orElse(0) : 0;
    long growth = (long) (max - min) * largest;
    if (growth > 0) {
      growth = Math.min(growth, types.affordableCpus(group).orElse(growth));
    }
    return new Demand((long) min * smallest, largestOwn, (long) (min + warm) * largestOwn + growth);
  }

  private Demand demandOfNat(Families families, boolean isSpot) {
    boolean counts =
        target.config.network().natInstance().isPresent()
            && families.include(NatInstanceConfig.TYPE)
            && !isSpot;
    return counts ? new Demand(NatInstanceConfig.CPUS, 0, NatInstanceConfig.CPUS) : Demand.NONE;
  }

  private IntStream cpus(List<String> names, Families families) {
    return names.stream().filter(families::include).mapToInt(types::cpus);
  }

  /** Auto Scaling rounds in favour of On-Demand instances. */
  private static int share(GroupConfig group, int nodes, boolean isSpot) {
    int spot = nodes * group.spot() / 100;
    return isSpot ? spot : nodes - spot;
  }

  private Optional<Finding> judge(
      Families families, boolean isSpot, Answer<List<XmlElement>> others) {
    Demand nat = demandOfNat(families, isSpot);
    Demand demand =
        target.groups().stream()
            .map(group -> demand(group, families, isSpot))
            .reduce(nat, Demand::plus);
    if (demand.most() == 0) {
      return Optional.empty();
    }
    Quota quota = families.quota(isSpot);
    long value = quota.read(target);
    long used =
        others.get().stream()
            .filter(it -> families.include(it.text("instanceType")))
            .filter(it -> it.text("instanceLifecycle").equals(isSpot ? "spot" : ""))
            .map(it -> it.child("cpuOptions"))
            .filter(it -> !it.children().isEmpty())
            .mapToLong(
                it ->
                    Long.parseLong(it.text("coreCount"))
                        * Long.parseLong(it.text("threadsPerCore")))
            .sum();
    long free = Math.max(0, value - used);
    long wanted = demand.most() + demand.spare();
    if (free >= wanted) {
      return Optional.empty();
    }
    String raise = quota.raise(target, used + wanted);
    if (free < demand.least()) {
      Finding problem = Finding.problem(quota.shortage(demand.least(), value, used)).fix(raise);
      if (free >= demand.least() - nat.least()) {
        return Optional.of(
            problem.fix(
                "pay for a NAT gateway, which takes no vCPUs",
                Finding.set("network.nat", "gateway")));
      }
      Demand managers = demand(target.config.managers(), families, isSpot);
      long saved = managers.least() - managers.least() / target.config.managers().count();
      return Optional.of(
          free >= demand.least() - saved
                  && !target.mayExist()
                  && target.config.existingSwarm().isEmpty()
              ? problem.fix("give up fault tolerance", Finding.set("managers.count", 1))
              : problem);
    }
    boolean canReplace = free >= demand.least() + demand.spare();
    return Optional.of(
        Finding.warning(
                "%s: the cluster needs %s, %s"
                    .formatted(
                        quota.unit(),
                        canReplace
                            ? "up to %d at its maximum".formatted(wanted)
                            : "%d to replace a node".formatted(demand.least() + demand.spare()),
                        Quota.describe(value, used)))
            .fix(raise));
  }

  /** Instances on Dedicated Hosts do not count. The cluster's own are part of its demand. */
  private List<XmlElement> otherInstances() {
    List<String> own = target.own("AWS::AutoScaling::AutoScalingGroup");
    List<String> nat = target.own("AWS::EC2::Instance");
    return target
        .aws
        .describe("DescribeInstances", "reservationSet", "instance-state-name=running")
        .stream()
        .flatMap(reservation -> reservation.child("instancesSet").children().stream())
        .filter(it -> !it.child("placement").text("tenancy").equals("host"))
        .filter(it -> !nat.contains(it.text("instanceId")))
        .filter(
            it ->
                it.child("tagSet").children().stream()
                    .noneMatch(
                        tag ->
                            tag.text("key").equals("aws:autoscaling:groupName")
                                && own.contains(tag.text("value"))))
        .toList();
  }
}
