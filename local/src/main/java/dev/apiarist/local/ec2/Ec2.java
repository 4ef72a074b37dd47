package dev.apiarist.local.ec2;

import static dev.apiarist.local.ec2.Ec2Protocol.error;

import dev.apiarist.local.autoscaling.GroupDefinition.Placement;
import dev.apiarist.local.autoscaling.GroupDefinition.TemplateVersion;
import dev.apiarist.local.autoscaling.InstanceFleet;
import dev.apiarist.local.autoscaling.InstanceFleet.Health;
import dev.apiarist.local.aws.AwsException;
import dev.apiarist.local.aws.AwsRequest;
import dev.apiarist.local.aws.AwsResponse;
import dev.apiarist.local.aws.AwsService;
import dev.apiarist.local.aws.XmlWriter;
import dev.apiarist.local.ec2.Ec2Instance.State;
import dev.apiarist.local.events.CloudEvent;
import dev.apiarist.local.events.EventSink;
import dev.apiarist.local.iam.Identities;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * EC2: launch templates, instances and volumes. Each instance runs on a machine from {@link
 * Machines} and has its own metadata service and credentials. Machines start and stop in the
 * background. When a machine stops unexpectedly, its instance becomes stopped.
 */
public final class Ec2 implements AwsService, InstanceFleet, AutoCloseable {
  private static final Duration INTERRUPTION_NOTICE = Duration.ofMinutes(2);

  /** The size of the console output in bytes. */
  private static final int CONSOLE = 64 * 1024;

  private final URI nodeEndpoint;
  private final Machines machines;
  private final Identities identities;
  private final EventSink events;
  private final InstantSource clock;
  private final SecureRandom random = new SecureRandom();
  private final Map<TemplateVersion, LaunchTemplate> templates = new ConcurrentHashMap<>();
  private final Map<String, Ec2Instance> instances = new ConcurrentHashMap<>();
  private final Map<String, Imds> metadata = new ConcurrentHashMap<>();
  private final Map<String, Instant> interruptions = new ConcurrentHashMap<>();
  private final Set<String> disruptedZones = ConcurrentHashMap.newKeySet();
  private final Set<String> rebooting = ConcurrentHashMap.newKeySet();
  private final InstanceEvents scheduledEvents = new InstanceEvents();
  private final Volumes volumes;
  private final Set<Thread> backgroundThreads = ConcurrentHashMap.newKeySet();
  private volatile Duration ageAtLaunch = Duration.ZERO;

  /**
   * Creates EC2 without instances.
   *
   * @param nodeEndpoint the URL of the AWS services that machines call. Their metadata services use
   *     the same address
   */
  public Ec2(
      URI nodeEndpoint,
      Machines machines,
      Identities identities,
      EventSink events,
      InstantSource clock) {
    this.nodeEndpoint = nodeEndpoint;
    this.machines = machines;
    this.identities = identities;
    this.events = events;
    this.clock = clock;
    this.volumes = new Volumes(instances, machines.disks(), clock);
  }

  /** Adds a launch template, or a version of an existing one. Its name is also its ID. */
  public TemplateVersion add(LaunchTemplate template) {
    long earlier =
        templates.values().stream().filter(it -> it.name().equals(template.name())).count();
    TemplateVersion added = new TemplateVersion(template.name(), String.valueOf(earlier + 1));
    templates.put(added, template);
    return added;
  }

  /**
   * Interrupts a Spot instance: emits the interruption warning, and terminates the instance two
   * minutes later. The ARN in the event contains a zone and no account, as in
   * https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/spot-instance-termination-notices.html.
   *
   * @throws IllegalArgumentException when there is no such instance
   */
  public void interrupt(String instanceId) {
    Ec2Instance instance = instances.get(instanceId);
    if (instance == null) {
      throw new IllegalArgumentException("there is no instance " + instanceId);
    }
    Instant now = clock.instant();
    interruptions.put(instanceId, now.plus(INTERRUPTION_NOTICE));
    events.emit(
        new CloudEvent(
            "aws.ec2",
            "EC2 Spot Instance Interruption Warning",
            List.of(
                "arn:aws:ec2:%s:instance/%s".formatted(instance.placement().zone(), instanceId)),
            Map.of("instance-id", instanceId, "instance-action", "terminate"),
            now));
  }

  public InstanceEvents scheduledEvents() {
    return scheduledEvents;
  }

  /** Makes the instances of an Availability Zone unreadable. Their machines run on. */
  public void disrupt(String zone) {
    disruptedZones.add(zone);
  }

  public void endDisruption(String zone) {
    disruptedZones.remove(zone);
  }

  /** Gives new instances a launch time in the past, for tests of what waits for their age. */
  public void backdateLaunches(Duration age) {
    ageAtLaunch = age;
  }

  /** Terminates interrupted instances two minutes after their warning. */
  public void tick() {
    Instant now = clock.instant();
    interruptions.forEach(
        (instance, end) -> {
          if (!end.isAfter(now) && interruptions.remove(instance, end)) {
            terminate(instance);
          }
        });
  }

  @Override
  public String signingName() {
    return "ec2";
  }

  @Override
  public AwsResponse handle(AwsRequest request) {
    return switch (request.operation()) {
      case "DescribeInstances" -> {
        instances.values().forEach(this::updateState);
        yield DescribeInstances.instances(request, instances, disruptedZones, volumes);
      }
      case "DescribeInstanceStatus" -> {
        instances.values().forEach(this::updateState);
        yield scheduledEvents.describe(request, instances, disruptedZones);
      }
      case "GetConsoleOutput" -> consoleOutput(request);
      case "DescribeInstanceTypes" -> DescribeInstances.types(request, machines.size());
      case "AssignPrivateIpAddresses" -> assignAddress(request);
      case "ModifyInstanceAttribute" -> {
        String id = requireInstance(Ec2Protocol.required(request.form(), "InstanceId"));
        yield volumes.modifyMapping(request, Objects.requireNonNull(instances.get(id)));
      }
      case "RebootInstances" -> reboot(request);
      case "TerminateInstances" -> changeEach(request, this::terminate);
      case "StopInstances" -> changeEach(request, this::stop);
      case "StartInstances" -> changeEach(request, this::startIfStopped);
      default -> volumes.handle(request);
    };
  }

  private AwsResponse reboot(AwsRequest request) {
    String id =
        requireInstance(request.form(Set.of("InstanceId.1")).getOrDefault("InstanceId.1", ""));
    start("reboot-" + id, () -> reboot(id));
    return AwsResponse.xml(Ec2Protocol.response(request).end());
  }

  /** Restarts a machine, which counts as running meanwhile. Its services start after this call. */
  public void reboot(String instanceId) {
    rebooting.add(instanceId);
    try {
      machines.powerOff(instanceId);
      machines.powerOn(instanceId);
    } finally {
      rebooting.remove(instanceId);
    }
  }

  /** Errors as in https://docs.aws.amazon.com/AWSEC2/latest/APIReference/errors-overview.html */
  private void startIfStopped(String id) {
    Ec2Instance instance = Objects.requireNonNull(instances.get(requireInstance(id)));
    updateState(instance);
    switch (instance.state()) {
      case STOPPED -> start(id);
      case PENDING, RUNNING -> {}
      case STOPPING, SHUTTING_DOWN, TERMINATED ->
          throw error(
              "IncorrectInstanceState",
              "The instance '%s' is not in a state from which it can be started.",
              id);
    }
  }

  private String requireInstance(String id) {
    if (!instances.containsKey(id)) {
      throw error("InvalidInstanceID.NotFound", "The instance ID '%s' does not exist", id);
    }
    return id;
  }

  private static AwsResponse changeEach(AwsRequest request, Consumer<String> change) {
    Map<String, String> form = new TreeMap<>(request.form());
    AwsRequest.requireKnown(request.name(), form.keySet(), it -> it.startsWith("InstanceId."));
    XmlWriter xml = Ec2Protocol.response(request).open("instancesSet");
    for (String id : form.values()) {
      change.accept(id);
      xml.open("item").text("instanceId", id).close();
    }
    return AwsResponse.xml(xml.end());
  }

  /**
   * Assigns a secondary address. As on EC2, the machine must configure it itself. Errors have EC2's
   * texts (https://github.com/JamesWoolfenden/terraform-aws-cassandra/issues/18,
   * https://docs.ansible.com/ansible/2.9/modules/ec2_eni_module.html).
   */
  private AwsResponse assignAddress(AwsRequest request) {
    Map<String, String> form = request.form(Set.of("NetworkInterfaceId", "PrivateIpAddress.1"));
    String address = form.getOrDefault("PrivateIpAddress.1", "");
    String id = form.getOrDefault("NetworkInterfaceId", "");
    Ec2Instance instance =
        instances.values().stream()
            .filter(each -> each.networkInterface().equals(id) && each.state() == State.RUNNING)
            .findFirst()
            .orElseThrow(
                () ->
                    error(
                        "InvalidNetworkInterfaceID.NotFound",
                        "The networkInterface ID '%s' does not exist",
                        id));
    for (Ec2Instance other : instances.values()) {
      if (other.hasAddress(address)) {
        if (!other.placement().equals(instance.placement())) {
          throw invalid("Address %s does not fall within the subnet's address range", address);
        } else if (other.state() != State.TERMINATED) {
          throw invalid("[%s] assigned, but move is not allowed.", address);
        }
      }
    }
    instance.secondaryAddresses().add(address);
    return AwsResponse.xml(Ec2Protocol.response(request).text("return", true).end());
  }

  private static AwsException invalid(String message, String address) {
    return new AwsException(400, "InvalidParameterValue", message.formatted(address));
  }

  private AwsResponse consoleOutput(AwsRequest request) {
    String id = request.form(Set.of("InstanceId", "Latest")).getOrDefault("InstanceId", "");
    byte[] output = machines.console(requireInstance(id)).getBytes(StandardCharsets.UTF_8);
    byte[] last = Arrays.copyOfRange(output, Math.max(0, output.length - CONSOLE), output.length);
    return AwsResponse.xml(
        Ec2Protocol.response(request)
            .text("instanceId", id)
            .text("output", Base64.getEncoder().encodeToString(last))
            .end());
  }

  @Override
  public String launch(
      TemplateVersion version,
      Optional<String> type,
      Placement placement,
      Map<String, String> groupTags) {
    LaunchTemplate template = type.map(template(version)::with).orElse(template(version));
    String id = "i-0" + HexFormat.of().toHexDigits(random.nextLong());
    Map<String, String> tags = new LinkedHashMap<>(template.tags());
    tags.putAll(groupTags);
    Instant launched = clock.instant().minus(ageAtLaunch);
    Ec2Instance instance =
        new Ec2Instance(
            id,
            template,
            placement,
            tags,
            identities.assume(template.role(), id),
            launched,
            launched,
            new CompletableFuture<>(),
            new CopyOnWriteArrayList<>(),
            new AtomicReference<>(State.PENDING));
    volumes.addRoot(instance);
    instances.put(id, instance);
    start("boot-" + id, () -> boot(instance));
    return id;
  }

  @Override
  public long cpusAfterLaunch(TemplateVersion version, Optional<String> type) {
    return cpus(type.orElse(template(version).instanceType()))
        + instances.values().stream()
            .filter(it -> it.state() == State.PENDING || it.state() == State.RUNNING)
            .mapToLong(it -> cpus(it.template().instanceType()))
            .sum();
  }

  private int cpus(String type) {
    return InstanceTypes.size(type, machines.size()).cpus();
  }

  @Override
  public void terminate(String instanceId) {
    Ec2Instance instance = instances.get(instanceId);
    if (instance != null && instance.advanceTo(State.SHUTTING_DOWN)) {
      start("terminate-" + instanceId, () -> shutDown(instance));
    }
  }

  @Override
  public void stop(String instanceId) {
    Ec2Instance instance = instances.get(instanceId);
    if (instance != null && instance.advanceTo(State.STOPPING)) {
      start(
          "stop-" + instanceId,
          () -> {
            machines.powerOff(instanceId);
            instance.advanceTo(State.STOPPED);
          });
    }
  }

  @Override
  public void start(String instanceId) {
    Ec2Instance instance =
        instances.computeIfPresent(
            instanceId, (_, old) -> old.isTerminating() ? old : old.startedAgain(clock.instant()));
    if (instance != null && !instance.isTerminating()) {
      start(
          "start-" + instanceId,
          () -> {
            machines.powerOn(instanceId);
            if (!instance.advanceTo(State.RUNNING)) {
              removeMachine(instance);
            }
          });
    }
  }

  @Override
  public Health health(String instanceId) {
    Ec2Instance instance = instances.get(instanceId);
    if (instance == null) {
      return Health.TERMINATED;
    }
    updateState(instance);
    return switch (instance.state()) {
      case PENDING -> Health.PENDING;
      case RUNNING, STOPPING -> Health.RUNNING;
      case STOPPED -> Health.STOPPED;
      case SHUTTING_DOWN, TERMINATED -> Health.TERMINATED;
    };
  }

  /** The private address of an instance. Empty until its machine has started. */
  public Optional<String> privateAddress(String instanceId) {
    return Optional.ofNullable(instances.get(instanceId))
        .map(instance -> instance.address().getNow(""))
        .filter(address -> !address.isEmpty());
  }

  /**
   * Terminates all instances, including those that are booting, and waits until their machines are
   * removed.
   */
  @Override
  public void close() {
    instances.keySet().forEach(this::terminate);
    try {
      for (Thread each : List.copyOf(backgroundThreads)) {
        each.join();
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    metadata.values().forEach(Imds::close);
    machines.disks().close();
  }

  private void start(String name, Runnable step) {
    backgroundThreads.removeIf(thread -> thread.getState() == Thread.State.TERMINATED);
    backgroundThreads.add(Thread.ofVirtual().name(name).start(step));
  }

  private void boot(Ec2Instance instance) {
    Imds imds = new Imds(instance, clock, nodeEndpoint.getHost());
    metadata.put(instance.id(), imds);
    try {
      if (instance.state() == State.PENDING) {
        LaunchTemplate template = instance.template();
        instance
            .address()
            .complete(
                machines.start(
                    new MachineSpec(
                        instance.id(),
                        template.userData(),
                        template.imageId(),
                        instance.tags(),
                        imds.uri(),
                        nodeEndpoint,
                        Optional.of(
                            InstanceTypes.size(template.instanceType(), machines.size())))));
      }
      if (!instance.advanceTo(State.RUNNING)) {
        removeMachine(instance);
      }
    } catch (RuntimeException failed) {
      System.getLogger(Ec2.class.getName())
          .log(Level.ERROR, "cannot start the machine of " + instance.id(), failed);
      shutDown(instance);
    }
  }

  private void shutDown(Ec2Instance instance) {
    instance.advanceTo(State.SHUTTING_DOWN);
    removeMachine(instance);
    volumes.releaseRoot(instance.id());
    instance.advanceTo(State.TERMINATED);
  }

  private void removeMachine(Ec2Instance instance) {
    volumes
        .rootToKeep(instance.id())
        .ifPresentOrElse(
            volume -> machines.stopAndKeepDisk(instance.id(), volume),
            () -> machines.stop(instance.id()));
    Optional.ofNullable(metadata.remove(instance.id())).ifPresent(Imds::close);
  }

  private void updateState(Ec2Instance instance) {
    // A reboot may end while the machine is read, or begin.
    if (instance.state() == State.RUNNING
        && !rebooting.contains(instance.id())
        && !machines.isRunning(instance.id())
        && !rebooting.contains(instance.id())) {
      instance.advanceTo(State.STOPPED);
    }
  }

  /** Returns a version of a launch template. */
  public LaunchTemplate template(TemplateVersion version) {
    return Optional.ofNullable(templates.get(version))
        .orElseThrow(() -> new IllegalArgumentException("there is no launch template " + version));
  }
}
