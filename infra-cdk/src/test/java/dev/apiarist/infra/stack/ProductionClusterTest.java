package dev.apiarist.infra.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.infra.stack.StackView.Resource;
import dev.apiarist.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Applies the changes of docs/production.md to the cluster of the tutorial. */
@Tag("slow")
class ProductionClusterTest {
  private static final Pattern YAML = Pattern.compile("(?s)```yaml\n(.*?)```");

  /** Properties that CloudFormation updates without replacing their resource. */
  private static final List<String> UPDATED_IN_PLACE =
      List.of(
          "AWS::AutoScaling::AutoScalingGroup MinSize",
          "AWS::EC2::LaunchTemplate LaunchTemplateData",
          "AWS::Events::Rule EventPattern",
          "AWS::IAM::Role Policies",
          "AWS::Lambda::Function Environment");

  @Test
  void replacesNoResourceOfTheTutorial() throws IOException {
    Map<String, Resource> before = clusterOf("deploy", "first-application").resources();
    StackView after = clusterOf("deploy", "first-application", "production");

    assertThat(after.resources().keySet()).containsAll(before.keySet());
    assertThat(
            before.values().stream()
                .flatMap(it -> changes(it, after.referenced(Map.of("Ref", it.id()))))
                .distinct())
        .isNotEmpty()
        .isSubsetOf(UPDATED_IN_PLACE);
  }

  private static Stream<String> changes(Resource before, Resource after) {
    return Stream.of(before, after)
        .flatMap(it -> Json.objectAt(it.definition(), "Properties").keySet().stream())
        .filter(property -> !Objects.equals(before.at(property), after.at(property)))
        .map(property -> before.type() + " " + property);
  }

  /** The sections in each page's first YAML block replace those of the pages before it. */
  private static StackView clusterOf(String... pages) throws IOException {
    Map<String, @Nullable Object> sections = new LinkedHashMap<>();
    for (String page : pages) {
      Matcher block = YAML.matcher(Files.readString(Path.of("../docs", page + ".md")));
      assertThat(block.find()).as("%s.md has a YAML block", page).isTrue();
      sections.putAll(
          Json.asObject(new Load(LoadSettings.builder().build()).loadFromString(block.group(1))));
    }
    return Stacks.of(Json.write(sections));
  }
}
