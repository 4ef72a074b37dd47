package dev.apiarist.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.access.ClusterReports;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cluster.Version;
import dev.apiarist.json.Json;
import dev.apiarist.store.NodeNames;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class StatusCommandTest {
  private static Map<String, @Nullable Object> status(String json) {
    return Json.parseObject(json);
  }

  @Test
  void showsGroupsWithTheirInstances() {
    String shown =
        StatusParts.groups(
            status(
                """
                {"groups": [{"name": "web", "role": "worker", "min": 0, "desired": 1, "max": 4,
                 "instances": [{"instance": "i-1", "state": "InService", "outOfDate": true}]}]}
                """));

    assertThat(shown.strip().lines().map(line -> line.split("  +", -1)))
        .containsExactly(
            new String[] {"GROUP", "ROLE", "MIN", "DESIRED", "MAX", "INSTANCES"},
            new String[] {"web", "worker", "0", "1", "4", "i-1 InService (out of date)"});
  }

  @Test
  void showsWhatGroupsCostIfPricesAreKnown() {
    String shown =
        StatusParts.groups(
            status(
                """
                {"prices": "prices of 2026-12-17", "groups": [
                 {"name": "web", "dollarsPerMonth": 49, "scaleDownSaves": 24}, {"name": "old"}]}
                """));

    assertThat(shown)
        .contains("$ A MONTH  SCALE-DOWN SAVES  INSTANCES")
        .containsPattern("web +49 +24\n")
        .containsPattern("old +unknown +unknown\n")
        .endsWith("Dollars: prices of 2026-12-17\n\n");
  }

  @Test
  void showsNodesWithTheirContainersAndTheLeader() {
    String shown =
        StatusParts.nodes(
            status(
                """
                {"nodes": [{"node": "n1", "hostname": "ip-10-0-0-1", "role": "manager", "engine": "28.5.2", "leader": true, "state": "ready",
                 "availability": "drain", "group": "managers", "memoryUsed": 43, "instance": "i-1"},
                 {"node": "n2", "role": "worker", "leader": false, "state": "ready",
                 "availability": "active", "group": null, "instance": null}]}
                """),
            "CONTAINER",
            "apiarist-0a1b-"::concat);

    assertThat(shown).contains("manager (leader)").doesNotContain("worker (leader)");
    assertThat(shown)
        .containsPattern("ip-10-0-0-1 +n1 +manager.* +28.5.2 .* 43 +apiarist-0a1b-i-1\n");
    assertThat(shown.strip().lines().toList().getLast()).matches(".* active +- +- +-");
  }

  @Test
  void showsTheStepOfARemovalAndWhichNodesCameBack() {
    String shown =
        StatusParts.nodes(
            status(
                """
                {"nodes": [{"node": "n1", "availability": "pause", "removal": {"step": "surge"}},
                 {"node": "n2", "availability": "active", "rollback": {"service": "shop"}}]}
                """),
            "INSTANCE",
            instance -> instance);

    assertThat(shown)
        .containsPattern("n1 .* pause \\(removal: surge\\)")
        .containsPattern("n2 .* active \\(came back\\)");
  }

  @Test
  void notesBusyNodesThatNoProblemNames() {
    var status =
        status(
            """
                {"nodes": [{"node": "a", "hostname": "ip-a"}, {"node": "b", "hostname": "ip-b"},
                  {"node": "c"}, {"node": "d"}, {"node": "silent"}],
                 "use": {"nodes": {"a": {"cpuPercent": 98}, "b": {"cpuPercent": 5, "memoryPercent": 91},
                  "c": {"cpuPercent": 90}, "d": {"cpuPercent": 100}}},
                 "problems": [{"subject": "d", "problem": "it uses 100 % of its CPU, but db must stay"}]}
                """);

    assertThat(StatusText.of(Json.object("status", status), "", it -> it, it -> it))
        .contains(
            "Note: at the moment, ip-a uses 98 % of its CPU, ip-b uses 91 % of its memory. A");
  }

  @Test
  void notesServicesThatAreNotSpread() {
    assertThat(StatusNotes.unspread(status("{\"onOneNode\": [\"a\"], \"inOneZone\": [\"b\"]}")))
        .contains(
            "Note: one node runs all replicas of a.", "Note: one zone runs all replicas of b.");
    assertThat(StatusNotes.unspread(status("{}"))).isEmpty();
  }

  @Test
  void notesIncompleteServicesThatNoProblemNames() {
    var status =
        status(
            """
                {"services": [{"service": "a", "incomplete": true}, {"service": "b", "incomplete": false},
                  {"service": "c", "incomplete": true}], "problems": [{"subject": "c", "problem": "it fails"}]}
                """);

    assertThat(StatusNotes.incompleteServices(status)).startsWith("Note: too few tasks run of a. ");
  }

  @Test
  void notesServicesThatOnlySpotInstancesCanRun() {
    assertThat(StatusNotes.spotOnly(status("{\"spotOnly\": [\"a\", \"b\"]}")))
        .startsWith("Note: only Spot instances can run a, b. While AWS has none");
    assertThat(StatusNotes.spotOnly(status("{}"))).isEmpty();
  }

  @Test
  void showsServicesWithTheirReplicas() {
    String shown =
        StatusText.services(
            status(
                """
                {"services": [
                 {"service": "shop_web", "mode": "replicated", "running": 2, "desired": 3, "ports": [
                  {"port": "443/tcp", "address": "shop.example.com:443"},
                  {"port": "5432/tcp", "address": "shop.example.com:5432"},
                  {"port": "9090/tcp", "problem": "not in ingress.ports"}]},
                 {"service": "agent", "mode": "global", "running": 4, "desired": null,
                  "ports": [{"port": "9100/tcp"}]}]}
                """),
            StatusText::url);

    assertThat(shown.strip().lines().skip(1))
        .satisfiesExactly(
            agent -> assertThat(agent).matches("agent +global +4 +every node +9100/tcp"),
            web ->
                assertThat(web)
                    .matches("shop_web +replicated +2 +3 +.*")
                    .endsWith(
                        "  https://shop.example.com, shop.example.com:5432, 9090/tcp (not in"
                            + " ingress.ports)"));
  }

  @Test
  void showsWhichServicesAreAsleep() {
    String wiki =
        """
        {"services": [{"service": "wiki", "mode": "replicated", "running": 0, "desired": 0, "asleep": true}]}
        """;

    assertThat(StatusText.services(status(wiki), address -> address))
        .containsPattern("wiki +replicated +asleep +0");
  }

  @Test
  void showsWhichServicesHaveFinished() {
    assertThat(
            StatusText.services(
                status(
                    """
                    {"services": [{"service": "once", "mode": "replicated", "running": 0,
                     "desired": 1, "finished": true},
                     {"service": "batch", "mode": "replicated_job", "running": 0, "desired": null}]}
                    """),
                address -> address))
        .containsPattern("once +replicated +finished +1\n")
        .containsPattern("batch +replicated_job +0 +-\n");
  }

  @Test
  void showsTimesOfDecisionsInSeconds() {
    List<@Nullable Object> decisions =
        Json.listAt(
            status("{\"decisions\": [{\"at\": \"2026-11-21T08:00:00.123456789Z\"}]}"), "decisions");

    assertThat(JournalText.table(decisions, new NodeNames(Map.of())).strip().lines().toList())
        .satisfiesExactly(
            headings -> assertThat(headings).startsWith("DECIDED AT (UTC)  "),
            row -> assertThat(row).isEqualTo("2026-11-21T08:00:00Z"));
  }

  @Test
  void showsRepeatedDecisionsOnce() {
    List<@Nullable Object> decisions =
        Json.listAt(
            status(
                """
                {"decisions": [
                 {"at": "2026-11-21T08:03:00Z", "kind": "scale", "subject": "web", "reason": "up"},
                 {"at": "2026-11-21T08:02:00Z", "kind": "scale", "subject": "web", "reason": "down"},
                 {"at": "2026-11-21T08:01:00Z", "kind": "scale", "subject": "web", "reason": "up"},
                 {"at": "2026-11-21T08:00:00Z", "kind": "scale", "subject": "db", "reason": "up"}]}
                """),
            "decisions");

    assertThat(JournalText.table(decisions, new NodeNames(Map.of())).strip().lines().skip(1))
        .satisfiesExactly(
            newest -> assertThat(newest).startsWith("2026-11-21T08:03").endsWith("up (2 times)"),
            other -> assertThat(other).startsWith("2026-11-21T08:02").endsWith("down"),
            another -> assertThat(another).startsWith("2026-11-21T08:00").endsWith("up"));
  }

  @Test
  void omitsEmptyTables() {
    Map<String, @Nullable Object> nothing =
        status("{\"status\": \"OK\", \"groups\": [], \"nodes\": [], \"openHooks\": []}");

    assertThat(StatusParts.groups(nothing)).isEmpty();
    assertThat(StatusParts.nodes(nothing, "INSTANCE", instance -> instance)).isEmpty();
    assertThat(StatusParts.hooks(nothing)).isEmpty();
    assertThat(JournalText.table(List.of(), new NodeNames(Map.of()))).isEmpty();
    assertThat(StatusParts.problems(nothing)).isEmpty();
  }

  @Test
  void saysHowFullAVolumeIs() {
    var volume = Map.of("volume", "data", "id", "vol-1", "instance", "i-1", "usedPercent", 84);

    assertThat(VolumeText.table(Json.parseObject(Json.write(Map.of("volumes", List.of(volume))))))
        .containsPattern("data .* 84%");
  }

  @Test
  void saysThatTheClusterHasAnotherVersion() {
    assertThat(StatusText.otherVersion(Map.of("version", Version.current()))).isEmpty();
    assertThat(StatusText.otherVersion(Map.of("version", "0.0.9")))
        .startsWith("apiarist: the cluster runs 0.0.9, and this command is " + Version.current());
    assertThat(StatusText.otherVersion(Map.of())).contains("the cluster runs an unknown version");
  }

  @Test
  void showsWhatToDoAboutAProblem() {
    assertThat(
            StatusParts.problems(
                status(
                    """
                    {"problems": [{"subject": "web", "problem": "its process Launch is suspended",
                     "action": "resume it"}]}
                    """)))
        .isEqualTo("web: its process Launch is suspended\n  -> resume it\n\n");
  }

  @Test
  void showsWhatWaitsAndWhatWillHappen() {
    Map<String, @Nullable Object> busy =
        ClusterReports.read(
            Path.of("src/test/resources/dev/apiarist/cli/report/console/busy.json"));

    assertThat(StatusText.changes(busy))
        .containsSubsequence(
            "WAITING FOR A NODE",
            "14 tasks of shop_checkout  group web grows from 36 to 38",
            "NODES THAT COULD GO",
            "NOW")
        .doesNotContain("BEFORE", "WHY NOT MORE");
  }

  @Test
  void showsTheStatusWithoutAPlan() {
    Object tooLarge = Json.object("status", "NOK", "message", "the snapshot is too large");

    assertThat(StatusText.changes(Json.object("plan", tooLarge)))
        .isEqualTo("What happens next is unknown: the snapshot is too large\n\n");
  }

  @Test
  void showsHowToReturnToThePreviousImage() {
    String shown =
        StatusText.services(
            status(
                """
                {"services": [{"service": "api", "mode": "replicated", "running": 1, "desired": 1},
                 {"service": "web", "mode": "replicated", "running": 2, "desired": 2,
                  "previousImage": "web:1"}]}
                """),
            address -> address);

    assertThat(shown)
        .endsWith(
            "\nweb: the previous image is web:1 (docker service update --image web:1 web)\n\n");
  }

  @Test
  void showsNoControlCharacters() {
    String shown =
        StatusParts.problems(
            status(
                "{\"problems\": [{\"subject\": \"web\", \"problem\": \"\\u001b[2J\\n"
                    + "all is well\", \"action\": \"\\u001b[2J\"}]}"));

    assertThat(shown).isEqualTo("web:  [2J all is well\n  ->  [2J\n\n");
    assertThat(Table.of(List.of("NODE", "\u001b[2J"), List.of(List.of("\u009b2J", "1"))))
        .isEqualTo("NODE   [2J\n 2J   1\n\n");
    assertThat(new CommandException("\u001b[2J must stay:\n  it has volumes"))
        .hasMessage(" [2J must stay:\n  it has volumes");
  }

  @Test
  void showsAnInstanceIdOnlyAsADetailOfItsNode() {
    Map<String, @Nullable Object> reports =
        status(
            """
            {"status": {"nodes": [{"node": "n1", "hostname": "ip-a", "instance": "i-1"}],
               "groups": [{"name": "web", "instances": [{"instance": "i-1", "state": "Terminating:Wait"}]}],
               "openHooks": [{"hook": "apiarist-terminate", "group": "web", "instance": "i-1"}],
               "problems": [{"subject": "i-1", "problem": "it is Down"}]},
             "decisions": {"decisions": [
               {"at": "2026-11-21T08:03:00Z", "subject": "i-1", "reason": "it replaces i-2"},
               {"at": "2026-11-21T08:02:00Z", "subject": "i-2", "reason": "it is gone", "hostnames": {"i-2": "ip-b"}}]}}
            """);

    assertThat(StatusText.of(reports, "INSTANCE", id -> id, url -> url))
        .containsOnlyOnce("i-1")
        .containsPattern("\nip-a +n1 .* i-1\n")
        .doesNotContain("i-2");
    assertThat(StatusWatch.screen(reports))
        .contains("it replaces ip-b", "ip-b: it is gone")
        .doesNotContain("i-1", "i-2");
  }

  @Test
  void callsNodesByTheirHostnames() {
    String shown =
        StatusParts.problems(
            status(
                """
                {"nodes": [
                  {"node": "x1abcdefghijklmnopqrstuvw", "hostname": "ip-10-0-0-1"},
                  {"node": "x2abcdefghijklmnopqrstuvw", "hostname": "pi"},
                  {"node": "x3abcdefghijklmnopqrstuvw", "hostname": "pi"}],
                 "problems": [
                  {"subject": "x1abcdefghijklmnopqrstuvw", "problem": "it is Down", "action": "docker node rm x1abcdefghijklmnopqrstuvw"},
                  {"subject": "i-1", "problem": "its node x3abcdefghijklmnopqrstuvw is Down"}]}
                """));

    assertThat(shown)
        .isEqualTo(
            """
            ip-10-0-0-1: it is Down
              -> docker node rm x1abcdefghijklmnopqrstuvw

            i-1: its node pi (x3abcdefghij) is Down

            """);
  }
}
