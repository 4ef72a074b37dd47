package dev.apiarist.local.account;

import dev.apiarist.json.Json;
import dev.apiarist.local.account.ImitatedAccount.Trait;
import dev.apiarist.local.aws.AwsException;
import dev.apiarist.local.aws.AwsRequest;
import dev.apiarist.local.aws.AwsResponse;
import dev.apiarist.local.aws.AwsService;
import dev.apiarist.local.aws.HttpCall;
import dev.apiarist.local.cloud.LocalCloud;
import dev.apiarist.local.iam.Sts;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The few operations that an imitated account has of a service other than EC2. */
record AccountApi(String signingName, AccountState state) implements AwsService {
  static final List<String> SERVICES =
      List.of(
          "autoscaling",
          "cloudformation",
          "freetier",
          "iam",
          "kms",
          "lambda",
          "logs",
          "servicequotas",
          "ssm",
          "sts");

  private static final String TIME = "2026-01-01T00:00:00Z";

  @Override
  public Optional<String> restAction(HttpCall call) {
    return signingName.equals("lambda")
        ? Optional.of(
            call.path().endsWith("/account-settings")
                ? "GetAccountSettings"
                : "GetFunctionConcurrency")
        : Optional.empty();
  }

  @Override
  public AwsResponse handle(AwsRequest request) {
    if (state.is(Trait.NO_QUOTA_ACCESS)
        && request.operation().matches("GetServiceQuota|GetAccountSettings")) {
      throw new AwsException(
          400,
          "AccessDeniedException",
          "User: %s is not authorized to perform: %s"
              .formatted(request.caller().arn(), request.name()));
    }
    if (request.operation().equals("GetCallerIdentity")) {
      return new Sts().handle(request);
    }
    return signingName.matches("autoscaling|cloudformation|iam|sts")
        ? AwsResponse.xml(AccountEc2.write(request.result(""), query(request), "member").end())
        : AwsResponse.json(json(request));
  }

  private Map<String, ?> query(AwsRequest request) {
    Map<String, String> form = request.form();
    return switch (request.operation()) {
      case "ListStackResources" -> {
        if (state.list("StackResourceSummaries").isEmpty()) {
          throw new AwsException(
              400,
              "ValidationError",
              "Stack with id %s does not exist".formatted(form.get("StackName")));
        }
        yield Map.of("StackResourceSummaries", state.list("StackResourceSummaries"));
      }
      case "DescribeStacks" -> {
        String name = form.getOrDefault("StackName", "");
        if (!name.equals("CDKToolkit")) {
          throw request.unsupported();
        }
        if (state.is(Trait.NEW)) {
          throw new AwsException(
              400, "ValidationError", "Stack with id %s does not exist".formatted(name));
        }
        yield Map.of(
            "Stacks",
            List.of(
                Map.of("StackName", name, "CreationTime", TIME, "StackStatus", "CREATE_COMPLETE")));
      }
      case "AssumeRole" -> Map.of("PackedPolicySize", 0);
      case "SimulatePrincipalPolicy" ->
          Map.of(
              "EvaluationResults",
              AwsRequest.list(form, "ActionNames").stream()
                  .map(action -> Map.of("EvalActionName", action, "EvalDecision", decision(form)))
                  .toList());
      case "CreateServiceLinkedRole" ->
          throw new AwsException(400, "InvalidInput", "The role's name has been taken");
      case "GetRole" -> {
        String name = existing(form.getOrDefault("RoleName", ""), "NoSuchEntity");
        String arn = "arn:aws:iam::%s:role/%s".formatted(LocalCloud.ACCOUNT, name);
        yield Map.of(
            "Role",
            Map.of(
                "Path",
                "/",
                "RoleName",
                name,
                "RoleId",
                "AROA" + "A".repeat(17),
                "Arn",
                arn,
                "CreateDate",
                TIME));
      }

      case "DescribeAutoScalingGroups" -> Map.of("AutoScalingGroups", List.of());
      default -> throw request.unsupported();
    };
  }

  /** A condition that denies other regions also matches a simulation that names none. */
  private String decision(Map<String, String> simulation) {
    return state.is(Trait.FIXED_POLICIES) && !simulation.containsValue(LocalCloud.REGION)
        ? "explicitDeny"
        : "allowed";
  }

  private Map<String, ?> json(AwsRequest request) {
    Object input = request.json();
    String quota =
        Json.textAt(input, "", "ServiceCode") + "/" + Json.textAt(input, "", "QuotaCode");
    return switch (request.operation()) {
      case "GetAccountSettings" ->
          Map.of(
              "AccountLimit",
              Map.of(
                  "ConcurrentExecutions",
                  state.lambdaRuns,
                  "UnreservedConcurrentExecutions",
                  state.unreservedRuns()));
      case "GetFunctionConcurrency" ->
          Optional.ofNullable(state.reservations.get(request.http().path().split("/", -1)[3]))
              .map(runs -> Map.of("ReservedConcurrentExecutions", runs))
              .orElse(Map.of());
      case "GetServiceQuota" -> Map.of("Quota", Map.of("Value", (double) quota(quota)));
      case "RequestServiceQuotaIncrease" -> {
        state.quotas.put(quota, Math.max(quota(quota), Json.longAt(input, 0, "DesiredValue")));
        yield Map.of();
      }
      case "GetAccountPlanState" -> plan();
      case "UpgradeAccountPlan" -> {
        state.traits.remove(Trait.FREE_PLAN);
        yield plan();
      }
      case "GetParameter" ->
          Map.of("Parameter", Map.of("Value", parameter(Json.textAt(input, "", "Name"))));
      case "DescribeParameters" ->
          Map.of(
              "Parameters",
              Json.textsAt(Json.listAt(input, "ParameterFilters").getFirst(), "Values").stream()
                  .filter(state.names::contains)
                  .map(
                      name -> Map.of("Name", name, "KeyId", AccountState.EBS_KEY.replace('1', '2')))
                  .toList());
      case "DescribeLogGroups" ->
          Map.of(
              "logGroups",
              state.names.stream()
                  .filter(
                      name ->
                          name.startsWith(Json.textAt(input, "", "logGroupNamePrefix"))
                              && !name.endsWith("-key"))
                  .map(name -> Map.of("logGroupName", name))
                  .toList());
      case "DeleteParameters" -> delete(Json.textsAt(input, "Names"));
      case "DeleteLogGroup" -> delete(List.of(Json.textAt(input, "", "logGroupName")));
      case "DeleteAlias" -> delete(List.of(Json.textAt(input, "", "AliasName")));
      default -> key(request, input);
    };
  }

  private Map<String, ?> key(AwsRequest request, Object input) {
    String id = Json.textAt(input, "", "KeyId");
    String grantee = Json.textAt(input, "", "GranteePrincipal");
    return switch (request.operation()) {
      case "DescribeKey" -> {
        String key = id.equals(AccountState.EBS_KEY) ? id : existing(id, "NotFoundException");
        yield Map.of(
            "KeyMetadata",
            Map.of(
                "KeyId",
                key,
                "Arn",
                AccountState.EBS_KEY,
                "KeyState",
                "Enabled",
                "KeyManager",
                "CUSTOMER"));
      }
      case "GetKeyPolicy" ->
          Map.of(
              "Policy",
              """
              {"Statement": [{"Effect": "Allow", "Principal": {"AWS": "arn:aws:iam::000000000000:root"},
                "Action": "kms:*", "Resource": "*"}]}
              """);
      case "ListGrants" ->
          Map.of(
              "Grants",
              state.grantees.contains(grantee)
                  ? List.of(Map.of("GranteePrincipal", grantee))
                  : List.of());
      case "CreateGrant" -> {
        state.grantees.add(grantee);
        yield Map.of();
      }
      default -> throw request.unsupported();
    };
  }

  private long quota(String code) {
    return Optional.ofNullable(state.quotas.get(code))
        .orElseThrow(
            () -> new AwsException(400, "NoSuchResourceException", "The quota does not exist."));
  }

  private Map<String, ?> plan() {
    return Map.of(
        "accountId",
        LocalCloud.ACCOUNT,
        "accountPlanType",
        state.is(Trait.FREE_PLAN) ? "FREE" : "PAID",
        "accountPlanStatus",
        "ACTIVE");
  }

  private String parameter(String name) {
    if (name.startsWith("/aws/service/")) {
      return "ami-" + (name.contains("arm64") ? "a" : "b").repeat(8);
    }
    if (name.equals("/cdk-bootstrap/hnb659fds/version") && !state.is(Trait.NEW)) {
      return "30";
    }
    throw new AwsException(400, "ParameterNotFound", "");
  }

  private String existing(String name, String error) {
    if (!state.names.contains(name)) {
      throw new AwsException(400, error, name + " is not found.");
    }
    return name;
  }

  private Map<String, ?> delete(List<String> names) {
    names.forEach(state.names::remove);
    return Map.of();
  }
}
