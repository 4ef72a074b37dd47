package dev.apiarist.cluster.change;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.StackDeployment.Bundled;
import dev.apiarist.cluster.Task;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Answers "is this a router?". The answer depends on the purpose, because users may run a proxy of
 * their own, or our router under another name.
 */
public final class Routers {
  private Routers() {}

  /** Whether it is the router that {@code ./apiarist router} deploys. */
  public static boolean isBundled(Service service) {
    return service.name().equals(Bundled.ROUTER.service());
  }

  /** Whether it publishes port 80 or 443, and so gets the requests for a site. */
  public static boolean hasWebPort(Service service) {
    return service.publishedPorts().stream().anyMatch(it -> it.port() == 80 || it.port() == 443);
  }

  /** Whether each of its nodes takes connections itself, so its tasks must not stop together. */
  public static boolean listensOnEachNode(Service service) {
    return service.mode() == Service.Mode.GLOBAL && !service.hostPorts().isEmpty();
  }

  /** Returns the tasks that must report: all running tasks of a service, if one of them has. */
  public static List<Task> expectedToReport(List<Task> tasks, Predicate<Task> hasReported) {
    List<Task> running = tasks.stream().filter(Task::isRunning).toList();
    Set<ServiceId> services =
        running.stream().filter(hasReported).map(Task::service).collect(Collectors.toSet());
    return running.stream().filter(task -> services.contains(task.service())).toList();
  }
}
