package dev.apiarist.e2e;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.json.Json;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.program.Wait;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.Decision;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What an operator sees of a cloud whose manager stays, and whose controller runs all the time. */
record WatchedCloud(SmallCloud cloud, SwarmClient swarm, WebhookApi api) {
  private static final Duration INTERVAL = Duration.ofMillis(400);

  WatchedCloud(SmallCloud cloud) {
    this(cloud, cloud.cluster().swarm(), WebhookApi.of(cloud));
  }

  Node node(NodeId id) {
    return swarm.nodes().stream().filter(it -> it.id().equals(id)).findFirst().orElseThrow();
  }

  Service service(String name) {
    return swarm.service(name);
  }

  /** The tasks of a service that match, also those that have ended. */
  List<Task> tasks(String service, Predicate<Task> which) {
    return swarm.tasksOf(service(service).id()).stream().filter(which).toList();
  }

  List<String> runningTasks(String service) {
    return tasks(service, Task::isRunning).stream().map(Task::id).sorted().toList();
  }

  /** What {@code doctor} says about a subject. */
  List<String> problems(String subject) {
    return Json.listAt(status(), "problems").stream()
        .filter(it -> Json.textAt(it, "", "subject").equals(subject))
        .map(it -> Json.textAt(it, "", "problem"))
        .toList();
  }

  String statusOf(NodeId node, String... path) {
    return Json.textAt(entry("node", node.value()), "", path);
  }

  String statusOf(String service, String... path) {
    return Json.textAt(entry("service", service), "", path);
  }

  private @Nullable Object entry(String kind, String name) {
    return Json.listAt(status(), kind + "s").stream()
        .filter(it -> Json.textAt(it, "", kind).equals(name))
        .findFirst()
        .orElseThrow();
  }

  private @Nullable Object status() {
    return Json.parse(api.send("GET", "/v1/status", "").body());
  }

  /** The decisions about a subject since a time. */
  List<Decision> journal(String subject, Instant since) {
    return cloud.journal().stream()
        .filter(it -> it.subject().name().equals(subject) && it.at().isAfter(since))
        .toList();
  }

  void await(String what, BooleanSupplier condition) {
    Wait.ENGINES.every(INTERVAL).explainedBy(this::describe).until(what, condition);
    System.out.println(Instant.now() + " " + what);
  }

  /** Lets the controller act on what it sees now. Its first pass may have begun earlier. */
  void awaitPasses() {
    for (int pass = 1; pass <= 3; pass++) {
      cloud.wakeController();
      await(
          "a pass",
          () ->
              new ControllerMemory(
                      cloud.aws().leases("apiarist-" + SmallCloud.CLUSTER), Instant.now())
                  .has(ClusterState.MINUTE_DONE, ControllerMemory.CLUSTER));
    }
  }

  /** The journal, the tasks and the status. */
  String describe() {
    StringBuilder text = new StringBuilder();
    cloud.journal().reversed().forEach(it -> text.append(Json.write(it.tree())).append('\n'));
    String tasks = "docker service ls -q | xargs -r docker service ps --no-trunc";
    return text + cloud.engine().exec(cloud.manager(), tasks) + "\n" + Json.write(status());
  }
}
