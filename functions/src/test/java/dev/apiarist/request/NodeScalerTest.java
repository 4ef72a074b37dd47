package dev.apiarist.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.fake.TestWebhook.Answer;
import dev.apiarist.store.Decision;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The endpoint behaves like that of Docker Scaler. */
@DisplayName("POST /v1/scale-nodes")
class NodeScalerTest {
  private static final String NODES = "/v1/scale-nodes";
  private static final Map<String, String> NODE_EXPORTER =
      Map.of(
          "com.df.scaleWorkerNodeMin", "1",
          "com.df.scaleWorkerNodeMax", "7",
          "com.df.scaleWorkerNodeUpBy", "2",
          "com.df.scaleWorkerNodeDownBy", "1");

  private final TestWebhook bench = TestWebhook.standard();

  @ParameterizedTest
  @ValueSource(strings = {"{", "null", "[]"})
  void treatsABodyThatIsNotAnObjectAsEmpty(String body) {
    Answer answer = bench.post("/v1/scale-nodes", body);

    assertThat(answer.status()).isEqualTo(400);
    assertThat(answer.summary()).isEqualTo("NOK: No scale direction");
  }

  @ParameterizedTest(name = "{0} {1}")
  @CsvSource(
      quoteCharacter = '`',
      value = {
        "`/v1/scale-nodes`,``",
        "`/v1/scale-nodes`,`{\"groupLabels\":[]}`",
        "`/v1/scale-nodes?by=1&type=worker`,`{\"groupLabels\":{}}`"
      })
  void refusesARequestWithoutADirection(String target, String body) {
    Answer answer = bench.post(target, body);

    assertThat(answer.status()).isEqualTo(400);
    assertThat(answer.body()).isEqualTo("{\"status\":\"NOK\",\"message\":\"No scale direction\"}");
    assertThat(answer.headers()).isEqualTo(Map.of("Content-Type", "application/json"));
    assertThat(bench.interruptions.calls()).containsExactly("Journal.record");
  }

  @ParameterizedTest
  @ValueSource(strings = {"what", "UP", "no", "%20up"})
  void refusesAnUnknownDirection(String scale) {
    Answer answer = bench.post(NODES + "?type=worker&scale=" + scale);

    assertThat(answer.status()).isEqualTo(400);
    assertThat(answer.summary()).isEqualTo("NOK: Incorrect scale direction");
  }

  @ParameterizedTest(name = "{0} {1}")
  @CsvSource(
      quoteCharacter = '`',
      nullValues = "-",
      value = {
        "?scale=up&type=boo,``,boo",
        "?scale=up,``,``",
        "?scale=up&type=Worker,``,Worker",
        "``,`{\"groupLabels\":{\"scale\":\"up\",\"type\":\"node\"}}`,node"
      })
  void refusesAnUnknownType(String query, String body, String type) {
    Answer answer = bench.post(NODES + query, body);

    assertThat(answer.status()).isEqualTo(400);
    assertThat(answer.summary())
        .isEqualTo("NOK: Incorrect node type: " + type + ", type can only be worker or manager");
    assertThat(bench.desired("web")).isEqualTo(1);
  }

  @Test
  void prefersTheStepInTheQueryToTheServiceLabel() {
    bench.service("node_exporter", NODE_EXPORTER);

    Answer answer = bench.post(NODES + "?type=worker&by=1", labels("up", "node", "node_exporter"));

    assertThat(answer.status()).isEqualTo(200);
    assertThat(answer.body())
        .isEqualTo(
            "{\"status\":\"OK\",\"message\":"
                + "\"Changing the number of worker nodes on aws from 1 to 2\"}");
    assertThat(bench.desired("web")).isEqualTo(2);
  }

  @Test
  void usesTheStepInTheServiceLabel() {
    bench.service("node_exporter", NODE_EXPORTER);

    assertChanged(
        bench.post(NODES + "?type=worker", labels("up", "node", "node_exporter")), "worker", 1, 3);
  }

  @Test
  void failsForAnUnknownService() {
    Answer answer = bench.post(NODES + "?type=worker", labels("up", "node", "missing_exporter"));

    assertThat(answer.status()).isEqualTo(500);
    assertThat(answer.summary())
        .isEqualTo("NOK: node scaling failed: Error: No such service: missing_exporter");
    assertThat(bench.desired("web")).isEqualTo(1);
  }

  @Test
  void countsAllSizesOfAGroup() {
    bench.asg.create("web.4x16", Node.Role.WORKER, 0, 5, Map.of(Group.POOL_TAG, "web"));
    bench.desired("web.4x16", 3);

    assertChanged(bench.post(NODES + "?type=worker&scale=up&by=3"), "worker", 4, 5);
    assertThat(bench.desired("web")).as("its own type").isEqualTo(2);
    assertThat(bench.desired("web.4x16")).isEqualTo(3);

    bench.joinWorkers("web");
    bench.asg.resize(TestWebhook.name("web"), 2, 5);
    assertChanged(bench.post(NODES + "?type=worker&scale=down&by=2"), "worker", 5, 3);
    assertThat(bench.desired("web")).as("AWS keeps its minimum").isEqualTo(2);
    assertThat(bench.desired("web.4x16")).isEqualTo(1);
  }

  @Test
  void findsTheServiceByItsId() {
    ServiceId exporter = bench.swarm.createService("exporter", 1, NODE_EXPORTER, List.of());

    assertChanged(
        bench.post(NODES + "?type=worker&scale=up&service=" + exporter.value()), "worker", 1, 3);
  }

  @Test
  void escapesSpecialCharactersInTheResponse() {
    Answer answer = bench.post(NODES + "?type=worker&scale=up&service=%3Cb%3E%26%22%5C%0A");

    assertThat(answer.status()).isEqualTo(500);
    assertThat(answer.summary())
        .isEqualTo("NOK: node scaling failed: Error: No such service: <b>&\"\\\n");
  }

  @Test
  void scalesByOneByDefault() {
    assertChanged(bench.post(NODES + "?type=worker&scale=up"), "worker", 1, 2);
    assertThat(bench.journal.decisions().getLast().inputs()).containsEntry("by", "default");
  }

  @ParameterizedTest
  @ValueSource(strings = {"100", "9223372036854775807", "-9223372036854775808"})
  void limitsALargeStepToTheMaximum(String by) {
    assertChanged(bench.post(NODES + "?type=worker&scale=up&by=" + by), "worker", 1, 5);
  }

  @Test
  void limitsALargeStepInTheBodyToTheMaximum() {
    String body =
        "{\"groupLabels\":{\"scale\":\"up\",\"type\":\"worker\",\"by\":18446744073709551615}}";

    assertChanged(bench.post(NODES, body), "worker", 1, 5);
  }

  @ParameterizedTest(name = "by={0}")
  @CsvSource({"-3,3", "%2B3,3", "abc,1", "1.5,1", "0,1", "12345678901234567890,1", "'',1"})
  void ignoresTheSignOfAStepAndInvalidSteps(String by, int expected) {
    TestWebhook empty = new TestWebhook();
    empty.group("web", Node.Role.WORKER, 0, 5, 0);

    assertChanged(empty.post(NODES + "?type=worker&scale=up&by=" + by), "worker", 0, expected);
  }

  @ParameterizedTest
  @CsvSource({
    "type=manager&scale=down,descaled to the minimum",
    "type=manager&scale=down&by=5,descaled to the minimum",
    "type=manager&scale=up,scaled to the maximum",
    "type=manager&scale=up&service=node_exporter,scaled to the maximum"
  })
  void neverChangesTheNumberOfManagers(String query, String bound) {
    bench.desired("managers", 5);
    bench.service("node_exporter", NODE_EXPORTER);

    Answer answer = bench.post(NODES + "?" + query);

    assertThat(answer.status()).isEqualTo(200);
    assertThat(answer.summary())
        .isEqualTo("OK: manager nodes are already " + bound + " number of 5 nodes");
    assertThat(bench.interruptions.calls())
        .containsExactly("AutoScalingGroups.groups", "Journal.record");
  }

  @Test
  void neverChangesTheBoundsOfTheGroup() {
    bench.service("node_exporter", NODE_EXPORTER);

    bench.post(NODES + "?type=worker&scale=up&service=node_exporter");

    assertThat(bench.asg.view(TestWebhook.name("web")).min()).isZero();
    assertThat(bench.asg.view(TestWebhook.name("web")).max()).isEqualTo(5);
    assertThat(bench.interruptions.calls())
        .filteredOn(call -> call.contains("set"))
        .containsExactly("AutoScalingGroups.setDesiredCapacity");
  }

  @ParameterizedTest(name = "{0} at {1}")
  @CsvSource({
    "up,5,worker nodes are already scaled to the maximum number of 5 nodes",
    "down,0,worker nodes are already descaled to the minimum number of 0 nodes"
  })
  void staysAtTheBoundsOfTheGroup(String scale, int desired, String message) {
    TestWebhook full = new TestWebhook();
    full.group("web", Node.Role.WORKER, 0, 5, desired);

    Answer answer = full.post(NODES + "?type=worker&scale=" + scale);

    assertThat(answer.status()).isEqualTo(200);
    assertThat(answer.summary()).isEqualTo("OK: " + message);
    List<String> calls =
        new ArrayList<>(
            List.of("AutoScalingGroups.groups", "LeaseStore.notes", "LeaseStore.notes"));
    if (scale.equals("up")) {
      // It notes that the nodes are still wanted.
      calls.add("LeaseStore.putNote");
    }
    calls.add("Journal.record");
    assertThat(full.interruptions.calls())
        .filteredOn(call -> !call.startsWith("Locks."))
        .isEqualTo(calls);
    assertThat(full.journal.decisions().getLast().outcome()).isEqualTo(Decision.Outcome.REFUSED);
  }

  @Test
  void removesOnlyTheRequestedWorkersAboveALoweredMaximum() {
    TestWebhook crowded = new TestWebhook();
    crowded.group("managers", Node.Role.MANAGER, 1, 1, 1);
    crowded.asg.resize(crowded.group("web", Node.Role.WORKER, 0, 10, 9), 0, 3);

    Answer answer = crowded.post(NODES + "?type=worker&scale=down&by=1");

    assertThat(answer.summary()).contains("from 9 to 8");
    assertThat(crowded.asg.terminations()).hasSize(1);
  }

  @Test
  void neverRemovesWorkersWhenScalingUp() {
    TestWebhook crowded = new TestWebhook();
    crowded.group("web", Node.Role.WORKER, 0, 10, 9);
    crowded.group("managers", Node.Role.MANAGER, 1, 1, 1);
    crowded.service("few", Map.of("com.df.scaleWorkerNodeMax", "5"));

    Answer answer = crowded.post(NODES + "?type=worker&scale=up&service=few");

    assertThat(answer.status()).isEqualTo(200);
    assertThat(answer.summary())
        .isEqualTo(
            "OK: worker nodes are already scaled to the maximum number of 5 nodes (there are 9)");
    assertThat(crowded.desired("web")).isEqualTo(9);
  }

  @ParameterizedTest(name = "call {0}")
  @CsvSource({"1,THROTTLED", "1,CLOUD_UNAVAILABLE", "1,ACCESS_DENIED"})
  void failsWhenTheGroupsCannotBeRead(int calls, ErrorCode code) {
    bench.asg.failNext(calls, code);

    Answer answer = bench.post(NODES + "?type=worker&scale=up");

    assertThat(answer.status()).isEqualTo(500);
    assertThat(answer.summary())
        .isEqualTo("NOK: node scaling failed: Auto Scaling was told to fail: " + code);
    assertThat(bench.desired("web")).isEqualTo(1);
    assertThat(bench.journal.decisions().getLast().outcome()).isEqualTo(Decision.Outcome.FAILED);
  }

  @ParameterizedTest
  @EnumSource(
      value = ErrorCode.class,
      names = {"THROTTLED", "BUSY", "CLOUD_UNAVAILABLE", "ACCESS_DENIED", "REFUSED"})
  void failsWhenTheDesiredCapacityCannotBeSet(ErrorCode code) {
    bench.failing.before("setDesiredCapacity", code);

    Answer answer = bench.post(NODES + "?type=worker&scale=up");

    assertThat(answer.status()).isEqualTo(500);
    assertThat(answer.summary())
        .isEqualTo("NOK: node scaling failed: setDesiredCapacity was told to fail: " + code);
    assertThat(bench.desired("web")).isEqualTo(1);
    assertThat(bench.journal.decisions().getLast().inputs()).containsEntry("code", code.name());
  }

  private void assertChanged(Answer answer, String type, int from, int to) {
    assertThat(answer.summary())
        .isEqualTo(
            "OK: Changing the number of %s nodes on aws from %d to %d".formatted(type, from, to));
    assertThat(answer.status()).isEqualTo(200);
  }

  private static String labels(String scale, String type, String service) {
    return "{\"groupLabels\":{\"scale\":\"%s\",\"type\":\"%s\",\"service\":\"%s\"}}"
        .formatted(scale, type, service);
  }
}
