package dev.apiarist.local.dynamodb;

import static dev.apiarist.local.dynamodb.TestTable.INVALID;
import static dev.apiarist.local.dynamodb.TestTable.ITEM;
import static dev.apiarist.local.dynamodb.TestTable.KEY;
import static dev.apiarist.local.dynamodb.TestTable.OK;
import static dev.apiarist.local.dynamodb.TestTable.SCHEMA;
import static dev.apiarist.local.dynamodb.TestTable.json;
import static dev.apiarist.local.dynamodb.TestTable.query;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.json.Json;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The operations of the local cloud's table, with their limits and errors. */
class TableRequestsTest {
  private TestTable table;

  TestTable newTable() {
    return new TestTable();
  }

  @BeforeEach
  void createTable() {
    table = newTable();
    table.createWithAnItem();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          PutItem    | 'Item': {'pk': {'S': 'a'}}
          PutItem    | 'Item': {'pk': {'S': ''}, 'sk': {'S': '1'}}
          PutItem    | 'Item': {'pk': {'S': 'a'}, 'sk': {'S': ''}}
          PutItem    | 'Item': {'pk': {'N': '1'}, 'sk': {'S': '1'}}
          PutItem    | 'Item': {KEY, '': {'S': 'a'}}
          PutItem    | 'Item': {KEY, 'n': {'N': 'many'}}
          PutItem    | 'Item': {KEY, 'n': {'N': '1E126'}}
          PutItem    | 'Item': {KEY, 'n': {'N': '123456789012345678901234567890123456789'}}
          PutItem    | 'Item': {KEY, 'n': {}}
          PutItem    | 'Item': {KEY, 'n': {'N': '1', 'S': 'a'}}
          PutItem    | 'Item': {KEY}, 'ExpressionAttributeValues': {':a': {'S': 'a'}}
          PutItem    | 'Item': {KEY}, FREE, 'ExpressionAttributeValues': {':a': {'S': 'a'}}
          PutItem    | 'Item': {KEY}, FREE, 'ExpressionAttributeValues': {}
          PutItem    | 'Item': {KEY}, FREE, 'ExpressionAttributeNames': {'#a': 'a'}
          GetItem    | 'Key': {'pk': {'S': 'a'}}
          GetItem    | 'Key': {KEY, 'word': {'S': 'b'}}
          DeleteItem | 'Key': {'pk': {'S': 'a'}, 'sk': {'S': ''}}
          Query      | 'Limit': 1
          Query      | QUERY, 'Limit': 0
          Query      | QUERY, 'FilterExpression': 'sk = :pk'
          Query      | QUERY, 'ExclusiveStartKey': {}
          Query      | QUERY, 'ExclusiveStartKey': {'pk': {'S': 'b'}, 'sk': {'S': '1'}}
          Query      | 'KeyConditionExpression': 'sk = :a', 'ExpressionAttributeValues': {':a': {'S': 'a'}}
          """)
  void refusesAnInvalidRequest(String operation, String members) {
    assertThat(
            table.outcome(
                operation,
                members
                    .replace("KEY", KEY)
                    .replace("FREE", "'ConditionExpression': 'attribute_not_exists(pk)'")
                    .replace("QUERY", query("a"))))
        .isEqualTo(INVALID);
  }

  @ParameterizedTest
  @CsvSource({
    "pk, 1024, OK",
    "pk, 1025, ValidationException",
    "sk, 512, OK",
    "sk, 513, ValidationException",
    "note, 204795, OK",
    "note, 204796, ValidationException"
  })
  void limitsKeysAndItemsInBytes(String attribute, int letters, String expected) {
    String item = KEY + ", '" + attribute + "': {'S': '" + "ö".repeat(letters) + "'}";

    assertThat(table.outcome("PutItem", "'Item': {" + item + "}")).isEqualTo(expected);
  }

  @Test
  void limitsAnItemThatGrowsByAnUpdate() {
    table.put(KEY + ", 'note': {'S': '" + "x".repeat(300_000) + "'}");

    assertThat(
            table.outcome("UpdateItem", "'Key': {" + KEY + "}, 'UpdateExpression': 'SET b = note'"))
        .isEqualTo(INVALID);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'Limit': 9                                                                           | 1 10 9 ～ 😀 | 5 | ``
          'Limit': 2                                                                           | 1 10       | 2 | 10
          'Limit': 5                                                                           | 1 10 9 ～ 😀 | 5 | 😀
          'Limit': 2, 'ScanIndexForward': false                                                | 😀 ～        | 2 | ～
          'Limit': 2, 'FilterExpression': 'attribute_exists(absent)'                           | ``         | 2 | 10
          'FilterExpression': 'word > :pk'                                                     | 1          | 5 | ``
          'ExclusiveStartKey': {'pk': {'S': 'a'}, 'sk': {'S': '10'}}                           | 9 ～ 😀      | 3 | ``
          'ExclusiveStartKey': {'pk': {'S': 'a'}, 'sk': {'S': '3'}}, 'ScanIndexForward': false | 10 1       | 2 | ``
          """)
  void queriesAPartitionInTheOrderOfItsBytes(
      String members, String keys, int scanned, String last) {
    for (String sort : List.of("😀", "～", "9", "10")) {
      table.put("'pk': {'S': 'a'}, 'sk': {'S': '" + sort + "'}");
    }
    table.put("'pk': {'S': 'b'}, 'sk': {'S': '1'}");

    Map<String, @Nullable Object> page = table.call("Query", query("a") + ", " + members);

    List<@Nullable Object> items = Json.listAt(page, "Items");
    assertThat(
            items.stream()
                .map(item -> Json.textAt(item, "", "sk", "S"))
                .collect(Collectors.joining(" ")))
        .isEqualTo(keys);
    assertThat(page.get("Count")).hasToString(Integer.toString(items.size()));
    assertThat(page.get("ScannedCount")).hasToString(Integer.toString(scanned));
    assertThat(Json.textAt(page, "", "LastEvaluatedKey", "sk", "S")).isEqualTo(last);
  }

  @Test
  void readsAnItemOrNothing() {
    assertThat(table.call("GetItem", "'Key': {" + KEY + "}")).containsEntry("Item", json(ITEM));
    assertThat(table.call("GetItem", "'Key': {'pk': {'S': 'a'}, 'sk': {'S': '2'}}")).isEmpty();
    assertThat(table.call("Query", query("none"))).containsEntry("Items", List.of());
    assertThat(table.call("Scan", "")).containsEntry("Items", List.of(json(ITEM)));
  }

  @Test
  void replacesAndScansAnItemOfATableWithoutASortKey() {
    table.outcome("DeleteTable", "");
    assertThat(
            table.outcome(
                "CreateTable",
                """
                'BillingMode': 'PAY_PER_REQUEST',
                'AttributeDefinitions': [{'AttributeName': 'pk', 'AttributeType': 'S'}],
                'KeySchema': [{'AttributeName': 'pk', 'KeyType': 'HASH'}]
                """))
        .isEqualTo(OK);
    table.put("'pk': {'S': 'a'}, 'at': {'N': '1'}");
    table.put("'pk': {'S': 'a'}, 'at': {'N': '2'}");

    assertThat(table.call("Scan", ""))
        .containsEntry("Items", List.of(json("'pk': {'S': 'a'}, 'at': {'N': '2'}")));
    assertThat(table.call("Scan", "'ExclusiveStartKey': {'pk': {'S': 'a'}}"))
        .containsEntry("Items", List.of());
  }

  @Test
  void enablesTheTimeToLiveOnce() {
    String enable = "'TimeToLiveSpecification': {'Enabled': true, 'AttributeName': 'expiresAt'}";

    assertThat(table.call("DescribeTimeToLive", ""))
        .isEqualTo(json("'TimeToLiveDescription': {'TimeToLiveStatus': 'DISABLED'}"));
    assertThat(table.call("UpdateTimeToLive", enable)).isEqualTo(json(enable));
    assertThat(table.outcome("UpdateTimeToLive", enable)).isEqualTo(INVALID);
    assertThat(table.call("DescribeTimeToLive", ""))
        .containsEntry(
            "TimeToLiveDescription",
            json("'TimeToLiveStatus': 'ENABLED', 'AttributeName': 'expiresAt'"));
  }

  @Test
  void createsADeletedTableAgainWithoutItems() {
    assertThat(table.outcome("CreateTable", SCHEMA)).isEqualTo("ResourceInUseException");
    assertThat(table.outcome("DeleteTable", "")).isEqualTo(OK);
    assertThat(table.outcome("Scan", "")).isEqualTo("ResourceNotFoundException");
    assertThat(table.outcome("CreateTable", SCHEMA)).isEqualTo(OK);
    assertThat(table.call("Scan", "")).containsEntry("Items", List.of());
  }

  @Test
  void streamsOnlyWritesThatChangeSomething() {
    table.put(KEY);
    table.put(KEY);
    table.call("DeleteItem", "'Key': {" + KEY + "}");
    table.call("DeleteItem", "'Key': {" + KEY + "}");

    List<@Nullable Object> records = table.streamRecords();
    assertThat(records)
        .map(it -> Json.textAt(it, "", "eventName"))
        .containsExactly("INSERT", "MODIFY", "REMOVE");
    assertThat(records).map(it -> Json.objectAt(it, "dynamodb", "Keys")).containsOnly(json(KEY));
    assertThat(records)
        .map(it -> Json.objectAt(it, "dynamodb", "NewImage"))
        .containsExactly(json(ITEM), json(KEY), Map.of());
    assertThat(Json.objectAt(records.getFirst(), "dynamodb"))
        .containsOnlyKeys(
            "ApproximateCreationDateTime",
            "Keys",
            "NewImage",
            "SequenceNumber",
            "SizeBytes",
            "StreamViewType");
  }
}
