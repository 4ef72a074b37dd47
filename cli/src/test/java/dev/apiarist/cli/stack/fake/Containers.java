package dev.apiarist.cli.stack.fake;

import dev.apiarist.cli.stack.engine.Image;
import dev.apiarist.cli.stack.engine.Time;
import dev.apiarist.cluster.Task;
import dev.apiarist.fake.Agent;
import dev.apiarist.fake.FakeServiceApi;
import dev.apiarist.fake.FakeSwarm;
import dev.apiarist.json.Json;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Pulls images and runs programs. A program runs until it is stopped, unless it has these words:
 *
 * <ul>
 *   <li>{@code completes=N} or {@code crashes=N}: it exits after N seconds; by default after one
 *   <li>{@code starts=N}: it serves, and passes a health check, only after N seconds
 *   <li>{@code unhealthy}: it fails its health check, and then stops with status 0
 *   <li>{@code needs=db}: it exits after a second, unless that service serves
 * </ul>
 */
public final class Containers implements Agent {
  private static final Optional<Report> CRASH =
      Report.of(Task.State.FAILED, "task: non-zero exit (1)");

  /** From Docker 29 with containerd's image store. */
  private static final Optional<Report> CANCELLED =
      Report.of(Task.State.REJECTED, "failed to read config content: Canceled: context canceled");

  private final FakeSwarm swarm;
  private final FakeServiceApi api;
  private final FakeRegistry registry;
  private final Time time;
  private final Set<String> pulled = new HashSet<>();
  private final List<Event> events = new ArrayList<>();

  private final Set<Object> cancelledSlots = new HashSet<>();
  private int slotsToCancel;

  /** Since Docker 29.7, a task has the error of its pull instead. */
  public String pullError = "No such image";

  /** The exit statuses of the next one-off commands, in place of what their words say. */
  public final Deque<Integer> oneOffExits = new ArrayDeque<>();

  /** The next starts of these programs fail, such as {@code web:1}, one for each entry. */
  public final List<String> failingStarts = new ArrayList<>();

  /** What a task runs. The name of its service lacks that of the stack. */
  public record Program(String service, Image image, Words words, boolean hasHealthCheck) {
    public static Program of(Map<String, @Nullable Object> spec) {
      Object container = Json.objectAt(spec, "TaskTemplate", "ContainerSpec");
      return new Program(
          Json.textAt(spec, "", "Name").replace(ServiceLine.PREFIX, ""),
          new Image(Json.textAt(container, "", "Image")),
          new Words(Json.textsAt(container, "Args")),
          Json.textsAt(container, "Healthcheck", "Test").contains("CMD"));
    }

    /** Returns its service and its tag, such as {@code web:2}. */
    @Override
    public String toString() {
      return service + image.name().substring(image.repository().length());
    }
  }

  /**
   * A task has reached a state.
   *
   * @param task as it was before
   */
  public record Event(Instant time, Task task, Program program, Task.State state) {
    public boolean isStart() {
      return state == Task.State.STARTING;
    }

    /** Whether Swarm has stopped a program. */
    public boolean isStop() {
      return state == Task.State.SHUTDOWN && task.state().compareTo(Task.State.STARTING) >= 0;
    }
  }

  Containers(FakeSwarm swarm, FakeServiceApi api, FakeRegistry registry, Time time) {
    this.swarm = swarm;
    this.api = api;
    this.registry = registry;
    this.time = time;
  }

  public List<Event> events() {
    return List.copyOf(events);
  }

  public Program program(Task task) {
    return Program.of(api.origin(task).spec());
  }

  /** Removes all images from the nodes. */
  public void forgetImages() {
    pulled.clear();
  }

  /** Removes an image, such as {@code web:1}, from the nodes. */
  public void forgetImage(String name) {
    pulled.removeIf(it -> it.contains(" " + name + "@"));
  }

  /** Rejects the next task in so many slots, as if Swarm had cancelled its preparation. */
  public void cancelOneTaskIn(int slots) {
    slotsToCancel = slots;
  }

  private boolean isCancelled(Task task) {
    return cancelledSlots.size() < slotsToCancel && cancelledSlots.add(task.slot());
  }

  @Override
  public Optional<Report> advance(Task task, long seconds) {
    Program program = program(task);
    Optional<Report> report =
        task.isActive() ? next(task, program, seconds) : Report.of(Task.State.SHUTDOWN);
    report.ifPresent(it -> events.add(new Event(time.instant(), task, program, it.state())));
    return report;
  }

  private Optional<Report> next(Task task, Program program, long seconds) {
    if (task.isRunning() && program.service().contains("-run-") && !oneOffExits.isEmpty()) {
      int status = oneOffExits.remove();
      return status == 0
          ? Report.of(Task.State.COMPLETE)
          : Report.of(Task.State.FAILED, "task: non-zero exit (" + status + ")");
    }
    if (task.state() == Task.State.STARTING && failingStarts.remove(program.toString())) {
      return CRASH;
    }
    return switch (task.state()) {
      case ASSIGNED -> isCancelled(task) ? CANCELLED : pull(task, program.image());
      case READY ->
          Report.of(Task.State.STARTING).filter(_ -> task.desiredState() != Task.State.READY);
      case STARTING ->
          program.hasHealthCheck()
              ? check(program.words(), seconds)
              : Report.of(Task.State.RUNNING);
      default ->
          !program.hasHealthCheck() && lacksService(program.words(), seconds)
              ? CRASH
              : exit(program.words(), seconds);
    };
  }

  private Optional<Report> pull(Task task, Image image) {
    String copy = task.node().orElseThrow() + " " + image.reference();
    if (registry.error(image, api.origin(task).login()).isEmpty()) {
      pulled.add(copy);
    }
    return pulled.contains(copy)
        ? Report.of(Task.State.READY)
        : Report.of(Task.State.REJECTED, pullError + ": " + image.reference());
  }

  private Optional<Report> check(Words words, long seconds) {
    return lacksService(words, seconds)
        ? CRASH
        : Report.of(words.has("unhealthy") ? Task.State.COMPLETE : Task.State.RUNNING)
            .filter(_ -> seconds >= words.number("starts", 1));
  }

  private static Optional<Report> exit(Words words, long seconds) {
    return words.has("crashes")
        ? CRASH.filter(_ -> seconds >= words.number("crashes", 1))
        : Report.of(Task.State.COMPLETE)
            .filter(_ -> words.has("completes") && seconds >= words.number("completes", 1));
  }

  private boolean lacksService(Words words, long seconds) {
    return seconds == 1
        && !words.list("needs").stream()
            .allMatch(name -> swarm.containers().stream().anyMatch(it -> serves(it, name)));
  }

  private boolean serves(Task task, String service) {
    Program program = program(task);
    int start = program.hasHealthCheck() ? 0 : program.words().number("starts", 0);
    return List.of(program.service(), program.toString()).contains(service)
        && !task.changed().plusSeconds(start).isAfter(time.instant());
  }
}
