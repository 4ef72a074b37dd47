package dev.apiarist.infra.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.bootstrap.EnvironmentMapping;
import dev.apiarist.handler.FunctionSettings;
import dev.apiarist.infra.Synthesis;
import dev.apiarist.infra.config.ClusterConfig;
import dev.apiarist.infra.config.ClusterConfig.GroupConfig;
import dev.apiarist.infra.config.ConfigReader;
import dev.apiarist.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Synthesised stacks for tests. Each is synthesised once per JVM. */
public final class Stacks {
  /** The configuration at the repository's root. */
  public static final Path EXAMPLE = Path.of("..", "apiarist.yaml");

  /** A cluster with both kinds of roles for containers. */
  public static final String ROLES =
      """
      cluster: hive
      groups: {web: {max: 2}}
      roles:
        orders: {policies: ["arn:aws:iam::aws:policy/AmazonSQSFullAccess"]}
        billing: {arn: "arn:aws:iam::123456789012:role/billing"}
      """;

  /** A cluster with non-default values for most settings. */
  public static final String RICH =
      """
      cluster: big-hive
      defaultGroup: gpu
      registryMirror: http://127.0.0.1:5001
      admins: ["arn:aws:iam::123456789012:role/admin"]
      network: {cidr: 192.168.0.0/20, zones: 2, natGateways: 2, zonalShift: true}
      managers:
        count: 5
        instanceType: m7i.large
        availability: active
        diskSize: 100GiB
        tags: {team: bees}
        targetGroups:
          - arn:aws:elasticloadbalancing:eu-west-1:123456789012:targetgroup/traefik/0123456789abcdef
      groups:
        web:
          max: 10
          targetGroups:
            - arn:aws:elasticloadbalancing:eu-west-1:123456789012:targetgroup/shop/fedcba9876543210
          securityGroups: [sg-0123456789abcdef0]
          policies: ["arn:aws:iam::aws:policy/AmazonS3ReadOnlyAccess"]
          instanceTypes: [m7g.large, m6g.large]
          spot: 70%
          tags: {docker.role: 'front "end"', team: bees}
          scaling:
            pendingTasks: 2
            reservedAbove: 80%
            reservedBelow: 30%
            upAfter: 3m
            downAfter: 20m
        gpu:
          min: 2
          max: 4
          instanceType: g5.xlarge
          metadataHops: 2
          tags: {team: bees}
          capacity:
            scaleDown: off
            maxUnavailable: 1
            priority: -1
            headroom: {tasks: 1, cpus: 2.5, memory: 512MiB, constraints: ["node.labels.disk==ssd"]}
      capacity: {scaleDown: on, consolidateAfter: 30m, releaseStuckTasks: off}
      image: {from: debian-13, pipeline: build}
      labels: {prefixes: [docker., swarm.], stripPrefix: true}
      environment:
        team: TEAM
        example.db.host: {name: DB_HOST, default: db}
      timeouts: {join: 20m, drain: 1h30m, downGrace: 90s}
      functions: {architecture: x86_64, memory: 2GiB}
      webhook:
        concurrency: 9
        requestsPerMinute: 60
        promoteHostAccess: true
        coolDown: 2m
        stabiliseUp: 1m
        stabiliseDown: 10m
        alarmRepeat: 0s
        pathPrefix: /scaler
        snsTopics: ["arn:aws:sns:eu-west-1:123456789012:alarms"]
      rotate: {webhookToken: 3, keepPreviousToken: false, clientCertificate: 2}
      metrics: {services: 50, groups: false}
      notify:
        alertmanager: https://alerts.example.com/alertmanager
        alertDuration: 1m
        slack: /team/slack-webhook
        topic: arn:aws:sns:eu-west-1:123456789012:ops
        eventBus: ops
        email: ops@example.com
        results: [failed, at-minimum]
        kinds: [scale-nodes, join]
      logs: {retention: 90d}
      """;

  /**
   * A cluster with named zones, a file system and block volumes, without flow logs and reserved
   * concurrency.
   */
  public static final String CHEAP =
      """
      cluster: hive
      groups: {web: {max: 1}}
      network: {zones: [us-east-1a, us-east-1d], flowLogs: false}
      webhook: {concurrency: 0}
      storage: {efs: true, volumes: true}
      """;

  /** A cluster in an existing VPC. */
  public static final String GIVEN =
      """
      cluster: guest
      network:
        vpcId: vpc-0123456789abcdef0
        subnets: [subnet-0aaaaaaaaaaaaaaaa, subnet-0bbbbbbbbbbbbbbbb]
      managers: {count: 1}
      groups: {web: {max: 2}}
      image: {from: ami-0123456789abcdef0, rootDevice: /dev/sda1}
      """;

  /** A cluster in an existing VPC with a load balancer, a domain and all protocols. */
  public static final String INGRESS =
      """
      cluster: shop
      network:
        vpcId: vpc-0123456789abcdef0
        subnets: [subnet-0aaaaaaaaaaaaaaaa, subnet-0bbbbbbbbbbbbbbbb]
        publicSubnets: [subnet-0cccccccccccccccc, subnet-0dddddddddddddddd]
      groups: {web: {max: 2}, front: {min: 2, max: 4}}
      ingress:
        group: front
        ports: [80, 443, 5432/tcp, 514/udp, 53/tcp+udp]
        domain: shop.example.com
        zone: Z0123456789ABC
      """;

  /** The same for two ranges of addresses, with ports that services open. */
  public static final String PUBLISH =
      INGRESS + "  publish: 8000-8999\n  from: [192.0.2.0/24, 198.51.100.0/24]\n";

  /** A cluster whose groups have nodes of several sizes. */
  public static final String SIZES =
      """
      cluster: hive
      groups:
        web: {min: 1, max: 10, sizes: any, tags: {team: bees}}
        batch: {max: 4, instanceType: m7i.large, sizes: any, spot: 100%}
        few: {max: 2, instanceType: m7g.large, sizes: [m7g.xlarge, r7g.large]}
      """;

  private static final String SETTINGS = "APIARIST_SETTINGS";

  private static final Map<String, StackView> SYNTHESISED = new ConcurrentHashMap<>();

  private Stacks() {}

  /** The stack for the repository's example configuration. */
  public static StackView example() {
    return SYNTHESISED.computeIfAbsent("example", name -> synthesise(ConfigReader.read(EXAMPLE)));
  }

  /** The stack for {@link #RICH}. */
  public static StackView rich() {
    return of(RICH);
  }

  /** The stack for {@link #GIVEN}. */
  public static StackView given() {
    return of(GIVEN);
  }

  /** The stack for a configuration in YAML. */
  public static StackView of(String yaml) {
    return SYNTHESISED.computeIfAbsent(
        yaml, text -> synthesise(ConfigReader.parse("test.yaml", text)));
  }

  /** Synthesises a stack without the cache. */
  public static StackView synthesise(ClusterConfig config) {
    requireUsable(config);
    return new StackView(
        Synthesis.synthesise(config, Optional.empty(), artifact(), temporary("assembly")));
  }

  /** Checks that the functions start with a configuration, and that all groups' nodes can join. */
  public static ClusterConfig requireUsable(ClusterConfig config) {
    EnvironmentMapping mapping = functionSettings(config).environment();
    Stream.concat(
            Stream.of(config.managers().tags()), config.groups().stream().map(GroupConfig::tags))
        .forEach(tags -> assertThat(mapping.resolve(tags.values()).faults()).isEmpty());
    return config;
  }

  /** Starts each function with its own variables, and returns the settings of all. */
  public static FunctionSettings functionSettings(ClusterConfig config) {
    FunctionEnvironment environment =
        new FunctionEnvironment(
            config, new ResourceNames(config.cluster()), "queue", List.of(), Optional.empty());
    return functionSettings(Stream.of(FunctionKind.values()).map(environment::of).toList());
  }

  /** Merges the variables of all functions, which have only the keys that each reads. */
  public static FunctionSettings functionSettings(List<Map<String, String>> functions) {
    Map<String, String> all = new HashMap<>();
    Map<String, @Nullable Object> settings = new HashMap<>();
    for (Map<String, String> variables : functions) {
      FunctionSettings.read(variables);
      all.putAll(variables);
      Json.parseObject(variables.getOrDefault(SETTINGS, "{}"))
          .forEach(
              (name, value) -> {
                if (settings.putIfAbsent(name, value) instanceof Map<?, ?> section) {
                  Json.asObject(section).putAll(Json.asObject(value));
                }
              });
    }
    all.computeIfPresent(SETTINGS, (_, _) -> Json.write(settings));
    return FunctionSettings.read(all);
  }

  /** Creates a fake artifact for the functions. Templates contain only its hash. */
  public static Path artifact() {
    try {
      return Files.writeString(temporary("artifact").resolve("apiarist-lambda.zip"), "functions");
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
  }

  private static Path temporary(String prefix) {
    try {
      return Files.createTempDirectory(Path.of("target"), prefix);
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
  }
}
