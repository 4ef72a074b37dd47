package dev.apiarist.local.account;

import dev.apiarist.local.account.ImitatedAccount.Trait;
import dev.apiarist.local.aws.AwsException;
import dev.apiarist.local.aws.AwsRequest;
import dev.apiarist.local.aws.AwsResponse;
import dev.apiarist.local.aws.AwsService;
import dev.apiarist.local.aws.SigV4;
import dev.apiarist.local.cloud.LocalCloud;

/**
 * Puts the account's service control policies in front of a service
 * (https://docs.aws.amazon.com/accounts/latest/reference/scps-and-rcps-for-projects.html).
 */
record ControlPolicies(AwsService service, AccountState state) implements AwsService.Wrapper {

  @Override
  public AwsResponse handle(AwsRequest request) {
    if (denies(request)) {
      throw new AwsException(
          403,
          errorCode(),
          "User: %s is not authorized to perform: %s with an explicit deny in a service control policy"
              .formatted(request.caller().arn(), request.name()));
    }
    return service.handle(request);
  }

  private boolean denies(AwsRequest request) {
    if (state.is(Trait.NO_PRICES) && signingName().equals("pricing")) {
      return true;
    }
    // No policy can deny GetCallerIdentity.
    if (!state.is(Trait.FIXED_POLICIES) || request.operation().equals("GetCallerIdentity")) {
      return false;
    }
    return request.name().matches("iam:.*Provider.*")
        || !SigV4.of(request.http()).orElseThrow().region().equals(LocalCloud.REGION);
  }

  private String errorCode() {
    return switch (signingName()) {
      case "ec2" -> "UnauthorizedOperation";
      case "autoscaling", "cloudformation", "iam", "route53", "sts" -> "AccessDenied";
      default -> "AccessDeniedException";
    };
  }
}
