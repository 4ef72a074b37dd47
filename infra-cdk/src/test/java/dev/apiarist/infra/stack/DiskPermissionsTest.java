package dev.apiarist.infra.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.infra.stack.StackView.Resource;
import dev.apiarist.infra.stack.StackView.Statement;
import dev.apiarist.json.Json;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The judges evaluate these statements: see {@code judges/test/disks.test.js}. */
class DiskPermissionsTest {
  private final StackView stack = Stacks.of(Stacks.CHEAP);

  private List<Statement> allowing(String action) {
    return stack.resources().values().stream()
        .flatMap(resource -> resource.statements().stream())
        .filter(statement -> statement.actions().contains("ec2:" + action))
        .toList();
  }

  @Test
  void onlyTheControllerDeletesAndOnlyMarkedDisks() {
    assertThat(allowing("DeleteVolume"))
        .isSubsetOf(stack.statementsOfFunction("apiarist-hive-controller"))
        .singleElement()
        .extracting(it -> it.json().get("Condition"))
        .isEqualTo(
            Json.parseObject(
                """
                {"StringEquals": {"aws:ResourceTag/apiarist:cluster": "hive", "aws:ResourceTag/apiarist:kept": "hive"},
                 "Null": {"aws:ResourceTag/apiarist:volumes": "true", "aws:ResourceTag/apiarist:keep": "true"}}
                """));
  }

  @Test
  void theyOutlastTheGroupsWhenTheStackIsDeleted() {
    Map<String, Set<String>> dependencies = stack.dependencies();
    for (Resource group : stack.all("AWS::AutoScaling::AutoScalingGroup")) {
      Set<String> outlasting = new HashSet<>();
      collect(group.id(), dependencies, outlasting);
      assertThat(outlasting).anyMatch(id -> id.contains("KeepDisks"));
    }
  }

  private static void collect(String id, Map<String, Set<String>> all, Set<String> found) {
    if (found.add(id)) {
      all.getOrDefault(id, Set.of()).forEach(next -> collect(next, all, found));
    }
  }
}
