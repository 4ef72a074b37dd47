package dev.apiarist.cli.bundled;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cli.access.Cluster;
import dev.apiarist.json.Json;
import dev.apiarist.local.aws.HttpAnswer;
import dev.apiarist.local.aws.HttpEndpoint;
import dev.apiarist.local.checkout.Checkout;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterTemplateTest {
  private static Optional<ClusterTemplate> read(int status, String answer) {
    String xml =
        "<GetTemplateResponse><GetTemplateResult><TemplateBody>%s</TemplateBody></GetTemplateResult></GetTemplateResponse>"
            .formatted(answer);
    try (HttpEndpoint aws =
        HttpEndpoint.open(
            "cloudformation", "127.0.0.1", 0, _ -> HttpAnswer.text(status, "text/xml", xml))) {
      Map<String, String> shell =
          Map.of(
              "AWS_REGION", "us-east-1",
              "AWS_ACCESS_KEY_ID", "local",
              "AWS_SECRET_ACCESS_KEY", "local",
              "AWS_ENDPOINT_URL", aws.uri().toString());
      return ClusterTemplate.read(Cluster.onAws("shop", shell));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.1", "0.2", "0.3", "0.4", "0.5", "0.6"})
  void readsTheFunctionsOfEveryRelease(String version) {
    var functions =
        Json.parseObject(Checkout.read(Path.of("../compat", version, "environment.json")));
    functions.replaceAll(
        (_, it) -> Map.of("Properties", Map.of("Environment", Json.object("Variables", it))));

    ClusterTemplate template = ClusterTemplate.parse(Json.write(Map.of("Resources", functions)));

    assertThat(template.ingressGroup()).contains("front");
    assertThat(template.defaultGroup()).contains("web");
    assertThat(template.notifiesAlertmanager()).isTrue();
  }

  @Test
  void findsTheGroupsBehindTheUsersLoadBalancers() {
    String template =
        """
        {"Resources": {
          "A": {"Properties": {"TargetGroupARNs": ["arn"], "Tags": [{"Key": "apiarist:group", "Value": "edge"}]}},
          "B": {"Properties": {"Tags": [{"Key": "apiarist:group", "Value": "web"}]}}}}
        """;

    assertThat(read(200, template))
        .contains(
            new ClusterTemplate(
                Optional.empty(), Optional.empty(), Set.of("edge", "web"), Set.of("edge"), false));
  }

  @Test
  void takesNoOtherTargetOfNotificationsForAlertmanager() {
    String template = Json.write(Map.of("APIARIST_SETTINGS", "{\"notify\":{\"slack\":\"/a\"}}"));

    assertThat(ClusterTemplate.parse(template).notifiesAlertmanager()).isFalse();
  }

  @Test
  void toleratesOnlyAMissingPermission() {
    assertThat(read(403, "<Code>AccessDenied</Code>")).isEmpty();
    assertThatThrownBy(() -> read(400, "<Code>Other</Code>")).hasMessageContaining("GetTemplate");
  }
}
