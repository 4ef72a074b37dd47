package dev.apiarist.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.CommandShell.Outcome;
import dev.apiarist.cli.logs.LogAccount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where {@code logs} reads, in a context from {@code connect}. */
@Tag("slow")
class LogsCommandTest {
  private static final String DOCKER =
      """
      #!/bin/bash
      case "$*" in
        'context inspect'*)
          echo '[{"Name": "shop", "Metadata": {"Description": "Apiarist cluster shop"},
            "Endpoints": {"docker": {"Host": "ssh://shop.eu-west-1.1.apiarist"}}}]' ;;
        *dial-stdio)
          [[ -e ~/driver ]] || exit 1
          while read -r method path _; do
            [[ $method == GET ]] || continue
            status=200 body='[]'
            case $path in
              */info) body='{"SystemTime": "2026-01-01T00:00:00Z"}' ;;
              */services/gone) status=404 body='{}' ;;
              */services/*) body='{"ID": "1", "Version": {"Index": 1}, "Spec": {"Name": "'${path##*/}'", "Mode": {"Global": {}},
                "TaskTemplate": {"ContainerSpec": {"Image": "web", "TTY": '$([[ $path == */shell ]] && echo true || echo false)'}, "LogDriver": {"Name": "'$(<~/driver)'"}}}}' ;;
            esac
            printf 'HTTP/1.1 %s X\\r\\nContent-Length: %s\\r\\n\\r\\n%s' $status ${#body} "$body"
          done ;;
        *--raw*shell) printf '2026-01-01T00:00:01.000000000Z ready\\r\\n' ;;
        *shell) echo 'tty service logs only supported with --raw' >&2; exit 1 ;;
        *--timestamps*ticks) printf '2026-01-01T00:00:0%s.000000000Z ticks.%s | %s\\n' 3 1 c 4 1 d 1 2 a 2 2 b ;;
        *) echo "$*" >>~/called; [[ ! -e ~/error ]] || ! cat ~/error >&2 ;;
      esac
      """;

  private final LogAccount account = new LogAccount(InstantSource.system());
  @TempDir private Path folder;
  private CommandShell shell;

  @BeforeEach
  void open() throws IOException {
    shell = new CommandShell(folder);
    shell.export(account.shell("cloudformation:DescribeStacks", "logs:FilterLogEvents"));
    Files.writeString(folder.resolve("docker"), DOCKER);
    Files.writeString(folder.resolve("driver"), "");
    account.write("web.1", Instant.now(), "hello");
    account.write("gone.1", Instant.now(), "goodbye");
  }

  @AfterEach
  void close() {
    shell.close();
    account.close();
  }

  @Test
  void readsCloudWatchEvenWithoutTheServiceOrAManager() throws IOException {
    assertReadsCloudWatch("web", "hello");
    assertReadsCloudWatch("gone", "goodbye");
    Files.delete(folder.resolve("driver"));
    assertThat(assertReadsCloudWatch("web", "hello")).contains("no manager answers");
  }

  @Test
  void asksDockerForWhatDoesNotLogToCloudWatch() throws IOException {
    assertThat(assertAsksDocker("db")).contains("has no line of db");
    Files.writeString(folder.resolve("driver"), "json-file");
    assertThat(assertAsksDocker("web")).contains("has the log driver json-file");
    Files.writeString(
        folder.resolve("driver"), "awslogs\",\"Options\":{\"tag\":\"web\"},\"More\":\"");
    assertThat(assertAsksDocker("web")).contains("has the log option tag");
    account.keepLogsOnNodes();
    assertThat(assertAsksDocker("web")).doesNotContain("asking Docker");
    assertThat(shell.run("logs gone").errors()).contains("no service is called gone");
  }

  @Test
  void explainsWhyDockerLacksLines() throws IOException {
    assertThat(assertAsksDocker("db")).contains("db has no task").doesNotContain("not available");
    Files.writeString(folder.resolve("error"), "incomplete log stream: node n1 is not available");

    Outcome outcome = shell.run("logs db");

    assertThat(outcome.errors()).contains("node n1 is not available", "To keep such lines");
    assertThat(outcome.status()).isOne();

    Files.writeString(folder.resolve("error"), "permission denied");
    assertThat(shell.run("logs db").errors()).contains("denied").doesNotContain("not available");
  }

  @Test
  void printsTheLinesOfAServiceWithATerminal() throws IOException {
    Outcome outcome = shell.run("logs shell");

    assertThat(outcome.output().lines()).containsExactly("ready");
    assertThat(outcome.status()).isZero();
  }

  @Test
  void printsTheLinesOfAllTasksInTheOrderOfTheirTimes() throws IOException {
    assertThat(shell.run("logs ticks").output().lines())
        .containsExactly("ticks.2 | a", "ticks.2 | b", "ticks.1 | c", "ticks.1 | d");
    assertThat(shell.run("logs -t ticks").output())
        .startsWith("2026-01-01T00:00:01.000000000Z ticks.2 | a");
  }

  @Test
  void asksDockerAfterADenialAndSaysSo() throws IOException {
    shell.export(account.shell("cloudformation:DescribeStacks"));

    assertThat(assertAsksDocker("web")).contains("asking Docker", "logs:FilterLogEvents");
  }

  @Test
  void doesNotReadAClusterOfTheSameNameInAnotherAccount() throws IOException {
    account.changeAccount();

    assertThat(assertAsksDocker("web")).contains("your credentials are for 2");
  }

  @ParameterizedTest
  @CsvSource({"logs, web", "exec, web -- true", "run, web -- true", "stack releases, shop"})
  void refusesAnotherRegionThanThatOfTheContext(String command, String words) throws IOException {
    shell.export(Map.of("AWS_REGION", "us-east-2"));

    Outcome outcome = shell.run(command + " --region us-east-2 " + words);

    assertThat(outcome.errors()).contains("is in eu-west-1, not in us-east-2");
    assertThat(outcome.status()).isEqualTo(2);
  }

  private String assertReadsCloudWatch(String service, String line) throws IOException {
    Outcome outcome = shell.run("logs " + service);
    assertThat(outcome.output().lines()).singleElement().asString().endsWith(line);
    assertThat(outcome.errors()).contains("reading /apiarist/shop/containers");
    assertThat(outcome.status()).as(outcome.errors()).isZero();
    assertThat(outcome.called()).isEmpty();
    return outcome.errors();
  }

  private String assertAsksDocker(String service) throws IOException {
    Outcome outcome = shell.run("logs -f -n 5 --since 1767225600 " + service);
    assertThat(outcome.called())
        .as(outcome.errors())
        .containsExactly(
            "--context shop service logs --timestamps --follow --since=2026-01-01T00:00:00Z --tail=5 "
                + service);
    return outcome.errors();
  }
}
