package dev.apiarist.infra.stack;

import dev.apiarist.cluster.BlockVolumes;
import dev.apiarist.json.Json;
import java.util.List;
import java.util.Map;
import software.amazon.awscdk.services.iam.PolicyStatement;

/**
 * The permissions for block volumes. They reach only volumes and snapshots with a tag of their own,
 * so not the disks of instances.
 */
record VolumePermissions(PolicyStatements policyStatements) {
  /** For Data Lifecycle Manager, whose snapshots get the tags of their volumes. */
  List<PolicyStatement> forSnapshots() {
    return List.of(
        PolicyStatements.allowEverywhere(
            "Describe", "ec2:DescribeInstances", "ec2:DescribeSnapshots", "ec2:DescribeVolumes"),
        allow("ReadVolumes", List.of("ec2:CreateSnapshot"), "volume", own()),
        PolicyStatements.allow(
            "CreateSnapshots",
            List.of("ec2:CreateSnapshot", "ec2:CreateTags"),
            List.of(arn("snapshot"))),
        allow("DeleteSnapshots", List.of("ec2:DeleteSnapshot"), "snapshot", own()));
  }

  /** For the controller. */
  List<PolicyStatement> statements() {
    String cluster = cluster();
    String requestTag = "aws:RequestTag/" + BlockVolumes.CLUSTER_TAG;
    Map<String, String> own = own();
    return List.of(
        // These actions do not support resources.
        PolicyStatements.allowEverywhere(
            "DescribeVolumes", "ec2:DescribeSnapshots", "ec2:DescribeVolumes"),
        allow("CreateVolumes", List.of("ec2:CreateVolume"), "volume", Map.of(requestTag, cluster)),
        allow("RestoreSnapshots", List.of("ec2:CreateVolume"), "snapshot", own),
        tagNew(requestTag),
        allow(
            "MoveVolumes",
            List.of("ec2:AttachVolume", "ec2:DetachVolume", "ec2:ModifyVolume"),
            "volume",
            own),
        allow(
            "MoveVolumesOfInstances",
            List.of("ec2:AttachVolume", "ec2:DetachVolume"),
            "instance",
            Map.of("aws:ResourceTag/apiarist:cluster", cluster)),
        markUsed(),
        PolicyStatements.allow(
            "RecordVolumes",
            List.of("ssm:GetParameters", "ssm:PutParameter", "ssm:DeleteParameters"),
            List.of(
                policyStatements.arn("ssm", "parameter", "apiarist/" + cluster + "/volumes/*"))),
        useDefaultKey());
  }

  /** The list of keys keeps the mark of a kept disk off block volumes. */
  private PolicyStatement tagNew(String requestTag) {
    return PolicyStatements.onlyIf(
        allow(
            "TagVolumes",
            List.of("ec2:CreateTags"),
            "volume",
            Json.object(requestTag, cluster(), "ec2:CreateAction", "CreateVolume")),
        "ForAllValues:StringEquals",
        Map.of(
            "aws:TagKeys",
            List.of("Name", "apiarist:volume", BlockVolumes.CLUSTER_TAG, BlockVolumes.BLANK_TAG)));
  }

  /** A request without keys would delete all tags, and would satisfy {@code ForAllValues}. */
  private PolicyStatement markUsed() {
    PolicyStatement statement =
        allow("MarkVolumesUsed", List.of("ec2:DeleteTags"), "volume", own());
    statement.addCondition(
        "ForAllValues:StringEquals", Map.of("aws:TagKeys", List.of(BlockVolumes.BLANK_TAG)));
    statement.addCondition("Null", Map.of("aws:TagKeys", "false"));
    return statement;
  }

  /**
   * An account can make a key of its own the default for EBS. EC2 then uses it with the caller's
   * permissions: https://docs.aws.amazon.com/ebs/latest/userguide/ebs-encryption-requirements.html
   */
  private PolicyStatement useDefaultKey() {
    return PolicyStatements.allowTagged(
        "EncryptVolumes",
        List.of(
            "kms:CreateGrant",
            "kms:Decrypt",
            "kms:DescribeKey",
            "kms:GenerateDataKeyWithoutPlaintext",
            "kms:ReEncryptFrom",
            "kms:ReEncryptTo"),
        List.of(policyStatements.arn("kms", "key", "*")),
        Map.of("kms:ViaService", "ec2." + policyStatements.stack().getRegion() + ".amazonaws.com"));
  }

  private String cluster() {
    return policyStatements.resourceNames().cluster().value();
  }

  private Map<String, String> own() {
    return Map.of("aws:ResourceTag/" + BlockVolumes.CLUSTER_TAG, cluster());
  }

  private String arn(String resource) {
    // The ARNs of snapshots have no account.
    return policyStatements.inAnyAccount(resource);
  }

  private PolicyStatement allow(
      String sid, List<String> actions, String resource, Map<String, ?> tags) {
    return PolicyStatements.allowTagged(sid, actions, List.of(arn(resource)), tags);
  }
}
