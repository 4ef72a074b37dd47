package dev.apiarist.infra.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.groups.Tuple.tuple;

import dev.apiarist.SavedFormats;
import dev.apiarist.bootstrap.EnvironmentMapping;
import dev.apiarist.bootstrap.SecretRotation;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.TagLabelMapping;
import dev.apiarist.handler.FunctionSettings;
import dev.apiarist.http.WebhookSettings;
import dev.apiarist.infra.config.ClusterConfig.GroupConfig;
import dev.apiarist.infra.config.MachineImage.Pipeline;
import dev.apiarist.infra.stack.Stacks;
import dev.apiarist.json.Json;
import dev.apiarist.node.NodeLifecyclePolicy;
import dev.apiarist.notification.NotificationFilter;
import dev.apiarist.notification.NotificationResult;
import dev.apiarist.notification.NotifySettings;
import dev.apiarist.request.ScalingPolicy;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigReaderTest {
  private static ClusterConfig read(String yaml) {
    return Stacks.requireUsable(ConfigReader.parse("test.yaml", yaml));
  }

  @Nested
  class TheExampleConfiguration {
    private final ClusterConfig config = ConfigReader.read(Stacks.EXAMPLE);

    @Test
    void containsTheGroupsOfTheDemo() {
      assertThat(config.cluster()).isEqualTo(new Name("demo"));
      assertThat(config.managers().count()).isEqualTo(3);
      assertThat(config.groups())
          .extracting(GroupConfig::name, GroupConfig::min, GroupConfig::max)
          .containsExactly(tuple(new Name("web"), 1, 4), tuple(new Name("front"), 0, 2));
      assertThat(config.groups().getLast().tags().values())
          .containsEntry("docker.role", "front-end");
      assertThat(Stacks.functionSettings(config).environment().variables())
          .contains(
              new EnvironmentMapping.Variable(
                  "example.db.host", "DB_HOST", Optional.of("localhost")));
    }
  }

  @Nested
  class AMinimalConfiguration {
    private final ClusterConfig config = read("{cluster: hive, groups: {web: {max: 2}}}");

    @Test
    void hasAllDefaultValues() {
      assertThat(config.defaultGroup()).isEqualTo(new Name("web"));
      assertThat(config.network())
          .isEqualTo(
              new NetworkConfig.NewVpc(
                  Ipv4Block.parse("172.30.0.0/16"),
                  new NetworkConfig.Zones(3, List.of()),
                  1,
                  Optional.empty(),
                  true,
                  false));
      assertThat(config.ingress()).isEmpty();
      assertThat(config.managers())
          .isEqualTo(
              new GroupConfig(
                  Node.Role.MANAGER,
                  new Name("managers"),
                  3,
                  3,
                  Optional.empty(),
                  List.of(new InstanceType("t4g.small")),
                  List.of(),
                  0,
                  0,
                  30,
                  1,
                  new InstanceTags(Map.of()),
                  new NodeAccess(List.of(), List.of(), List.of()),
                  ScalingConfig.NONE));
      assertThat(config.groups())
          .containsExactly(
              new GroupConfig(
                  Node.Role.WORKER,
                  new Name("web"),
                  0,
                  2,
                  Optional.empty(),
                  List.of(new InstanceType("t4g.medium")),
                  List.of(),
                  0,
                  0,
                  30,
                  1,
                  new InstanceTags(Map.of()),
                  new NodeAccess(List.of(), List.of(), List.of()),
                  new ScalingConfig(
                      Optional.empty(),
                      Optional.empty(),
                      Optional.empty(),
                      Duration.ofMinutes(2),
                      Duration.ofMinutes(15))));
      assertThat(config.image())
          .isEqualTo(new MachineImage("amazon-linux-2023", "/dev/xvda", "", Pipeline.OFF));
      assertThat(config.functions())
          .isEqualTo(new ClusterConfig.FunctionConfig(Architecture.ARM64, 1024));
      assertThat(config.rotation()).isEqualTo(new SecretRotation(1, true, 1));
      assertThat(config.notifications().isEnabled()).isFalse();
      assertThat(config.notifications().filter()).isEqualTo(FunctionSettings.DEFAULT_FILTER);
      assertThat(Stacks.functionSettings(config))
          .isEqualTo(
              FunctionSettings.read(
                  Map.of("APIARIST_CLUSTER", "hive", "APIARIST_SETTINGS", "{\"shrinks\": true}")));
      assertThat(config.logRetention()).isEqualTo(Duration.ofDays(30));
    }
  }

  @Nested
  class ACompleteConfiguration {
    private final ClusterConfig config = read(Stacks.RICH);

    @Test
    void isReadCompletely() {
      GroupConfig web = config.groups().getFirst();
      assertThat(config.defaultGroup()).isEqualTo(new Name("gpu"));
      assertThat(config.managers().diskGibibytes()).isEqualTo(100);
      assertThat(web.spot()).isEqualTo(70);
      assertThat(web.scaling())
          .isEqualTo(
              new ScalingConfig(
                  Optional.of(2),
                  Optional.of(80),
                  Optional.of(30),
                  Duration.ofMinutes(3),
                  Duration.ofMinutes(20)));
      assertThat(web.instanceTypes())
          .containsExactly(new InstanceType("m7g.large"), new InstanceType("m6g.large"));
      assertThat(web.tags().values()).containsEntry("docker.role", "front \"end\"");
      assertThat(config.groups().getLast().metadataHops()).isEqualTo(2);
      assertThat(config.functions().architecture()).isEqualTo(Architecture.X86_64);
      assertThat(config.webhook())
          .isEqualTo(
              new WebhookSettings(
                  9,
                  60,
                  new ScalingPolicy.Windows(
                      Duration.ofMinutes(2), Duration.ofMinutes(1), Duration.ofMinutes(10)),
                  Duration.ZERO,
                  "/scaler",
                  List.of("arn:aws:sns:eu-west-1:123456789012:alarms"),
                  true));
      assertThat(config.rotation()).isEqualTo(new SecretRotation(3, false, 2));
      assertThat(config.logRetention()).isEqualTo(Duration.ofDays(90));
      FunctionSettings functions = Stacks.functionSettings(config);
      assertThat(functions.metricServices()).isEqualTo(50);
      assertThat(functions.environment().variables()).hasSize(2);
      assertThat(functions.nodes())
          .isEqualTo(
              new NodeLifecyclePolicy(
                  Duration.ofMinutes(20),
                  Duration.ofMinutes(90),
                  Duration.ofSeconds(90),
                  Duration.ofMinutes(1),
                  new TagLabelMapping(List.of("docker.", "swarm."), true),
                  Node.Availability.ACTIVE,
                  Optional.empty()));
    }

    /** An update changes the code of a function and its variables one after the other. */
    @ParameterizedTest
    @EnumSource(from = "V2")
    void isWhatTheVariablesOfAReleasedVersionSay(SavedFormats version) {
      List<Map<String, String>> variables =
          Json.objectAt(version.json("environment.json")).values().stream()
              .map(function -> Json.texts(Json.objectAt(function)))
              .toList();

      assertThat(Stacks.functionSettings(variables))
          .isEqualTo(Stacks.functionSettings(read(version.text("apiarist.yaml"))));
    }

    @Test
    void configuresNotifications() {
      assertThat(config.notifications())
          .isEqualTo(
              new NotifySettings(
                  Optional.of(URI.create("https://alerts.example.com/alertmanager")),
                  Duration.ofMinutes(1),
                  Optional.of("/team/slack-webhook"),
                  Optional.of("arn:aws:sns:eu-west-1:123456789012:ops"),
                  Optional.of("ops"),
                  Optional.of("ops@example.com"),
                  new NotificationFilter(
                      Set.of(NotificationResult.FAILED, NotificationResult.AT_MINIMUM),
                      Set.of("scale-nodes", "join"))));
    }

    @Test
    void knowsEveryKindOfTheJournal() throws IOException {
      assertThat(Files.readAllLines(Path.of("..", "compat", "functions.txt")))
          .filteredOn(line -> line.startsWith("kind "))
          .containsExactlyElementsOf(
              NotifySettings.KINDS.stream().map(kind -> "kind " + kind).toList());
    }

    @Test
    void acceptsADefaultThatNoNodeUses() {
      read(
          """
          cluster: hive
          managers: {tags: {motto: x}}
          groups: {web: {max: 1, tags: {motto: y}}}
          environment:
            motto:
              name: MOTTO
              default: |
                bees
          """);
    }

    @Test
    void acceptsDockerScalersNameForAlertmanager() {
      assertThat(
              read("{cluster: hive, groups: {web: {max: 1}},"
                      + " notify: {ALERTMANAGER_ADDRESS: 'http://alertmanager:9093'}}")
                  .notifications()
                  .alertmanager())
          .contains(URI.create("http://alertmanager:9093"));
    }

    @Test
    void acceptsDockerScalersNamesForServiceRules() {
      assertThat(
              Stacks.functionSettings(
                      read(
                          """
                          cluster: hive
                          groups: {web: {max: 1}}
                          services:
                            DEFAULT_MIN_REPLICAS: 2
                            DEFAULT_MAX_REPLICAS: 20
                            DEFAULT_SCALE_SERVICE_UP_BY: 3
                            downBy: 4
                            coolDown: 3m
                            MIN_SCALE_LABEL: x.min
                            MAX_SCALE_LABEL: x.max
                            SCALE_UP_BY_LABEL: x/up
                            SCALE_DOWN_BY_LABEL: x-down
                          """))
                  .services())
          .isEqualTo(
              new ScalingPolicy.ServiceDefaults(
                  2,
                  20,
                  3,
                  4,
                  new ScalingPolicy.ServiceDefaults.Labels("x.min", "x.max", "x/up", "x-down"),
                  new ScalingPolicy.Windows(Duration.ofMinutes(3), Duration.ZERO, Duration.ZERO)));
    }

    @Test
    void acceptsDockerScalersNamesForGroupLimitsAndPathPrefix() {
      ClusterConfig config =
          read(
              """
              cluster: hive
              webhook: {SERVER_PREFIX: /scaler}
              groups: {web: {DEFAULT_MIN_WORKER_NODES: 2, DEFAULT_MAX_WORKER_NODES: 7}}
              """);

      assertThat(config.webhook().pathPrefix()).isEqualTo("/scaler");
      assertThat(config.groups().getFirst().min()).isEqualTo(2);
      assertThat(config.groups().getFirst().max()).isEqualTo(7);
    }

    @Test
    void acceptsAnExistingVpc() {
      assertThat(read(Stacks.GIVEN).network())
          .isEqualTo(
              new NetworkConfig.ExistingVpc(
                  "vpc-0123456789abcdef0",
                  List.of("subnet-0aaaaaaaaaaaaaaaa", "subnet-0bbbbbbbbbbbbbbbb"),
                  List.of(),
                  List.of()));
    }

    @Test
    void acceptsALoadBalancerWithItsDefaultPorts() {
      assertThat(
              read("{cluster: hive, groups: {web: {min: 1, max: 1}}, ingress: {group: web}}")
                  .ingress())
          .contains(
              new IngressConfig(
                  new Name("web"),
                  List.of(
                      new IngressConfig.Port(80, IngressConfig.Protocol.TCP),
                      new IngressConfig.Port(443, IngressConfig.Protocol.TCP)),
                  Optional.empty(),
                  List.of(Ipv4Block.parse("0.0.0.0/0")),
                  Optional.empty(),
                  Optional.empty(),
                  Optional.empty(),
                  Optional.empty()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "''"})
    void canTurnAllOrNoTagsIntoLabels(String prefixes) {
      ClusterConfig config =
          read(
              "{cluster: hive, groups: {web: {max: 1}}, labels: {prefixes: [%s]}}"
                  .formatted(prefixes));

      assertThat(Stacks.functionSettings(config).nodes().tagLabels().prefixes())
          .isEqualTo(prefixes.isEmpty() ? List.of() : List.of(""));
    }

    @Test
    void keepsTagValuesUnchanged() {
      ClusterConfig written =
          read("{cluster: hive, groups: {web: {max: 1, tags: {a: 1.10, b: yes, c: 0x1F}}}}");
      assertThat(written.groups().getFirst().tags().values())
          .containsExactly(Map.entry("a", "1.10"), Map.entry("b", "yes"), Map.entry("c", "0x1F"));
    }
  }

  @Nested
  class AFileAsPeopleWriteIt {
    @Test
    void mayMergeSections() {
      ClusterConfig config =
          read(
              """
              cluster: hive
              x-common: &common
                min: 1
                tags: {team: bees}
              groups:
                web: &web
                  <<: *common
                  max: 4
                batch:
                  <<: [*web, *common]
                  max: 2
              """);

      assertThat(config.groups())
          .extracting(GroupConfig::min, GroupConfig::max, group -> group.tags().values())
          .containsExactly(
              tuple(1, 4, Map.of("team", "bees")), tuple(1, 2, Map.of("team", "bees")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Shop.Example.com", "shop.example.com."})
    void mayHaveAnyFormOfADomain(String domain) {
      assertThat(
              read("{cluster: hive, groups: {web: {min: 1, max: 1}}, ingress: {group: web, zone:"
                      + " Z1, domain: "
                      + domain
                      + "}}")
                  .ingress()
                  .orElseThrow()
                  .domain())
          .contains("shop.example.com");
    }

    @ParameterizedTest
    @CsvSource({"True, ON", "yes, true", "1, On"})
    void mayHaveAnyFormOfASwitch(String efs, String scaleDown) {
      ClusterConfig config =
          read(
              "{cluster: hive, groups: {web: {max: 1}}, storage: {efs: %s}, capacity: {scaleDown: %s}}"
                  .formatted(efs, scaleDown));

      assertThat(config.efs()).isTrue();
      assertThat(Stacks.functionSettings(config).capacity()).containsEntry("scaleDown", "on");
    }

    @ParameterizedTest
    @ValueSource(
        strings = {
          "cluster:\thive\ngroups:\t# all\n  web:\n    max:\t4\n    tags: {a: 'xy'}\n",
          "cluster:\t'hive'\t\r\ngroups:\t\r\n  web:\t&a\t{max:\t4}\t# all\r\n",
          "\n\t{cluster: hive,\n\t\tgroups: {web: {max: 4}}\n\t}\n",
          "{\n\t\"cluster\": \"hive\",\n\t\"groups\": {\n\t\t\"web\": {\"max\": 4,\n\t\t\t\"tags\":"
              + " {\"a\": \"xy\"}}\n\t}\n}\n"
        })
    void mayHaveTabsBetweenTokens(String yaml) {
      assertThat(read(yaml).groups().getFirst().max()).isEqualTo(4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void mayHaveAByteOrderMarkAndWindowsLineEnds(String charset, @TempDir Path folder)
        throws IOException {
      String yaml = "\ufeffcluster: hive\r\n# Größe\r\ngroups:\r\n  web:\r\n    max: 4\r\n";
      Path file = Files.writeString(folder.resolve("hive.yaml"), yaml, Charset.forName(charset));

      assertThat(ConfigReader.read(file).groups().getFirst().max()).isEqualTo(4);
    }

    @Test
    void mayHaveAPathPrefixThatIsAPathOfTheApi() {
      assertThat(
              read("{cluster: hive, groups: {web: {max: 1}}, webhook: {pathPrefix: /v1}}")
                  .webhook()
                  .pathPrefix())
          .isEqualTo("/v1");
    }
  }

  @Nested
  class AnInvalidFile {
    @Test
    void isRefusedWhenItIsNotUtf8(@TempDir Path folder) throws IOException {
      Path file = folder.resolve("hive.yaml");
      Files.writeString(file, "cluster: hive\n# Größe\n", Charset.forName("windows-1252"));

      assertThatThrownBy(() -> ConfigReader.read(file))
          .isInstanceOf(ConfigException.class)
          .hasMessage(file + ": is not UTF-8: save the file as UTF-8");
    }

    @Test
    void mayHaveOneMebibyte(@TempDir Path folder) throws IOException {
      String yaml = "{cluster: hive, groups: {web: {max: 1}}}\n#";
      Path file = folder.resolve("hive.yaml");

      Files.writeString(file, yaml + "x".repeat((1 << 20) - yaml.length()));
      assertThat(ConfigReader.read(file).cluster().value()).isEqualTo("hive");

      Files.writeString(file, "x", StandardOpenOption.APPEND);
      assertThatThrownBy(() -> ConfigReader.read(file))
          .isInstanceOf(ConfigException.class)
          .hasMessage(file + ": is too large: a configuration has at most 1 MiB");
    }

    @Test
    void isRefusedWhenItHasNoSizeAndNoEnd() {
      assertThatThrownBy(() -> ConfigReader.read(Path.of("/dev/zero")))
          .isInstanceOf(ConfigException.class)
          .hasMessage("/dev/zero: is too large: a configuration has at most 1 MiB");
    }

    @Test
    void isRefusedWhenItIsAFolder() {
      assertThatThrownBy(() -> ConfigReader.read(Path.of("src")))
          .hasMessage("src: is a folder: name the file in it");
    }

    @Test
    void isRefusedWhenItHasTooManyLevels() {
      assertThatThrownBy(() -> read("cluster: " + "[".repeat(10_000)))
          .isInstanceOf(ConfigException.class)
          .hasMessage("test.yaml: has too many levels");
    }

    @Test
    void isShownWithItsNoBreakSpaces() {
      assertThatThrownBy(() -> read("cluster: hive\nmetrics:\u00a04\n"))
          .isInstanceOf(ConfigException.class)
          .hasMessageContaining("Line 2 has a no-break space");
    }

    @Test
    void isRefusedWhenItIsIndentedWithTabs() {
      assertThatThrownBy(() -> read("cluster: hive\ngroups:\n\tweb: {max: 1}\n"))
          .isInstanceOf(ConfigException.class)
          .hasMessageStartingWith("test.yaml:3: is not YAML")
          .hasMessageContaining("(TAB)");
    }

    @Test
    void isReportedWhenMissing() {
      assertThatThrownBy(() -> ConfigReader.read(Path.of("no-such.yaml")))
          .isInstanceOf(ConfigException.class)
          .hasMessageContaining("no-such.yaml: cannot be read");
    }

    @Test
    void isRefusedWhenItIsNotYaml() {
      assertThatThrownBy(() -> read("cluster: ["))
          .hasMessageStartingWith("test.yaml:1: is not YAML");
    }

    @Test
    void isRefusedWhenEmpty() {
      assertThatThrownBy(() -> read(""))
          .isInstanceOf(ConfigException.class)
          .hasMessageStartingWith("test.yaml:1: cluster: is required");
    }
  }
}
