package dev.apiarist.local.ports;

import static software.amazon.awssdk.services.dynamodb.model.AttributeValue.fromN;
import static software.amazon.awssdk.services.dynamodb.model.AttributeValue.fromS;

import dev.apiarist.aws.AwsClients;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.use.UsageReports;
import dev.apiarist.cluster.use.UsageReports.Report;
import dev.apiarist.cluster.use.UsageReportsContract;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.KeySchemaElement;

/** The nodes' reports in a table, to which a faulty node may write anything under its own key. */
abstract class UsageTableContract extends UsageReportsContract {
  private static final AttributeValue AT = fromN(Long.toString(NOW.getEpochSecond()));

  private final AwsClients aws;
  private final DynamoDbClient dynamo;
  private final String table = UsageReports.table(UUID.randomUUID().toString());

  UsageTableContract(AwsClients aws, DynamoDbClient dynamo) {
    this.aws = aws;
    this.dynamo = dynamo;
  }

  @AfterEach
  void deleteTable() {
    dynamo.deleteTable(it -> it.tableName(table));
    dynamo.close();
  }

  @Override
  protected UsageReports empty() {
    dynamo.createTable(
        it ->
            it.tableName(table)
                .billingMode("PAY_PER_REQUEST")
                .attributeDefinitions(
                    AttributeDefinition.builder().attributeName("pk").attributeType("S").build())
                .keySchema(KeySchemaElement.builder().attributeName("pk").keyType("HASH").build()));
    return aws.usageReports(table);
  }

  @Override
  protected void send(InstanceId instance, Report report) {
    StringBuilder use = new StringBuilder(text(report.node()));
    report
        .containers()
        .forEach(
            (id, it) ->
                use.append(";%s %s %d".formatted(id, text(it.use()), it.cacheBytes() >> 20)));
    report.killed().forEach(id -> use.append(";").append(id).append(" killed"));
    Map<String, AttributeValue> item = new HashMap<>();
    report
        .watch()
        .ifPresent(
            watch -> {
              watch
                  .rises()
                  .forEach((id, milliCpus) -> use.append(";rise %s %d".formatted(id, milliCpus)));
              item.put("thresholds", fromS(watch.thresholds()));
            });
    item.put("pk", fromS("AROA1:" + instance));
    item.put("at", fromN(Long.toString(report.at().getEpochSecond())));
    item.put("use", fromS(use.toString()));
    dynamo.putItem(it -> it.tableName(table).item(item));
  }

  @Test
  void leavesOutMalformedItemsAndKeepsTheOthers() {
    UsageReports reports = empty();
    String huge = "1 1" + ";0123456789ab 1 1 1".repeat(20_000);
    int instance = 0;
    for (String use : List.of("", ";", "-1 5", "1e3 5", "9".repeat(30) + " 5", "1", huge)) {
      put("AROA1:i-%08x".formatted(instance++), AT, fromS(use));
    }
    for (AttributeValue at :
        List.of(fromN("1.5"), fromN("-1"), fromN("9".repeat(30)), fromS("1"))) {
      put("AROA1:i-%08x".formatted(instance++), at, fromS("1 1"));
    }
    put("AROA1:i-ffffffff", AT, AttributeValue.fromM(Map.of("use", fromN("0.5"))));
    put("AROA1:alice", AT, fromS("1 1"));
    dynamo.putItem(it -> it.tableName(table).item(Map.of("pk", fromS("AROA1:i-eeeeeeee"))));

    send(INSTANCE, report(NOW, 250));

    await(reports, Map.of(INSTANCE, report(NOW, 250)));
  }

  @Test
  void skipsEntriesThatItDoesNotKnow() {
    UsageReports reports = empty();

    put("AROA1:" + INSTANCE, AT, fromS("5 1;disk 80;0123456789ab -1 1 1;;ba9876543210 killed"));

    Resources node = new Resources(5_000_000, 1 << 20);
    await(reports, Map.of(INSTANCE, new Report(NOW, node, Map.of(), Set.of("ba9876543210"))));
  }

  @Test
  void takesTheNewestItemOfAnInstanceThatHadOtherRoles() {
    UsageReports reports = empty();
    put("AROA0:" + INSTANCE, AT, fromS("1 1"));
    put("AROA2:" + INSTANCE, AT, fromS("1 1"));

    send(INSTANCE, report(NOW.plusSeconds(30), 250));

    await(reports, Map.of(INSTANCE, report(NOW.plusSeconds(30), 250)));
  }

  private static String text(Resources use) {
    return use.nanoCpus() / 1_000_000 + " " + (use.memoryBytes() >> 20);
  }

  private void put(String key, AttributeValue at, AttributeValue use) {
    dynamo.putItem(it -> it.tableName(table).item(Map.of("pk", fromS(key), "at", at, "use", use)));
  }
}
