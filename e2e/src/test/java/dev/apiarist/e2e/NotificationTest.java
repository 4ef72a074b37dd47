package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.deploy.SynthesisedCheckout;
import dev.apiarist.json.Json;
import dev.apiarist.local.aws.HttpAnswer;
import dev.apiarist.local.aws.HttpCall;
import dev.apiarist.local.aws.HttpEndpoint;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.cloud.LocalCloud;
import dev.apiarist.local.engine.Alert;
import dev.apiarist.local.engine.Alertmanager;
import dev.apiarist.local.engine.EngineFixture;
import dev.apiarist.local.events.EventPattern;
import dev.apiarist.local.events.EventRule;
import dev.apiarist.local.events.EventTarget;
import dev.apiarist.program.Wait;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends requests to the deployed artifact and checks the notifications about them. */
@Tag("integration")
class NotificationTest {
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final HttpAnswer ACCEPTED = HttpAnswer.text(200, "text/plain", "ok");

  /** Everything that Alertmanager, Slack and the event bus received. */
  private static final List<Object> ALERTS = new CopyOnWriteArrayList<>();

  private static final List<String> MESSAGES = new CopyOnWriteArrayList<>();
  private static final List<Object> EVENTS = new CopyOnWriteArrayList<>();

  @TempDir private static Path home;
  private static volatile Function<HttpCall, HttpAnswer> alertmanagerBehaviour = call -> ACCEPTED;
  private static HttpEndpoint alertmanager;
  private static HttpEndpoint slack;
  private static LocalCloud cloud;
  private static Checkout checkout;
  private static String url;
  private static String token;

  @BeforeAll
  static void start() throws IOException {
    alertmanager =
        HttpEndpoint.open("alertmanager", "127.0.0.1", 0, NotificationTest::receiveAlerts);
    slack =
        HttpEndpoint.open(
            "slack",
            "127.0.0.1",
            0,
            call -> {
              MESSAGES.add(call.path() + " " + call.text());
              return ACCEPTED;
            });
    checkout = SynthesisedCheckout.at(home, configuration(alertmanager.uri()));
    cloud = CloudWithFakeMachines.start(checkout);
    var aws = SmallCloud.administratorClients(cloud);
    aws.parameters("/test").putSecret("slack", slack.uri() + "/services/open-sesame");
    cloud
        .services()
        .events()
        .add(
            new EventRule(
                "notifications",
                "arn:rule",
                new EventRule.Trigger.OnEvent(
                    EventPattern.of(Map.of("source", List.of("apiarist")))),
                List.of(new RecordingTarget())));
    url = cloud.functionUrl("apiarist-small-webhook").orElseThrow().toString();
    url = url.replaceAll("/+$", "");
    token = CloudWithFakeMachines.webhookToken(cloud);
  }

  private static String configuration(URI alertmanagerUri) {
    return """
    cluster: small
    managers: {count: 1}
    groups:
      web: {min: 0, max: 20}
    notify:
      alertmanager: %s/am
      alertDuration: 1m
      slack: /test/slack
      eventBus: default
    """
        .formatted(alertmanagerUri);
  }

  @AfterAll
  static void stop() {
    if (cloud != null) {
      cloud.close();
    }
    slack.close();
    alertmanager.close();
  }

  @AfterEach
  void acceptAlerts() {
    alertmanagerBehaviour = call -> ACCEPTED;
  }

  @Test
  void notifiesEveryTargetOnce() throws IOException {
    String reason = scaleUp();

    Wait.ENGINES.until("the alert", () -> alertCount(reason) == 1);
    Object alert =
        ALERTS.stream().filter(each -> summary(each).equals(reason)).findFirst().orElseThrow();
    assertThat(Json.objectAt(alert, "labels"))
        .isEqualTo(Map.of("alertname", "scale_nodes", "service", "aws", "status", "success"));
    assertThat(Json.textAt(alert, "", "annotations", "request"))
        .isEqualTo("Scale nodes up on: aws, by: 1, type: worker");
    Wait.ENGINES.until("Slack's message", () -> messageCount(reason) == 1);
    Wait.ENGINES.until("the event", () -> eventCount(reason) == 1);
    assertThat(EVENTS)
        .anySatisfy(
            event -> {
              assertThat(Json.textAt(event, "", "detail-type")).isEqualTo("scale-nodes");
              assertThat(Json.textAt(event, "", "detail", "cluster")).isEqualTo("small");
            });
    assertThat(MESSAGES.getFirst()).startsWith("/services/open-sesame {");
    assertThat(Files.readString(checkout.state().resolve("logs/apiarist-small-notify.log")))
        .doesNotContain("open-sesame");
  }

  @Test
  void logsInWithThePasswordThatTheClustersKeyEncrypts() {
    SmallCloud.administratorClients(cloud)
        .parameters("/apiarist/small", Optional.ofNullable(cloud.outputs().get("SecretsKeyArn")))
        .putSecret("monitoring-password", "sesame");
    Optional<String> login = Optional.of("Basic YXBpYXJpc3Q6c2VzYW1l");
    alertmanagerBehaviour =
        call -> call.header("authorization").equals(login) ? ACCEPTED : HttpAnswer.empty(401);

    String reason = scaleUp();

    Wait.ENGINES.until("the alert", () -> alertCount(reason) == 1);
  }

  @Test
  void retriesOnlyTheTargetThatFailed() {
    CountDownLatch refusals = new CountDownLatch(2);
    alertmanagerBehaviour =
        call -> {
          boolean refuse = refusals.getCount() > 0;
          refusals.countDown();
          return refuse ? HttpAnswer.text(500, "text/plain", "not JSON") : ACCEPTED;
        };

    String reason = scaleUp();
    Wait.ENGINES.until("Slack's message", () -> messageCount(reason) == 1);
    Wait.ENGINES.until("the alert", () -> alertCount(reason) == 1);

    String next = scaleUp();
    Wait.ENGINES.until("the next alert", () -> alertCount(next) == 1);
    Wait.ENGINES.until("Slack's next message", () -> messageCount(next) == 1);
    assertThat(List.of(alertCount(reason), messageCount(reason), eventCount(reason)))
        .containsOnly(1L);
  }

  @Test
  void answersWithoutWaitingForAHangingTarget() {
    CountDownLatch release = new CountDownLatch(1);
    alertmanagerBehaviour =
        call -> {
          try {
            release.await();
          } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
          }
          return ACCEPTED;
        };

    String reason = scaleUp();

    assertThat(reason).startsWith("Changing the number of worker nodes on aws from");
    Wait.ENGINES.until("Slack's message", () -> messageCount(reason) == 1);
    assertThat(alertCount(reason)).isZero();
    alertmanagerBehaviour = call -> ACCEPTED;
    release.countDown();
    Wait.ENGINES.until("the alert", () -> alertCount(reason) >= 1);
  }

  @Test
  void exchangesAlertsWithARealAlertmanager() throws IOException {
    Path folder = Files.createDirectories(home.resolve("am"));
    Path credentials = Files.writeString(folder.resolve("token"), token);
    Path configuration =
        Files.writeString(
            folder.resolve("alertmanager.yml"),
            Files.readString(Path.of("../stacks/alertmanager/alertmanager.yml"))
                .replace("{{ env \"WEBHOOK_URL\" }}", url)
                .replace("/run/secrets/alert-token", credentials.toString()));
    try (EngineFixture engine = EngineFixture.open();
        Alertmanager real =
            Alertmanager.start(
                engine.docker(), engine.installation(), configuration, EngineFixture.freePort())) {
      alertmanagerBehaviour =
          call ->
              answer(
                  HttpRequest.newBuilder(real.uri().resolve(call.path().substring("/am".length())))
                      .header("Content-Type", call.header("content-type").orElse(""))
                      .POST(HttpRequest.BodyPublishers.ofString(call.text())));

      String reason = scaleUp();

      URI listed = real.uri().resolve("/api/v2/alerts");
      Wait.ENGINES.until(
          "the alert", () -> answer(HttpRequest.newBuilder(listed)).body().text().contains(reason));
      assertThat(answer(HttpRequest.newBuilder(listed)).body().text())
          .contains("\"alertname\":\"scale_nodes\"", "\"service\":\"aws\"", "\"state\":\"active\"");

      real.post(List.of(Alert.firing(Map.of("alertname", "memory"), Instant.now())));
      Wait.ENGINES.until(
          "the alert in Slack",
          () -> MESSAGES.stream().anyMatch(it -> it.contains("alert memory: firing")));
      Wait.ENGINES.until("Slack's message", () -> messageCount(reason) == 1);
    }
  }

  /** Answers as Alertmanager, and records alerts only when it accepts them. */
  private static HttpAnswer receiveAlerts(HttpCall call) {
    assertThat(call.path()).isEqualTo("/am/api/v2/alerts");
    HttpAnswer answer = alertmanagerBehaviour.apply(call);
    if (answer.status() == 200 && Json.parse(call.text()) instanceof List<?> alerts) {
      alerts.forEach(ALERTS::add);
    }
    return answer;
  }

  private static long alertCount(String summary) {
    return ALERTS.stream().filter(alert -> summary(alert).equals(summary)).count();
  }

  private static String summary(@Nullable Object alert) {
    return Json.textAt(alert, "", "annotations", "summary");
  }

  private static long messageCount(String reason) {
    return MESSAGES.stream().filter(message -> message.contains("done\\n" + reason)).count();
  }

  private static long eventCount(String reason) {
    return EVENTS.stream()
        .filter(event -> Json.textAt(event, "", "detail", "reason").equals(reason))
        .count();
  }

  private static String scaleUp() {
    HttpAnswer answer =
        answer(
            HttpRequest.newBuilder(URI.create(url + "/v1/scale-nodes?scale=up&type=worker&by=1"))
                .header("Authorization", "Bearer " + token)
                .POST(HttpRequest.BodyPublishers.noBody()));
    assertThat(answer.status()).as(answer.body().text()).isEqualTo(200);
    return Json.textAt(Json.parse(answer.body().text()), "", "message");
  }

  private static HttpAnswer answer(HttpRequest.Builder request) {
    try {
      HttpResponse<String> response =
          HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
      return HttpAnswer.text(response.statusCode(), "application/json", response.body());
    } catch (IOException | InterruptedException failed) {
      throw new AssertionError("no answer", failed);
    }
  }

  private record RecordingTarget() implements EventTarget {

    @Override
    public void deliver(String event) {
      EVENTS.add(Json.parseObject(event));
    }
  }
}
