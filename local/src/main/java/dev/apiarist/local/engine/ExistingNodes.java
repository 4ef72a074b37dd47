package dev.apiarist.local.engine;

import dev.apiarist.local.ec2.MachineSpec;
import dev.apiarist.program.Polling;
import dev.apiarist.program.ProgramException;
import java.net.URI;
import java.time.Duration;

/** Machines with a Docker engine that Apiarist did not launch. */
public final class ExistingNodes {
  private static final Duration START = Duration.ofSeconds(60);

  private final Docker docker;
  private final MachineNetwork network;
  private final DockerMachines machines;
  private final ImageRegistry.Address registry;

  /**
   * @param registry the registry that the machines may use without TLS
   */
  public ExistingNodes(Docker docker, MachineNetwork network, ImageRegistry.Address registry) {
    this.docker = docker;
    this.network = network;
    this.machines = new DockerMachines(docker, network, registry, NameResolution.NONE);
    this.registry = registry;
  }

  public DemoImages images() {
    return new DemoImages(docker, registry);
  }

  /** Starts a machine and its engine, and returns its address. */
  public String start(String machine, NodeImage image) {
    image.ensure(docker, line -> {});
    URI nothing = URI.create("http://" + network.gateway() + ":9");
    String address = machines.start(new MachineSpec(machine, "ami-" + image.tag(), nothing));
    // The machine's first process writes the engine's options.
    on(
        machine,
        "until grep -q DOCKER_OPTS /etc/default/docker; do sleep 0.1; done; service docker start");
    if (!Polling.until(
        START, () -> docker.attempt("exec", container(machine), "docker", "version").succeeded())) {
      throw new ProgramException("the engine of " + machine + " does not answer");
    }
    return address;
  }

  /** Runs a script on a machine, and returns its output. */
  public String on(String machine, String script) {
    return docker.run("exec", container(machine), "bash", "-c", script);
  }

  public String container(String machine) {
    return network.installation().nameOf(machine);
  }
}
