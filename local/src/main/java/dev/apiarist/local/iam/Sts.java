package dev.apiarist.local.iam;

import dev.apiarist.local.aws.AwsRequest;
import dev.apiarist.local.aws.AwsResponse;
import dev.apiarist.local.aws.AwsService;

/** The Security Token Service. It tells who signed a request. */
public final class Sts implements AwsService {
  /** Every caller may perform it, even against a policy that denies it, as on AWS. */
  static final String GET_CALLER_IDENTITY = "sts:GetCallerIdentity";

  @Override
  public String signingName() {
    return "sts";
  }

  @Override
  public AwsResponse handle(AwsRequest request) {
    if (!request.name().equals(GET_CALLER_IDENTITY)) {
      throw request.unsupported();
    }
    return AwsResponse.xml(
        request
            .result("https://sts.amazonaws.com/doc/2011-06-15/")
            .text("Arn", request.caller().arn())
            .text("UserId", request.caller().userId())
            .text("Account", request.caller().account())
            .end());
  }
}
