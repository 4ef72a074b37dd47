package dev.apiarist.infra.stack;

import dev.apiarist.cluster.BlockVolumes;
import java.util.List;
import software.amazon.awscdk.CfnTag;
import software.amazon.awscdk.Stack;
import software.amazon.awscdk.services.dlm.CfnLifecyclePolicy;
import software.amazon.awscdk.services.dlm.CfnLifecyclePolicy.CreateRuleProperty;
import software.amazon.awscdk.services.dlm.CfnLifecyclePolicy.PolicyDetailsProperty;
import software.amazon.awscdk.services.dlm.CfnLifecyclePolicy.RetainRuleProperty;
import software.amazon.awscdk.services.dlm.CfnLifecyclePolicy.ScheduleProperty;
import software.amazon.awscdk.services.iam.Role;
import software.amazon.awscdk.services.iam.ServicePrincipal;
import software.constructs.Construct;

/**
 * Hourly and daily snapshots of the cluster's block volumes. They outlive the stack. A vault of AWS
 * Backup could not be deleted with the stack, and its name would be taken when the cluster is
 * created again.
 */
final class VolumeSnapshots extends Construct {
  /** As many days as EFS keeps its backups. */
  private static final int DAILY_KEPT = 35;

  private static final int HOURLY_KEPT = 24;

  VolumeSnapshots(Construct scope, ResourceNames resourceNames) {
    super(scope, "VolumeSnapshots");
    var permissions = new VolumePermissions(new PolicyStatements(Stack.of(this), resourceNames));
    Role role =
        Role.Builder.create(this, "Role")
            .assumedBy(new ServicePrincipal("dlm.amazonaws.com"))
            .inlinePolicies(PolicyStatements.inline("Snapshots", permissions.forSnapshots()))
            .build();
    NagExemptions.snapshotRole(role);
    CfnLifecyclePolicy.Builder.create(this, "Daily")
        .description("Snapshots of the volumes of " + resourceNames.stack())
        .state("ENABLED")
        .executionRoleArn(role.getRoleArn())
        .policyDetails(
            PolicyDetailsProperty.builder()
                .resourceTypes(List.of("VOLUME"))
                .targetTags(
                    List.of(
                        CfnTag.builder()
                            .key(BlockVolumes.CLUSTER_TAG)
                            .value(resourceNames.cluster().value())
                            .build()))
                .schedules(
                    List.of(schedule("daily", 24, DAILY_KEPT), schedule("hourly", 1, HOURLY_KEPT)))
                .build())
        .build();
  }

  /**
   * Both schedules start at the same time. Data Lifecycle Manager then takes one snapshot for both,
   * with the longer retention: https://docs.aws.amazon.com/ebs/latest/userguide/dlm-elements.html
   *
   * @param hours 1 is the least:
   *     https://docs.aws.amazon.com/dlm/latest/APIReference/API_CreateRule.html
   */
  private static ScheduleProperty schedule(String name, int hours, int kept) {
    return ScheduleProperty.builder()
        .name(name)
        .createRule(
            CreateRuleProperty.builder()
                .interval(hours)
                .intervalUnit("HOURS")
                .times(List.of("03:00"))
                .build())
        .retainRule(RetainRuleProperty.builder().count(kept).build())
        .copyTags(true)
        .build();
  }
}
