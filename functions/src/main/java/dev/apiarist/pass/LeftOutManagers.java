package dev.apiarist.pass;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import java.time.Duration;
import java.util.List;

/**
 * The managers that a recovery has left out of Raft, until they rejoin. They may answer for a
 * second swarm, so their list of nodes cannot be trusted.
 */
public record LeftOutManagers(ControllerMemory memory) {
  private static final Kind<Boolean> LEFT_OUT = Kind.present("LEFT_OUT", Duration.ofDays(7));

  public boolean contains(InstanceId instance) {
    return memory.has(LEFT_OUT, instance.value());
  }

  public void add(InstanceId instance) {
    memory.put(LEFT_OUT, instance.value(), true);
  }

  void forgetRejoined(List<Node> nodes) {
    nodes.stream()
        .filter(Node::isReachableManager)
        .flatMap(it -> it.instance().stream())
        .forEach(it -> memory.forget(LEFT_OUT, it.value()));
  }
}
