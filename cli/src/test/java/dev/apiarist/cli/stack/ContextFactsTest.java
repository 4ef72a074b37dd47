package dev.apiarist.cli.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.access.ClusterContext;
import dev.apiarist.cli.access.FakeAws;
import dev.apiarist.cli.access.MinorVersion;
import dev.apiarist.cli.stack.files.StubEngine;
import dev.apiarist.cluster.Version;
import dev.apiarist.cluster.group.KeptDisk;
import dev.apiarist.local.aws.HttpAnswer;
import dev.apiarist.request.BoundKeys;
import dev.apiarist.request.ScalingPolicy.ServiceDefaults;
import dev.apiarist.settings.Section;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ContextFactsTest {
  private final FakeAws aws = new FakeAws();
  private final StubEngine engine = new StubEngine();
  private final ContextFacts connected =
      facts("Apiarist cluster bee", "ssh://bee.us-west-2.123456789012.apiarist");

  private ContextFacts facts(String description, String host) {
    return new ContextFacts(
        new ClusterContext(ClusterContext.clusterIn(description), host, aws.shell()));
  }

  @BeforeEach
  void runServices() {
    engine.on(
        "/services",
        """
        [{'ID':'a','Spec':{'Name':'s_web','Mode':{'Replicated':{'Replicas':4}},'Labels':{'my.max':'9'}}},
         {'ID':'b','Spec':{'Name':'s_db','Mode':{'Replicated':{'Replicas':1}},'Labels':{'admin.port':'9'}}}]
        """);
  }

  @AfterEach
  void close() {
    aws.close();
  }

  @Test
  void readsTheKeysOnceInTheRegionOfTheContext() {
    ServiceDefaults custom =
        ServiceDefaults.read(Section.lenient("", Map.of("maxLabel", "my.max")));
    Map<String, String> tags = new HashMap<>(BoundKeys.tags(custom));
    assertThat(tags).containsOnlyKeys("apiarist:max-label");
    tags.putAll(
        Map.of(
            "apiarist:cluster", "bee", "apiarist:role", "manager", "apiarist:group", "managers"));
    aws.on("DescribeAutoScalingGroups", _ -> HttpAnswer.text(200, "text/xml", group(tags)));

    assertThat(connected.scaling().labels()).isEqualTo(custom.labels());
    assertThat(connected.warnings(engine.swarm("s"))).isEmpty();
    assertThat(aws.signers()).containsExactly("shell/us-west-2/autoscaling");
  }

  @Test
  void warnsOnlyOfLikelyBoundsIfAwsRefuses() {
    aws.fail("DescribeAutoScalingGroups", "AccessDenied", "no");

    assertThat(connected.scaling()).isEqualTo(ServiceDefaults.STANDARD);
    assertThat(connected.warnings(engine.swarm("s"))).singleElement().asString().contains("s_web");
  }

  @Test
  void neitherAsksNorWarnsOnAPlainSwarm() {
    assertThat(facts("", "ssh://pi").warnings(engine.swarm("s"))).isEmpty();
    assertThat(aws.signers()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Apiarist cluster bee", ""})
  void readsTheVersionFromATagThatARoleForDeploymentsMayRead(String description) {
    Map<String, String> tags = Map.of("apiarist:cluster", "bee", Version.TAG, "0.5.0");
    String group =
        group(tags).replaceFirst("(0\\.5\\.0</Value><PropagateAtLaunch>)true", "$1false");
    aws.on("DescribeAutoScalingGroups", _ -> HttpAnswer.text(200, "text/xml", group));
    String host = "ssh://bee.us-west-2.123456789012.apiarist";

    assertThat(facts(description, host).version()).hasValue(new MinorVersion(0, 5));
    assertThat(aws.signers()).containsExactly("shell/us-west-2/autoscaling");
  }

  @Test
  void readsAnEarlierVersionFromTheStackIfItMay() {
    String group = group(Map.of("apiarist:cluster", "bee"));
    aws.on("DescribeAutoScalingGroups", _ -> HttpAnswer.text(200, "text/xml", group));
    aws.fail("DescribeStacks", "AccessDenied", "no");
    assertThat(connected.version()).isEmpty();

    aws.answer(
        "DescribeStacks",
        "{\"Stacks\": [{\"Outputs\": [{\"OutputKey\": \"Version\", \"OutputValue\": \"0.5.0\"}]}]}");
    assertThat(connected.version()).hasValue(new MinorVersion(0, 5));
  }

  @Test
  void aPlainSwarmHasNoVersion() {
    assertThat(facts("", "ssh://pi").version()).isEmpty();
    assertThat(aws.signers()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Apiarist cluster bee", ""})
  void listsTheKeptDisksIfItMay(String description) {
    String host = "ssh://bee.us-west-2.123456789012.apiarist";
    ContextFacts facts = facts(description, host);
    aws.fail("DescribeVolumes", "UnauthorizedOperation", "no");
    assertThat(facts.keptDisks()).isEmpty();

    aws.answer(
        "DescribeVolumes",
        """
        {"Volumes": [{"VolumeId": "vol-1", "Size": 30, "State": "available",
                      "Tags": [{"Key": "apiarist:disk", "Value": "vol-1"}]}]}
        """);
    assertThat(facts.keptDisks().orElseThrow()).extracting(KeptDisk::id).containsExactly("vol-1");
    assertThat(aws.signers()).containsOnly("shell/us-west-2/ec2");
  }

  private static String group(Map<String, String> tags) {
    return """
        <DescribeAutoScalingGroupsResponse><DescribeAutoScalingGroupsResult><AutoScalingGroups><member>
          <AutoScalingGroupName>managers</AutoScalingGroupName><Tags>%s</Tags>
          <MinSize>1</MinSize><MaxSize>1</MaxSize><DesiredCapacity>1</DesiredCapacity>
        </member></AutoScalingGroups></DescribeAutoScalingGroupsResult></DescribeAutoScalingGroupsResponse>
        """
        .formatted(
            tags.entrySet().stream()
                .map(
                    it ->
                        "<member><Key>%s</Key><Value>%s</Value><PropagateAtLaunch>true</PropagateAtLaunch></member>"
                            .formatted(it.getKey(), it.getValue()))
                .collect(Collectors.joining()));
  }
}
