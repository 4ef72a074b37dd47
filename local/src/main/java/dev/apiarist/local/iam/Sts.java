package dev.apiarist.local.iam;

import dev.apiarist.local.aws.AwsException;
import dev.apiarist.local.aws.AwsRequest;
import dev.apiarist.local.aws.AwsResponse;
import dev.apiarist.local.aws.AwsService;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The Security Token Service. It tells who signed a request, and issues the roles of containers.
 */
public final class Sts implements AwsService {
  /** Every caller may perform it, even against a policy that denies it, as on AWS. */
  static final String GET_CALLER_IDENTITY = "sts:GetCallerIdentity";

  private static final String NAMESPACE = "https://sts.amazonaws.com/doc/2011-06-15/";

  private final Optional<Identities> identities;

  /** Creates a service without {@code AssumeRole}. */
  public Sts() {
    identities = Optional.empty();
  }

  public Sts(Identities identities) {
    this.identities = Optional.of(identities);
  }

  @Override
  public String signingName() {
    return "sts";
  }

  @Override
  public AwsResponse handle(AwsRequest request) {
    if (request.operation().equals("AssumeRole")) {
      return assumeRole(request, identities.orElseThrow(request::unsupported));
    }
    if (!request.name().equals(GET_CALLER_IDENTITY)) {
      throw request.unsupported();
    }
    return AwsResponse.xml(
        request
            .result(NAMESPACE)
            .text("Arn", request.caller().arn())
            .text("UserId", request.caller().userId())
            .text("Account", request.caller().account())
            .end());
  }

  /** Checks the caller's policy. The judges check the role's trust policy. */
  private static AwsResponse assumeRole(AwsRequest request, Identities identities) {
    Map<String, String> form =
        request.form(Set.of("RoleArn", "RoleSessionName", "DurationSeconds"));
    String arn = form.getOrDefault("RoleArn", "");
    identities.authorize(request.caller(), request.name(), arn, Map.of());
    if (identities.serviceSession().isZero()) {
      throw new AwsException(503, "ServiceUnavailable", "Service is unavailable");
    }
    long requested = Long.parseLong(form.getOrDefault("DurationSeconds", "3600"));
    Instant expires =
        Instant.now()
            .plusSeconds(Math.min(requested, identities.serviceSession().toSeconds()))
            .truncatedTo(ChronoUnit.SECONDS);
    Credentials issued =
        identities.assumeForService(
            arn.replaceFirst(".*/", ""), form.getOrDefault("RoleSessionName", ""), expires);
    return AwsResponse.xml(
        request
            .result(NAMESPACE)
            .open("Credentials")
            .text("AccessKeyId", issued.accessKey())
            .text("SecretAccessKey", issued.secretKey())
            .text("SessionToken", issued.sessionToken())
            .text("Expiration", expires)
            .end());
  }
}
