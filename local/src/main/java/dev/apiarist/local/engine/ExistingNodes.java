package dev.apiarist.local.engine;

import dev.apiarist.local.ec2.MachineSpec;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Machines with a swarm of their own, as users have before they use Apiarist. */
public final class ExistingNodes {
  private static final Duration START = Duration.ofSeconds(60);

  private final Docker docker;
  private final MachineNetwork network;
  private final DockerMachines machines;
  private final NodeImage image;

  /**
   * @param registry the registry that the machines may use without TLS
   */
  public ExistingNodes(
      Docker docker, MachineNetwork network, ImageRegistry.Address registry, NodeImage image) {
    this.docker = docker;
    this.network = network;
    this.machines = new DockerMachines(docker, network, registry, NameResolution.NONE);
    this.image = image;
  }

  /**
   * Starts machines whose engines form a swarm. Their names are IDs that EC2 never gives.
   *
   * @return the managers' addresses
   */
  public List<String> start(List<String> managers, List<String> workers) {
    image.ensure(docker, line -> {});
    String first = start(managers.getFirst());
    on(managers.getFirst(), "docker swarm init --advertise-addr " + first);
    List<String> addresses = new ArrayList<>(List.of(first));
    for (String manager : managers.subList(1, managers.size())) {
      addresses.add(join(manager, "manager", managers.getFirst(), first));
    }
    workers.forEach(worker -> join(worker, "worker", managers.getFirst(), first));
    return addresses;
  }

  private String join(String machine, String role, String manager, String address) {
    String joined = start(machine);
    on(machine, "docker swarm join --token " + token(manager, role) + " " + address);
    return joined;
  }

  /** The join token for a role. */
  public String token(String manager, String role) {
    return on(manager, "docker swarm join-token -q " + role).strip();
  }

  private String start(String machine) {
    URI nothing = URI.create("http://" + network.gateway() + ":9");
    String address = machines.start(new MachineSpec(machine, "ami-" + image.tag(), nothing));
    // The machine's first process writes the engine's options.
    on(
        machine,
        "until grep -q DOCKER_OPTS /etc/default/docker; do sleep 0.1; done; service docker start");
    if (!Polling.until(
        START, () -> docker.attempt("exec", container(machine), "docker", "version").succeeded())) {
      throw new EngineException("the engine of " + machine + " does not answer");
    }
    return address;
  }

  /** Runs a script on a machine, and returns its output. */
  public String on(String machine, String script) {
    return docker.run("exec", container(machine), "bash", "-c", script);
  }

  private String container(String machine) {
    return network.installation().nameOf(machine);
  }
}
