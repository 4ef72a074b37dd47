package dev.apiarist.cli.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.access.ClusterReports;
import dev.apiarist.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RunLogTextTest {
  private static final Reports FAILED =
      new Reports(
          Json.object("at", "2027-01-01T03:00:00Z", "lines", List.of("hunter2\033[2J", "no db")));

  private record Reports(Map<String, @Nullable Object> log) implements ClusterReports {
    @Override
    public Map<String, @Nullable Object> read() {
      return Json.parseObject(
          """
          {"status": {"services": [{"service": "web"}, {"service": "dump", "running": 0, "desired": 1,
            "lastRun": {"at": "2027-01-02T03:00:00Z", "state": "starting", "waiting": true},
            "previousRun": {"at": "2027-01-01T03:00:00Z", "state": "failed", "since": "2027-01-01T03:07:00Z"},
            "failedRun": {"at": "2027-01-01T03:00:00Z", "state": "failed"}}]}}
          """);
    }

    @Override
    public Map<String, @Nullable Object> runLog(String service) {
      return log;
    }
  }

  @Test
  void showsTheLastResultAndItsLinesBesideAWaitingRun() {
    assertThat(DetailsText.of(FAILED, "dump", 1))
        .containsPattern("last run .*, waiting for a node\nrun before .*, failed at .*03:07")
        .endsWith("FAILED RUN OF 2027-01-01T03:00:00Z\n| hunter2 [2J\n| no db\n\n");
    assertThat(DetailsText.of(FAILED, "web", 1)).doesNotContain("hunter2");
    assertThat(StatusText.services(Json.objectAt(FAILED.read(), "status"), it -> it))
        .contains("waiting for a node");
  }

  @Test
  void saysWhyThereAreNoLines() {
    assertThat(DetailsText.of(new Reports(Json.object("message", "status 403")), "dump", 1))
        .contains("are not available: status 403");
    assertThat(DetailsText.of(new Reports(Json.object("missing", "no container")), "dump", 1))
        .contains("are not available: no container");
  }

  @Test
  void theConsoleShowsTheRunsButNotTheLines() throws IOException {
    try (ConsoleServer console = new ConsoleServer(0, FAILED)) {
      for (String file : List.of("overview", "details", "history", "state")) {
        URI address = URI.create(console.url() + "/" + file + ".json?subject=dump");
        try (InputStream answer = address.toURL().openStream()) {
          assertThat(new String(answer.readAllBytes(), UTF_8))
              .contains(file.equals("state") ? "failedRun" : "Its run is waiting for a node.")
              .doesNotContain("hunter2");
        }
      }
    }
  }

  @Test
  void theStatusOfAJobDoesNotAdviseItself() {
    ClusterReports reports =
        () ->
            Json.parseObject(
                """
                {"status": {"services": [{"service": "shop_dump"}], "problems": [{"subject": "shop_dump", "problem": "it has failed",
                  "action": "./apiarist status shop_dump shows what it has printed, if anything; see docs/jobs.md"}]}}
                """);

    assertThat(DetailsText.of(reports, "shop_dump", 1)).contains("-> see docs/jobs.md");
    assertThat(DetailsText.of(reports, "shop", 1)).contains("-> ./apiarist status shop_dump");
  }
}
