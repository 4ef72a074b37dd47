package dev.apiarist.cli.exec;

import static java.util.Comparator.comparingLong;
import static java.util.Comparator.reverseOrder;
import static java.util.stream.Collectors.joining;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.load.Sleep;
import java.util.List;
import java.util.Optional;

/**
 * A task in which a command can run.
 *
 * @param name as in {@code docker service ps}: the service, and its slot or else its node's ID
 */
record RunningTask(String name, Node node, String container) {
  /**
   * Finds a task by its name, or the first one of a service.
   *
   * @throws CommandException with the user's next step, if there is none
   */
  static RunningTask find(Swarm swarm, String name) {
    LiveService service = TaskCommands.service(swarm, name.split("\\.", 2)[0]);
    List<RunningTask> running = of(service, swarm);
    if (running.isEmpty()) {
      throw new CommandException(whyNone(service) + "\n  -> " + alternative(service) + "\n");
    }
    return running.stream()
        .filter(it -> name.equals(service.name()) || name.equals(it.name))
        .findFirst()
        .orElseThrow(() -> notAmong(running, name, swarm));
  }

  private static String whyNone(LiveService live) {
    Optional<Sleep> sleep = Sleep.of(live.service());
    if (sleep.isPresent()) {
      return "%1$s is asleep\n  -> to wake it, request one of its pages, or run: docker service scale %1$s=%2$d"
          .formatted(live.name(), sleep.get().replicas());
    }
    return "%1$s has no running task\n  -> to see why: docker service ps --no-trunc %1$s"
        .formatted(live.name());
  }

  private static String alternative(LiveService live) {
    return UnsharedFiles.find(live.spec()).isPresent()
        ? UnsharedFiles.advice(live.service())
        : "to use a new task: ./apiarist run -i " + live.name() + " -- COMMAND";
  }

  /** During an update, a slot can have two tasks. The newer one will stay. */
  private static List<RunningTask> of(LiveService service, Swarm swarm) {
    List<Node> nodes = swarm.nodes().stream().filter(it -> it.state() != Node.State.DOWN).toList();
    return service.tasks().stream()
        .filter(Task::isAtWork)
        .sorted(comparingLong(Task::slot).thenComparing(Task::created, reverseOrder()))
        .flatMap(it -> of(service.name(), it, nodes).stream())
        .toList();
  }

  private static Optional<RunningTask> of(String service, Task task, List<Node> nodes) {
    return nodes.stream()
        .filter(node -> task.node().equals(Optional.of(node.id())))
        .findFirst()
        .flatMap(
            node -> {
              String slot = task.slot() == 0 ? node.id().value() : Long.toString(task.slot());
              return task.container().map(it -> new RunningTask(service + "." + slot, node, it));
            });
  }

  private static CommandException notAmong(List<RunningTask> running, String name, Swarm swarm) {
    String names =
        running.stream()
            .map(it -> TaskCommands.asTyped(swarm, it.name()))
            .distinct()
            .collect(joining(", "));
    return new CommandException(name + " is not running\n  -> choose from " + names);
  }
}
