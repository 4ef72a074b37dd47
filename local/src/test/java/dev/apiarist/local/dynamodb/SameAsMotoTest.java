package dev.apiarist.local.dynamodb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.json.Json;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;

/** Sends the requests of the table's tests to moto too, which must give the same answers. */
@Tag("emulator")
@EnabledIfEnvironmentVariable(
    named = "AWS_EMULATOR",
    matches = "moto",
    disabledReason = "It needs .ci/with-moto")
class SameAsMotoTest {
  /** Parts of the requests that moto answers differently from DynamoDB. */
  private static final List<String> DIFFERENCES =
      List.of(
          // moto fails with status 500.
          ":undefined",
          "#undefined",
          "'ConditionExpression': 'word'",
          "'word ='",
          "'word == :b'",
          "'(word = :b'",
          "'word = :b)'",
          "'word = :b AND'",
          "'attribute_exists(:a)'",
          "'n > :a'",
          "'n': {}",
          "'Limit': 0",
          "'ExclusiveStartKey': {}",
          // moto accepts an invalid request.
          "'((word = :b))'",
          "'ConditionExpression': ''",
          "'_word = :b'",
          "'word = word'",
          "'word > word'",
          "'': {'S': 'a'}",
          "'1E126'",
          "'123456789012345678901234567890123456789'",
          "{'N': '1', 'S': 'a'}",
          "}}, 'ExpressionAttributeValues': {':a'",
          "'attribute_not_exists(pk)', 'ExpressionAttributeValues': {':a'",
          "DeleteItem 'Key': {'pk': {'S': 'a'}, 'sk': {'S': ''}}",
          "'FilterExpression': 'sk = :pk'",
          "'ExclusiveStartKey': {'pk': {'S': 'b'}",
          "UpdateTimeToLive",
          // moto creates the item before it refuses the update.
          "'ADD n :a'",
          // For moto, two missing attributes are equal.
          "'absent = missed'",
          "'absent <> missed'",
          // moto's limit for an item is 405,000 bytes, and DynamoDB's is 409,600.
          "'note': {'S': 'ö",
          // moto names no last key when a page is full and no item follows.
          "'Limit': 5");

  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @AfterAll
  static void stop() {
    CLIENT.close();
  }

  @Nested
  class TableExpressions extends TableExpressionsTest {
    @Override
    TestTable newTable() {
      return new ComparedTable();
    }
  }

  @Nested
  class TableRequests extends TableRequestsTest {
    @Override
    TestTable newTable() {
      return new ComparedTable();
    }
  }

  private static final class ComparedTable extends TestTable {
    private boolean isComparable = true;

    /** Compares up to the first known difference, after which the items may differ too. */
    @Override
    Map<String, @Nullable Object> call(String operation, String members) {
      Map<String, @Nullable Object> ours = super.call(operation, members);
      String request = operation + " " + members;
      isComparable &= DIFFERENCES.stream().noneMatch(request::contains);
      if (isComparable) {
        assertThat(essence(ours))
            .as("%.300s", request)
            .isEqualTo(essence(send(operation, request(members))));
      }
      return ours;
    }
  }

  /** Leaves out wording, tables' descriptions, capacity, and moto's empty map for no old item. */
  private static Map<String, @Nullable Object> essence(Map<String, @Nullable Object> answer) {
    Map<String, @Nullable Object> essence = Json.parseObject(Json.write(answer));
    essence
        .keySet()
        .removeAll(
            List.of(
                "message",
                "Message",
                "TableDescription",
                "ConsumedCapacity",
                "ConsumedCapacityUnits"));
    essence.remove("Attributes", Map.of());
    essence.put("__type", TestTable.code(answer));
    return essence;
  }

  private static Map<String, @Nullable Object> send(
      String operation, Map<String, @Nullable Object> body) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(System.getenv("AWS_ENDPOINT_URL")))
            .header("x-amz-target", "DynamoDB_20120810." + operation)
            .header("content-type", "application/x-amz-json-1.0")
            .header(
                "authorization",
                "AWS4-HMAC-SHA256 Credential=local/20260101/us-east-1/dynamodb/aws4_request,"
                    + " SignedHeaders=host, Signature=local")
            .POST(HttpRequest.BodyPublishers.ofString(Json.write(body)))
            .build();
    HttpResponse<String> answer =
        CLIENT.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
    assertThat(answer.statusCode()).as("moto's status for %.300s", body).isLessThan(500);
    return Json.parseObject(answer.body());
  }
}
