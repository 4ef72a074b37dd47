package dev.apiarist.local.dynamodb;

import dev.apiarist.json.Json;
import dev.apiarist.local.aws.AwsException;
import dev.apiarist.local.aws.AwsRequest;
import dev.apiarist.local.aws.AwsResponse;
import dev.apiarist.local.aws.AwsService;
import dev.apiarist.local.aws.Pessimism;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * DynamoDB in memory (docs/adr/0139-a-release-that-may-be-distributed.md). It refuses by name every
 * operation, parameter, type and function that Apiarist does not use. It never deletes an expired
 * item, because DynamoDB may take days to do so.
 */
public final class DynamoDb implements AwsService, AutoCloseable {
  private static final String EXPRESSIONS = "ExpressionAttributeNames ExpressionAttributeValues ";
  private static final String WRITE =
      EXPRESSIONS + "ConditionExpression ReturnValues ReturnValuesOnConditionCheckFailure ";
  private static final String PAGE =
      EXPRESSIONS + "ConsistentRead ExclusiveStartKey FilterExpression Limit ";

  /** The supported operations, with their parameters besides {@code TableName}. */
  private static final Map<String, String> PARAMETERS =
      Map.ofEntries(
          Map.entry(
              "CreateTable", "AttributeDefinitions BillingMode KeySchema StreamSpecification"),
          Map.entry("DescribeTable", ""),
          Map.entry("DeleteTable", ""),
          Map.entry("UpdateTimeToLive", "TimeToLiveSpecification"),
          Map.entry("DescribeTimeToLive", ""),
          Map.entry("GetItem", "Key ConsistentRead"),
          Map.entry("PutItem", WRITE + "Item"),
          Map.entry("UpdateItem", WRITE + "Key UpdateExpression"),
          Map.entry("DeleteItem", WRITE + "Key"),
          Map.entry("Query", PAGE + "KeyConditionExpression ScanIndexForward"),
          Map.entry("Scan", PAGE));

  private final Map<String, Table> tables = new HashMap<>();
  private final Optional<Pessimism> pessimism;

  /** Without pessimism, pages are full and reads are current. */
  DynamoDb(Optional<Pessimism> pessimism) {
    this.pessimism = pessimism;
  }

  /** Starts without tables. Pages are often short, and only consistent reads are always current. */
  public static DynamoDb start() {
    return new DynamoDb(Optional.of(Pessimism.of("dynamodb-table")));
  }

  /**
   * Calls an operation for the local cloud itself.
   *
   * @throws AwsException with DynamoDB's error
   */
  public synchronized Map<String, @Nullable Object> call(
      String operation, Map<String, @Nullable Object> request) {
    requireSupported(operation, request);
    String name = Json.textAt(request, "", "TableName");
    if (!name.matches("[\\w.-]{3,255}")) {
      throw invalid("TableName must have 3 to 255 letters, digits, '_', '-' or '.': " + name);
    }
    if (operation.equals("CreateTable")
        && tables.putIfAbsent(name, new Table(request, pessimism)) != null) {
      throw new AwsException(400, "ResourceInUseException", "Table already exists: " + name);
    }
    Table table = table(name);
    return switch (operation) {
      case "CreateTable" -> Json.object("TableDescription", table.describe("ACTIVE"));
      case "DescribeTable" -> Json.object("Table", table.describe("ACTIVE"));
      case "DeleteTable" -> {
        tables.remove(name);
        yield Json.object("TableDescription", table.describe("DELETING"));
      }
      case "UpdateTimeToLive" -> table.updateTimeToLive(request);
      case "DescribeTimeToLive" -> table.describeTimeToLive();
      case "GetItem" -> table.items().get(request);
      case "PutItem" -> table.items().put(request);
      case "UpdateItem" -> table.items().update(request);
      case "DeleteItem" -> table.items().delete(request);
      case "Query" -> table.items().query(request);
      case "Scan" -> table.items().scan(request);
      default -> throw new IllegalStateException(operation + " has parameters but no code");
    };
  }

  private static void requireSupported(String operation, Map<String, @Nullable Object> request) {
    String parameters = PARAMETERS.get(operation);
    if (parameters == null) {
      throw AwsException.unsupported("operation dynamodb:" + operation);
    }
    List<String> known = List.of(("TableName " + parameters).split(" ", 0));
    AwsRequest.requireKnown("dynamodb:" + operation, request.keySet(), known::contains);
  }

  /** The stream of a table. */
  public synchronized TableStream stream(String table) {
    return table(table).stream();
  }

  private Table table(String name) {
    Table table = tables.get(name);
    if (table == null) {
      throw new AwsException(400, "ResourceNotFoundException", "Requested resource not found");
    }
    return table;
  }

  @Override
  public String signingName() {
    return "dynamodb";
  }

  /**
   * The partition key that a request reads or writes. For operations that the functions do not use,
   * it is empty, which no policy allows.
   *
   * @see <a
   *     href="https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/specifying-conditions.html">
   *     dynamodb:LeadingKeys</a>
   */
  @Override
  public Map<String, List<String>> conditionKeys(AwsRequest request) {
    String key =
        switch (request.operation()) {
          case "PutItem" -> Json.textAt(request.json(), "", "Item", "pk", "S");
          case "GetItem", "UpdateItem", "DeleteItem" ->
              Json.textAt(request.json(), "", "Key", "pk", "S");
          case "Query" -> queryKey(request.json());
          default -> "";
        };
    return Map.of("dynamodb:LeadingKeys", List.of(key));
  }

  private static String queryKey(Map<String, @Nullable Object> query) {
    String value = Json.textAt(query, "", "KeyConditionExpression").replaceFirst("^pk = ", "");
    return Json.textAt(query, "", "ExpressionAttributeValues", value, "S");
  }

  @Override
  public AwsResponse handle(AwsRequest request) {
    try {
      return response(200, call(request.operation(), request.json()));
    } catch (Items.ConditionFailed failed) {
      return response(400, failed.body());
    }
  }

  /** The SDK verifies the checksum that DynamoDB sends. */
  private static AwsResponse response(int status, Map<String, @Nullable Object> tree) {
    String body = Json.write(tree);
    CRC32 checksum = new CRC32();
    checksum.update(body.getBytes(StandardCharsets.UTF_8));
    return new AwsResponse(status, body, Map.of("x-amz-crc32", Long.toString(checksum.getValue())));
  }

  static AwsException invalid(String message) {
    return new AwsException(400, "ValidationException", message);
  }

  @Override
  public synchronized void close() {
    tables.clear();
  }
}
