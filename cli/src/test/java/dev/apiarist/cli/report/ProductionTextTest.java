package dev.apiarist.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.json.Json;
import dev.apiarist.status.checklist.Point;
import dev.apiarist.status.checklist.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProductionTextTest {
  private final ProductionReport report =
      ProductionReport.read(
          Json.parseObject(
              """
      {"services": 3, "skippedStacks": ["ingress"], "wrongLabels": ["b"],
        "points": {"health-check": {"a": "unknown"}, "https": {"a": "accepted"}, "logs": {},
        "memory-limit": {"a": "failed", "b": "failed", "c": "failed"}, "start-first": {"b": "failed", "a": "failed"}}}
      """));

  @Test
  void givesTheServicesTheReasonAndTheLine() {
    assertThat(new ProductionText(report).text())
        .contains(Point.START_FIRST.reason + "\n  failed: a, b\n  -> " + Point.START_FIRST.line)
        .contains("failed: all 3 services", "unknown: a\n", "Accepted: https\n", "2 points failed")
        .contains("apiarist.accept=POINT", "own stacks: ingress\n", "an unknown point in: b\n")
        .doesNotContain("logs:");
  }

  @Test
  void neitherAnUnknownNorAnAcceptedPointFails() {
    report.accept(Point.MEMORY_LIMIT);
    report.accept(Point.START_FIRST);

    assertThat(report.points(Verdict.FAILED)).isEmpty();
  }

  @Test
  void aPointThatTheFunctionsLackHasNotPassed() {
    assertThat(report.points(Verdict.UNKNOWN)).contains(Point.SECRETS);
  }

  @ParameterizedTest
  @CsvSource({"false, PASSED", "true, UNKNOWN"})
  void aNodeThatIsOutOfDateMayLackASetting(boolean isOutOfDate, Verdict verdict) {
    var group = Json.object("instances", List.of(Json.object("outOfDate", isOutOfDate)));

    assertThat(ProductionReport.ofNodeSetting(Json.object("groups", List.of(group))))
        .isEqualTo(verdict);
  }
}
