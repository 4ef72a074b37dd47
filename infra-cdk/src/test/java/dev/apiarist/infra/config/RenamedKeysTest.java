package dev.apiarist.infra.config;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.handler.FunctionSettings;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** A default in place of a renamed key would change what the cluster does. */
@ParameterizedClass(name = "{0}")
@CsvSource(
    delimiter = '|',
    textBlock =
        """
        capacity: {scaleIn: off}                  | scaleDown
        capacity: {ScaleIn: off}                  | scaleDown
        capacity: {scaleDown: on, scaleIn: off}   | scaleDown
        capacity: {sustainedFor: 1h}              | consolidateAfter
        capacity: {atOnce: 2}                     | maxUnavailable
        capacity: {heal: off}                     | releaseStuckTasks
        capacity: {healAfter: 5s}                 | stuckAfter
        groups: {web: {max: 1, capacity: {scaleIn: off}}} | scaleDown
        notify: {eventBus: ops, outcomes: [failed]} | results
        notify: {eventBus: ops, actions: [join]}  | kinds
        notify: {eventBus: ops, kinds: [scale-in]} | scale-down
        notify: {eventBus: ops, kinds: [sweep]}   | controller
        notify: {eventBus: ops, kinds: [signal]}  | event
        notify: {eventBus: ops, kinds: [message]} | event
        """)
class RenamedKeysTest {
  private final String keys;
  private final String hint;

  RenamedKeysTest(String keys, String successor) {
    this.keys = keys;
    hint = "did you mean \"" + successor + "\"?";
  }

  @Test
  void aFileIsRefusedWithTheSuccessor() {
    String groups = keys.startsWith("groups") ? "" : "groups: {web: {max: 1}}\n";

    assertThatThrownBy(() -> ConfigReader.parse("f", "cluster: hive\n" + groups + keys))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining(hint);
  }

  /** In an update, a function can start with the settings of the earlier stack. */
  @Test
  void aFunctionDoesNotStart() {
    String json = "{" + keys.replaceAll("[\\w-]+", "\"$0\"") + "}";
    Map<String, String> variables = Map.of("APIARIST_CLUSTER", "hive", "APIARIST_SETTINGS", json);

    assertThatThrownBy(() -> FunctionSettings.read(variables)).hasMessageContaining(hint);
  }
}
