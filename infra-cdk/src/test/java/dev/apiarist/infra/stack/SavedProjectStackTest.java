package dev.apiarist.infra.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.SavedFormats;
import dev.apiarist.infra.config.ConfigReader;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cluster has the names in AWS that the projects from {@code init} of version 0.6 use. */
class SavedProjectStackTest {
  private static String file(String project, String name) {
    return SavedFormats.V6.text("init/" + project + "/" + name);
  }

  private static StackView stack(String project) {
    return Stacks.of(file(project, "apiarist.yaml"));
  }

  /** Returns what the pattern's group matches in a file. There must be a match. */
  private static List<String> find(String pattern, String project, String name) {
    List<String> found =
        Pattern.compile(pattern)
            .matcher(file(project, name))
            .results()
            .map(it -> it.group(1))
            .toList();
    assertThat(found).as("%s in %s", pattern, name).isNotEmpty();
    return found;
  }

  @ParameterizedTest
  @ValueSource(strings = {"blog", "shop"})
  void hasTheNameAndTheOutputsThatAReleaseReads(String project) {
    var config = ConfigReader.parse("apiarist.yaml", file(project, "apiarist.yaml"));

    assertThat(find(":stack/([\\w-]+)/", project, "deploy/aws.yml"))
        .containsOnly(new ResourceNames(config.cluster()).stack());
    assertThat(stack(project).section("Outputs").keySet())
        .containsAll(find("output \"Apiarist-\\$name\" (\\w+)", project, "deploy/release.sh"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"blog", "shop"})
  void hasThePolicyOfTheRoleForGitHub(String project) {
    assertThat(stack(project).all("AWS::IAM::ManagedPolicy"))
        .map(it -> it.at("ManagedPolicyName"))
        .containsAll(find(":policy/([\\w-]+)", project, "deploy/aws.yml"));
  }

  @Test
  void hasTheRoleThatMayUseTheQueue() {
    assertThat(stack("shop").all("AWS::IAM::Role"))
        .map(it -> it.at("RoleName"))
        .containsAll(find("RoleName: (\\S+)", "shop", "deploy/aws.yml"));
  }
}
