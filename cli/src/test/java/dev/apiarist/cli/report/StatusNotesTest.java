package dev.apiarist.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.json.Json;
import org.junit.jupiter.api.Test;

class StatusNotesTest {
  @Test
  void namesWorkersWithoutAReserveAndThoseThatNeedTheMemory() {
    String status =
        """
        {"nodes": [{"node": "n1", "hostname": "web"}, {"node": "n2", "hostname": "db"}],
         "withoutMemoryReserve": [{"node": "n1"}, {"node": "n2", "usedMib": 3600, "usableMib": 3566}]}
        """;

    assertThat(StatusParts.missingReserves(Json.parseObject(status)))
        .containsPattern("no memory reserve protects web.* db\\.")
        .contains("for the tasks of db (3600M used, but a reserve leaves 3566M).");
  }

  @Test
  void namesTheLabelsOfAlertsThatHadNoEffect() {
    String status = "{\"ignoredAlertLabels\": [\"group=a (no such group) of alert busy\"]}";

    assertThat(StatusNotes.ignoredAlertLabels(Json.parseObject(status)))
        .startsWith("Note: these labels had no effect: group=a (no such group) of alert busy.");
    assertThat(StatusNotes.ignoredAlertLabels(Json.parseObject("{}"))).isEmpty();
  }

  @Test
  void namesTheRequestThatKeepsAGroupsNodes() {
    String status = "{\"requestedNodes\": [\"web: it keeps its nodes for alarm busy\"]}";

    assertThat(StatusNotes.requestedNodes(Json.parseObject(status)))
        .startsWith("Note: group web: it keeps its nodes for alarm busy. See docs/");
    assertThat(StatusNotes.requestedNodes(Json.parseObject("{}"))).isEmpty();
  }

  @Test
  void saysNothingAboutReservesIfTheStatusDoesNot() {
    assertThat(StatusParts.missingReserves(Json.parseObject("{}"))).isEmpty();
  }
}
