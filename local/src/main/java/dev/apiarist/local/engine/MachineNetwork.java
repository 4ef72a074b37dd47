package dev.apiarist.local.engine;

import dev.apiarist.program.Command;
import dev.apiarist.program.ProgramException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * The bridge network of an installation's machines. Machines reach this host at the gateway
 * address.
 */
public final class MachineNetwork {
  /** Firewall rules can match this name, while the subnet changes from start to start. */
  static final String BRIDGE_PREFIX = "br-api";

  private static final String GATEWAY = "{{range .IPAM.Config}}{{.Gateway}}{{end}}";
  private static final String SUBNET = "{{range .IPAM.Config}}{{.Subnet}}{{end}}";

  /** Docker's own choices start at the first addresses. */
  private static final int FIRST_HOST = 64;

  private final Installation installation;
  private final String name;
  private final String gateway;
  private final String subnet;
  private final Set<Integer> usedHosts = ConcurrentHashMap.newKeySet();

  private MachineNetwork(Installation installation, String name, String gateway, String subnet) {
    this.installation = installation;
    this.name = name;
    this.gateway = gateway;
    this.subnet = subnet;
  }

  /** Returns the installation's network and creates it if necessary. */
  public static MachineNetwork open(Docker docker, Installation installation) {
    String name = installation.nameOf("net");
    Optional<String> gateway = docker.inspect("network", name, GATEWAY);
    while (gateway.isEmpty()) {
      create(docker, installation, name);
      gateway = docker.inspect("network", name, GATEWAY);
    }
    return new MachineNetwork(
        installation,
        name,
        gateway
            .filter(address -> !address.isEmpty())
            .orElseThrow(
                () -> new ProgramException("the Docker network " + name + " has no gateway")),
        docker.inspect("network", name, SUBNET).orElseThrow());
  }

  /**
   * Creates the network with a subnet that Docker has chosen, because Docker allows fixed addresses
   * only in a network that was created with a subnet. Creates nothing if another network takes this
   * subnet first.
   */
  private static void create(Docker docker, Installation installation, String name) {
    docker.run("network", "create", name);
    String subnet = docker.inspect("network", name, SUBNET).orElseThrow();
    String gateway = docker.inspect("network", name, GATEWAY).orElseThrow();
    docker.run("network", "rm", name);
    // Linux allows 15 characters.
    String bridge = BRIDGE_PREFIX + "%08x".formatted(ThreadLocalRandom.current().nextInt());
    List<String> options =
        List.of(
            "--label=" + installation.label(),
            "--subnet=" + subnet,
            "--gateway=" + gateway,
            "--opt=com.docker.network.bridge.name=" + bridge);
    Command.Result result =
        docker.attempt(
            Stream.of(List.of("network", "create"), options, List.of(name))
                .flatMap(List::stream)
                .toList());
    if (!result.error().contains("Pool overlaps")) {
      result.required("docker network create");
    }
  }

  /**
   * Returns a random address that no machine has had. Docker would reuse the addresses of removed
   * machines at once, but a VPC hardly ever does.
   */
  String newAddress() {
    String[] parts = subnet.split("/", 2);
    int hosts = 1 << (32 - Integer.parseInt(parts[1]));
    int host;
    do {
      host = ThreadLocalRandom.current().nextInt(FIRST_HOST, hosts - 1);
    } while (!usedHosts.add(host));
    int address = ByteBuffer.wrap(InetAddress.ofLiteral(parts[0]).getAddress()).getInt() + host;
    return "%d.%d.%d.%d"
        .formatted(address >>> 24, address >>> 16 & 255, address >>> 8 & 255, address & 255);
  }

  /** The installation that owns the network. */
  public Installation installation() {
    return installation;
  }

  /** This host's IPv4 address on the network. Servers for machines listen on it. */
  public String gateway() {
    return gateway;
  }

  String name() {
    return name;
  }
}
