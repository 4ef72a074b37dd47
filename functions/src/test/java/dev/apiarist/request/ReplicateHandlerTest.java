package dev.apiarist.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.fake.FakeInspections;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.fake.TestWebhook.Answer;
import dev.apiarist.json.Json;
import dev.apiarist.store.Decision;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Adds one replica to the service of a container or task. */
@DisplayName("Replicate")
class ReplicateHandlerTest {
  private static final String UNKNOWN_ID = "0123456789abcdef";

  private final TestWebhook bench = TestWebhook.standard();
  private ServiceId web;
  private Task task;

  @BeforeEach
  void startAService() {
    bench.rememberManagers();
    bench.joinWorkers("web");
    web = bench.swarm.createService("web", 2, Map.of(), List.of());
    bench.swarm.settle();
    task = taskOf(web);
  }

  @ParameterizedTest
  @ValueSource(ints = {12, 20, 64})
  void findsAContainerByItsIdOrAPrefix(int length) {
    Answer answer = bench.post("/v1/replicate?container=" + container().substring(0, length));

    assertThat(answer.status()).isEqualTo(200);
    assertThat(answer.body())
        .isEqualTo(
            "{\"status\":\"OK\",\"message\":\"Scaling web from 2 to 3 replicas (min: 1, max: 5)\","
                + "\"service\":\"web\",\"from\":2,\"to\":3}");
    assertThat(replicas()).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(ints = {12, 25})
  void findsATaskByItsIdOrAPrefix(int length) {
    assertThat(bench.post("/v1/replicate?task=" + task.id().substring(0, length)).summary())
        .contains("from 2 to 3");
  }

  @Test
  void acceptsAContainerOrTaskInThePath() {
    bench.prefix = "/scaler";

    assertThat(bench.post("/v1/replicate/" + container()).summary()).contains("from 2 to 3");
    assertThat(bench.post("/v1/replicate/" + task.id()).summary()).contains("from 3 to 4");
    assertThat(bench.post("//scaler/v1/replicate/" + container().substring(0, 12)).summary())
        .contains("from 4 to 5");
    assertThat(bench.journal.recent(1).getFirst().inputs())
        .containsEntry("container or task", container().substring(0, 12));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/v1/replicate/",
        "/v1/replicate/0123456789ab/",
        "/v1/replicate/0123456789ab/0123456789ab",
        "/v2/v1/replicate/0123456789ab",
        "/v1/replicate/a/v1/replicate/0123456789ab"
      })
  void answersSimilarPathsWith404(String path) {
    assertThat(bench.post(path).status()).isEqualTo(404);
    assertThat(bench.journal.recent(1)).isEmpty();
  }

  @Test
  void refusesAPrefixThatMatchesTwoServices() {
    ServiceId other = bench.swarm.createService("other", 1, Map.of(), List.of());
    bench.swarm.settle();
    bench.swarm.identify(taskOf(other), container().substring(0, 25), UNKNOWN_ID);

    Answer answer = bench.post("/v1/replicate/" + container().substring(0, 12));

    assertThat(answer.status()).isEqualTo(409);
    assertThat(answer.summary()).contains("Several services have a container or task");
    assertThat(bench.post("/v1/replicate/" + container()).summary()).contains("from 2 to 3");
  }

  @Test
  void addsOneReplicaWhateverTheStepOfTheService() {
    ServiceId big = bench.swarm.createService("big", 1, Map.of("com.df.scaleUpBy", "3"), List.of());
    bench.swarm.settle();

    assertThat(bench.post("/v1/replicate?task=" + taskOf(big).id() + "&by=7").summary())
        .contains("from 1 to 2");
  }

  @Test
  void recordsTheRequestedId() {
    bench.post("/v1/replicate?container=" + container());

    Decision decision = bench.journal.recent(1).getFirst();
    assertThat(decision.kind()).isEqualTo("replicate");
    assertThat(decision.subject().name()).isEqualTo("web");
    assertThat(decision.outcome()).isEqualTo(Decision.Outcome.DONE);
    assertThat(decision.inputs())
        .containsEntry("container", container())
        .containsEntry("requestedBy", "request")
        .containsEntry("from", "2")
        .containsEntry("to", "3");
  }

  @Test
  void discoversTheManagersWhenTheirStoredAddressesFail() {
    bench.parameters.put("managers", "[{\"instance\":\"i-1\",\"address\":\"10.255.0.1\"}]");

    assertThat(bench.post("/v1/replicate?container=" + container()).summary())
        .contains("from 2 to 3");
  }

  @ParameterizedTest
  @CsvSource({"container", "task"})
  void answersAnUnknownIdWith404(String kind) {
    Answer answer = bench.post("/v1/replicate?" + kind + "=" + UNKNOWN_ID);

    assertThat(answer.status()).isEqualTo(404);
    assertThat(answer.summary()).startsWith("NOK: No service has a " + kind + " " + UNKNOWN_ID);
    assertThat(lastOutcome()).isEqualTo(Decision.Outcome.REFUSED);
  }

  @Test
  void answersAnUnknownIdInThePathWith404() {
    assertThat(bench.post("/v1/replicate/" + UNKNOWN_ID).summary())
        .startsWith("NOK: No service has a container or task " + UNKNOWN_ID)
        .contains("/v1/promote");
    assertThat(bench.post("/v1/replicate/zzzzzzzzzzzz").summary())
        .isEqualTo("NOK: No service has a container or task zzzzzzzzzzzz");
  }

  @Test
  void suggestsPromoteForAPlainContainer() {
    bench.swarm.addContainer(UNKNOWN_ID, FakeInspections.of(UNKNOWN_ID, "plain"));

    Answer answer = bench.post("/v1/replicate?container=" + UNKNOWN_ID.substring(0, 12));

    assertThat(answer.status()).isEqualTo(409);
    assertThat(answer.summary()).contains("belongs to no service").contains("/v1/promote");
  }

  @Test
  void doesNotRepeatAOneOffCommand() {
    Map<String, String> labels = Map.of("apiarist.runUntil", "2100-01-01T00:00:00Z");
    bench.swarm.change(
        web, it -> it.replicas(1).labels(labels).restarts(Service.RestartPolicy.NEVER));

    assertThat(bench.post("/v1/replicate?task=" + task.id()).summary()).contains("one-off command");
    assertThat(replicas()).isOne();
  }

  @Test
  void answersATaskOfARemovedServiceWith404() {
    bench.swarm.removeService(web);

    assertThat(bench.post("/v1/replicate?task=" + task.id()).status()).isEqualTo(404);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/v1/replicate",
        "/v1/replicate?container=",
        "/v1/replicate?container=abcdefabcdef&task=abcdefabcdef",
        "/v1/replicate/0123456789ab?task=abcdefabcdef",
        "/v1/replicate/0123456789a",
        "/v1/replicate/0123456789AB",
        "/v1/replicate/0123456789ab%2F..",
        "/v1/replicate?container=0123456789a",
        "/v1/replicate?container=0123456789AB",
        "/v1/replicate?container=../../swarm00",
        "/v1/replicate?task=0123456789%2F..%2F",
        "/v1/replicate?service=web"
      })
  void refusesAMissingOrMalformedId(String target) {
    Answer answer = bench.post(target);

    assertThat(answer.status()).isEqualTo(400);
    assertThat(answer.summary()).startsWith("NOK: ");
    assertThat(replicas()).isEqualTo(2);
  }

  @Test
  void addsAReplicaToAConcurrentChange() {
    bench.swarm.betweenReadAndWrite(
        () -> {
          bench.swarm.betweenReadAndWrite(() -> {});
          bench.swarm.scale(web, 3);
        });

    assertThat(bench.post("/v1/replicate?container=" + container()).body())
        .contains("\"from\":3,\"to\":4");
    assertThat(replicas()).isEqualTo(4);
  }

  @Test
  void reportsARepeatedConflict() {
    bench.swarm.betweenReadAndWrite(() -> bench.swarm.scale(web, 2));

    Answer answer = bench.post("/v1/replicate?container=" + container());

    assertThat(answer.status()).isEqualTo(409);
    assertThat(answer.summary()).isEqualTo("NOK: update out of sequence");
    assertThat(lastOutcome()).isEqualTo(Decision.Outcome.FAILED);
    assertThat(replicas()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({"state", "changeReplicas"})
  void failsWhenTheSwarmDoesNotRespond(String call) {
    bench.failing.before(call, ErrorCode.SWARM_UNAVAILABLE);

    assertThat(bench.post("/v1/replicate?container=" + container()).status()).isEqualTo(500);
    assertThat(lastOutcome()).isEqualTo(Decision.Outcome.FAILED);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"container\":\"%s\"}",
        "{\"groupLabels\":{\"container\":\"%s\"}}",
        "{\"version\":\"4\",\"groupKey\":\"g\",\"status\":\"firing\",\"alerts\":[],"
            + "\"groupLabels\":{\"container\":\"%s\"}}"
      })
  void acceptsTheIdInEachKindOfBody(String body) {
    assertThat(bench.post("/v1/replicate", body.formatted(container())).summary())
        .contains("from 2 to 3");
  }

  @Test
  void prefersTheQueryAndIgnoresResolvedAlerts() {
    assertThat(
            bench
                .post(
                    "/v1/replicate?container=" + container(),
                    "{\"container\":\"" + UNKNOWN_ID + "\"}")
                .status())
        .isEqualTo(200);
    assertThat(
            bench
                .post(
                    "/v1/replicate?container=" + container(),
                    "{\"groupKey\":\"g\",\"status\":\"resolved\"}")
                .summary())
        .isEqualTo("OK: Resolved notification ignored: nothing changed");
    assertThat(replicas()).isEqualTo(3);
  }

  @Test
  void acceptsAlarmsAndSnsMessages() {
    assertThat(bench.sendRaw(alarm("apiarist: type=replicate container=" + container())).summary())
        .isEqualTo("OK: Scaling web from 2 to 3 replicas (min: 1, max: 5)");
    assertThat(
            bench
                .sendRaw(message("{\"type\":\"replicate\",\"task\":\"" + task.id() + "\"}", "a"))
                .summary())
        .contains("from 3 to 4");
    assertThat(
            bench
                .sendRaw(
                    message(
                        "{\"status\":\"firing\",\"alerts\":[],\"groupLabels\":"
                            + "{\"alertname\":\"Busy\",\"type\":\"replicate\",\"container\":\"%s\"}}"
                                .formatted(container()),
                        "b"))
                .summary())
        .contains("from 4 to 5");
    assertThat(bench.journal.recent(1).getFirst().inputs())
        .containsEntry("requestedBy", "alertmanager")
        .containsEntry("container", container());
  }

  @Test
  void handlesAMessageOnce() {
    String message = message("{\"type\":\"replicate\",\"container\":\"" + container() + "\"}", "a");

    bench.sendRaw(message);

    assertThat(bench.sendRaw(message).summary()).isEqualTo("OK: Already handled: nothing changed");
    assertThat(replicas()).isEqualTo(3);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{'type':'replicate','container':'%s','scale':'up'} | takes a container or a task, not"
            + " scale",
        "{'type':'replicate','container':'%s','by':2} | takes a container or a task, not by",
        "{'type':'replicate','container':'%s','task':'0123456789ab'} | needs either a container or"
            + " a task",
        "{'type':'replicate'} | needs either a container or a task",
        "{'type':'replicate','container':'short'} | Incorrect container ID",
        "{'type':'service','scale':'up','service':'web','task':'%s'} | task needs type=replicate",
        "{'container':'%s'} | nor a request such as",
        "{'groupLabels':{'container':'%s','type':'replicate','scale':'down'},'status':'firing','alerts':[]}"
            + " | scale=down is not possible",
        "{'groupLabels':{'container':'%s','type':'replicate','task':'0123456789ab'},'status':'firing','alerts':[]}"
            + " | needs either a container or a task",
        "{'groupLabels':{'container':'%s'},'status':'firing','alerts':[]} | scale is missing"
      })
  void refusesMessagesWithOtherFields(String message, String why) {
    String text = message.replace('\'', '"').replace("%s", container());

    assertThat(bench.sendRaw(message(text, "a")).summary()).startsWith("NOK: ").contains(why);
    assertThat(replicas()).isEqualTo(2);
  }

  /** Other alerts may be grouped by container, too. */
  @Test
  void ignoresTheContainerOfAScalingAlert() {
    String labels =
        "{\"container\":\"front\",\"service\":\"web\",\"scale\":\"down\",\"type\":\"service\"}";

    assertThat(
            bench
                .sendRaw(
                    message(
                        "{\"status\":\"firing\",\"alerts\":[],\"groupLabels\":%s}"
                            .formatted(labels),
                        "a"))
                .summary())
        .contains("from 2 to 1");
  }

  @Test
  void doesNotRetryAMessageWithAnUnknownId() {
    assertThat(
            bench
                .sendRaw(message("{\"type\":\"replicate\",\"task\":\"zzzzzzzzzzzz\"}", "a"))
                .summary())
        .isEqualTo("NOK: No service has a task zzzzzzzzzzzz");
  }

  @ParameterizedTest
  @CsvSource({"GET", "PUT", "DELETE", "HEAD"})
  void acceptsOnlyPost(String method) {
    assertThat(bench.send(method, "/v1/replicate?container=" + container(), ""))
        .isEqualTo(new Answer(405, Map.of(), ""));
    assertThat(bench.send(method, "/v1/promote", "").status()).isEqualTo(405);
    assertThat(bench.send(method, "/v1/app-token?service=web", "").status()).isEqualTo(405);
    assertThat(replicas()).isEqualTo(2);
  }

  @Test
  void handlesARequestIdOnce() {
    String target = "/v1/replicate?container=" + container() + "&request-id=";

    assertThat(bench.post(target + "one").summary()).contains("from 2 to 3");
    Answer again = bench.post("/v1/replicate?task=" + task.id(), "{\"request-id\":\"one\"}");
    assertThat(again.summary())
        .isEqualTo("OK: Notification already handled: web stays at 3 replicas");
    assertThat(again.body()).contains("\"from\":3,\"to\":3");
    assertThat(bench.post(target + "two").summary()).contains("from 3 to 4");
    assertThat(replicas()).isEqualTo(4);
  }

  @Test
  void handlesARetriedAlertOnce() {
    String body =
        "{\"version\":\"4\",\"groupKey\":\"g\",\"status\":\"firing\",\"alerts\":[],"
            + "\"groupLabels\":{\"container\":\"%s\"}}".formatted(container());

    bench.post("/v1/replicate", body);

    assertThat(bench.post("/v1/replicate", body).summary())
        .isEqualTo("OK: Notification already handled: web stays at 3 replicas");
  }

  @Test
  void refusesAGlobalService() {
    ServiceId everywhere = bench.swarm.createGlobalService("everywhere", Map.of(), List.of());
    bench.swarm.settle();

    Answer answer = bench.post("/v1/replicate?task=" + taskOf(everywhere).id());

    assertThat(answer.status()).isEqualTo(409);
    assertThat(answer.summary())
        .isEqualTo("NOK: everywhere is a global service (can not be scaled)");
  }

  @Test
  void staysWithinTheBoundsOfTheService() {
    bench.swarm.scale(web, 5);

    Answer answer = bench.post("/v1/replicate?container=" + container());

    assertThat(answer.status()).isEqualTo(200);
    assertThat(answer.summary())
        .isEqualTo("OK: web is already scaled to the maximum number of 5 replicas");
    assertThat(answer.body()).contains("\"from\":5,\"to\":5");
    assertThat(replicas()).isEqualTo(5);
  }

  @Test
  void respectsTheCoolDown() {
    bench.services = TestWebhook.services(Duration.ofMinutes(3), Duration.ZERO, Duration.ZERO);
    bench.post("/v1/replicate?container=" + container());

    Answer answer = bench.post("/v1/replicate?container=" + container());

    assertThat(answer.status()).isEqualTo(409);
    assertThat(answer.summary()).contains("it cools down until");
    assertThat(bench.post("/v1/scale-service?service=web&scale=up").status()).isEqualTo(409);
    assertThat(replicas()).isEqualTo(3);
  }

  @Test
  void refusesAServiceWithAnUnfinishedUpdate() {
    bench.swarm.forceUpdate(web);

    assertThat(bench.post("/v1/replicate?container=" + container()).status()).isEqualTo(409);
    assertThat(bench.swarm.service("web").updateStatus())
        .isEqualTo(Service.UpdateStatus.IN_PROGRESS);
  }

  @Test
  void removesTheAddedReplicaWhenAskedToScaleDown() {
    bench.post("/v1/replicate?container=" + container());

    assertThat(bench.post("/v1/scale-service?service=web&scale=down&by=1").summary())
        .contains("from 3 to 2");
    assertThat(replicas()).isEqualTo(2);
  }

  private String alarm(String description) {
    Map<String, @Nullable Object> event = event("cloudwatch-alarm");
    Json.objectAt(event, "alarmData", "configuration").put("description", description);
    return Json.write(event);
  }

  private String message(String text, String id) {
    Map<String, @Nullable Object> event = event("sns-request");
    Map<String, @Nullable Object> sns =
        Json.objectAt(Json.listAt(event, "Records").getFirst(), "Sns");
    sns.put("Message", text);
    sns.put("MessageId", id);
    return Json.write(event);
  }

  private static Map<String, @Nullable Object> event(String name) {
    try {
      return Json.parseObject(Files.readString(Path.of("..", "events", name + ".json")));
    } catch (IOException missing) {
      throw new UncheckedIOException(missing);
    }
  }

  private String container() {
    return task.container().orElseThrow();
  }

  private Task taskOf(ServiceId service) {
    return bench.swarm.tasks().stream()
        .filter(each -> each.service().equals(service))
        .findFirst()
        .orElseThrow();
  }

  private int replicas() {
    return bench.swarm.service("web").replicas().orElseThrow();
  }

  private Decision.Outcome lastOutcome() {
    return bench.journal.recent(1).getFirst().outcome();
  }
}
