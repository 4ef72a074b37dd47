package dev.apiarist.local.ports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.group.Instance;
import dev.apiarist.cluster.port.InstanceDescriptions;
import dev.apiarist.fake.MutableClock;
import dev.apiarist.local.autoscaling.GroupDefinition.Placement;
import dev.apiarist.local.autoscaling.GroupDefinition.TemplateVersion;
import dev.apiarist.local.aws.TestEndpoint;
import dev.apiarist.local.dynamodb.DynamoDb;
import dev.apiarist.local.ec2.Ec2;
import dev.apiarist.local.ec2.FakeMachines;
import dev.apiarist.local.ec2.LaunchTemplate;
import dev.apiarist.local.iam.Identities;
import dev.apiarist.local.iam.RolePolicies;
import dev.apiarist.local.sqs.Queue;
import dev.apiarist.local.sqs.QueueSettings;
import dev.apiarist.local.sqs.Sqs;
import dev.apiarist.local.ssm.Ssm;
import java.net.URI;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.BillingMode;
import software.amazon.awssdk.services.dynamodb.model.KeySchemaElement;

/** Runs the contracts against the local cloud. */
class LocalPortsTest extends AwsPortsContract {
  private static final String ACCOUNT = "000000000000";

  private final AtomicInteger tables = new AtomicInteger();
  private final MutableClock clock = new MutableClock();
  private final DynamoDb database = DynamoDb.start();
  private final Sqs queues =
      new Sqs(ACCOUNT, "us-east-1", URI.create("http://127.0.0.1"), InstantSource.system());
  private final Identities identities = new Identities(ACCOUNT, new RolePolicies());
  private final Ssm parameters =
      new Ssm("arn:aws:ssm:us-east-1:" + ACCOUNT + ":parameter", identities, clock);
  private final Ec2 ec2 =
      new Ec2(URI.create("http://127.0.0.1"), new FakeMachines(), identities, event -> {}, clock);
  private final TestEndpoint endpoint = new TestEndpoint(database, queues, parameters, ec2);

  LocalPortsTest() {
    String arn = "arn:aws:sqs:us-east-1:" + ACCOUNT + ":steps";
    queues.add(new Queue("steps", arn, QueueSettings.DEFAULTS, clock));
  }

  @AfterAll
  void stop() {
    endpoint.close();
    ec2.close();
    database.close();
  }

  /** The instances of a disrupted zone cannot be described, those of other zones can. */
  @Test
  void describesInstancesZoneByZoneDuringAnOutage() {
    ec2.add(new LaunchTemplate("lt", "ami-local", "t4g.small", "", "node", Map.of()));
    Map<InstanceId, String> zones =
        Stream.of("us-east-1a", "us-east-1b", "us-east-1c")
            .collect(Collectors.toMap(this::launch, zone -> zone));
    ec2.disrupt("us-east-1b");

    InstanceDescriptions described = InstanceDescriptions.read(aws().instances(), zones);

    assertThat(described.found().values())
        .extracting(Instance::zone)
        .containsExactlyInAnyOrder("us-east-1a", "us-east-1c");
    assertThat(described.unreadable()).extracting(zones::get).containsExactly("us-east-1b");
  }

  private InstanceId launch(String zone) {
    return new InstanceId(
        ec2.launch(
            new TemplateVersion("lt", "1"),
            Optional.empty(),
            new Placement(zone, "subnet"),
            Map.of()));
  }

  @Override
  URI endpoint() {
    return endpoint.uri();
  }

  @Override
  AwsSessionCredentials credentials() {
    return (AwsSessionCredentials) endpoint.credentials().resolveCredentials();
  }

  @Override
  String queue() {
    return queues.url(endpoint.uri(), "steps");
  }

  @Override
  String emptyTable() {
    String name = "table-" + tables.incrementAndGet();
    try (DynamoDbClient dynamo = dynamo()) {
      dynamo.createTable(
          table ->
              table
                  .tableName(name)
                  .billingMode(BillingMode.PAY_PER_REQUEST)
                  .attributeDefinitions(text("pk"), text("sk"))
                  .keySchema(key("pk", "HASH"), key("sk", "RANGE")));
    }
    return name;
  }

  private static AttributeDefinition text(String attribute) {
    return AttributeDefinition.builder().attributeName(attribute).attributeType("S").build();
  }

  private static KeySchemaElement key(String attribute, String type) {
    return KeySchemaElement.builder().attributeName(attribute).keyType(type).build();
  }
}
