package dev.apiarist.cli.logs;

import dev.apiarist.aws.AwsClients;
import dev.apiarist.local.aws.AwsEndpoint;
import dev.apiarist.local.aws.AwsRequest;
import dev.apiarist.local.aws.AwsResponse;
import dev.apiarist.local.aws.AwsService;
import dev.apiarist.local.cloudwatch.CloudWatchLogs;
import dev.apiarist.local.iam.Credentials;
import dev.apiarist.local.iam.Identities;
import dev.apiarist.local.iam.RolePolicies;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** An account with the local cloud's CloudWatch Logs, and with the outputs of a cluster. */
public final class LogAccount implements AutoCloseable {
  static final String GROUP = "/apiarist/shop/containers";

  private final RolePolicies policies = new RolePolicies();
  private final Identities identities = new Identities("000000000000", policies);
  private final AwsEndpoint endpoint = new AwsEndpoint("127.0.0.1", 0, identities);
  private final Set<String> streams = new HashSet<>();
  private volatile String account = "1";
  private volatile String output = "ContainerLogGroup";

  public LogAccount(InstantSource clock) {
    CloudWatchLogs logs =
        new CloudWatchLogs("arn:aws:logs:eu-west-1:000000000000:log-group", identities, clock);
    logs.add(GROUP, Duration.ofDays(30));
    endpoint.add(logs);
    endpoint.add(new Outputs());
    endpoint.add(new Caller());
  }

  public void keepLogsOnNodes() {
    output = "Other";
  }

  /** Returns the variables of a user who may call only these actions. */
  public Map<String, String> shell(String... actions) {
    String role = "role" + List.of(actions).hashCode();
    policies.attach(
        role,
        Map.of(
            "Statement",
            List.of(Map.of("Effect", "Allow", "Action", List.of(actions), "Resource", "*"))));
    Credentials user = identities.assume(role, "user");
    return Map.of(
        "AWS_ENDPOINT_URL", endpoint.uri().toString(),
        "AWS_REGION", "eu-west-1",
        "AWS_ACCESS_KEY_ID", user.accessKey(),
        "AWS_SECRET_ACCESS_KEY", user.secretKey(),
        "AWS_SESSION_TOKEN", user.sessionToken());
  }

  AwsClients clients(String action) {
    return AwsClients.of(shell(action), InstantSource.system());
  }

  /** Writes a line as the node of a task such as {@code web.1} does. */
  public void write(String task, Instant time, String... messages) {
    String stream = task + ".abcdefghijklmnopqrstuvwxy/0123456789ab";
    if (streams.add(stream)) {
      call("CreateLogStream", Map.of("logGroupName", GROUP, "logStreamName", stream));
    }
    List<?> events =
        Stream.of(messages)
            .map(it -> Map.of("timestamp", time.toEpochMilli(), "message", it))
            .toList();
    call(
        "PutLogEvents",
        Map.of("logGroupName", GROUP, "logStreamName", stream, "logEvents", events));
  }

  private void call(String operation, Map<String, ?> input) {
    var _ = clients("logs:*").aws().json("logs", "1.1", "Logs_20140328", operation, input);
  }

  @Override
  public void close() {
    endpoint.close();
  }

  public void changeAccount() {
    account = "2";
  }

  private final class Caller implements AwsService {
    @Override
    public String signingName() {
      return "sts";
    }

    @Override
    public AwsResponse handle(AwsRequest request) {
      return AwsResponse.xml(
          """
          <GetCallerIdentityResponse><GetCallerIdentityResult>
          <Arn>arn:aws:iam::%s:user/me</Arn>
          </GetCallerIdentityResult></GetCallerIdentityResponse>
          """
              .formatted(account));
    }
  }

  private final class Outputs implements AwsService {
    @Override
    public String signingName() {
      return "cloudformation";
    }

    @Override
    public AwsResponse handle(AwsRequest request) {
      return AwsResponse.xml(
          """
          <DescribeStacksResponse><DescribeStacksResult><Stacks><member><Outputs>
          <member><OutputKey>%s</OutputKey><OutputValue>%s</OutputValue></member>
          </Outputs></member></Stacks></DescribeStacksResult></DescribeStacksResponse>
          """
              .formatted(output, GROUP));
    }
  }
}
