package dev.apiarist.cli.exec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** This machine's shells stand for the task's, and for Docker's client. */
class PipedCommandTest {
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final EndMarker marker = new EndMarker();

  private MarkedCommand marked(String... words) {
    return new MarkedCommand(List.of(words), marker);
  }

  private static Process start(String shell, String script) throws IOException {
    return new ProcessBuilder(shell, "-c", script).start();
  }

  @ParameterizedTest
  @ValueSource(strings = {"sh", "bash"})
  void passesArgumentsAndTheStatus(String shell) throws IOException {
    MarkedCommand command =
        marked("sh", "-c", "printf '[%s]' \"$@\"; exit 9", "sh", "", "it's", "$HOME *", "a\n%d\\");

    assertThat(command.finish(start(shell, command.script()), output)).isEqualTo(9);
    assertThat(output.toString(UTF_8)).isEqualTo("[][it's][$HOME *][a\n%d\\]");
  }

  @Test
  void survivesTheLossOfAllThatThePipesHold() throws IOException {
    MarkedCommand command = marked("echo", "last");
    Process client = start("sh", "{ " + command.script() + "; } | head -c -192K");

    assertThat(command.finish(client, output)).isZero();
    assertThat(output.toString(UTF_8)).isEqualTo("last\n");
  }

  @Test
  void waitsForAFullPipeThatTheCommandHasLeftNonBlocking() throws IOException {
    MarkedCommand command = marked("dd", "if=/dev/zero", "bs=4096", "count=999", "oflag=nonblock");
    Process client = start("sh", "{ " + command.script() + "; } | { sleep 1; cat; }");

    assertThat(command.finish(client, output)).isOne();
  }

  @Test
  void takesNoCutOutputForASuccess() throws IOException {
    MarkedCommand command = marked("echo", "first and last");
    Process client = start("sh", "{ " + command.script() + "; } | head -c 5");

    assertThatThrownBy(() -> command.finish(client, output))
        .hasMessageContaining("has not arrived (status of docker exec: 0)");
    assertThat(output.toString(UTF_8)).isEqualTo("first");
  }

  @Test
  void findsTheMarkerWhereverAReadEnds() throws IOException {
    String format = "a\\365b\\365" + marker.forPrintf() + "after";
    byte[] all = start("sh", "printf '" + format + "'").getInputStream().readAllBytes();

    for (int size = 1; size <= all.length; size++) {
      output.reset();
      assertThat(marker.copyWhatPrecedes(inParts(all, size), output)).hasContent("after");
      assertThat(output.toByteArray()).containsExactly('a', 0xF5, 'b', 0xF5);
    }
  }

  private static InputStream inParts(byte[] all, int size) {
    return new ByteArrayInputStream(all) {
      @Override
      public int read(byte[] target) {
        return read(target, 0, size);
      }
    };
  }

  @Test
  void holdsBackNoByteToWhichTheCommandAwaitsAnAnswer() throws IOException {
    MarkedCommand command = marked("sh", "-c", "printf '\\365'; timeout 60 cat");
    Process client = start("sh", command.script());
    OutputStream answering =
        new OutputStream() {
          @Override
          public void write(int question) throws IOException {
            client.getOutputStream().close();
          }
        };

    assertThat(command.finish(client, answering)).isZero();
  }

  @Test
  void trustsOnlySmallOutputWithoutAShell() throws IOException {
    DirectCommand command = new DirectCommand(List.of("dump"));

    assertThat(command.finish(start("sh", "head -c 999999 /dev/zero"), output)).isZero();
    assertThatThrownBy(() -> command.finish(start("sh", "head -c 1000000 /dev/zero"), output))
        .hasMessageContaining("may have dropped the end");
  }
}
