package dev.apiarist.infra.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.infra.config.ConfigReader;
import dev.apiarist.infra.stack.StackView.Resource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The keys that make a small cluster cheaper. */
class SmallNetworkTest {
  private static final String SMALL =
      """
      cluster: demo
      managers: {count: 1}
      groups:
        web: {min: 1, max: 2, zone: 1}
        batch: {max: 2, scaling: {reservedAbove: 80%}}
      network: {nat: instance}
      ingress: {group: web, zones: 1}
      metrics: {groups: false}
      notify: {email: ops@example.com}
      """;

  private final StackView stack = Stacks.of(SMALL);
  private final Resource instance = stack.only("AWS::EC2::Instance");

  private static List<Resource> privateRoutes(StackView stack) {
    return stack.all("AWS::EC2::Route").stream().filter(it -> it.at("GatewayId") == null).toList();
  }

  @Test
  void routesThePrivateSubnetsThroughOneInstance() {
    assertThat(stack.all("AWS::EC2::NatGateway")).isEmpty();
    assertThat(privateRoutes(stack))
        .hasSize(3)
        .allMatch(it -> stack.referenced(it.at("InstanceId")).equals(instance));
    assertThat(instance.at("SourceDestCheck")).isEqualTo(false);
    assertThat(instance.json("NetworkInterfaces")).contains("\"AssociatePublicIpAddress\":true");
  }

  @Test
  void admitsOnlyTheVpcToTheInstance() {
    Resource group =
        stack.named("AWS::EC2::SecurityGroup", "GroupDescription", "Apiarist NAT instance");

    assertThat(instance.json("NetworkInterfaces")).contains(group.id());
    assertThat(group.list("SecurityGroupIngress"))
        .singleElement()
        .asString()
        .contains("CidrIp=172.30.0.0/16");
  }

  @Test
  void startsNothingThatNeedsTheInstanceBeforeItForwardsAndHasItsAddress() {
    Resource forwards = stack.only("AWS::CloudFormation::WaitCondition");
    Resource address = stack.only("AWS::EC2::EIP");

    assertThat(address.dependsOn()).contains(forwards.id());
    assertThat(privateRoutes(stack)).allMatch(it -> it.dependsOn().contains(address.id()));
    assertThat(
            List.of(
                stack.function("apiarist-demo-controller"), stack.group("apiarist-demo-managers")))
        .allSatisfy(
            it ->
                assertThat(it.dependsOn())
                    .containsAll(privateRoutes(stack).stream().map(Resource::id).toList()));
  }

  @Test
  void replacesTheInstanceOnlyForAHigherRevision() {
    StackView next = Stacks.of(SMALL.replace("nat: instance", "nat: instance, natRevision: 2"));

    assertThat(instance.at("LaunchTemplate", "Version")).isEqualTo("1");
    assertThat(instance.json()).doesNotContain("ImageId", "UserData");
    assertThat(next.only("AWS::EC2::Instance").id()).isNotEqualTo(instance.id());
    assertThat(next.only("AWS::EC2::EIP").id()).isEqualTo(stack.only("AWS::EC2::EIP").id());
  }

  @Test
  void rebootsAnInstanceThatHangsAndMailsThat() {
    Resource alarm = stack.named("AWS::CloudWatch::Alarm", "AlarmName", "apiarist-demo-nat-hangs");

    assertThat(alarm.json("AlarmActions")).contains("ec2:reboot", "AlarmMail");
  }

  @Test
  void keepsItsRoutesSubnetsAndLoadBalancerWhenItGrows() {
    StackView grown =
        Stacks.of(SMALL.replace("nat: instance", "natGateways: 3").replace(", zones: 1", ""));
    String balancer = "AWS::ElasticLoadBalancingV2::LoadBalancer";

    assertThat(privateRoutes(grown))
        .map(Resource::id)
        .isEqualTo(privateRoutes(stack).stream().map(Resource::id).toList());
    assertThat(grown.all("AWS::EC2::Subnet")).isEqualTo(stack.all("AWS::EC2::Subnet"));
    assertThat(grown.only(balancer).id()).isEqualTo(stack.only(balancer).id());
    assertThat(grown.only(balancer).list("Subnets"))
        .hasSize(3)
        .startsWith(stack.only(balancer).list("Subnets").getFirst());
    assertThat(stack.only(balancer).list("Subnets")).hasSize(1);
  }

  @Test
  void keepsTheMetricsThatAnAlarmReads() {
    assertThat(
            stack
                .function("apiarist-demo-controller")
                .at("Environment", "Variables", "APIARIST_MEASURED_GROUPS"))
        .isEqualTo("[\"batch\"]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ', zone: 1'   | ''                            | would not reach the nodes of web in zone 3
          ', zone: 1'   | ', zone: 2'                   | would not reach the nodes of web in zone 2
          nat: instance | nat: instance, natGateways: 3 | cannot be combined with nat: instance
          """)
  void refusesKeysThatContradictEachOther(String old, String changed, String message) {
    assertThatThrownBy(() -> ConfigReader.parse("apiarist.yaml", SMALL.replace(old, changed)))
        .hasMessageContaining(message);
  }
}
