package dev.apiarist.cli.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class TrialCommandTest {
  @Test
  void namesEveryUnknownCheckAsAWrongArgument() {
    StringWriter errors = new StringWriter();
    CommandLine command = new CommandLine(new TrialCommand()).setErr(new PrintWriter(errors));

    assertThat(command.execute("--local", "--list", "--only", "doctr,backups")).isEqualTo(2);
    assertThat(errors.toString()).contains("doctr (did you mean doctor?) or backups");
  }

  @Test
  void pointsToTheListOfTheSmallTrial() {
    StringWriter errors = new StringWriter();

    new CommandLine(new TrialCommand())
        .setErr(new PrintWriter(errors))
        .execute("--small", "--list", "--only", "grafana");

    assertThat(errors.toString()).contains("no check grafana", "trial --small --list");
  }
}
