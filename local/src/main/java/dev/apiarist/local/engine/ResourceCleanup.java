package dev.apiarist.local.engine;

import java.util.List;
import java.util.stream.Stream;

/**
 * Finds and removes the containers and networks with an installation's label.
 *
 * @param containers names of containers
 * @param networks names of networks
 */
public record ResourceCleanup(List<String> containers, List<String> networks) {
  public ResourceCleanup {
    containers = List.copyOf(containers);
    networks = List.copyOf(networks);
  }

  /** Lists an installation's containers and networks. */
  public static ResourceCleanup of(Docker docker, Installation installation) {
    String filter = "label=" + installation.label();
    return new ResourceCleanup(
        docker.run("ps", "--all", "--filter", filter, "--format", "{{.Names}}").lines().toList(),
        docker.run("network", "ls", "--filter", filter, "--format", "{{.Name}}").lines().toList());
  }

  /** Removes all containers, networks and files of an installation. Idempotent. */
  public static void remove(Docker docker, Installation installation) {
    LoopDisks.remove(docker, installation);
    ResourceCleanup found = of(docker, installation);
    docker.removeContainers(found.containers);
    SharedFolder.remove(docker, installation);
    if (!found.networks.isEmpty()) {
      docker.run(Stream.concat(Stream.of("network", "rm"), found.networks.stream()).toList());
    }
  }

  /** Whether there are no containers and no networks. */
  public boolean isEmpty() {
    return containers.isEmpty() && networks.isEmpty();
  }
}
