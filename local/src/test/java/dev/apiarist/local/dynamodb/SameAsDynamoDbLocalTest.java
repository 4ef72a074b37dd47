package dev.apiarist.local.dynamodb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.json.Json;
import dev.apiarist.local.aws.AwsException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.util.DefaultLocale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Sends each request to the local cloud's table and to DynamoDB Local. Both must give the same
 * answer or the same error code.
 */
@Tag("slow")
class SameAsDynamoDbLocalTest {
  private static final String OK = "OK";
  private static final String INVALID = "ValidationException";
  private static final String KEY = "'pk': {'S': 'a'}, 'sk': {'S': '1'}";
  private static final String SCHEMA =
      """
      'BillingMode': 'PAY_PER_REQUEST',
      'AttributeDefinitions': [{'AttributeName': 'pk', 'AttributeType': 'S'},
        {'AttributeName': 'sk', 'AttributeType': 'S'}],
      'KeySchema': [{'AttributeName': 'pk', 'KeyType': 'HASH'},
        {'AttributeName': 'sk', 'KeyType': 'RANGE'}],
      'StreamSpecification': {'StreamEnabled': true, 'StreamViewType': 'NEW_IMAGE'}
      """;
  private static final Map<String, Object> VALUES =
      Map.of(
          ":a", Map.of("S", "a"),
          ":b", Map.of("S", "b"),
          ":empty", Map.of("S", ""),
          ":two", Map.of("N", "2"),
          ":nine", Map.of("N", "9.0"),
          ":ten", Map.of("N", "10"));
  private static final DynamoDbLocal JUDGE = new DynamoDbLocal();

  private final DynamoDb ours = new DynamoDb(Optional.empty());
  private final String table = "table-" + UUID.randomUUID();

  @BeforeEach
  void createTableWithAnItem() {
    assertThat(outcome("CreateTable", SCHEMA)).isEqualTo(OK);
    put(KEY + ", 'word': {'S': 'b'}, 'n': {'N': '9'}, 'inputs': {'M': {'x': {'S': ''}}}");
  }

  @AfterAll
  static void stop() {
    JUDGE.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "word = :b",
        "word = :a",
        "word <> :b",
        "absent <> :b",
        "absent = :b",
        "absent = missed",
        "absent <> missed",
        "word > :a",
        "word >= :b",
        "word < :b",
        "word <= :b",
        "absent <= :b",
        "n = :nine",
        "n < :ten",
        "n > :a",
        "n <> :a",
        ":two < n",
        "word > :empty",
        "pk < word",
        "attribute_exists(word)",
        "attribute_exists(absent)",
        "attribute_not_exists(word)",
        "word = :b OR word = :a AND n = :two",
        "(word = :b OR word = :a) AND n = :two",
        "word = :a and n = :two or n = :nine",
        "#status = :a",
        "((word = :b))",
        "((word = :b) OR n = :two)",
        "status = :a",
        "Owner = :a",
        "word = :undefined",
        "#undefined = :a",
        "word",
        "word =",
        "word == :b",
        "(word = :b",
        "word = :b)",
        "word = :b AND",
        "attribute_exists(:a)",
        "",
        "_word = :b",
        "word = word",
        "word > word"
      })
  void evaluatesAConditionForAnItemAndForNone(String condition) {
    String members =
        expression("ConditionExpression", condition)
            + ", 'ReturnValues': 'ALL_OLD', 'ReturnValuesOnConditionCheckFailure': 'ALL_OLD'";

    outcome("DeleteItem", "'Key': {" + KEY + "}, " + members);
    outcome("PutItem", "'Item': {'pk': {'S': 'a'}, 'sk': {'S': '2'}}, " + members);
    outcome("Query", query("a"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SET word = :a",
        "set word = :empty, extra = :two",
        "SET word = n, n = word",
        "SET word = absent",
        "SET word = if_not_exists(word, :a), extra = if_not_exists(extra, :b)",
        "SET extra = if_not_exists(absent, missed)",
        "ADD n :two",
        "ADD extra :two, n :ten",
        "ADD word :two",
        "ADD n :a",
        "ADD n n",
        "REMOVE word, absent",
        "REMOVE word SET extra = :a ADD n :two",
        "SET word = :a SET extra = :b",
        "SET word = :a REMOVE word",
        "SET word = :a, word = :b",
        "SET pk = :a",
        "REMOVE sk",
        "SET #status = :a",
        "SET status = :a",
        "SET word = :a,",
        "SET word",
        "word = :a",
        ""
      })
  void updatesAnItemOrCreatesIt(String update) {
    String members = expression("UpdateExpression", update) + ", 'ReturnValues': 'ALL_OLD'";

    outcome("UpdateItem", "'Key': {" + KEY + "}, " + members);
    outcome("UpdateItem", "'Key': {'pk': {'S': 'a'}, 'sk': {'S': '2'}}, " + members);
    outcome("Query", query("a"));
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
            outcome(
                operation,
                members
                    .replace("KEY", KEY)
                    .replace("FREE", "'ConditionExpression': 'attribute_not_exists(pk)'")
                    .replace("QUERY", query("a"))))
        .isEqualTo(INVALID);
  }

  /** AWS documents two more words than DynamoDB Local refuses. */
  @Test
  @DefaultLocale("en") // In Turkish, DynamoDB Local overlooks the words with an I.
  void refusesEveryReservedWord() {
    assertThat(Expressions.RESERVED_WORDS)
        .hasSize(573)
        .filteredOn(
            word -> JUDGE.send("DynamoDB_20120810.Scan", Json.write(scanFor(word))).status() == 200)
        .containsExactlyInAnyOrder("CONVERT", "SIZE");
  }

  private Map<String, @Nullable Object> scanFor(String attribute) {
    return request("'FilterExpression': 'attribute_exists(" + attribute + ")'");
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

    assertThat(outcome("PutItem", "'Item': {" + item + "}")).isEqualTo(expected);
  }

  @Test
  void limitsAnItemThatGrowsByAnUpdate() {
    put(KEY + ", 'note': {'S': '" + "x".repeat(300_000) + "'}");

    assertThat(outcome("UpdateItem", "'Key': {" + KEY + "}, 'UpdateExpression': 'SET b = note'"))
        .isEqualTo(INVALID);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'Limit': 9",
        "'Limit': 2",
        "'Limit': 5",
        "'Limit': 2, 'ScanIndexForward': false",
        "'Limit': 2, 'FilterExpression': 'attribute_exists(absent)'",
        "'FilterExpression': 'word > :pk'",
        "'ExclusiveStartKey': {'pk': {'S': 'a'}, 'sk': {'S': '10'}}",
        "'ExclusiveStartKey': {'pk': {'S': 'a'}, 'sk': {'S': '3'}}, 'ScanIndexForward': false"
      })
  void queriesAPartitionInTheOrderOfItsBytes(String members) {
    for (String sort : List.of("😀", "～", "9", "10")) {
      put("'pk': {'S': 'a'}, 'sk': {'S': '" + sort + "'}");
    }
    put("'pk': {'S': 'b'}, 'sk': {'S': '1'}");

    assertThat(outcome("Query", query("a") + ", " + members)).isEqualTo(OK);
    assertThat(outcome("Query", query("none"))).isEqualTo(OK);
  }

  @Test
  void readsAnItemOrNothing() {
    assertThat(outcome("GetItem", "'Key': {" + KEY + "}")).isEqualTo(OK);
    assertThat(outcome("GetItem", "'Key': {'pk': {'S': 'a'}, 'sk': {'S': '2'}}")).isEqualTo(OK);
    assertThat(outcome("Scan", "")).isEqualTo(OK);
  }

  @Test
  void replacesAndScansAnItemOfATableWithoutASortKey() {
    outcome("DeleteTable", "");
    assertThat(
            outcome(
                "CreateTable",
                """
                'BillingMode': 'PAY_PER_REQUEST',
                'AttributeDefinitions': [{'AttributeName': 'pk', 'AttributeType': 'S'}],
                'KeySchema': [{'AttributeName': 'pk', 'KeyType': 'HASH'}]
                """))
        .isEqualTo(OK);
    put("'pk': {'S': 'a'}, 'at': {'N': '1'}");
    put("'pk': {'S': 'a'}, 'at': {'N': '2'}");

    assertThat(outcome("Scan", "")).isEqualTo(OK);
    assertThat(outcome("Scan", "'ExclusiveStartKey': {'pk': {'S': 'a'}}")).isEqualTo(OK);
  }

  @Test
  void enablesTheTimeToLiveOnce() {
    String enable = "'TimeToLiveSpecification': {'Enabled': true, 'AttributeName': 'expiresAt'}";

    assertThat(outcome("DescribeTimeToLive", "")).isEqualTo(OK);
    assertThat(outcome("UpdateTimeToLive", enable)).isEqualTo(OK);
    assertThat(outcome("UpdateTimeToLive", enable)).isEqualTo(INVALID);
    assertThat(outcome("DescribeTimeToLive", "")).isEqualTo(OK);
  }

  @Test
  void createsADeletedTableAgainWithoutItems() {
    assertThat(outcome("CreateTable", SCHEMA)).isEqualTo("ResourceInUseException");
    assertThat(outcome("DeleteTable", "")).isEqualTo(OK);
    assertThat(outcome("Scan", "")).isEqualTo("ResourceNotFoundException");
    assertThat(outcome("CreateTable", SCHEMA)).isEqualTo(OK);
    assertThat(outcome("Scan", "")).isEqualTo(OK);
  }

  @Test
  void streamsOnlyWritesThatChangeSomething() {
    put(KEY);
    put(KEY);
    outcome("DeleteItem", "'Key': {" + KEY + "}");
    outcome("DeleteItem", "'Key': {" + KEY + "}");

    Object arn =
        Json.at(
            Json.listAt(streams("ListStreams", "TableName", table), "Streams").getFirst(),
            "StreamArn");
    Object shard =
        Json.listAt(streams("DescribeStream", "StreamArn", arn), "StreamDescription", "Shards")
            .getFirst();
    Object iterator =
        streams(
                "GetShardIterator",
                "StreamArn",
                arn,
                "ShardId",
                Json.at(shard, "ShardId"),
                "ShardIteratorType",
                "TRIM_HORIZON")
            .get("ShardIterator");
    assertThat(changes(ours.stream(table).read()))
        .hasSize(3)
        .isEqualTo(
            changes(Json.listAt(streams("GetRecords", "ShardIterator", iterator), "Records")));
  }

  private static Map<String, @Nullable Object> streams(
      String operation, @Nullable Object... members) {
    return Json.parseObject(
        JUDGE
            .send("DynamoDBStreams_20120810." + operation, Json.write(Json.object(members)))
            .body());
  }

  private static List<List<Object>> changes(List<@Nullable Object> records) {
    return records.stream()
        .map(
            record ->
                List.<Object>of(
                    Json.textAt(record, "", "eventName"),
                    Json.objectAt(record, "dynamodb").keySet(),
                    Json.objectAt(record, "dynamodb", "Keys"),
                    Json.objectAt(record, "dynamodb", "NewImage")))
        .toList();
  }

  private void put(String attributes) {
    assertThat(outcome("PutItem", "'Item': {" + attributes + "}")).isEqualTo(OK);
  }

  private static String query(String partition) {
    return "'KeyConditionExpression': 'pk = :pk', 'ExpressionAttributeValues': {':pk': {'S': '"
        + partition
        + "'}}";
  }

  /** The members for an expression and for exactly the placeholders that it uses. */
  private static String expression(String member, String expression) {
    Map<String, @Nullable Object> values = Json.object();
    Pattern.compile(":\\w+")
        .matcher(expression)
        .results()
        .map(MatchResult::group)
        .filter(VALUES::containsKey)
        .forEach(name -> values.put(name, VALUES.get(name)));
    return "'%s': '%s'".formatted(member, expression)
        + (values.isEmpty() ? "" : ", 'ExpressionAttributeValues': " + Json.write(values))
        + (expression.contains("#status")
            ? ", 'ExpressionAttributeNames': {'#status': 'status'}"
            : "");
  }

  private Map<String, @Nullable Object> request(String members) {
    Map<String, @Nullable Object> request =
        Json.parseObject("{" + members.replace('\'', '"') + "}");
    request.put("TableName", table);
    return request;
  }

  /** Asserts that both answer alike. Returns {@link #OK} or the error code. */
  private String outcome(String operation, String members) {
    Map<String, @Nullable Object> request = request(members);
    Map<String, @Nullable Object> expected =
        Json.parseObject(JUDGE.send("DynamoDB_20120810." + operation, Json.write(request)).body());
    Map<String, @Nullable Object> actual;
    try {
      actual = ours.call(operation, request);
    } catch (AwsException error) {
      actual = Json.object("__type", error.code(), "message", error.text());
    } catch (Items.ConditionFailed failed) {
      actual = failed.body();
    }
    String story = "%s: %s instead of %s".formatted(operation, actual, expected);
    assertThat(code(actual)).as(story).isEqualTo(code(expected));
    for (Map<String, @Nullable Object> answer : List.of(expected, actual)) {
      // Wording and the descriptions of tables differ between DynamoDB Local and AWS too.
      // DynamoDB Local also reports capacity that nobody asked for.
      answer
          .keySet()
          .removeAll(List.of("message", "Message", "TableDescription", "ConsumedCapacity"));
      answer.put("__type", code(answer));
    }
    assertThat(actual).as(operation).isEqualTo(expected);
    return code(actual);
  }

  private static String code(Map<String, @Nullable Object> answer) {
    return Json.textAt(answer, OK, "__type").replaceFirst(".*#", "");
  }
}
