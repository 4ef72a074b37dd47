package dev.apiarist.infra.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.infra.config.ClusterConfig;
import dev.apiarist.infra.config.ConfigException;
import dev.apiarist.infra.config.ConfigReader;
import dev.apiarist.json.Json;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests Lambda's limit of 4096 bytes for environment variables as one JSON text. */
class FunctionEnvironmentTest {
  private static final String TWO_HASHES = "f".repeat(64) + "," + "f".repeat(64);

  @Test
  void refusesAnEnvironmentWithoutSpaceForTheQueueAndTwoHashesOfEachToken() {
    int longest = 0;
    Map<String, String> last = Map.of();
    try {
      for (int name = 1; name <= 256; name++) {
        last = webhook(name);
        longest = bytesInAws(last);
      }
    } catch (ConfigException refused) {
      assertThat(longest).isBetween(4080, 4096);
      assertThat(last).containsKey("APIARIST_EVENTS_QUEUE_URL");
      return;
    }
    throw new AssertionError("nothing was refused");
  }

  @Test
  void tellsTheFunctionsToRemoveUnneededNodesByDefault() {
    ClusterConfig config = ConfigReader.parse("test.yaml", "{cluster: a, groups: {web: {max: 1}}}");

    assertThat(Stacks.functionSettings(config).capacity()).containsEntry("scaleDown", "on");
  }

  private static Map<String, String> webhook(int topicName) {
    String topic = "arn:aws:sns:eu-west-1:123456789012:" + "t".repeat(topicName);
    ClusterConfig config =
        ConfigReader.parse(
            "test.yaml",
            "{cluster: hive, groups: {web: {max: 1}}, webhook: {snsTopics: "
                + Json.write(Collections.nCopies(10, topic))
                + "}, labels: {prefixes: "
                + Json.write(Collections.nCopies(20, "p".repeat(40)))
                + "}}");
    return new FunctionEnvironment(
            config, new ResourceNames(config.cluster()), "", List.of(), Optional.empty())
        .of(FunctionKind.WEBHOOK);
  }

  private static int bytesInAws(Map<String, String> variables) {
    Map<String, String> all = new LinkedHashMap<>(variables);
    all.put("APIARIST_WEBHOOK_TOKEN_SHA256", TWO_HASHES);
    all.put("APIARIST_ALERT_TOKEN_SHA256", TWO_HASHES);
    return Json.write(all).length();
  }

  /** Without it, the webhook's status and plans would know no block volumes. */
  @ParameterizedTest
  @EnumSource(names = {"ENROLL", "CONTROLLER", "WEBHOOK"})
  void saysWhetherThereAreBlockVolumes(FunctionKind kind) {
    ClusterConfig config =
        ConfigReader.parse(
            "test.yaml", "{cluster: hive, groups: {web: {max: 1}}, storage: {volumes: true}}");

    Map<String, String> variables =
        new FunctionEnvironment(
                config, new ResourceNames(config.cluster()), "queue", List.of(), Optional.empty())
            .of(kind);

    assertThat(variables.get("APIARIST_SETTINGS")).contains("\"volumes\":\"true\"");
  }

  @ParameterizedTest
  @EnumSource(names = {"ENROLL", "CONTROLLER"})
  void namesTheExistingSwarm(FunctionKind kind) {
    ClusterConfig config =
        ConfigReader.parse("test.yaml", Stacks.GIVEN + "swarm: {join: [10.0.1.11]}\n");

    Map<String, String> variables =
        new FunctionEnvironment(
                config, new ResourceNames(config.cluster()), "queue", List.of(), Optional.empty())
            .of(kind);

    assertThat(variables.get("APIARIST_SETTINGS")).contains("10.0.1.11");
  }
}
