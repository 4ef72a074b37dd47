package dev.apiarist.cli.preflight;

import static dev.apiarist.cluster.DependencyException.unless;

import dev.apiarist.aws.XmlElement;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.infra.config.Architecture;
import dev.apiarist.infra.config.ClusterConfig.GroupConfig;
import dev.apiarist.infra.config.MachineImage;
import dev.apiarist.infra.config.NetworkConfig;
import dev.apiarist.json.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks what an instance needs to start, besides its type. */
record LaunchChecks(Target target) {
  private static final String AUTO_SCALING = "AWSServiceRoleForAutoScaling";

  List<Finding> images() {
    return target.groups().stream()
        .map(GroupConfig::architecture)
        .distinct()
        .flatMap(architecture -> image(architecture).stream())
        .toList();
  }

  /** Returns the SSM parameter or the ID of the image. */
  private String source(Architecture architecture) {
    MachineImage image = target.config.image();
    return image.pipeline() == MachineImage.Pipeline.USE
        ? target.names.builtImage(image, architecture)
        : image.parameter(architecture).orElse(image.from());
  }

  private Optional<String> imageId(Architecture architecture) {
    String source = source(architecture);
    return source.startsWith("/") ? Target.parameter(target.aws, source) : Optional.of(source);
  }

  private Optional<Finding> image(Architecture architecture) {
    MachineImage wanted = target.config.image();
    String source = source(architecture);
    List<String> standard =
        wanted.isSingleArchitecture()
            ? List.of(
                Finding.set("image.from", "amazon-linux-2023"), Finding.remove("image.rootDevice"))
            : List.of("choose another image.from");
    Optional<XmlElement> found = imageId(architecture).flatMap(this::describe);
    if (found.isEmpty()) {
      return Optional.of(
          Finding.problem("There is no machine image %s in %s.".formatted(source, target.region()))
              .fix(
                  wanted.pipeline() == MachineImage.Pipeline.USE
                      ? List.of(Finding.set("image.pipeline", "build"))
                      : standard));
    }
    String actual = found.get().text("architecture");
    if (!actual.equals(architecture.awsName())) {
      return Optional.of(
          Finding.problem(
                  "The machine image %s is for %s, but the instance types are for %s."
                      .formatted(source, actual, architecture.awsName()))
              .fix(standard)
              .fix("choose instance types for " + actual));
    }
    return found
        .map(it -> it.text("rootDeviceName"))
        .filter(device -> !device.equals(wanted.rootDevice()))
        .map(
            device ->
                Finding.problem(
                        "The root device of %s is %s, so diskSize and the encryption would apply to a second disk."
                            .formatted(source, device))
                    .fix(Finding.set("image.rootDevice", device)));
  }

  private Optional<XmlElement> describe(String id) {
    return unless(
            "InvalidAMIID",
            () -> target.aws.describe("DescribeImages", "imagesSet", Map.of("ImageId.1", id)))
        .flatMap(images -> images.stream().findFirst());
  }

  /**
   * Asks whether EC2 would launch a manager. A dry run always ends with an error
   * (https://docs.aws.amazon.com/AWSEC2/latest/APIReference/errors-overview.html). Only those about
   * the account count, because Auto Scaling has other permissions than the user. A verification may
   * end before the groups launch.
   */
  List<Finding> dryRun() {
    GroupConfig managers = target.config.managers();
    Optional<String> image = imageId(managers.architecture());
    if (image.isEmpty()) {
      return List.of();
    }
    Map<String, String> request =
        new HashMap<>(Map.of("DryRun", "true", "MinCount", "1", "MaxCount", "1"));
    request.put("ImageId", image.get());
    request.put("InstanceType", managers.instanceType().value());
    if (target.config.network() instanceof NetworkConfig.ExistingVpc vpc) {
      request.put("SubnetId", vpc.subnets().getFirst());
    }
    try {
      var _ =
          unless(
              "DryRunOperation",
              () -> target.aws.query("ec2", "2016-11-15", "RunInstances", request));
      return List.of();
    } catch (DependencyException refused) {
      if (!refused.hasAwsCode("PendingVerification", "Blocked", "OptInRequired")) {
        throw refused;
      }
      boolean isPending = refused.hasAwsCode("PendingVerification");
      return List.of(
          Finding.problemIf(
                  !isPending,
                  "EC2 refuses to launch a manager. "
                      + (isPending
                          ? "The deployment fails unless AWS verifies the account first. "
                          : "")
                      + refused.getMessage())
              .fix(
                  "follow that message, or open a case: https://console.aws.amazon.com/support/home"));
    }
  }

  /**
   * The nodes' disks use the account's default key. Only the key's policy or a grant can allow that
   * (https://docs.aws.amazon.com/autoscaling/ec2/userguide/key-policy-requirements-EBS-encryption.html).
   */
  List<Finding> diskKey() {
    String id =
        target.aws.query("ec2", "2016-11-15", "GetEbsDefaultKmsKeyId", Map.of()).text("kmsKeyId");
    if (id.endsWith("alias/aws/ebs")) {
      return List.of();
    }
    Object key = Json.at(kms("DescribeKey", Map.of("KeyId", id)), "KeyMetadata");
    String arn = Json.textAt(key, id, "Arn");
    String state = Json.textAt(key, "Enabled", "KeyState");
    // An image of the user's may have its own key, which the disks then keep.
    boolean isUsed = !target.config.image().isSingleArchitecture();
    if (state.matches("Disabled|PendingDeletion")) {
      List<String> steps = new ArrayList<>(List.of(target.run("kms enable-key --key-id " + arn)));
      if (state.equals("PendingDeletion")) {
        steps.addFirst(target.run("kms cancel-key-deletion --key-id " + arn));
      }
      steps.addFirst("make sure that nobody has retired the key on purpose");
      return List.of(
          Finding.problemIf(
                  isUsed, "The account's default key for EBS is in the state %s.".formatted(state))
              .fix(steps)
              .fix(
                  "choose AWS's key for all new volumes of the account in this region",
                  target.run("ec2 reset-ebs-default-kms-key-id")));
    }
    String role = target.roleArn("aws-service-role/autoscaling.amazonaws.com/" + AUTO_SCALING);
    if (Json.textAt(key, "", "KeyManager").equals("AWS") || mayAllowAutoScaling(arn)) {
      return List.of();
    }
    // The role does not exist before the account's first group, and KMS may refuse its ARN.
    Object grants =
        unless(
                "InvalidArnException",
                () -> kms("ListGrants", Map.of("KeyId", arn, "GranteePrincipal", role)))
            .orElse(Map.of());
    if (!Json.listAt(grants, "Grants").isEmpty()
        || Boolean.TRUE.equals(Json.at(grants, "Truncated"))) {
      return List.of();
    }
    return List.of(
        Finding.problemIf(isUsed, "Auto Scaling may not use the account's default key for EBS.")
            .fix(
                "create its role if that is missing: aws iam create-service-linked-role --aws-service-name autoscaling.amazonaws.com"
                    + target.aws.profileOption(),
                target.run(
                    "kms create-grant --key-id %s --grantee-principal %s --operations Encrypt Decrypt ReEncryptFrom ReEncryptTo GenerateDataKey GenerateDataKeyWithoutPlaintext DescribeKey CreateGrant"
                        .formatted(arn, role))));
  }

  /** Conditions are not evaluated: any statement for the role or for everyone counts. */
  private boolean mayAllowAutoScaling(String key) {
    String policy =
        Json.textAt(
            kms("GetKeyPolicy", Map.of("KeyId", key, "PolicyName", "default")), "", "Policy");
    return policy.contains(AUTO_SCALING)
        || Json.write(Json.parse(policy)).matches(".*\"(Principal|AWS)\":\\[?\"\\*\".*");
  }

  private Object kms(String operation, Map<String, String> input) {
    return target.aws.json("kms", "1.1", "TrentService." + operation, input);
  }
}
