package dev.apiarist.infra.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.infra.stack.StackView.Resource;
import dev.apiarist.json.Json;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NetworkTest {
  @Nested
  class ANewVpc {
    private final StackView stack = Stacks.example();

    @Test
    void hasAPrivateSubnetInEachOfThreeZones() {
      List<Resource> subnets =
          stack.group("apiarist-demo-managers").list("VPCZoneIdentifier").stream()
              .map(stack::referenced)
              .toList();

      assertThat(subnets)
          .map(subnet -> subnet.json("AvailabilityZone"))
          .containsExactly(
              "{\"Fn::Select\":[0,{\"Fn::GetAZs\":\"\"}]}",
              "{\"Fn::Select\":[1,{\"Fn::GetAZs\":\"\"}]}",
              "{\"Fn::Select\":[2,{\"Fn::GetAZs\":\"\"}]}");
      assertThat(subnets)
          .allSatisfy(subnet -> assertThat(subnet.at("MapPublicIpOnLaunch")).isEqualTo(false));
    }

    @Test
    void usesNatForPrivateSubnetsAndAssignsNoPublicAddresses() {
      assertThat(stack.all("AWS::EC2::NatGateway")).hasSize(1);
      assertThat(stack.all("AWS::EC2::Route"))
          .filteredOn(route -> route.at("NatGatewayId") != null)
          .hasSize(3);
      assertThat(stack.all("AWS::EC2::Subnet"))
          .hasSize(6)
          .allSatisfy(subnet -> assertThat(subnet.at("MapPublicIpOnLaunch")).isEqualTo(false));
    }

    @Test
    void hasFlowLogsWithTheConfiguredRetention() {
      Resource flows = stack.only("AWS::EC2::FlowLog");
      Resource group = stack.referenced(flows.at("LogGroupName"));

      assertThat(group.json("RetentionInDays")).isEqualTo("30");
    }

    @Test
    void logsOnlyRejectedTrafficUnlessAllIsAskedFor() {
      StackView all =
          Stacks.of("{cluster: demo, network: {flowLogs: true}, groups: {web: {max: 1}}}");

      assertThat(stack.only("AWS::EC2::FlowLog").at("TrafficType")).isEqualTo("REJECT");
      assertThat(all.only("AWS::EC2::FlowLog").at("TrafficType")).isEqualTo("ALL");
    }

    @Test
    void hasGatewayEndpointsForDynamoDbAndS3() {
      assertThat(stack.all("AWS::EC2::VPCEndpoint"))
          .hasSize(2)
          .allSatisfy(endpoint -> assertThat(endpoint.at("VpcEndpointType")).isEqualTo("Gateway"));
    }

    @Test
    void hasTheConfiguredZonesGatewaysAndAddresses() {
      StackView rich = Stacks.rich();
      assertThat(rich.all("AWS::EC2::NatGateway")).hasSize(2);
      assertThat(rich.group("apiarist-big-hive-web").list("VPCZoneIdentifier")).hasSize(2);
      assertThat(rich.only("AWS::EC2::VPC").at("CidrBlock")).isEqualTo("192.168.0.0/20");
    }
  }

  @Nested
  class ANewVpcWithNamedZonesAndWithoutFlowLogs {
    private final StackView stack = Stacks.of(Stacks.CHEAP);

    @Test
    void hasSubnetsOnlyInTheseZones() {
      assertThat(stack.group("apiarist-hive-web").list("VPCZoneIdentifier"))
          .map(subnet -> stack.referenced(subnet).at("AvailabilityZone"))
          .containsExactly("us-east-1a", "us-east-1d");
      assertThat(stack.text()).doesNotContain("Fn::GetAZs");
    }

    @Test
    void hasNoFlowLogs() {
      assertThat(stack.all("AWS::EC2::FlowLog")).isEmpty();
      assertThat(stack.text()).doesNotContain("vpc-flow-logs.amazonaws.com");
    }
  }

  @Nested
  class AGroupWithAZone {
    @ParameterizedTest
    @ValueSource(
        strings = {
          "{zones: [us-east-1a, us-east-1b]}",
          "{vpcId: vpc-01234567, subnets: [subnet-0000000a, subnet-0000000b],"
              + " zones: [us-east-1a, us-east-1b]}",
          "{vpcId: vpc-01234567, newSubnets: 10.0.128.0/20, zones: [us-east-1a, us-east-1b],"
              + " publicSubnets: [subnet-0000000a, subnet-0000000b]}"
        })
    void usesOnlyTheSubnetInIt(String network) {
      StackView stack =
          Stacks.of(
              """
              cluster: hive
              network: %s
              groups: {web: {max: 2}, data: {max: 2, zone: us-east-1b}, last: {max: 2, zone: 2}}
              """
                  .formatted(network));

      List<Object> all = stack.group("apiarist-hive-web").list("VPCZoneIdentifier");
      assertThat(all).hasSize(2);
      assertThat(stack.group("apiarist-hive-data").list("VPCZoneIdentifier"))
          .containsExactly(all.getLast());
      assertThat(stack.group("apiarist-hive-last").list("VPCZoneIdentifier"))
          .containsExactly(all.getLast());
    }
  }

  @Nested
  class AnExistingVpcWithPublicSubnetsOnly {
    private final StackView stack =
        Stacks.of(
            """
            cluster: shop
            network:
              vpcId: vpc-0123456789abcdef0
              publicSubnets: [subnet-0cccccccccccccccc, subnet-0dddddddddddddddd, subnet-0eeeeeeeeeeeeeeee]
              zones: [eu-west-1a, eu-west-1b, eu-west-1c]
              newSubnets: 10.0.128.0/20
            groups: {web: {max: 2}}
            """);

    @Test
    void getsAPrivateSubnetInEachZoneWithOneWayOut() {
      assertThat(stack.all("AWS::EC2::Subnet"))
          .extracting(subnet -> subnet.at("AvailabilityZone") + " " + subnet.at("CidrBlock"))
          .containsExactly(
              "eu-west-1a 10.0.128.0/22", "eu-west-1b 10.0.132.0/22", "eu-west-1c 10.0.136.0/22");
      assertThat(stack.all("AWS::EC2::NatGateway"))
          .extracting(nat -> nat.at("SubnetId"))
          .containsExactly("subnet-0cccccccccccccccc");
      assertThat(stack.all("AWS::EC2::Route")).hasSize(3);
      assertThat(stack.group("apiarist-shop-managers").list("VPCZoneIdentifier")).hasSize(3);
    }
  }

  @Nested
  class AnExistingVpc {
    private final StackView stack = Stacks.given();

    @Test
    void isNotChanged() {
      assertThat(stack.resources().values())
          .map(Resource::type)
          .doesNotContain(
              "AWS::EC2::VPC",
              "AWS::EC2::Subnet",
              "AWS::EC2::NatGateway",
              "AWS::EC2::Route",
              "AWS::EC2::VPCEndpoint",
              "AWS::EC2::FlowLog");
    }

    @Test
    void containsGroupsAndFunctionsInTheConfiguredSubnets() {
      List<String> subnets = List.of("subnet-0aaaaaaaaaaaaaaaa", "subnet-0bbbbbbbbbbbbbbbb");
      assertThat(stack.group("apiarist-guest-managers").list("VPCZoneIdentifier"))
          .isEqualTo(subnets);
      assertThat(stack.function("apiarist-guest-controller").list("VpcConfig", "SubnetIds"))
          .isEqualTo(subnets);
      assertThat(stack.all("AWS::EC2::SecurityGroup"))
          .allSatisfy(group -> assertThat(group.at("VpcId")).isEqualTo("vpc-0123456789abcdef0"));
      assertThat(Json.textAt(stack.section("Outputs"), "", "VpcId", "Value"))
          .isEqualTo("vpc-0123456789abcdef0");
    }
  }
}
