package dev.apiarist.cli.local;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.apiarist.cli.adopt.AdoptedConfiguration;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.local.engine.DockerMachines;
import dev.apiarist.local.engine.ExistingNodes;
import dev.apiarist.local.engine.NodeImage;
import dev.apiarist.program.Polling;
import dev.apiarist.program.ProgramException;
import dev.apiarist.snapshot.SnapshotReader;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A swarm as teams have it before they use Apiarist. Its managers run tasks, no service reserves
 * anything, and most nodes have something that no other node has.
 */
public final class UntidySwarm {
  /** Every service with data has this file, which contains the service's name. */
  public static final String FILE = "/data/owner";

  private static final String API =
      "curl -sSf --unix-socket /var/run/docker.sock http://localhost/";
  private static final Duration START = Duration.ofMinutes(2);

  /** The machines, named after what they run. All run {@code agent}, and some run {@code shop}. */
  public enum Machine {
    /** The leader. Its host name pins {@code licence}, and it has the volume of {@code admin}. */
    LICENCE("manager"),
    /** It has the bind mount of {@code uploads}, and the volume of {@code archive}, scaled to 0. */
    UPLOADS("manager"),
    /** It runs {@code proxy}, which needs a manager. */
    PROXY("manager"),
    /** Labels pin {@code db} and the global service {@code search} to their volumes on it. */
    DATABASE("worker"),
    /** It has the only copy of the image of {@code tool}. Swarm does not know that. */
    TOOL("worker"),
    /** It runs only tasks that can run anywhere. */
    PLAIN("worker");

    private final String role;

    Machine(String role) {
      this.role = role;
    }

    private String id() {
      return "existing-" + name().toLowerCase(Locale.ROOT);
    }
  }

  private final ExistingNodes nodes;
  private final Function<Machine, NodeImage> images;
  private final Map<Machine, String> addresses = new ConcurrentHashMap<>();

  private UntidySwarm(ExistingNodes nodes, Function<Machine, NodeImage> images) {
    this.images = images;
    this.nodes = nodes;
  }

  /**
   * Starts the machines, and waits until all services run.
   *
   * @param images chooses the Docker version of each machine
   * @throws ProgramException with the tasks of a service that does not start
   */
  public static UntidySwarm start(ExistingNodes nodes, Function<Machine, NodeImage> images) {
    UntidySwarm swarm = new UntidySwarm(nodes, images);
    Arrays.stream(Machine.values()).parallel().forEach(swarm::boot);
    Arrays.stream(Machine.values()).forEach(swarm::join);
    swarm.deploy(nodes.images().publishWhoami("1"));
    return swarm;
  }

  private void boot(Machine machine) {
    addresses.put(machine, nodes.start(machine.id(), images.apply(machine)));
  }

  private void join(Machine machine) {
    String leader = address(Machine.LICENCE);
    on(
        machine,
        machine == Machine.LICENCE
            ? "docker swarm init --advertise-addr " + leader
            : "docker swarm join --token " + token(machine.role) + " " + leader);
  }

  private void deploy(String image) {
    on(Machine.UPLOADS, "mkdir /srv/uploads && echo uploads >/srv/uploads/owner");
    on(Machine.TOOL, "docker pull -q %1$s && docker tag %1$s localhost:1/tool".formatted(image));
    setAvailability("pause");
    createVolume(Machine.LICENCE, "admin");
    createOn(
        Machine.LICENCE,
        "admin",
        "--constraint node.role==manager --mount src=admin,dst=/data " + image);
    createOn(Machine.UPLOADS, "uploads", "--mount type=bind,src=/srv/uploads,dst=/data " + image);
    createOn(
        Machine.PROXY,
        "proxy",
        "--constraint node.role==manager --publish mode=host,published=80,target=80 " + image);
    createOn(Machine.TOOL, "tool", "--no-resolve-image localhost:1/tool");
    setAvailability("active");
    create("licence", "--constraint node.hostname==" + hostname(Machine.LICENCE) + " " + image);
    createWithVolume(Machine.DATABASE, "db", image);
    createWithVolume(Machine.DATABASE, "search", "--mode global " + image);
    createWithVolume(Machine.UPLOADS, "archive", "--replicas 0 " + image);
    String socket = "type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock";
    create("agent", "--mode global --mount " + socket + " " + image);
    create("shop", "--replicas 6 " + image);
    Map.of("licence", 1, "db", 1, "search", 1, "agent", Machine.values().length, "shop", 6)
        .forEach(this::await);
  }

  /** Without a constraint, a task lands on a machine only while the others take none. */
  private void createOn(Machine machine, String service, String arguments) {
    docker("node update --availability active " + hostname(machine));
    create(service, arguments);
    await(service, 1);
    docker("node update --availability pause " + hostname(machine));
  }

  private void setAvailability(String availability) {
    docker("node ls -q | xargs -n 1 docker node update --availability " + availability);
  }

  private void createVolume(Machine machine, String service) {
    on(
        machine,
        "docker volume create %1$s && echo %1$s >/var/lib/docker/volumes/%1$s/_data/owner"
            .formatted(service));
  }

  private void createWithVolume(Machine machine, String service, String arguments) {
    createVolume(machine, service);
    docker("node update --label-add %s=true %s".formatted(service, hostname(machine)));
    create(
        service,
        "--constraint node.labels.%1$s==true --mount src=%1$s,dst=/data %2$s"
            .formatted(service, arguments));
  }

  /** The machines' kernel may lack IPVS, which virtual IPs need. */
  private void create(String service, String arguments) {
    docker(
        "service create --quiet --detach --endpoint-mode dnsrr --restart-delay 1s --name %s %s"
            .formatted(service, arguments));
  }

  private void await(String service, int tasks) {
    String states = "service ps --format '{{.CurrentState}}' " + service;
    if (!Polling.until(
        START,
        () -> docker(states).lines().filter(it -> it.startsWith("Running")).count() == tasks)) {
      throw new ProgramException(
          service + " does not start:\n" + docker("service ps --no-trunc " + service));
    }
  }

  /**
   * Returns what {@code adopt} writes for this swarm. Local machines install no packages, so the
   * leader's image takes the place of a Docker version.
   */
  public String adopt(String cluster) {
    String snapshot =
        Stream.of("nodes", "services", "tasks")
            .map(it -> "\"%s\": %s".formatted(it, on(Machine.LICENCE, API + it)))
            .collect(joining(", ", "{\"takenAt\": \"" + Instant.now() + "\", ", "}"));
    SwarmState state =
        SnapshotReader.read(new ByteArrayInputStream(snapshot.getBytes(UTF_8))).swarm();
    return AdoptedConfiguration.withoutAws(cluster, state)
        .replaceFirst(
            "(?m)^image:.*(\n  .*)+",
            "image: {from: /images/%s, rootDevice: /dev/xvda}"
                .formatted(images.apply(Machine.LICENCE).suite()));
  }

  /** The join token for a role. */
  public String token(String role) {
    return docker("swarm join-token -q " + role);
  }

  private String address(Machine machine) {
    return addresses.getOrDefault(machine, "");
  }

  /** As on EC2. */
  public String hostname(Machine machine) {
    return DockerMachines.hostname(address(machine));
  }

  /** The name of a machine's container. */
  public String container(Machine machine) {
    return nodes.container(machine.id());
  }

  /** Runs a Docker command on the first manager, and returns its output. */
  public String docker(String arguments) {
    return on(Machine.LICENCE, "docker " + arguments);
  }

  /** Runs a script on a machine, and returns its output. */
  public String on(Machine machine, String script) {
    return nodes.on(machine.id(), script);
  }
}
