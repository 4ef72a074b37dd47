package dev.apiarist.cli.exec;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.json.Json;
import dev.apiarist.program.Command;
import dev.apiarist.program.ShellWord;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** {@code ./apiarist exec} with Docker's client, {@code ssh} and {@code sshd}, but no engine. */
@Tag("slow")
class ExecCommandTest {
  private static final String MANAGER = "i-0000000a";
  private static final String WORKER = "i-0000000b";
  private static final String BOUND = "'apiarist.instance':'" + WORKER + "'";
  private static final String SERVICE =
      "{'ID':'db1','Spec':{'Name':'web','Mode':{'Replicated':{'Replicas':2}}}}";

  @TempDir private Path home;
  @AutoClose private EchoEngine manager;
  @AutoClose private EchoEngine worker;
  private Laptop laptop;

  @BeforeEach
  void startATaskOnAWorker() throws IOException {
    laptop = new Laptop(home);
    manager = new EchoEngine("m");
    worker = new EchoEngine("w");
    manager.on("/services/web", SERVICE);
    labelWorker(BOUND);
    tasks(task(1, 1, "w", "running"));
    worker.start("c1");
  }

  /** Before the folder with the sockets is deleted. */
  @AfterEach
  void disconnect() {
    laptop.close();
  }

  private void labelWorker(String labels) {
    manager.on(
        "/nodes",
        List.of(node("m", "ready", ""), node("w", "ready", labels), node("lost", "down", ""))
            .toString());
  }

  /** Each engine claims the worker's instance. */
  private static String node(String id, String state, String labels) {
    return """
        {'ID':'%1$s','Spec':{'Role':'worker','Availability':'active','Labels':{%3$s}},
         'Status':{'State':'%2$s','Addr':'127.0.0.1'},
         'Description':{'Hostname':'host-%1$s','Engine':{'Labels':{%4$s}}}}
        """
        .formatted(id, state, labels, BOUND);
  }

  private static String task(int number, int slot, String node, String desired) {
    return """
        {'ID':'t%1$d','ServiceID':'db1','Slot':%2$d,'NodeID':'%3$s','DesiredState':'%4$s',
         'CreatedAt':'2026-01-01T00:00:0%1$dZ',
         'Status':{'State':'running','ContainerStatus':{'ContainerID':'c%1$d'}}}
        """
        .formatted(number, slot, node, desired);
  }

  private void tasks(String... tasks) {
    manager.on("/tasks", List.of(tasks).toString());
  }

  private void assertRuns(String script) {
    Command.Result result = laptop.run(script);
    assertThat(result.status()).as(result.toString()).isEqualTo(3);
  }

  private void assertRefused(String script, String... message) {
    Command.Result result = laptop.run(script);
    assertThat(result.error()).contains(message);
    assertThat(result.status()).isEqualTo(125);
    assertThat(result.output()).isEmpty();
    assertThat(worker.commands).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "web ls -t, put -- between",
    "web git log -- file, put -- between",
    "-- web ls, put -- between",
    "web --, COMMAND",
    "web -- cat \uFFFD, not UTF-8",
    "--node-host=one web -- ls, --node-host needs {address} or {name}"
  })
  void refusesWrongArguments(String line, String message) {
    StringWriter errors = new StringWriter();
    CommandLine exec = new CommandLine(new ExecCommand()).setErr(new PrintWriter(errors));

    assertThat(exec.execute(("--context=no-such-context " + line).split(" ", -1))).isEqualTo(2);
    assertThat(errors.toString().lines().findFirst().orElseThrow()).contains(message);
  }

  @Nested
  class TheTask {
    private String find(String name) {
      return RunningTask.find(Swarm.connect(manager, "", InstantSource.system()), name).container();
    }

    @Test
    void isTheNewestOfTheFirstSlotThatWillKeepRunning() {
      tasks(
          task(1, 10, "w", "running"),
          task(2, 1, "lost", "running"),
          task(3, 2, "w", "shutdown"),
          task(4, 3, "w", "running"),
          task(5, 3, "w", "running"));

      assertThat(find("web")).isEqualTo("c5");
      assertThat(find("web.10")).isEqualTo("c1");
      assertThatThrownBy(() -> find("web.1"))
          .hasMessage("web.1 is not running\n  -> choose from web.3, web.10");
    }

    @Test
    void ofAGlobalJobIsNamedByItsNode() {
      tasks(task(1, 0, "w", "complete"), task(2, 0, "m", "complete"));

      assertThat(find("web.w")).isEqualTo("c1");
    }

    @Test
    void belongsToAServiceWithExactlyThatName() {
      manager.on("/services/db", SERVICE);

      for (String name : List.of("db", "other", "web?", "")) {
        assertThatThrownBy(() -> find(name)).hasMessageStartingWith("no service is called " + name);
      }
    }

    @Test
    void mayBeMissing() {
      tasks();

      assertThatThrownBy(() -> find("web"))
          .hasMessageContainingAll("web has no running task", "./apiarist run -i web");
    }

    @Test
    void ofASleepingServiceNeedsAWake() {
      manager.on(
          "/services/web",
          "{'ID':'db1','Spec':{'Name':'web','Labels':{'dev.apiarist.asleep':'2 a'},'Mode':{'Replicated':{'Replicas':0}}}}");
      tasks();

      assertThatThrownBy(() -> find("web"))
          .hasMessageContainingAll(
              "web is asleep", "docker service scale web=2", "./apiarist run -i web");
    }
  }

  @Nested
  class OnAws {
    private static final String EXEC = "apiarist exec web -- cat";

    @BeforeEach
    void connect() throws IOException {
      laptop.addInstance(MANAGER, "docker --host=" + manager.host());
      laptop.addInstance(WORKER, "docker --host=" + worker.host());
      laptop.connect(MANAGER);
    }

    @Test
    void passesArgumentsBytesAndTheStatusInOneSession() throws IOException {
      List<String> words =
          List.of(
              "-t",
              "--help",
              "--",
              "@managers",
              "@@a",
              "",
              "\"a b\"",
              "it's",
              "${HOME}",
              "*",
              "a\nb\\",
              "é✔",
              "_NULL_",
              "status",
              "--context=x",
              "%h");
      String quoted = words.stream().map(ShellWord::quote).collect(joining(" "));
      Files.writeString(home.resolve("line"), "apiarist exec -it web -- " + quoted);

      assertRuns("head -c 1000000 /dev/urandom >in; sh line <in >out");

      assertThat(Json.textsAt(worker.commands.getLast(), "Cmd")).isEqualTo(words);
      assertThat(home.resolve("out")).hasSameBinaryContentAs(home.resolve("in"));
      assertThat(home.resolve(WORKER + "/sessions")).hasContent("session");
    }

    @Test
    void worksWithTheFilesOfVersion04() throws IOException {
      Files.copy(
          Path.of("src/test/resources/dev/apiarist/cli/exec/connect-0.4"), home.resolve("old"));
      String before = laptop.output("sh old shop && cat .ssh/apiarist/config");

      assertRuns(EXEC);
      laptop.close();
      assertRuns(EXEC);

      assertThat(home.resolve(".ssh/apiarist/config"))
          .content()
          .startsWith(before)
          .containsOnlyOnce("Host i-*.")
          .doesNotContain("%h");
    }

    @Test
    void failsIfTheConnectionBreaksInTheMiddleOfTheOutput() {
      worker.on("/exec/e/json", "{'Running':true}");
      String cut = "for it in shared-*; do ssh -S ./$it -O exit any; done";

      Command.Result result =
          laptop.run(
              "mkfifo in out; { echo part; head -n 1 <&3 >&2; %s; cat <&3; } >in 3<out & %s <in >out"
                  .formatted(cut, EXEC));

      assertThat(result.error()).contains("part\n", "has not arrived");
      assertThat(result.status()).as(result.error()).isEqualTo(125);
    }

    @ParameterizedTest
    @CsvSource({
      "send-ssh-public-key, (AccessDeniedException), the IAM policy apiarist-shop-exec",
      "send-ssh-public-key, (ExpiredToken), ./apiarist connect shop",
      "start-session, (TargetNotConnected), add --node-host",
      "old, Permission denied, ./apiarist upgrade shop"
    })
    void namesTheNextStep(String file, String error, String step) throws IOException {
      Files.writeString(home.resolve(WORKER).resolve(file), error + "\n");

      assertRefused(EXEC, "cannot reach the node host-w", error, step);
    }

    @Test
    void namesThePolicyForTheManagers() throws IOException {
      Files.writeString(home.resolve(MANAGER + "/start-session"), "(AccessDeniedException)");

      assertRefused(EXEC, "apiarist-shop-deploy", "./apiarist connect shop");
    }

    @Test
    void needsAPatternForANodeThatOnlyClaimsAnInstance() {
      labelWorker("");

      assertRefused(EXEC, "the task runs on host-w", "add --node-host");
      assertRefused(through(manager), "does not run on host-w", "check --node-host");
      assertRuns(through(worker));
      assertThat(home.resolve(WORKER + "/sessions")).doesNotExist();
    }

    private static String through(EchoEngine engine) {
      return "apiarist exec --node-host '%s' web -- cat"
          .formatted(engine.host().replace("127.0.0.1", "{address}"));
    }
  }

  @ParameterizedTest
  @CsvSource({"web -- sh, true", "-T web -- sh, false", "-it web -- sh >dump, false"})
  void hasATerminalOnlyIfInputAndOutputAreOne(String line, boolean expected) {
    tasks(task(2, 1, "m", "running"));
    manager.start("c2");

    assertRuns(
        "DOCKER_HOST=%s script -qec 'apiarist exec %s' /dev/null".formatted(manager.host(), line));

    assertThat(manager.hasTerminal()).isEqualTo(expected);
  }

  @Test
  void usesNoShellThatWouldHideAVariable() {
    tasks(task(2, 1, "m", "running"));
    manager.start("c2");
    manager.on("/containers/c2/json", "{'State':{'Running':true},'Config':{'Env':['a.b=c']}}");
    manager.on("/exec/e/json", "{'ExitCode':0}");

    laptop.output("DOCKER_HOST=" + manager.host() + " apiarist exec web -- env");

    assertThat(Json.textsAt(manager.commands.getLast(), "Cmd")).containsExactly("env");
  }

  @Test
  void entersAnInstanceOfTheLocalCloudThroughThisMachinesEngine() throws IOException {
    laptop.program(
        "bin/docker",
        """
        case "${DOCKER_HOST:-this machine}: $*" in
          'this machine: --context=default ps '*=%1$s) echo box ;;
          'this machine: --context=default exec -i box docker '*) shift 5; exec '%2$s' --host=%3$s "$@" ;;
          tcp:*) exec '%2$s' "$@" ;;
        esac
        """
            .formatted(WORKER, laptop.output("command -v docker"), worker.host()));

    assertRuns("echo text | DOCKER_HOST=" + manager.host() + " apiarist exec web -- cat >out");

    assertThat(home.resolve("out")).hasContent("text");
  }
}
