package dev.apiarist.infra.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class YamlFileTest {
  private static Map<String, @Nullable Object> read(String yaml) {
    return YamlSettings.read("stack.yml", yaml, tree -> tree);
  }

  /**
   * Returns sections {@code x-1} to {@code x-N}, in which {@code @} is an alias of the one before.
   */
  private static String chain(int length, String value) {
    StringBuilder yaml = new StringBuilder("x-0: &a0 {max: 4}\n");
    for (int i = 1; i <= length; i++) {
      yaml.append("x-%d: &a%d %s\n".formatted(i, i, value.replace("@", "*a" + (i - 1))));
    }
    return yaml.toString();
  }

  @Test
  void thousandsOfSectionsCanShareKeys() {
    assertThat(read(chain(5000, "{<<: *a0, tags: *a0}")))
        .containsEntry("x-5000", Map.of("max", "4", "tags", Map.of("max", "4")));
  }

  @Test
  void readsNestedMergesOnce() {
    assertThat(read(chain(40, "{<<: [@, @, @]}"))).containsEntry("x-40", Map.of("max", "4"));
  }

  @Test
  void refusesAliasesThatExpandBeyondTheLimit() {
    assertThatThrownBy(() -> read(chain(40, "[@, @, @]")))
        .isInstanceOf(ConfigException.class)
        .hasMessageMatching("stack.yml:\\d+: is too large: .* at most 1,000,000 values");
  }

  @Test
  void refusesAnEndlessChainOfMerges() {
    YamlFile file = new YamlFile("apiarist.yaml", chain(20_000, "{<<: @}") + "tags: *a20000");

    assertThatThrownBy(file::tree).hasMessage("apiarist.yaml: has too many levels");
  }
}
