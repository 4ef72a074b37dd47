package dev.apiarist.cli.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Version;
import dev.apiarist.infra.config.ConfigReader;
import dev.apiarist.json.Json;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UpgradeStepsTest {
  private static final String OUT_OF_DATE =
      """
      {"services": [{"service": "ingress_router"}],
       "groups": [{"instances": [{"outOfDate": true}, {"outOfDate": false}, {"outOfDate": true}]}]}
      """;

  private static String steps(String before, String autoUpgrade, String status) {
    String yaml =
        "{cluster: bees, capacity: {autoUpgrade: %s}, groups: {web: {max: 1}}}"
            .formatted(autoUpgrade);
    return new UpgradeSteps(
            ConfigReader.parse("apiarist.yaml", yaml),
            before,
            Optional.of(Json.parseObject(status)))
        .text()
        .orElse("");
  }

  @Test
  void namesOnlyTheStacksThatRunAndTheNodesThatAreOutOfDate() {
    assertThat(steps("0.6.0", "off", OUT_OF_DATE))
        .contains("connect bees", "router bees", "upgrade bees", "2 nodes", "since 0.6.0")
        .doesNotContain("monitoring");
  }

  @Test
  void leavesTheNodesToAutomaticUpgrades() {
    assertThat(steps("0.6.0", "on", OUT_OF_DATE)).doesNotContain("upgrade bees");
  }

  @Test
  void theSameVersionNeedsOnlyNewNodes() {
    assertThat(steps(Version.current(), "off", "{}")).isEmpty();
    assertThat(steps(Version.current(), "off", OUT_OF_DATE).lines().skip(1))
        .singleElement()
        .asString()
        .contains("upgrade bees");
  }

  @Test
  void aReturnLeavesTheBundledStacks() {
    assertThat(steps("99.0.0", "off", OUT_OF_DATE)).doesNotContain("router");
  }

  @Test
  void anUnknownVersionMayBeAnEarlierOne() {
    assertThat(steps("", "off", OUT_OF_DATE)).contains("router bees", "your earlier version");
  }
}
