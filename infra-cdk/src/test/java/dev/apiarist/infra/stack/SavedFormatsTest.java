package dev.apiarist.infra.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.SavedFormats;
import dev.apiarist.handler.FunctionSettings;
import dev.apiarist.infra.config.ConfigReader;
import dev.apiarist.infra.stack.StackView.Resource;
import dev.apiarist.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Updates the stacks of released versions. */
@Tag("slow")
class SavedFormatsTest {
  /** An update deletes this permission: alarms may not invoke the webhook. */
  private static final String WITHDRAWN = "FunctionsWebhookFunctionAlarmActions53694D40";

  /**
   * CloudFormation replaces a resource when its logical ID or one of its fixed properties changes.
   * Data, machines and addresses would be lost. AWS also refuses a second resource with the same
   * name, and the same rule in a security group.
   */
  @ParameterizedTest
  @CsvSource({
    "V1, apiarist.yaml, resources.json",
    "V2, apiarist.yaml, resources.json",
    "V2, existing-vpc.yaml, existing-vpc-resources.json",
    "V3, apiarist.yaml, resources.json",
    "V3, existing-vpc.yaml, existing-vpc-resources.json",
    "V4, apiarist.yaml, resources.json",
    "V4, existing-vpc.yaml, existing-vpc-resources.json",
    "V5, apiarist.yaml, resources.json",
    "V5, existing-vpc.yaml, existing-vpc-resources.json",
    "V5, only-email.yaml, only-email-resources.json",
    "V6, apiarist.yaml, resources.json",
    "V6, existing-vpc.yaml, existing-vpc-resources.json",
    "V6, only-email.yaml, only-email-resources.json",
    "V7, apiarist.yaml, resources.json",
    "V7, existing-vpc.yaml, existing-vpc-resources.json",
    "V7, only-email.yaml, only-email-resources.json"
  })
  void replacesNoResource(SavedFormats version, String config, String resources) {
    Map<String, @Nullable Object> saved = Json.parseObject(version.text(resources));
    Map<String, Resource> present = Stacks.of(version.text(config)).resources();
    List<String> replaced = new ArrayList<>();
    Json.objectAt(saved, "resources")
        .forEach(
            (id, resource) -> {
              String type = Json.textAt(resource, "", "Type");
              if (type.startsWith("AWS::ImageBuilder::")) {
                return; // New versions replace them.
              }
              Resource now = present.get(id);
              if (now == null || !now.type().equals(type)) {
                replaced.add(id + " is missing");
                return;
              }
              for (String property : Json.textsAt(saved, "fixedProperties", type)) {
                if (property.equals("TrafficType")) {
                  continue; // A new flow log writes to the same log group.
                }
                if (!Json.write(now.at(property))
                    .equals(Json.write(Json.at(resource, "Properties", property)))) {
                  replaced.add(id + " has another " + property);
                }
              }
            });
    replaced.remove(WITHDRAWN + " is missing");
    assertThat(replaced).isEmpty();
  }

  /** Users have copied it into roles of their own. */
  @ParameterizedTest
  @EnumSource(from = "V4")
  void keepsTheTrustPolicyOfRoles(SavedFormats version) {
    StackView stack = Stacks.of(version.text("apiarist.yaml"));

    assertThat(Json.at(stack.section("Outputs"), "RoleTrustPolicy", "Value"))
        .isEqualTo(version.json("role-trust-policy.json"));
  }

  @Test
  void readsAConfigurationWithAnExistingVpc() {
    Stacks.requireUsable(
        ConfigReader.parse("existing-vpc.yaml", SavedFormats.V1.text("existing-vpc.yaml")));
  }

  /** Nodes of version 0.3 keep writing to this table. */
  @Test
  void keepsTheUsageTableThatNodesWriteTo() {
    Object request = SavedFormats.V3.json("usage-request.json");
    Resource table =
        Stacks.example()
            .named("AWS::DynamoDB::Table", "TableName", Json.textAt(request, "", "TableName"));

    assertThat(Json.objectAt(request, "Item"))
        .containsKey(String.valueOf(table.at("TimeToLiveSpecification", "AttributeName")));
  }

  @Test
  void givesTheFunctionsTheKeysThatVersionThreeAdded() {
    FunctionSettings settings =
        Stacks.functionSettings(ConfigReader.read(SavedFormats.V3.path("apiarist.yaml")));

    assertThat(settings.nodes().watch()).isEqualTo(Duration.ofMinutes(2));
    assertThat(settings.capacity())
        .containsEntry("windows", List.of("sat 02:00-06:00 Europe/Berlin"))
        .containsEntry("autoUpgrade", "on")
        .containsEntry("maxUse", "70%")
        .containsEntry("relieve", "on")
        .containsEntry("useInterval", "30s");
    assertThat(Json.textsAt(settings.capacity(), "groups", "batch", "windows"))
        .containsExactly("mon-fri 22:00-05:00 UTC");
  }
}
