package dev.apiarist.cli.stack.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.stack.fake.SimulatedTime;
import dev.apiarist.program.Wait;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A script stands for Docker. It gets the number of its call, and prints entries with {@code at}.
 */
class DockerLogTest {
  private static final Duration LONG = Wait.QUICK.limit();
  private static final String PRELUDE =
      """
      at() { printf "2026-01-31T12:00:0$1.000000000Z $2"; }
      echo >>"$0/calls"; call=$(($(wc -l <"$0/calls")))
      """;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private final SimulatedTime time = new SimulatedTime();
  @TempDir private Path folder;

  @Test
  void showsEachLineOnceDespiteLostConnectionsAndARotation() {
    String script =
        """
        case $call in
          1) at 1 'one\\n'; at 1 'warning\\n' >&2; at 2 tw; echo unexpected EOF >&2; exit 1 ;;
          2) at 1 'one\\n'; at 1 'warning\\n' >&2; at 2 'two\\n'; exec sleep 600 ;;
          3) exit 1 ;;
          4) at 2 'two\\n'; at 2 'two\\n'; at 1 'earlier\\n'; at 3 'error\\n' >&2; at 4 lo; at 4 'ng\\n'; at 5 end ;;
        esac
        """;
    try (DockerLog log = log(script, LONG)) {
      Wait.QUICK.until(() -> follow(log).contains("two"));

      assertThat(log.finish("task")).isEmpty();
    }

    assertThat(out.toString(UTF_8)).isEqualTo("one\ntwo\ntwo\nearlier\nlong\nend");
    assertThat(err.toString(UTF_8)).isEqualTo("warning\nerror\n");
  }

  @Test
  void reportsDockersError() {
    try (DockerLog log = log("echo node is not available >&2; exit 1", LONG)) {
      assertThat(log.finish("task").orElseThrow()).endsWith("node is not available");
    }
  }

  @Test
  void givesUpOnALogThatHangs() {
    try (DockerLog log = log("exec sleep 600", Duration.ofMillis(50))) {
      assertThat(log.finish("task").orElseThrow()).contains("does not answer");
    }
  }

  private String follow(DockerLog log) {
    time.pause(Duration.ofSeconds(5));
    log.follow("task");
    return out.toString(UTF_8);
  }

  private DockerLog log(String script, Duration idleTimeout) {
    List<String> docker = List.of("sh", "-c", PRELUDE + script, folder.toString());
    return new DockerLog(
        docker,
        time,
        new TaskLog.Limits(idleTimeout, 3),
        new PrintStream(out),
        new PrintStream(err));
  }
}
