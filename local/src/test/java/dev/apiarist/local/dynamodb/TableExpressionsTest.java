package dev.apiarist.local.dynamodb;

import static dev.apiarist.local.dynamodb.TestTable.INVALID;
import static dev.apiarist.local.dynamodb.TestTable.ITEM;
import static dev.apiarist.local.dynamodb.TestTable.KEY;
import static dev.apiarist.local.dynamodb.TestTable.OK;
import static dev.apiarist.local.dynamodb.TestTable.code;
import static dev.apiarist.local.dynamodb.TestTable.json;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.json.Json;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Conditions and updates, on an item with {@code word=b} and {@code n=9}, and on a missing one. */
class TableExpressionsTest {
  private static final String FAILED = "ConditionalCheckFailedException";
  private static final String NEW_KEY = "'pk': {'S': 'a'}, 'sk': {'S': '2'}";
  private static final Map<String, Object> VALUES =
      Map.of(
          ":a", Map.of("S", "a"),
          ":b", Map.of("S", "b"),
          ":empty", Map.of("S", ""),
          ":two", Map.of("N", "2"),
          ":nine", Map.of("N", "9.0"),
          ":ten", Map.of("N", "10"));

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
          word = :b                             | true  | false
          word = :a                             | false | false
          word <> :b                            | false | true
          absent <> :b                          | true  | true
          absent = :b                           | false | false
          absent = missed                       | false | false
          absent <> missed                      | true  | true
          word > :a                             | true  | false
          word >= :b                            | true  | false
          word < :b                             | false | false
          word <= :b                            | true  | false
          absent <= :b                          | false | false
          n = :nine                             | true  | false
          n < :ten                              | true  | false
          n > :a                                | false | false
          n <> :a                               | true  | true
          :two < n                              | true  | false
          word > :empty                         | true  | false
          pk < word                             | true  | false
          attribute_exists(word)                | true  | false
          attribute_exists(absent)              | false | false
          attribute_not_exists(word)            | false | true
          word = :b OR word = :a AND n = :two   | true  | false
          (word = :b OR word = :a) AND n = :two | false | false
          word = :a and n = :two or n = :nine   | true  | false
          `#status = :a`                        | false | false
          ((word = :b) OR n = :two)             | true  | false
          """)
  void evaluatesAConditionForAnItemAndForNone(String condition, boolean forItem, boolean forNone) {
    Map<String, @Nullable Object> deleted =
        table.call("DeleteItem", "'Key': {" + KEY + "}, " + condition(condition));
    String put = table.outcome("PutItem", "'Item': {" + NEW_KEY + "}, " + condition(condition));

    assertThat(code(deleted)).isEqualTo(forItem ? OK : FAILED);
    assertThat(deleted).containsEntry(forItem ? "Attributes" : "Item", json(ITEM));
    assertThat(put).isEqualTo(forNone ? OK : FAILED);
    assertThat(table.items().contains(json(ITEM))).isEqualTo(!forItem);
    assertThat(table.items().contains(json(NEW_KEY))).isEqualTo(forNone);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "((word = :b))",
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
  void refusesAnInvalidCondition(String condition) {
    assertThat(table.outcome("DeleteItem", "'Key': {" + KEY + "}, " + condition(condition)))
        .isEqualTo(INVALID);
    assertThat(table.outcome("PutItem", "'Item': {" + NEW_KEY + "}, " + condition(condition)))
        .isEqualTo(INVALID);
    assertThat(table.items()).containsExactly(json(ITEM));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          SET word = :a                                                        | n=9 word=a          | word=a
          set word = :empty, extra = :two                                      | extra=2 n=9 word=   | extra=2 word=
          SET word = n, n = word                                               | n=b word=9          | refused
          SET word = absent                                                    | refused             | refused
          SET word = if_not_exists(word, :a), extra = if_not_exists(extra, :b) | extra=b n=9 word=b  | extra=b word=a
          SET extra = if_not_exists(absent, missed)                            | refused             | refused
          ADD n :two                                                           | n=11 word=b         | n=2
          ADD extra :two, n :ten                                               | extra=2 n=19 word=b | extra=2 n=10
          ADD word :two                                                        | refused             | word=2
          REMOVE word, absent                                                  | n=9                 | ``
          REMOVE word SET extra = :a ADD n :two                                | extra=a n=11        | extra=a n=2
          SET #status = :a                                                     | n=9 status=a word=b | status=a
          """)
  void updatesAnItemOrCreatesIt(String update, String updated, String created) {
    assertThat(attributesAfter(update, KEY)).isEqualTo(updated);
    assertThat(attributesAfter(update, NEW_KEY)).isEqualTo(created);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ADD n :a",
        "ADD n n",
        "SET word = :a SET extra = :b",
        "SET word = :a REMOVE word",
        "SET word = :a, word = :b",
        "SET pk = :a",
        "REMOVE sk",
        "SET status = :a",
        "SET word = :a,",
        "SET word",
        "word = :a",
        ""
      })
  void refusesAnInvalidUpdate(String update) {
    assertThat(attributesAfter(update, KEY)).isEqualTo("refused");
    assertThat(attributesAfter(update, NEW_KEY)).isEqualTo("refused");
  }

  @Test
  void refusesEveryReservedWord() {
    assertThat(Expressions.RESERVED_WORDS).hasSize(573);
    for (String word : Expressions.RESERVED_WORDS) {
      // These are also operators that the local cloud lacks, and it refuses them as such.
      if (!Set.of("BETWEEN", "DELETE", "IN", "NOT").contains(word)) {
        assertThat(table.outcome("Scan", "'FilterExpression': 'attribute_exists(" + word + ")'"))
            .as(word)
            .isEqualTo(INVALID);
      }
    }
  }

  /** Updates an item. Returns its attributes besides the key and the map, or "refused". */
  private String attributesAfter(String update, String key) {
    String members = "'Key': {" + key + "}";
    Object before = table.call("GetItem", members).get("Item");
    Map<String, @Nullable Object> answer =
        table.call(
            "UpdateItem",
            members + ", 'ReturnValues': 'ALL_OLD', " + expression("UpdateExpression", update));
    Map<String, @Nullable Object> after = table.call("GetItem", members);
    if (code(answer).equals(INVALID)) {
      assertThat(after.get("Item")).isEqualTo(before);
      return "refused";
    }
    assertThat(answer.get("Attributes")).isEqualTo(before);
    Map<String, @Nullable Object> item = Json.objectAt(after, "Item");
    assertThat(item).containsAllEntriesOf(json(key));
    assertThat(item.get("inputs")).isEqualTo(Json.at(before, "inputs"));
    return item.keySet().stream()
        .filter(name -> !Set.of("pk", "sk", "inputs").contains(name))
        .sorted()
        .map(
            name ->
                name + "=" + Json.textAt(item, "", name, "S") + Json.textAt(item, "", name, "N"))
        .collect(Collectors.joining(" "));
  }

  private static String condition(String condition) {
    return expression("ConditionExpression", condition)
        + ", 'ReturnValues': 'ALL_OLD', 'ReturnValuesOnConditionCheckFailure': 'ALL_OLD'";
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
}
