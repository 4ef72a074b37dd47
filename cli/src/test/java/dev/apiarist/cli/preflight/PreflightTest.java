package dev.apiarist.cli.preflight;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.FakeAws;
import dev.apiarist.infra.config.ClusterConfig;
import dev.apiarist.infra.config.ConfigReader;
import dev.apiarist.json.Json;
import dev.apiarist.local.account.ImitatedAccount;
import dev.apiarist.local.account.ImitatedAccount.Trait;
import dev.apiarist.local.aws.HttpAnswer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The border between a problem and a warning, and the cost. */
class PreflightTest {
  private static final String WEB = "groups: {web: {max: 1}}";
  private static final String OWN_VPC =
      "network: {vpcId: vpc-0123456789abcdef0, subnets: [subnet-0aaaaaaaaaaaaaaaa]}, " + WEB;

  private static ClusterConfig config(String keys) {
    return ConfigReader.parse("bees.yaml", "{cluster: bees, " + keys + "}");
  }

  private static Report run(String keys, Trait... traits) {
    try (ImitatedAccount account = new ImitatedAccount(Set.of(traits))) {
      return Preflight.run(new AwsAccess(account.shell()), config(keys));
    }
  }

  @Test
  void stopsForAListAboveAFixedLimit() {
    List<String> ids = IntStream.range(0, 17).mapToObj("sg-%08d"::formatted).toList();

    assertThat(run("groups: {web: {max: 1, securityGroups: %s}}".formatted(ids)).text())
        .contains("Problem: groups.web.securityGroups: a node has 18");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          groups: {web: {max: 1, instanceType: t3.meduim}} | Problem: groups.web: us-east-1 has no instance type t3.meduim. | set: groups: {web: {instanceType: t3.medium}}
          groups: {web: {max: 1, instanceTypes: [m7g.large, c7g.lagre]}} | Warning: groups.web: us-east-1 has no instance type c7g.lagre. | instanceTypes: [m7g.large, c7g.large]
          groups: {web: {max: 1, sizes: [m9g.large]}} | Problem: groups.web: us-east-1 has no instance type m9g.large. | sizes: [m7g.large]
          groups: {web: {min: 1, max: 1, instanceType: c7g.large}} | Warning: groups.web: c7g.large is not offered in us-east-1c | zones: [us-east-1a, us-east-1b, us-east-1d]
          groups: {web: {min: 1, max: 1, zone: 3, instanceType: c7g.large}} | Problem: groups.web: c7g.large is not offered in us-east-1c | {zone: 1}
          groups: {web: {min: 0, max: 1, zone: 3, instanceType: c7g.large}} | Warning: groups.web: c7g.large is not offered in us-east-1c | {zone: 1}
          groups: {web: {min: 29, max: 29}} | Warning: vCPUs of On-Demand Standard instances: the cluster needs 66 to replace a node | --desired-value 66
          groups: {web: {min: 30, max: 30}} | Problem: vCPUs of On-Demand Standard instances: the cluster needs 66, | --desired-value 68
          groups: {web: {max: 8, sizes: any}} | Warning: vCPUs of On-Demand Standard instances: the cluster needs up to 72 | L-1216C47A
          groups: {web: {min: 40, max: 40, spot: 90%}} | Problem: vCPUs of Spot Standard instances: the cluster needs 72, | L-34B43A08
          groups: {web: {min: 1, max: 1, instanceType: g4dn.xlarge}} | Problem: vCPUs of On-Demand G and VT instances: the cluster needs 4, | L-DB2E81BA
          groups: {web: {min: 1, max: 1, instanceTypes: [g4dn.xlarge, m6i.large]}} | Warning: vCPUs of On-Demand G and VT | L-DB2E81BA
          capacity: {relieve: on}, metrics: {usage: false}, groups: {web: {max: 1}} | Warning: capacity.relieve: on has no effect | metrics: {usage: true}
          network: {zones: [eu-west-1a]}, groups: {web: {max: 1}} | Problem: network.zones is [eu-west-1a] | {zones: [us-east-1a]}
          image: {pipeline: use}, groups: {web: {max: 1}} | Problem: There is no machine image /imagebuilder/ | {pipeline: build}
          image: {from: ami-cccccccc, rootDevice: /dev/xvda}, groups: {web: {max: 1}} | Problem: There is no machine image ami-cccccccc | {from: amazon-linux-2023}
          image: {from: ami-bbbbbbbb, rootDevice: /dev/xvda}, groups: {web: {max: 1}} | Problem: The machine image ami-bbbbbbbb is for x86_64 | {from: amazon-linux-2023}
          image: {from: ami-aaaaaaaa, rootDevice: /dev/sda1}, groups: {web: {max: 1}} | Problem: The root device | {rootDevice: /dev/xvda}
          network: {vpcId: vpc-0123456789abcdef0, subnets: [subnet-0eeeeeeeeeeeeeeee]}, groups: {web: {max: 1}} | Problem: vpc-0123456789abcdef0 in us-east-1 has no subnet-0eee | describe-subnets
          network: {vpcId: vpc-0123456789abcdef0, subnets: [subnet-0cccccccccccccccc]}, groups: {web: {max: 1}} | Problem: subnet-0cccccccccccccccc is a public subnet | network.newSubnets
          network: {vpcId: vpc-0123456789abcdef0, subnets: [subnet-0aaaaaaaaaaaaaaaa], zones: [us-east-1b]}, groups: {web: {max: 1}} | Warning: network.zones is [us-east-1b] | {zones: [us-east-1a]}
          network: {vpcId: vpc-0123456789abcdef0, newSubnets: 172.31.3.0/24, zones: [us-east-1a], publicSubnets: [subnet-0cccccccccccccccc]}, groups: {web: {max: 1}} | Problem: network.newSubnets overlaps 172.31.3.0/24 | free block
          network: {vpcId: vpc-0123456789abcdef0, newSubnets: 172.20.8.0/22, zones: [us-east-1a], publicSubnets: [subnet-0cccccccccccccccc]}, groups: {web: {max: 1}} | Problem: network.newSubnets is outside the VPC's blocks, [172.31.0.0/16] | free block
          groups: {web: {min: 1, max: 50, sizes: any, maxDollarsPerMonth: 1000}} | Warning: vCPUs of On-Demand Standard instances: the cluster needs up to 89 | --desired-value 89
          groups: {web: {max: 8, sizes: any, maxDollarsPerMonth: 9000}} | Warning: vCPUs of On-Demand Standard instances: the cluster needs up to 72 | L-1216C47A
          groups: {web: {max: 40, instanceType: c7i-flex.large, maxDollarsPerMonth: 100}} | Warning: vCPUs of On-Demand Standard instances: the cluster needs up to 88 | L-1216C47A
          """)
  void findsOneThing(String keys, String finding, String fix) {
    Report report = keys.contains("meduim") ? run(keys) : run(keys, Trait.MISSING_TYPE);

    assertThat(report.findings())
        .filteredOn(it -> it.level() != Finding.Level.NOT_CHECKED)
        .filteredOn(it -> !it.text().contains("lists no price for c7i-flex.large"))
        .singleElement()
        .satisfies(it -> assertThat(it.describe()).startsWith(finding).contains(fix));
  }

  @Test
  void warnsOfNewSubnetsInABlockOfDocker() {
    String keys =
        "network: {vpcId: vpc-0123456789abcdef0, newSubnets: 172.17.8.0/22, zones: [us-east-1a], publicSubnets: [subnet-0cccccccccccccccc]}, "
            + WEB;

    assertThat(run(keys).text()).contains("Warning: network.newSubnets overlaps 172.17.0.0/16");
    assertThat(run(keys.replace("172.17", "172.31")).findings()).isEmpty();
  }

  @Test
  void findsALowQuotaBesideOneThatIsUnknown() {
    assertThat(
            run("groups: {web: {max: 1, spot: 100%, instanceType: g4dn.xlarge}}", Trait.NEW).text())
        .contains(
            "Problem: vCPUs of On-Demand Standard", "Not checked: the quota of vCPUs of Spot G");
  }

  @Test
  void onlyWarnsOfTheFreePlanIfTheClusterStartsWithoutOtherTypes() {
    assertThat(run(WEB, Trait.FREE_PLAN).text())
        .contains("Warning: The account has the Free plan", "Problems: 0.");
  }

  @Test
  void givesAKeyOneFixOnTheFreePlan() {
    String text =
        run("groups: {web: {max: 1, instanceType: t3.meduim, sizes: [m9i.large]}}", Trait.FREE_PLAN)
            .text();

    assertThat(text)
        .contains(
            "To fix it, set: groups: {web: {instanceType: m7i-flex.large}}",
            "To fix it, remove: groups.web.sizes")
        .doesNotContain("t3.medium", "{sizes:", "smaller");
  }

  @Test
  void saysThatATypeOfTheFreePlanIsSmaller() {
    assertThat(run("groups: {web: {max: 1, instanceType: m6i.xlarge}}", Trait.FREE_PLAN).text())
        .contains(
            "m7i-flex.large}}\n    and accept that its nodes are smaller, with 2 vCPUs and 8 GiB");
  }

  @Test
  void explainsTheYamlOnlyIfItPrintsSome() {
    assertThat(run(WEB, Trait.TWO_ZONES).text()).containsOnlyOnce("Merge the YAML");
    assertThat(run(WEB).text())
        .doesNotContain("Merge the YAML")
        .contains("Spot instances count at On-Demand prices");
  }

  @Test
  void notesManagersInTwoZones() {
    String keys = OWN_VPC.replace("]}", ", subnet-0bbbbbbbbbbbbbbbb]}");

    assertThat(run(keys).text()).contains("Note: network.subnets are in two zones");
    assertThat(run("managers: {count: 1}, " + keys).text()).doesNotContain("two zones");
  }

  @Nested
  class Cost {
    private static final double MANAGERS_NETWORK_AND_FUNCTIONS =
        3 * (0.0168 * 730 + 2.4) + 36.5 + 6 + 3;

    @Test
    void isThatOfTheManualForADefaultCluster() {
      assertThat(Path.of("../docs/costs.md")).content().contains("about **$100 a month**, or $130");
      String one = "groups: {web: {min: 1, max: 1, instanceType: t3.medium}}";

      assertThat(run(one).cost().orElseThrow().minimum() - 30).isCloseTo(100, within(7.0));
      assertThat(run(one + ", ingress: {group: web}").cost().orElseThrow().minimum() - 30)
          .isCloseTo(130, within(7.0));
    }

    @ParameterizedTest
    @CsvSource(
        delimiter = '|',
        value = {
          "max: 3 | 0.0336",
          "max: 3, sizes: any | 0.4284",
          "max: 3, sizes: any, maxDollarsPerMonth: 219 | 0.1"
        })
    void growsByTheMostExpensiveSizeUpToTheCeiling(String group, double hourOfANode) {
      MonthlyCost cost =
          run("network: {flowLogs: rejected}, groups: {web: {" + group + "}}").cost().orElseThrow();

      assertThat(cost.minimum()).isCloseTo(MANAGERS_NETWORK_AND_FUNCTIONS + 3, within(0.01));
      assertThat(cost.maximum() - cost.minimum())
          .isCloseTo(3 * (hourOfANode * 730 + 2.4), within(0.01));
    }

    @Test
    void includesTheFlowLogsOfAcceptedTraffic() {
      String large = "groups: {web: {min: 10, max: 200}}";
      MonthlyCost all = run("network: {flowLogs: true}, " + large).cost().orElseThrow();
      MonthlyCost rejected = run(large).cost().orElseThrow();

      assertThat(all.minimum() - rejected.minimum()).isCloseTo(1.6, within(0.1));
      assertThat(all.maximum() - rejected.maximum()).isCloseTo(120, within(2.0));
      assertThat(all.describe()).contains("Flow logs are $121.80", "flowLogs: rejected");
      assertThat(rejected.describe()).doesNotContain("Flow logs");
    }

    @Test
    void namesTheTypesWithoutAPrice() {
      assertThat(run("groups: {web: {max: 1, instanceType: c7i-flex.large}}").text())
          .contains("Not checked: the cost of c7i-flex.large.");
    }
  }

  /** An account that refuses all but the calls that a test answers. */
  @Nested
  class WithFewAnswers {
    @AutoClose private final FakeAws aws = new FakeAws();
    private final Map<String, String> answers = new ConcurrentHashMap<>();

    WithFewAnswers() {
      aws.fail(
          "ListStackResources", "ValidationError", "Stack with id Apiarist-bees does not exist");
    }

    private Report check(String keys) {
      return Preflight.run(new AwsAccess(aws.shell()), config(keys));
    }

    private void answerJson(String target, String json) {
      answers.put(target, json);
      aws.on(
          "POST /",
          call ->
              Optional.ofNullable(answers.get(call.header("x-amz-target").orElse("")))
                  .map(
                      body ->
                          HttpAnswer.text(
                              body.contains("__type") ? 400 : 200, "application/json", body))
                  .orElseGet(() -> HttpAnswer.empty(403)));
    }

    @Test
    void stopsNothingWhenEveryCallIsRefused() {
      Report report = check(OWN_VPC);

      assertThat(report.findings())
          .isNotEmpty()
          .allMatch(it -> it.level() == Finding.Level.NOT_CHECKED);
      assertThat(report.cost()).isEmpty();
    }

    @Test
    void stopsAtOnceWithExpiredCredentials() {
      aws.fail("GetCallerIdentity", "ExpiredToken", "The security token has expired");

      assertThat(check(WEB).text())
          .contains("AWS rejects your credentials", "Problems: 1. Warnings: 0. Not checked: 0.");
    }

    @Test
    void onlyWarnsIfTheStackMayExist() {
      aws.answer("DescribeSubnets", "{\"Subnets\": []}");
      assertThat(check(OWN_VPC).stops()).isTrue();

      aws.fail("ListStackResources", "AccessDenied", "");
      assertThat(check(OWN_VPC).text())
          .contains("Warning: vpc-", "may exist, so problems are only warnings", "Problems: 0.");
    }

    @Test
    void suspectsTheClockIfTheSignatureIsRefused() {
      aws.fail("GetCallerIdentity", "SignatureDoesNotMatch", "Signature expired");

      assertThat(check(WEB).text()).contains("To fix it, correct this machine's clock");
    }

    @Test
    void findsAnotherClusterWithoutTheRightToReadRoles() {
      aws.answer(
          "DescribeAutoScalingGroups",
          "{\"AutoScalingGroups\": [{\"AutoScalingGroupName\": \"g\"}]}");

      assertThat(check(WEB).text()).contains("Problem: Another stack or region");
    }

    private void answerSubnet(int freeAddresses) {
      aws.answer(
          "DescribeSubnets",
          """
          {"Subnets": [{"SubnetId": "subnet-0aaaaaaaaaaaaaaaa", "VpcId": "vpc-0123456789abcdef0",
            "AvailabilityZone": "eu-west-1a", "AvailableIpAddressCount": %d}]}
          """
              .formatted(freeAddresses));
    }

    @ParameterizedTest
    @CsvSource({
      "2, Problem: network.subnets have 2 free addresses",
      "3, Warning: network.subnets have 3 free addresses",
      "99, Problems: 0. Warnings: 0."
    })
    void stopsOnlyWithoutAddressesForTheSmallestCluster(int free, String expected) {
      answerSubnet(free);

      assertThat(check(OWN_VPC).text()).contains(expected);
    }

    @ParameterizedTest
    @CsvSource({"7, true", "8, false"})
    void warnsOfAPublicSubnetWithoutRoomForTheLoadBalancer(int free, boolean warns) {
      answerSubnet(free);
      String keys =
          "network: {vpcId: vpc-0123456789abcdef0, subnets: [subnet-0eeeeeeeeeeeeeeee], publicSubnets: [subnet-0aaaaaaaaaaaaaaaa]}, ingress: {group: web}, groups: {web: {min: 1, max: 1}}";

      assertThat(check(keys).text().contains("a load balancer needs 8")).isEqualTo(warns);
    }

    @Test
    void warnsOfAVpcWithoutHostNamesOnlyForAFileSystem() {
      aws.answer("DescribeVpcAttribute", "{\"EnableDnsHostnames\": {\"Value\": false}}");

      assertThat(check(OWN_VPC).text()).doesNotContain("enableDnsHostnames");
      assertThat(check(OWN_VPC + ", storage: {efs: true}").text())
          .contains("--enable-dns-hostnames");
    }

    @Test
    void countsAddressesBesideAMistypedSubnet() {
      answerSubnet(2);
      String keys =
          OWN_VPC
              .replace("]}", "], publicSubnets: [subnet-0eeeeeeeeeeeeeeee]}, ingress: {group: web}")
              .replace("max: 1", "min: 1, max: 1");

      assertThat(check(keys).text()).contains("has no subnet-0eee", "have 2 free addresses");
    }

    @ParameterizedTest
    @CsvSource({"false, --enable-dns-support", "true, Warnings: 0."})
    void warnsOfAVpcWithoutDns(boolean isOn, String expected) {
      answerSubnet(99);
      aws.answer("DescribeVpcAttribute", "{\"EnableDnsSupport\": {\"Value\": %b}}".formatted(isOn));

      assertThat(check(OWN_VPC).text())
          .contains(expected, "Problems: 0.")
          .doesNotContain("the DNS");
    }

    @ParameterizedTest
    @CsvSource({
      "'network: {zones: 3}, ', finds only 1 zones",
      "'network: {vpcId: vpc-0123456789abcdef0, subnets: [subnet-0aaaaaaaaaaaaaaaa], zones: [eu-west-1b]}, ', the subnets are in"
    })
    void advisesNoOtherZonesIfTheStackMayExist(String network, String expected) {
      answerSubnet(99);
      aws.fail("ListStackResources", "AccessDenied", "");

      assertThat(check(network + WEB).text()).contains(expected).doesNotContain("{zones:");
    }

    @Test
    void advisesNoDeletionWhileAnotherClusterHasTheName() {
      aws.answer("DescribeAutoScalingGroups", "{\"AutoScalingGroups\": []}");
      aws.on("GetRole", _ -> HttpAnswer.text(200, "text/xml", "<GetRoleResponse/>"));

      assertThat(check(WEB).text())
          .contains(
              "Problem: Another stack or region has a cluster named bees", "set: cluster: bees2")
          .doesNotContain("delete", "earlier stack");
    }

    @ParameterizedTest
    @CsvSource(
        delimiter = '|',
        textBlock =
            """
            "DestinationCidrBlock": "0.0.0.0/0", "CoreNetworkArn": "arn:core" | Problems: 0. Warnings: 0.
            "DestinationCidrBlock": "10.0.0.0/8", "TransitGatewayId": "tgw-1" | Problems: 0. Warnings: 1.
            "DestinationPrefixListId": "pl-1", "GatewayId": "vpce-1" | Problems: 1. Warnings: 0.
            "DestinationCidrBlock": "0.0.0.0/0", "NatGatewayId": "nat-1", "State": "blackhole" | aws ec2 replace-route
            "DestinationCidrBlock": "0.0.0.0/0", "NatGatewayId": "nat-1", "State": "blackhole" | To fix it, repair the target of its route, nat-1
            "DestinationPrefixListId": "pl-1", "GatewayId": "vpce-1" | make sure that every subnet of this table
            """)
    void stopsOnlyWithoutAnyWayOutOfASubnet(String route, String expected) {
      answerSubnet(99);
      aws.answer(
          "DescribeRouteTables",
          "{\"RouteTables\": [{\"Associations\": [{\"Main\": true}], \"Routes\": [{%s}]}]}"
              .formatted(route));

      assertThat(check(OWN_VPC).text()).contains(expected);
    }

    @ParameterizedTest
    @CsvSource({
      "AWS, Enabled, arn:root, false",
      "CUSTOMER, Enabled, *, false",
      "CUSTOMER, Enabled, arn:role/AWSServiceRoleForAutoScaling, false",
      "CUSTOMER, Enabled, arn:root, true",
      "CUSTOMER, Disabled, *, true"
    })
    void stopsOnlyIfAutoScalingCannotUseTheKeyOfEbs(
        String manager, String state, String principal, boolean stops) {
      aws.answer("GetCallerIdentity", "{\"Arn\": \"arn:aws:iam::123456789012:user/me\"}");
      aws.answer("GetEbsDefaultKmsKeyId", "{\"KmsKeyId\": \"arn:key\"}");
      String policy = "{\"Statement\": [{\"Principal\": {\"AWS\": \"%s\"}}]}".formatted(principal);
      answerJson(
          "TrentService.DescribeKey",
          Json.write(Map.of("KeyMetadata", Map.of("KeyManager", manager, "KeyState", state))));
      answerJson("TrentService.GetKeyPolicy", Json.write(Map.of("Policy", policy)));
      answerJson("TrentService.ListGrants", "{}");

      Report report = check(WEB);

      assertThat(report.stops()).isEqualTo(stops);
      assertThat(report.text()).doesNotContain("Not checked: the default key");
      assertThat(check("image: {from: ami-aaaaaaaa, rootDevice: /dev/xvda}, " + WEB).stops())
          .isFalse();
    }

    @Test
    void advisesToCreateTheRoleThatKmsDoesNotKnow() {
      aws.answer("GetCallerIdentity", "{\"Arn\": \"arn:aws:iam::123456789012:user/me\"}");
      aws.answer("GetEbsDefaultKmsKeyId", "{\"KmsKeyId\": \"arn:key\"}");
      answerJson("TrentService.DescribeKey", "{}");
      answerJson("TrentService.GetKeyPolicy", "{\"Policy\": \"{}\"}");
      answerJson("TrentService.ListGrants", "{\"__type\": \"InvalidArnException\"}");

      assertThat(check(WEB).text())
          .containsSubsequence("create-service-linked-role", "create-grant");
    }

    @Test
    void warnsOfRolesThatMayLackPermissions() {
      aws.answer("GetCallerIdentity", "{\"Arn\": \"arn:aws:iam::123456789012:user/me\"}");
      answerJson("AmazonSSM.GetParameter", "{\"Parameter\": {\"Value\": \"30\"}}");
      String result =
          """
          <R><EvaluationResults><member><EvalActionName>kms:CreateKey</EvalActionName>
          <EvalDecision>implicitDeny</EvalDecision></member></EvaluationResults></R>
          """;
      aws.on("SimulatePrincipalPolicy", _ -> HttpAnswer.text(200, "text/xml", result));

      assertThat(check(WEB).text())
          .contains(
              "role/cdk-hnb659fds-deploy-role-123456789012-eu-west-1",
              "may lack permissions: kms:CreateKey.")
          .contains("Problems: 0. Warnings: 2.");
    }

    @Test
    void givesUpOnAnAccountThatDoesNotAnswer() {
      Semaphore never = new Semaphore(0);
      aws.on(
          "GetEbsDefaultKmsKeyId",
          _ -> {
            never.acquireUninterruptibly();
            return HttpAnswer.empty(403);
          });
      try {
        assertThat(
                Preflight.run(
                        new AwsAccess(aws.shell()),
                        config(WEB),
                        "x",
                        _ -> List.of(),
                        Duration.ofMillis(200))
                    .text())
            .contains(
                "Not checked: the default key of EBS. AWS has not answered in time",
                "Problems: 0.");
      } finally {
        never.release();
      }
    }
  }
}
