package dev.apiarist.cli.view;

import static dev.apiarist.cli.view.Clusters.busy;
import static dev.apiarist.cli.view.Clusters.lines;
import static dev.apiarist.cli.view.Clusters.read;
import static dev.apiarist.cli.view.Clusters.says;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.apiarist.SavedFormats;
import dev.apiarist.cli.report.StatusParts;
import dev.apiarist.cli.view.Problems.Problem;
import dev.apiarist.json.Json;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class OverviewTest {
  private static final String API =
      """
      {"ID": "api", "Spec": {"Name": "api", "Mode": {"Replicated": {"Replicas": 1}}}}\
      """;

  @Test
  void mergesOnlyEntriesThatAreCloseInTime() {
    Overview cluster =
        read(
            """
            {"status": {"at": "2026-12-24T10:30:00Z"}, "decisions": {"decisions": [
              {"at": "2026-12-24T10:28:00Z", "subject": "staging_data", "reason": "it is attached"},
              {"at": "2026-12-24T10:27:30Z", "subject": "staging_queue", "reason": "it is attached"},
              {"at": "2026-12-24T10:20:00Z", "subject": "web", "reason": "it grows"},
              {"at": "2026-12-24T10:01:00Z", "subject": "shop_data", "reason": "it is attached"}]}}
            """);

    assertThat(cluster.before)
        .map(it -> it.age() + " " + it.about())
        .containsExactly(
            "2 min [staging_data, staging_queue]", "10 min [web]", "29 min [shop_data]");
  }

  @Test
  void showsAReleaseWithoutASnapshot() {
    Overview cluster =
        read(
            """
            {"status": {"services": [{"service": "shop_web"}], "lockedStacks": ["shop"],
               "updates": [{"service": "shop_web", "what": "is being updated", "detail": "from web:1 to web:2"}]},
             "decisions": {"decisions": [{"subject": "shop_db", "reason": "it is updated", "inputs": {"stack": "shop"}}]}}
            """);

    assertThat(cluster.doing)
        .map(Change::title)
        .containsExactly("shop has a release in progress", "shop_web is being updated");
    assertThat(Clusters.says(cluster, "shop"))
        .contains("shop_web is being updated | from web:1 to web:2");
    assertThat(Clusters.details(cluster, "shop").happened())
        .map(JournalEntry::text)
        .containsExactly("shop_db: it is updated");
  }

  @Test
  void showsJobsAndNewServicesWhichHaveNoUpdateStatus() {
    Overview cluster =
        read(
            """
            {"plan": {"snapshot": {"nodes": [{"ID": "n1"}], "services": [
               {"ID": "s1", "Spec": {"Name": "migrate", "Mode": {"ReplicatedJob": {}}, "TaskTemplate": {"ContainerSpec": {"Image": "web:2"}}}},
               {"ID": "s2", "CreatedAt": "2026-12-24T10:01:00Z", "Spec": {"Name": "db", "Mode": {"Global": {}}}},
               {"ID": "s3", "CreatedAt": "2026-12-24T10:01:00Z", "Spec": {"Name": "started", "Mode": {"Global": {}}}},
               {"ID": "s4", "Spec": {"Name": "old", "Mode": {"Global": {}}}}],
              "tasks": [{"NodeID": "n1", "ServiceID": "s1", "DesiredState": "complete", "Status": {"State": "running"}},
               {"NodeID": "n1", "ServiceID": "s2", "Status": {"State": "starting"}},
               {"NodeID": "n1", "ServiceID": "s3", "Status": {"State": "running"}},
               {"NodeID": "n1", "ServiceID": "s4", "Status": {"State": "starting"}}]}}}
            """);

    assertThat(lines(cluster.doing))
        .containsExactly("migrate is running | 1 task of web:2", "db is starting | 1 task");
  }

  @Test
  void showsAOneOffCommandWhileItRuns() {
    Overview cluster =
        read(
            """
            {"plan": {"snapshot": {"nodes": [{"ID": "n1"}], "services": [
               {"ID": "s1", "Spec": {"Name": "web-run-1", "Labels": {"apiarist.runUntil": "2026-12-24T22:00:00Z"},
                "Mode": {"Replicated": {"Replicas": 1}}, "TaskTemplate": {"RestartPolicy": {"Condition": "none"}}}}],
              "tasks": [{"NodeID": "n1", "ServiceID": "s1", "Status": {"State": "running"}}]}}}
            """);

    assertThat(lines(cluster.doing)).containsExactly("web-run-1 is running | 1 task");
  }

  @Test
  void tellsOfEachHotNodeItsCureOrWhyItHasNone() {
    Overview hot =
        Clusters.read(
            """
            {"status": {"cluster": "shop", "services": [{"service": "api"}],
               "nodes": [{"node": "n1", "hostname": "ip-1"}, {"node": "n2", "hostname": "ip-2"}]},
             "plan": {"plan": {"relief": {"adviceOnly": true, "buy": {"from": 2, "to": 3},
               "hot": [{"node": "n1", "what": "it uses 97 % of its CPU"},
                 {"node": "n2", "what": "it uses 95 % of its memory", "cause": "db has a local volume"}],
               "restarts": [{"service": "api", "from": "n1"}]}}}}
            """);

    assertThat(Clusters.lines(hot.doing))
        .containsExactly(
            "ip-1 runs hot | it uses 97 % of its CPU; with capacity.relieve: on, Apiarist adds 1"
                + " node, then restarts api",
            "ip-2 runs hot | it uses 95 % of its memory; db has a local volume");
    assertThat(Clusters.says(hot, "ip-2"))
        .containsExactly("It is hot | it uses 95 % of its memory; db has a local volume");
  }

  @Test
  void saysWhichTasksAreWaitingAndWhy() {
    assertThat(new Overview(busy()).waiting)
        .extracting(
            PendingTasks::service, PendingTasks::count, PendingTasks::isHopeless, PendingTasks::why)
        .containsExactly(
            tuple("search_vectors", 2L, true, ""),
            tuple("shop_checkout", 14L, false, "group web grows from 36 to 38"));
  }

  @Test
  void saysWhatHappensNextAndWhichNodesCouldGo() {
    Overview cluster = new Overview(busy());

    assertThat(cluster.doing).map(Change::title).contains("group web grows from 36 to 38 nodes");
    assertThat(lines(cluster.unneeded))
        .contains("ip-10-0-64-14 of front | no task would have to move");
    assertThat(cluster.nodes())
        .anyMatch(it -> it.state() == NodeState.UNNEEDED && !it.goes().isEmpty());
  }

  @Test
  void saysWhoHasPausedAndWhatWaits() {
    Map<String, @Nullable Object> answers = busy();
    Json.objectAt(answers, "status").put("pause", Map.of("text", "Apiarist is paused by alice"));
    Json.objectAt(answers, "status").put("summary", Map.of("text", "1 problem"));
    Json.listAt(answers, "status", "groups")
        .forEach(it -> Json.objectAt(it).put("maxDollarsPerMonth", 900));
    Json.listAt(answers, "plan", "plan", "scaleDown")
        .forEach(it -> Json.objectAt(it).put("waits", "waits for the window"));

    assertThat(PageJson.write(new Overview(answers), false))
        .contains(
            "Apiarist is paused by alice", "; this waits for the window", "at most $900 a month");
    assertThat(StatusParts.summary(Json.objectAt(answers, "status")))
        .startsWith("1 problem\nApiarist is paused by alice\n");
  }

  @Test
  void saysWhenANodeWillLeave() {
    Map<String, @Nullable Object> answers = busy();
    List<@Nullable Object> removals = Json.listAt(answers, "plan", "plan", "scaleDown");
    Json.objectAt(removals.get(0)).put("leavesAt", "2026-12-24T10:51:40Z");
    Json.objectAt(removals.get(1)).put("leavesAt", "2026-12-24T10:42:05Z");
    Overview cluster = new Overview(answers);

    assertThat(cluster.doing.stream().filter(Change::isPlanned).map(Change::what))
        .containsExactly("will leave batch in about 9 min", "will leave batch in about 1 min");
    assertThat(says(cluster, Json.textAt(removals.get(0), "", "node")).get(1))
        .startsWith("It will leave batch in about 9 min | ");
  }

  @Test
  void saysWhyNodesStayWithoutTheTasksThatWait() {
    assertThat(new Overview(busy()).refused)
        .map(it -> it.title() + " | " + it.why())
        .anyMatch(
            it -> it.matches("\\d nodes of data stay \\| data_postgres has a local volume on it"))
        .contains(
            "6 nodes of batch stay | search_indexer would lack room",
            "No scale-down of group web | pending tasks may need its nodes")
        .noneMatch(it -> it.contains("search_vectors"));
  }

  @Test
  void saysWhatWasDoneInTheLastMinuteAlsoToWhatChangesNow() {
    List<JournalEntry> before = new Overview(busy()).before;

    assertThat(before.get(0).text())
        .isEqualTo("group web: it grows from 34 to 36: no room for 7 tasks of shop_checkout");
    assertThat(before.get(1).about()).containsExactly("shop_checkout");
    assertThat(before.get(2).outcome()).isEqualTo("refused");
  }

  @Test
  void takesOnlyTheNamesOfGroupsAndOfTheirSizesForGroups() {
    Overview cluster =
        read(
            """
            {"decisions": {"decisions": [{"subject": "web"}, {"subject": "web.4x16"}, {"subject": "web.latency"}]},
             "plan": {"snapshot": {"groups": [{"name": "web"}, {"name": "web.4x16", "pool": "web"}]}}}
            """);

    assertThat(cluster.journal)
        .flatMap(JournalEntry::about)
        .containsExactly("group web", "group web", "web.latency");
  }

  @Test
  void saysOnceWhatHoldsForSeveralSubjects() {
    String failed = "\"outcome\": \"failed\", \"reason\": \"its kernel lacks ip_vs\"";
    Overview cluster =
        read(
            """
            {"status": {"problems": [{"subject": "a", "problem": "no cpu"}, {"subject": "b", "problem": "no cpu"}]},
             "decisions": {"decisions": [{"subject": "i-1", %1$s}, {"subject": "i-2", %1$s}, {"subject": "i-1", %1$s}]}}
            """
                .formatted(failed));

    assertThat(cluster.problems).map(Problem::about).containsExactly(List.of("a", "b"));
    assertThat(cluster.summary.text()).isEqualTo("2 problems");
    assertThat(cluster.before)
        .map(JournalEntry::text)
        .containsExactly("i-1, i-2: its kernel lacks ip_vs");
  }

  @Test
  void saysALongReasonOnce() {
    String reason = "it has its maximum of 40 nodes";
    Map<String, @Nullable Object> answers = busy();
    Json.listAt(answers, "status", "problems")
        .add(
            Json.object(
                "subject", "web", "problem", "group web cannot grow for its headroom: " + reason));
    Json.listAt(answers, "plan", "plan", "refused")
        .add(
            Json.object(
                "what",
                "growth of group web",
                "why",
                reason,
                "subject",
                "web",
                "subjectType",
                "group"));
    Overview it = new Overview(answers);

    assertThat(List.of(it.problems, it.waiting, it.refused, it.before).toString())
        .containsOnlyOnce(reason)
        .containsOnlyOnce("disk==nvme matches no group");
  }

  @Test
  void showsThatAServiceIsAsleep() {
    Overview cluster =
        read(
            """
            {"status": {"services": [{"service": "wiki", "running": 0, "desired": 0, "asleep": true,
              "scaling": "it is asleep until a request wakes it"}]}}
            """);

    assertThat(cluster.services).map(ServiceView::tally).containsExactly("asleep");
    assertThat(says(cluster, "wiki")).first().isEqualTo("It is asleep.");
  }

  @Test
  void showsAServiceThatHasFinishedBelowTheOthers() {
    Overview cluster =
        read(
            """
            {"status": {"services": [{"service": "a_migration", "running": 0, "desired": 1, "finished": true},
              {"service": "web", "running": 1, "desired": 1}]}}
            """);

    assertThat(cluster.services).map(ServiceView::name).containsExactly("web", "a_migration");
    assertThat(says(cluster, "a_migration")).containsExactly("It has finished.");
  }

  @Test
  void addsUpTheFiguresOfNodesThatLeaveTogether() {
    String leaves =
        """
        {"node": "%s", "group": "web", "dollarsPerMonth": 25, "moves": [{"service": "api", "count": 2}]}\
        """;
    Overview cluster =
        read(
            "{\"plan\": {\"plan\": {\"scaleDown\": [%s, %s]}}}"
                .formatted(leaves.formatted("n1"), leaves.formatted("n2")));

    assertThat(cluster.doing)
        .map(Change::why)
        .containsExactly("4 tasks would move to other nodes; saves $50 a month");
  }

  @Test
  void promisesNoSavingThatRestsOnTasksWithoutReservationsAndSaysWhatWouldFreeANode() {
    Overview cluster =
        read(
            """
            {"plan": {
              "plan": {"unreserved": {"services": ["s"]},
                "replace": [{"nodes": ["n1"], "group": "web.2x16", "moves": [{"service": "s", "count": 1}],
                  "adviceOnly": true, "dollarsPerMonth": 1600}],
                "refused": [{"node": "n2", "subject": "web", "why": "shop reserves no memory", "action": "reserve it"}]},
              "snapshot": {"groups": [{"name": "web.2x16", "pool": "web"}], "nodes": [{"ID": "n1"}, {"ID": "n2"}]}}}
            """);

    assertThat(lines(cluster.unneeded))
        .containsExactly(
            "n1 of web | the tasks fit with 1 node of 2x16 instead; may save $1,600 a month");
    assertThat(cluster.refused)
        .extracting(Refusal::title, Refusal::why, Refusal::action)
        .containsExactly(
            tuple(
                "1 node of web stays",
                "shop reserves no memory",
                "to make it removable, reserve it"));
    assertThat(says(cluster, "n2"))
        .containsExactly("It stays | shop reserves no memory | to make it removable, reserve it");
  }

  @Test
  void countsNoTasksOfADeadNode() {
    Overview cluster =
        read(
            """
            {"plan": {"snapshot": {"nodes": [{"ID": "n1"}], "services": [%s], "tasks": [
              {"NodeID": "n1", "ServiceID": "api", "DesiredState": "shutdown", "Status": {"State": "running"}},
              {"NodeID": "n1", "ServiceID": "api", "DesiredState": "running", "Status": {"State": "running"}},
              {"NodeID": "n1", "ServiceID": "api", "DesiredState": "running", "Status": {"State": "running"}}]}}}
            """
                .formatted(API));

    assertThat(cluster.services).map(ServiceView::running).containsExactly(2L);
  }

  @Test
  void knowsTheSizesOfAGroupByOneName() {
    String answers =
        """
        {"plan": {
          "plan": {
            "scaleUp": [{"group": "web", "from": 1, "to": 2, "why": "no room for api"},
              {"group": "web.4x16", "from": 1, "to": 3, "why": "no room for db"}],
            "scaleDown": [{"group": "web.4x16", "node": "n2", "adviceOnly": ADVICE}],
            "replace": [{"group": "web.2x16", "nodes": ["n1"], "dollarsPerMonth": 160, "adviceOnly": ADVICE,
              "startsAt": "2026-12-01T10:52:00Z"}],
            "refused": [{"subject": "web", "node": "n1", "why": "db would lack room"}]},
          "snapshot": {"takenAt": "2026-12-01T10:00:00Z", "nodes": [{"ID": "n1"}, {"ID": "n2"}], "groups": [
            {"name": "web", "min": 1, "max": 9, "desired": 1, "instances": [{"nodeId": "n1"}]},
            {"name": "web.2x16", "pool": "web", "max": 9},
            {"name": "web.4x16", "pool": "web", "max": 9, "desired": 1, "instances": [{"nodeId": "n2"}]}]}}}
        """;
    Overview cluster = read(answers.replace("ADVICE", "false"));

    assertThat(cluster.groups)
        .extracting(GroupView::name, GroupView::caption)
        .containsExactly(tuple("web", "2 nodes (1 to 9) · grows to 5"));
    assertThat(lines(cluster.doing))
        .containsExactly(
            "group web grows from 1 to 2 nodes | no room for api",
            "group web grows by 2 nodes of 4x16 | no room for db",
            "n2 will leave web | no task would have to move",
            "n1 will be replaced in about 52 min | the tasks fit with 1 node of 2x16 instead; saves $160 a month");
    assertThat(cluster.refused).as("a replaced node does not stay").isEmpty();
    assertThat(lines(read(answers.replace("ADVICE", "true")).unneeded))
        .containsExactly(
            "n2 of web | no task would have to move",
            "n1 of web | the tasks fit with 1 node of 2x16 instead; saves $160 a month");
  }

  @Test
  void saysWhatASwarmNeedsThatApiaristDoesNotRun() {
    Overview cluster =
        read(
            """
            {"status": {"cluster": "", "groups": []}, "plan": {
              "plan": {"scaleUp": [{"group": "web", "from": 1, "to": 3, "why": "no room for 2 tasks of web"}]},
              "snapshot": {"groups": [{"name": "web", "max": 1000, "instances": [{"nodeId": "n1"}]}],
                "nodes": [{"ID": "n1", "Description": {"Hostname": "old-1"}}]}}}
            """);

    assertThat(cluster.groups)
        .extracting(GroupView::name, GroupView::caption)
        .containsExactly(tuple("web", "1 node"));
    assertThat(cluster.nodes()).map(NodeView::name).containsExactly("old-1");
    assertThat(cluster.doing).map(Change::what).containsExactly("needs 3 nodes instead of 1");
    assertThat(says(cluster, "web")).containsExactly("1 node.");
  }

  @Test
  void showsNoNodesForTheInstancesOfAWarmPool() {
    Overview cluster =
        read(
            """
            {"status": {"groups": [{"name": "web", "instances": [{"instance": "i-1", "state": "Warmed:Stopped"},
              {"instance": "i-2", "state": "Pending:Wait"}, {"instance": "i-3", "state": "Pending"}]}]}}
            """);

    assertThat(cluster.nodes()).map(NodeView::name).containsExactly("i-2", "i-3");
    assertThat(cluster.doing).map(Change::title).containsExactly("i-2, i-3 join web");
  }

  @Test
  void showsNodesAndServicesWithoutAPlan() {
    Overview cluster =
        read(
            """
            {"status": {"groups": [{"name": "web", "instances": [{"instance": "i-1", "state": "InService"}]}],
               "nodes": [{"node": "n1", "hostname": "ip-1", "availability": "active", "instance": "i-1"}],
               "services": [{"service": "shop", "running": 2, "desired": 2}]},
             "plan": {"status": "NOK", "message": "The snapshot is too large"}}
            """);

    assertThat(cluster.problems).isEmpty();
    assertThat(cluster.reports.failure).isEqualTo("The snapshot is too large");
    assertThat(cluster.groups.getFirst().nodes())
        .extracting(NodeView::name, NodeView::state)
        .containsExactly(tuple("ip-1", NodeState.NORMAL));
    assertThat(says(cluster, "shop")).containsExactly("2 of 2 tasks are running.");
  }

  @Test
  void saysWhichStepOfItsRemovalANodeIsInAlsoInATakeover() {
    Overview cluster =
        read(
            """
            {"status": {"groups": [{"name": "web", "instances": [{"instance": "i-1", "outOfDate": true}]}], "nodes": [
              {"node": "n0", "hostname": "ip-0", "instance": "i-1", "availability": "pause", "removal": {"step": "deregister"}},
              {"node": "n1", "hostname": "ip-1", "removal": {"step": "rollback"}}]}}
            """);

    assertThat(lines(cluster.doing))
        .containsExactly(
            "ip-0 leaves web | step deregister: it leaves the load balancers, if it is in any",
            "ip-1 returns to the swarm | step rollback: it takes tasks and connections again");
    assertThat(Clusters.details(cluster, "ip-0").says())
        .map(Note::label)
        .containsExactly("leaves", "Step deregister");
  }

  @Test
  void showsNoShareBeforeTheSizesOfNodesAreKnown() {
    Overview cluster =
        read(
            """
            {"status": {"nodes": [{"node": "n1"}], "services": [{"service": "api"}],
              "use": {"nodes": {"n1": {"nanoCpus": 1900000000, "memoryBytes": 3000000000}}}}}
            """);

    assertThat(cluster.groups).map(GroupView::caption).containsExactly("1 node");
    assertThat(Subject.find(cluster, "api").facts()).as("its reservation is unknown").isEmpty();
  }

  @Test
  void showsStatusAndPlanIfALaterVersionHasWrittenTheSnapshot() {
    for (String member : List.of("\"novelty\": 1", "\"policy\": {\"novelty\": 1}")) {
      Overview cluster =
          read(
              """
                {"status": {"nodes": [{"node": "n1", "hostname": "ip-1"}]}, "plan": {
                "plan": {"pending": [{"service": "s1"}]},
                "snapshot": {"services": [{"ID": "s1", "Spec": {"Name": "api"}}], %s}}}
                """
                  .formatted(member));

      assertThat(cluster.nodes()).map(NodeView::name).containsExactly("ip-1");
      assertThat(cluster.waiting).map(PendingTasks::service).containsExactly("api");
      assertThat(cluster.reports.failure).contains("cannot read the snapshot", "novelty");
    }
  }

  @Test
  void showsTheReportsOfVersionFive() {
    Map<String, @Nullable Object> reports = Json.objectAt(SavedFormats.V5.json("reports.json"));
    StringBuilder pages = new StringBuilder();

    reports.forEach(
        (name, saved) -> {
          Overview cluster =
              read(Json.write(Json.object("status", Json.at(saved, "status"), "plan", saved)));
          assertThat(cluster.reports.snapshot.isPresent())
              .as("%s: %s", name, cluster.reports.failure)
              .isEqualTo(Json.at(saved, "snapshot") != null);
          pages.append(PageJson.write(cluster, false));
        });

    assertThat(pages).contains("has a release in progress", "with status 5xx");
  }
}
