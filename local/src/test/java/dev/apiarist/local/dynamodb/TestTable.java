package dev.apiarist.local.dynamodb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.json.Json;
import dev.apiarist.local.aws.AwsException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A table of the local cloud. Requests are the members of a JSON object, with single quotes. */
class TestTable {
  static final String OK = "OK";
  static final String INVALID = "ValidationException";
  static final String KEY = "'pk': {'S': 'a'}, 'sk': {'S': '1'}";
  static final String ITEM =
      KEY + ", 'word': {'S': 'b'}, 'n': {'N': '9'}, 'inputs': {'M': {'x': {'S': ''}}}";
  static final String SCHEMA =
      """
      'BillingMode': 'PAY_PER_REQUEST',
      'AttributeDefinitions': [{'AttributeName': 'pk', 'AttributeType': 'S'},
        {'AttributeName': 'sk', 'AttributeType': 'S'}],
      'KeySchema': [{'AttributeName': 'pk', 'KeyType': 'HASH'},
        {'AttributeName': 'sk', 'KeyType': 'RANGE'}],
      'StreamSpecification': {'StreamEnabled': true, 'StreamViewType': 'NEW_IMAGE'}
      """;

  private final DynamoDb database = new DynamoDb(Optional.empty());
  private final String name = "table-" + UUID.randomUUID();

  final void createWithAnItem() {
    assertThat(outcome("CreateTable", SCHEMA)).isEqualTo(OK);
    put(ITEM);
  }

  final void put(String attributes) {
    assertThat(outcome("PutItem", "'Item': {" + attributes + "}")).isEqualTo(OK);
  }

  /** Returns {@link #OK} or the error code. */
  final String outcome(String operation, String members) {
    return code(call(operation, members));
  }

  /** Returns the body of the answer or of the error. */
  Map<String, @Nullable Object> call(String operation, String members) {
    try {
      return database.call(operation, request(members));
    } catch (AwsException error) {
      return Json.object("__type", error.code(), "message", error.text());
    } catch (Items.ConditionFailed failed) {
      return failed.body();
    }
  }

  /** Returns the items of the partition {@code a}. */
  final List<@Nullable Object> items() {
    return Json.listAt(call("Query", query("a")), "Items");
  }

  final List<@Nullable Object> streamRecords() {
    return database.stream(name).read();
  }

  final Map<String, @Nullable Object> request(String members) {
    Map<String, @Nullable Object> request = json(members);
    request.put("TableName", name);
    return request;
  }

  static Map<String, @Nullable Object> json(String members) {
    return Json.parseObject("{" + members.replace('\'', '"') + "}");
  }

  static String query(String partition) {
    return "'KeyConditionExpression': 'pk = :pk', 'ExpressionAttributeValues': {':pk': {'S': '"
        + partition
        + "'}}";
  }

  static String code(Map<String, @Nullable Object> answer) {
    return Json.textAt(answer, OK, "__type").replaceFirst(".*#", "");
  }
}
