package dev.apiarist.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.TestStack;
import dev.apiarist.cli.stack.engine.Engine;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.engine.TaskLog;
import dev.apiarist.cli.stack.fake.FakeEngine;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.load.Sleep;
import dev.apiarist.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One-off commands on the fake Swarm. Their words are those of {@code Containers}. */
class RunTest {
  private final TestStack stack = new TestStack();
  private final FakeEngine engine = stack.engine;
  private final List<String> messages = new ArrayList<>();
  private final Ports ports = new Ports();
  private Predicate<String> losesRequest = _ -> false;
  private Predicate<String> losesAnswer = _ -> false;
  private Optional<String> logError = Optional.empty();
  private String login = "";
  private Optional<TemporaryService> service = Optional.empty();

  @BeforeEach
  void deploy() {
    stack.deployByHand("web:1 port=80 health replicas=0");
  }

  @ParameterizedTest
  @CsvSource({"completes=0,0", "completes=20,0", "crashes=20,1"})
  void returnsTheExitStatusAndRemovesItsService(String program, int status) {
    assertThat(run(program)).isEqualTo(status);
    assertRanOnce();
  }

  @ParameterizedTest
  @ValueSource(strings = {"web", "shop_web.1", "../nodes", ""})
  void needsTheNameOfAService(String name) {
    assertThatThrownBy(() -> ServiceCopy.of(swarm(), name))
        .hasMessageContaining("no service is called");
  }

  @Test
  void runsWhereTheServiceHasTheFilesOfItsBindMount() {
    stack.deployByHand("files:1 folder=/srv/files");
    stack.pass(30);
    LiveService live = swarm().findWithTasks("shop_files").orElseThrow();

    Spec copy =
        ServiceCopy.of(swarm(), "shop_files").running(List.of(), List.of("ls"), swarm().now());

    assertThat(copy.service().constraints())
        .contains("node.id==" + live.tasks().getFirst().node().orElseThrow());
  }

  @Test
  void copiesASleepingServiceWithoutItsLabelsAndLetsItSleep() {
    stack.deployByHand("web:1 replicas=0 label=apiarist.port=80 label=apiarist.sleepAfter=5m");
    Spec web = stack.spec("web").edit(it -> Json.objectAt(it, "Labels").put(Sleep.LABEL, "2 a"));
    engine.services.put(web.json());
    List<String> labels = new ArrayList<>();
    engine.time.after(10, () -> labels.addAll(engine.swarm.service(name()).labels().keySet()));

    assertThat(run("completes=20")).isZero();

    assertRanOnce();
    assertThat(labels).containsExactly("apiarist.runUntil");
    assertThat(Sleep.of(stack.spec("web").service())).isPresent();
  }

  @Test
  void outlastsALostConnectionAndANewLeader() {
    engine.time.after(10, () -> losesRequest = _ -> true);
    engine.time.after(60, engine::electLeader);
    engine.time.after(300, () -> losesRequest = _ -> false);

    assertThat(run("crashes=20")).isOne();
    assertRanOnce();
  }

  @Test
  void outlastsADeploymentThatPrunes() {
    engine.time.after(10, () -> assertThat(stack.deploy("api:1", "--prune").status()).isZero());

    assertThat(run("completes=100")).isZero();
    assertThat(stack.services()).containsExactly("api");
  }

  @Test
  void leavesTheCommandRunningIfTheManagerStaysUnreachable() {
    engine.time.after(10, () -> losesRequest = _ -> true);
    engine.time.after(620, () -> losesRequest = _ -> false);

    assertThatThrownBy(() -> run("serves")).hasMessageContaining("the result is unknown");
    assertKept();
  }

  @ParameterizedTest
  @ValueSource(strings = {"POST", "DELETE"})
  void survivesTheLostAnswerToAWrite(String method) {
    losesAnswer = method::equals;

    assertThat(run("completes")).isZero();
    assertRanOnce();
  }

  @Test
  void warnsOfACreationThatMayStillArrive() {
    losesRequest = "POST"::equals;

    assertThatThrownBy(() -> run("completes")).hasMessageContaining("has not created it");
    assertThat(messages.getLast()).contains("may still exist");
  }

  @Test
  void returnsTheStatusDespiteAFailedRemoval() {
    losesRequest = "DELETE"::equals;

    assertThat(run("completes")).isZero();
    assertKept();
  }

  @Test
  void keepsALogThatItCouldNotRead() {
    logError = Optional.of("no answer");

    assertThat(run("crashes")).isOne();
    assertThat(messages).anyMatch(it -> it.contains("may be incomplete: no answer"));
    assertKept();
  }

  @Test
  void stopsTheCommandAtItsTimeLimit() {
    assertThatThrownBy(() -> run("serves")).hasMessageContaining("--timeout");
    assertRanOnce();
  }

  @Test
  void saysOnceWhyItsTaskWaits() {
    setNodes(Node.Availability.PAUSE);
    engine.time.after(60, () -> setNodes(Node.Availability.ACTIVE));

    assertThat(run("completes")).isZero();
    assertThat(messages).singleElement().asString().contains("no suitable node");
  }

  @ParameterizedTest
  @ValueSource(strings = {"drain", "down", "remove", "scale", "update"})
  void hasNoResultIfItsTaskIsStopped(String cause) {
    engine.time.after(10, () -> stopTask(cause));

    assertThatThrownBy(() -> run("completes=60")).hasMessageContaining("The result is unknown");
    assertThat(stack.services()).containsExactly("web");
  }

  private void stopTask(String cause) {
    String name = name().replace("shop_", "");
    ServiceId id = stack.id(name);
    switch (cause) {
      case "drain" -> setNodes(Node.Availability.DRAIN);
      case "down" ->
          engine.swarm.state(
              engine.swarm.tasksOf(id).getFirst().node().orElseThrow(), Node.State.DOWN);
      case "remove" -> engine.swarm.removeService(id);
      case "scale" -> {
        stack.scaleByHand(name, 0);
        engine.swarm.orchestrate();
        engine.swarm.completeStoppingTasks(id);
      }
      default -> stack.restartByHand(name);
    }
  }

  @Test
  void needsTheCallersLoginForAPrivateImage() {
    engine.registry.requireLogin("fresh");
    assertThatThrownBy(() -> run("completes")).hasMessageContaining("--with-registry-auth");

    login = "fresh";
    assertThat(run("completes")).isZero();
    assertRanOnce();
  }

  @Test
  void createsNothingAfterAnInterruption() {
    Run run = prepare("completes");
    service.orElseThrow().remove();

    assertThatThrownBy(() -> run.withLog(ports)).hasMessageContaining("interrupted");
    assertThat(stack.services()).containsExactly("web");
  }

  @Test
  void returnsTheStatusOfASession() {
    assertThat(prepare("sleeps").withSession(task -> task.isRunning() ? 7 : 0)).isEqualTo(7);
    assertRanOnce();
  }

  @ParameterizedTest
  @ValueSource(strings = {"completes=0", "crashes=0"})
  void opensNoSessionInAnEndedTask(String program) {
    assertThatThrownBy(() -> prepare(program).withSession(_ -> 0)).hasMessageContaining("sleep");
    assertRanOnce();
  }

  @Test
  void namesTheTimeLimitThatBreaksASession() {
    ToIntFunction<Task> session =
        _ -> {
          engine.time.pause(Duration.ofMinutes(16));
          throw new CommandException("the output is cut");
        };

    assertThatThrownBy(() -> prepare("sleeps").withSession(session))
        .hasMessageContaining("--timeout");
  }

  private int run(String program) {
    return prepare(program).withLog(ports);
  }

  private Run prepare(String program) {
    Swarm swarm = swarm();
    Spec spec =
        ServiceCopy.of(swarm, "shop_web")
            .running(List.of(), List.of(program), swarm.now().plus(Duration.ofMinutes(15)));
    service = Optional.of(new TemporaryService(swarm, engine.time, spec, messages::add));
    return new Run(service.orElseThrow(), login, engine.time, messages::add);
  }

  private Swarm swarm() {
    return Swarm.connect(ports, "", engine.time);
  }

  private String name() {
    return service.orElseThrow().name();
  }

  private void setNodes(Node.Availability availability) {
    engine
        .swarm
        .nodes()
        .forEach(it -> engine.swarm.changeNode(it.id(), NodeChange.availability(availability)));
  }

  private void assertRanOnce() {
    assertThat(stack.started()).hasSize(1);
    assertThat(stack.services()).containsExactly("web");
  }

  private void assertKept() {
    assertThat(engine.services.find(name())).isPresent();
    assertThat(messages.getLast()).contains("docker service rm " + name());
  }

  /** A connection that can lose the requests or answers of an HTTP method, and the log. */
  private final class Ports implements Engine, TaskLog {
    @Override
    public Answer send(String method, String path, String header, byte[] body) {
      if (!losesRequest.test(method)) {
        Answer answer = engine.send(method, path, header, body);
        if (!losesAnswer.test(method)) {
          return answer;
        }
      }
      throw new CommandException("the connection is lost");
    }

    @Override
    public String log(String task) {
      return engine.log(task);
    }

    @Override
    public void follow(String task) {}

    @Override
    public Optional<String> finish(String task) {
      assertThat(engine.services.find(name())).as("the service with the log").isPresent();
      return logError;
    }
  }
}
