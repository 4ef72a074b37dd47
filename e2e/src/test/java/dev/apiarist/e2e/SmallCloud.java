package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.aws.AwsClients;
import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.WebhookClient;
import dev.apiarist.cli.demo.ClusterProbe;
import dev.apiarist.cli.deploy.SynthesisedCheckout;
import dev.apiarist.cli.maintain.UpgradeCommand;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.Pool;
import dev.apiarist.docker.DockerSwarmClientFactory;
import dev.apiarist.json.Json;
import dev.apiarist.local.aws.Bytes;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.cloud.LocalCloud;
import dev.apiarist.local.cloud.LocalCloudOptions;
import dev.apiarist.local.cloud.TemplateVersions;
import dev.apiarist.local.ec2.LaunchTemplate;
import dev.apiarist.local.ec2.Machines;
import dev.apiarist.local.engine.DemoImages;
import dev.apiarist.local.engine.DjangoImage;
import dev.apiarist.local.engine.DockerMachines;
import dev.apiarist.local.engine.EngineFixture;
import dev.apiarist.local.engine.ExistingNodes;
import dev.apiarist.local.engine.ImageRegistry;
import dev.apiarist.local.engine.MachineNetwork;
import dev.apiarist.local.engine.NameResolution;
import dev.apiarist.local.engine.PostgresImage;
import dev.apiarist.local.lambda.Lambda;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.program.Polling;
import dev.apiarist.program.Wait;
import dev.apiarist.store.ControllerLease;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.Decision;
import dev.apiarist.store.Locks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * A local cloud in this JVM with a small cluster. Like {@code ./apiarist up}, it runs the
 * synthesised stack, the artifact that would be deployed, and real Docker engines. Without a Docker
 * engine it fails to start, with Docker's message.
 */
final class SmallCloud implements AutoCloseable {
  static final String CLUSTER = "small";
  static final String WEB = "web";

  /** One manager, and one or two workers. */
  static final String CONFIGURATION =
      """
      cluster: small
      managers: {count: 1}
      groups:
        web: {min: 1, max: 2}
      """;

  private static final Duration SCHEDULE = Duration.ofSeconds(15);
  private static final int WHOLE_JOURNAL = 1000;
  private static final List<String> CREDENTIALS =
      List.of("ca-certificate", "client-certificate", "client-key");

  /** Each keeps its connections, which saves a TLS handshake for every look at the swarm. */
  private final Map<DockerSwarmClientFactory.Credentials, DockerSwarmClientFactory> factories =
      new ConcurrentHashMap<>();

  private final EngineFixture engine;
  private final Checkout checkout;
  private final Machines machines;
  private final ImageRegistry registry;
  private final LocalCloud cloud;
  private final AwsClients aws;

  private SmallCloud(
      EngineFixture engine,
      MachineNetwork network,
      ImageRegistry registry,
      Machines machines,
      Checkout checkout) {
    this.engine = engine;
    this.checkout = checkout;
    this.registry = registry;
    this.machines = machines;
    this.cloud =
        LocalCloud.start(
            new LocalCloudOptions(
                checkout.cdkOut(),
                network.gateway(),
                0,
                checkout.state(),
                machines,
                Clock.systemUTC()));
    this.aws = administratorClients(cloud);
  }

  /**
   * Starts the cloud. Its nodes are still booting when this returns.
   *
   * @param home an empty directory, for configuration, template, logs and state
   */
  static SmallCloud start(Path home, String configuration) throws IOException {
    return start(home, nodes -> configuration);
  }

  /**
   * Starts the cloud after other machines.
   *
   * @param configuration starts those machines, if any, and returns the configuration
   */
  static SmallCloud start(Path home, Function<ExistingNodes, String> configuration)
      throws IOException {
    return start(home, configuration, (containers, _) -> containers);
  }

  /**
   * Starts a cloud in which not all instances are containers.
   *
   * @param machines returns what runs the instances, given the usual containers and their network
   */
  static SmallCloud start(
      Path home,
      Function<ExistingNodes, String> configuration,
      BiFunction<Machines, MachineNetwork, Machines> machines)
      throws IOException {
    EngineFixture engine = EngineFixture.open();
    try {
      MachineNetwork network = MachineNetwork.open(engine.docker(), engine.installation());
      ImageRegistry registry =
          ImageRegistry.start(engine.docker(), network, EngineFixture.freePort());
      String text =
          configuration.apply(new ExistingNodes(engine.docker(), network, registry.address()));
      Machines containers =
          new DockerMachines(engine.docker(), network, registry.address(), NameResolution.NONE);
      return new SmallCloud(
          engine,
          network,
          registry,
          machines.apply(containers, network),
          SynthesisedCheckout.at(home, withShortWatch(text)));
    } catch (RuntimeException failed) {
      engine.close();
      throw failed;
    }
  }

  /** Each removal would watch the tasks that have moved for a minute or two. */
  private static String withShortWatch(String configuration) {
    String timeouts = "timeouts: {";
    return configuration.contains(timeouts)
        ? configuration.replace(timeouts, timeouts + "watch: 5s, ")
        : configuration + timeouts + "watch: 5s}\n";
  }

  @Override
  public void close() throws IOException {
    try {
      cloud.close();
    } finally {
      engine.close();
    }
  }

  EngineFixture engine() {
    return engine;
  }

  Checkout checkout() {
    return checkout;
  }

  Machines machines() {
    return machines;
  }

  LocalCloud cloud() {
    return cloud;
  }

  /** The AWS clients of an administrator of this cloud. */
  AwsClients aws() {
    return aws;
  }

  /** The AWS clients of an administrator of a cloud. */
  static AwsClients administratorClients(LocalCloud cloud) {
    return AwsClients.of(administrator(cloud), InstantSource.system());
  }

  /** The environment variables of an administrator of a cloud. */
  static Map<String, String> administrator(LocalCloud cloud) {
    return Map.of(
        "AWS_REGION",
        LocalCloud.REGION,
        "AWS_ACCESS_KEY_ID",
        cloud.administrator().accessKey(),
        "AWS_SECRET_ACCESS_KEY",
        cloud.administrator().secretKey(),
        "AWS_ENDPOINT_URL",
        cloud.awsEndpoint().toString());
  }

  /** A parameter of the cluster, decrypted. */
  String parameter(String name) {
    return Optional.ofNullable(
            aws().parameters("/apiarist/" + CLUSTER).get(List.of(name)).get(name))
        .orElseThrow();
  }

  /** The groups and the swarm, through the clients that the functions use. */
  ClusterProbe cluster() {
    Map<String, String> pem = aws().parameters("/apiarist/" + CLUSTER).get(CREDENTIALS);
    DockerSwarmClientFactory managers =
        factories.computeIfAbsent(
            new DockerSwarmClientFactory.Credentials(
                Objects.requireNonNull(pem.get("ca-certificate")),
                Objects.requireNonNull(pem.get("client-certificate")),
                Objects.requireNonNull(pem.get("client-key"))),
            credentials -> new DockerSwarmClientFactory(() -> credentials));
    return new ClusterProbe(
        aws().autoScalingGroups(CLUSTER),
        () -> managers.connect(managerAddresses()),
        aws().journal(cloud.outputs().getOrDefault("TableName", "")));
  }

  private List<String> managerAddresses() {
    return members("managers").stream().map(member -> address(member.instance().value())).toList();
  }

  String manager() {
    return members("managers").getFirst().instance().value();
  }

  String address(String instanceId) {
    return cloud.services().ec2().privateAddress(instanceId).orElse("not-yet");
  }

  Pool group(String name) {
    return Pool.named(name, aws().autoScalingGroups(CLUSTER).groups()).orElseThrow();
  }

  List<Group.Member> members(String group) {
    return group(group).members();
  }

  /** The instances of the worker group in any state. */
  List<String> workers() {
    return members(WEB).stream().map(member -> member.instance().value()).toList();
  }

  String stateOf(String instanceId) {
    return members(WEB).stream()
        .filter(member -> member.instance().equals(new InstanceId(instanceId)))
        .map(Group.Member::lifecycleState)
        .findFirst()
        .orElse("gone");
  }

  /** The nodes of the swarm that belong to an instance. */
  List<Node> nodesOf(String instanceId) {
    return cluster().swarm().nodes().stream()
        .filter(node -> node.instance().equals(Optional.of(new InstanceId(instanceId))))
        .toList();
  }

  List<Decision> journal() {
    return aws().journal(cloud.outputs().getOrDefault("TableName", "")).recent(WHOLE_JOURNAL);
  }

  /** The decisions in the journal with this kind, subject and outcome. */
  List<Decision> journal(String kind, String subject, Decision.Outcome outcome) {
    return journal().stream()
        .filter(each -> each.kind().equals(kind) && each.subject().name().equals(subject))
        .filter(each -> each.outcome() == outcome)
        .toList();
  }

  /** Scales the workers by one through the webhook and returns its message. */
  String scale(String direction) {
    return post("/v1/scale-nodes?scale=" + direction + "&type=worker&by=1&group=" + WEB);
  }

  /** Posts to the webhook and returns its message. */
  String post(String pathAndQuery) {
    String url = cloud.functionUrl("apiarist-" + CLUSTER + "-webhook").orElseThrow().toString();
    try (WebhookClient webhook = new WebhookClient(url, parameter("webhook-token"))) {
      return webhook.post(pathAndQuery);
    }
  }

  /**
   * Lets new instances of groups boot from another image, as a deployment does.
   *
   * @param groups the short names of the groups
   */
  void deployImage(String image, String... groups) {
    TemplateVersions versions =
        new TemplateVersions(cloud.services().ec2(), cloud.services().autoScaling());
    for (String group : groups) {
      versions.add(
          group,
          old ->
              new LaunchTemplate(
                  old.name(),
                  image,
                  old.instanceType(),
                  old.userData(),
                  old.role(),
                  old.tags(),
                  old.root()));
    }
  }

  /**
   * Runs {@code ./apiarist upgrade} until it is done.
   *
   * @param pause what it does between two looks at the progress
   */
  void upgrade(Runnable pause, String... options) {
    UpgradeCommand command = new UpgradeCommand();
    new CommandLine(command)
        .parseArgs(Stream.concat(Stream.of(CLUSTER), Stream.of(options)).toArray(String[]::new));
    command.run(
        aws().autoScalingGroups(CLUSTER),
        aws().leases("apiarist-" + CLUSTER),
        () -> Json.parseObject(WebhookApi.of(this).send("GET", "/v1/status", "").body()),
        InstantSource.system(),
        pause,
        System.out);
  }

  /** The cluster as commands see it. */
  Cluster forCommands() {
    return Cluster.onAws(CLUSTER, administrator(cloud));
  }

  /** Adds a worker and returns its instance ID. */
  String addWorker() {
    List<String> before = workers();
    assertThat(scale("up")).contains(String.valueOf(before.size() + 1));
    await("a new instance", () -> workers().size() == before.size() + 1);
    return workers().stream().filter(each -> !before.contains(each)).findFirst().orElseThrow();
  }

  /**
   * Invokes the controller as its queue does. A running controller makes another pass. The pass
   * includes the work that is due once a minute.
   */
  void wakeController() {
    new ControllerMemory(aws().leases("apiarist-" + CLUSTER), Instant.now())
        .forget(ClusterState.MINUTE_DONE, ControllerMemory.CLUSTER);
    Lambda lambda = cloud.services().lambda();
    lambda.invokeAsync(
        lambda.find("apiarist-" + CLUSTER + "-controller").orElseThrow(),
        Bytes.utf8("{\"Records\":[{\"body\":\"{}\"}]}"));
  }

  /**
   * Kills the controller's processes and starts another. On AWS the next one would wait some
   * minutes until their lease and locks have expired. Here these are taken as if that time had
   * passed.
   */
  void killController() {
    cloud.services().lambda().find("apiarist-" + CLUSTER + "-controller").stream()
        .flatMap(controller -> controller.processIds().stream())
        .flatMap(process -> ProcessHandle.of(process).stream())
        .forEach(ProcessHandle::destroyForcibly);
    String table = cloud.outputs().getOrDefault("TableName", "");
    Instant later = Instant.now().plus(Duration.ofHours(1));
    Locks locks = aws().locks(table);
    for (String key : List.of("capacity##removals", "capacity#" + WEB)) {
      Locks.Lock lock = locks.take(key, later, SCHEDULE, Duration.ZERO).orElseThrow();
      locks.release(lock, lock.note());
    }
    ControllerLease lease = aws().controllerLease(table);
    assertThat(lease.take("test", later, later)).isPresent();
    lease.release("test");
    wakeController();
  }

  /** The lines of a function's log, oldest first. */
  List<String> log(String function) {
    Path logs = checkout.state().resolve("logs");
    return read(logs.resolve("apiarist-" + CLUSTER + "-" + function + ".log")).lines().toList();
  }

  void awaitInService(String instanceId) {
    await(instanceId + " in service", () -> stateOf(instanceId).equals("InService"));
  }

  void awaitReplicas(String service, long replicas) {
    await(
        replicas + " tasks of " + service,
        () -> cluster().runningCount(service) == replicas && cluster().isComplete(service));
  }

  /** The IDs of a service's running tasks. */
  Set<String> runningTasks(String service) {
    ServiceId id = cluster().swarm().service(service).id();
    return cluster().swarm().state().tasks().stream()
        .filter(task -> task.service().equals(id) && task.isRunning())
        .map(Task::id)
        .collect(Collectors.toSet());
  }

  /** Counts the running tasks of a service again and again, until a change has finished. */
  List<Long> countReplicasDuring(String service, Runnable change) {
    AtomicBoolean counting = new AtomicBoolean(true);
    CompletableFuture<List<Long>> counts =
        CompletableFuture.supplyAsync(
            () -> {
              List<Long> measured = new ArrayList<>();
              while (counting.get()) {
                await("an answer", () -> measured.add(cluster().runningCount(service)));
                Polling.pause(Duration.ofMillis(50));
              }
              return measured;
            },
            Thread::startVirtualThread);
    try {
      change.run();
    } finally {
      counting.set(false);
    }
    return counts.join();
  }

  /** Starts a service of idle web servers. */
  void deploy(String name, int replicas) {
    deploy(name, replicas, "");
  }

  /**
   * Starts a service of idle web servers.
   *
   * @param options further options of {@code docker service create}
   */
  void deploy(String name, int replicas, String options) {
    run(
        "docker service create --quiet --detach --endpoint-mode dnsrr --name %s --replicas %d %s %s"
            .formatted(name, replicas, options, images().publishWhoami("1")));
  }

  /** Deploys {@code stacks/ingress} with a router that stops within seconds. */
  void deployRouter() {
    deployBundled("ingress", "LEAVE_SECONDS=2 HAPROXY_IMAGE=" + images().publishRouter());
  }

  /** Runs the script of a folder in {@code stacks} on a manager, with these variables. */
  void deployBundled(String folder, String variables) {
    copy(Path.of("../stacks", folder), "/" + folder);
    run(
        "%s WEBHOOK_URL=%s WEBHOOK_TOKEN=%s sh /%s/deploy.sh"
            .formatted(variables, webhookUrl(), parameter("webhook-token"), folder));
  }

  String webhookUrl() {
    return Objects.requireNonNull(cloud.outputs().get("WebhookUrl"));
  }

  /** Waits until every manager exchanges the names of tasks with these workers. */
  void awaitGossipWith(List<String> workers) {
    List<String> addresses = workers.stream().map(this::address).toList();
    await(
        "the gossip",
        () ->
            members("managers").stream()
                .allMatch(it -> gossipPeers(it.instance().value()).containsAll(addresses)));
  }

  List<String> gossipPeers(String instance) {
    String peers =
        "docker network inspect ingress --format '{{range .Peers}}{{println .IP}}{{end}}'";
    return engine.tryExec(instance, peers).lines().toList();
  }

  /** Lets all nodes leave at once that would keep the data of removed services for a day. */
  void giveUpLocalData() {
    await(
        "no node with data",
        () -> {
          List<Node> nodes =
              cluster().swarm().nodes().stream()
                  .filter(it -> it.nodeLabels().containsKey(LabelKeys.DATA))
                  .toList();
          // Docker refuses the change if the controller has just changed the node.
          nodes.forEach(
              it ->
                  engine.tryExec(
                      manager(),
                      "docker node update --label-rm " + LabelKeys.DATA + " " + it.id()));
          return nodes.isEmpty();
        });
  }

  /** Runs a script on a manager. */
  void run(String script) {
    engine.exec(manager(), script);
  }

  /** Copies a folder of this machine to a manager. */
  void copy(Path folder, String target) {
    engine.copy(folder, manager(), target);
  }

  DemoImages images() {
    return new DemoImages(engine.docker(), registry.address());
  }

  /** Publishes the {@link DjangoImage} and returns its name for services. */
  String publishDjango() {
    return DjangoImage.publish(engine.docker(), registry.address());
  }

  /** Publishes PostgreSQL and returns the image name for services. */
  String publishPostgres() {
    return PostgresImage.publish(engine.docker(), registry.address());
  }

  /**
   * Waits for a condition, and wakes the controller meanwhile. What no event reports, the
   * controller sees when its schedule starts it once a minute. Here it starts more often.
   */
  void await(String what, BooleanSupplier condition) {
    AtomicReference<Instant> nextWake = new AtomicReference<>(Instant.now().plus(SCHEDULE));
    Wait.ENGINES
        .explainedBy(this::diagnosis)
        .until(
            what,
            () -> {
              if (Instant.now().isAfter(nextWake.get())) {
                nextWake.set(Instant.now().plus(SCHEDULE));
                wakeController();
              }
              return condition.getAsBoolean();
            });
  }

  private String diagnosis() {
    StringBuilder text = new StringBuilder();
    for (Group group : aws().autoScalingGroups(CLUSTER).groups()) {
      for (Group.Member member : group.allInstances().toList()) {
        text.append(member).append('\n').append(machines.console(member.instance().value()));
      }
    }
    journal().stream().limit(20).forEach(decision -> text.append(decision).append('\n'));
    try {
      cluster().swarm().history().tasks().forEach(task -> text.append(task).append('\n'));
    } catch (DependencyException unreachable) {
      text.append("no tasks: ").append(unreachable.getMessage()).append('\n');
    }
    return text.toString();
  }

  /** Quotes a string so that both YAML and JSON can read it. */
  static String quoted(String value) {
    return Json.write(value);
  }

  static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
