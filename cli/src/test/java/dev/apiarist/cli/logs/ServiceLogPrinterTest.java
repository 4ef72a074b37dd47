package dev.apiarist.cli.logs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.stack.fake.SimulatedTime;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class ServiceLogPrinterTest {
  private final SimulatedTime time = new SimulatedTime();
  private final LogAccount account = new LogAccount(time);
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
  private boolean isPipeClosed;

  @BeforeEach
  void writeLines() {
    write("web.2", -86_400, "one");
    write("web.1", -20, "two");
    write("web.2", -10, "three");
    write("web-admin.1", -5, "another service");
  }

  @AfterEach
  void close() {
    account.close();
  }

  @Test
  void printsTheLinesOfAllTasksInTheOrderOfTime() {
    assertThat(print())
        .containsExactly(
            "web.2.abcdefghijkl | one", "web.1.abcdefghijkl | two", "web.2.abcdefghijkl | three");
  }

  @Test
  void startsAtATimeOrWithTheLastLines() {
    String since = "--since=" + time.instant().minusSeconds(20);

    assertThat(messages(since)).containsExactly("two", "three");
    assertThat(messages("--tail=2")).containsExactly("two", "three");
    assertThat(messages("--tail=5", since)).containsExactly("two", "three");
    assertThat(messages("--tail=all")).hasSize(3);
    assertThat(messages("--tail=0")).isEmpty();
    assertThat(print("-t", "-n1"))
        .containsExactly(time.instant().minusSeconds(10) + " web.2.abcdefghijkl | three");
  }

  @Test
  void startsWithTheLastThousandLinesUnlessToldOtherwise() {
    account.write("web.1", time.instant(), Collections.nCopies(999, "more").toArray(String[]::new));

    assertThat(messages()).hasSize(1000).startsWith("three");
    assertThat(messages("--tail=all")).hasSize(1002);
  }

  @Test
  void followsNewTasksAndLateLinesAndRepeatsNone() {
    time.after(4, () -> write("web.3", 0, "new"));
    time.after(10, () -> write("web.1", -15, "late"));
    time.after(50, () -> write("web.3", 0, "new"));

    assertThat(messages("-f")).containsExactly("one", "two", "three", "new", "late", "new");
  }

  @Test
  void followsWithoutTheLinesBeforeTheTail() {
    time.after(4, () -> write("web.1", 0, "new"));

    assertThat(messages("-f", "--tail=1")).containsExactly("three", "new");
  }

  @Test
  void followsTheOtherNodesIfOneClockIsAhead() {
    write("web.4", 3600, "future");
    time.after(4, () -> write("web.1", 0, "new"));

    assertThat(messages("-f", "--tail=0")).containsExactly("new");
  }

  private void write(String task, int secondsFromNow, String message) {
    account.write(task, time.instant().plusSeconds(secondsFromNow), message);
  }

  private List<String> messages(String... arguments) {
    return print(arguments).stream().map(it -> it.substring(it.indexOf("| ") + 2)).toList();
  }

  private List<String> print(String... arguments) {
    printed.reset();
    time.after(60, () -> isPipeClosed = true);
    PrintStream out =
        new PrintStream(printed, true, UTF_8) {
          @Override
          public boolean checkError() {
            return isPipeClosed;
          }
        };
    ServiceLog log =
        new ServiceLog(account.clients("logs:FilterLogEvents"), LogAccount.GROUP, "web", time);
    LogFlags flags = CommandLine.populateCommand(new LogFlags(), arguments);
    new ServiceLogPrinter(log, flags, time, out).print();
    return printed.toString(UTF_8).lines().toList();
  }
}
