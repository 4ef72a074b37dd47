package dev.apiarist.cli.trial;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.ConfigurationFile;
import dev.apiarist.cli.access.FakeAws;
import dev.apiarist.cli.access.Terminal;
import dev.apiarist.json.Json;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.program.Polling;
import dev.apiarist.program.Wait;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrialRunTest {
  private static final String NAME = "trial-3fa9c1";
  private static final String YAML = Checks.configuration(NAME, false, List.of());
  private static final Duration LONG = Duration.ofMinutes(5);

  private final FakeAws aws = new FakeAws();
  private final ByteArrayOutputStream screen = new ByteArrayOutputStream();
  private final List<String> left = new ArrayList<>();
  private final List<String> events = new ArrayList<>();
  private Runnable creation = () -> {};
  private int brokenRemovals;

  @TempDir private Path folder;
  private TrialRun run;

  @BeforeEach
  void prepare() {
    aws.answer(
        "POST /",
        "{\"Parameters\": [{\"Name\": \"/apiarist/%s/alert-token\", \"Value\": \"t0ken\"}]}"
            .formatted(NAME));
    run = new TrialRun(new FakeSite(), folder, folder, new PrintStream(screen, true, UTF_8));
  }

  @AfterEach
  void close() {
    aws.close();
  }

  @Test
  void writesItsFileBeforeItCreatesAndTheEvidenceBeforeItRemoves() {
    assertThat(run(check("a", trial -> trial.deploy(text -> text + "b")))).isTrue();

    assertThat(events)
        .containsExactly("create after running", "update to " + YAML + "b", "remove with evidence");
    assertThat(Json.textAt(result(), "", "status")).isEqualTo("passed");
    assertThat(Json.textsAt(result(), "kept")).containsExactly("a key");
    assertThat(screen.toString(UTF_8))
        .contains("You chose 1 of " + Checks.all().size(), "Left out: nodes, docker, ");
    assertThat(Json.textsAt(result(), "leftOut")).contains("nodes");
  }

  @Test
  void skipsOnlyWhatNeedsAFailedCheck() {
    boolean passed =
        run(
            check("a", _ -> fail("")),
            check("b", _ -> {}).after("a"),
            check("c", _ -> {}).after("b"),
            check("d", _ -> {}));

    assertThat(passed).isFalse();
    assertThat(outcomes())
        .containsSubsequence("a failed", "b skipped", "c skipped", "d passed", "clean-up passed");
  }

  @Test
  void runsLanesSideBySideAndOtherChecksAlone() {
    CompletableFuture<Boolean> second = new CompletableFuture<>();

    run(
        check("a", _ -> assertThat(second.join()).isTrue()).lane("one"),
        check("b", _ -> {}).lane("one"),
        check("c", _ -> {}).lane("two"),
        check("d", _ -> second.complete(true)).lane("two"),
        check("e", _ -> {}));

    assertThat(outcomes()).containsSubsequence("c passed", "a passed", "b passed", "e passed");
  }

  @Test
  void removesAClusterThatCouldNotBeCreated() {
    creation = () -> fail("no quota");

    assertThat(run(check("a", _ -> {}))).isFalse();
    assertThat(outcomes())
        .containsExactly("deploy failed", "a skipped", "evidence passed", "clean-up passed");
    assertThat(screen.toString(UTF_8)).containsSubsequence("The trial has failed", "(no quota)");
  }

  @Test
  void interruptsACheckAndStillRemovesTheClusterWhenCtrlCEndsARemoval() {
    brokenRemovals = 1;
    Check endless =
        check(
            "a",
            _ -> {
              run.stop("interrupted");
              Polling.pause(LONG);
            });

    assertThat(run(endless, check("b", _ -> {}))).isFalse();
    assertThat(outcomes())
        .containsSubsequence("a failed", "b skipped", "evidence passed", "clean-up passed");
  }

  @Test
  void endsAStepAtItsLimit() {
    Runner runner = new Runner(_ -> {});

    assertThat(runner.step("a", "", Duration.ZERO, () -> Polling.pause(LONG))).isFalse();
    assertThat(runner.results().getFirst().reason()).isEqualTo("not finished after 0 s");
  }

  @Test
  void endsTheProgramsOfAnInterruptedStep() {
    Runner runner = new Runner(_ -> {});
    CompletableFuture<ProcessHandle> sleeper = new CompletableFuture<>();
    Consumer<String> stop =
        pid -> {
          sleeper.complete(ProcessHandle.of(Long.parseLong(pid)).orElseThrow());
          runner.stop("interrupted");
        };
    ProcessBuilder program = new ProcessBuilder("sh", "-c", "sleep 600 & echo $!; wait");

    runner.step("a", "", LONG, () -> assertThatThrownBy(() -> Programs.run(program, stop)));

    // A process that has ended may stay as a zombie, without a command.
    Wait.QUICK.until(() -> sleeper.join().info().command().isEmpty());
  }

  @Test
  void failsWhenAnythingIsLeft() {
    left.add("left: volume vol-1");

    assertThat(run(check("a", _ -> {}))).isFalse();
    assertThat(screen.toString(UTF_8))
        .contains("vol-1", "AWS_REGION=eu-west-1 ./apiarist trial --clean " + NAME);
  }

  @Test
  void keepsSecretsAndTheAccountOutOfItsFiles() throws IOException {
    String harmless = "0b0e8f4a-1111-2222-3333-123456789013 1766771000000";
    String text =
        """
        t0ken SWMTKN-1-hidden-hidden ASIAHIDDEN0123456789 ?X-Amz-Signature=hidden&a Bearer hidden
        -----BEGIN EC PRIVATE KEY-----
        hidden
        -----END EC PRIVATE KEY-----
        arn:aws:iam::987654321098:role/a iam%3A%3A987654321098%3Arole cdk-assets-987654321098-eu
        ssh -- trial-3fa9c1.eu-west-1.987654321098.apiarist
        """
            + harmless;

    run(check("a", trial -> trial.keep("node.txt", text)), check("b", _ -> fail(text)));

    try (FileSystem zip = FileSystems.newFileSystem(folder.resolve(NAME + ".zip"))) {
      Map<String, String> files = Evidence.read(zip.getPath("/"));
      assertThat(files).containsKeys("apiarist.yaml", "result.json", "trial.log", "missing.txt");
      assertThat(files.get("node.txt")).endsWith(harmless);
      assertThat(files + " " + result())
          .doesNotContainIgnoringCase("t0ken", "hidden", "987654321098");
    }
  }

  @Test
  void selectsChecksWithAllThatTheyNeed() {
    Consumer<Trial> none = _ -> {};
    List<Check> all =
        List.of(
            check("a", none),
            check("b", none).after("a"),
            check("c", none),
            check("d", none).after("b"));

    assertThat(Runner.select(all, List.of("d"), List.of()))
        .map(Check::name)
        .containsExactly("a", "b", "d");
    assertThat(Runner.select(all, List.of(), List.of("a"))).map(Check::name).containsExactly("c");
    assertThatThrownBy(() -> Runner.select(all, List.of("d"), List.of("a")))
        .hasMessageContaining("leaves no check");
    assertThatThrownBy(() -> Runner.select(all, List.of(), List.of("f")))
        .hasMessageContaining("no check f");
    assertThatThrownBy(() -> Runner.select(all, List.of("e"), List.of()))
        .hasMessageContaining("no check e");
    assertThat(all.getLast().line()).endsWith("(needs b)");
  }

  @Test
  void leavesTheUsersLocalCloudAlone() throws IOException {
    Checkout checkout = new Checkout(folder);
    checkout.createState();
    Site site = new LocalSite(NAME, TrialSize.WHOLE, checkout, new Programs());
    run = new TrialRun(site, folder, folder, new PrintStream(screen, true, UTF_8));

    assertThat(run(check("a", _ -> {}), check("b", _ -> {}).onlyOnAws("it has no b"))).isFalse();
    assertThat(screen.toString(UTF_8)).contains("needs a local cloud of its own", "it has no b");
    assertThat(outcomes()).contains("b only-on-aws");
    assertThat(Files.exists(checkout.temporary())).isTrue();
  }

  private boolean run(Check... checks) {
    Path file = folder.resolve("apiarist.yaml");
    Checkout.writePrivately(file, YAML);
    return run.run(ConfigurationFile.read(file), List.of(checks));
  }

  private static Check check(String name, Consumer<Trial> action) {
    return Check.of(name, "It works.", LONG, action);
  }

  private static void fail(String message) {
    throw new CommandException(message);
  }

  private Object result() {
    return Json.parseObject(Checkout.read(folder.resolve(NAME + ".json")));
  }

  private List<String> outcomes() {
    return Json.listAt(result(), "checks").stream()
        .map(it -> Json.textAt(it, "", "name") + " " + Json.textAt(it, "", "outcome"))
        .toList();
  }

  private final class FakeSite implements Site {
    @Override
    public Cluster cluster() {
      return Cluster.onAws(NAME, new AwsAccess(aws.shell()).clients());
    }

    @Override
    public String place() {
      return "eu-west-1";
    }

    @Override
    public void prepare(ConfigurationFile configuration) {}

    @Override
    public boolean exists() {
      return true;
    }

    @Override
    public void create(ConfigurationFile configuration, Instant expiry, Terminal terminal) {
      events.add("create after " + Json.textAt(result(), "", "status"));
      creation.run();
    }

    @Override
    public void update(Path configuration, Instant expiry, Terminal log) {
      events.add("update to " + Checkout.read(configuration));
    }

    @Override
    public Map<String, String> logs() {
      return Map.of();
    }

    @Override
    public Remains remove(Terminal terminal) {
      if (brokenRemovals-- > 0) {
        fail("docker was interrupted");
      }
      events.add("remove" + (Files.exists(folder.resolve(NAME + ".zip")) ? " with evidence" : ""));
      return new Remains(left, List.of("a key"));
    }
  }
}
