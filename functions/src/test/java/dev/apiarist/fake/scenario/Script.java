package dev.apiarist.fake.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.port.SwarmClient;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/** The steps that scenarios share. Each public method of a subclass is a scenario. */
abstract class Script {
  private static final Duration POLL = Duration.ofMillis(250);
  private static final AtomicInteger APPS = new AtomicInteger();

  final Stage stage;
  final SwarmClient swarm;

  Script(Stage stage) {
    this.stage = stage;
    this.swarm = stage.client();
  }

  static App app() {
    return new App("app-" + APPS.incrementAndGet());
  }

  /** Deploys a service and waits for so many running tasks. */
  ServiceId start(App app, int tasks) {
    ServiceId id = stage.deploy(app);
    awaitRunning(id, tasks);
    return id;
  }

  Service service(ServiceId id) {
    return swarm.service(id.value());
  }

  Node node(String name) {
    return swarm.nodes().stream()
        .filter(node -> name.equals(node.engineLabels().get("name")))
        .findFirst()
        .orElseThrow();
  }

  List<Task> tasks(ServiceId id, Predicate<Task> which) {
    return swarm.tasksOf(id).stream().filter(which).toList();
  }

  List<String> ids(ServiceId id, Predicate<Task> which) {
    return tasks(id, which).stream().map(Task::id).sorted().toList();
  }

  List<String> listed(ServiceId id) {
    return ids(id, _ -> true);
  }

  List<String> running(ServiceId id) {
    return ids(id, Task::isRunning);
  }

  Predicate<Task> isOn(String worker) {
    Node node = node(worker);
    return task -> task.node().filter(node.id()::equals).isPresent();
  }

  /** Whether a task was asked to stop, and still runs. */
  static boolean isStopping(Task task) {
    return task.state() == Task.State.RUNNING && !task.isActive();
  }

  void awaitRunning(ServiceId id, int count) {
    eventually(() -> assertThat(tasks(id, Task::isRunning)).hasSize(count));
  }

  /** Waits until just one task is like this, and returns it. */
  Task awaitTask(ServiceId id, Predicate<Task> which) {
    List<Task> found = new ArrayList<>();
    eventually(() -> found.add(assertThat(tasks(id, which)).singleElement().actual()));
    return found.getFirst();
  }

  void awaitUpdate(ServiceId id, Service.UpdateStatus status) {
    eventually(() -> assertThat(service(id).updateStatus()).isEqualTo(status));
  }

  void eventually(Runnable assertions) {
    Instant deadline = stage.now().plus(stage.patience());
    while (true) {
      try {
        assertions.run();
        return;
      } catch (AssertionError notYet) {
        if (stage.now().isAfter(deadline)) {
          throw notYet;
        }
        stage.pass(POLL);
      }
    }
  }

  /** Gives Swarm the time to do what it should not: more than a restart's or an update's delay. */
  void rest() {
    stage.pass(Duration.ofSeconds(2));
  }
}
