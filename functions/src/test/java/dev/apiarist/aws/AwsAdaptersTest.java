package dev.apiarist.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.group.Instance;
import dev.apiarist.cluster.group.ScheduledEvent;
import dev.apiarist.cluster.port.Instances;
import dev.apiarist.cluster.port.LoadBalancer;
import dev.apiarist.cluster.port.LoadBalancer.TargetGroup;
import dev.apiarist.cluster.port.RegistryLogin;
import dev.apiarist.json.Json;
import dev.apiarist.request.Alarms;
import dev.apiarist.store.Decision;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class AwsAdaptersTest {
  private final FakeAwsServer aws = new FakeAwsServer();

  @AfterEach
  void close() {
    aws.close();
  }

  @Nested
  class ActiveAlarms {
    @Test
    void includeAllTypesAndPages() {
      String logs = BUSY.replace("alarm:busy", "alarm:logs");
      aws.answers(200, answer("<MetricAlarms>%s</MetricAlarms>".formatted(BUSY), "more"))
          .answers(
              200,
              answer(
                  "<CompositeAlarms>%s</CompositeAlarms><LogAlarms>%s</LogAlarms>"
                      .formatted(BUSY, logs),
                  ""));

      List<Alarms.ActiveAlarm> raised = new CloudWatchAlarms(aws.caller()).raised();

      Alarms.ActiveAlarm busy =
          new Alarms.ActiveAlarm(
              "arn:aws:cloudwatch:eu-west-1:123456789012:alarm:busy",
              "busy",
              "Busy.\napiarist: scale=up type=node",
              Optional.of(Instant.parse("2026-11-21T08:00:00.123Z")),
              Set.of("arn:aws:sns:eu-west-1:123456789012:alarms"));
      assertThat(raised).startsWith(busy, busy).hasSize(3);
      assertThat(raised.getLast().arn()).endsWith(":alarm:logs");
      assertThat(aws.received.getFirst().form())
          .containsEntry("StateValue", "ALARM")
          .containsEntry("AlarmTypes.member.2", "CompositeAlarm")
          .containsEntry("AlarmTypes.member.3", "LogAlarm");
      assertThat(aws.received.get(1).form()).containsEntry("NextToken", "more");
    }

    @Test
    void haveNoActionsWhileActionsAreDisabled() {
      String off = BUSY.replace("<ActionsEnabled>true", "<ActionsEnabled>false");
      aws.answers(200, answer("<MetricAlarms>%s</MetricAlarms>".formatted(off), ""));

      assertThat(new CloudWatchAlarms(aws.caller()).raised())
          .singleElement()
          .satisfies(alarm -> assertThat(alarm.actions()).isEmpty());
    }

    @Test
    void haveNoActionsWhileActionsAreSuppressed() {
      String suppressed =
          BUSY.replace(
              "<ActionsEnabled>",
              "<ActionsSuppressedBy>Alarm</ActionsSuppressedBy><ActionsEnabled>");
      aws.answers(200, answer("<CompositeAlarms>%s</CompositeAlarms>".formatted(suppressed), ""));

      assertThat(new CloudWatchAlarms(aws.caller()).raised())
          .singleElement()
          .satisfies(alarm -> assertThat(alarm.actions()).isEmpty());
    }

    @Test
    void mayLackATime() {
      aws.answers(200, answer("<MetricAlarms><member/>%s</MetricAlarms>".formatted(BUSY), ""));

      assertThat(new CloudWatchAlarms(aws.caller()).raised())
          .extracting(Alarms.ActiveAlarm::since)
          .containsExactly(
              Optional.empty(), Optional.of(Instant.parse("2026-11-21T08:00:00.123Z")));
    }

    private static final String BUSY =
        """
        <member>
          <AlarmName>busy</AlarmName>
          <AlarmArn>arn:aws:cloudwatch:eu-west-1:123456789012:alarm:busy</AlarmArn>
          <AlarmDescription>Busy.&#10;apiarist: scale=up type=node</AlarmDescription>
          <ActionsEnabled>true</ActionsEnabled>
          <AlarmActions><member>arn:aws:sns:eu-west-1:123456789012:alarms</member></AlarmActions>
          <StateValue>ALARM</StateValue>
          <StateUpdatedTimestamp>2026-11-21T08:09:00Z</StateUpdatedTimestamp>
          <StateTransitionedTimestamp>2026-11-21T08:00:00.123Z</StateTransitionedTimestamp>
        </member>
        """;

    private static String answer(String alarms, String next) {
      return """
      <DescribeAlarmsResponse xmlns="http://monitoring.amazonaws.com/doc/2010-08-01/">
        <DescribeAlarmsResult>%s<NextToken>%s</NextToken></DescribeAlarmsResult>
      </DescribeAlarmsResponse>
      """
          .formatted(alarms, next);
    }
  }

  @Nested
  class Ec2Instances {
    private static final InstanceId ONE = new InstanceId("i-0123456789abcdef0");
    private static final InstanceId GONE = new InstanceId("i-0123456789abcdef1");

    @Test
    void areSelectedByTheirIdsAndMayBeUnknown() {
      aws.answers(400, unknown("The instance ID '" + GONE + "' does not exist"))
          .answers(200, answer(""));

      Map<InstanceId, Instance> found =
          new AwsInstances(aws.caller()).describe(List.of(ONE, GONE, ONE));

      assertThat(found)
          .containsExactly(
              Map.entry(
                  ONE,
                  new Instance(
                      ONE,
                      "running",
                      new Instance.NetworkInterface(
                          "eni-0123456789abcdef0",
                          "subnet-0123456789abcdef0",
                          List.of("10.0.1.5", "10.0.1.9"),
                          Optional.of(Instant.parse("2026-01-01T00:00:00Z"))),
                      "t4g.small",
                      "eu-west-1b",
                      true,
                      Instant.parse("2026-11-21T08:00:00Z"),
                      2)));
      assertThat(aws.received.getFirst().form())
          .containsEntry("InstanceId.1", ONE.value())
          .containsEntry("InstanceId.2", GONE.value())
          .doesNotContainKey("InstanceId.3");
      assertThat(aws.received.getLast().form())
          .containsEntry("InstanceId.1", ONE.value())
          .doesNotContainKey("InstanceId.2");
    }

    @Test
    void mayAllBeUnknown() {
      aws.answers(400, unknown("The instance IDs '%s, %s' do not exist".formatted(ONE, GONE)));

      assertThat(new AwsInstances(aws.caller()).describe(List.of(ONE, GONE))).isEmpty();
      assertThat(aws.received).hasSize(1);
    }

    @Test
    void areFoundByAddressInTheVpcThatHasMostOfThem() {
      aws.answers(200, answer("more"))
          .answers(200, answer("more").replace("<instanceId>", "<vpcId>vpc-2</vpcId><instanceId>"))
          .answers(200, answer(""));

      assertThat(new AwsInstances(aws.caller()).at(List.of("10.0.1.5", "10.0.1.6"))).hasSize(2);
      assertThat(aws.received.getFirst().form())
          .containsEntry("Filter.1.Name", "private-ip-address")
          .containsEntry("Filter.1.Value.2", "10.0.1.6");
    }

    private static String unknown(String message) {
      return """
      <Response><Errors><Error><Code>InvalidInstanceID.NotFound</Code><Message>%s</Message>
      </Error></Errors></Response>\
      """
          .formatted(message);
    }

    @Test
    void areReadFromAllPages() {
      aws.answers(200, answer("more")).answers(200, answer(""));

      new AwsInstances(aws.caller()).describe(List.of(ONE));

      assertThat(aws.received.get(1).form()).containsEntry("NextToken", "more");
    }

    @Test
    void getAnotherAddress() {
      aws.answers(200, "<Response/>");

      new AwsInstances(aws.caller())
          .assignAddress(new Instance.NetworkInterface("eni-1", "subnet-1", List.of()), "10.0.1.7");

      assertThat(aws.received.getFirst().form())
          .containsEntry("Action", "AssignPrivateIpAddresses")
          .containsEntry("NetworkInterfaceId", "eni-1")
          .containsEntry("PrivateIpAddress.1", "10.0.1.7");
    }

    @Test
    void needNoRequestForAnEmptyList() {
      assertThat(new AwsInstances(aws.caller()).describe(List.of())).isEmpty();
      assertThat(aws.received).isEmpty();
    }

    @Test
    void haveTheirEarliestEventThatHasNotEnded() {
      String events =
          event("system-reboot", "[Completed] scheduled reboot", 1)
              + event("instance-reboot", "[Canceled] scheduled reboot", 2)
              + event("system-maintenance", "scheduled maintenance", 9)
              + event("instance-stop", "The instance is running on degraded hardware", 5);
      aws.answers(200, statuses(GONE, event("instance-stop", "[Canceled] stop", 3), "more"))
          .answers(200, statuses(ONE, events, ""));

      assertThat(new AwsInstances(aws.caller()).scheduledEvents(List.of(ONE, GONE)))
          .isEqualTo(
              Map.of(
                  ONE, new ScheduledEvent("instance-stop", Instant.parse("2027-02-05T02:00:00Z"))));
      assertThat(aws.received.getFirst().form())
          .containsEntry("Action", "DescribeInstanceStatus")
          .containsEntry("IncludeAllInstances", "true")
          .doesNotContainKey("MaxResults");
    }

    @Test
    void haveEventsAlsoBesideAnUnknownOne() {
      aws.answers(400, unknown("The instance ID '%s' does not exist".formatted(GONE)))
          .answers(200, statuses(ONE, event("instance-retirement", "retiring", 5), ""));

      assertThat(new AwsInstances(aws.caller()).scheduledEvents(List.of(ONE, GONE)))
          .containsOnlyKeys(ONE);
    }

    @Test
    void areAskedForEventsInHundreds() {
      aws.answers(200, statuses(ONE, "", "")).answers(200, statuses(ONE, "", ""));

      new AwsInstances(aws.caller())
          .scheduledEvents(
              IntStream.range(0, 101)
                  .mapToObj(it -> new InstanceId("i-%017x".formatted(it)))
                  .toList());

      assertThat(aws.received).hasSize(2);
      assertThat(aws.received.getFirst().form())
          .containsKey("InstanceId.100")
          .doesNotContainKey("InstanceId.101");
    }

    private static String event(String code, String description, int day) {
      return """
      <item><code>%s</code><description>%s</description>
      <notBefore>2027-02-0%dT02:00:00.000Z</notBefore></item>\
      """
          .formatted(code, description, day);
    }

    private static String statuses(InstanceId instance, String events, String next) {
      return """
      <DescribeInstanceStatusResponse><instanceStatusSet><item><instanceId>%s</instanceId>
      <eventsSet>%s</eventsSet></item></instanceStatusSet><nextToken>%s</nextToken>
      </DescribeInstanceStatusResponse>\
      """
          .formatted(instance, events, next);
    }

    @Test
    void haveAConsole() {
      aws.answers(
          200,
          "<GetConsoleOutputResponse><output>S2VybmVs\n"
              + "IHBhbmlj</output></GetConsoleOutputResponse>");

      assertThat(new AwsInstances(aws.caller()).consoleOutput(ONE)).isEqualTo("Kernel panic");
      assertThat(aws.received.getFirst().form())
          .containsEntry("InstanceId", ONE.value())
          .containsEntry("Latest", "true");
    }

    private String answer(String next) {
      return """
      <DescribeInstancesResponse xmlns="http://ec2.amazonaws.com/doc/2016-11-15/">
        <reservationSet><item><instancesSet><item>
          <instanceId>i-0123456789abcdef0</instanceId>
          <instanceState><code>16</code><name>running</name></instanceState>
          <metadataOptions><httpPutResponseHopLimit>2</httpPutResponseHopLimit></metadataOptions>
          <privateIpAddress>10.0.1.5</privateIpAddress>
          <instanceType>t4g.small</instanceType>
          <launchTime>2026-11-21T08:00:00.000Z</launchTime>
          <placement><availabilityZone>eu-west-1b</availabilityZone></placement>
          <instanceLifecycle>spot</instanceLifecycle>
          <networkInterfaceSet><item>
            <networkInterfaceId>eni-0123456789abcdef0</networkInterfaceId>
            <subnetId>subnet-0123456789abcdef0</subnetId>
            <attachment><deviceIndex>0</deviceIndex><attachTime>2026-01-01T00:00:00.000Z</attachTime></attachment>
            <privateIpAddressesSet>
              <item><privateIpAddress>10.0.1.9</privateIpAddress><primary>false</primary></item>
              <item><privateIpAddress>10.0.1.5</privateIpAddress><primary>true</primary></item>
            </privateIpAddressesSet>
          </item></networkInterfaceSet>
        </item></instancesSet></item></reservationSet>
        <nextToken>%s</nextToken>
      </DescribeInstancesResponse>
      """
          .formatted(next);
    }
  }

  @Nested
  class InstanceTypes {
    private static final String GPUS =
        "<gpuInfo><gpus><item><name>L4</name><manufacturer>NVIDIA</manufacturer><count>4</count>"
            + "</item></gpus></gpuInfo><memoryInfo>";

    @Test
    void countAFractionOfAGpuAsOne() {
      String fraction =
          GPUS.replace("<count>4</count>", "<count>0</count><logicalGpuCount>1</logicalGpuCount>");
      aws.answers(
          200,
          "<DescribeInstanceTypesResponse><instanceTypeSet>"
              + type("g6f.large", 2, 8192, "x86_64").replace("<memoryInfo>", fraction)
              + "</instanceTypeSet></DescribeInstanceTypesResponse>");

      assertThat(new AwsInstances(aws.caller()).describeTypes(List.of("g6f.large")).values())
          .extracting(Instances.InstanceType::gpus)
          .containsExactly(1);
    }

    @Test
    void haveMemoryInBytesAndDockersArchitectureNames() {
      aws.answers(
          200,
          "<DescribeInstanceTypesResponse"
              + " xmlns=\"http://ec2.amazonaws.com/doc/2016-11-15/\"><instanceTypeSet>"
              + type("m7g.large", 2, 8192, "arm64")
              + type("t2.micro", 1, 1024, "i386", "x86_64")
              + type("g6.12xlarge", 48, 1024, "x86_64").replace("<memoryInfo>", GPUS)
              + "</instanceTypeSet></DescribeInstanceTypesResponse>");

      assertThat(
              new AwsInstances(aws.caller())
                  .describeTypes(List.of("m7g.large", "t2.micro", "x1.none")))
          .isEqualTo(
              Map.of(
                  "m7g.large", new Instances.InstanceType("m7g.large", 2, 8L << 30, "aarch64", 0),
                  "t2.micro", new Instances.InstanceType("t2.micro", 1, 1L << 30, "x86_64", 0),
                  "g6.12xlarge",
                      new Instances.InstanceType("g6.12xlarge", 48, 1L << 30, "x86_64", 4)));
      assertThat(aws.received.getFirst().form())
          .containsEntry("Action", "DescribeInstanceTypes")
          .containsEntry("Filter.1.Name", "instance-type")
          .containsEntry("Filter.1.Value.1", "m7g.large")
          .containsEntry("Filter.1.Value.3", "x1.none");
    }

    @Test
    void areReadInBatchesOfOneHundred() {
      aws.answers(200, "<DescribeInstanceTypesResponse/>");

      new AwsInstances(aws.caller())
          .describeTypes(
              IntStream.range(0, 101).mapToObj(number -> "t" + number + ".small").toList());

      assertThat(aws.received).hasSize(2);
      assertThat(aws.received.get(1).form())
          .containsEntry("Filter.1.Value.1", "t100.small")
          .doesNotContainKey("Filter.1.Value.2");
    }

    private static String type(String name, int cpus, int mebibytes, String... architectures) {
      return """
      <item>
        <instanceType>%s</instanceType>
        <processorInfo><supportedArchitectures>%s</supportedArchitectures></processorInfo>
        <vCpuInfo><defaultVCpus>%d</defaultVCpus><defaultCores>1</defaultCores></vCpuInfo>
        <memoryInfo><sizeInMiB>%d</sizeInMiB></memoryInfo>
      </item>
      """
          .formatted(
              name,
              "<item>" + String.join("</item><item>", architectures) + "</item>",
              cpus,
              mebibytes);
    }
  }

  @Nested
  class Prices {
    @Test
    void areThoseOfAwsForEachInstanceWhosePriceIsKnown() {
      aws.answers(200, request -> answer(request.body()));

      assertThat(
              new AwsInstances(aws.caller())
                  .hourlyPrices(
                      List.of(
                          instance("i-00000000000000001", "m5.large", false),
                          instance("i-00000000000000002", "x9.none", false),
                          instance("i-00000000000000003", "m5.large", true),
                          instance("i-00000000000000004", "x9.none", true))))
          .isEqualTo(
              Map.of(
                  new InstanceId("i-00000000000000001"), 0.107,
                  new InstanceId("i-00000000000000003"), 0.0421));
      assertThat(aws.received.getLast().header("X-Amz-Target"))
          .isEqualTo("AWSPriceListService.GetProducts");
      assertThat(aws.received.getLast().header("Authorization"))
          .contains("/eu-central-1/pricing/aws4_request");
      assertThat(Json.listAt(Json.parse(aws.received.getLast().body()), "Filters"))
          .contains(Map.of("Type", "TERM_MATCH", "Field", "regionCode", "Value", "eu-west-1"));
      assertThat(aws.received.getFirst().form())
          .containsEntry("Action", "DescribeSpotPriceHistory")
          .containsKey("StartTime");
    }

    @Test
    void areFoundBehindAnEmptyPage() {
      aws.answers(
          200,
          request ->
              request.body().contains("page-2")
                  ? answer(request.body())
                  : "{\"PriceList\": [], \"NextToken\": \"page-2\"}");

      assertThat(new AwsInstances(aws.caller()).onDemandPrice("m5.large")).contains(0.107);
    }

    @Test
    void areReadOnce() {
      aws.answers(200, request -> answer(request.body()));
      Instances ec2 = new AwsInstances(aws.caller());
      List<Instance> instances =
          List.of(
              instance("i-00000000000000001", "m5.large", false),
              instance("i-00000000000000002", "m5.large", true));

      assertThat(ec2.hourlyPrices(instances)).isEqualTo(ec2.hourlyPrices(instances)).hasSize(2);
      assertThat(aws.received).hasSize(2);
    }

    private static Instance instance(String id, String type, boolean spot) {
      Instance.NetworkInterface network =
          new Instance.NetworkInterface("eni-1", "subnet-1", List.of("10.0.1.5"));
      return new Instance(
          new InstanceId(id), "running", network, type, "eu-west-1b", spot, Instant.EPOCH, 1);
    }

    private static String answer(String request) {
      if (request.contains("DescribeSpotPriceHistory")) {
        return """
        <DescribeSpotPriceHistoryResponse xmlns="http://ec2.amazonaws.com/doc/2016-11-15/">
          <spotPriceHistorySet><item>
            <instanceType>m5.large</instanceType><productDescription>Linux/UNIX</productDescription>
            <spotPrice>0.042100</spotPrice><timestamp>2026-11-21T08:00:00.000Z</timestamp>
            <availabilityZone>eu-west-1b</availabilityZone>
          </item></spotPriceHistorySet><nextToken/>
        </DescribeSpotPriceHistoryResponse>
        """;
      }
      String product =
          """
          {"product": {"productFamily": "Compute Instance", "sku": "A"}, "serviceCode": "AmazonEC2",
            "terms": {"OnDemand": {"A.JRTCKXETXF": {"priceDimensions": {"A.JRTCKXETXF.6YS6EN2CT7":
              {"unit": "Hrs", "pricePerUnit": {"USD": "0.1070000000"}}}}}}}\
          """;
      return Json.write(
          Map.of("PriceList", request.contains("m5.large") ? List.of(product) : List.of()));
    }
  }

  @Nested
  class LoadBalancerTargets {
    private static final InstanceId ONE = new InstanceId("i-0123456789abcdef0");
    private static final InstanceId OTHER = new InstanceId("i-0123456789abcdef1");
    private static final TargetGroup DNS = new TargetGroup("arn:dns", 53, "TCP_UDP");

    private final LoadBalancer loadBalancer =
        new AwsLoadBalancer(aws.caller(), "arn:balancer", "shop");

    @Test
    void haveOneGroupForEachPortOnAllPages() {
      aws.answers(200, groups("arn:http", 80, "TCP", "more"))
          .answers(200, groups("arn:dns", 53, "TCP_UDP", ""));

      assertThat(loadBalancer.targetGroups())
          .containsExactly(new TargetGroup("arn:http", 80, "TCP"), DNS);
      assertThat(aws.received.getFirst().form())
          .containsEntry("Action", "DescribeTargetGroups")
          .containsEntry("Version", "2015-12-01")
          .containsEntry("LoadBalancerArn", "arn:balancer");
      assertThat(aws.received.get(1).form()).containsEntry("Marker", "more");
      assertThat(DNS.name()).isEqualTo("53/tcp+udp");
      assertThat(DNS.ports()).extracting(String::valueOf).containsOnly("53/tcp", "53/udp");
    }

    @Test
    void haveTheirStateInAwssWords() {
      aws.answers(
          200,
          """
          <DescribeTargetHealthResponse xmlns="http://elasticloadbalancing.amazonaws.com/doc/2015-12-01/">
            <DescribeTargetHealthResult><TargetHealthDescriptions><member>
              <HealthCheckPort>7946</HealthCheckPort>
              <TargetHealth><State>draining</State></TargetHealth>
              <Target><Port>53</Port><Id>i-0123456789abcdef0</Id></Target>
            </member></TargetHealthDescriptions></DescribeTargetHealthResult>
          </DescribeTargetHealthResponse>
          """);

      assertThat(loadBalancer.targets(DNS)).isEqualTo(Map.of(ONE, "draining"));
      assertThat(aws.received.getFirst().form())
          .containsEntry("Action", "DescribeTargetHealth")
          .containsEntry("TargetGroupArn", "arn:dns");
    }

    @Test
    void areRegisteredAndDeregisteredTogether() {
      aws.answers(200, "<Response/>");

      loadBalancer.register(DNS, List.of(ONE, OTHER));
      loadBalancer.deregister(DNS, List.of(OTHER));

      assertThat(aws.received.getFirst().form())
          .containsEntry("Action", "RegisterTargets")
          .containsEntry("TargetGroupArn", "arn:dns")
          .containsEntry("Targets.member.1.Id", ONE.value())
          .containsEntry("Targets.member.2.Id", OTHER.value());
      assertThat(aws.received.get(1).form())
          .containsEntry("Action", "DeregisterTargets")
          .containsEntry("Targets.member.1.Id", OTHER.value())
          .doesNotContainKey("Targets.member.2.Id");
    }

    @Test
    void haveListenersWithCertificates() {
      aws.answers(
              200,
              """
              <DescribeListenersResponse><DescribeListenersResult><Listeners><member>
                <ListenerArn>arn:https</ListenerArn><Port>443</Port><Protocol>TLS</Protocol>
                <DefaultActions><member><TargetGroupArn>arn:web</TargetGroupArn></member></DefaultActions>
              </member></Listeners></DescribeListenersResult></DescribeListenersResponse>
              """)
          .answers(
              200,
              """
              <DescribeListenerCertificatesResponse><DescribeListenerCertificatesResult>
                <Certificates>
                  <member><CertificateArn>arn:one</CertificateArn><IsDefault>true</IsDefault></member>
                  <member><CertificateArn>arn:two</CertificateArn><IsDefault>false</IsDefault></member>
                </Certificates>
              </DescribeListenerCertificatesResult></DescribeListenerCertificatesResponse>
              """)
          .answers(200, "<Response/>");

      LoadBalancer.Listener https = loadBalancer.listeners().getFirst();
      assertThat(https)
          .isEqualTo(new LoadBalancer.Listener("arn:https", 443, "TLS", "arn:web", false));
      assertThat(loadBalancer.certificates(https)).containsExactlyInAnyOrder("arn:one", "arn:two");
      loadBalancer.addCertificate(https, "arn:three");
      loadBalancer.removeCertificate(https, "arn:two");
      assertThat(aws.received)
          .extracting(request -> request.form().get("Action"))
          .containsExactly(
              "DescribeListeners",
              "DescribeListenerCertificates",
              "AddListenerCertificates",
              "RemoveListenerCertificates");
      assertThat(aws.received.getLast().form())
          .containsEntry("ListenerArn", "arn:https")
          .containsEntry("Certificates.member.1.CertificateArn", "arn:two");
    }

    @Test
    void areCreatedWithTheClustersTagAndDeletedIfTheirListenerIsRefused() {
      String created =
          """
          <R><CreateTargetGroupResult><TargetGroups><member>
            <TargetGroupArn>arn:new</TargetGroupArn>
          </member></TargetGroups></CreateTargetGroupResult></R>
          """;
      aws.answers(200, groups("arn:http", 80, "TCP", ""))
          .answers(200, created)
          .answers(200, "<R/>")
          .answers(400, "<E><Error><Code>TooManyTargets</Code></Error></E>")
          .answers(200, "<R/>");

      assertThatThrownBy(() -> loadBalancer.open(8080, "TCP_UDP"))
          .hasMessageContaining("TooManyTargets");
      assertThat(aws.received)
          .extracting(request -> request.form().get("Action"))
          .containsExactly(
              "DescribeTargetGroups",
              "CreateTargetGroup",
              "ModifyTargetGroupAttributes",
              "CreateListener",
              "DeleteTargetGroup");
      assertThat(aws.received.get(1).form())
          .containsEntry("Name", "shop-8080any")
          .containsEntry("VpcId", "vpc-1")
          .containsEntry("HealthCheckPort", "7946")
          .containsEntry("Tags.member.1.Key", "apiarist:cluster")
          .containsEntry("Tags.member.1.Value", "shop");
      assertThat(aws.received.get(2).form())
          .containsEntry("Attributes.member.1.Key", "deregistration_delay.timeout_seconds")
          .containsEntry("Attributes.member.2.Value", "off")
          .doesNotContainKey("Attributes.member.3.Key");
      assertThat(aws.received.get(3).form())
          .containsEntry("LoadBalancerArn", "arn:balancer")
          .containsEntry("Protocol", "TCP_UDP")
          .containsEntry("DefaultActions.member.1.TargetGroupArn", "arn:new")
          .containsEntry("Tags.member.1.Value", "shop");
    }

    @Test
    void areFoundByTheNameOfTheirCluster() {
      aws.answers(
          200,
          """
          <R><DescribeTargetGroupsResult><TargetGroups>
            <member><TargetGroupArn>a:targetgroup/shop-80tcp/1</TargetGroupArn></member>
            <member><TargetGroupArn>a:targetgroup/my-shop-80tcp/1</TargetGroupArn></member>
            <member><TargetGroupArn>a:targetgroup/shop-web/1</TargetGroupArn></member>
          </TargetGroups></DescribeTargetGroupsResult></R>
          """);

      assertThat(loadBalancer.openedTargetGroups()).containsExactly("a:targetgroup/shop-80tcp/1");
    }

    private static String groups(String arn, int port, String protocol, String next) {
      return """
      <DescribeTargetGroupsResponse xmlns="http://elasticloadbalancing.amazonaws.com/doc/2015-12-01/">
        <DescribeTargetGroupsResult>
          <TargetGroups><member>
            <TargetGroupArn>%s</TargetGroupArn><Port>%d</Port><Protocol>%s</Protocol><VpcId>vpc-1</VpcId>
          </member></TargetGroups>
          <NextMarker>%s</NextMarker>
        </DescribeTargetGroupsResult>
      </DescribeTargetGroupsResponse>
      """
          .formatted(arn, port, protocol, next);
    }
  }

  @Nested
  class Parameters {
    @Test
    void areReadDecryptedWithoutTheirPrefix() {
      aws.answers(
          200,
          "{\"Parameters\":[{\"Name\":\"/apiarist/demo/ca-key\",\"Value\":\"k\\ney\"}],"
              + "\"InvalidParameters\":[\"/apiarist/demo/managers\"]}");

      assertThat(parameters().get(List.of("ca-key", "managers")))
          .isEqualTo(Map.of("ca-key", "k\ney"));
      assertThat(sent())
          .isEqualTo(
              Map.of(
                  "Names",
                  List.of("/apiarist/demo/ca-key", "/apiarist/demo/managers"),
                  "WithDecryption",
                  true));
    }

    @Test
    void areReadInBatchesOfTen() {
      aws.answers(200, "{\"Parameters\":[]}");

      parameters().get(IntStream.range(0, 11).mapToObj(i -> "p" + i).toList());

      assertThat(aws.received).hasSize(2);
    }

    @Test
    void areWrittenAsPlainOrSecretText() {
      aws.answers(200, "{}");

      parameters().put("managers", "[]");
      assertThat(sent()).containsEntry("Type", "String").containsEntry("Overwrite", true);

      parameters().putSecret("ca-key", "x");
      assertThat(sent())
          .containsEntry("Type", "SecureString")
          .containsEntry("Name", "/apiarist/demo/ca-key")
          .doesNotContainKey("KeyId");
    }

    @Test
    void areEncryptedWithTheGivenKeyIfSecret() {
      aws.answers(200, "{}");
      SsmParameterStore parameters =
          new SsmParameterStore(aws.sdk(), "/apiarist/demo", Optional.of("arn:aws:kms:key"));

      parameters.putSecret("ca-key", "x");
      assertThat(sent()).containsEntry("KeyId", "arn:aws:kms:key");

      parameters.put("managers", "[]");
      assertThat(sent()).doesNotContainKey("KeyId");
    }

    @Test
    void areDeletedIfTheyExist() {
      aws.answers(200, "{\"DeletedParameters\":[],\"InvalidParameters\":[\"x\"]}");

      parameters().delete(List.of("managers"));

      assertThat(aws.received.getFirst().header("X-Amz-Target"))
          .isEqualTo("AmazonSSM.DeleteParameters");
    }

    private SsmParameterStore parameters() {
      return new SsmParameterStore(aws.sdk(), "/apiarist/demo", Optional.empty());
    }
  }

  @Nested
  class Messages {
    @Test
    void areSentToTheQueue() {
      aws.answers(200, "{\"MessageId\":\"m\"}");

      AwsClients.of(aws.environment(), Clock.systemUTC())
          .messages("https://sqs/queue")
          .send("{\"step\":1}");

      assertThat(aws.received.getFirst().header("X-Amz-Target")).isEqualTo("AmazonSQS.SendMessage");
      assertThat(sent())
          .containsEntry("QueueUrl", "https://sqs/queue")
          .containsEntry("MessageBody", "{\"step\":1}");
    }
  }

  @Nested
  class RegistryLogins {
    @Test
    void areDecoded() {
      aws.answers(
          200,
          """
          {"authorizationData": [{"authorizationToken": "QVdTOnBhc3M6d29yZA==", "expiresAt": 1.7E9,
            "proxyEndpoint": "https://123456789012.dkr.ecr.eu-west-1.amazonaws.com"}]}
          """);

      assertThat(new EcrRegistry(aws.caller()).login())
          .isEqualTo(
              new RegistryLogin(
                  "123456789012.dkr.ecr.eu-west-1.amazonaws.com", "AWS", "pass:word"));
      assertThat(aws.received.getFirst().header("X-Amz-Target"))
          .isEqualTo("AmazonEC2ContainerRegistry_V20150921.GetAuthorizationToken");
      assertThat(aws.received.getFirst().header("Authorization")).contains("/ecr/aws4_request");
    }
  }

  @Nested
  class Leases {
    private final DynamoLeaseStore leases = new DynamoLeaseStore(new DynamoTable(aws.sdk(), "t"));

    @Test
    void areHeldAfterALostResponse() {
      aws.hangsUp().answers(200, "{}");

      assertThat(leases.claim("key", Instant.EPOCH, Duration.ofMinutes(1))).isTrue();
      assertThat(aws.received).hasSize(2);
      Object again = Json.parse(aws.received.getLast().body());
      assertThat(Json.textAt(again, "", "ConditionExpression")).endsWith(" OR author = :author");
      assertThat(Json.at(again, "ExpressionAttributeValues", ":author"))
          .isEqualTo(Json.at(again, "Item", "author"));
    }

    @Test
    void areNotHeldIfAnotherOwnerHasClaimedThem() {
      aws.hangsUp().answers(400, conditionFailed(Map.of("author", Map.of("S", "somebody else"))));

      assertThat(leases.claim("key", Instant.EPOCH, Duration.ofMinutes(1))).isFalse();
    }
  }

  @Nested
  class Locks {
    private final List<Duration> pauses = new ArrayList<>();
    private final DynamoLocks locks = new DynamoLocks(new DynamoTable(aws.sdk(), "t"), pauses::add);

    @Test
    void areHeldAfterALostResponseWithTheirNote() {
      aws.hangsUp()
          .answers(
              400,
              request ->
                  conditionFailed(
                      Map.of(
                          "holder",
                          Objects.requireNonNull(
                              Json.at(
                                  Json.parse(request.body()),
                                  "ExpressionAttributeValues",
                                  ":holder")),
                          "note",
                          Map.of("S", "before"))));

      assertThat(locks.take("key", Instant.EPOCH, Duration.ofMinutes(1), Duration.ZERO))
          .get()
          .extracting(dev.apiarist.store.Locks.Lock::note)
          .isEqualTo("before");
      assertThat(aws.received).hasSize(2);
    }

    @Test
    void areNotHeldIfAnotherHolderHasTakenThem() {
      aws.hangsUp().answers(400, conditionFailed(Map.of("holder", Map.of("S", "somebody else"))));

      assertThat(locks.take("key", Instant.EPOCH, Duration.ofMinutes(1), Duration.ZERO)).isEmpty();
      assertThat(pauses).isEmpty();
    }

    @Test
    void areRetriedUntilTheTimeout() {
      for (int attempt = 0; attempt < 5; attempt++) {
        aws.answers(400, conditionFailed(Map.of("holder", Map.of("S", "somebody else"))));
      }

      assertThat(locks.take("key", Instant.EPOCH, Duration.ofMinutes(1), Duration.ofSeconds(1)))
          .isEmpty();
      assertThat(pauses).hasSize(4).allMatch(Duration.ofMillis(250)::equals);
    }
  }

  @Nested
  class RecentDecisions {
    private final DynamoJournal journal =
        new DynamoJournal(
            new DynamoTable(aws.sdk(), "t"),
            InstantSource.fixed(Instant.parse("2026-11-21T08:00:00Z")),
            line -> {},
            new HashMap<>());

    @Test
    void includeAllPagesOfADayBeforeTheDayBefore() {
      aws.answers(
              200,
              """
              {"Items": [%s], "LastEvaluatedKey": {"pk": {"S": "key"}}}
              """
                  .formatted(decision("07:00")))
          .answers(200, "{\"Items\": [%s, %s]}".formatted(decision("06:00"), decision("05:00")));

      assertThat(journal.recent(2))
          .extracting(it -> it.at().toString())
          .containsExactly("2026-11-21T07:00:00Z", "2026-11-21T06:00:00Z");
      assertThat(aws.received).hasSize(2);
      assertThat(sent()).containsEntry("ExclusiveStartKey", Map.of("pk", Map.of("S", "key")));
    }

    @Test
    void areReadOnceFromDaysThatAreOver() {
      aws.answers(200, "{}")
          .answers(200, "{}")
          .answers(200, "{\"Items\": [%s]}".formatted(decision("07:00")))
          .answers(200, "{}");
      List<Decision> first = journal.recent(100);
      aws.received.clear();

      assertThat(journal.recent(100)).isEqualTo(first).hasSize(1);
      assertThat(aws.received).hasSize(2);
    }

    private static String decision(String time) {
      return """
      {"sk": {"S": "2026-11-21T%s:00.000000000Z#1"}, "outcome": {"S": "DONE"}}\
      """
          .formatted(time);
    }
  }

  private static String conditionFailed(@Nullable Object item) {
    Map<String, @Nullable Object> error = new LinkedHashMap<>();
    error.put("__type", "com.amazonaws.dynamodb.v20120810#ConditionalCheckFailedException");
    error.put("Item", item);
    return Json.write(error);
  }

  private Map<String, Object> sent() {
    return Objects.requireNonNull(castToObjects(Json.parseObject(aws.received.getLast().body())));
  }

  @SuppressWarnings({"unchecked", "NullAway"})
  private static Map<String, Object> castToObjects(Map<String, ?> tree) {
    return (Map<String, Object>) tree;
  }
}
