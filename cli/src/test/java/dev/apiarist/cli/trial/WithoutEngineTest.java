package dev.apiarist.cli.trial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** A trial on a machine that has only Docker's client. */
class WithoutEngineTest {
  private static List<Check> runnable(String... arguments) {
    return CommandLine.populateCommand(new TrialCommand(), arguments)
        .runnable(Checks.all(), () -> Optional.of("no engine"));
  }

  @Test
  void theWholeTrialLeavesOutOnlyTheGuide() {
    assertThat(Checks.leftOut(runnable())).containsExactly(Checks.GUIDE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--small", "--only=guide"})
  void aTrialForTheGuideIsRefused(String flag) {
    assertThatThrownBy(() -> runnable(flag)).hasMessageContaining("--skip guide");
  }
}
