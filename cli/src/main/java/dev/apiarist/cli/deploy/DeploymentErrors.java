package dev.apiarist.cli.deploy;

import dev.apiarist.cli.access.ServiceControlPolicy;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Explains the usual errors of a deployment. AWS gives most of them no code, so they are recognised
 * by their words
 * (https://docs.aws.amazon.com/autoscaling/ec2/userguide/ts-as-instancelaunchfailure.html).
 */
final class DeploymentErrors {
  private record Known(Pattern words, String advice) {
    Known(String words, String advice) {
      this(Pattern.compile(words, Pattern.CASE_INSENSITIVE), advice);
    }
  }

  static final String NOT_JOINED =
      "Instances did not join the swarm in time. The logs of the nodes and of the function enroll"
          + " show how far they came. In an update, surplus nodes that cannot leave may also be the"
          + " cause: see ./apiarist status CLUSTER.";

  private static final String RAISE =
      "In the Service Quotas console, under Amazon EC2, raise this region's %s quota for the instance family (usually Standard).";

  /** The first match counts. The general errors come last, because they quote their cause. */
  private static final List<Known> KNOWN =
      List.of(
          new Known(
              "your current vCPU limit|VcpuLimitExceeded",
              "The account's vCPU quota is too low. " + RAISE.formatted("On-Demand")),
          new Known(
              "Max ?spot ?instance ?count ?exceeded",
              "The account's quota of Spot vCPUs is too low. " + RAISE.formatted("Spot")),
          new Known(
              "instance type is not eligible for Free Tier",
              "The account is on the Free plan, which refuses most instance types. Upgrade it to a"
                  + " paid plan, or use m7i-flex.large with amd64 images, as ./apiarist init --new-account does."),
          new Known(
              "account is currently being verified|this region is being validated",
              "AWS is still verifying the account for this region, which can take four hours."
                  + " Deploy again when its email has arrived."),
          new Known(
              "account is currently blocked",
              "AWS has blocked the account. Ask AWS Support to verify it."),
          new Known(
              "does not support creating load balancers",
              "AWS does not allow this account to create load balancers yet, and a site needs one."
                  + " Only AWS Support can allow them: open a case under Account and billing, which is free."),
          new Known(
              "MemorySize.* less than or equal to 512",
              "AWS gives this account's functions at most 512 MB. Add this line: functions: {memory: 512MiB}"),
          new Known(
              "the NAT instance cannot|WaitCondition timed out",
              "The NAT instance did not forward traffic. To pay for a NAT gateway instead, set network.nat: gateway."),
          new Known(
              "do not have sufficient \\S+ capacity|no Spot capacity|Insufficient(Instance)?Capacity"
                  + "|UnfulfillableCapacity",
              "AWS has no instances of this type at the moment. Try again later, or choose another"
                  + " instanceType."),
          new Known(
              "not supported in your requested Availability Zone"
                  + "|requested configuration is currently not supported",
              "A zone does not offer this instance type. Choose another instanceType, or other"
                  + " network.zones."),
          new Known(
              "Client\\.InvalidKMSKey|Client error on launch",
              "Auto Scaling probably may not use the KMS key that encrypts the account's disks. Allow"
                  + " it in the key's policy:"
                  + " https://docs.aws.amazon.com/autoscaling/ec2/userguide/key-policy-requirements-EBS-encryption.html"),
          new Known(
              "maximum number of (VPCs|addresses|internet gateways)|exceed the limit of \\d+ NAT",
              "A quota of the region's networks is used up. Delete a VPC that you do not need, raise"
                  + " the quota, or name your own VPC in network.vpcId."),
          new Known(
              "decreases account's UnreservedConcurrentExecution",
              "The account's Lambda quota is too low for a reservation. Set webhook.concurrency: 0."),
          new Known(
              "listener already exists on this port",
              "A service has opened this port through ingress.publish. See"
                  + " docs/runbook.md#a-deployment-fails."),
          new Known(
              "resource record set .*already exists|RRSet .*conflict",
              "The domain already points elsewhere. ./apiarist preflight --config FILE names the"
                  + " records, and says how to deploy without changing them."),
          new Known(
              "RRSet .*is not permitted in zone|No hosted zone found",
              "Set ingress.zone to the ID of the zone that contains ingress.domain. To list your"
                  + " zones: aws route53 list-hosted-zones"),
          new Known(ServiceControlPolicy.REFUSAL, ServiceControlPolicy.ADVICE.replace("\n ", "")),
          new Known(
              "already exists",
              "The name is taken. Find out what uses it. ./apiarist preflight --config FILE lists"
                  + " what an earlier cluster has left."),
          new Known(
              "cannot work: CLOUD_UNAVAILABLE",
              "The functions cannot reach AWS. Give the private subnets a route through a NAT"
                  + " gateway."),
          new Known(
              "cannot work: ACCESS_DENIED",
              "Allow the named call in your service control policy or VPC endpoint policy."),
          new Known(
              "not authorized to perform",
              "A policy denies the named call. Check your service control policies, and the"
                  + " policies that you gave to ./apiarist bootstrap."),
          new Known("Lifecycle Action .*was abandoned|Group did not stabilize", NOT_JOINED));

  private DeploymentErrors() {}

  /** Returns what an error means and what to do; empty for an unknown error. */
  static Optional<String> advice(String error) {
    return KNOWN.stream()
        .filter(it -> it.words().matcher(error).find())
        .findFirst()
        .map(Known::advice);
  }
}
