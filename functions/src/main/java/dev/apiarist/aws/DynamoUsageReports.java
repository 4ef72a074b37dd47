package dev.apiarist.aws;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.use.Disk;
import dev.apiarist.cluster.use.LoadWatch;
import dev.apiarist.cluster.use.UsageReports;
import dev.apiarist.cluster.use.VolumeSpace;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.ScanRequest;
import software.amazon.awssdk.services.dynamodb.model.ScanResponse;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemRequest;

/**
 * Reads the table that {@code apiarist-usage.sh} writes. An item has these attributes:
 *
 * <ul>
 *   <li>{@code pk}: the sender's {@code aws:userid}, {@code <role ID>:<instance ID>}. IAM checks
 *       it.
 *   <li>{@code at}: epoch seconds.
 *   <li>{@code use}: {@code <CPU> <memory>} of the node, then {@code ;<container> <CPU> <memory>
 *       <cache>} for each container and {@code ;<container> killed} for each kill. CPU is in
 *       thousandths, and memory in MiB. The disk is {@code ;disk <percent> <free MiB> <percent of
 *       inodes>}. Each mounted block volume is {@code ;volume <name> <percent> <percent of inodes>
 *       <size in MiB>}. A container above its threshold also has {@code ;rise <container> <CPU>}.
 *   <li>{@code thresholds}: those that the node has. Nodes of earlier versions leave it out.
 *   <li>{@code newThresholds}: written by the controller. The node's next report replaces the item,
 *       and gets them in its answer.
 * </ul>
 *
 * <p>Entries of another form are skipped, so that later versions can add some.
 */
record DynamoUsageReports(SdkClients sdk, String table) implements UsageReports {
  /** Enough for 1,000 containers. An item can have 400 KB. */
  static final int LONGEST = 32_000;

  private static final Pattern KEY = Pattern.compile("[A-Z0-9]+:(i-[0-9a-f]{8,17})");
  private static final Pattern SECONDS = Pattern.compile("[0-9]{1,11}");

  // With eight digits, the values of many containers add up without overflow.
  private static final Pattern NODE = Pattern.compile("([0-9]{1,8}) ([0-9]{1,8})");
  private static final Pattern CONTAINER =
      Pattern.compile("([0-9a-f]{12}) (?:killed|([0-9]{1,8}) ([0-9]{1,8}) ([0-9]{1,8}))");

  private static final Pattern DISK =
      Pattern.compile(";disk (100|[0-9]{1,2}) ([0-9]{1,8}) (100|[0-9]{1,2})(?:;|$)");
  private static final Pattern VOLUME =
      Pattern.compile(";volume ([\\w.-]+) (100|[0-9]{1,2}) (100|[0-9]{1,2}) ([0-9]{1,8})(?=;|$)");

  private static final Pattern RISE = Pattern.compile(";rise ([0-9a-f]{12}) ([0-9]{1,8})(?=;|$)");

  @Override
  public Map<InstanceId, Report> read() {
    return scan(ScanRequest.builder().tableName(table));
  }

  @Override
  public Map<InstanceId, Report> readLatest() {
    return scan(ScanRequest.builder().tableName(table).consistentRead(true));
  }

  @Override
  public void setThresholds(String key, String thresholds) {
    UpdateItemRequest request =
        UpdateItemRequest.builder()
            .tableName(table)
            .key(Map.of("pk", AttributeValue.fromS(key)))
            .updateExpression("SET newThresholds = :thresholds")
            .conditionExpression("attribute_exists(pk)")
            .expressionAttributeValues(Map.of(":thresholds", AttributeValue.fromS(thresholds)))
            .build();
    DynamoTable.Updated _ =
        DynamoTable.conditional(
            "UpdateItem", () -> sdk.dynamoDb().updateItem(request).attributes());
  }

  private Map<InstanceId, Report> scan(ScanRequest.Builder request) {
    Map<InstanceId, Report> reports = new HashMap<>();
    ScanResponse page;
    do {
      ScanRequest next = request.build();
      page = AwsError.call("dynamodb Scan", () -> sdk.dynamoDb().scan(next));
      page.items().forEach(item -> add(item, reports));
      request.exclusiveStartKey(page.lastEvaluatedKey());
    } while (page.hasLastEvaluatedKey());
    return reports;
  }

  private static void add(Map<String, AttributeValue> item, Map<InstanceId, Report> reports) {
    Matcher key = KEY.matcher(attribute(item, "pk").map(AttributeValue::s).orElse(""));
    String at = attribute(item, "at").map(AttributeValue::n).orElse("");
    String use = attribute(item, "use").map(AttributeValue::s).orElse("");
    if (key.matches() && SECONDS.matcher(at).matches() && use.length() <= LONGEST) {
      // An instance that got another role has two items.
      parse(Instant.ofEpochSecond(Long.parseLong(at)), use, watch(item, key.group(), use))
          .ifPresent(
              report ->
                  reports.merge(
                      new InstanceId(key.group(1)),
                      report,
                      (one, other) -> one.at().isAfter(other.at()) ? one : other));
    }
  }

  private static Optional<AttributeValue> attribute(Map<String, AttributeValue> item, String name) {
    return Optional.ofNullable(item.get(name));
  }

  private static Optional<LoadWatch> watch(
      Map<String, AttributeValue> item, String key, String use) {
    Map<String, Long> rises = new HashMap<>();
    RISE.matcher(use).results().forEach(it -> rises.put(it.group(1), Long.valueOf(it.group(2))));
    return attribute(item, "newThresholds")
        .or(() -> attribute(item, "thresholds"))
        .map(AttributeValue::s)
        .map(it -> new LoadWatch(key, it, rises));
  }

  private static Optional<Report> parse(Instant at, String use, Optional<LoadWatch> watch) {
    String[] entries = use.split(";", -1);
    Matcher node = NODE.matcher(entries[0]);
    if (!node.matches()) {
      return Optional.empty();
    }
    Map<String, Container> containers = new HashMap<>();
    Set<String> killed = new HashSet<>();
    for (String text : entries) {
      Matcher entry = CONTAINER.matcher(text);
      if (!entry.matches()) {
        continue;
      }
      if (entry.group(2) == null) {
        killed.add(entry.group(1));
      } else {
        containers.put(
            entry.group(1),
            new Container(resources(entry.group(2), entry.group(3)), bytes(entry.group(4))));
      }
    }
    return Optional.of(
        new Report(
            at,
            resources(node.group(1), node.group(2)),
            containers,
            killed,
            disk(use),
            volumes(use),
            watch));
  }

  private static Optional<Disk> disk(String use) {
    return DISK.matcher(use)
        .results()
        .findFirst()
        .map(
            it ->
                new Disk(
                    Integer.parseInt(it.group(1)),
                    Long.parseLong(it.group(2)),
                    Integer.parseInt(it.group(3))));
  }

  private static Map<String, VolumeSpace> volumes(String use) {
    Map<String, VolumeSpace> volumes = new HashMap<>();
    Matcher entry = VOLUME.matcher(use);
    while (entry.find()) {
      volumes.put(
          entry.group(1),
          new VolumeSpace(
              Integer.parseInt(entry.group(2)),
              Integer.parseInt(entry.group(3)),
              Long.parseLong(entry.group(4))));
    }
    return volumes;
  }

  private static Resources resources(String milliCpus, String mebibytes) {
    return new Resources(Long.parseLong(milliCpus) * 1_000_000, bytes(mebibytes));
  }

  private static long bytes(String mebibytes) {
    return Long.parseLong(mebibytes) << 20;
  }
}
