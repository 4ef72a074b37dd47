package dev.apiarist.local.ports;

import dev.apiarist.local.dynamodb.DynamoDbLocal;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;

/** Runs the same contracts with Amazon's DynamoDB Local, which shares none of our assumptions. */
@Tag("slow")
class DynamoDbLocalPortsTest extends LocalPortsTest {
  private final DynamoDbLocal judge = new DynamoDbLocal();

  DynamoDbLocalPortsTest() {
    use(judge);
  }

  @AfterAll
  void stopTheJudge() {
    judge.close();
  }
}
