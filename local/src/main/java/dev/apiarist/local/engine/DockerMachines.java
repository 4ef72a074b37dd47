package dev.apiarist.local.engine;

import dev.apiarist.local.ec2.Disks;
import dev.apiarist.local.ec2.MachineSpec;
import dev.apiarist.local.ec2.Machines;
import dev.apiarist.local.ecr.Ecr;
import dev.apiarist.program.Command;
import dev.apiarist.program.ProgramException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Runs each EC2 instance as a container with its own Docker engine, so that it can join a swarm. A
 * machine has an address on the installation's network. It runs its user data once, like
 * cloud-init, and its loader at later boots. No packet leaves it for a link-local address.
 */
public final class DockerMachines implements Machines {
  /** The container label with the instance ID. */
  public static final String INSTANCE_LABEL = Installation.LABEL + ".instance";

  /**
   * The tag with the share of its CPUs that a machine's containers really get, such as {@code 5%}.
   * Its reports count that share as all of them, so a small load is enough to overload the node.
   */
  public static final String CPU_SHARE_TAG = "local-cpu-share";

  private static final String ADDRESS = "{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}";

  /**
   * {@code machine.sh} forwards this address to ECR. No machine has it: it is <a
   * href="https://www.rfc-editor.org/rfc/rfc5737">reserved for documentation</a>.
   */
  private static final String ECR_ADDRESS = "192.0.2.1";

  /**
   * How long a machine counts as running without a new question to Docker, which starts a process.
   * EC2 needs far longer to notice a failed host.
   */
  private static final Duration TRUSTED_FOR = Duration.ofSeconds(5);

  private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]");

  /** Options of containers that mount disks or run engines. */
  static final List<String> UNCONFINED =
      List.of(
          "--security-opt=seccomp=unconfined",
          "--security-opt=systempaths=unconfined",
          "--security-opt=apparmor=unconfined",
          "--security-opt=label=disable",
          "--device-cgroup-rule=a *:* rwm");

  private final Docker docker;
  private final MachineNetwork network;
  private final ImageRegistry.Address registry;
  private final NameResolution names;
  private final String linkLocal;
  private final List<String> capabilities = Capabilities.ofThisHost();
  private final LoopDisks disks;
  private final Map<String, Instant> seenRunning = new ConcurrentHashMap<>();
  private @Nullable Size host;

  /**
   * Creates machines on a network.
   *
   * @param registry the registry that machines may use without TLS
   */
  public DockerMachines(
      Docker docker, MachineNetwork network, ImageRegistry.Address registry, NameResolution names) {
    this(docker, network, registry, names, "169.254.0.0/16");
  }

  /** For tests, which send nothing to real link-local addresses. */
  DockerMachines(
      Docker docker,
      MachineNetwork network,
      ImageRegistry.Address registry,
      NameResolution names,
      String linkLocal) {
    this.docker = docker;
    this.network = network;
    this.registry = registry;
    this.names = names;
    this.linkLocal = linkLocal;
    this.disks = new LoopDisks(docker, network.installation());
  }

  /**
   * {@inheritDoc}
   *
   * @throws IllegalArgumentException when machines cannot reach the metadata service
   * @throws ProgramException when Docker cannot start the machine. Its container is removed then
   */
  @Override
  public String start(MachineSpec spec) {
    String container = containerOf(spec.instanceId());
    List<String> arguments = options(spec);
    arguments.add(NodeImage.of(spec.imageId()).tag());
    docker.start(container, arguments);
    return docker
        .inspect("container", container, ADDRESS)
        .filter(address -> !address.isEmpty())
        .orElseThrow(() -> startFailure(container));
  }

  @Override
  public void stop(String instanceId) {
    docker.removeContainers(List.of(containerOf(instanceId)));
    seenRunning.remove(instanceId);
  }

  @Override
  public void stopAndKeepDisk(String instanceId, String volumeId) {
    new KeptDisks(docker, network.installation()).keep(containerOf(instanceId), volumeId);
    seenRunning.remove(instanceId);
  }

  @Override
  public void powerOff(String instanceId) {
    docker.run("stop", containerOf(instanceId));
    seenRunning.remove(instanceId);
  }

  @Override
  public void powerOn(String instanceId) {
    docker.run("start", containerOf(instanceId));
  }

  @Override
  public boolean isRunning(String instanceId) {
    // The entry is locked meanwhile, so an answer from before a stop cannot outlive that stop.
    return seenRunning.compute(instanceId, this::confirmRunning) != null;
  }

  /** Returns when a machine was last seen running, or null if it does not run. */
  private @Nullable Instant confirmRunning(String instanceId, @Nullable Instant seen) {
    Instant now = Instant.now();
    if (seen != null && now.isBefore(seen.plus(TRUSTED_FOR))) {
      return seen;
    }
    return docker.isRunning(containerOf(instanceId)) ? now : null;
  }

  @Override
  public String imageRegistry() {
    return registry.forMachines();
  }

  @Override
  public Disks disks() {
    return disks;
  }

  @Override
  public synchronized Size size() {
    if (host == null) {
      String[] parts =
          docker
              .run("info", "--format", "{{.NCPU}} {{.MemTotal}} {{.Architecture}}")
              .split(" ", -1);
      host = new Size(Integer.parseInt(parts[0]), Long.parseLong(parts[1]), parts[2]);
    }
    return host;
  }

  /** Kills a machine without warning, like a host failure. */
  public static void kill(Docker docker, Installation installation, String instanceId) {
    String container = installation.nameOf(instanceId);
    LoopDisks.cut(docker, container);
    docker.run("kill", container);
  }

  /** Creates an empty file on a machine. */
  public static void createFile(
      Docker docker, Installation installation, String instanceId, String file) {
    docker.run("exec", installation.nameOf(instanceId), "touch", file);
  }

  @Override
  public String console(String instanceId) {
    Command.Result result = docker.attempt("logs", containerOf(instanceId));
    return result.output() + result.error();
  }

  private List<String> options(MachineSpec spec) {
    List<String> options = new ArrayList<>();
    options.addAll(List.of("--label", network.installation().label()));
    options.addAll(List.of("--label", INSTANCE_LABEL + "=" + spec.instanceId()));
    options.addAll(List.of("--network", network.name(), "--ip", network.newAddress()));
    options.addAll(List.of("--volume", "/var/lib/docker"));
    options.addAll(SharedFolder.mount(network.installation()));
    options.addAll(List.of("--env", "APIARIST_IMDS=" + requireReachable(spec.metadataService())));
    options.addAll(List.of("--env", "APIARIST_LINK_LOCAL=" + linkLocal));
    options.addAll(List.of("--env", "AWS_ENDPOINT_URL_ECR=" + spec.ecr()));
    options.addAll(List.of("--add-host", Ecr.REGISTRY + ":" + ECR_ADDRESS));
    options.addAll(List.of("--env", "APIARIST_ENGINE_OPTIONS=" + engineOptions()));
    spec.size()
        .ifPresent(
            size -> {
              options.addAll(List.of("--env", "APIARIST_CPUS=" + size.cpus()));
              options.addAll(List.of("--env", "APIARIST_MEMORY_KIB=" + (size.memoryBytes() >> 10)));
            });
    options.addAll(List.of("--env", "APIARIST_CPU_PERCENT=" + cpuPercent(spec)));
    capabilities.forEach(capability -> options.addAll(List.of("--cap-add", capability)));
    options.addAll(UNCONFINED);
    return options;
  }

  private static String cpuPercent(MachineSpec spec) {
    String share = spec.tags().getOrDefault(CPU_SHARE_TAG, "100%");
    if (!share.matches("([1-9][0-9]?|100)%")) {
      throw new IllegalArgumentException(
          "the tag %s is %s, but must be within 1%% to 100%%".formatted(CPU_SHARE_TAG, share));
    }
    return share.replace("%", "");
  }

  private String engineOptions() {
    String options =
        "--insecure-registry=%s --insecure-registry=%s"
            .formatted(registry.forMachines(), Ecr.REGISTRY);
    return names == NameResolution.NONE ? options + " --dns=127.0.0.1" : options;
  }

  private static String requireReachable(URI metadataService) {
    if (!"http".equals(metadataService.getScheme())
        || metadataService.getPort() < 0
        || LOOPBACK.contains(metadataService.getHost())) {
      throw new IllegalArgumentException(
          "a machine cannot reach the metadata service "
              + metadataService
              + ": use http, a port, and the gateway address of the machines' network");
    }
    return metadataService.toString();
  }

  private ProgramException startFailure(String container) {
    String log = docker.attempt("logs", "--tail", "5", container).output();
    docker.removeContainers(List.of(container));
    return new ProgramException("machine " + container + " stopped right after its start: " + log);
  }

  private String containerOf(String instanceId) {
    return network.installation().nameOf(instanceId);
  }

  /** Returns the name that {@code machine.sh} gives the machine with this address. */
  public static String hostname(String address) {
    return "ip-" + address.replace('.', '-') + ".ec2.internal";
  }
}
