package dev.apiarist.cli.deploy;

import dev.apiarist.cli.access.AccountLimits;
import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.ClusterStack.StackResource;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.Iam;
import dev.apiarist.cli.access.UnknownNameException;
import dev.apiarist.cli.preflight.Finding;
import dev.apiarist.cluster.DependencyException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What the commands read and prepare in the user's account and region. A user may have no
 * permissions but those for the CDK's roles and the stack's resources, so the other answers can be
 * empty: unknown.
 *
 * @param warnings receives the reason for each unknown answer
 */
record Account(AwsAccess aws, Consumer<Finding> warnings) {
  Optional<String> id() {
    return read("the account's ID", () -> aws.caller().account());
  }

  /**
   * Binds an assembly to this account and region. Otherwise the CDK chooses them, and prefers a
   * {@code profile} or {@code region} in {@code cdk.json} or {@code ~/.cdk.json} to the shell's.
   */
  void bind(Path assembly) throws IOException {
    Path manifest = assembly.resolve("manifest.json");
    String place = "aws://%s/%s".formatted(id().orElse("unknown-account"), aws.clients().region());
    Files.writeString(
        manifest,
        Files.readString(manifest).replace("aws://unknown-account/unknown-region", place));
  }

  /** The options that make a printed command use this region and profile. */
  String options() {
    return " --region " + aws.clients().region() + aws.profileOption();
  }

  /** Reads with the CDK's read-only role, or else with the user's permissions, as the CDK does. */
  Account withLookupRole(String qualifier) {
    try {
      AwsAccess.Caller caller = aws.caller();
      String role =
          "arn:%1$s:iam::%2$s:role/cdk-%3$s-lookup-role-%2$s-%4$s"
              .formatted(caller.partition(), caller.account(), qualifier, aws.clients().region());
      return new Account(aws.withRole(role), warnings);
    } catch (DependencyException refused) {
      return this;
    }
  }

  /** Returns only if CloudFormation says that a cluster has no stack. */
  void requireDeleted(String cluster) {
    try {
      var _ = aws.stack(cluster).resources();
    } catch (UnknownNameException deleted) {
      return;
    } catch (DependencyException | CommandException unknown) {
      throw new CommandException(
          "cannot check that the cluster %s is removed: %s"
              .formatted(cluster, unknown.getMessage()),
          unknown);
    }
    throw new CommandException(
        "the cluster %s is not removed: its stack still exists in %s"
            .formatted(cluster, aws.clients().region()));
  }

  /** Returns the resources that a cluster's stack has now. This answer is never unknown. */
  List<StackResource> resources(String cluster) {
    try {
      return aws.stack(cluster).resources();
    } catch (UnknownNameException noStack) {
      return List.of();
    }
  }

  /** Returns the status of a cluster's stack, such as {@code ROLLBACK_FAILED}; "" without one. */
  Optional<String> status(String cluster) {
    return read(
        "the stack's status",
        () -> {
          try {
            return aws.stack(cluster).status();
          } catch (UnknownNameException noStack) {
            return "";
          }
        });
  }

  /** Returns the version of Apiarist that has deployed a cluster; empty if it is unknown. */
  String version(String cluster) {
    try {
      return aws.stack(cluster).version();
    } catch (DependencyException | CommandException unknown) {
      return "";
    }
  }

  /** Returns the version of an existing stack's node script; 0 for a stack of 0.6 or earlier. */
  Optional<Integer> nodeScriptVersion(String cluster) {
    return read(
        "whether the nodes become out of date",
        () ->
            Integer.parseInt(aws.stack(cluster).outputs().getOrDefault("NodeScriptVersion", "0")));
  }

  /**
   * Returns the roles that have a stack's deploy policy, which CloudFormation cannot delete then.
   */
  List<String> deployRoles(List<StackResource> deployed) {
    return deployed.stream()
        .filter(it -> it.is("AWS::IAM::ManagedPolicy", "DeployPolicy"))
        .findFirst()
        .flatMap(
            it -> read("the roles that may deploy", () -> new Iam(aws).rolesWith(it.physicalId())))
        .orElse(List.of());
  }

  /**
   * Creates Auto Scaling's role, minutes before the first group needs it. An account's first group
   * would create it too, but can fail because IAM has not spread it yet:
   * https://github.com/RaJiska/terraform-aws-fck-nat/issues/85
   */
  void createAutoScalingRole() {
    Map<String, String> request = Map.of("AWSServiceName", "autoscaling.amazonaws.com");
    // IAM's answer if the role exists: https://github.com/DataDog/pathfinding-labs/issues/23
    String exists = "InvalidInput";
    var _ =
        read(
            "whether Auto Scaling has its service-linked role",
            () -> new Iam(aws).callUnless(exists, "CreateServiceLinkedRole", request));
  }

  /** Returns how many concurrent Lambda runs no function has reserved. */
  Optional<Long> unreservedConcurrency() {
    return read("the account's Lambda concurrency", new AccountLimits(aws)::unreservedConcurrency);
  }

  /** Returns how many concurrent runs a function has reserved. */
  Optional<Long> reservedConcurrency(String function) {
    return read(
        "the concurrency of " + function,
        () -> new AccountLimits(aws).reservedConcurrency(function));
  }

  /** Returns the instance types that the region offers. */
  Optional<Set<String>> instanceTypes() {
    return read("the region's instance types", new AccountLimits(aws)::instanceTypes);
  }

  private <T> Optional<T> read(String subject, Supplier<T> call) {
    try {
      return Optional.of(call.get());
    } catch (DependencyException | CommandException failed) {
      warnings.accept(Finding.notChecked(subject, failed));
      return Optional.empty();
    }
  }
}
