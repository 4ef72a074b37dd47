package dev.apiarist.local.autoscaling;

import dev.apiarist.local.autoscaling.ActivityLog.Activity;
import dev.apiarist.local.autoscaling.GroupDefinition.TemplateVersion;
import dev.apiarist.local.autoscaling.GroupDescription.MemberDescription;
import dev.apiarist.local.autoscaling.GroupHook.Result;
import dev.apiarist.local.aws.AwsException;
import dev.apiarist.local.aws.AwsRequest;
import dev.apiarist.local.aws.AwsResponse;
import dev.apiarist.local.aws.AwsService;
import dev.apiarist.local.aws.XmlWriter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The API of Auto Scaling over AWS Query, with the operations that functions and the runbook use.
 */
public record AutoScalingApi(AutoScaling autoScaling) implements AwsService {
  private static final String NAMESPACE = "http://autoscaling.amazonaws.com/doc/2011-01-01/";
  private static final String ZONE_BALANCING = "AZRebalance";
  private static final String GROUP = "AutoScalingGroupName";
  private static final String TEMPLATE = "LaunchTemplate.";
  private static final String MIXED =
      "MixedInstancesPolicy.LaunchTemplate.LaunchTemplateSpecification.";
  private static final String OVERRIDES =
      "MixedInstancesPolicy.LaunchTemplate.Overrides.InstanceType";
  private static final String ID = "LaunchTemplateId";
  private static final String VERSION = "Version";

  @Override
  public String signingName() {
    return "autoscaling";
  }

  @Override
  public AwsResponse handle(AwsRequest request) {
    autoScaling.faults().failIfRequested(request.operation());
    XmlWriter answer = request.result(NAMESPACE);
    switch (request.operation()) {
      case "DescribeAutoScalingGroups" -> describeGroups(request, answer);
      case "DescribeScalingActivities" -> describeActivities(request, answer);
      case "DescribeInstanceRefreshes" -> answer.open("InstanceRefreshes");
      case "DescribeWarmPool" -> {
        Map<String, String> form = request.form(Set.of(GROUP, "MaxRecords"));
        members("Instances", autoScaling.describe(required(form, GROUP)).warmMembers(), answer);
      }
      case "SetDesiredCapacity" -> {
        Map<String, String> form = request.form(Set.of(GROUP, "DesiredCapacity", "HonorCooldown"));
        if (flag(form, "HonorCooldown")) {
          throw AwsException.unsupported("HonorCooldown of " + request.name());
        }
        autoScaling.setDesiredCapacity(
            required(form, GROUP), Integer.parseInt(required(form, "DesiredCapacity")));
      }
      case "SuspendProcesses" -> {
        Map<String, String> form = request.form(Set.of(GROUP, "ScalingProcesses"));
        // This double never balances zones, so it only has to report the suspension.
        if (!AwsRequest.list(form, "ScalingProcesses").equals(List.of(ZONE_BALANCING))) {
          throw AwsException.unsupported("processes other than AZRebalance of " + request.name());
        }
        autoScaling.suspendZoneBalancing(required(form, GROUP));
      }
      case "TerminateInstanceInAutoScalingGroup" -> {
        Map<String, String> form =
            request.form(Set.of("InstanceId", "ShouldDecrementDesiredCapacity"));
        autoScaling.terminate(
            required(form, "InstanceId"), flag(form, "ShouldDecrementDesiredCapacity"));
      }
      case "CompleteLifecycleAction" -> {
        Map<String, String> form =
            request.form(Set.of(GROUP, "LifecycleHookName", "InstanceId", "LifecycleActionResult"));
        autoScaling.complete(
            required(form, GROUP),
            required(form, "LifecycleHookName"),
            required(form, "InstanceId"),
            Result.valueOf(required(form, "LifecycleActionResult")));
      }
      case "RecordLifecycleActionHeartbeat" -> {
        Map<String, String> form = request.form(Set.of(GROUP, "LifecycleHookName", "InstanceId"));
        autoScaling.heartbeat(
            required(form, GROUP),
            required(form, "LifecycleHookName"),
            required(form, "InstanceId"));
      }
      case "UpdateAutoScalingGroup" -> updateGroup(request);
      default -> throw request.unsupported();
    }
    return AwsResponse.xml(answer.end());
  }

  /** Changes either a group's bounds or its launch template. */
  private void updateGroup(AwsRequest request) {
    if (request.form().containsKey("MinSize")) {
      Map<String, String> form = request.form(Set.of(GROUP, "MinSize", "MaxSize"));
      autoScaling.resizeGroup(
          required(form, GROUP),
          Integer.parseInt(required(form, "MinSize")),
          Integer.parseInt(required(form, "MaxSize")));
      return;
    }
    Map<String, String> form =
        request.form(
            Set.of(
                GROUP, TEMPLATE + ID, TEMPLATE + VERSION, MIXED + ID, MIXED + VERSION, OVERRIDES));
    // The types stay the same.
    String template = form.containsKey(MIXED + ID) ? MIXED : TEMPLATE;
    autoScaling.useTemplate(
        required(form, GROUP),
        new TemplateVersion(required(form, template + ID), required(form, template + VERSION)));
  }

  private void describeGroups(AwsRequest request, XmlWriter answer) {
    Map<String, String> form =
        request.form(
            Set.of("AutoScalingGroupNames", "Filters.Name", "Filters.Values", "MaxRecords"));
    List<String> names = AwsRequest.list(form, "AutoScalingGroupNames");
    String filter = form.getOrDefault("Filters.member.1.Name", "");
    List<String> values = AwsRequest.list(form, "Filters.member.1.Values");
    if ((!filter.isEmpty() && !filter.startsWith("tag:"))
        || form.containsKey("Filters.member.2.Name")) {
      throw AwsException.unsupported("filters other than one tag: of " + request.name());
    }
    answer.open("AutoScalingGroups");
    autoScaling.describe().stream()
        .filter(group -> names.isEmpty() || names.contains(group.name()))
        .filter(
            group ->
                filter.isEmpty()
                    || group.definition().tags().stream()
                        .anyMatch(
                            tag ->
                                filter.equals("tag:" + tag.key()) && values.contains(tag.value())))
        .forEach(group -> group(group, answer));
    answer.close();
  }

  private static void group(GroupDescription group, XmlWriter answer) {
    answer
        .open("member")
        .text(GROUP, group.name())
        .text("MinSize", group.definition().min())
        .text("MaxSize", group.definition().max())
        .text("DesiredCapacity", group.desired())
        .text("CreatedTime", group.createdAt())
        .text("DefaultCooldown", 300)
        .text("HealthCheckType", "EC2")
        .text(
            "VPCZoneIdentifier",
            group.definition().placements().stream()
                .map(GroupDefinition.Placement::subnetId)
                .collect(Collectors.joining(",")));
    answer.open("AvailabilityZones");
    group.definition().placements().stream()
        .map(GroupDefinition.Placement::zone)
        .distinct()
        .forEach(zone -> answer.text("member", zone));
    answer.close();
    if (!group.balancesZones()) {
      answer
          .open("SuspendedProcesses")
          .open("member")
          .text("ProcessName", ZONE_BALANCING)
          .close()
          .close();
    }
    types(group.definition(), answer);
    answer.open("Tags");
    for (GroupDefinition.Tag tag : group.definition().tags()) {
      answer
          .open("member")
          .text("ResourceId", group.name())
          .text("Key", tag.key())
          .text("Value", tag.value())
          .text("PropagateAtLaunch", tag.propagateAtLaunch())
          .close();
    }
    answer.close();
    members("Instances", group.members(), answer);
    group
        .warmPool()
        .ifPresent(
            pool ->
                answer
                    .open("WarmPoolConfiguration")
                    .text("MinSize", pool.min())
                    .text("MaxGroupPreparedCapacity", pool.maxPrepared())
                    .text("PoolState", pool.stopped() ? "Stopped" : "Running")
                    .close());
    answer.close();
  }

  private static void members(String list, List<MemberDescription> members, XmlWriter answer) {
    answer.open(list);
    for (MemberDescription member : members) {
      answer
          .open("member")
          .text("InstanceId", member.instanceId())
          .text("AvailabilityZone", member.zone())
          .text("LifecycleState", member.lifecycleState())
          .text("HealthStatus", member.healthy() ? "Healthy" : "Unhealthy")
          .text("ProtectedFromScaleIn", true);
      template(member.template(), answer);
      answer.close();
    }
    answer.close();
  }

  private static void types(GroupDefinition group, XmlWriter answer) {
    if (group.instanceTypes().isEmpty()) {
      template(group.launchTemplate(), answer);
      return;
    }
    answer.open("MixedInstancesPolicy").open("LaunchTemplate");
    template("LaunchTemplateSpecification", group.launchTemplate(), answer);
    answer.open("Overrides");
    group.instanceTypes().forEach(type -> answer.open("member").text("InstanceType", type).close());
    answer.close().close().close();
  }

  private static void template(TemplateVersion template, XmlWriter answer) {
    template("LaunchTemplate", template, answer);
  }

  private static void template(String element, TemplateVersion template, XmlWriter answer) {
    answer
        .open(element)
        .text("LaunchTemplateId", template.template())
        .text("Version", template.version())
        .close();
  }

  private void describeActivities(AwsRequest request, XmlWriter answer) {
    Map<String, String> form = request.form(Set.of(GROUP, "MaxRecords"));
    answer.open("Activities");
    autoScaling.activities(required(form, GROUP)).stream()
        .limit(Integer.parseInt(form.getOrDefault("MaxRecords", "100")))
        .forEach(activity -> activity(required(form, GROUP), activity, answer));
    answer.close();
  }

  private static void activity(String group, Activity activity, XmlWriter answer) {
    answer
        .open("member")
        .text("ActivityId", activity.id())
        .text(GROUP, group)
        .text("Description", activity.description())
        .text("Cause", activity.cause())
        .text("StartTime", activity.startedAt())
        .text("StatusCode", activity.status().wireName());
    if (!activity.message().isEmpty()) {
      answer.text("StatusMessage", activity.message());
    }
    answer.close();
  }

  private static String required(Map<String, String> form, String name) {
    String value = form.getOrDefault(name, "");
    if (value.isEmpty()) {
      throw new AwsException(400, "ValidationError", name + " must not be null");
    }
    return value;
  }

  private static boolean flag(Map<String, String> form, String name) {
    return Boolean.parseBoolean(form.getOrDefault(name, "false"));
  }
}
