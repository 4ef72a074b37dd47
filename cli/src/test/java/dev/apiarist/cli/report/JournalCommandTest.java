package dev.apiarist.cli.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.apiarist.cli.access.UnknownNameException;
import dev.apiarist.cli.access.WebhookClient;
import dev.apiarist.cluster.Node;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.fake.TestWebhook.Answer;
import dev.apiarist.json.Json;
import dev.apiarist.store.Decision;
import dev.apiarist.store.Subject;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Runs the command against the real webhook function. */
class JournalCommandTest {
  private static final Instant START = Instant.parse("2026-11-01T08:00:00Z");

  private final TestWebhook cluster = TestWebhook.standard();
  private final StringWriter errors = new StringWriter();
  private final Queue<Runnable> betweenPolls = new ArrayDeque<>();
  private volatile String failing = "nothing";
  private HttpServer server;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          String target = exchange.getRequestURI().toString();
          Answer answer = cluster.send("GET", target, "");
          byte[] body = answer.body().getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(
              target.contains(failing) ? 500 : answer.status(), body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void printsAllPagesSinceATimeOldestFirst() {
    IntStream.range(-5, 720).forEach(hour -> record(hour * 3600, Subject.CLUSTER, "n" + hour));

    assertThat(reasons("")).isEqualTo(IntStream.range(0, 720).mapToObj(it -> "n" + it).toList());
    assertThat(errors.toString()).isEmpty();
  }

  @Test
  void namesTheAlarmOrAlertOnce() throws IOException {
    String alert = "{\"alerts\": [{\"labels\": {\"alertname\": \"full\"}}], \"groupLabels\": {}}";
    cluster.post("/v1/scale-nodes?type=worker&scale=up", alert);
    cluster.post("/v1/scale-nodes?type=worker&scale=sideways", alert);
    cluster.post("/v1/scale-nodes?type=worker&scale=up");
    for (String event : List.of("sns-alarm.json", "cloudwatch-alarm.json")) {
      cluster.sendRaw(
          // The journal leaves out an alarm's repeated failure, so each event gets its own alarm.
          Files.readString(Path.of("..", "events", event))
              .replace("apiarist: ", "Apiarist: ")
              .replace(":alarm:", ":alarm:" + event));
    }

    assertThat(run(""))
        .satisfiesExactlyInAnyOrder(
            it -> assertThat(it).endsWith("from 1 to 2 (from alert full)"),
            it -> assertThat(it).endsWith("Incorrect scale direction (from alert full)"),
            it -> assertThat(it).endsWith("from 2 to 3"),
            it -> assertThat(it).contains("topic ").endsWith("(from alarm web-memory-high)"),
            it -> assertThat(it).doesNotContain("topic ").containsOnlyOnce("web-memory-high"));
  }

  @Test
  void findsServicesStacksAndGroups() {
    record(1, Subject.service("shop_web"), "a");
    record(2, Subject.service("shopping"), "b");
    record(3, Subject.service("web"), "c");
    record(4, Subject.group("web"), "d");

    assertThat(reasons("shop")).containsExactly("a");
    assertThat(reasons("web")).containsExactly("c", "d");
    assertThat(reasons("group web")).containsExactly("d");
    assertThat(reasons("managers")).isEmpty();
    assertThat(errors.toString()).containsOnlyOnce("no decisions in the last 30d");
    assertThatThrownBy(() -> run("sho")).isInstanceOf(UnknownNameException.class);
  }

  @Test
  void findsTheWholeHistoryOfANodeThatIsGone() {
    record(1, Subject.node("i-1"), "it is\njoining");
    record(2, Subject.node("i-1"), "abc is Down", Map.of("i-1", "host", "abc", "host"));
    record(3, Subject.node("i-2"), "other", Map.of("i-2", "host2"));

    assertThat(run("host"))
        .isEqualTo(run("i-1"))
        .containsExactly(
            "2026-11-01T08:00:01Z  join           done     host                it is joining",
            "2026-11-01T08:00:02Z  join           done     host                host is Down");
  }

  @Test
  void findsNodesByBothFormsOfTheirHostnames() {
    record(1, Subject.node("i-1"), "first", Map.of("i-1", "old.ec2.internal"));
    record(2, Subject.node("i-2"), "second", Map.of("i-2", "old.ec2.internal"));
    record(3, Subject.node("i-3"), "a", Map.of("i-3", "db.a.example"));
    record(4, Subject.node("i-4"), "b", Map.of("i-4", "db.b.example"));

    assertThat(run("old")).hasSize(2).allMatch(it -> it.contains(" old (i-"));
    assertThat(reasons("old.ec2.internal")).containsExactly("first", "second");
    assertThat(reasons("db.b.example")).containsExactly("b");
    assertThat(run("db")).hasSize(2).allMatch(it -> it.contains(".example"));
  }

  @Test
  void keepsNodesOfTheSameHostnameApart() {
    Node node = cluster.swarm.nodes().getFirst();
    record(1, Subject.node("i-1"), "gone", Map.of("i-1", node.hostname()));
    record(2, Subject.of(node), "present");

    assertThat(run(node.hostname()))
        .satisfiesExactly(
            it -> assertThat(it).contains(node.hostname() + " (i-1)"),
            it -> assertThat(it).contains(node.hostname() + "  "));
    assertThat(reasons(node.id().value())).containsExactly("present");
    assertThat(reasons("i-1")).containsExactly("gone");
  }

  @Test
  void saysWhichHostnameAnInstanceHasGotWhileItFollows() {
    record(1, Subject.node("i-1"), "it boots");
    betweenPolls.add(() -> record(2, Subject.node("i-1"), "it has joined", Map.of("i-1", "host")));

    assertThat(run("", "--follow")).hasSize(2);
    assertThat(errors.toString()).containsOnlyOnce("i-1 is now host");
  }

  @Test
  void followsADecisionThatIsWrittenLate() {
    record(1000, Subject.CLUSTER, "first");
    betweenPolls.add(() -> record(1001, Subject.CLUSTER, "second"));
    betweenPolls.add(() -> record(800, Subject.CLUSTER, "late"));
    betweenPolls.add(() -> {});

    assertThat(reasons("")).containsExactly("first", "second", "late");
  }

  @Test
  void losesNothingWhenAPageFailsWhileItFollows() {
    failing = "cursor";
    betweenPolls.add(
        () -> IntStream.range(0, 550).forEach(it -> record(it * 60, Subject.CLUSTER, "n" + it)));
    betweenPolls.add(() -> failing = "nothing");

    assertThat(reasons("")).hasSize(550).doesNotHaveDuplicates();
    assertThat(errors.toString()).containsOnlyOnce("trying again");
  }

  @Test
  void stopsReadingABurstWhenNoDecisionCanBeLate() {
    IntStream.range(0, 550).forEach(it -> record(it, Subject.CLUSTER, "n" + it));
    JournalReader reader = new JournalReader(START, cluster.clock);
    try (WebhookClient webhook = webhook()) {
      assertThat(reader.next(webhook)).hasSize(550);
      cluster.clock.advance(Duration.ofMinutes(6));
      assertThat(reader.next(webhook)).isEmpty();

      failing = "cursor";
      assertThat(reader.next(webhook)).isEmpty();
    }
  }

  @Test
  void worksWithoutTheStatus() {
    failing = "status";
    record(1, Subject.service("shop"), "a");

    assertThat(reasons("shop")).containsExactly("a");
    assertThat(errors.toString()).contains("some names may be unknown");
  }

  private void record(int second, Subject subject, String reason) {
    record(second, subject, reason, Map.of());
  }

  private void record(int second, Subject subject, String reason, Map<String, String> hostnames) {
    cluster.journal.record(
        new Decision(
            START.plusSeconds(second),
            "join",
            subject,
            Decision.Outcome.DONE,
            reason,
            Map.of(),
            Set.of(),
            hostnames));
  }

  private List<String> reasons(String name) {
    return run(name, "--json", "--follow").stream()
        .map(it -> Json.textAt(Json.parse(it), "", "reason"))
        .toList();
  }

  private List<String> run(String name, String... options) {
    StringWriter out = new StringWriter();
    JournalCommand command = new JournalCommand();
    new CommandLine(command)
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(errors))
        .parseArgs(options);
    command.show(this::webhook, name, START, this::pause);
    return out.toString().lines().toList();
  }

  private WebhookClient webhook() {
    return new WebhookClient(
        "http://127.0.0.1:" + server.getAddress().getPort(), TestWebhook.TOKEN);
  }

  private boolean pause() {
    if (betweenPolls.isEmpty()) {
      return false;
    }
    betweenPolls.remove().run();
    return true;
  }
}
