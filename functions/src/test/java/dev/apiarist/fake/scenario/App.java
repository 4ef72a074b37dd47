package dev.apiarist.fake.scenario;

import dev.apiarist.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The specification of a service in a scenario, in the JSON of the engine's API. By default it has
 * one replica, which runs until it is stopped, and restarts after a second. Times are seconds.
 */
public final class App {
  /**
   * The image, which has a shell and {@code sleep}. No engine can pull it, so each needs a copy.
   * Without a tag, {@code docker service scale} would add one.
   */
  public static final String IMAGE = "localhost:1/app:1";

  /** A folder on each node, in which each container leaves a file {@code SERVICE.TASK} of IDs. */
  public static final String STARTS = "/var/log/starts";

  /** A worker has a folder with this prefix and its name. */
  public static final String HOME = "/var/log/only-";

  private final Map<String, @Nullable Object> spec = Json.object();
  private Program program = new Program(3600, 0, 0, "");

  /**
   * What a container does.
   *
   * @param home the only node that has the folder which it mounts; empty if it runs on each
   */
  record Program(int runsFor, int status, int stopsIn, String home) {}

  App(String name) {
    set("Name", name).replicas(1).restartDelay(1);
    set("TaskTemplate.ContainerSpec.Image", IMAGE);
    set("TaskTemplate.ContainerSpec.Env", List.of("TASK={{.Service.ID}}.{{.Task.ID}}"));
    set("TaskTemplate.ContainerSpec.StopGracePeriod", nanos(2));
    set("UpdateConfig.Parallelism", 1).set("UpdateConfig.Monitor", nanos(1));
    run(program);
  }

  public String name() {
    return Json.textAt(spec, "", "Name");
  }

  /** Returns a copy of the specification. */
  public Map<String, @Nullable Object> spec() {
    return Json.parseObject(Json.write(spec));
  }

  Program program() {
    return program;
  }

  /** Sets a field, whose path is separated by dots. */
  App set(String path, Object value) {
    Map<String, @Nullable Object> object = spec;
    String[] keys = path.split("\\.", -1);
    for (int i = 0; i < keys.length - 1; i++) {
      object.putIfAbsent(keys[i], Json.object());
      object = Json.objectAt(object, keys[i]);
    }
    object.put(keys[keys.length - 1], value);
    return this;
  }

  App replicas(int count) {
    return set("Mode", Map.of("Replicated", Map.of("Replicas", count)));
  }

  App global() {
    return set("Mode", Map.of("Global", Map.of()));
  }

  /** Swarm refuses a job that has settings for updates. */
  App job(String mode) {
    spec.remove("UpdateConfig");
    return set("Mode", Map.of(mode, Map.of())).restartsOn("none");
  }

  App publishes(int port) {
    return set(
        "EndpointSpec.Ports",
        List.of(Map.of("Protocol", "tcp", "TargetPort", 80, "PublishedPort", port)));
  }

  /** Changes the service, but not its tasks. */
  App relabelled() {
    return set("Labels.note", Json.textAt(spec, "", "Labels", "note") + "x");
  }

  /** Changes its tasks, as a new image would. */
  App released() {
    return set("TaskTemplate.ForceUpdate", Json.longAt(spec, 0, "TaskTemplate", "ForceUpdate") + 1);
  }

  App constraint(String expression) {
    return set("TaskTemplate.Placement.Constraints", List.of(expression));
  }

  App on(String worker) {
    return constraint("engine.labels.name==" + worker);
  }

  App reserves(long memoryBytes) {
    return set("TaskTemplate.Resources.Reservations.MemoryBytes", memoryBytes);
  }

  App restartDelay(int seconds) {
    return set("TaskTemplate.RestartPolicy.Delay", nanos(seconds));
  }

  App restartsOn(String condition) {
    return set("TaskTemplate.RestartPolicy.Condition", condition);
  }

  App attempts(int most, int window) {
    return set("TaskTemplate.RestartPolicy.MaxAttempts", most)
        .set("TaskTemplate.RestartPolicy.Window", nanos(window));
  }

  /** Without a delay, chance decides whether an update begins another slot after a failure. */
  App updates(int parallelism, int delay) {
    return set("UpdateConfig.Parallelism", parallelism).set("UpdateConfig.Delay", nanos(delay));
  }

  App rollsBack(int parallelism, int delay) {
    return set("RollbackConfig.Parallelism", parallelism).set("RollbackConfig.Delay", nanos(delay));
  }

  App startsFirst() {
    return set("UpdateConfig.Order", "start-first");
  }

  App exits(int after, int status) {
    return run(new Program(after, status, program.stopsIn, program.home));
  }

  /** Lets it finish a job when it is asked to stop, within a long grace period. */
  App stopsIn(int seconds) {
    return set("TaskTemplate.ContainerSpec.StopGracePeriod", nanos(90))
        .run(new Program(program.runsFor, program.status, seconds, program.home));
  }

  /** Lets it use its whole grace period, and add a byte to its file for each {@code SIGTERM}. */
  App countsSignals() {
    String script =
        "trap 'echo >>/starts/$TASK' TERM; : >/starts/$TASK; while :; do sleep 3600 & wait; done";
    return stopsIn(90).set("TaskTemplate.ContainerSpec.Command", List.of("sh", "-c", script));
  }

  /** Makes the other nodes reject it. The scheduler does not know that. */
  App worksOnlyOn(String worker) {
    return run(new Program(program.runsFor, program.status, program.stopsIn, worker));
  }

  App broken() {
    return worksOnlyOn("none");
  }

  private App run(Program next) {
    program = next;
    String script =
        "trap 'trap : TERM; sleep %d; exit' TERM; : >/starts/$TASK; sleep %d & wait; exit %d"
            .formatted(next.stopsIn, next.runsFor, next.status);
    Map<String, String> starts = bind(STARTS, "/starts");
    return set("TaskTemplate.ContainerSpec.Command", List.of("sh", "-c", script))
        .set(
            "TaskTemplate.ContainerSpec.Mounts",
            next.home.isEmpty()
                ? List.of(starts)
                : List.of(starts, bind(HOME + next.home, "/home")));
  }

  private static Map<String, String> bind(String source, String target) {
    return Map.of("Type", "bind", "Source", source, "Target", target);
  }

  private static long nanos(int seconds) {
    return Duration.ofSeconds(seconds).toNanos();
  }
}
