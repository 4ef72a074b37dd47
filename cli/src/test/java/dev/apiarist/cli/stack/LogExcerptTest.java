package dev.apiarist.cli.stack;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogExcerptTest {
  private static final String REQUEST =
      """
      [2027-01-09 14:00:0%1$d] [%1$dab3f9c0-77d1] ERROR on GET /
      Traceback (most recent call last):
        File "hello.py", line 12, in greet
          raise RuntimeError
      RuntimeError
      """;

  @Test
  void printsATracebackOnceForAllRequestsAndTasks() {
    LogExcerpt excerpt = new LogExcerpt();
    String first = excerpt.of(REQUEST.formatted(1) + REQUEST.formatted(2) + REQUEST.formatted(3));
    String second = excerpt.of(REQUEST.formatted(4) + "out of memory");

    assertThat(first).isEqualTo(REQUEST.formatted(1) + "… 9 lines like earlier ones\nRuntimeError");
    assertThat(second).isEqualTo("… 4 lines like earlier ones\nRuntimeError\nout of memory");
  }

  @Test
  void keepsAFewSimilarLines() {
    String log = "step 1\nstep 2\nstep 3\nfailed";

    assertThat(new LogExcerpt().of(log)).isEqualTo(log);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "exec /app/start.sh: no such file or directory",
        "/start.sh: 2: \r: not found",
        "/start.sh: line 2: $'\\r': command not found",
        "env: 'bash\\r': No such file or directory"
      })
  void namesTheLineEndsOfAScriptInTheImage(String log) {
    assertThat(LogExcerpt.cause(log).orElse("")).contains("CRLF");
    assertThat(LogExcerpt.cause("sh: 1: rails: not found\r\n")).isEmpty();
  }
}
