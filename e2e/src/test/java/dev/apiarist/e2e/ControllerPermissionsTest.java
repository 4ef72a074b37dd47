package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.aws.AwsClients;
import dev.apiarist.cli.deploy.SynthesisedCheckout;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.local.cloud.LocalCloud;
import dev.apiarist.local.engine.EngineFixture;
import dev.apiarist.local.sqs.Queue;
import dev.apiarist.program.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that the controller's own role has the permissions to be started by a message, to read
 * instance types and to open ports.
 */
@Tag("integration")
class ControllerPermissionsTest {
  private static final int PUBLISHED = EngineFixture.freePort();
  private static final String CONFIGURATION =
      """
      cluster: small
      managers: {count: 1}
      groups:
        web: {min: 1, max: 4}
        big: {max: 2, instanceType: m7g.large}
        spot: {max: 2, instanceType: m7g.large, spot: 50%}
      ingress: {group: web, publish: PORT-PORT}
      """
          .replace("PORT", String.valueOf(PUBLISHED));

  @TempDir private static Path home;
  private static LocalCloud cloud;

  @BeforeAll
  static void start() throws IOException {
    cloud = CloudWithFakeMachines.start(SynthesisedCheckout.at(home, CONFIGURATION));
  }

  @AfterAll
  static void stop() {
    if (cloud != null) {
      cloud.close();
      assertThat(cloud.loadBalancerPorts())
          .as("ports left after the stack's deletion")
          .containsOnlyKeys(80, 443);
    }
  }

  private static AwsClients aws() {
    return CloudWithFakeMachines.as(cloud, "controller");
  }

  /** The clock of this cloud stands still, so that no schedule starts the controller. */
  @Test
  void startsForAMessageInItsQueue() {
    Queue events =
        cloud
            .services()
            .sqs()
            .byArn("arn:aws:sqs:" + LocalCloud.REGION + ":000000000000:apiarist-small-events")
            .orElseThrow();

    aws()
        .messages(CloudWithFakeMachines.variable(cloud, "controller", "APIARIST_EVENTS_QUEUE_URL"))
        .send("{}");

    Wait.QUICK.until(() -> log().contains("\"what\":\"ended\""));
    Wait.QUICK.until(() -> events.depth().equals(new Queue.Depth(0, 0)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"big", "spot"})
  void readsTheInstanceTypeOfAnEmptyGroup(String name) {
    List<String> types =
        aws().autoScalingGroups("small").groups().stream()
            .filter(group -> group.shortName().equals(name))
            .map(Group::instanceTypes)
            .findFirst()
            .orElseThrow();

    assertThat(types).containsExactly("m7g.large");
    assertThat(aws().instances().describeTypes(types)).containsOnlyKeys("m7g.large");
  }

  @Test
  void opensPortsThatServicesPublish() {
    CloudWithFakeMachines.loadBalancer(cloud).open(PUBLISHED, "TCP");

    assertThat(cloud.loadBalancerPorts()).containsOnlyKeys(80, 443, PUBLISHED);
  }

  private static String log() {
    Path log = home.resolve(".apiarist/logs/apiarist-small-controller.log");
    try {
      return Files.exists(log) ? Files.readString(log) : "";
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
