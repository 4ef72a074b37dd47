package dev.apiarist.cli.view;

import static dev.apiarist.cli.view.Clusters.busy;
import static dev.apiarist.cli.view.Clusters.details;
import static dev.apiarist.cli.view.Clusters.lines;
import static dev.apiarist.cli.view.Clusters.read;
import static dev.apiarist.cli.view.Clusters.says;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.json.Json;
import java.util.List;
import org.junit.jupiter.api.Test;

class DetailsTest {
  private static final Overview BUSY = new Overview(busy());

  @Test
  void findsNodesServicesGroupsAndStatesByName() {
    assertThat(Subject.find(BUSY, "shop_checkout").nodes()).hasSize(25);
    assertThat(Subject.find(BUSY, "ip-10-0-16-18").facts()).contains(new Note("group", "web"));
    assertThat(Subject.find(BUSY, "web").kind()).isEqualTo("group");
    assertThat(Subject.find(BUSY, "leaves").nodes())
        .isNotEmpty()
        .allMatch(id -> says(BUSY, id).getFirst().startsWith("leaves | "));
  }

  @Test
  void tellsWhyTasksOfAServiceAreWaitingAndWhatHappened() {
    Details details = details(BUSY, "shop_checkout");

    assertThat(says(BUSY, "shop_checkout"))
        .containsExactly(
            "41 of 60 tasks are running on 25 nodes. 5 tasks are starting.",
            "14 tasks wait | group web grows from 36 to 38");
    assertThat(details.subject().facts())
        .contains(new Note("each task", "reserves 1 CPU and 1 GiB"));
    assertThat(details.subject().members()).hasSize(25);
    assertThat(details.happened())
        .flatMap(JournalEntry::about)
        .containsExactly("group web", "shop_checkout");
  }

  @Test
  void tellsWhyAServiceHasItsReplicas() {
    Overview cluster =
        Clusters.read(
            """
            {"status": {"services": [{"service": "worker", "running": 12, "desired": 12,
              "scaling": "the queue orders has 58 messages, 5 for each task"}]}}
            """);

    assertThat(says(cluster, "worker"))
        .endsWith("12 replicas | the queue orders has 58 messages, 5 for each task");
  }

  @Test
  void tellsWhyApiaristHasPausedANode() {
    Overview cluster =
        read(
            """
            {"plan": {"snapshot": {"nodes": [
              {"ID": "n2", "Spec": {"Availability": "pause", "Labels": {"apiarist.held": ""}}},
              {"ID": "n3", "Spec": {"Availability": "pause"}}]}}}
            """);

    assertThat(says(cluster, "n2")).anyMatch(it -> it.startsWith("Why | Swarm could stop"));
    assertThat(says(cluster, "n3")).noneMatch(it -> it.startsWith("Why"));
  }

  @Test
  void countsNoTasksOutOfFewerOrOutOfNone() {
    Overview cluster =
        read(
            """
            {"status": {"services": [{"service": "web", "running": 4, "desired": 3}, {"service": "idle", "desired": 0}]}}
            """);

    assertThat(says(cluster, "web")).containsExactly("4 tasks are running, 1 more than desired.");
    assertThat(says(cluster, "idle")).containsExactly("It is scaled to 0.");
  }

  @Test
  void tellsThatAServiceIsBeingUpdated() {
    Overview cluster =
        read(
            """
            {"plan": {"snapshot": {"tasks": [], "services": [
              {"ID": "s1", "Spec": {"Name": "agent", "TaskTemplate": {"ContainerSpec": {"Image": "agent:2"}}},
               "PreviousSpec": {"TaskTemplate": {"ContainerSpec": {"Image": "agent:1"}}}, "UpdateStatus": {"State": "updating"}}]}}}
            """);

    assertThat(says(cluster, "agent"))
        .containsExactly(
            "0 tasks are running.", "It is being updated | from agent:1 to agent:2 (0 up to date)");
  }

  @Test
  void tellsTheScheduleOfAJobAndItsFirstFailureOnce() {
    Overview cluster =
        read(
            """
            {"plan": {"snapshot": {"services": [{"ID": "s1", "Spec": {"Name": "dump", "Labels": {"apiarist.cron": "0 3 * * *"},
               "Mode": {"Replicated": {"Replicas": 0}}, "TaskTemplate": {"RestartPolicy": {"Condition": "none"}}}}]}},
             "decisions": {"decisions": [
               {"at": "2026-12-24T04:00:00Z", "kind": "alarm", "subject": "dump", "outcome": "done", "reason": "ended"},
               {"at": "2026-12-24T03:00:10Z", "kind": "alarm", "subject": "dump", "outcome": "failed", "reason": "it has failed"},
               {"at": "2026-12-24T03:00:09Z", "kind": "job", "subject": "dump", "outcome": "failed", "reason": "it has failed"}]}}
            """);

    assertThat(details(cluster, "dump").subject().facts())
        .contains(new Note("schedule", "0 3 * * *"));
    assertThat(details(cluster, "dump").happened())
        .map(JournalEntry::why)
        .containsExactly("ended", "it has failed");
  }

  @Test
  void tellsTheRequestsOfAServiceAndMarksAHighShareOfErrors() {
    Overview cluster =
        read(
            """
            {"status": {"services": [{"service": "shop_db"},
              {"service": "shop_api", "requests": {"text": "few fail", "errorPercent": 0.2, "high": false}},
              {"service": "shop_web", "requests": {"text": "many fail", "errorPercent": 11.8, "high": true}}]}}
            """);

    assertThat(cluster.services).map(ServiceView::errors).containsExactly("", "", "12% 5xx");
    assertThat(Subject.find(cluster, "shop_web").facts())
        .contains(new Note("requests", "many fail"));
    assertThat(says(cluster, "shop"))
        .filteredOn(it -> it.startsWith("Requests"))
        .containsExactly("Requests to shop_api | few fail", "Requests to shop_web | many fail");
  }

  @Test
  void tellsAReasonOnceThatIsAlsoAProblem() {
    assertThat(details(BUSY, "search_vectors").says())
        .map(Note::text)
        .containsExactly(
            "2 tasks of search_vectors cannot run: node.labels.disk==nvme matches no group",
            "0 of 2 tasks are running.");
  }

  @Test
  void tellsWhyANodeCouldGoOrStaysAndHowAGroupChanges() {
    assertThat(says(BUSY, "a09ff117ae852dcc2a9bae201"))
        .endsWith("It will leave batch | 1 task would move to other nodes");
    assertThat(says(BUSY, "ip-10-0-64-14")).endsWith("It could go | no task would have to move");
    assertThat(says(BUSY, "9b5336ef19393b3635955572b"))
        .endsWith("It stays | data_postgres has a local volume on it");
    assertThat(says(BUSY, "web"))
        .endsWith(
            "It grows to 38 | no room for 4 tasks of shop_checkout",
            "No scale-down of group web | pending tasks may need its nodes");
    assertThat(details(BUSY, "web").happened())
        .flatMap(JournalEntry::about)
        .contains("group web")
        .doesNotContain("shop_web");
  }

  @Test
  void tellsWhyNodesStayInAGroupThatCannotShrink() {
    Overview cluster =
        read(
            """
            {"status": {"groups": [{"name": "web", "instances": [{"instance": "i-1"}, {"instance": "i-2"}]}],
               "nodes": [{"node": "n1", "instance": "i-1", "stays": {"why": "db is pinned to it", "action": "unpin it"}},
                 {"node": "n2", "instance": "i-2"}]},
             "plan": {"plan": {"refused": [
               {"what": "scale-down of group web", "why": "it is at its minimum of 2", "subject": "web"}]}}}
            """);

    assertThat(says(cluster, "n1"))
        .containsExactly("It stays | db is pinned to it | to make it removable, unpin it");
    assertThat(says(cluster, "n2"))
        .containsExactly("No scale-down of group web | it is at its minimum of 2");
  }

  @Test
  void tellsWhatTheScaleDownOfAGroupWaitsFor() {
    Overview cluster =
        read(
            """
            {"status": {"groups": [{"name": "web"}, {"name": "batch"}]},
             "plan": {"plan": {"scaleDown": [{"node": "n1", "group": "batch", "waits": "waits for the window"},
               {"node": "n2", "group": "batch", "waits": "waits for the window"}, {"node": "n3", "group": "web"}]}}}
            """);

    assertThat(says(cluster, "batch"))
        .containsExactly("0 nodes.", "Scale-down | waits for the window");
    assertThat(says(cluster, "web")).containsExactly("0 nodes.");
  }

  @Test
  void tellsAServiceFromAJoinTokenWithTheSameName() {
    String decisions =
        """
        [{"kind": "join-token", "subject": "worker", "reason": "it is rotated"},
         {"kind": "scale-service", "subject": "worker", "subjectType": "service", "reason": "Scaling"}]
        """;
    Overview cluster =
        read(
            """
            {"status": {"services": [{"service": "worker"}]}, "decisions": {"decisions": %s}}
            """
                .formatted(decisions));

    assertThat(Details.of(cluster, "worker", _ -> Json.listAt(Json.parse(decisions))).happened())
        .map(JournalEntry::why)
        .containsExactly("Scaling");
  }

  @Test
  void tellsWhatHappenedToANodeThatIsGoneAndKnowsNoOtherNames() {
    Details gone =
        Details.of(
            BUSY,
            "i-1",
            it -> List.of(Json.object("subject", it, "reason", "its node is removed")));

    assertThat(gone.happened()).map(JournalEntry::text).containsExactly("i-1: its node is removed");
    assertThat(gone.isUnknown()).isFalse();
    assertThat(details(BUSY, "shop_chekout").isUnknown()).isTrue();
  }

  @Test
  void tellsAGroupFromAServiceWithTheSameName() {
    String decisions =
        """
        [{"kind": "capacity", "subject": "web", "subjectType": "group", "reason": "it grows"},
         {"kind": "scale-service", "subject": "web", "subjectType": "service", "reason": "Scaling web"}]
        """;
    Overview cluster =
        read(
            """
            {"status": {"groups": [{"name": "web"}], "services": [{"service": "web", "running": 1, "desired": 2}],
               "problems": [{"subject": "web", "problem": "its tasks fail", "action": "look", "docs": "docs/runbook.md"}]},
             "decisions": {"decisions": %s},
             "plan": {"plan": {"refused": [
               {"what": "scale-down of group web", "why": "its nodes are used", "subject": "web", "subjectType": "group"}]}}}
            """
                .formatted(decisions));
    Details service = Details.of(cluster, "web", _ -> Json.listAt(Json.parse(decisions)));
    Details group = Details.of(cluster, "group web", _ -> Json.listAt(Json.parse(decisions)));

    assertThat(
            List.of(
                service.subject().kind(), service.other(), group.subject().kind(), group.other()))
        .containsExactly("service", "group web", "group", "service web");
    assertThat(service.happened()).map(JournalEntry::text).containsExactly("web: Scaling web");
    assertThat(group.happened()).map(JournalEntry::text).containsExactly("group web: it grows");
    assertThat(service.says())
        .containsExactly(
            new Note("Problem", "its tasks fail", "look", "docs/runbook.md"),
            new Note("", "1 of 2 tasks is running."));
    assertThat(says(cluster, "group web"))
        .containsExactly("0 nodes.", "No scale-down of group web | its nodes are used");
    assertThat(Subject.find(cluster, "service web").kind()).isEqualTo("service");
  }

  @Test
  void tellsNodesWithTheSameHostNameApart() {
    Overview cluster =
        read(
            """
            {"status": {"problems": [{"subject": "deadbeef0001xyz", "problem": "its engine on w1 is Down"}],
              "nodes": [{"node": "deadbeef0001xyz", "hostname": "w1"}, {"node": "cafe00000002xyz", "hostname": "w1"}]}}
            """);

    assertThat(cluster.nodes())
        .map(NodeView::name)
        .containsExactly("w1 (deadbeef0001)", "w1 (cafe00000002)");
    assertThat(says(cluster, "deadbeef0001xyz"))
        .containsExactly("Problem | its engine on w1 is Down");
    assertThat(says(cluster, "cafe00000002xyz")).isEmpty();
  }

  @Test
  void countsOnlyTheNodesOnWhichTasksRun() {
    Overview cluster =
        read(
            """
            {"plan": {"snapshot": {"nodes": [{"ID": "n1"}, {"ID": "n2"}],
              "services": [{"ID": "api", "Spec": {"Name": "api", "Mode": {"Replicated": {"Replicas": 1}}}}],
              "tasks": [{"NodeID": "n1", "ServiceID": "api", "Status": {"State": "running"}},
                {"NodeID": "n2", "ServiceID": "api", "Status": {"State": "starting"}}]}}}
            """);

    assertThat(says(cluster, "api"))
        .containsExactly("1 of 1 task is running on 1 node. 1 task is starting.");
  }

  @Test
  void tellsAboutTheServicesOfAStack() {
    Overview cluster =
        read(
            """
            {"status": {"problems": [{"subject": "shop_db", "problem": "its tasks fail", "action": "look"}], "services": [
              {"service": "shop_db", "running": 0, "desired": 1}, {"service": "shop_web", "running": 2, "desired": 2, "scaling": "it is Monday"},
              {"service": "shopping", "running": 1, "desired": 1}]},
             "decisions": {"decisions": [
               {"at": "2026-12-24T04:00:00Z", "kind": "alarm", "subject": "shop_db", "outcome": "failed", "reason": "own"},
               {"at": "2026-12-24T03:00:00Z", "kind": "alarm", "subject": "shopping", "outcome": "failed", "reason": "other"}]}}
            """);

    assertThat(Subject.find(cluster, "shop").kind()).isEqualTo("stack");
    assertThat(details(cluster, "shop").happened()).map(JournalEntry::why).containsExactly("own");
    assertThat(says(cluster, "shop"))
        .containsExactly(
            "shop_db | 0 of 1 task is running.",
            "Problem of shop_db | its tasks fail | look",
            "shop_web | 2 of 2 tasks are running. Why: it is Monday");
  }

  @Test
  void aCopyOfRunIsNoServiceOfItsStack() {
    Overview cluster =
        read(
            """
            {"plan": {"snapshot": {"services": [{"ID": "s1", "Spec": {"Name": "shop_web"}},
              {"ID": "s2", "Spec": {"Name": "shop_web-run-1a2b3c4d", "Labels": {"apiarist.runUntil": "2027-01-01T00:00:00Z"},
               "Mode": {"Replicated": {"Replicas": 1}}, "TaskTemplate": {"RestartPolicy": {"Condition": "none"}}}}]}}}
            """);

    assertThat(Subject.find(cluster, "shop").members())
        .map(Subject.Member::name)
        .containsExactly("shop_web");
  }

  @Test
  void saysWhereVolumesAreAndWhatTheyWaitFor() {
    Overview cluster =
        read(
            """
            {"status": {"services": [{"service": "db", "running": 0, "desired": 1}], "volumes": [
              {"volume": "data", "zone": "us-east-1a", "service": "db", "node": "ip-5", "usedPercent": 91, "state": "waiting", "reason": "it is used"},
              {"volume": "logs", "zone": "us-east-1a", "service": "db", "node": null, "state": "attached"}]}}
            """);

    assertThat(lines(cluster.doing)).containsExactly("db needs its volume data | it is used");
    assertThat(says(cluster, "db"))
        .containsExactly("0 of 1 task is running.", "Volume data | it is used");
    assertThat(Subject.find(cluster, "db").facts())
        .contains(new Note("volumes", "data in us-east-1a on ip-5 (91% full), logs in us-east-1a"));
  }

  @Test
  void namesLocalVolumesAndShowsSmallReservationsAsThePlanDoes() {
    Overview cluster =
        read(
            """
            {"plan": {"snapshot": {"services": [{"ID": "db", "Spec": {"Name": "db", "TaskTemplate": {
              "Resources": {"Reservations": {"MemoryBytes": 67108864}},
              "ContainerSpec": {"Mounts": [{"Type": "volume", "Source": "data"}, {"Type": "tmpfs"}]}}}}]}}}
            """);

    assertThat(Subject.find(cluster, "db").facts())
        .contains(new Note("local volumes", "data"), new Note("each task", "reserves 0.06 GiB"));
  }

  @Test
  void namesTheServiceAndTheErrorThatBroughtANodeBack() {
    Overview cluster =
        read(
            """
            {"status": {"nodes": [{"node": "n0", "hostname": "ip-0", "rollback": {"service": "shop", "error": "No such image"}}]}}
            """);

    assertThat(says(cluster, "ip-0"))
        .containsExactly("came back | shop did not run on other nodes: No such image");
    assertThat(cluster.doing).isEmpty();
  }
}
