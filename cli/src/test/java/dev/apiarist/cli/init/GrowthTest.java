package dev.apiarist.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.infra.Synthesis;
import dev.apiarist.infra.config.ConfigReader;
import dev.apiarist.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows "From small to production" in docs/production.md, and compares the templates. */
@Tag("slow")
class GrowthTest {
  private static final String GROUP = "AutoScaling::AutoScalingGroup";
  private static final String GROUP_ZONES = GROUP + " VPCZoneIdentifier";
  private static final String BALANCER_ZONES = "ElasticLoadBalancingV2::LoadBalancer Subnets";
  private static final String WITH_DATA =
      """

      groups:
        data:
          instanceType: t3.medium
          zone: 1
          min: 2
          max: 3
          capacity: {windows: ["sun 02:00-05:00 UTC"]}
      """;

  @TempDir private static Path folder;
  private static Template small;
  private static Template first;
  private static Template last;

  private record Template(Map<String, ?> resources) {
    static Template of(String file) throws IOException {
      Path template =
          Synthesis.synthesise(
              ConfigReader.parse("apiarist.yaml", file),
              Optional.empty(),
              Files.writeString(folder.resolve("apiarist-lambda.zip"), "functions"),
              Files.createTempDirectory(folder, "assembly"));
      return new Template(Json.objectAt(Json.parseObject(Files.readString(template)), "Resources"));
    }

    String type(String id) {
      return Json.textAt(resources, "", id, "Type").replace("AWS::", "");
    }

    Map<String, ?> properties(String id) {
      return Json.objectAt(resources, id, "Properties");
    }

    Stream<String> typesRemovedIn(Template next) {
      return resources.keySet().stream()
          .filter(id -> !next.resources.containsKey(id))
          .map(this::type);
    }

    Stream<String> propertiesChangedIn(Template next) {
      return resources.keySet().stream()
          .filter(next.resources::containsKey)
          .flatMap(
              id -> changed(properties(id), next.properties(id)).map(it -> type(id) + " " + it));
    }

    private static Stream<String> changed(Map<String, ?> before, Map<String, ?> after) {
      return Stream.concat(before.keySet().stream(), after.keySet().stream())
          .filter(name -> !Objects.equals(before.get(name), after.get(name)));
    }
  }

  @BeforeAll
  static void followTheSteps() throws IOException {
    Defaults defaults = new Defaults(new ProjectFolder(folder), Map.of());
    Map<Question, String> flags =
        Map.of(
            Question.NAME, "shop",
            Question.REGION, "us-east-1",
            Question.ARCHITECTURE, "amd64",
            Question.UPLOADS, "/app/uploads",
            Question.MAIL, "ops@example.com");
    Project project = defaults.project(new Interview(flags, defaults, Optional.empty()).run());
    String file = Objects.requireNonNull(project.files().get("apiarist.yaml"));
    small = Template.of(file);

    file = edit(file, "count: 1", "count: 3");
    file = edit(file, "nat: instance", "natGateways: 3\n  zonalShift: true");
    file = edit(file, "min: 1", "min: 2");
    file = edit(file, "zones: 1", "");
    first = Template.of(edit(file, "\ngroups:\n", WITH_DATA));

    file = edit(file, "zone: 1", "");
    file = edit(file, "capacity:\n      windows: [\"sun 02:00-05:00 UTC\"]", "");
    last = Template.of(edit(file, "\ngroups:\n", WITH_DATA));
  }

  private static String edit(String file, String old, String changed) {
    assertThat(file).containsOnlyOnce(old);
    return file.replace(old, changed);
  }

  @Test
  void removesOnlyWhatBelongsToTheNatInstance() {
    assertThat(small.typesRemovedIn(first))
        .containsExactlyInAnyOrder(
            "EC2::Instance",
            "EC2::LaunchTemplate",
            "EC2::SecurityGroup",
            "EC2::EIP",
            "CloudFormation::WaitCondition",
            "CloudFormation::WaitConditionHandle",
            "CloudWatch::Alarm");
    assertThat(first.typesRemovedIn(last)).isEmpty();
  }

  /**
   * None of these is among the {@code createOnlyProperties} of its type's schema:
   * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/resource-type-schemas.html
   */
  @Test
  void changesOnlyWhatCloudFormationUpdatesInPlace() {
    assertThat(Stream.concat(small.propertiesChangedIn(first), first.propertiesChangedIn(last)))
        .isSubsetOf(
            GROUP + " AvailabilityZoneImpairmentPolicy",
            GROUP + " MaxSize",
            GROUP + " MinSize",
            GROUP_ZONES,
            "EC2::Route InstanceId",
            "EC2::Route NatGatewayId",
            BALANCER_ZONES,
            "Events::Rule EventPattern",
            "Lambda::Function Environment");
    // With an update policy, new zones would replace the group or its nodes.
    assertThat(Json.write(last.resources())).doesNotContain("\"UpdatePolicy\"");
  }

  @Test
  void givesTheLoadBalancerItsZonesOneDeploymentBeforeTheRouters() {
    assertThat(small.propertiesChangedIn(first))
        .contains(BALANCER_ZONES)
        .doesNotContain(GROUP_ZONES);
    assertThat(first.propertiesChangedIn(last))
        .contains(GROUP_ZONES)
        .doesNotContain(BALANCER_ZONES);
  }
}
