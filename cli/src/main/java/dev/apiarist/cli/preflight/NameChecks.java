package dev.apiarist.cli.preflight;

import static dev.apiarist.cluster.DependencyException.unless;

import dev.apiarist.bootstrap.setup.ClusterSetup;
import dev.apiarist.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import software.amazon.awssdk.services.ssm.model.ParameterMetadata;
import software.amazon.awssdk.services.ssm.model.ParameterStringFilter;

/** Checks that the fixed names of a new stack are free. */
final class NameChecks {
  private final Target target;
  private final Answer<List<String>> inUse;

  NameChecks(Target target) {
    this.target = target;
    this.inUse = target.start(this::readInUse);
  }

  /** Roles are global, so this also finds a cluster in another region. */
  private List<String> readInUse() {
    if (!target.stack.get().isEmpty()) {
      return List.of();
    }
    List<String> found = new ArrayList<>();
    List<String> groups =
        target.groups().stream().map(it -> target.names.prefixed(it.name().value())).toList();
    target
        .call(
            "autoscaling DescribeAutoScalingGroups",
            sdk ->
                sdk.autoScaling().describeAutoScalingGroups(it -> it.autoScalingGroupNames(groups)))
        .autoScalingGroups()
        .forEach(it -> found.add("the Auto Scaling group " + it.autoScalingGroupName()));
    if (!found.isEmpty()) {
      return found;
    }
    String role = target.names.prefixed(target.config.managers().roleNameSuffix());
    unless(
            "NoSuchEntity",
            () -> target.aws.query("iam", "2010-05-08", "GetRole", Map.of("RoleName", role)))
        .ifPresent(_ -> found.add("the IAM role " + role));
    return found;
  }

  List<Finding> otherCluster() {
    return inUse.get().isEmpty()
        ? List.of()
        : List.of(
            Finding.problem(
                    "Another stack or region has a cluster named %s: %s."
                        .formatted(target.config.cluster(), String.join(", ", inUse.get())))
                .fix(rename())
                .fix("choose that cluster's region, if you want to update it"));
  }

  /** It advises a deletion only if it knows that no cluster has this name. */
  List<Finding> leftovers() {
    if (!inUse.get().isEmpty() || target.mayExist()) {
      return List.of();
    }
    List<String> steps = new ArrayList<>();
    for (String group : logGroups()) {
      steps.add(target.run("logs delete-log-group --log-group-name " + group));
    }
    String alias = "alias/" + target.names.prefixed("");
    unless(
            "NotFoundException",
            () -> target.aws.json("kms", "1.1", "TrentService.DescribeKey", Map.of("KeyId", alias)))
        .ifPresent(_ -> steps.add(target.run("kms delete-alias --alias-name " + alias)));
    for (List<String> batch : parameters().stream().gather(Gatherers.windowFixed(10)).toList()) {
      steps.add(target.run("ssm delete-parameters --names " + String.join(" ", batch)));
    }
    return steps.isEmpty()
        ? List.of()
        : List.of(
            Finding.problem(
                    "An earlier stack has left resources whose names the cluster needs. Deleting them loses its logs and secrets.")
                .fix(steps)
                .fix(rename()));
  }

  private String rename() {
    String name = target.config.cluster().value();
    return Finding.set(
        "cluster",
        name.substring(0, Math.min(name.length(), 23)) + (name.endsWith("2") ? "3" : "2"));
  }

  private List<String> logGroups() {
    List<String> wanted = target.names.logGroups(target.config);
    return Stream.of(
            "/aws/lambda/" + target.names.prefixed("") + "-", target.names.parameters() + "/")
        .flatMap(
            prefix ->
                target
                    .aws
                    .jsonList(
                        "logs",
                        "Logs_20140328.DescribeLogGroups",
                        Map.of("logGroupNamePrefix", prefix),
                        "logGroups",
                        "nextToken")
                    .stream())
        .map(it -> Json.textAt(it, "", "logGroupName"))
        .filter(wanted::contains)
        .toList();
  }

  /**
   * The new stack would reuse the earlier secrets, but may not decrypt with the earlier key. Only
   * names are read here.
   */
  private List<String> parameters() {
    List<String> names =
        ClusterSetup.ALL.stream().map(it -> target.names.parameters() + "/" + it).toList();
    ParameterStringFilter filter =
        ParameterStringFilter.builder().key("Name").option("Equals").values(names).build();
    List<ParameterMetadata> found =
        target.call(
            "ssm DescribeParameters",
            sdk ->
                sdk
                    .ssm()
                    .describeParametersPaginator(it -> it.maxResults(50).parameterFilters(filter))
                    .stream()
                    .flatMap(page -> page.parameters().stream())
                    .toList());
    return found.stream().allMatch(it -> it.keyId() == null || it.keyId().endsWith("alias/aws/ssm"))
        ? List.of()
        : found.stream().map(ParameterMetadata::name).toList();
  }
}
