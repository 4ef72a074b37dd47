package dev.apiarist.infra;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.infra.config.ConfigException;
import dev.apiarist.infra.config.ConfigReader;
import dev.apiarist.infra.stack.Stacks;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AwsLimitsTest {
  private static final Map<String, String> ENTRIES =
      Map.of(
          "policies", "'arn:aws:iam::123456789012:policy/p%d'",
          "securityGroups", "sg-%08d",
          "targetGroups",
              "'arn:aws:elasticloadbalancing:us-east-1:123456789012:targetgroup/t%d/1'");

  @TempDir private Path out;
  private final List<String> warnings = new ArrayList<>();

  private static String repeat(String entry, int count) {
    return IntStream.range(0, count).mapToObj(entry::formatted).collect(joining(", "));
  }

  private static String list(String key, int count) {
    return "%s: [%s]".formatted(key, repeat(ENTRIES.getOrDefault(key, ""), count));
  }

  private void synthesise(String group, int roles) {
    String yaml =
        "{cluster: shop-production-europe, groups: {web: {max: 2, %s}}, roles: {%s}}"
            .formatted(group, repeat("r%d: {}", roles));
    synthesise(yaml);
  }

  private void check(String keys) {
    new AwsLimits(warnings::add).checkLists(ConfigReader.parse("shop.yaml", cluster(keys)));
  }

  private static String cluster(String keys) {
    return "{cluster: shop, groups: {web: {min: 1, max: 2}}, %s}".formatted(keys);
  }

  private static String clients(int blocks, String ports) {
    return "ingress: {group: web, ports: [%s], from: [%s]}"
        .formatted(ports, repeat("10.%d.0.0/16", blocks));
  }

  private static String existingSwarm(int groups) {
    return "network: {vpcId: vpc-0123456789abcdef0, subnets: [subnet-0aaaaaaaaaaaaaaaa]}, swarm: {join: [10.0.0.5], %s}"
        .formatted(list("securityGroups", groups));
  }

  private void synthesise(String yaml) {
    Synthesis.synthesise(
        ConfigReader.parse("shop.yaml", yaml),
        Optional.empty(),
        Stacks.artifact(),
        out,
        Optional.empty(),
        warnings::add);
  }

  @Test
  void acceptsListsAtTheirLimits() {
    synthesise(
        String.join(
            ", ", list("policies", 10), list("securityGroups", 4), list("targetGroups", 50)),
        40);

    assertThat(warnings).isEmpty();
  }

  @Test
  void warnsOfQuotasThatCanBeRaised() {
    synthesise(list("policies", 11) + ", " + list("securityGroups", 15), 1);

    assertThat(warnings)
        .satisfiesExactly(
            it -> assertThat(it).startsWith("groups.web.securityGroups: a node has 16"),
            it -> assertThat(it).startsWith("groups.web.policies: has 11"));
  }

  @ParameterizedTest
  @CsvSource({"securityGroups, 16, at most 16", "targetGroups, 51, at most 50"})
  void refusesAListAboveAFixedLimit(String key, int count, String limit) {
    assertThatThrownBy(() -> synthesise(list(key, count), 1))
        .isInstanceOf(ConfigException.class)
        .hasMessageContainingAll("groups.web." + key, limit);
  }

  @Test
  void refusesMoreRolesThanTheNodesPolicyCanName() {
    assertThatThrownBy(() -> synthesise("min: 1", 160))
        .isInstanceOf(ConfigException.class)
        .hasMessageContainingAll("the IAM role", "web", "at most 10240");
  }

  @Test
  void warnsOfClientsAboveTheQuotaOfRulesAndRefusesThemAboveItsMaximum() {
    check(clients(20, "80, 443"));
    check(clients(21, "80, 443"));

    assertThat(warnings)
        .singleElement()
        .asString()
        .startsWith("ingress.from: 21 blocks need 63 rules, 3 each");
    assertThatThrownBy(() -> check(clients(251, "80, 53/tcp+udp")))
        .hasMessageContainingAll("1004 rules", "at most 1000");
  }

  @Test
  void warnsOfTheRolesPoliciesAndOfTheSwarmsSecurityGroups() {
    check("roles: {app: {%s}}, %s".formatted(list("policies", 10), existingSwarm(9)));
    check("roles: {app: {%s}}, %s".formatted(list("policies", 30), existingSwarm(12)));

    assertThat(warnings)
        .satisfiesExactly(
            it -> assertThat(it).startsWith("roles.app.policies: has 30"),
            it -> assertThat(it).startsWith("swarm.securityGroups:").contains("71 rules"));
  }

  @Test
  void namesTheKeyIfTheSwarmsSecurityGroupsMakeTheTemplateTooLarge() {
    assertThatThrownBy(() -> synthesise(cluster(existingSwarm(30))))
        .isInstanceOf(ConfigException.class)
        .hasMessageContainingAll("too large", "swarm.securityGroups");
  }
}
