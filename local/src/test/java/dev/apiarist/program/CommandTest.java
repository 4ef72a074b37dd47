package dev.apiarist.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CommandTest {
  private static final Duration LIMIT = Wait.QUICK.limit();

  private static Command.Result shell(Duration limit, String script) {
    return Command.run(limit, Map.of("GREETING", "hello"), List.of("sh", "-c", script));
  }

  @Test
  void addsVariablesToTheEnvironment() {
    assertThat(shell(LIMIT, "echo \"$GREETING\" && test -n \"$PATH\"").required("greeting"))
        .isEqualTo("hello");
  }

  @Test
  void reportsTheErrorMessageOfTheProgram() {
    assertThatExceptionOfType(ProgramException.class)
        .isThrownBy(
            () -> shell(LIMIT, "echo progress; echo no such entry >&2; exit 3").required("lookup"))
        .withMessage("lookup: no such entry");
    assertThatExceptionOfType(ProgramException.class)
        .isThrownBy(() -> shell(LIMIT, "echo sorry; exit 3").required("lookup"))
        .withMessage("lookup: sorry");
  }

  @Test
  void killsAProgramThatTakesTooLong() {
    assertThatExceptionOfType(ProgramException.class)
        .isThrownBy(() -> shell(Duration.ofMillis(100), "exec sleep 60"))
        .withMessage("sh did not finish in time");
  }

  @Test
  void namesAMissingProgram() {
    assertThatExceptionOfType(ProgramException.class)
        .isThrownBy(() -> Command.run(LIMIT, Map.of(), List.of("no-such-program")))
        .withMessageMatching("cannot run no-such-program: .*error(=|: )2.*");
  }
}
