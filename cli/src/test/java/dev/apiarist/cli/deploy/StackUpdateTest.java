package dev.apiarist.cli.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.local.checkout.Checkout;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code deploy} and {@code diff} say about an update. */
class StackUpdateTest extends UpdateScenario {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          10.0.0.0/19         | 10.1.0.0/19  | replaces the subnet Subnet: its CidrBlock changes from 10.0.0.0/19 to 10.1.0.0/19
          {"Fn::Select": [0]} | "eu-west-1a" | may replace the subnet Subnet: its AvailabilityZone
          "Web"               | "Other"      | removes the group apiarist-bees-web
          "state"             | "other"      | replaces the table state with other
          "Backups"           | "Other"      | removes the bucket Backups
          """)
  void needsAYesWithoutATerminal(String part, String replacement, String warning)
      throws IOException {
    update(part, replacement);

    assertThatThrownBy(() -> run(BEES, "deploy", "--require-approval=never"))
        .hasMessageContaining("add --yes");
    assertThat(hasRunTheCdk).isFalse();

    assertThat(run(BEES, "deploy", "--yes")).containsOnlyOnce("Warning: this").contains(warning);
    assertThat(hasRunTheCdk).isTrue();
  }

  @Test
  void asksAtATerminalUnlessTheUserHasConfirmed() throws IOException {
    update("\"Web\"", "\"Other\"");
    type("n\n");
    assertThatThrownBy(() -> run(BEES, "deploy")).hasMessage("nothing was changed");
    assertThat(hasRunTheCdk).isFalse();

    assertThat(run(BEES, "deploy", "--yes")).contains("removes the group apiarist-bees-web");
    assertThat(run(BEES, "diff")).contains("removes the group apiarist-bees-web");
    type("y\n");
    assertThat(run(BEES, "deploy")).contains("removes the group apiarist-bees-web");
  }

  @Test
  void aHarmlessUpdateAsksNothingAndEndsWithTheRemainingSteps() throws IOException {
    update("\"2\"", "\"3\"");
    type("n\n");

    assertThat(run(BEES, "deploy"))
        .contains("still needs these steps", "./apiarist router bees    # if you use it")
        .doesNotContain("Warning: this");
    cdkStatus = 1;
    assertThat(run(BEES, "deploy")).doesNotContain("still needs");
  }

  @Test
  void takesTheRemainingStepsFromTheStatusOfTheCluster() throws IOException {
    createStack();
    account.server.answer("POST /", "{\"Parameters\": []}");
    account.server.answer("GET /v1/status", "{\"services\": [{\"service\": \"ingress_router\"}]}");

    assertThat(run(BEES, "deploy"))
        .contains("router bees    # keeps your settings")
        .doesNotContain("monitoring bees", "upgrade bees    #");
  }

  @Test
  void saysWhatItCannotCheckWithoutTheDeployedTemplate() throws IOException {
    update("\"Web\"", "\"Other\"");
    account.server.fail("GetTemplate", "AccessDenied", "no");

    assertThat(run(BEES, "deploy", "--yes"))
        .contains(
            "whether the subnets and swarm.dataPort stay", "removes the group apiarist-bees-web")
        .doesNotContain("the subnet Subnet");
  }

  @Test
  @Tag("slow")
  void findsTheChangesBetweenRealTemplates() throws IOException {
    Checkout.writePrivately(new Checkout(folder).functionArtifact(), "");
    String first =
        "{cluster: bees, swarm: {dataPort: 7789}, defaultGroup: web, groups: {web: {max: 1}, batch: {max: 1}}}";
    synthesises = true;
    run(first, "diff");
    createStack();
    synthesises = false;
    assertThat(run(first, "diff")).doesNotContain("Warning: this");

    synthesises = true;
    assertThat(run(BEES.replace("groups:", "network: {zones: 2}, groups:"), "diff"))
        .contains("removes the subnet", "replaces the subnet", "removes swarm.dataPort: 7789")
        .contains("removes the group apiarist-bees-batch")
        .doesNotContain("apiarist-bees-web", "the table", "the bucket");
  }
}
