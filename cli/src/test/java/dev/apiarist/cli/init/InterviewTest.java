package dev.apiarist.cli.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.local.checkout.Checkout;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InterviewTest {
  private final Path home;
  private final Path folder;
  private final Map<Question, String> flags = new EnumMap<>(Question.class);
  private final Map<Question, Deque<String>> lines = new EnumMap<>(Question.class);
  private final List<Question> asked = new ArrayList<>();
  private final List<String> prompts = new ArrayList<>();

  InterviewTest(@TempDir Path home) {
    this.home = home;
    folder = home.resolve("My Blog");
    type(Question.MAIL, "ops@example.com");
  }

  @Test
  void suggestsWhatTheFolderAndTheProfileShow() {
    Checkout.writePrivately(home.resolve(".aws/config"), "[default]\nregion = eu-north-1\n");
    Checkout.writePrivately(folder.resolve("Dockerfile"), "FROM a\r\nexpose 3000/tcp\r\n");
    Checkout.writePrivately(
        folder.resolve(".git/config"),
        "[remote \"origin\"]\n\turl = git@github-work:me/blog.git\n");

    assertThat(run().values()).contains("my-blog", "eu-north-1", "3000", "me/blog");
    assertThat(asked)
        .contains(Question.BRANCH, Question.MIGRATE, Question.SECRETS, Question.CHECK)
        .contains(Question.UPLOADS, Question.HEALTH)
        .doesNotContain(Question.SAMPLE, Question.MARIADB, Question.WORKER_COMMAND);
  }

  @Test
  void asksOnlyWhatApplies() {
    flags.put(Question.SIZE, "small");
    type(Question.CLUSTER, "main");
    type(Question.DOMAIN, "blog.example.com");
    type(Question.WORKER, "y");

    assertThat(run()).containsEntry(Question.DOMAIN, "blog.example.com");
    assertThat(asked)
        .containsExactly(
            Question.NAME,
            Question.CLUSTER,
            Question.REGION,
            Question.ARCHITECTURE,
            Question.DOMAIN,
            Question.GITHUB,
            Question.POSTGRES,
            Question.WORKER);
  }

  @Test
  void asksAgainAfterAWrongAnswer() {
    type(Question.NAME, "aws-blog");
    type(Question.DOMAIN, "blog.example.com");
    type(Question.ZONE, "", "arn:aws:acm:eu-west-1:123456789012:certificate/1", "Z1");

    assertThat(run().values()).contains("my-blog", "blog.example.com", "Z1");
    assertThat(String.join("", prompts))
        .contains("reserves this name", "list-hosted-zones", "must be in the region us-east-1");
  }

  @Test
  void asksForAnAddressUntilItIsGivenOrDeclined() {
    type(Question.MAIL, "", "none");

    assertThat(defaults().project(run()).cluster().decidesAboutAlarms()).isTrue();
    assertThat(asked).containsSequence(Question.MAIL, Question.MAIL);
    assertThat(prompts).contains(Question.MAIL.text + ": ");
  }

  @Test
  void leavesTheAddressOpenWithoutATerminal() {
    Project project = defaults().project(new Interview(flags, defaults(), Optional.empty()).run());

    assertThat(project.cluster().decidesAboutAlarms()).isFalse();
  }

  @Test
  void dropsADomainWithoutAZone() {
    type(Question.DOMAIN, "blog.example.com");
    type(Question.ZONE, "none");

    assertThat(run()).containsEntry(Question.DOMAIN, "");
  }

  @Test
  void suggestsNoSampleBesideAnApplication() {
    Checkout.writePrivately(folder.resolve("package.json"), "{}");
    type(Question.SAMPLE, "", "no");

    assertThat(run()).containsEntry(Question.SAMPLE, "");
    assertThat(asked).startsWith(Question.SAMPLE, Question.SAMPLE);
  }

  @Test
  void offersMariaDbInPlaceOfPostgres() {
    Checkout.writePrivately(folder.resolve("Dockerfile"), "FROM a");
    type(Question.POSTGRES, "no");
    type(Question.MARIADB, "yes");

    assertThat(run()).containsEntry(Question.POSTGRES, "").containsEntry(Question.MARIADB, "yes");
    assertThat(asked).containsSequence(Question.POSTGRES, Question.MARIADB, Question.MIGRATE);
  }

  @Test
  void addsOneDatabaseIfTheUserPrefersPostgres() {
    Checkout.writePrivately(folder.resolve("Dockerfile"), "FROM wordpress");
    type(Question.POSTGRES, "yes");

    assertThat(run()).containsEntry(Question.POSTGRES, "yes").containsEntry(Question.MARIADB, "");
  }

  @Test
  void refusesANameOfMariaDb() {
    flags.putAll(Map.of(Question.NAME, "mysql", Question.MARIADB, "yes"));

    assertThatThrownBy(this::run).hasMessageContaining("MariaDB reserves the name mysql");
  }

  @Test
  void addsAWorkerForItsCommand() {
    flags.put(Question.WORKER_COMMAND, "bin/jobs");

    assertThat(run()).containsEntry(Question.WORKER, "yes");
  }

  @ParameterizedTest
  @CsvSource({"MIGRATE, POSTGRES", "WORKER_COMMAND, WORKER"})
  void refusesACommandWithoutItsServiceBeforeItAsks(Question command, Question service) {
    flags.putAll(Map.of(command, "run", service, "no"));

    assertThatThrownBy(this::run)
        .hasMessageStartingWith(command.flag() + " needs " + service.flag());
    assertThat(asked).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "FROM node AS dev|EXPOSE 5173|FROM nginx|EXPOSE 80|EXPOSE 9113, 80",
    "FROM node AS dev|EXPOSE 5173|FROM nginx, 8080",
    "FROM a AS Base|EXPOSE 3000|FROM base AS dev|EXPOSE 5173|FROM --platform=b base, 3000",
    "FROM a AS base|EXPOSE 3000|FROM base|EXPOSE 80, 80",
    "FROM a AS dev|ENV PORT=5173|FROM a|ENV A=b \\|# c|PORT=\"3000\"|EXPOSE $PORT, 3000",
    "ARG P=81|ARG LAST=b|FROM a AS b|ARG P|ENV PORT $P|EXPOSE ${PORT}/tcp|FROM ${LAST}, 81",
    "FROM a|EXPOSE ${PORT:-82}, 82"
  })
  void takesThePortOfTheLastStage(String dockerfile, String port) {
    Checkout.writePrivately(folder.resolve("Dockerfile"), dockerfile.replace("|", "\r\n"));

    assertThat(run()).containsEntry(Question.PORT, port);
  }

  /** After these lines, the user presses only Enter. */
  private void type(Question question, String... typed) {
    lines.put(question, new ArrayDeque<>(List.of(typed)));
  }

  private Map<Question, String> run() {
    return new Interview(flags, defaults(), Optional.of(this::answer)).run();
  }

  private Defaults defaults() {
    return new Defaults(new ProjectFolder(folder), Map.of("HOME", home.toString()));
  }

  private String answer(String prompt) {
    prompts.add(prompt);
    assertThat(prompts).hasSizeLessThan(50);
    for (Question question : Question.values()) {
      if (prompt.contains(question.text)) {
        asked.add(question);
        Deque<String> typed = lines.getOrDefault(question, new ArrayDeque<>());
        return typed.isEmpty() ? "" : typed.remove();
      }
    }
    throw new AssertionError(prompt);
  }
}
