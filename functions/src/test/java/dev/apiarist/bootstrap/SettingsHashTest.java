package dev.apiarist.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.json.Json;
import dev.apiarist.settings.Section;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsHashTest {
  private static final Map<String, String> TAGS = Map.of("docker.tier", "front", "db", "a");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"registries": {"example.test:5000": "insecure"}} | true
          {"registryMirror": "http://127.0.0.1:5001"}       | true
          {"metrics": {"engine": "true"}}                   | true
          {"metrics": {"usage": "false"}}                   | true
          {"capacity": {"useInterval": "10s"}}              | true
          {"image": {"docker": "28.5"}}                     | true
          {"labels": {"stripPrefix": "true"}}               | true
          {"environment": {"db": "DB"}}                     | true
          {"metrics": {"engine": "false"}}                  | false
          {"timeouts": {"watch": "2m"}}                     | false
          """)
  void changesWithWhatANodeGetsOnlyWhenItBoots(String settings, boolean changes) {
    assertThat(!read(settings).hash(TAGS, false).equals(read("{}").hash(TAGS, false)))
        .isEqualTo(changes);
  }

  @Test
  void changesWithBlockVolumesAndWithTheTagsThatReachTheNode() {
    EnrollSettings settings = read("{}");

    assertThat(settings.hash(TAGS, false))
        .isNotEqualTo(settings.hash(TAGS, true))
        .isNotEqualTo(settings.hash(Map.of("docker.tier", "back"), false))
        .isEqualTo(settings.hash(Map.of("docker.tier", "front"), false));
  }

  /** Another value would make the nodes of every cluster out of date. */
  @Test
  void staysTheSameInEachVersion() {
    assertThat(read("{}").hash(TAGS, true)).isEqualTo("6e824baed38658c2");
  }

  private static EnrollSettings read(String settings) {
    return EnrollSettings.read("demo", Section.lenient("", Json.parseObject(settings)));
  }
}
