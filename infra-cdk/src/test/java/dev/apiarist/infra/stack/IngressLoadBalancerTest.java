package dev.apiarist.infra.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.infra.stack.StackView.Resource;
import dev.apiarist.json.Json;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IngressLoadBalancerTest {
  private static final String LISTENER = "AWS::ElasticLoadBalancingV2::Listener";
  private static final String TARGET_GROUP = "AWS::ElasticLoadBalancingV2::TargetGroup";
  private static final String LOAD_BALANCER = "AWS::ElasticLoadBalancingV2::LoadBalancer";

  /** Describes the listeners with their target groups and health checks. */
  private static List<String> listeners(StackView stack) {
    return stack.all(LISTENER).stream()
        .map(
            listener -> {
              Object action = listener.list("DefaultActions").getFirst();
              Resource targets = stack.referenced(Json.at(action, "TargetGroupArn"));
              return "%s %s > %s %s, check %s %s"
                  .formatted(
                      listener.at("Port"),
                      listener.at("Protocol"),
                      targets.at("Port"),
                      targets.at("Protocol"),
                      targets.at("HealthCheckProtocol"),
                      targets.at("HealthCheckPort"));
            })
        .toList();
  }

  private static Map<String, @Nullable Object> environment(StackView stack, String function) {
    return Json.objectAt(stack.function(function).at("Environment", "Variables"));
  }

  @Nested
  class ALoadBalancerWithADomain {
    private final StackView stack = Stacks.of(Stacks.INGRESS);
    private final Resource loadBalancer = stack.only(LOAD_BALANCER);

    @Test
    void isInThePublicSubnetsAndBalancesAcrossZones() {
      assertThat(loadBalancer.at("Scheme")).isEqualTo("internet-facing");
      assertThat(loadBalancer.list("Subnets"))
          .containsExactly("subnet-0cccccccccccccccc", "subnet-0dddddddddddddddd");
      assertThat(loadBalancer.json("LoadBalancerAttributes"))
          .contains("{\"Key\":\"load_balancing.cross_zone.enabled\",\"Value\":\"true\"}");
      assertThat(loadBalancer.list("SecurityGroups")).hasSize(1);
    }

    @Test
    void hasAListenerAndATargetGroupForEachPort() {
      assertThat(listeners(stack))
          .containsExactlyInAnyOrder(
              "80 TCP > 80 TCP, check HTTP null",
              "443 TLS > 443 TCP, check HTTP null",
              "5432 TCP > 5432 TCP, check TCP null",
              "514 UDP > 514 UDP, check TCP 7946",
              "53 TCP_UDP > 53 TCP_UDP, check TCP 7946");
    }

    /** Without {@code off}, a port without a service would remove the zone from DNS. */
    @Test
    void staysInDnsWhilePortsAreUnused() {
      assertThat(stack.all(TARGET_GROUP))
          .hasSize(5)
          .allSatisfy(
              group ->
                  assertThat(group.json("TargetGroupAttributes"))
                      .contains(
                          "{\"Key\":\"target_group_health.dns_failover.minimum_healthy_targets"
                              + ".count\",\"Value\":\"off\"}"));
    }

    @Test
    void leavesRegistrationToTheController() {
      assertThat(stack.group("apiarist-shop-front").at("TargetGroupARNs")).isNull();
      assertThat(stack.all(TARGET_GROUP))
          .allSatisfy(group -> assertThat(group.at("Targets")).isNull());
      assertThat(environment(stack, "apiarist-shop-controller"))
          .containsEntry("APIARIST_INGRESS_GROUP", "front")
          .containsEntry("APIARIST_INGRESS_LOAD_BALANCER", Map.of("Ref", loadBalancer.id()))
          .containsEntry("APIARIST_INGRESS_DEREGISTRATION_WAIT", "PT2M");
    }

    /** The nodes are deleted even earlier. */
    @Test
    void isDeletedAfterTheControllersTriggers() {
      List<String> targetGroups = stack.all(TARGET_GROUP).stream().map(Resource::id).toList();

      assertThat(stack.all("AWS::Events::Rule"))
          .isNotEmpty()
          .allSatisfy(
              rule ->
                  assertThat(rule.dependsOn())
                      .extracting(String::valueOf)
                      .containsAll(targetGroups));
    }

    @Test
    void hasACertificateAndRecordsForTheDomainAndItsSubdomains() {
      assertThat(environment(stack, "apiarist-shop-controller"))
          .containsKey("APIARIST_INGRESS_HTTPS");
      Resource certificate = stack.only("AWS::CertificateManager::Certificate");

      assertThat(certificate.at("DomainName")).isEqualTo("shop.example.com");
      assertThat(certificate.list("SubjectAlternativeNames")).containsExactly("*.shop.example.com");
      assertThat(certificate.json("DomainValidationOptions")).contains("\"Z0123456789ABC\"");
      assertThat(stack.named(LISTENER, "Protocol", "TLS").json("Certificates"))
          .contains(certificate.id());
      assertThat(stack.all("AWS::Route53::RecordSet"))
          .map(entry -> entry.at("Name"))
          .containsExactlyInAnyOrder("shop.example.com", "*.shop.example.com");
      assertThat(environment(stack, "apiarist-shop-webhook"))
          .containsEntry("APIARIST_INGRESS_ADDRESS", "shop.example.com")
          .containsEntry(
              "APIARIST_INGRESS_PORTS",
              "[\"80/tcp\",\"443/tcp\",\"5432/tcp\",\"514/udp\",\"53/tcp\",\"53/udp\"]");
    }
  }

  @Nested
  class PortsThatServicesPublish {
    private final StackView stack = Stacks.of(Stacks.PUBLISH);

    private List<String> rules(String description) {
      return stack.resources().values().stream()
          .flatMap(
              resource ->
                  resource.type().equals("AWS::EC2::SecurityGroupIngress")
                      ? Stream.of(resource.at())
                      : resource.type().equals("AWS::EC2::SecurityGroup")
                          ? resource.list("SecurityGroupIngress").stream()
                          : Stream.of())
          .filter(rule -> Json.textAt(rule, "", "Description").equals(description))
          .filter(rule -> Integer.valueOf(8000).equals(Json.at(rule, "FromPort")))
          .map(
              rule ->
                  "%s %s-%s"
                      .formatted(
                          Json.textAt(rule, "load balancer", "CidrIp"),
                          Json.textAt(rule, "", "IpProtocol"),
                          Json.at(rule, "ToPort")))
          .toList();
    }

    @Test
    void areOpenInTheSecurityGroupsForTheClientsOfTheLoadBalancer() {
      assertThat(rules("Internet"))
          .containsExactlyInAnyOrder(
              "192.0.2.0/24 tcp-8999",
              "198.51.100.0/24 tcp-8999",
              "192.0.2.0/24 udp-8999",
              "198.51.100.0/24 udp-8999");
      assertThat(rules("Load balancer"))
          .containsExactlyInAnyOrder("load balancer tcp-8999", "load balancer udp-8999");
    }

    @Test
    void areKnownToTheFunctions() {
      assertThat(environment(stack, "apiarist-shop-controller"))
          .containsEntry("APIARIST_INGRESS_PUBLISH", "8000-8999");
      assertThat(String.valueOf(environment(stack, "apiarist-shop-webhook")))
          .contains("\"53/udp\",\"8000-8999\"]");
    }

    /** The last node is deleted before the triggers. */
    @Test
    void areClosedBetweenTheControllersTriggersAndTheLoadBalancer() {
      Resource ports = stack.only("Custom::ApiaristPublishedPorts");

      assertThat(ports.at("LoadBalancer")).isEqualTo(Map.of("Ref", stack.only(LOAD_BALANCER).id()));
      assertThat(stack.all("AWS::Events::Rule"))
          .isNotEmpty()
          .allSatisfy(
              rule ->
                  assertThat(rule.dependsOn()).extracting(String::valueOf).contains(ports.id()));
    }
  }

  @Nested
  class ALoadBalancerWithoutADomain {
    private static final String HEAD =
        "{cluster: hive, groups: {web: {min: 1, max: 1}}, ingress: {group: web";

    @Test
    void passesEncryptedConnectionsToTheNodes() {
      StackView stack = Stacks.of(HEAD + "}}");

      assertThat(listeners(stack))
          .containsExactlyInAnyOrder(
              "80 TCP > 80 TCP, check HTTP null", "443 TCP > 443 TCP, check TCP null");
      assertThat(stack.only(LOAD_BALANCER).list("Subnets"))
          .hasSize(3)
          .allSatisfy(
              subnet -> assertThat(stack.referenced(subnet).json("Tags")).contains("publicSubnet"));
    }

    @Test
    void isReachableByItsOwnName() {
      StackView stack = Stacks.of(HEAD + "}}");
      Object name = Map.of("Fn::GetAtt", List.of(stack.only(LOAD_BALANCER).id(), "DNSName"));

      assertThat(Json.at(stack.section("Outputs"), "DefaultDNSTarget", "Value")).isEqualTo(name);
      assertThat(environment(stack, "apiarist-hive-webhook"))
          .containsEntry("APIARIST_INGRESS_ADDRESS", name);
    }

    @ParameterizedTest
    @CsvSource({"true, HTTP2Preferred", "false, None"})
    void switchesHttp2OnAndOff(boolean isOn, String policy) {
      StackView stack = Stacks.of(HEAD + ", domain: example.com, zone: Z01, http2: " + isOn + "}}");

      assertThat(stack.named(LISTENER, "Protocol", "TLS").list("AlpnPolicy"))
          .containsExactly(policy);
      assertThat(stack.text()).containsOnlyOnce("AlpnPolicy");
    }

    @Test
    void usesAnExistingCertificate() {
      String arn = "arn:aws:acm:eu-west-1:123456789012:certificate/0a1b2c3d";
      StackView stack = Stacks.of(HEAD + ", certificate: '" + arn + "'}}");

      assertThat(stack.named(LISTENER, "Protocol", "TLS").json("Certificates")).contains(arn);
      assertThat(stack.text()).doesNotContain("AlpnPolicy");
      assertThat(stack.all("AWS::CertificateManager::Certificate")).isEmpty();
      assertThat(stack.all("AWS::Route53::RecordSet")).isEmpty();
    }
  }

  @Test
  void aClusterHasNoLoadBalancerByDefault() {
    assertThat(Stacks.rich().text()).doesNotContain("ElasticLoadBalancingV2", "INGRESS");
  }
}
