package dev.apiarist.cli.remove;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.Stored;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.engine.SwarmException;
import dev.apiarist.cli.stack.watch.Waiter;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.json.Json;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Removes what {@code docker stack rm} removes, but keeps the stack's lock. It can run again. */
record StackRemoval(Swarm swarm) {
  List<String> services() {
    return List.copyOf(swarm.state().services().keySet());
  }

  /** Refuses a stack whose networks, secrets or configs Swarm would not remove. */
  void requireNoOtherUser() {
    Set<String> own = new HashSet<>(swarm.networkIds());
    Stored.KINDS.forEach(kind -> swarm.stored(kind).forEach(it -> own.add(it.id())));
    List<String> services = services();
    for (LiveService other : swarm.allServices()) {
      if (!services.contains(other.name()) && !Collections.disjoint(own, usedBy(other.spec()))) {
        throw new CommandException(
            "nothing was changed, because %1$s uses a network, a secret or a config of the stack %2$s\n  Change that service, or remove it: docker service rm %1$s"
                .formatted(other.name(), swarm.stack()));
      }
    }
  }

  private static Set<String> usedBy(Spec service) {
    Set<String> ids = new HashSet<>(service.configsAndSecrets().keySet());
    Json.listAt(service.json(), "TaskTemplate", "Networks")
        .forEach(it -> ids.add(Json.textAt(it, "", "Target")));
    return ids;
  }

  void run(Waiter waiter) {
    swarm.state().services().values().forEach(swarm::remove);
    // Swarm would remove their network, although a worker may still finish its job.
    while (waiter.read(swarm::runningTasks) > 0) {
      awaitTasks(waiter);
    }
    for (String kind : Stored.KINDS) {
      swarm.stored(kind).stream()
          .filter(it -> it.label(StackDeployment.LOCK_EXPIRY).isEmpty())
          .forEach(swarm::remove);
    }
    swarm.networkIds().forEach(it -> removeNetwork(it, waiter));
  }

  /** Swarm refuses while it still counts a task of a removed service. */
  private void removeNetwork(String id, Waiter waiter) {
    while (true) {
      try {
        swarm.removeNetwork(id);
        return;
      } catch (SwarmException refused) {
        if (!refused.reason().contains("in use by task")) {
          throw refused;
        }
        awaitTasks(waiter);
      }
    }
  }

  private void awaitTasks(Waiter waiter) {
    waiter.waitFor(swarm.stack(), "its tasks are stopping");
    waiter.pause();
  }
}
