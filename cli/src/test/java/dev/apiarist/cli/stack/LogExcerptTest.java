package dev.apiarist.cli.stack;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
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
  void showsTheFirstErrorAndTheLastLinesOfALongLog() {
    String frames = "\tat org.example.Filter.doFilter(Filter.java:7)\n".repeat(199);
    String log =
        lines("start", 40)
            + "ERROR no table\njava.sql.SQLException: purchase\n\tat A.a(A)\n\tat B.b(B)\n"
            + frames
            + lines("later", 40)
            + "the end";

    assertThat(new LogExcerpt().of(log).lines())
        .startsWith("… 40 other lines", "ERROR no table", "java.sql.SQLException: purchase")
        .containsSequence("\tat B.b(B)", "… 199 more stack frames")
        .endsWith("the end")
        .hasSize(32);
  }

  private static String lines(String word, int count) {
    return IntStream.range(0, count)
        .mapToObj(it -> word + "x".repeat(it) + "\n")
        .collect(joining());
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
