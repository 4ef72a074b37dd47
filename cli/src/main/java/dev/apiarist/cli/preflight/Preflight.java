package dev.apiarist.cli.preflight;

import dev.apiarist.bootstrap.EnrollSettings;
import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.ClusterStack.StackResource;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.ServiceControlPolicy;
import dev.apiarist.infra.AwsLimits;
import dev.apiarist.infra.config.ClusterConfig;
import dev.apiarist.infra.config.ConfigException;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.settings.Section;
import dev.apiarist.settings.UsePolicy.Relieve;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Checks an account for a cluster (docs/adr/0152-preflight-stops-only-when-sure.md). It only reads.
 * All checks run at once, and one that fails in any way is reported as not checked.
 */
public final class Preflight {
  /** The CDK's default, which is in the names of its bootstrap resources. */
  public static final String QUALIFIER = "hnb659fds";

  private static final Duration LIMIT = Duration.ofSeconds(20);

  private Preflight() {}

  /** Runs all checks. */
  public static Report run(AwsAccess aws, ClusterConfig config) {
    return run(aws, config, QUALIFIER);
  }

  /** Runs all checks, for an account that is bootstrapped with another qualifier. */
  public static Report run(AwsAccess aws, ClusterConfig config, String qualifier) {
    return run(aws, config, qualifier, _ -> List.of());
  }

  /**
   * Runs all checks, and one of the caller.
   *
   * @param defaults says, for the stack's present resources, which defaults would change
   */
  public static Report run(
      AwsAccess aws,
      ClusterConfig config,
      String qualifier,
      Function<List<StackResource>, List<Finding>> defaults) {
    return run(aws, config, qualifier, defaults, LIMIT);
  }

  /**
   * @throws CommandException without credentials or a region
   */
  static Report run(
      AwsAccess aws,
      ClusterConfig config,
      String qualifier,
      Function<List<StackResource>, List<Finding>> defaults,
      Duration limit) {
    String region = aws.clients().region();
    Target target = new Target(aws, config, limit);
    List<Finding> login = AccessChecks.login(target);
    if (!login.isEmpty()) {
      return new Report(Optional.empty(), region, login, Optional.empty());
    }
    NodeTypes types = new NodeTypes(target);
    Answer<MonthlyCost> cost = target.start(() -> MonthlyCost.read(target, types));
    Map<String, Answer<List<Finding>>> running = new LinkedHashMap<>();
    checks(target, types, qualifier)
        .forEach((subject, check) -> running.put(subject, target.start(check)));
    running.put(
        "the defaults that deploy would change",
        target.start(() -> target.stack.ifKnown().map(defaults).orElse(List.of())));
    List<Finding> denied = new AccessChecks(target, qualifier).deniedRegion();
    if (!denied.isEmpty()) {
      return new Report(Optional.of(target.account()), region, denied, Optional.empty());
    }
    List<Finding> findings = new ArrayList<>();
    running.forEach((subject, answer) -> findings.addAll(await(subject, answer::get)));
    findings.addAll(await("the cost", () -> cost.get().findings()));
    findings.addAll(types.ceilingsWithoutPrice());
    if (findings.stream().map(Finding::text).anyMatch(ServiceControlPolicy::hasRefused)) {
      findings.add(Finding.note("AWS has refused a check. " + ServiceControlPolicy.ADVICE));
    }
    if (target.mayExist()
        && findings.stream().anyMatch(it -> it.level() == Finding.Level.PROBLEM)) {
      findings.replaceAll(Finding::atMostWarning);
      findings.add(
          Finding.note(
              "The cluster's stack %s, so problems are only warnings."
                  .formatted(
                      target.stack.ifKnown().isPresent()
                          ? "exists"
                          : "cannot be read and may exist")));
    }
    return new Report(
        target.caller.ifKnown().map(_ -> target.account()),
        region,
        findings.stream().sorted(Comparator.comparing(Finding::level)).toList(),
        cost.ifKnown());
  }

  private static Map<String, Callable<List<Finding>>> checks(
      Target target, NodeTypes types, String qualifier) {
    AccessChecks access = new AccessChecks(target, qualifier);
    TypeChecks instances = new TypeChecks(target, types);
    LaunchChecks launch = new LaunchChecks(target);
    NetworkChecks network = new NetworkChecks(target);
    SubnetChecks subnets = new SubnetChecks(target);
    NameChecks names = new NameChecks(target);
    Map<String, Callable<List<Finding>>> checks = new LinkedHashMap<>();
    checks.put("the settings", () -> settings(target.config));
    checks.put("AWS's fixed limits", () -> fixedLimits(target.config));
    checks.put("the region", access::region);
    checks.put("the CDK's bootstrap", access::bootstrap);
    checks.put("the CDK's roles", access::roles);
    checks.put("the permissions of CloudFormation's role", access::executionRole);
    checks.put("the account's plan", instances::plan);
    checks.put("the instance types", instances::inRegion);
    checks.put("the instance types of the zones", instances::inZones);
    checks.putAll(new CpuQuotas(target, types).checks());
    checks.put("the Lambda concurrency", access::concurrency);
    checks.put("the machine image", launch::images);
    checks.put("whether EC2 launches instances", launch::dryRun);
    checks.put("the default key of EBS", launch::diskKey);
    checks.put("the zones", network::zones);
    checks.put("the quota of VPCs", network::vpcs);
    checks.put("the quota of Elastic IP addresses", network::addresses);
    checks.put("the quota of NAT gateways", network::natGateways);
    checks.put("your subnets", subnets::subnets);
    checks.put("the block of the new subnets", subnets::newBlock);
    checks.put("the routes of your subnets", subnets::routes);
    checks.put("the DNS of your VPC", subnets::dns);
    checks.put("the domain", () -> DomainChecks.run(target));
    checks.put("the certificate", () -> DomainChecks.certificate(target));
    checks.put("other clusters of this name", names::otherCluster);
    checks.put("what an earlier stack has left", names::leftovers);
    return checks;
  }

  /** Only a warning, because such a file can be deployed. */
  private static List<Finding> settings(ClusterConfig config) {
    Section root = Section.lenient("", config.settings());
    return root.section("capacity", CapacitySettings::readCluster).use().relieve() == Relieve.ON
            && !root.section("metrics", EnrollSettings::readMeasuresUsage)
        ? List.of(
            Finding.warning("capacity.relieve: on has no effect, because nodes report no use.")
                .fix("set: metrics: {usage: true}"))
        : List.of();
  }

  /** Leaves the warnings to {@code synth}, so that {@code deploy} prints them once. */
  private static List<Finding> fixedLimits(ClusterConfig config) {
    try {
      new AwsLimits(_ -> {}).checkLists(config);
      return List.of();
    } catch (ConfigException refused) {
      return List.of(Finding.problem(refused.getMessage() + "."));
    }
  }

  private static List<Finding> await(String subject, Supplier<List<Finding>> check) {
    try {
      return check.get();
    } catch (CommandException unknown) {
      return List.of(Finding.notChecked(subject, unknown));
    }
  }
}
