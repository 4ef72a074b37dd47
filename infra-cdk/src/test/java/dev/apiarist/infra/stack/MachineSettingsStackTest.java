package dev.apiarist.infra.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.infra.config.ConfigReader;
import dev.apiarist.json.Json;
import dev.apiarist.node.NodeSettings;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MachineSettingsStackTest {
  @Test
  void changeOnlyTheUserDataOfTheirGroup() {
    StackView stack =
        Stacks.of(
            """
            cluster: hive
            managers: {sysctls: {vm.swappiness: 7}}
            groups:
              web: {max: 2, memoryReserve: false, sysctls: {vm.overcommit_memory: 1, kernel.sem: 1 2 3 4}}
              batch: {max: 2, memoryReserve: true}
            """);

    assertThat(userData(stack, "managers")).contains("bash\\nsysctls='vm.swappiness 7\\n'\\n# ");
    assertThat(userData(stack, "web"))
        .contains("memory_reserve=off\\nsysctls='kernel.sem 1 2 3 4\\nvm.overcommit_memory 1\\n'");
    assertThat(userData(stack, "batch")).contains("#!/bin/bash\\n# Apiarist's loader");
  }

  /** An update from a version without the tag must not change the launch templates. */
  @Test
  void thoseInTheNodeScriptChangeATagOfTheGroupsButNoUserData() {
    String plain = "cluster: hive\ngroups: {web: {max: 2}}\n";
    StackView before = Stacks.of(plain);
    StackView after = Stacks.of(plain + "registries: {\"example.test:5000\": insecure}");

    for (String group : List.of("web", "managers")) {
      assertThat(settingsTag(after, group)).isNotEqualTo(settingsTag(before, group));
      assertThat(userData(after, group)).isEqualTo(userData(before, group));
    }
  }

  private static String settingsTag(StackView stack, String group) {
    return stack.group("apiarist-hive-" + group).list("Tags").stream()
        .filter(it -> NodeSettings.TAG.equals(Json.at(it, "Key")))
        .map(it -> Json.textAt(it, "", "Value"))
        .findFirst()
        .orElseThrow();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{swappiness: 1} | swappiness: is not the name of a sysctl",
        "{vm/swappiness: 1} | vm/swappiness: is not the name of a sysctl",
        "{kernel.domainname: it's} | kernel.domainname: needs a value of letters",
        "{vm.swappiness: \" \"} | vm.swappiness: needs a value of letters",
        "[vm.swappiness=1] | but a list: write key: value"
      })
  void refuseAnInvalidSysctl(String sysctls, String message) {
    assertRefused(sysctls, message);
  }

  @Test
  void mustFitIntoTheUserData() {
    assertRefused("{vm.a: " + "x".repeat(8000) + "}", "the user data has room for 8000");
  }

  private static void assertRefused(String sysctls, String message) {
    String yaml = "cluster: hive\ngroups:\n  web:\n    max: 2\n    sysctls: " + sysctls;
    assertThatThrownBy(() -> ConfigReader.parse("a.yaml", yaml))
        .hasMessageContainingAll("a.yaml:5", "groups.web.sysctls", message);
  }

  private static String userData(StackView stack, String group) {
    return stack.launchTemplate("apiarist-hive-" + group).json("LaunchTemplateData", "UserData");
  }
}
