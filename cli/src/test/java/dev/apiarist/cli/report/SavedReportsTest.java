package dev.apiarist.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.SavedFormats;
import dev.apiarist.json.Json;
import dev.apiarist.status.checklist.Checklist;
import dev.apiarist.status.checklist.Point;
import dev.apiarist.status.checklist.Verdict;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Reads the answers of the functions of version 0.6. */
class SavedReportsTest {
  private final List<ProductionReport> checklists =
      Json.listAt(SavedFormats.V6.json("checklists.json")).stream()
          .map(it -> ProductionReport.read(Json.objectAt(it)))
          .toList();

  private static Map<String, @Nullable Object> status(String name) {
    return Json.objectAt(SavedFormats.V6.json("reports.json"), name, "status");
  }

  @Test
  void aChecklistHasItsVerdicts() {
    assertThat(checklists.get(0).subjects(Point.RESERVATIONS, Verdict.FAILED))
        .containsExactly("app");
    assertThat(checklists.get(0).subjects(Point.MEMORY_LIMIT, Verdict.ACCEPTED))
        .containsExactly("app");
    assertThat(checklists.get(1).subjects(Point.MANAGERS, Verdict.UNKNOWN))
        .containsExactly(Checklist.CLUSTER);
    assertThat(checklists.get(2).skippedStacks()).containsExactly("ingress");
    assertThat(checklists.get(3).wrongLabels()).containsExactly("app");
  }

  /** The CLI of that version fails on another verdict. */
  @Test
  void noVerdictIsNew() {
    assertThat(Verdict.values())
        .extracting(Verdict::word)
        .containsExactlyInAnyOrder("passed", "failed", "unknown", "accepted");
  }

  @Test
  void aStatusSaysHowFullAVolumeIs() {
    assertThat(VolumeText.table(status("full-volume"))).containsPattern("data .* 84%");
  }

  @Test
  void aStatusNamesTheWorkersWithoutAMemoryReserve() {
    assertThat(StatusNotes.missingReserves(status("without-memory-reserve")))
        .contains("3500M used, but a reserve leaves 3396M");
  }
}
