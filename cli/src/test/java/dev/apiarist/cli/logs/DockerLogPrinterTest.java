package dev.apiarist.cli.logs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.program.Wait;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DockerLogPrinterTest {
  private final LogFlags flags = new LogFlags();
  private final ByteArrayOutputStream screen = new ByteArrayOutputStream();
  private final PrintStream stream = new PrintStream(screen, true, UTF_8);
  private final DockerLogPrinter printer = new DockerLogPrinter(flags, stream, stream);

  @Test
  void sortsBothStreamsTogetherAndPutsDockersMessagesLast() throws InterruptedException {
    printer.print(
        new ByteArrayInputStream(
            bytes(line(3, "50%\r100% ✓") + line(1, "first") + line(1, "again"))),
        new ByteArrayInputStream(bytes("an error\n" + line(2, "second"))));

    assertThat(screen.toString(UTF_8)).isEqualTo("first\nagain\nsecond\n50%\r100% ✓\nan error\n");
    assertThat(printer.isInOrder()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "shop_web.1.mqgrb1x3yt7p@ip-10-0-0-1    | "})
  void joinsThePartsOfALongLine(String task) throws InterruptedException {
    String part = "a".repeat(16 * 1024);

    printer.print(
        new ByteArrayInputStream(bytes(line(1, task + part).strip() + line(1, task + "end"))),
        InputStream.nullInputStream());

    assertThat(screen.toString(UTF_8)).isEqualTo(task + part + "end\n");
  }

  @Test
  void printsFollowedLinesWhileDockerGoesOn() throws Exception {
    flags.follows = true;
    Pipe pipe = Pipe.open();
    FutureTask<Boolean> printing =
        new FutureTask<>(
            () -> {
              printer.print(Channels.newInputStream(pipe.source()), InputStream.nullInputStream());
              return printer.isInOrder();
            });
    try (OutputStream docker = Channels.newOutputStream(pipe.sink())) {
      docker.write(bytes(line(2, "new")));
      Thread.ofVirtual().start(printing);

      Wait.QUICK.until(() -> screen.toString(UTF_8).equals("new\n"));
      docker.write(bytes(line(1, "late")));
    }

    assertThat(printing.get()).isFalse();
    assertThat(screen.toString(UTF_8)).isEqualTo("new\nlate\n");
  }

  private static String line(int second, String text) {
    return "2026-01-01T00:00:0" + second + ".000000000Z " + text + "\n";
  }

  private static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }
}
