package dev.apiarist.cli.adopt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.FakeAws;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.fake.FakeParameters;
import dev.apiarist.fake.FakeSwarm;
import dev.apiarist.json.Json;
import dev.apiarist.node.ExistingSwarm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class AdoptCommandTest {
  @TempDir private Path folder;
  private final FakeSwarm swarm = new FakeSwarm();
  private final FakeParameters parameters = new FakeParameters();
  private final List<String> offerings = new ArrayList<>();
  @AutoClose private final FakeAws ec2 = new FakeAws();
  private final List<String> asked = new CopyOnWriteArrayList<>();
  private String name = "shop";
  private String ofWorker = "";
  private String otherSubnets = "";
  private String rules =
      "{\"IpProtocol\": \"-1\", \"UserIdGroupPairs\": [{\"GroupId\": \"sg-1\"}]}";

  private NodeId join(String address, Node.Role role, Map<String, String> labels) {
    NodeId node = swarm.join("ip-" + address, address, role, Node.Availability.ACTIVE, Map.of());
    NodeChange change = NodeChange.labels(labels);
    swarm.changeNode(node, change);
    return node;
  }

  private String adopt(String routes) throws IOException {
    ec2.answer(
        "DescribeInstances",
        request -> {
          List<String> values =
              request.keySet().stream()
                  .filter(it -> it.contains(".Value."))
                  .map(request::get)
                  .toList();
          assertThat(values).as("EC2's limit for filters").hasSizeLessThanOrEqualTo(200);
          asked.addAll(values);
          return """
              {"Reservations": [{"Instances": [
                {"VpcId": "vpc-1", "PrivateIpAddress": "10.0.1.11", "InstanceType": "t3.small",
                  "SubnetId": "subnet-private", "Placement": {"AvailabilityZone": "eu-west-1a"},
                  "SecurityGroups": [{"GroupId": "sg-1"}]},
                {"VpcId": "vpc-1", "PrivateIpAddress": "10.0.1.21", "InstanceType": "m5.large",
                  "SubnetId": "subnet-private", "Placement": {"AvailabilityZone": "eu-west-1a"},
                  "SecurityGroups": [{"GroupId": "sg-2"}, {"GroupId": "sg-1"}] %s},
                {"VpcId": "vpc-2", "PrivateIpAddress": "10.0.1.11", "InstanceType": "x1.32xlarge",
                  "SecurityGroups": [{"GroupId": "sg-9"}]}]}]}
              """
              .formatted(ofWorker);
        });
    answerForVpc(
        "DescribeSubnets",
        """
        {"Subnets": [ %s
          {"SubnetId": "subnet-public", "AvailabilityZone": "eu-west-1a", "CidrBlock": "10.0.0.0/20"},
          {"SubnetId": "subnet-private", "AvailabilityZone": "eu-west-1a", "CidrBlock": "10.0.252.0/23"}]}
        """
            .formatted(otherSubnets));
    answerForVpc("DescribeVpcs", "{\"Vpcs\": [{\"CidrBlock\": \"10.0.0.0/16\"}]}");
    answerForVpc(
        "DescribeRouteTables",
        """
        {"RouteTables": [{"Associations": [{"Main": true}], "Routes": [
          {"DestinationCidrBlock": "0.0.0.0/0", "GatewayId": "igw-1"}]}, %s]}
        """
            .formatted(routes));
    answerForVpc(
        "DescribeSecurityGroups",
        """
        {"SecurityGroups": [{"GroupId": "sg-1", "IpPermissions": [%s]}, {"GroupId": "sg-2"}]}
        """
            .formatted(rules));
    answerIf(
        Map.of("LocationType", "availability-zone"),
        "DescribeInstanceTypeOfferings",
        "{\"InstanceTypeOfferings\": [%s]}".formatted(String.join(",", offerings)));
    AwsAccess aws = new AwsAccess(ec2.shell());
    AdoptCommand command = new AdoptCommand();
    new CommandLine(command).parseArgs(name);
    return command.prepare(swarm, 4790, aws, parameters, folder.resolve("shop.yaml"));
  }

  private void answerForVpc(String action, String json) {
    answerIf(Map.of("Filter.1.Name", "vpc-id", "Filter.1.Value.1", "vpc-1"), action, json);
  }

  private void answerIf(Map<String, String> wanted, String action, String json) {
    ec2.answer(action, request -> request.entrySet().containsAll(wanted.entrySet()) ? json : "{}");
  }

  private void offer(String zone, String... types) {
    for (String type : types) {
      offerings.add(Json.write(Map.of("Location", zone, "InstanceType", type)));
    }
  }

  private void addPublicSubnet(String zone, String... types) {
    otherSubnets +=
        """
        {"SubnetId": "subnet-%1$s", "AvailabilityZone": "%1$s", "CidrBlock": "10.0.16.0/20"},
        """
            .formatted(zone);
    offer(zone, types);
  }

  private void joinManagerAndWorker() {
    join("10.0.1.11", Node.Role.MANAGER, Map.of());
    join("10.0.1.21", Node.Role.WORKER, Map.of());
  }

  @BeforeEach
  void offerAllTypes() {
    offer("eu-west-1a", "t4g.small", "t3.small", "t3.medium", "m5.large");
  }

  private static String privateRoute() {
    return """
    {"Associations": [{"SubnetId": "subnet-private"}], "Routes": [
      {"DestinationCidrBlock": "10.0.0.0/16", "GatewayId": "local"},
      {"DestinationCidrBlock": "0.0.0.0/0", "NatGatewayId": "nat-1"}]}\
    """;
  }

  @Test
  void writesAConfigurationThatJoinsTheSwarmInItsVpc() throws IOException {
    join("10.0.1.11", Node.Role.MANAGER, Map.of());
    join("10.0.1.21", Node.Role.WORKER, Map.of("type", "web"));
    join("10.0.1.22", Node.Role.WORKER, Map.of("type", "web"));
    join("10.0.1.23", Node.Role.WORKER, Map.of());
    swarm.createService("shop", 2, Map.of(), List.of("node.labels.type==web"));

    assertThat(adopt(privateRoute())).doesNotContain("Before you deploy");

    assertThat(folder.resolve("shop.yaml"))
        .hasContent(
            """
            cluster: shop
            swarm: # remove join and securityGroups when the last of your own nodes has left
              join: [10.0.1.11]
              dataPort: 4790
            network:
              vpcId: vpc-1
              zones: [eu-west-1a]
              subnets: [subnet-private]
              publicSubnets: [subnet-public]
            image: # an older Docker would drop settings of your services
              from: ubuntu-24.04
              docker: "28.5"
            managers:
              count: 2 # with yours, an odd number
              securityGroups: [sg-1]
            labels:
              stripPrefix: true # the tag docker.KEY becomes the node and engine label KEY
            # notify: {email: ops@example.com} # gets the alarms; deploy needs this line
            capacity:
              scaleDown: advise # only reports unneeded nodes; delete this line after the takeover
            groups:
              web:
                min: 0
                max: 6
                instanceType: m5.large
                tags: {"docker.type":"web"}
                securityGroups: [sg-1, sg-2]
              workers:
                min: 0
                max: 4
                instanceType: t3.medium
                securityGroups: [sg-1]
            """);
    assertThat(parameters.get(List.of(ExistingSwarm.TOKEN)))
        .containsValue(swarm.joinToken(Node.Role.MANAGER));
  }

  @Test
  void opensOnlyTheSwarmsSecurityGroupIfItDoesNotAdmitItsMembers() throws IOException {
    joinManagerAndWorker();
    rules =
        """
        {"IpProtocol": "tcp", "FromPort": 2377, "ToPort": 7946, "UserIdGroupPairs": [{"GroupId": "sg-1"}]},
        {"IpProtocol": "udp", "FromPort": 7946, "ToPort": 7946, "UserIdGroupPairs": [{"GroupId": "sg-1"}]},
        {"IpProtocol": "udp", "FromPort": 4790, "ToPort": 4790, "IpRanges": [{"CidrIp": "10.0.1.0/24"}]}
        """;

    assertThat(adopt(privateRoute())).contains("adds rules for Swarm's ports to sg-1. If");

    assertThat(folder.resolve("shop.yaml"))
        .content()
        .contains("  securityGroups: [sg-1]\n  dataPort");
  }

  @ParameterizedTest
  @CsvSource({
    "enabled, required, 2, true",
    "enabled, optional, 1, true",
    "enabled, required, 1, false",
    "disabled, optional, 2, false"
  })
  void letsContainersUseTheRoleIfTheyCanNow(String endpoint, String tokens, int hops, boolean can)
      throws IOException {
    joinManagerAndWorker();
    ofWorker =
        """
        , "IamInstanceProfile": {"Arn": "arn:aws:iam::123456789012:instance-profile/team/shop-nodes"},
        "MetadataOptions": {"HttpEndpoint": "%s", "HttpTokens": "%s", "HttpPutResponseHopLimit": %d}
        """
            .formatted(endpoint, tokens, hops);

    assertThat(adopt(privateRoute())).contains("do not get the instance profile shop-nodes.");

    assertThat(Files.readString(folder.resolve("shop.yaml")).contains("metadataHops: 2"))
        .isEqualTo(can);
  }

  @Test
  void namesTheOutgoingAddressesThatChange() throws IOException {
    joinManagerAndWorker();
    ofWorker = ", \"PublicIpAddress\": \"203.0.113.7\"";

    assertThat(adopt("{}")).contains("a NAT gateway's address, not from 203.0.113.7");
  }

  @Test
  void fillsUpToThreeZonesThatOfferAllTypes() throws IOException {
    joinManagerAndWorker();
    addPublicSubnet("eu-west-1-ath-1a", "t4g.small", "m5.large");
    addPublicSubnet("eu-west-1b", "m5.large");
    addPublicSubnet("eu-west-1c", "t4g.small");
    for (String zone : List.of("eu-west-1d", "eu-west-1e", "eu-west-1f")) {
      addPublicSubnet(zone, "t4g.small", "m5.large");
    }

    adopt("{}");

    assertThat(folder.resolve("shop.yaml"))
        .content()
        .contains("zones: [eu-west-1a, eu-west-1d, eu-west-1e]")
        .contains("publicSubnets: [subnet-private, subnet-eu-west-1d, subnet-eu-west-1e]");
  }

  @Test
  void keepsAGroupInAZoneThatOffersItsType() throws IOException {
    joinManagerAndWorker();
    offerings.clear();
    offer("eu-west-1a", "t4g.small");
    addPublicSubnet("eu-west-1b", "t4g.small", "m5.large");

    adopt("{}");

    assertThat(folder.resolve("shop.yaml"))
        .content()
        .contains("zones: [eu-west-1a, eu-west-1b]", "    zone: eu-west-1b ");
  }

  @Test
  void refusesAVpcWithoutAZoneForTheManagers() {
    joinManagerAndWorker();
    offerings.clear();

    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> adopt(privateRoute()))
        .withMessageContaining("in a zone that offers the instance type t4g.small");
  }

  @Test
  void refusesANameThatNoClusterCanHave() {
    joinManagerAndWorker();
    name = "My_Shop";

    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> adopt(privateRoute()))
        .withMessageContaining("lower-case letters");
  }

  @Test
  void givesActiveManagersAndTheGroupTheTypeOfASwarmWithoutWorkers() throws IOException {
    join("10.0.1.11", Node.Role.MANAGER, Map.of());
    swarm.createGlobalService("proxy", Map.of(), List.of("node.role == manager"));

    adopt(privateRoute());

    assertThat(folder.resolve("shop.yaml"))
        .content()
        .contains("  availability: active # for proxy\n  instanceType: t3.small\n")
        .contains("    instanceType: t3.small\n");
  }

  @Test
  void findsTheMachinesOfALargeSwarm() throws IOException {
    join("10.0.1.11", Node.Role.MANAGER, Map.of());
    IntStream.range(0, 250).forEach(i -> join("10.0.2." + i, Node.Role.WORKER, Map.of()));

    adopt(privateRoute());

    assertThat(asked).containsAll(swarm.nodes().stream().map(Node::address).toList());
    assertThat(folder.resolve("shop.yaml")).content().contains("vpcId: vpc-1");
  }

  @Test
  void keepsAnExistingFileAndStoresANewToken() throws IOException {
    join("10.0.1.11", Node.Role.MANAGER, Map.of());
    Files.writeString(folder.resolve("shop.yaml"), "mine");

    adopt(privateRoute());

    assertThat(folder.resolve("shop.yaml")).hasContent("mine");
    assertThat(parameters.get(List.of(ExistingSwarm.TOKEN))).isNotEmpty();
  }

  @Test
  void addsPrivateSubnetsWhereThereAreNone() throws IOException {
    join("10.0.1.11", Node.Role.MANAGER, Map.of());

    adopt("{\"Associations\": [{\"SubnetId\": \"subnet-private\"}]}");

    assertThat(folder.resolve("shop.yaml"))
        .content()
        .contains("publicSubnets: [subnet-public]")
        .contains("zones: [eu-west-1a]")
        .contains("newSubnets: 10.0.248.0/22 ")
        .doesNotContain("  subnets:");
  }

  @Test
  void refusesASwarmThatNoMachineOfTheVpcCouldJoin() {
    join("203.0.113.7", Node.Role.MANAGER, Map.of());

    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> adopt(privateRoute()))
        .withMessageContaining("203.0.113.7");
  }

  @Test
  void refusesLockedManagers() {
    join("10.0.1.11", Node.Role.MANAGER, Map.of());
    swarm.setAutolocked(true);

    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> adopt(privateRoute()))
        .withMessageContaining("--autolock=false");
  }
}
