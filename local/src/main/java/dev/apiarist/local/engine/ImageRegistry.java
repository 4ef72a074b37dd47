package dev.apiarist.local.engine;

import dev.apiarist.program.ProgramException;
import java.net.URI;
import java.util.List;

/**
 * An image registry on the machines' network, from which every node pulls its images. It starts
 * empty and loses all images when it stops.
 */
public record ImageRegistry(ServiceContainer container, Address address) implements AutoCloseable {
  /** The default port of a registry. */
  public static final int DEFAULT_PORT = 5000;

  private static final int INNER_PORT = 80;
  private static final String CONFIGURATION =
      "{version: 0.1, log: {level: error}, http: {addr: \":"
          + INNER_PORT
          + "\"}, storage: {filesystem: {rootdirectory: /var/lib/docker-registry}}}";
  private static final String START =
      "printf %s \"$CONFIGURATION\" >/etc/docker/registry/config.yml"
          + " && exec docker-registry serve /etc/docker/registry/config.yml";

  /**
   * The two addresses of a registry. Both are reachable only on this machine.
   *
   * @param forMachines {@code host:port} from which machines pull
   * @param forThisHost {@code host:port} on loopback, to which this host's engine pushes
   */
  public record Address(String forMachines, String forThisHost) {
    /** The addresses of the registry on a network. */
    public static Address on(MachineNetwork network, int port) {
      return new Address(network.gateway() + ":" + port, "127.0.0.1:" + port);
    }
  }

  /**
   * Starts the network's registry and waits until it answers.
   *
   * @throws ProgramException when it does not answer within a minute, or the port is in use
   */
  public static ImageRegistry start(Docker docker, MachineNetwork network, int port) {
    Address address = Address.on(network, port);
    List<String> options =
        List.of(
            "--network",
            network.name(),
            "--publish",
            address.forMachines() + ":" + INNER_PORT,
            "--publish",
            address.forThisHost() + ":" + INNER_PORT,
            "--env",
            "CONFIGURATION=" + CONFIGURATION,
            "--entrypoint",
            "sh");
    URI probe = URI.create("http://" + address.forThisHost() + "/v2/");
    return new ImageRegistry(
        ServiceContainer.start(
            docker, network.installation(), "registry", options, List.of("-c", START), probe),
        address);
  }

  /** Stops it and removes its images. */
  @Override
  public void close() {
    container.close();
  }
}
