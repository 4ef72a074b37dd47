package dev.apiarist.cli.stack.model;

import dev.apiarist.cli.stack.TestStack;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.fake.Containers;
import dev.apiarist.cli.stack.fake.FakeEngine;
import dev.apiarist.cli.stack.fake.ServiceLine;
import dev.apiarist.json.Json;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plays a history on a new swarm, and has each command judged. */
final class World {
  /** A service outside the stack. */
  static final String NEIGHBOUR = "neighbour";

  static final int TAKEN_PORT = 9000;

  /** A killed command may block others for so many seconds. */
  private static final int LOCK_LIMIT = 120;

  /** After so many seconds, Swarm has started all that can run. */
  private static final int START = 45;

  private static final int TIMEOUT = 60;

  /** A new service gets three attempts, after one during which the others were starting. */
  private static final int ATTEMPTS = 4;

  /** Swarm needs at most so many seconds to replace a task. */
  private static final int RESTART = 2;

  final Verdicts verdicts = new Verdicts();
  private final TestStack stack = new TestStack();
  private final FakeEngine engine = stack.engine;
  private final Memory memory = new Memory(engine);
  private final OldFault planted;
  private final List<Object> log = new ArrayList<>();
  private Connection connection = new Connection(engine, Disturbance.NONE);

  World(OldFault planted) {
    this.planted = planted;
    engine.services.put(
        Json.object(
            "Name",
            NEIGHBOUR,
            "Mode",
            Map.of("Replicated", Map.of("Replicas", 0)),
            "EndpointSpec",
            Map.of("Ports", List.of(Map.of("Protocol", "tcp", "PublishedPort", TAKEN_PORT)))));
  }

  /** Stops at the first command that breaks a property. */
  World play(List<Action> history) {
    for (Action action : history) {
      if (verdicts.violations.isEmpty()) {
        log.add("> " + action);
        switch (action) {
          case Action.Command command -> judge(run(command));
          case Action.Inheritance(List<ServiceLine> file) -> inherit(file);
          case Action.Pause() -> pause();
          case Action.Incident incident -> new Incidents(stack, memory).cause(incident);
        }
      }
    }
    return this;
  }

  /** Returns each way in which the last command could have been disturbed. */
  List<Disturbance> possibleDisturbances() {
    return connection.possible;
  }

  String story() {
    return log.stream().map(Object::toString).collect(Collectors.joining("\n"));
  }

  private void inherit(List<ServiceLine> file) {
    stack.deployByHand(file.stream().map(ServiceLine::toString).toArray(String[]::new));
    stack.pass(START);
    memory.inherit(Seen.all(stack));
  }

  private void pause() {
    stack.pass(START);
    memory.noteWhatWorks(Seen.all(stack));
  }

  private Outcome run(Action.Command command) {
    Map<String, Spec> wanted = new TreeMap<>();
    command
        .file()
        .forEach(
            it -> wanted.put(it.name(), it.wanted(engine.registry.newest(it.image()), "").spec()));
    Map<String, Seen> before = Seen.all(stack);
    int earlier = engine.containers.events().size();
    TestStack.Result result = execute(command);
    Map<String, Seen> after = Seen.all(stack);
    Instant end = engine.time.instant();
    log.addAll(List.of(before, result.output().stripTrailing(), after));
    stack.pass(1);
    return new Outcome(
        command,
        wanted,
        result,
        end,
        before,
        after,
        engine.containers.events().stream().skip(earlier).toList(),
        connection.spoiled);
  }

  private TestStack.Result execute(Action.Command command) {
    connection = new Connection(engine, command.disturbance());
    stack.intercept(call -> planted.answer(call, connection));
    command.failing().forEach(engine.registry::fail);
    String[] arguments =
        Stream.concat(
                Stream.of("--watch=3", "--timeout=" + timeout(command)), planted.arguments(command))
            .toArray(String[]::new);
    TestStack.Result result =
        command.isDeployment() ? stack.deploy(arguments) : stack.rollBack(arguments);
    engine.registry.recover();
    return result;
  }

  /** The timeout has room for the attempts of a service that crashes after a slow start. */
  private static int timeout(Action.Command command) {
    return command.file().stream()
        .map(ServiceLine::words)
        .filter(it -> it.has("crashes"))
        .mapToInt(it -> ATTEMPTS * (RESTART + it.number("starts", 0) + it.number("crashes", 1)))
        .reduce(TIMEOUT, Math::max);
  }

  private void judge(Outcome run) {
    new DeploymentJudge(run, memory, verdicts)
        .judge(new KnownFaults(run, engine.swarm.nodes()).exist());
    new RollbackJudge(run, memory, verdicts).judge();
    new JobJudge(run, memory, verdicts).judge(this::elect);
    memory.note(run);
    if (run.wasDisturbed()) {
      stack.pass(LOCK_LIMIT);
    }
  }

  private List<Containers.Event> elect() {
    engine.electLeader();
    stack.pass(15);
    return engine.containers.events();
  }
}
