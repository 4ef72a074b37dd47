package dev.apiarist.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.json.Json;
import dev.apiarist.local.aws.HttpAnswer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OnCallTest {
  @ParameterizedTest
  @CsvSource({"webhook-token, alert-token", "nothing, webhook-token"})
  void usesTheBestTokenThatItMayRead(String denied, String used) {
    try (FakeAws aws = new FakeAws()) {
      aws.answer(
          "DescribeStacks",
          """
          {"Stacks": [{"Outputs": [{"OutputKey": "WebhookUrl", "OutputValue": "%s"}]}]}
          """
              .formatted(aws.shell().get("AWS_ENDPOINT_URL")));
      aws.on(
          "POST /",
          call ->
              call.text().contains(denied)
                  ? HttpAnswer.text(
                      400, "application/json", "{\"__type\": \"AccessDeniedException\"}")
                  : ownName(Json.textsAt(Json.parse(call.text()), "Names").getFirst()));
      aws.answer("GET /v1/status", "{}");

      Cluster.onAws("shop", aws.shell()).status();

      assertThat(aws.calls().getLast().header("authorization"))
          .contains("Bearer /apiarist/shop/" + used);
    }
  }

  private static HttpAnswer ownName(String parameter) {
    return HttpAnswer.text(
        200,
        "application/json",
        Json.write(Map.of("Parameters", List.of(Map.of("Name", parameter, "Value", parameter)))));
  }
}
