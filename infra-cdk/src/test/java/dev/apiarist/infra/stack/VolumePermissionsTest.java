package dev.apiarist.infra.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.infra.stack.StackView.Statement;
import dev.apiarist.json.Json;
import java.util.List;
import org.junit.jupiter.api.Test;

class VolumePermissionsTest {
  private static final String OWN = "\"aws:ResourceTag/apiarist:volumes\":\"hive\"";
  private static final String NEW = "\"aws:RequestTag/apiarist:volumes\":\"hive\"";

  private final StackView stack = Stacks.of(Stacks.CHEAP);

  /** Leaves out the statements for the root disks of nodes. */
  private List<Statement> allowing(String action) {
    return stack.resources().values().stream()
        .flatMap(resource -> resource.statements().stream())
        .filter(statement -> statement.actions().contains("ec2:" + action))
        .filter(statement -> !statement.sid().endsWith("Disks"))
        .toList();
  }

  @Test
  void onlyTheControllerMovesVolumesWithTheirOwnTag() {
    for (String action : List.of("AttachVolume", "DetachVolume", "ModifyVolume")) {
      assertThat(allowing(action))
          .isSubsetOf(stack.statementsOfFunction("apiarist-hive-controller"))
          .allSatisfy(
              statement ->
                  assertThat(Json.write(statement.json().get("Condition")))
                      .contains(
                          statement.resources().toString().contains("instance")
                              ? "\"aws:ResourceTag/apiarist:cluster\":\"hive\""
                              : OWN))
          .isNotEmpty();
    }
  }

  @Test
  void newVolumesAndTheirSnapshotsNeedTheTagAndExistingOnesCannotGetIt() {
    assertThat(allowing("CreateVolume"))
        .hasSize(2)
        .allSatisfy(
            it ->
                assertThat(Json.write(it.json().get("Condition")))
                    .contains(it.resources().toString().contains("snapshot") ? OWN : NEW));
    assertThat(allowing("CreateTags"))
        .filteredOn(it -> it.resources().toString().contains("volume"))
        .singleElement()
        .satisfies(
            it ->
                assertThat(Json.write(it.json().get("Condition")))
                    .contains(NEW, "\"ec2:CreateAction\":\"CreateVolume\""));
  }

  @Test
  void theControllerRemovesOnlyTheTagOfBlankVolumes() {
    assertThat(allowing("DeleteTags"))
        .singleElement()
        .satisfies(
            it ->
                assertThat(Json.write(it.json().get("Condition")))
                    .contains(
                        OWN,
                        "\"ForAllValues:StringEquals\":{\"aws:TagKeys\":[\"apiarist:blank\"]}",
                        "\"Null\":{\"aws:TagKeys\":\"false\"}"));
  }

  @Test
  void theControllerUsesTheAccountsKeyOnlyThroughEc2() {
    assertThat(stack.statementsOfFunction("apiarist-hive-controller"))
        .filteredOn(it -> it.actions().contains("kms:CreateGrant"))
        .singleElement()
        .satisfies(
            it ->
                assertThat(Json.write(it.json().get("Condition")))
                    .contains("kms:ViaService", "\"ec2."));
  }

  @Test
  void onlyTheirOwnSnapshotsAreDeleted() {
    assertThat(allowing("DeleteSnapshot"))
        .singleElement()
        .satisfies(it -> assertThat(Json.write(it.json().get("Condition"))).contains(OWN));
  }

  @Test
  void getASnapshotEachDay() {
    assertThat(Json.write(stack.only("AWS::DLM::LifecyclePolicy").at("PolicyDetails")))
        .contains("{\"Key\":\"apiarist:volumes\",\"Value\":\"hive\"}", "\"Interval\":24");
  }

  @Test
  void needNoPermissionInAClusterWithoutThem() {
    assertThat(Stacks.example().text())
        .doesNotContain("AWS::DLM", "ec2:CreateVolume", "ec2:AttachVolume", "ec2:ModifyVolume");
  }
}
