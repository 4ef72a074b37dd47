package dev.apiarist.cli.access;

import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.toMap;

import dev.apiarist.aws.AwsClients;
import dev.apiarist.aws.AwsError;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.infra.config.Name;
import dev.apiarist.infra.stack.ResourceNames;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import software.amazon.awssdk.services.cloudformation.CloudFormationClient;
import software.amazon.awssdk.services.cloudformation.model.Output;
import software.amazon.awssdk.services.cloudformation.model.Stack;

/**
 * Reads a cluster's stack in CloudFormation. All methods throw {@link UnknownNameException} when it
 * does not exist, and {@link DependencyException} when AWS refuses or does not answer.
 */
public final class ClusterStack {
  private final CloudFormationClient cloudFormation;
  private final String cluster;
  private final String name;
  private final String region;

  /**
   * A resource of a stack.
   *
   * @param status such as {@code DELETE_FAILED}
   */
  public record StackResource(String type, String logicalId, String physicalId, String status) {
    /** Whether it has a type, and its logical ID starts with a prefix. */
    public boolean is(String type, String prefix) {
      return this.type.equals(type) && logicalId.startsWith(prefix);
    }
  }

  /**
   * A new status of a resource, or of the stack itself.
   *
   * @param reason AWS's words, or empty
   */
  public record StackEvent(Instant at, StackResource resource, String reason) {}

  ClusterStack(AwsClients clients, String cluster) {
    this.cloudFormation =
        clients
            .forSlowCalls()
            .sdk()
            .configure(CloudFormationClient.builder(), "cloudformation")
            .build();
    this.cluster = cluster;
    this.region = clients.region();
    this.name = new ResourceNames(new Name(cluster)).stack();
  }

  public Map<String, String> outputs() {
    return describe().outputs().stream()
        .collect(toMap(Output::outputKey, it -> requireNonNullElse(it.outputValue(), "")));
  }

  /** Returns the version of Apiarist that has deployed it; empty if it names none. */
  public String version() {
    return outputs().getOrDefault("Version", "");
  }

  /** Such as {@code ROLLBACK_FAILED}. */
  public String status() {
    return describe().stackStatusAsString();
  }

  public String template() {
    return call("GetTemplate", () -> cloudFormation.getTemplate(it -> it.stackName(name)))
        .templateBody();
  }

  /** Whether routes with a password redirect to HTTPS by themselves. */
  public boolean hasCertificate() {
    return outputs().containsKey("HttpsPort");
  }

  /**
   * Returns the resources that exist. A stack that has rolled back also lists those that were never
   * created or are deleted.
   */
  public List<StackResource> resources() {
    return withFailed().stream().filter(it -> !it.status().equals("CREATE_FAILED")).toList();
  }

  /** Also returns those whose creation has failed. Without a rollback, they may still run. */
  public List<StackResource> withFailed() {
    // DescribeStackResources would return only the first 100 resources of the stack.
    var pages = cloudFormation.listStackResourcesPaginator(it -> it.stackName(name));
    return call("ListStackResources", () -> pages.stackResourceSummaries().stream().toList())
        .stream()
        .map(
            it ->
                new StackResource(
                    it.resourceType(),
                    it.logicalResourceId(),
                    requireNonNullElse(it.physicalResourceId(), ""),
                    it.resourceStatusAsString()))
        .filter(it -> !it.status().equals("DELETE_COMPLETE"))
        .toList();
  }

  /** Returns the events since a time, newest first. */
  List<StackEvent> events(Instant since) {
    var pages = cloudFormation.describeStackEventsPaginator(it -> it.stackName(name));
    return call(
        "DescribeStackEvents",
        () ->
            pages.stackEvents().stream()
                .takeWhile(it -> !it.timestamp().isBefore(since))
                .map(
                    it ->
                        new StackEvent(
                            it.timestamp(),
                            new StackResource(
                                requireNonNullElse(it.resourceType(), ""),
                                requireNonNullElse(it.logicalResourceId(), ""),
                                requireNonNullElse(it.physicalResourceId(), ""),
                                requireNonNullElse(it.resourceStatusAsString(), "")),
                            requireNonNullElse(it.resourceStatusReason(), "")))
                .toList());
  }

  private Stack describe() {
    return call("DescribeStacks", () -> cloudFormation.describeStacks(it -> it.stackName(name)))
        .stacks()
        .getFirst();
  }

  private <T> T call(String operation, Supplier<T> call) {
    try {
      return AwsError.call("cloudformation " + operation, call);
    } catch (DependencyException failed) {
      // CloudFormation uses this code for many errors.
      if (failed.hasAwsCode("ValidationError") && failed.reason().contains("does not exist")) {
        throw new UnknownNameException(
            "there is no cluster "
                + cluster
                + " in "
                + region
                + ": check AWS_REGION, and the account of your credentials",
            failed);
      }
      throw failed;
    }
  }
}
