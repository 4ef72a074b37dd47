package dev.apiarist.cli.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.apiarist.cli.access.ClusterReports;
import dev.apiarist.cli.view.Problems.Problem;
import dev.apiarist.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each test edits the example's snapshot, in which only a pending task is a problem. */
class SnapshotOverviewTest {
  private final Map<String, @Nullable Object> snapshot;
  private final Path file;

  SnapshotOverviewTest(@TempDir Path folder) throws IOException {
    snapshot = Json.parseObject(Files.readString(Path.of("../examples/snapshot.json")));
    file = folder.resolve("snapshot.json");
  }

  @Test
  void marksServicesWithTooFewTasks() throws IOException {
    Overview cluster = overview();

    assertThat(cluster.problems).flatMap(Problem::about).containsExactly("shop_search");
    assertThat(cluster.services)
        .filteredOn(ServiceView::isIncomplete)
        .map(ServiceView::name)
        .containsExactly("shop_search", "shop_web");
  }

  @Test
  void doesNotClaimThatAllIsWell() throws IOException {
    String pending = Json.textAt(service("shop_search"), "", "ID");
    Json.listAt(snapshot, "services").remove(service("shop_search"));
    Json.listAt(snapshot, "tasks").removeIf(it -> Json.textAt(it, "", "ServiceID").equals(pending));

    assertThat(overview().summary.text()).isEqualTo("A saved swarm");
  }

  @Test
  void findsDownNodesAndAFullDisk() throws IOException {
    List<@Nullable Object> nodes = Json.listAt(snapshot, "nodes");
    Json.objectAt(nodes.get(1), "Status").put("State", "down");
    Json.objectAt(nodes.get(1), "ManagerStatus").put("Reachability", "unreachable");
    Json.objectAt(nodes.get(3), "Status").put("State", "down");
    Json.objectAt(snapshot, "usage", "nodes", Json.textAt(nodes.get(4), "", "ID"))
        .put("disk", Map.of("blocksPercent", 99, "freeMiB", 200, "inodesPercent", 10));

    List<Problem> problems = overview().problems;

    assertThat(problems).allMatch(it -> !it.action().isEmpty());
    assertThat(about(problems, "group managers")).contains("2 of 3 are reachable");
    assertThat(about(problems, "ip-10-0-16-228")).contains("it is Down");
    assertThat(about(problems, "ip-10-0-0-207")).contains("it is Down");
    assertThat(about(problems, "ip-10-0-16-155")).contains("99");
  }

  @Test
  void saysWhatToDoAboutTasksThatKeepFailing() throws IOException {
    String mail = Json.textAt(service("shop_mail"), "", "ID");
    for (Object task : Json.listAt(snapshot, "tasks")) {
      if (Json.textAt(task, "", "ServiceID").equals(mail)) {
        Json.objectAt(task).put("DesiredState", "shutdown");
        Json.objectAt(task, "Status")
            .putAll(Map.of("State", "failed", "ContainerStatus", Map.of("ExitCode", 3)));
      }
    }

    assertThat(overview().problems)
        .extracting(Problem::text, Problem::action)
        .contains(tuple("its tasks fail: non-zero exit (3)", "docker service logs shop_mail"));
  }

  @Test
  void saysThatTheClusterIsPaused() throws IOException {
    Json.objectAt(snapshot, "policy").put("pause", Map.of("by", "ada"));

    assertThat(overview().facts())
        .map(Note::text)
        .anyMatch(it -> it.startsWith("Apiarist is paused"));
  }

  private static String about(List<Problem> problems, String subject) {
    return problems.stream()
        .filter(it -> it.about().contains(subject))
        .map(Problem::text)
        .toList()
        .toString();
  }

  private Object service(String name) {
    return Json.listAt(snapshot, "services").stream()
        .filter(it -> Json.textAt(it, "", "Spec", "Name").equals(name))
        .map(it -> Json.objectAt(it))
        .findFirst()
        .orElseThrow();
  }

  private Overview overview() throws IOException {
    return new Overview(ClusterReports.read(Files.writeString(file, Json.write(snapshot))));
  }
}
