package dev.apiarist.cli.stack;

import static java.util.Objects.requireNonNull;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.stack.Engine.Answer;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.json.Json;
import dev.apiarist.local.engine.Command;
import dev.apiarist.local.engine.Polling;
import dev.apiarist.snapshot.SwarmReader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes services, and waits until they work. A deployment and a rollback both do this. */
final class Rollout {
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final int ATTEMPTS = 10;

  private final Engine engine;
  private final String stack;
  private final Terminal out;
  private final StackCommands.Waiting options;
  private final Instant deadline;

  /** Tasks have the times of the swarm, which may differ from this machine's. */
  private final Duration clockOffset;

  private final Map<String, Watched> watched = new TreeMap<>();
  private final Map<String, String> shown = new HashMap<>();

  private record Watched(Object template, Set<String> earlier, boolean isUpdate) {}

  Rollout(Engine engine, String stack, Terminal out, StackCommands.Waiting options) {
    this.engine = engine;
    this.stack = stack;
    this.out = out;
    this.options = options;
    this.deadline = Instant.now().plus(options.timeout);
    Instant there = Instant.parse(Json.textAt(engine.get("/info"), "", "SystemTime"));
    this.clockOffset = Duration.between(Instant.now(), there);
  }

  /** Creates or updates a service. It keeps the stored login, unless there is another. */
  void write(String name, Object wanted, String login) {
    for (int attempt = 1; ; attempt++) {
      Object live = awaitEndOfRun(name);
      Object spec = Specs.next(wanted, live);
      Set<String> earlier = live == null ? Set.of() : endedTasks(live);
      String path =
          live == null
              ? "/services/create"
              : "/services/%s/update?registryAuthFrom=spec&version=%d"
                  .formatted(Json.at(live, "ID"), Json.longAt(live, 0, "Version", "Index"));
      Answer answer = engine.post(path, login, spec);
      if (answer.status() < 300) {
        Json.textsAt(answer.json(), "Warnings").forEach(out::line);
        Object template = Json.objectAt(engine.get("/services/" + name), "Spec", "TaskTemplate");
        boolean isUpdate = live != null && !Specs.matches(wanted, live);
        watched.put(name, new Watched(template, earlier, isUpdate));
        return;
      } else if (!answer.body().contains("update out of sequence") || attempt == ATTEMPTS) {
        String error = Json.textAt(Json.parseOrNull(answer.body()), answer.body(), "message");
        throw new Failure(name + ": " + error.replaceFirst("^rpc error: .*? desc = ", ""), "");
      }
    }
  }

  /** Waits for a service that needs no write. */
  void watch(String name, Object live) {
    Object template = Json.objectAt(live, "Spec", "TaskTemplate");
    watched.put(name, new Watched(template, endedTasks(live), false));
  }

  private Set<String> endedTasks(Object live) {
    return engine.tasks(live).stream()
        .filter(it -> Json.textAt(it, "", "Status", "State").matches("complete|failed|rejected"))
        .map(it -> Json.textAt(it, "", "ID"))
        .collect(Collectors.toSet());
  }

  /** Returns the service, or null. Any update could stop a scheduled job, or run it again. */
  @Nullable Object awaitEndOfRun(String name) {
    while (true) {
      Object live = engine.named("services", stack).get(name);
      if (live == null || !hasRun(SwarmReader.readService(live))) {
        return live;
      }
      show(name, "waits for the end of its scheduled run");
      pause("the scheduled run of " + name + " has not ended");
    }
  }

  static boolean hasRun(Service service) {
    return service.isScheduled() && service.replicas().orElse(0) > 0;
  }

  Progress progress(Object live) {
    return progress(live, new Watched(live, endedTasks(live), false));
  }

  private Progress progress(Object live, Watched it) {
    Instant now = Instant.now().plus(clockOffset);
    return Progress.of(live, engine.tasks(live), it.earlier(), it.isUpdate(), options.watch, now);
  }

  /**
   * Returns when all services have passed at the same time.
   *
   * @throws Failure when one has failed
   * @throws CommandException after the timeout, or when someone else has changed a service
   */
  void await() {
    Launches launches = new Launches(engine);
    List<String> waiting = new ArrayList<>(watched.keySet());
    while (!waiting.isEmpty()) {
      pause(String.join(", ", waiting) + " did not finish, and Swarm continues the update");
      Map<String, Object> services;
      Map<String, Progress> all = new TreeMap<>();
      try {
        services = engine.named("services", stack);
        services.keySet().retainAll(watched.keySet());
        services.forEach(
            (name, it) -> all.put(name, progress(it, requireNonNull(watched.get(name)))));
      } catch (CommandException noAnswer) {
        show("docker", String.valueOf(noAnswer.getMessage()));
        continue;
      }
      waiting.clear();
      watched.forEach(
          (name, it) -> {
            Progress progress = all.get(name);
            if (progress != null && progress.state() == Progress.State.FAILED) {
              throw new Failure(name + ": " + progress.text(), progress.task());
            }
            Object template = Json.at(services, name, "Spec", "TaskTemplate");
            if (progress == null
                || !Specs.changes(it.template(), template).stream()
                    .allMatch(path -> path.startsWith("Placement."))) {
              throw new CommandException(
                  name + " was changed or removed meanwhile, so the command stops");
            }
            boolean lacksRoom = progress.text().contains(Task.NO_SUITABLE_NODE);
            show(name, progress.text() + (lacksRoom ? launches.describe() : ""));
            if (progress.state() == Progress.State.WAITING) {
              waiting.add(name);
            }
          });
    }
  }

  private void pause(String unfinished) {
    if (Instant.now().isAfter(deadline)) {
      throw new CommandException(
          "timed out: "
              + unfinished
              + ". Nothing is rolled back\n  "
              + String.join("\n  ", shown.values()));
    }
    Polling.pause(INTERVAL);
  }

  private void show(String name, String text) {
    String line = Excerpt.printable(name + ": " + text);
    if (!line.equals(shown.put(name, line)) && !options.isQuiet) {
      out.line(line);
    }
  }

  /** Swarm has refused a service, or its tasks fail. */
  static final class Failure extends CommandException {
    private static final long serialVersionUID = 1L;
    private final String task;

    Failure(String message, String task) {
      super(message);
      this.task = task;
    }

    /** Returns the last lines that the failed task has logged. */
    String log(Engine engine) {
      if (task.isEmpty()) {
        return "";
      }
      Command.Result log = engine.run("service", "logs", "--raw", "--tail=20", task);
      return (log.output() + "\n" + log.error()).strip();
    }
  }
}
