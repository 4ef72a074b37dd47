package dev.apiarist.controller.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.SavedFormats;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RunLogTest {
  private static List<String> lines(String output) {
    return RunLog.of(Instant.EPOCH, output).lines();
  }

  @Test
  void keepsOnlyTheEnd() {
    assertThat(lines("early\n".repeat(100) + "cause\n")).hasSize(40).endsWith("cause");
    assertThat(lines(("x".repeat(20_000) + "\n").repeat(30) + "cause"))
        .hasSize(8)
        .startsWith("x".repeat(1000) + "…")
        .endsWith("cause");
    assertThat(lines("x".repeat(999) + "🐝")).containsExactly("x".repeat(999) + "…");
  }

  @Test
  void keepsNothingThatControlsATerminal() {
    String reversal = Character.toString(0x202e);

    assertThat(lines("\033[1;31mred\033[0m\r\n\033]0;title\007\2332J\b" + reversal + "é🐝\rnext"))
        .containsExactly("red", " ]0;title  2J é🐝", "next");
  }

  @Test
  void isAnsweredAsInVersionFive() {
    TestWebhook webhook = TestWebhook.standard();
    webhook.service("report", Map.of());
    RunLog.of(webhook.clock.instant(), "connecting\nno such database\n")
        .store(webhook.clients.memory(), webhook.swarm.service("report").id());

    SavedFormats.assertKept(
        SavedFormats.V5.json("run-log.json"),
        Json.parse(webhook.send("GET", "/v1/run-log?service=report", "").body()));
  }

  @Test
  void onlyTheWebhookTokenReadsIt() {
    TestWebhook webhook = TestWebhook.standard();
    webhook.alertDigests = TestWebhook.sha256("alerts");
    webhook.service("report", Map.of());
    String target = "/v1/run-log?service=report";
    assertThat(webhook.send("GET", target, "").status()).isEqualTo(404);

    RunLog.of(Instant.EPOCH, "hunter2")
        .store(webhook.clients.memory(), webhook.swarm.service("report").id());

    assertThat(Json.textsAt(Json.parse(webhook.send("GET", target, "").body()), "lines"))
        .containsExactly("hunter2");
    Map<String, String> alerts = Map.of("authorization", "Bearer alerts");
    assertThat(webhook.send(TestWebhook.event("GET", target, alerts, "")).status()).isEqualTo(403);
    assertThat(webhook.send("GET", target + "s", "").status()).isEqualTo(404);
    assertThat(webhook.send("GET", "/v1/run-log", "").status()).isEqualTo(400);
    assertThat(webhook.log.toString()).doesNotContain("hunter2");
  }
}
