package dev.apiarist.cli.maintain;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.json.Json;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Waits for the workers once the swarm has a leader again, and names those that stay away.
 *
 * @param status reads the cluster's status from its webhook
 */
record WorkerReturn(
    Supplier<Map<String, @Nullable Object>> status,
    InstantSource clock,
    Runnable pause,
    PrintStream out) {
  /** Swarm waits as long before it starts their tasks elsewhere. */
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  /**
   * Returns when every worker that the swarm knows is Ready, or after the timeout.
   *
   * @param onAbsent gets each worker that the swarm knows, and that has not returned
   * @throws CommandException when the swarm knows some of these workers, and none has returned
   */
  void await(Workers workers, Consumer<InstanceId> onAbsent) {
    if (workers.isEmpty()) {
      return;
    }
    out.println("waiting for the workers, up to three minutes");
    Instant end = clock.instant().plus(TIMEOUT);
    Map<String, Boolean> ready = new HashMap<>();
    String error = look(ready);
    while ((ready.isEmpty() || !absent(workers, ready).isEmpty())
        && clock.instant().isBefore(end)) {
      pause.run();
      error = look(ready);
    }
    if (ready.isEmpty()) {
      throw new CommandException(
          "the managers are restored, but it is unknown whether the workers have returned: "
              + error);
    }
    absent(workers, ready).instances().forEach(it -> onAbsent.accept(it.id()));
    report(workers, ready);
  }

  /** Notes by instance whether its node is Ready, and returns any error. */
  private String look(Map<String, Boolean> ready) {
    try {
      var report = status.get();
      Map<String, Boolean> seen = new HashMap<>();
      for (Object node : Json.listAt(report, "nodes")) {
        seen.merge(
            Json.textAt(node, "", "instance"),
            "ready".equals(Json.at(node, "state")),
            Boolean::logicalOr);
      }
      ready.putAll(seen);
      return Json.textAt(report, "", "swarmError");
    } catch (CommandException | DependencyException failed) {
      return String.valueOf(failed.getMessage());
    }
  }

  private static Workers absent(Workers workers, Map<String, Boolean> ready) {
    return workers.only(it -> !ready.getOrDefault(it.id().value(), true));
  }

  private void report(Workers workers, Map<String, Boolean> ready) {
    Workers returned = workers.only(it -> ready.getOrDefault(it.id().value(), false));
    Workers absent = absent(workers, ready);
    Workers unknown = workers.only(it -> !ready.containsKey(it.id().value()));
    out.printf(
        "%s of %s workers have returned.%n",
        returned.instances().size(), workers.instances().size());
    if (!absent.isEmpty()) {
      out.println("These have not, so Swarm starts their tasks elsewhere:\n" + absent.describe());
    }
    if (!unknown.isEmpty()) {
      out.println("The swarm does not know these:\n" + unknown.describe());
      out.println(Workers.REPLACEMENT);
    }
    if (returned.isEmpty() && !absent.isEmpty()) {
      throw new CommandException(
          "the managers are restored, but no worker has returned. See docs/runbook.md#workers-do-not-return");
    }
  }
}
