package dev.apiarist.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.request.ScaleRequest;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Input handling that scale-nodes shares with scale-service. */
class HttpRequestReaderTest {
  @ParameterizedTest(name = "by {0} in the body")
  @CsvSource(
      quoteCharacter = '`',
      value = {
        "1,1",
        "`\"1\"`,1",
        "`\"-1\"`,0",
        "`\"many\"`,0",
        "-1,0",
        "1.5,0",
        "1e0,0",
        "18446744073709551616,0",
        "null,0",
        "0,0",
        "true,0",
        "[1],0",
        "9223372036854775807,9223372036854775807",
        "18446744073709551615,9223372036854775807"
      })
  void readsTheStepInTheBody(String json, long expected) {
    assertThat(service("", "{\"groupLabels\":{\"by\":" + json + "}}").by())
        .isEqualTo(expected == 0 ? OptionalLong.empty() : OptionalLong.of(expected));
  }

  @ParameterizedTest(name = "?by={0} over 2 in the body")
  @CsvSource({"1,1", "abc,2", "'',2", "0,0"})
  void prefersAValidStepInTheQuery(String query, long expected) {
    assertThat(service("&by=" + query, "{\"groupLabels\":{\"by\":2}}").by().orElse(0))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        // Letter case of keys in the body is ignored.
        "'' | {\"GROUPLABELS\":{\"SERVICE\":\"web\",\"Scale\":\"up\"}}",
        // Empty values in the query are ignored.
        "service=&scale= | {\"groupLabels\":{\"service\":\"web\",\"scale\":\"up\"}}"
      })
  void readsTheFieldsThatTheQueryLacksFromTheBody(String query, String body) {
    assertThat(HttpRequestReader.service(QueryString.parse(query), body))
        .isInstanceOfSatisfying(
            ScaleRequest.Replicas.class,
            request -> {
              assertThat(request.service()).isEqualTo("web");
              assertThat(request.direction()).isEqualTo(ScaleRequest.Direction.UP);
            });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        // A field of the wrong type counts as absent, but the others are used.
        "{\"groupLabels\":{\"service\":5,\"scale\":\"up\"}}",
        // The alerts are for different services.
        "{\"commonLabels\":{},\"alerts\":[{\"labels\":{\"service\":\"b\"}}]}",
        // Not a notification.
        "{\"commonLabels\":{\"service\":\"a\"}}"
      })
  void ignoresAServiceOutsideOfTheGroupLabels(String body) {
    assertThat(HttpRequestReader.service(QueryString.parse("scale=up"), body))
        .isInstanceOfSatisfying(
            ScaleRequest.Invalid.class,
            invalid -> assertThat(invalid.reason()).isEqualTo("No service name in request"));
  }

  @Test
  void readsAlertsThatAreGroupedByName() {
    String body =
        """
        {"groupKey": "{}:{alertname=\\"busy\\"}", "status": "firing", "alerts": [],
         "groupLabels": {"alertname": "busy"},
         "commonLabels": {"alertname": "busy", "service": "web", "scale": "up", "type": "worker",
                          "node_id": "n1", "group": "front"}}\
        """;

    assertThat(service("", body).service()).isEqualTo("web");
    assertThat(HttpRequestReader.nodes(QueryString.parse(""), body))
        .isInstanceOfSatisfying(
            ScaleRequest.Nodes.class,
            nodes -> {
              assertThat(nodes.direction()).isEqualTo(ScaleRequest.Direction.UP);
              assertThat(nodes.group()).isEqualTo("front");
              assertThat(nodes.node()).isEqualTo("n1");
            });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {} | a request
          {"alerts": []} | an alert
          {"alerts": [], "groupLabels": {"alertname": "busy"}} | alert busy
          {"alerts": [{"labels": {"alertname": "b"}}, {"labels": {"alertname": "a"}}]} | alerts a, b
          {"alerts": [{"labels": {"alertname": "a\\nb"}}]} | alert a b
          """)
  void namesTheSender(String body, String sender) {
    assertThat(service("", body).origin().sender()).isEqualTo(sender);
  }

  @Test
  void saysHowToGroupAlertsOfDifferentServices() {
    String body = "{\"groupKey\":\"g\",\"groupLabels\":{\"alertname\":\"busy\",\"scale\":\"up\"}}";

    assertThat(HttpRequestReader.service(QueryString.parse(""), body))
        .isInstanceOfSatisfying(
            ScaleRequest.Invalid.class,
            invalid ->
                assertThat(invalid.inputs().get("body"))
                    .contains("label service: add it to group_by"));
  }

  @Test
  void doesNotTakeARequestWithGroupLabelsForAnAlert() {
    ScaleRequest.Origin origin = service("", "{\"groupLabels\":{\"by\":1}}").origin();

    assertThat(origin.source()).isEqualTo(ScaleRequest.Source.REQUEST);
    assertThat(origin.identity()).isEmpty();
  }

  @Test
  void identifiesANotificationByItsGroupAndItsFiringAlerts() {
    String first = "{\"status\":\"firing\",\"startsAt\":\"1\",\"fingerprint\":\"a\"}";
    String second = "{\"status\":\"firing\",\"startsAt\":\"2\",\"fingerprint\":\"b\"}";
    String over = "{\"status\":\"resolved\",\"startsAt\":\"0\",\"fingerprint\":\"c\"}";

    assertThat(notification("g", first, second))
        .isEqualTo(notification("g", second, first))
        .isEqualTo(notification("g", first, over, second))
        .isNotEqualTo(notification("g", first))
        .isNotEqualTo(notification("h", first, second));
  }

  @Test
  void recordsTheAppOfAnInvalidRequest() {
    assertThat(HttpRequestReader.replicate("short", QueryString.parse(""), "", "web").inputs())
        .containsEntry("requestedBy", "app of web");
  }

  private static ScaleRequest.Origin notification(String key, String... alerts) {
    return service(
            "", "{\"groupKey\":\"" + key + "\",\"alerts\":[" + String.join(",", alerts) + "]}")
        .origin();
  }

  private static ScaleRequest.Replicas service(String query, String body) {
    return (ScaleRequest.Replicas)
        HttpRequestReader.service(QueryString.parse("service=web&scale=up" + query), body);
  }
}
