package dev.apiarist.local.account;

import static java.util.Map.entry;

import dev.apiarist.local.aws.Authenticator;
import dev.apiarist.local.aws.AwsCaller;
import dev.apiarist.local.aws.AwsException;
import dev.apiarist.local.aws.AwsRequest;
import dev.apiarist.local.aws.AwsResponse;
import dev.apiarist.local.aws.AwsService;
import dev.apiarist.local.aws.CallLog;
import dev.apiarist.local.aws.HttpCall;
import dev.apiarist.local.aws.SigV4;
import dev.apiarist.local.cloud.LocalCloud;
import dev.apiarist.local.iam.Sts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Two users, and the roles that {@code cdk bootstrap} creates. An access key is its owner's name.
 * Signatures are not checked.
 */
public final class CdkRoles implements Authenticator, AwsService {
  /** The access key of a user who has only the permissions that docs/without-init.md asks for. */
  public static final String DEVELOPER = "developer";

  static final String ADMINISTRATOR = "administrator";

  /** The roles follow {@code cdk bootstrap --show-template}, but only by service and verb. */
  private static final Map<String, String> ALLOWED =
      Map.ofEntries(
          entry(ADMINISTRATOR, ".*"),
          entry(DEVELOPER, "sts:AssumeRole|cloudformation:ListStackResources"),
          entry("deploy", "cloudformation:.*|ssm:GetParameter"),
          entry("file-publishing", "s3:.*"),
          entry("lookup", ".*:(Describe|Filter|Get|List|Query).*"));

  private static final Pattern ROLE =
      Pattern.compile(
          "arn:aws:iam::(%s):role/cdk-hnb659fds-(.+)-role-\\1-\\w+-\\w+-\\d"
              .formatted(LocalCloud.ACCOUNT));

  private final CallLog callLog = CallLog.fromClassPath();

  CdkRoles() {}

  @Override
  public AwsCaller authenticate(HttpCall call, SigV4 signature) {
    String name = signature.accessKey();
    return new AwsCaller(
        LocalCloud.ACCOUNT, "arn:aws:iam::%s:user/%s".formatted(LocalCloud.ACCOUNT, name), name);
  }

  @Override
  public void authorize(
      AwsCaller caller, String action, String resource, Map<String, List<String>> conditionKeys) {
    if (!action.matches("sts:GetCallerIdentity|" + ALLOWED.getOrDefault(caller.accessKey(), ""))) {
      throw denied(caller, action);
    }
  }

  @Override
  public CallLog callLog() {
    return callLog;
  }

  @Override
  public String signingName() {
    return "sts";
  }

  @Override
  public AwsResponse handle(AwsRequest request) {
    if (!request.operation().equals("AssumeRole")) {
      return new Sts().handle(request);
    }
    Matcher role = ROLE.matcher(request.form().getOrDefault("RoleArn", ""));
    if (!role.matches()) {
      throw denied(request.caller(), request.name());
    }
    Map<String, ?> credentials =
        Map.ofEntries(
            entry("AccessKeyId", role.group(2)),
            entry("SecretAccessKey", "secret"),
            entry("SessionToken", "token"),
            entry("Expiration", Instant.now().plus(Duration.ofHours(1))));
    return BootstrappedAccount.result(request, Map.of("Credentials", credentials));
  }

  private static AwsException denied(AwsCaller caller, String action) {
    return new AwsException(
        403,
        action.startsWith("ec2:") ? "UnauthorizedOperation" : "AccessDenied",
        "User: %s is not authorized to perform: %s".formatted(caller.arn(), action));
  }
}
