package dev.apiarist.infra.stack;

import dev.apiarist.cluster.BlockVolumes;
import dev.apiarist.cluster.group.KeptDisk;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import software.amazon.awscdk.services.iam.PolicyStatement;

/**
 * The controller's permissions for the root disks of nodes, which have the cluster's tag from their
 * launch template. It can delete only a disk that it has marked, and can mark no block volume.
 */
record DiskPermissions(PolicyStatements policyStatements) {
  private static final String OF_CLUSTER = "aws:ResourceTag/apiarist:cluster";
  private static final String IS_BLOCK_VOLUME = "aws:ResourceTag/" + BlockVolumes.CLUSTER_TAG;

  List<PolicyStatement> statements() {
    return List.of(
        // This action does not support resources.
        PolicyStatements.allowEverywhere("ListDisks", "ec2:DescribeVolumes"),
        mark(),
        changeTags("UnmarkDisks", "ec2:DeleteTags", KeptDisk.MARK_TAGS),
        keep(),
        // The volume is an optional resource of this action, so EC2 may check it too.
        onDisks("KeepDisks", "ec2:ModifyInstanceAttribute"),
        delete());
  }

  private PolicyStatement mark() {
    List<String> keys =
        Stream.concat(
                KeptDisk.MARK_TAGS.stream(),
                Stream.of(KeptDisk.DETACHED_TAG, KeptDisk.ANNOUNCED_TAG, KeptDisk.KEEP_TAG))
            .toList();
    PolicyStatement statement = changeTags("MarkDisks", "ec2:CreateTags", keys);
    statement.addCondition(
        "StringEqualsIfExists", Map.of("aws:RequestTag/" + KeptDisk.CLUSTER_TAG, cluster()));
    return statement;
  }

  /** A request without keys would delete all tags, and would satisfy {@code ForAllValues}. */
  private PolicyStatement changeTags(String sid, String action, List<String> keys) {
    PolicyStatement statement = onDisks(sid, action);
    statement.addCondition("ForAllValues:StringEquals", Map.of("aws:TagKeys", keys));
    statement.addCondition("Null", Map.of("aws:TagKeys", "false"));
    return statement;
  }

  /**
   * The same action could change an instance's user data, which the condition denies. EC2 may omit
   * the key for a complex attribute such as the block devices, so it cannot be required
   * (https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/iam-policies-for-amazon-ec2.html).
   */
  private PolicyStatement keep() {
    PolicyStatement statement =
        allow("KeepDisksOfInstances", "ec2:ModifyInstanceAttribute", "instance");
    statement.addCondition(
        "StringEqualsIgnoreCaseIfExists",
        Map.of("ec2:Attribute", List.of("blockDeviceMapping", "blockDeviceMappings")));
    return statement;
  }

  private PolicyStatement delete() {
    PolicyStatement statement = onDisks("DeleteKeptDisks", "ec2:DeleteVolume");
    statement.addCondition(
        "StringEquals", Map.of("aws:ResourceTag/" + KeptDisk.CLUSTER_TAG, cluster()));
    statement.addCondition("Null", Map.of("aws:ResourceTag/" + KeptDisk.KEEP_TAG, "true"));
    return statement;
  }

  /** A user may have given a block volume the cluster's tag, for example to allocate its cost. */
  private PolicyStatement onDisks(String sid, String action) {
    PolicyStatement statement = allow(sid, action, "volume");
    statement.addCondition("Null", Map.of(IS_BLOCK_VOLUME, "true"));
    return statement;
  }

  private PolicyStatement allow(String sid, String action, String resource) {
    return PolicyStatements.allowTagged(
        sid,
        List.of(action),
        List.of(policyStatements.inAnyAccount(resource)),
        Map.of(OF_CLUSTER, cluster()));
  }

  private String cluster() {
    return policyStatements.resourceNames().cluster().value();
  }
}
