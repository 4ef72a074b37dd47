package dev.apiarist.cli.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.Server;
import dev.apiarist.local.checkout.Checkout;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class InitCommandTest {
  private static final Path EXAMPLE = Path.of("../examples/shop");
  private static final String SHOP =
      "--name=shop --size=production --region=eu-central-1 --architecture=amd64 --port=8080 --domain=shop.example.com"
          + " --zone=Z0123456789ABC --mail=ops@example.com --github=my-company/shop --branch=main --postgres --worker";

  private final Path folder;

  InitCommandTest(@TempDir Path parent) throws IOException {
    folder = Files.createDirectory(parent.resolve("My Blog"));
  }

  @Test
  void writesTheExample() throws IOException {
    if (Boolean.getBoolean("docs.generate")) {
      Server.deleteTree(EXAMPLE);
      init(EXAMPLE);
    }

    String output = init(folder);

    assertThat(files(EXAMPLE))
        .as("Generate the example with -Ddocs.generate=true")
        .isEqualTo(files(folder));
    assertThat(output)
        .containsPattern("about \\$3\\d\\d a month")
        .contains("18 vCPUs", "a quota of 32", "cd '");
  }

  @Test
  void addsNoApplicationToADockerfile() throws IOException {
    Files.writeString(folder.resolve("Dockerfile"), "mine");

    assertThat(init(folder)).contains("your own command for `migrate`", ".dockerignore");
    assertThat(files(folder)).containsEntry("Dockerfile", "mine").doesNotContainKey("hello.py");
  }

  @ParameterizedTest
  @ValueSource(strings = {"stack.yml", "hello.py", "deploy", "deploy/init.sql"})
  void writesNothingIfAFileIsInTheWay(String name) throws IOException {
    Checkout.writePrivately(folder.resolve(name), "mine");

    assertThatThrownBy(() -> init(folder)).hasMessageContainingAll("nothing was written", name);
    assertThat(files(folder)).isEqualTo(Map.of(name, "mine"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--name=My_Shop",
        "--name=apiarist",
        "--name=a",
        "--size=large",
        "--region=eu-central-1a",
        "--region=cn-north-1",
        "--architecture=s390x",
        "--port=65536",
        "--domain=*.example.com",
        "--domain=none",
        "--zone=none",
        "--zone=example.com",
        "--zone=arn:aws:acm:us-east-1:123456789012:certificate/1",
        "--mail=a\"@example.com",
        "--github=my-company/*",
        "--github=https://gitlab.com/a/b",
        "--branch=release/*",
        "--branch=$(id)",
        "--branch=a\nb",
        "--worker=maybe"
      })
  void refusesAWrongAnswerBeforeItWrites(String flag) {
    assertThatThrownBy(() -> init(folder, flag))
        .isInstanceOf(CommandException.class)
        .hasMessageContaining(flag.substring(0, flag.indexOf('=')));
    assertThat(folder).isEmptyDirectory();
  }

  @ParameterizedTest
  @CsvSource({
    "ARCHITECTURE, linux/x86_64, amd64",
    "DOMAIN, https://Shop.example.com/, shop.example.com",
    "ZONE, /hostedzone/Z1, Z1",
    "GITHUB, git@github.com:a/b.js.git, a/b.js",
    "GITHUB, https://me:token@github.com/a/b/, a/b",
    "POSTGRES, N, ''"
  })
  void readsAnswersAsPeopleTypeThem(Question question, String typed, String meant) {
    assertThat(question.read(typed)).isEqualTo(meant);
  }

  @Test
  void suggestsWhatTheFolderShowsAndAsksAgainAfterAWrongAnswer() {
    Checkout.writePrivately(
        folder.resolve("Dockerfile"),
        "FROM a\r\nARG PORT=3000\r\nexpose ${PORT}/tcp\r\nEXPOSE 9229\r\n");
    Checkout.writePrivately(
        folder.resolve(".git/config"), "[remote \"origin\"]\n\turl = git@github.com:me/blog.git\n");
    List<String> asked = new ArrayList<>();
    UnaryOperator<String> user =
        question -> {
          asked.add(question);
          return asked.size() == 1 ? "aws-blog" : "";
        };

    var answers =
        new Interview(
                Map.of(Question.SIZE, "small"), new Defaults(folder, Map.of()), Optional.of(user))
            .run();

    assertThat(answers.values()).contains("my-blog", "small", "3000", "me/blog");
    assertThat(asked.get(1)).contains("reserves this name", "[my-blog]");
    assertThat(asked).noneMatch(it -> it.contains("Route 53") || it.contains("size"));
  }

  /** Later flags replace those of the example. */
  private static String init(Path folder, String... flags) {
    StringWriter out = new StringWriter();
    CommandLine line =
        new CommandLine(InitCommand.withFlags())
            .setOut(new PrintWriter(out))
            .setOverwrittenOptionsAllowed(true);
    line.parseArgs(
        Stream.of(Stream.of(folder.toString()), Stream.of(SHOP.split(" ", -1)), Stream.of(flags))
            .flatMap(it -> it)
            .toArray(String[]::new));
    assertThat(line.<InitCommand>getCommand().call()).isZero();
    return out.toString();
  }

  private static Map<String, String> files(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files
          .filter(Files::isRegularFile)
          .collect(Collectors.toMap(it -> folder.relativize(it).toString(), Checkout::read));
    }
  }
}
