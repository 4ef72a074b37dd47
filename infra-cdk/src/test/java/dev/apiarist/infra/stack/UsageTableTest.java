package dev.apiarist.infra.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.json.Json;
import org.junit.jupiter.api.Test;

class UsageTableTest {
  private final StackView stack = Stacks.example();

  @Test
  void letsANodePutOnlyItsOwnItem() {
    assertThat(stack.statementsOfRole("apiarist-demo-worker-web"))
        .filteredOn(statement -> statement.actions().contains("dynamodb:PutItem"))
        .singleElement()
        .satisfies(
            statement -> {
              assertThat(statement.resources())
                  .singleElement()
                  .asString()
                  .contains(":table/apiarist-demo.usage\"");
              assertThat(Json.write(statement.json().get("Condition")))
                  .isEqualTo(
                      "{\"ForAllValues:StringEquals\":{\"dynamodb:LeadingKeys\":[\"${aws:userid}\"]}}");
            });
  }

  @Test
  void leavesNoTraceWhenMeasuringIsOff() {
    StackView off = Stacks.of("{cluster: demo, groups: {web: {max: 1}}, metrics: {usage: false}}");

    assertThat(off.all("AWS::DynamoDB::Table")).containsExactly(off.stateTable());
    String ownSessions = "\"ssm:resourceTag/aws:ssmmessages:session-id\":\"${aws:userid}\"";
    assertThat(off.text().replace(ownSessions, ""))
        .doesNotContain("demo.usage", "dynamodb:Scan", "aws:userid");
    assertThat(
            off.function("apiarist-demo-enroll")
                .at("Environment", "Variables", "APIARIST_SETTINGS"))
        .isEqualTo("{\"metrics\":{\"usage\":\"false\"}}");
  }
}
