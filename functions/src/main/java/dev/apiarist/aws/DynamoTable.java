package dev.apiarist.aws;

import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.ConditionalCheckFailedException;
import software.amazon.awssdk.services.dynamodb.model.DeleteItemRequest;
import software.amazon.awssdk.services.dynamodb.model.GetItemRequest;
import software.amazon.awssdk.services.dynamodb.model.GetItemResponse;
import software.amazon.awssdk.services.dynamodb.model.PutItemRequest;
import software.amazon.awssdk.services.dynamodb.model.QueryRequest;
import software.amazon.awssdk.services.dynamodb.model.QueryResponse;
import software.amazon.awssdk.services.dynamodb.model.ReturnValue;
import software.amazon.awssdk.services.dynamodb.model.ReturnValuesOnConditionCheckFailure;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemRequest;

/**
 * Reads and writes the cluster's DynamoDB table, with partition key {@code pk}, sort key {@code sk}
 * and time to live {@code expiresAt}. Attribute values are {@link String}, {@link Long}, {@link
 * Instant} (read as text) or maps of text. Reads are strongly consistent.
 */
record DynamoTable(SdkClients sdk, String table) {
  /** In epoch seconds. DynamoDB may delete an expired item days later. */
  static final String EXPIRES_AT = "expiresAt";

  /** Has a fixed width, so that text order is time order, unlike {@link Instant#toString}. */
  static final DateTimeFormatter TIME =
      new DateTimeFormatterBuilder().appendInstant(9).toFormatter(Locale.ROOT);

  void put(Map<String, Object> item) {
    call("PutItem", () -> client().putItem(it -> it.tableName(table).item(encode(item))));
  }

  /**
   * Writes an item if a condition holds. Returns whether it was written.
   *
   * @param values the values in the condition; keys begin with a colon
   */
  boolean putIf(Map<String, Object> item, String condition, Map<String, Object> values) {
    PutItemRequest request =
        PutItemRequest.builder()
            .tableName(table)
            .item(encode(item))
            .conditionExpression(condition)
            .expressionAttributeValues(encode(values))
            .build();
    return conditional("PutItem", () -> client().putItem(request).attributes()).done();
  }

  /** Returns the item before the change; empty if there was none. */
  Map<String, Object> update(String pk, String sk, String expression, Map<String, Object> values) {
    UpdateItemRequest request = updateRequest(pk, sk, expression, values).build();
    return decode(call("UpdateItem", () -> client().updateItem(request)).attributes());
  }

  /** Returns the item before the change, or the unchanged item. */
  Updated updateIf(
      String pk, String sk, String expression, String condition, Map<String, Object> values) {
    UpdateItemRequest request =
        updateRequest(pk, sk, expression, values)
            .conditionExpression(condition)
            .returnValuesOnConditionCheckFailure(ReturnValuesOnConditionCheckFailure.ALL_OLD)
            .build();
    return conditional("UpdateItem", () -> client().updateItem(request).attributes());
  }

  static Updated conditional(String operation, Supplier<Map<String, AttributeValue>> change) {
    return call(
        operation,
        () -> {
          try {
            return new Updated(true, decode(change.get()));
          } catch (ConditionalCheckFailedException failed) {
            return new Updated(false, decode(failed.item()));
          }
        });
  }

  private UpdateItemRequest.Builder updateRequest(
      String pk, String sk, String expression, Map<String, Object> values) {
    return UpdateItemRequest.builder()
        .tableName(table)
        .key(key(pk, sk))
        .updateExpression(expression)
        .expressionAttributeValues(encode(values))
        .returnValues(ReturnValue.ALL_OLD);
  }

  Optional<Map<String, Object>> get(String pk, String sk) {
    GetItemRequest request =
        GetItemRequest.builder().tableName(table).key(key(pk, sk)).consistentRead(true).build();
    GetItemResponse answer = call("GetItem", () -> client().getItem(request));
    return answer.hasItem() ? Optional.of(decode(answer.item())) : Optional.empty();
  }

  void delete(String pk, String sk) {
    call("DeleteItem", () -> client().deleteItem(it -> it.tableName(table).key(key(pk, sk))));
  }

  void deleteIf(String pk, String sk, String condition, Map<String, Object> values) {
    DeleteItemRequest request =
        DeleteItemRequest.builder()
            .tableName(table)
            .key(key(pk, sk))
            .conditionExpression(condition)
            .expressionAttributeValues(encode(values))
            .build();
    Updated _ = conditional("DeleteItem", () -> client().deleteItem(request).attributes());
  }

  /** The highest sort key comes first. No item needs to have the key {@code below}. */
  List<Map<String, Object>> highest(String pk, Optional<String> below, int limit) {
    QueryRequest.Builder request = query(Map.of(":pk", pk)).scanIndexForward(false).limit(limit);
    below.ifPresent(sk -> request.exclusiveStartKey(key(pk, sk)));
    return read(request, limit).stream().limit(limit).toList();
  }

  List<Map<String, Object>> all(String pk, String filter, Map<String, Object> values) {
    Map<String, Object> all = new LinkedHashMap<>(values);
    all.put(":pk", pk);
    return read(query(all).filterExpression(filter), Integer.MAX_VALUE);
  }

  /** Reads pages until they have enough items. */
  private List<Map<String, Object>> read(QueryRequest.Builder request, int enough) {
    // The SDK's paginators would enlarge the functions by a quarter.
    List<Map<String, Object>> items = new ArrayList<>();
    QueryResponse page;
    do {
      QueryRequest next = request.build();
      page = call("Query", () -> client().query(next));
      page.items().forEach(item -> items.add(decode(item)));
      request.exclusiveStartKey(page.lastEvaluatedKey());
    } while (page.hasLastEvaluatedKey() && items.size() < enough);
    return items;
  }

  private QueryRequest.Builder query(Map<String, Object> values) {
    return QueryRequest.builder()
        .tableName(table)
        .keyConditionExpression("pk = :pk")
        .expressionAttributeValues(encode(values))
        .consistentRead(true);
  }

  private DynamoDbClient client() {
    return sdk.dynamoDb();
  }

  private static <T> T call(String operation, Supplier<T> call) {
    return AwsError.call("dynamodb " + operation, call);
  }

  private static Map<String, AttributeValue> key(String pk, String sk) {
    return encode(Map.of("pk", pk, "sk", sk));
  }

  private static Map<String, AttributeValue> encode(Map<?, ?> item) {
    Map<String, AttributeValue> encoded = new LinkedHashMap<>();
    item.forEach((name, value) -> encoded.put(name.toString(), encodeValue(value)));
    return encoded;
  }

  private static AttributeValue encodeValue(Object value) {
    return switch (value) {
      case Long number -> AttributeValue.fromN(number.toString());
      case Instant time -> AttributeValue.fromS(TIME.format(time));
      case Map<?, ?> map -> AttributeValue.fromM(encode(map));
      default -> AttributeValue.fromS(value.toString());
    };
  }

  private static Map<String, Object> decode(Map<String, AttributeValue> item) {
    Map<String, Object> decoded = new LinkedHashMap<>();
    item.forEach((name, value) -> decoded.put(name, decodeValue(value)));
    return decoded;
  }

  private static Object decodeValue(AttributeValue value) {
    if (value.n() != null) {
      return Long.valueOf(value.n());
    }
    return value.hasM() ? decode(value.m()) : Objects.requireNonNullElse(value.s(), "");
  }

  /** Whether a conditional update was made, and the item before it (empty if there was none). */
  record Updated(boolean done, Map<String, Object> before) {}
}
