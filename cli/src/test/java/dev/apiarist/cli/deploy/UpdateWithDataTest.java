package dev.apiarist.cli.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.json.Json;
import dev.apiarist.local.aws.HttpAnswer;
import java.io.IOException;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Updates a cluster that runs 0.7, and has a stopped database on the only node of a group. */
class UpdateWithDataTest extends UpdateScenario {
  private static final String PLAN = "POST /v1/plan";
  private static final String NOTE_OF_07 = "s1:1";
  private static final String SNAPSHOT =
      """
      {"takenAt": "2026-11-28T12:00:00Z",
       "nodes": [{"ID": "n1", "Spec": {"Role": "worker", "Availability": "active", "Labels": LABELS},
         "Description": {"Hostname": "ip-10-0-0-2", "Engine": {"Labels": {"apiarist.instance": "i-22222222"}}},
         "Status": {"State": "ready"}}],
       "services": [
         {"ID": "s1", "Spec": {"Name": "shop_db", "Mode": {"Replicated": {"Replicas": 0}}, "TaskTemplate": {"ContainerSpec":
           {"Image": "db:1", "Mounts": [{"Type": "volume", "Source": "shop_data", "Target": "/data"}]}}}},
         {"ID": "s2", "Spec": {"Name": "monitoring_prometheus", "Mode": {"Replicated": {"Replicas": 0}}, "TaskTemplate": {"ContainerSpec":
           {"Image": "prometheus:1", "Mounts": [{"Type": "volume", "Source": "metrics", "Target": "/data"}]}}}},
         {"ID": "s3", "Spec": {"Name": "shop_web", "Mode": {"Replicated": {"Replicas": 1}}, "TaskTemplate": {"ContainerSpec": {"Image": "web:1"}}}}],
       "tasks": [],
       "groups": [{"name": "web", "role": "worker", "min": 0, "max": 2, "desired": 1,
         "instances": [{"instanceId": "i-22222222", "nodeId": "n1", "lifecycleState": "InService"}]}]}
      """;

  @BeforeEach
  void createCluster() {
    createStack();
    runVersion("0.7.0");
    haveInstances("{\"InstanceId\": \"i-22222222\", \"LifecycleState\": \"InService\"}");
    answerWith(snapshot(NOTE_OF_07));
  }

  private static String snapshot(String note) {
    return SNAPSHOT.replace("LABELS", Json.write(Map.of("apiarist.data", note)));
  }

  private void answerWith(String snapshot) {
    account.server.answer(PLAN, "{\"snapshot\": " + snapshot + "}");
  }

  private void loseManagers() {
    account.server.on(PLAN, _ -> HttpAnswer.text(503, "text/plain", "no manager answers"));
  }

  private void removeGroup() {
    template = TEMPLATE.replace("\"Web\"", "\"Other\"");
  }

  private void assertRefusal(String flag, String... parts) {
    assertThatThrownBy(() -> run(BEES, "deploy", flag))
        .isInstanceOf(CommandException.class)
        .hasMessageContainingAll(parts);
    assertThat(hasRunTheCdk).isFalse();
  }

  private void assertDeployment(String... flags) throws IOException {
    run(BEES, "deploy", Stream.concat(Stream.of("--yes"), Stream.of(flags)).toArray(String[]::new));
    assertThat(hasRunTheCdk).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"--require-approval=never", "--yes", CdkCommand.ALLOW_UNCHECKED})
  void noFlagRemovesAGroupWithData(String flag) {
    removeGroup();

    assertRefusal(
        flag,
        "ip-10-0-0-2 (i-22222222 in the group web): shop_db",
        "docker node update --label-rm apiarist.data n1",
        "add a new group beside it");
  }

  @Test
  void refusesToReplaceItAlsoIfAutoScalingDoesNotAnswer() {
    template = TEMPLATE.replace("apiarist-bees-web", "apiarist-bees-app");
    account.server.fail("DescribeAutoScalingGroups", "AccessDenied", "no");

    assertRefusal("--yes", "nodes that have data", "shop_db");
  }

  @Test
  void refusesToRemoveOneSizeOfAGroup() {
    account.add(
        "AWS::AutoScaling::AutoScalingGroup", "Large", "apiarist-bees-web.4x16", "CREATE_COMPLETE");
    account.server.fail("DescribeAutoScalingGroups", "AccessDenied", "no");
    answerWith(snapshot(NOTE_OF_07).replace("\"name\": \"web\"", "\"name\": \"web.4x16\""));

    assertRefusal("--yes", "in the group web.4x16): shop_db");
  }

  @ParameterizedTest
  @CsvSource({"2026-11-28T11:00:00Z, true", "2026-11-27T11:00:00Z, false"})
  void theVolumeOfARemovedServiceHoldsItsGroupForADay(String since, boolean holds)
      throws IOException {
    removeGroup();
    answerWith(
        snapshot(
            "[{\"source\": \"old_data\", \"service\": \"old_db\", \"unusedSince\": \"%s\"}]"
                .formatted(since)));

    if (holds) {
      assertRefusal("--yes", "old_db has left the volume old_data");
    } else {
      assertDeployment();
    }
  }

  @Test
  void removesAGroupWhoseNodesHaveNoData() throws IOException {
    removeGroup();
    answerWith(snapshot(""));

    assertDeployment();
  }

  @Test
  void diffAnnouncesTheRefusal() throws IOException {
    removeGroup();

    assertThat(run(BEES, "diff")).contains("deploy would refuse", "ip-10-0-0-2");
  }

  @Test
  void withoutManagersOnlyTheFlagRemovesAGroupWithInstances() throws IOException {
    removeGroup();
    loseManagers();

    assertRefusal("--yes", "apiarist-bees-web", "no manager answers", CdkCommand.ALLOW_UNCHECKED);
    assertDeployment(CdkCommand.ALLOW_UNCHECKED);
  }

  @Test
  void withoutManagersAnEmptyGroupIsRemoved() throws IOException {
    removeGroup();
    loseManagers();
    haveInstances("");

    assertDeployment();
  }

  @Test
  void aGroupThatAutoScalingDoesNotListMayHaveInstances() {
    removeGroup();
    account.server.answer("DescribeAutoScalingGroups", "{\"AutoScalingGroups\": []}");

    assertRefusal("--yes", "shop_db");
  }

  @Test
  void anUpdateThatRemovesNoGroupNeedsNoManager() throws IOException {
    loseManagers();

    assertDeployment();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "i-22222222", "nodeId": "n1" | "i-33333333"    | the swarm has no node for this instance
          "name": "web"                | "name": "other" | the cluster does not list it
          2026-11-28T12:00:00Z         | noon            | cannot read the cluster
          """)
  void anIncompleteAnswerIsNoYes(String part, String replacement, String reason) {
    removeGroup();
    answerWith(snapshot("").replace(part, replacement));

    assertRefusal("--yes", "cannot be checked for data", reason);
  }

  @Test
  void printsTheCommandForAServiceWhosePinCouldRestartIt() throws IOException {
    String written =
        "{\"ID\": \"s1\", \"UpdatedAt\": \"2026-11-28T11:00:00Z\", \"PreviousSpec\": {}, ";
    String task =
        """
        "tasks": [{"ID": "t1", "ServiceID": "s1", "Slot": 1, "NodeID": "n1", "CreatedAt": "2026-11-28T10:00:00Z",
          "DesiredState": "running", "Status": {"State": "running"}}]\
        """;
    answerWith(
        snapshot(NOTE_OF_07).replace("{\"ID\": \"s1\", ", written).replace("\"tasks\": []", task));

    assertThat(run(BEES, "deploy"))
        .contains("--constraint-add node.id==n1 --label-add apiarist.dataPin=node.id==n1 shop_db")
        .doesNotContain("will now wait");
  }

  @Test
  void namesTheServicesThatWillNowWaitForTheirNode() throws IOException {
    assertThat(run(BEES, "deploy"))
        .contains(
            "wait for the node that has their data: shop_db\n", "apiarist.disposable: \"true\"");

    loseManagers();
    assertThat(run(BEES, "deploy")).contains("Their names could not be read");

    runVersion("0.8.0");
    assertThat(run(BEES, "deploy")).doesNotContain("will now wait");
  }
}
