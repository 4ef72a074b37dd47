package dev.apiarist.local.iam;

import dev.apiarist.local.aws.Authenticator;
import dev.apiarist.local.aws.AwsCaller;
import dev.apiarist.local.aws.AwsException;
import dev.apiarist.local.aws.CallLog;
import dev.apiarist.local.aws.HttpCall;
import dev.apiarist.local.aws.SigV4;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Issues credentials and authenticates requests. The access key, the session token, the signature
 * and the role's policies are checked. The administrator has no policies.
 */
public final class Identities implements Authenticator {
  private final String account;
  private final RolePolicies policies;
  private final CallLog callLog = CallLog.fromClassPath();
  private final SecureRandom random = new SecureRandom();
  private final Map<String, Session> sessions = new ConcurrentHashMap<>();
  private final Credentials administrator = new Credentials("local", randomHex(20), "");

  /** The roles that nodes have assumed for their containers. */
  private final Set<String> serviceRoles = ConcurrentHashMap.newKeySet();

  private volatile Duration serviceSession = Duration.ofHours(1);

  private record Session(Credentials credentials, String role, String name, Instant expires) {}

  /** Creates the identities of an account. */
  public Identities(String account, RolePolicies policies) {
    this.account = account;
    this.policies = policies;
  }

  /** Issues credentials for a role session of an instance or a function. */
  public Credentials assume(String roleName, String sessionName) {
    return assume(roleName, sessionName, Instant.MAX);
  }

  /** Issues credentials for a container. Its role's policies are unknown here. */
  Credentials assumeForService(String roleName, String sessionName, Instant expires) {
    serviceRoles.add(roleName);
    return assume(roleName, sessionName, expires);
  }

  Duration serviceSession() {
    return serviceSession;
  }

  /** Sets how long new credentials of containers last. With zero, STS is unavailable for them. */
  public void serviceSession(Duration length) {
    serviceSession = length;
  }

  private Credentials assume(String roleName, String sessionName, Instant expires) {
    Credentials credentials = new Credentials("ASIA" + randomHex(8), randomHex(20), randomHex(100));
    sessions.put(credentials.accessKey(), new Session(credentials, roleName, sessionName, expires));
    return credentials;
  }

  /**
   * The credentials of the account's administrator. Other users of this machine must not know them,
   * because they give access to all nodes, whose containers can do almost everything on this
   * machine.
   */
  public Credentials administrator() {
    return administrator;
  }

  @Override
  public CallLog callLog() {
    return callLog;
  }

  @Override
  public AwsCaller authenticate(HttpCall call, SigV4 signature) {
    if (signature.accessKey().equals(administrator.accessKey())) {
      signature.verify(call, administrator.secretKey());
      return new AwsCaller(
          account, "arn:aws:iam::" + account + ":user/local", signature.accessKey());
    }
    Session session = sessions.get(signature.accessKey());
    String token = call.header("x-amz-security-token").orElse("");
    if (session == null || !session.credentials().sessionToken().equals(token)) {
      throw new AwsException(
          403,
          "UnrecognizedClientException",
          "The security token included in the request is invalid.");
    }
    if (Instant.now().isAfter(session.expires())) {
      throw new AwsException(
          403, "ExpiredToken", "The security token included in the request is expired");
    }
    signature.verify(call, session.credentials().secretKey());
    return new AwsCaller(
        account,
        "arn:aws:sts::%s:assumed-role/%s/%s".formatted(account, session.role(), session.name()),
        signature.accessKey());
  }

  /** Checks the policies of the caller's role for a request without condition keys. */
  public void authorize(AwsCaller caller, String action, String resource) {
    callLog.permission(caller, action, resource, Map.of());
    authorize(caller, action, resource, Map.of());
  }

  /**
   * Checks the use of a key for a parameter, whose ARN is the encryption context
   * (https://docs.aws.amazon.com/systems-manager/latest/userguide/secure-string-parameter-kms-encryption.html).
   */
  public void authorizeKey(AwsCaller caller, String action, String key, String parameter) {
    Map<String, List<String>> context =
        Map.of("kms:EncryptionContext:PARAMETER_ARN", List.of(parameter));
    callLog.permission(caller, action, key, context);
    authorize(caller, action, key, context);
  }

  @Override
  public void authorize(
      AwsCaller caller, String action, String resource, Map<String, List<String>> conditionKeys) {
    Session session = sessions.get(caller.accessKey());
    Map<String, List<String>> keys = new HashMap<>(conditionKeys);
    keys.put(RolePolicies.USER_ID, List.of(caller.userId()));
    if (session != null
        && !action.equals(Sts.GET_CALLER_IDENTITY)
        && !(serviceRoles.contains(session.role()) && isOpenToServices(action))
        && !policies.allows(session.role(), action, resource, keys)) {
      throw new AwsException(
          403,
          "AccessDeniedException",
          "User: %s is not authorized to perform: %s%s because no identity-based policy allows it"
              .formatted(
                  caller.arn(), action, resource.equals("*") ? "" : " on resource: " + resource));
    }
  }

  /** What queue workers and their reporters need. */
  private static boolean isOpenToServices(String action) {
    return action.startsWith("sqs:") || action.equals("cloudwatch:PutMetricData");
  }

  private String randomHex(int bytes) {
    byte[] value = new byte[bytes];
    random.nextBytes(value);
    return HexFormat.of().withUpperCase().formatHex(value);
  }
}
