package dev.apiarist.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.access.ClusterReports;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.InferredGroups;
import dev.apiarist.cli.access.Snapshots;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.json.Json;
import dev.apiarist.snapshot.GroupJson;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens the console's page in a browser. A cluster with 60 nodes is saved in busy.json. */
@Tag("slow")
class ConsolePageTest {
  private static final String BUSY = read("console/busy.json");

  private static final String MEASURED = Json.write(MeasuredCluster.reports(BUSY));

  private static final Path SNAPSHOT =
      Path.of("../functions/src/test/resources/dev/apiarist/autoscaling/saved.json");

  private static final Path EXAMPLE = Path.of("../examples/snapshot.json");

  /** <a href="https://github.com/dequelabs/axe-core">axe</a>, which finds barriers. */
  private static final String AXE = read("/axe.min.js");

  private static @Nullable Chromium started;

  private Chromium browser;
  private @Nullable ConsoleServer console;

  @BeforeAll
  static void startBrowser(@TempDir Path profile) throws IOException {
    Optional<Path> program = Chromium.find();
    Assumptions.assumeTrue(program.isPresent(), "there is no chromium");
    started = new Chromium(program.get(), profile);
  }

  @AfterAll
  static void stopBrowser() {
    if (started != null) {
      started.close();
    }
  }

  ConsolePageTest() {
    browser = Optional.ofNullable(started).orElseThrow();
  }

  @AfterEach
  void stopServer() {
    if (console != null) {
      console.close();
    }
  }

  @Test
  void saysWhatIsWrongAndWhatToDo() throws IOException {
    open(() -> BUSY, "");

    assertThat(browser.text("#headline")).isEqualTo("3 problems");
    assertThat(browser.text("#facts")).contains("4 changes under way");
    assertThat(browser.text("#problems")).contains("docker service ps --no-trunc reports_export");
    assertThat(browser.text("#waiting"))
        .contains("14 tasks of shop_checkout", "group web grows from 36 to 38");
    assertThat(browser.text("#unneeded")).contains("ip-10-0-64-14 of front");
    browser.evaluate("document.querySelector('#refused summary').click()");
    assertThat(browser.text("#unneeded")).contains("data_postgres has a local volume on it");
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void showsAReleaseAndFailingRequests() throws IOException {
    Map<String, @Nullable Object> reports = Json.parseObject(BUSY);
    Map<String, @Nullable Object> status = Json.objectAt(reports, "status");
    status.put("lockedStacks", List.of("shop"));
    Json.listAt(status, "services")
        .forEach(it -> Json.asObject(it).put("requests", Map.of("high", true, "errorPercent", 12)));

    open(() -> Json.write(reports), "");

    assertThat(browser.text("#doing")).contains("shop has a release in progress");
    assertThat(browser.text("#services .bad")).contains("12% 5xx");
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void showsUseBesideReservationsAndMarksWhatIsUnknown() throws IOException {
    open(() -> MEASURED, "#" + MeasuredCluster.SILENT);

    assertThat(browser.evaluate("document.querySelector('.node').title.split('\\n')[0]"))
        .asString()
        .containsPattern("of memory reserved, [1-9]\\d*% of CPUs and [1-9]\\d*% of memory used");
    assertThat(
            browser.evaluate(
                "document.querySelector('.node:has(.unmeasured)').title.split('\\n')[0]"))
        .asString()
        .startsWith(MeasuredCluster.SILENT)
        .endsWith("use unknown");
    assertThat(browser.text("#details dl")).contains("use unknown").doesNotContain(" used");
    // The curve ends where the reports do.
    assertThat(browser.evaluate("document.querySelector('#details .area').getBBox().width"))
        .isEqualTo(21);
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void drawsNoUseWhereNothingIsMeasured() throws IOException {
    open(() -> BUSY, "#shop_checkout");

    assertThat(browser.text("#signs")).contains("Their use is unknown");
    assertThat(browser.evaluate("document.querySelectorAll('.used, .curve').length")).isEqualTo(0);
  }

  @Test
  void showsTheLargestAdviceAndLeadsToItsLines() throws IOException {
    open(() -> MEASURED, "");

    assertThat(browser.text("#killed")).contains(MeasuredCluster.KILLED, "2 times");
    assertThat(browser.evaluate("document.querySelectorAll('#advice li').length")).isEqualTo(3);
    browser.evaluate("document.querySelector('#advice li a').click()");

    browser.waitFor("document.querySelector('#details pre')");
    assertThat(browser.text("#details")).contains("saves up to $", "reservations:", "cpus: \"");
    assertThat(browser.evaluate("document.querySelectorAll('#details .curve').length"))
        .isEqualTo(2);
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void showsTheStepOfARemovalAndWhyANodeCameBack() throws IOException {
    open(
        () ->
            """
            {"status": {
              "cluster": "shop", "summary": {"level": "problem", "text": "1 problem"},
              "problems": [{"subject": "api", "action": "make the service run on any node",
                "problem": "node ip-2 came back, because its tasks did not run elsewhere: exit (1)"}],
              "groups": [{"name": "web", "min": 1, "max": 4, "instances": [
                {"instance": "i-1", "state": "InService"}, {"instance": "i-2", "state": "InService"}]}],
              "nodes": [
                {"node": "n1", "hostname": "ip-1", "instance": "i-1", "availability": "pause",
                 "removal": {"step": "surge"}},
                {"node": "n2", "hostname": "ip-2", "instance": "i-2", "availability": "active",
                 "rollback": {"service": "api", "error": "exit (1)"}}]}}
            """,
        "#ip-2");

    assertThat(browser.text(".node.leaves")).contains("ip-1", "leaves: surge");
    assertThat(browser.text("#doing")).contains("ip-1 leaves web", "step surge");
    assertThat(browser.text(".node.back")).contains("ip-2", "came back");
    assertThat(browser.text("#details")).contains("api did not run on other nodes: exit (1)");
    assertThat(barriers()).isEqualTo("[]");
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void showsAnotherSwarmInItsUsersWords(@TempDir Path folder) throws IOException {
    String swarm =
        Files.readString(Path.of("src/test/resources/dev/apiarist/cli/workers-with-roles.json"))
            .replace("\"NanoCPUs\":1000000000,\"MemoryBytes\":4294967296", "")
            .replaceFirst("\\{", "{\"takenAt\": \"2026-12-01T12:00:00Z\",");
    String groups = GroupJson.writeAll(InferredGroups.of(Snapshots.parse(swarm).swarm()));
    Path file = folder.resolve("snapshot.json");
    Files.writeString(file, "{\"groups\": " + groups + "," + swarm.substring(1));
    String state = Json.write(ClusterReports.read(file));

    open(() -> state, "#workers%20like%20tools1");
    browser.evaluate("document.querySelector('#refused summary').click()");

    assertThat(browser.text("main"))
        .containsSubsequence(
            ": 1 of 5 tasks reserves nothing", "1 more worker like apps1", "give another node");
    assertThat(browser.text("#unreserved a")).isNotBlank();
    assertThat(browser.text("#unreserved .action"))
        .isEqualTo(
            "To fix this, set cpus and memory in deploy.resources.reservations. Tasks then restart.");
    assertThat(browser.text("#details")).contains("logs can run only here");
    assertThat(browser.text("body")).doesNotContain("group", "existing", "capacity.");
    assertThat(barriers()).isEqualTo("[]");
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void leadsFromAProblemToTheDocumentation() throws IOException {
    open(() -> BUSY, "");

    assertThat(browser.text("#problems")).contains("remove the constraint or label a node");
    Object link = browser.evaluate("document.querySelector('a[href*=a-group-does-not-grow]').href");

    browser.open(String.valueOf(link), "#document :target");

    assertThat(browser.text(":target")).isEqualTo("A group does not grow");
    assertThat(browser.text("#document")).contains("If AWS has no instances");
    browser.picture(390, 800, "light");
    assertThat(barriers()).isEqualTo("[]");
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void tellsTheDetailsInTheAddress() throws IOException {
    open(() -> BUSY, "#shop_checkout");

    assertThat(browser.text("#details")).contains("41 of 60 tasks are running on 25 nodes");
    assertThat(browser.evaluate("document.querySelectorAll('.marked').length")).isEqualTo(25);
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void tellsWhatToDoAboutAProblemInTheDetails() throws IOException {
    open(() -> BUSY, "#reports_export");

    assertThat(browser.text("#details")).contains("docker service ps --no-trunc reports_export");
    assertThat(browser.evaluate("document.querySelector('#details .docs').getAttribute('href')"))
        .isEqualTo("docs/runbook.md#what-the-doctor-finds");
  }

  @Test
  void leadsFromAServiceToTheGroupWithItsName() throws IOException {
    open(() -> BUSY.replace("shop_web", "web"), "#web");

    assertThat(browser.text("#details h2")).contains("service");
    browser.evaluate("document.querySelector('#details > p a').click()");

    browser.waitFor("document.querySelector('#details h2').innerText.includes('group')");
    assertThat(browser.text("#details")).contains("There is also the service web.");
  }

  @Test
  void tellsWhatHappenedLongAgo() throws IOException {
    console =
        new ConsoleServer(
            0,
            new ClusterReports() {
              @Override
              public Map<String, @Nullable Object> read() {
                return Json.parseObject(BUSY);
              }

              @Override
              public List<@Nullable Object> decisions(String subject) {
                return List.of(
                    Json.object(
                        "at", "2026-12-20T10:00:00Z",
                        "kind", "scale-service",
                        "subject", subject,
                        "outcome", "done",
                        "reason", "it grows from 1 to 2"));
              }
            });

    browser.open(console.url() + "#shop_mail", ".node");

    browser.waitFor("document.querySelector('#details').innerText.includes('from 1 to 2')");
    assertThat(browser.text("#details ol")).contains("4 d", "shop_mail: it grows from 1 to 2");
    assertThat(browser.text("#journal")).doesNotContain("from 1 to 2");

    browser.evaluate("location.hash = 'group web'");

    browser.waitFor(
        "document.querySelector('#details').innerText.includes('group web: it grows from 1 to 2')");
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void worksWithTheKeyboard() throws IOException {
    open(() -> BUSY, "");
    browser.picture(1280, 800, "light"); // five nodes in a row

    browser.press("/");
    browser.call("Input.insertText", "text", "reports_render spot");
    assertThat(browser.text("#found")).matches("[1-9]\\d* found");
    browser.press("Escape");
    browser.evaluate("document.querySelector('.node').focus()");
    browser.press("ArrowDown");
    browser.press("ArrowRight");
    browser.press("Enter");
    browser.waitFor("!document.querySelector('#details').hidden");
    assertThat(browser.text("#details h2")).contains("ip-10-0-16-17");
    assertThat(browser.text(".marked")).contains("ip-10-0-16-17");
    browser.press("Escape");
    assertThat(browser.evaluate("document.querySelector('#details').hidden")).isEqualTo(true);
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void findsAServiceWithoutANodeAndOpensIt() throws IOException {
    open(() -> Json.write(ClusterReports.read(EXAMPLE)), "");

    assertThat(search("word")).isEqualTo("0 found");
    assertThat(search("shop_db")).isEqualTo("2 found");
    assertThat(search("shop_search")).isEqualTo("1 found");
    assertThat(browser.text("#services .few .found")).isEqualTo("shop_search");
    browser.press("Enter");

    browser.waitFor("document.querySelector('#details h2')");
    assertThat(browser.text("#details h2")).contains("shop_search");
    assertThat(browser.errors()).isEmpty();
  }

  private String search(String words) {
    browser.press("Escape");
    browser.evaluate("document.querySelector('#find').focus()");
    browser.call("Input.insertText", "text", words);
    return browser.text("#found");
  }

  @Test
  void keepsThePlaceAndTheFocusWhenTheDetailsClose() throws IOException {
    open(() -> BUSY, "");
    browser.picture(1280, 500, "light");
    browser.evaluate("window.tile = document.querySelectorAll('.node')[40]; tile.focus()");
    Object place = browser.evaluate("scrollY");
    assertThat(place).isNotEqualTo(0);

    for (Runnable close :
        List.<Runnable>of(
            () -> browser.press("Escape"),
            () -> browser.evaluate("document.querySelector('.close').click()"))) {
      browser.press("Enter");
      browser.waitFor("document.activeElement.id === 'details'");
      close.run();

      browser.waitFor("document.querySelector('#details').hidden");
      assertThat(browser.evaluate("scrollY")).isEqualTo(place);
      assertThat(browser.evaluate("document.activeElement === tile")).isEqualTo(true);
    }
    assertThat(
            browser.evaluate(
                "tile.dispatchEvent(new KeyboardEvent('keydown', {key: 'ArrowLeft', altKey: true, bubbles: true, cancelable: true}))"))
        .as("the browser gets Alt+Left")
        .isEqualTo(true);
  }

  @Test
  void theDetailsCoverNoNodeOnAPhone() throws IOException {
    open(() -> Json.write(ClusterReports.read(EXAMPLE)), "#shop_db");
    browser.picture(390, 720, "light");

    browser.evaluate("scrollTo(0, document.body.scrollHeight)");

    assertThat(
            browser.evaluate(
                """
                document.querySelector('#groups').getBoundingClientRect().bottom
                  <= document.querySelector('#details').getBoundingClientRect().top\
                """))
        .isEqualTo(true);
  }

  @ParameterizedTest
  @ValueSource(strings = {"light", "dark"})
  void canBeReadWithLittleSightAndWithAScreenReader(String colorScheme) throws IOException {
    open(() -> MEASURED, "#shop_checkout");
    browser.evaluate("document.querySelector('#advice summary').click()");
    browser.picture(1280, 800, colorScheme);
    assertThat(barriers()).isEqualTo("[]");

    open(() -> MEASURED, "#ip-10-0-48-11");
    browser.picture(390, 800, colorScheme);
    assertThat(barriers()).isEqualTo("[]");
    assertThat(browser.evaluate("document.documentElement.scrollWidth")).isEqualTo(390);
  }

  @ParameterizedTest
  @ValueSource(ints = {390, 1280, 1920})
  void cutsNoTypeWrapsNoFigureAndGivesTheJournalAThirdOfTheWindow(int width) throws IOException {
    Map<String, @Nullable Object> few =
        Json.parseObject(MEASURED.replace("ip-10-0-", "ip-172-200-1"));
    Json.listAt(few, "status", "groups")
        .forEach(
            it -> Json.objectAt(it).put("instances", Json.listAt(it, "instances").subList(0, 1)));
    String kept = Json.write(Json.at(few, "status", "groups"));
    Json.listAt(few, "plan", "snapshot", "nodes")
        .removeIf(it -> !kept.contains(Json.textAt(it, "", "Spec", "Labels", "apiarist.instance")));
    open(() -> Json.write(few), "");
    browser.picture(width, 800, "light");

    assertThat(browser.text(".node .type")).matches("\\w+\\.\\w+");
    assertThat(
            browser.evaluate(
                """
                [...document.querySelectorAll('.node b, .type, #groups h2 small')]
                  .filter((it) => it.scrollWidth > it.clientWidth || it.offsetHeight > 25)
                  .map((it) => it.textContent).join()\
                """))
        .isEqualTo("");
    assertThat(
            browser.evaluate("document.querySelector('#journal').offsetWidth > innerWidth / 3.1"))
        .isEqualTo(true);
    assertThat(barriers()).isEqualTo("[]");
    assertThat(browser.errors()).isEmpty();
  }

  private @Nullable Object barriers() {
    browser.evaluate(AXE + "; 0");
    return browser.evaluate(
        """
        axe.run().then(({violations}) =>
          JSON.stringify(violations.map(({help, nodes}) => [help, nodes[0].html])))\
        """);
  }

  @Test
  void showsNamesAsText() throws IOException {
    String name = "<img src=x onerror=alert(1)>\u202e\"'&";
    String quoted = Json.write(name);
    String state =
        BUSY.replace("shop_checkout", quoted.substring(1, quoted.length() - 1))
            .replace("ip-10-0-16-18", quoted.substring(1, quoted.length() - 1));

    open(() -> state, "#" + URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20"));

    assertThat(browser.evaluate("document.querySelectorAll('[onerror], [src=x]').length"))
        .isEqualTo(0);
    assertThat(browser.evaluate("document.querySelector('#services').textContent"))
        .asString()
        .contains(name);
    assertThat(browser.text("#details")).contains("8 tasks");
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void drawsOnlyWhatHasChangedAmongHundredsOfNodes() throws IOException {
    open(() -> MEASURED, "");

    assertThat(
            browser.evaluate(
                """
                (async () => {
                  const {show} = await import('/view.js');
                  const model = await (await fetch('overview.json')).json();
                  for (const {nodes} of model.groups) {
                    for (const node of [...nodes]) {
                      for (let copy = 1; copy < 9; copy++) {
                        nodes.push({...node, id: node.id + copy});
                      }
                    }
                  }
                  show(model);
                  document.querySelectorAll('.node')[77].focus();
                  const focused = document.activeElement;
                  const changes = new MutationObserver(() => {});
                  changes.observe(document.querySelector('main'), {childList: true, subtree: true});
                  show(structuredClone(model));
                  const none = changes.takeRecords().length;
                  model.groups.flatMap((it) => it.nodes)[99].count++;
                  model.groups[0].caption += ' or so';
                  show(model);
                  return [document.querySelectorAll('.node').length >= 540, none, changes.takeRecords().length,
                    focused.matches('.node') && focused === document.activeElement].join();
                })()\
                """))
        .isEqualTo("true,0,2,true");
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void saysThatNothingAnswersUntilItDoes() throws IOException {
    AtomicBoolean answers = new AtomicBoolean();
    console =
        new ConsoleServer(
            0,
            () -> {
              if (answers.get()) {
                return Json.parseObject(BUSY);
              }
              throw new CommandException("the webhook does not answer");
            });
    browser.open(console.url(), "#facts span");
    assertThat(browser.text("#headline")).isEqualTo("No answer");
    assertThat(browser.text("#facts")).contains("the webhook does not answer");

    answers.set(true);
    browser.evaluate("dispatchEvent(new Event('visibilitychange'))");

    browser.waitFor("document.querySelector('.node')");
    assertThat(browser.text("#headline")).isEqualTo("3 problems");
    assertThat(browser.evaluate("document.body.matches('.stale')")).isEqualTo(false);
  }

  @Test
  void showsTheStatusBeforeSlowerReports() throws IOException {
    CountDownLatch planned = new CountDownLatch(1);
    Map<String, @Nullable Object> reports = Json.parseObject(BUSY);
    console =
        new ConsoleServer(
            0,
            new ClusterReports() {
              @Override
              public Map<String, @Nullable Object> first() {
                return Json.object("status", reports.get("status"));
              }

              @Override
              public Map<String, @Nullable Object> read() {
                try {
                  planned.await();
                } catch (InterruptedException closed) {
                  Thread.currentThread().interrupt();
                }
                return reports;
              }
            });

    browser.open(console.url(), "#problems li");

    assertThat(browser.text("#headline")).isEqualTo("3 problems");
    assertThat(browser.text("body")).doesNotContain("Nodes that could go", "Nothing changes");
    planned.countDown();
    browser.waitFor("document.querySelector('#waiting').innerText.includes('shop_checkout')");
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void showsWhatIsKnownWhileNoManagerAnswers() throws IOException {
    open(
        () ->
            """
            {"status": {"status": "NOK", "summary": {"level": "problem", "text": "1 problem"},
               "problems": [{"subject": "managers", "problem": "no manager answers", "action": "see the runbook"}],
               "groups": [{"name": "web", "role": "worker", "min": 1, "max": 2, "desired": 1,
                 "instances": [{"instance": "i-1", "state": "InService"}]}]},
             "decisions": {"status": "NOK", "message": "no table"},
             "plan": {"status": "NOK", "message": "Unable to plan: no manager answers"}}
            """,
        "");

    assertThat(browser.text("#headline")).isEqualTo("1 problem");
    assertThat(browser.text("#groups")).contains("i-1").doesNotContain("no node");
    assertThat(browser.text("#journal")).contains("The journal does not answer: no table");
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void understandsTheAnswersOfTheApi() throws IOException {
    Map<String, @Nullable Object> saved = Json.parseObject(Files.readString(SNAPSHOT));
    TestWebhook webhook = TestWebhook.standard();
    webhook.swarm.showElements(
        elements ->
            List.of("nodes", "services", "tasks")
                .forEach(
                    name -> Json.listAt(saved, name).forEach(it -> elements.accept(name, it))));
    webhook.post("/v1/scale-nodes?scale=up&type=worker");
    Object status = Json.parse(webhook.send("GET", "/v1/status", "").body());
    Object decisions = Json.parse(webhook.send("GET", "/v1/decisions", "").body());
    Object plan = Json.parse(webhook.post("/v1/plan?snapshot=true").body());

    open(() -> Json.write(Json.object("status", status, "decisions", decisions, "plan", plan)), "");

    assertThat(browser.text("#headline")).isEqualTo(Json.textAt(status, "", "summary", "text"));
    assertThat(browser.text("#cluster")).isEqualTo("test");
    assertThat(browser.text("#waiting")).contains("shop_pinned").doesNotContain("ip-10-0-9-9");
    assertThat(browser.text("#problems")).contains("node.hostname==ip-10-0-9-9 matches");
    assertThat(browser.text("#groups")).contains("web", "managers", "ip-10-0-0-2");
    assertThat(browser.text("#doing")).contains("web");
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void showsTheTasksOfManagersThatWork() throws IOException {
    open(() -> BUSY.replace("\"Availability\":\"drain\"", "\"Availability\":\"active\""), "");

    assertThat(
            browser.evaluate("document.querySelectorAll('[aria-label=managers] .node u').length"))
        .isEqualTo(6);
    assertThat(browser.text("[aria-label=managers]")).contains("leader");
  }

  @Test
  void showsAPlainSnapshot() throws IOException {
    open(() -> Json.write(ClusterReports.read(SNAPSHOT)), "");

    assertThat(browser.text("#headline")).isEqualTo("1 problem");
    assertThat(browser.text("#problems")).contains("1 task of shop_pinned cannot run");
    assertThat(browser.text("#waiting")).contains("group workers grows from 3 to 4");
    assertThat(browser.text("#unneeded"))
        .containsPattern("ip-\\S+ will go. No others can be removed.");
    assertThat(browser.errors()).isEmpty();
  }

  /** {@code ./mvnw -pl cli test -Dtest=ConsolePageTest -Dconsole.pictures=true} */
  @Test
  @EnabledIfSystemProperty(named = "console.pictures", matches = "true")
  void drawsThePicturesOfTheDocumentation() throws IOException {
    open(() -> MEASURED, "#shop_checkout");
    // Desktops have a better font for system-ui than a machine without one.
    browser.evaluate("document.documentElement.style.fontFamily = 'Inter, system-ui'");

    Path docs = Path.of("../docs");
    Files.write(docs.resolve("console.png"), browser.picture(1280, 800, "light"));
    Files.write(docs.resolve("console-dark.png"), browser.picture(1280, 800, "dark"));
  }

  private void open(Supplier<String> state, String path) throws IOException {
    console = new ConsoleServer(0, () -> Json.parseObject(state.get()));
    browser.open(console.url() + "/" + path, ".node");
  }

  private static String read(String name) {
    try (InputStream file = ConsolePageTest.class.getResourceAsStream(name)) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      throw new AssertionError(unreadable);
    }
  }
}
