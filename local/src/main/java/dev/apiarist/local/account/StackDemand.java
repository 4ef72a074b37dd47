package dev.apiarist.local.account;

import dev.apiarist.json.Json;
import dev.apiarist.local.account.ImitatedAccount.Trait;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a template takes from an account. It reads only the template, so it judges the advice of
 * {@code ./apiarist preflight}, which reads only the configuration.
 */
record StackDemand(Map<String, @Nullable Object> template, AccountState state) {
  private static final String GROUP = "AWS::AutoScaling::AutoScalingGroup";

  private static final List<String> NAMES =
      List.of("AutoScalingGroupName", "FunctionName", "LogGroupName", "AliasName", "RoleName");

  /** Returns the messages with which AWS would fail the deployment. */
  List<String> refusals() {
    Set<String> refusals = new LinkedHashSet<>();
    BiConsumer<Boolean, String> refuse =
        (applies, message) -> {
          if (applies) {
            refusals.add(message);
          }
        };
    refuse.accept(state.is(Trait.NEW), "SSM parameter /cdk-bootstrap/hnb659fds/version not found");
    refuse.accept(state.is(Trait.UNVERIFIED), "PendingVerification");
    refuse.accept(exceeds(AccountState.VPCS, "vpcSet", "AWS::EC2::VPC"), "VpcLimitExceeded");
    refuse.accept(
        exceeds(AccountState.ADDRESSES, "addressesSet", "AWS::EC2::EIP"), "AddressLimitExceeded");
    refuse.accept(
        exceeds(AccountState.NAT_GATEWAYS, "natGatewaySet", "AWS::EC2::NatGateway"),
        "NatGatewayLimitExceeded");
    for (Object subnet : all("AWS::EC2::Subnet")) {
      refuse.accept(
          !state.zones.contains(zone(subnet)),
          "Fn::Select cannot select nonexistent value, or the zone is invalid");
    }
    for (Object function : all("AWS::Lambda::Function")) {
      long reserved = Json.longAt(function, 0, "ReservedConcurrentExecutions");
      refuse.accept(
          reserved > 0 && state.unreservedRuns() - reserved < 100,
          "ReservedConcurrentExecutions decreases account's UnreservedConcurrentExecution below its minimum value");
      refuse.accept(
          state.is(Trait.SMALL_FUNCTIONS) && Json.longAt(function, 0, "MemorySize") > 512,
          "'MemorySize' value failed to satisfy constraint: Member must have value less than or equal to 512");
      for (String subnet : subnets(Json.listAt(function, "VpcConfig", "SubnetIds"))) {
        refuse.accept(
            subnet.startsWith("subnet-")
                && !state.exits.getOrDefault(AccountState.tableOf(subnet), "").startsWith("nat-"),
            "the functions cannot work: CLOUD_UNAVAILABLE");
      }
    }
    for (Object resource : resources().values()) {
      refuse.accept(state.names.contains(name(resource)), name(resource) + " already exists");
    }
    for (Object alias : all("AWS::KMS::Alias")) {
      String key =
          Json.textAt(alias, "", "AliasName").replace("alias/apiarist-", "/apiarist/") + "/ca-key";
      refuse.accept(
          state.names.contains(key), "setup is not authorized to perform kms:Decrypt on " + key);
    }
    long cpus =
        state.list("instancesSet").stream()
            .mapToLong(it -> Json.longAt(it, 0, "cpuOptions", "coreCount"))
            .sum();
    for (Object instance : all("AWS::EC2::Instance")) {
      cpus += AccountState.size(Json.textAt(instance, "", "InstanceType")).cpus();
    }
    for (Object group : all(GROUP)) {
      List<String> types = types(group);
      refuse.accept(
          types.stream().noneMatch(state.types()::contains),
          "The specified instance type %s is not valid".formatted(types));
      if (minimum(group) > 0) {
        String type = types.getFirst();
        cpus += (long) minimum(group) * AccountState.size(type).cpus();
        refuse.accept(
            state.types().contains(type)
                && zones(group).noneMatch(zone -> state.offers(type, zone)),
            "Your requested instance type (%s) is not supported in your requested Availability Zone"
                .formatted(type));
        refuse.accept(
            state.is(Trait.FREE_PLAN) && !AccountState.FREE_TYPES.contains(type),
            "The specified instance type is not eligible for Free Tier");
      }
    }
    refuse.accept(
        cpus > state.quotas.getOrDefault(AccountState.CPUS, 0L),
        "You have requested more vCPU capacity than your current vCPU limit");
    refuse.accept(
        state.is(Trait.CROWDED)
            && state.grantees.stream()
                .noneMatch(it -> it.endsWith("/AWSServiceRoleForAutoScaling")),
        "Client.InternalError: Client error on launch");
    checkDomain(refuse);
    checkLists(refuse);
    return List.copyOf(refusals);
  }

  private void checkDomain(BiConsumer<Boolean, String> refuse) {
    for (Object record : all("AWS::Route53::RecordSet")) {
      String name = Json.textAt(record, "", "Name");
      refuse.accept(
          !Json.textAt(record, "", "HostedZoneId").equals(AccountState.ZONE), "NoSuchHostedZone");
      refuse.accept(
          !("." + name).endsWith("." + AccountState.DOMAIN),
          "RRSet with DNS name %s. is not permitted in zone".formatted(name));
      refuse.accept(
          state.records.getOrDefault(name, "").matches("A|CNAME"),
          "Tried to create resource record set %s but it already exists".formatted(name));
    }
    refuse.accept(
        state.is(Trait.PRIVATE_ZONE) && !all("AWS::CertificateManager::Certificate").isEmpty(),
        "The certificate stays PENDING_VALIDATION");
  }

  /** Every account has the default quotas for these lists. */
  private void checkLists(BiConsumer<Boolean, String> refuse) {
    for (Object role : all("AWS::IAM::Role")) {
      refuse.accept(
          Json.listAt(role, "ManagedPolicyArns").size() > 10,
          "Cannot exceed quota for PoliciesPerRole: 10");
    }
    for (Object launch : all("AWS::EC2::LaunchTemplate")) {
      refuse.accept(
          Json.listAt(launch, "LaunchTemplateData", "SecurityGroupIds").size() > 5,
          "SecurityGroupsPerInterfaceLimitExceeded");
    }
  }

  /** Adds the stack and what it uses to the account. */
  void occupy() {
    resources()
        .forEach(
            (id, resource) -> {
              state.names.add(name(resource).isEmpty() ? id : name(resource));
              state
                  .list("StackResourceSummaries")
                  .add(
                      Map.of(
                          "LogicalResourceId",
                          id,
                          "PhysicalResourceId",
                          name(resource).isEmpty() ? id : name(resource),
                          "ResourceType",
                          Json.textAt(resource, "", "Type"),
                          "ResourceStatus",
                          "CREATE_COMPLETE",
                          "LastUpdatedTimestamp",
                          "2026-01-01T00:00:00Z"));
            });
    all("AWS::Route53::RecordSet")
        .forEach(it -> state.records.put(Json.textAt(it, "", "Name"), "A"));
    all("AWS::EC2::VPC").forEach(_ -> state.addVpc("vpc-09"));
    all("AWS::EC2::NatGateway").forEach(_ -> state.addNatGateway());
    for (Object function : all("AWS::Lambda::Function")) {
      state.reservations.put(
          Json.textAt(function, "", "FunctionName"),
          Json.longAt(function, 0, "ReservedConcurrentExecutions"));
    }
    for (Object group : all(GROUP)) {
      for (int i = 0; i < minimum(group); i++) {
        state.addInstance(types(group).getFirst(), Json.textAt(group, "", "AutoScalingGroupName"));
      }
    }
  }

  private Map<String, @Nullable Object> resources() {
    return Json.objectAt(template, "Resources");
  }

  /** Returns the properties of all resources of a type. */
  private List<Map<String, @Nullable Object>> all(String type) {
    return resources().values().stream()
        .filter(it -> Json.textAt(it, "", "Type").equals(type))
        .map(it -> Json.objectAt(it, "Properties"))
        .toList();
  }

  private static String name(@Nullable Object resource) {
    if (Json.textAt(resource, "", "Type").equals("AWS::Route53::RecordSet")) {
      return Json.textAt(resource, "", "Properties", "Name");
    }
    return NAMES.stream()
        .flatMap(
            key ->
                Json.at(resource, "Properties", key) instanceof String name
                    ? Stream.of(name)
                    : Stream.empty())
        .findFirst()
        .orElse("");
  }

  private boolean exceeds(String quota, String list, String type) {
    return !all(type).isEmpty()
        && state.list(list).size() + all(type).size() > state.quotas.getOrDefault(quota, 0L);
  }

  private static int minimum(Object group) {
    return Integer.parseInt(Json.textAt(group, "0", "MinSize"));
  }

  private List<String> types(Object group) {
    String own = Json.textAt(group, "", "LaunchTemplate", "LaunchTemplateId", "Ref");
    return own.isEmpty()
        ? Json.listAt(group, "MixedInstancesPolicy", "LaunchTemplate", "Overrides").stream()
            .map(it -> Json.textAt(it, "", "InstanceType"))
            .toList()
        : List.of(
            Json.textAt(resources(), "", own, "Properties", "LaunchTemplateData", "InstanceType"));
  }

  /** Returns the IDs of the account's subnets, and the logical IDs of the stack's. */
  private static List<String> subnets(List<@Nullable Object> references) {
    return references.stream()
        .map(it -> it instanceof String id ? id : Json.textAt(it, "", "Ref"))
        .toList();
  }

  private Stream<String> zones(Object group) {
    return subnets(Json.listAt(group, "VPCZoneIdentifier")).stream()
        .map(
            id ->
                state.list("subnetSet").stream()
                    .filter(it -> id.equals(it.get("subnetId")))
                    .map(it -> Json.textAt(it, "", "availabilityZone"))
                    .findFirst()
                    .orElseGet(() -> zone(Json.objectAt(resources(), id, "Properties"))));
  }

  /** Returns "" if there is no such zone. */
  private String zone(Object subnet) {
    List<?> selection = Json.listAt(subnet, "AvailabilityZone", "Fn::Select");
    return selection.isEmpty()
        ? Json.textAt(subnet, "", "AvailabilityZone")
        : state.zones.stream()
            .skip(Long.parseLong(String.valueOf(selection.getFirst())))
            .findFirst()
            .orElse("");
  }
}
