package dev.apiarist.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.fake.TestWebhook;
import dev.apiarist.json.Json;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DecisionsEndpointTest {
  private final TestWebhook bench = TestWebhook.standard();

  @Test
  void findsOldDecisionsOfOneSubject() {
    record(
        Subject.group("web"),
        "it grows from 1 to 2: no room for 1 task of shop",
        Subject.service("shop"));
    record(Subject.service("shop"), "Scaling shop from 1 to 2 replicas");
    for (int i = 0; i < 150; i++) {
      record(Subject.group("other"), "grows");
    }

    assertThat(reasons("limit=20&subject=shop"))
        .containsExactly(
            "Scaling shop from 1 to 2 replicas",
            "it grows from 1 to 2: no room for 1 task of shop");
    assertThat(reasons("limit=1&subject=shop")).hasSize(1);
    assertThat(reasons("subject=nosuch")).isEmpty();
  }

  @Test
  void namesTheClusterInRemedies() {
    record(Subject.group("web"), "run ./apiarist restore CLUSTER, or ./apiarist upgrade");

    assertThat(reasons(""))
        .containsExactly("run ./apiarist restore test, or ./apiarist upgrade test");
  }

  /** Earlier versions named some nodes by their ID. */
  @Test
  void findsDecisionsThatNameANodeAnotherWay() {
    for (String name : List.of("instance", "node", "hostname", "service")) {
      bench.journal.record(
          new Decision(
              Instant.EPOCH,
              DecisionKind.CONTROLLER,
              Subject.other("abcdefghij0123456789klmno"),
              Decision.Outcome.DONE,
              name,
              Map.of(name, "ip-10-0-0-1")));
    }

    assertThat(reasons("subject=ip-10-0-0-1")).containsExactly("hostname", "node", "instance");
  }

  /** A group and a service can have the same name. */
  @Test
  void saysWhatItsSubjectsAre() {
    record(Subject.other("prices"), "unknown");
    record(Subject.group("web"), "grows", Subject.service("web"), Subject.node("i-1"));

    List<?> found =
        Json.listAt(Json.parseObject(bench.send("GET", "/v1/decisions", "").body()), "decisions");

    assertThat(found)
        .extracting(it -> Json.textAt(it, "none", "subjectType"))
        .containsExactly("group", "none");
    assertThat(Json.write(Json.listAt(found.getFirst(), "concerns")))
        .isEqualTo(
            "[{\"type\":\"node\",\"name\":\"i-1\"},{\"type\":\"service\",\"name\":\"web\"}]");
    assertThat(Json.at(found.getLast(), "concerns")).isNull();
  }

  @Test
  void takesNoWordOfAReasonForASubject() {
    record(Subject.group("web"), "it grows: no room for 1 task of shop", Subject.service("shop"));

    assertThat(reasons("subject=task")).isEmpty();
  }

  @Test
  void pagesThroughDecisionsOfTheSameInstant() {
    Stream.of("a", "b", "c", "d", "e", "f").forEach(it -> record(Subject.CLUSTER, it));

    assertThat(pages("limit=2")).containsExactly("fe", "dc", "ba");
  }

  @Test
  void continuesASearchOnTheNextPage() {
    Stream.of("a", "b", "c").forEach(it -> record(Subject.service("shop"), it));
    for (int i = 0; i < 2100; i++) {
      record(Subject.CLUSTER, "other");
    }

    assertThat(pages("limit=2&subject=shop")).containsExactly("", "cb", "a");
  }

  @Test
  void leavesOutDecisionsBeforeATime() {
    record(Subject.CLUSTER, "a");

    assertThat(pages("since=1970-01-01T00:00:00Z")).containsExactly("a");
    assertThat(pages("since=1970-01-01T00:00:01Z")).containsExactly("");
  }

  @ParameterizedTest
  @ValueSource(strings = {"since=2h", "cursor=1", "cursor=x_1", "cursor=1970-01-01T00:00:00Z_-1"})
  void refusesAMalformedPosition(String query) {
    assertThat(bench.send("GET", "/v1/decisions?" + query, "").status()).isEqualTo(400);
  }

  private List<String> pages(String query) {
    List<String> pages = new ArrayList<>();
    String next = "";
    do {
      String page = query + "&cursor=" + next;
      pages.add(String.join("", reasons(page).toList()));
      next =
          Json.textAt(
              Json.parse(bench.send("GET", "/v1/decisions?" + page, "").body()), "", "next");
    } while (!next.isEmpty());
    return pages;
  }

  private void record(Subject subject, String reason, Subject... concerns) {
    bench.journal.record(
        new Decision(
            Instant.EPOCH,
            "capacity",
            subject,
            Decision.Outcome.DONE,
            reason,
            Map.of(),
            Set.of(concerns)));
  }

  private Stream<String> reasons(String query) {
    String body = bench.send("GET", "/v1/decisions?" + query, "").body();
    return Json.listAt(Json.parseObject(body), "decisions").stream()
        .map(it -> Json.textAt(it, "", "reason"));
  }
}
