package dev.apiarist.cli.preflight;

import static dev.apiarist.cluster.DependencyException.unless;
import static java.util.stream.Collectors.joining;

import dev.apiarist.aws.XmlElement;
import dev.apiarist.infra.config.ClusterConfig.GroupConfig;
import dev.apiarist.infra.config.InstanceType;
import dev.apiarist.infra.config.NetworkConfig;
import dev.apiarist.json.Json;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Checks that the region, the zones and the account's plan offer the instance types.
 *
 * @param free the types of the Free plan, with the most memory first; empty on another plan
 */
record TypeChecks(Target target, NodeTypes types, Answer<List<XmlElement>> free) {
  TypeChecks(Target target, NodeTypes types) {
    this(target, types, target.start(() -> readFreeTypes(target)));
  }

  /** On the Free plan, a key gets the same fix as in {@link #plan}. */
  List<Finding> inRegion() {
    List<Finding> findings = new ArrayList<>();
    for (GroupConfig group : target.groups()) {
      List<InstanceType> own = missing(group.instanceTypes().stream());
      if (!own.isEmpty()) {
        // Auto Scaling may accept a group of which only some types are missing.
        findings.add(
            Finding.problemIf(own.size() == group.instanceTypes().size(), lacks(group, own))
                .fix(
                    freeType(group)
                        .map(it -> useFreeType(group, it))
                        .orElseGet(() -> List.of(target.setTypes(group, types.own(group))))));
      }
      List<InstanceType> sizes = missing(group.sizes().stream().flatMap(it -> it.types().stream()));
      if (!sizes.isEmpty() && !NodeTypes.hasAnySize(group)) {
        findings.add(
            Finding.problem(lacks(group, sizes))
                .fix(
                    planAllows(types.sizes(group))
                        ? Finding.set(Target.key(group) + ".sizes", types.sizes(group))
                        : Finding.remove(Target.key(group) + ".sizes")));
      }
    }
    return findings;
  }

  private List<InstanceType> missing(Stream<InstanceType> wanted) {
    return wanted.filter(type -> !target.regionTypes.get().contains(type.value())).toList();
  }

  private String lacks(GroupConfig group, List<InstanceType> missing) {
    return "%s: %s has no instance type %s."
        .formatted(
            Target.key(group),
            target.region(),
            missing.stream().map(InstanceType::value).collect(joining(" or ")));
  }

  /** Auto Scaling tries a group's other zones, so a group fails only if none has its types. */
  List<Finding> inZones() {
    Map<String, Set<String>> offered = new TreeMap<>(target.limits.typesByZone(types.all()));
    offered.keySet().retainAll(target.regionZones.get());
    List<Finding> findings = new ArrayList<>();
    for (GroupConfig group : target.groups()) {
      List<String> able = zonesWith(offered, List.of(group));
      List<String> zones = zones(group);
      List<String> lacking = zones.stream().filter(zone -> !able.contains(zone)).toList();
      if (!lacking.isEmpty() && !able.isEmpty()) {
        findings.add(
            Finding.problemIf(
                    group.min() > 0 && lacking.equals(zones),
                    "%s: %s is not offered in %s, only in %s."
                        .formatted(
                            Target.key(group),
                            String.join(" or ", types.own(group)),
                            String.join(", ", lacking),
                            String.join(", ", able)))
                .fix(otherZones(group, able, zonesWith(offered, target.groups())))
                .fix("choose another instance type"));
      }
    }
    return findings;
  }

  private List<String> zonesWith(Map<String, Set<String>> offered, List<GroupConfig> groups) {
    return offered.entrySet().stream()
        .filter(
            zone ->
                groups.stream()
                    .allMatch(it -> types.own(it).stream().anyMatch(zone.getValue()::contains)))
        .map(Map.Entry::getKey)
        .toList();
  }

  private List<String> zones(GroupConfig group) {
    List<String> all = target.zones();
    return IntStream.range(0, all.size())
        .filter(
            i ->
                group
                    .zone()
                    .map(it -> it.equals(all.get(i)) || it.equals("" + (i + 1)))
                    .orElse(true))
        .mapToObj(all::get)
        .toList();
  }

  /** Other zones would replace the subnets of a stack that exists, and its nodes' volumes stay. */
  private List<String> otherZones(GroupConfig group, List<String> able, List<String> forAll) {
    if (target.mayExist()) {
      return List.of();
    }
    NetworkConfig network = target.config.network();
    if (group.zone().isPresent()) {
      List<String> zones = target.zones();
      return zones.stream()
          .filter(able::contains)
          .limit(1)
          .map(zone -> Finding.set(Target.key(group) + ".zone", zones.indexOf(zone) + 1))
          .toList();
    }
    return network instanceof NetworkConfig.NewVpc && forAll.size() >= network.zoneCount()
        ? List.of(Finding.set("network.zones", forAll.subList(0, network.zoneCount())))
        : List.of();
  }

  /** Accounts that are older than the plans have none. */
  private static List<XmlElement> readFreeTypes(Target target) {
    if (unless(
            "ResourceNotFoundException",
            () ->
                target.aws.json(
                    "freetier", "1.0", "AWSFreeTierService.GetAccountPlanState", Map.of()))
        .filter(plan -> Json.textAt(plan, "", "accountPlanType").equals("FREE"))
        .isEmpty()) {
      return List.of();
    }
    return target
        .aws
        .describe("DescribeInstanceTypes", "instanceTypeSet", "free-tier-eligible=true")
        .stream()
        .sorted(Comparator.comparingLong(it -> -mebibytes(it)))
        .toList();
  }

  List<Finding> plan() {
    List<String> eligible = names(free.get());
    List<GroupConfig> refused =
        target.groups().stream().filter(group -> !planAllows(types.all(group))).toList();
    if (refused.isEmpty()) {
      return List.of();
    }
    return List.of(
        Finding.problemIf(
                refused.stream()
                    .anyMatch(
                        it -> it.min() > 0 && types.own(it).stream().noneMatch(eligible::contains)),
                "The account has the Free plan, which launches only %s. These use other types: %s."
                    .formatted(
                        String.join(", ", eligible),
                        refused.stream().map(Target::key).collect(joining(", "))))
            .fix(
                "accept that AWS starts to bill the account",
                target.run("freetier upgrade-account-plan --account-plan-type PAID"))
            .fix(refused.stream().flatMap(group -> eligibleTypes(group).stream()).toList()));
  }

  private List<String> eligibleTypes(GroupConfig group) {
    List<String> steps = new ArrayList<>();
    freeType(group).ifPresent(type -> steps.addAll(useFreeType(group, type)));
    if (!planAllows(types.sizes(group))) {
      steps.add(Finding.remove(Target.key(group) + ".sizes"));
    }
    return steps;
  }

  private boolean planAllows(List<String> wanted) {
    return free.ifKnown().map(it -> it.isEmpty() || names(it).containsAll(wanted)).orElse(true);
  }

  /** Returns the replacement for a group's types, if the plan refuses them. */
  private Optional<XmlElement> freeType(GroupConfig group) {
    return planAllows(types.own(group))
        ? Optional.empty()
        : free.get().stream()
            .filter(
                it ->
                    new InstanceType(it.text("instanceType")).architecture()
                        == group.architecture())
            .findFirst();
  }

  private List<String> useFreeType(GroupConfig group, XmlElement type) {
    String set = target.setTypes(group, names(List.of(type)));
    return types.own(group).stream()
            .flatMap(name -> types.description(name).stream())
            .anyMatch(
                old ->
                    NodeTypes.cpus(old) > NodeTypes.cpus(type) || mebibytes(old) > mebibytes(type))
        ? List.of(
            set,
            "accept that its nodes are smaller, with %d vCPUs and %d GiB"
                .formatted(NodeTypes.cpus(type), mebibytes(type) / 1024))
        : List.of(set);
  }

  private static List<String> names(List<XmlElement> described) {
    return described.stream().map(it -> it.text("instanceType")).toList();
  }

  private static long mebibytes(XmlElement type) {
    return Long.parseLong(type.child("memoryInfo").text("sizeInMiB"));
  }
}
