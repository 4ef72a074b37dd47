package dev.apiarist.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.access.ClusterReports;
import dev.apiarist.json.Json;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class StatusWatchTest {
  @Test
  void asksASlowClusterLessButRetriesSoonAfterAFailure() {
    assertThat(StatusWatch.pauseAfter("No problems", Duration.ofSeconds(2))).hasSeconds(20);
    assertThat(StatusWatch.pauseAfter("No problems", Duration.ofMinutes(1))).hasMinutes(1);
    assertThat(StatusWatch.pauseAfter("No answer: it hangs", Duration.ofMinutes(1))).hasSeconds(5);
  }

  @Test
  void showsProblemsThenChangesThenDecisionsThenNodes() {
    Path busy = Path.of("src/test/resources/dev/apiarist/cli/report/console/busy.json");

    assertThat(StatusWatch.screen(ClusterReports.read(busy)))
        .containsSubsequence(
            "2 tasks of search_vectors cannot run",
            "  -> ",
            "WAITING FOR A NODE",
            "14 tasks of shop_checkout  group web grows from 36 to 38",
            "NODES THAT COULD GO",
            "ip-10-0-64-14 of front  no task would have to move",
            "NOW",
            "BEFORE",
            "44 s    group web: it grows from 34 to 36",
            "WHY NOT MORE",
            "60 nodes, 21 services",
            "group web: desired 36",
            "cpu [");
  }

  @Test
  void showsHowFarGroupsGrowWithoutPlanningAgain() {
    Map<String, @Nullable Object> reports =
        ClusterReports.read(
            Path.of("src/test/resources/dev/apiarist/cli/report/console/busy.json"));
    Json.objectAt(reports, "plan", "plan")
        .put("scaleUp", List.of(Json.object("group", "web", "from", 36, "to", 99)));

    assertThat(StatusWatch.screen(reports))
        .contains("group web: desired 36, min 6, max 40 -> grows to 99\n");
  }

  @Test
  void saysWhyThereIsNoPlan() {
    assertThat(
            StatusWatch.screen(
                Json.parseObject("{\"plan\": {\"status\": \"NOK\", \"message\": \"no manager\"}}")))
        .isEqualTo("no manager\n");
  }

  @Test
  void showsTheFirstLinesInASmallTerminal() {
    assertThat(StatusWatch.fit("1\n2\n3\n4\n5\n", 4, 80)).startsWith("1\n2\n… and 3 more lines");
    assertThat(StatusWatch.fit("1\n2\n3\n", 4, 80)).isEqualTo("1\n2\n3\n");
    assertThat(StatusWatch.fit("1\n22222222\n3\n", 4, 4)).startsWith("1\n… and 2 more lines");
  }
}
