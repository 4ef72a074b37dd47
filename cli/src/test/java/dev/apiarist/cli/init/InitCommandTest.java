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
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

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

    assertThat(init(folder)).contains("Without --migrate", "Without --worker-command");
    assertThat(files(folder)).containsEntry("Dockerfile", "mine").doesNotContainKey("hello.py");
    assertThat(files(folder).get("stack.yml")).contains("build: .").doesNotContain("migrate:");
  }

  @Test
  void namesTheFlagBeforeItPutsTheSampleBesideAnApplication() throws IOException {
    Files.writeString(folder.resolve("package.json"), "{}");

    assertThatThrownBy(() -> init(folder)).hasMessageContaining("--sample");
    assertThat(files(folder)).containsOnlyKeys("package.json");

    assertThat(init(folder, "--sample=no")).contains("Add your application's Dockerfile");
    assertThat(files(folder)).containsKey("stack.yml").doesNotContainKeys("Dockerfile", "hello.py");
  }

  @Test
  void addsTheSampleToANewRepository() throws IOException {
    for (String name : List.of("README.md", "LICENSE", ".git/HEAD")) {
      Checkout.writePrivately(folder.resolve(name), "mine");
    }

    assertThat(init(folder)).contains("hello.py are a sample");
  }

  @ParameterizedTest
  @ValueSource(strings = {"kundenportal-backend-service", "aws-demo", "2048"})
  void inventsNoName(String name) {
    Path project = folder.resolve(name);

    assertThatThrownBy(() -> run(project.toString(), "--region=us-east-1"))
        .hasMessageContaining("--name");
    assertThat(project).doesNotExist();
  }

  @Test
  void takesNoFolderForTheAnswerOfASwitch() throws IOException {
    run("--region=us-east-1", "--postgres", "no", "--worker", folder.toString());

    assertThat(files(folder).get("stack.yml")).contains("worker:").doesNotContain("db:");
  }

  @Test
  void saysWhatASharedClusterNeeds() throws IOException {
    String output = init(folder, "--cluster=main", "--zone=none", "--mail=none", "--uploads=/up");

    assertThat(files(folder)).doesNotContainKey("apiarist.yaml");
    assertThat(files(folder).get("stack.yml")).contains("cluster: \"main\"", "stack: \"shop\"");
    assertThat(output)
        .contains("a group data", "{efs: true}", "--aws main")
        .contains("[shop-jobs, shop-staging-jobs]", "shop-worker", "shop-staging-worker")
        .doesNotContain("bootstrap", "a month");
  }

  @Test
  void startsASmallClusterWithinTheQuotaOfANewAccount() {
    assertThat(init(folder, "--size=small", "--new-account", "--github=none"))
        .contains("starts with 4 vCPUs", "upgrades need a quota of 10", "Without a GitHub")
        .contains("about $151 a month", "asks AWS for more")
        .doesNotContain("apiarist github");
  }

  @Test
  void refusesWhatANewAccountCannotRun() {
    assertThatThrownBy(() -> init(folder, "--new-account")).hasMessageContaining("--size small");
    assertThatThrownBy(() -> init(folder, "--new-account", "--size=small", "--architecture=arm64"))
        .hasMessageContaining("choose amd64");
  }

  @Test
  void keepsTheUsersIgnoreFileAndPrintsWhatItLacks() throws IOException {
    String mine = "/.git/\r\n**/.env*\r\ndeploy\r\n*.y*ml\r\n!stack.yml\r\n[\r\n";
    Files.writeString(folder.resolve(".dockerignore"), mine);
    Checkout.writePrivately(folder.resolve("deploy/.gitattributes"), "mine");

    assertThat(init(folder, "--sample"))
        .contains("image:\n  cdk.out\n  stack.yml\n  .github/workflows/apiarist.yml\nThe")
        .contains("eol=lf")
        .doesNotContain("  .dockerignore");
    assertThat(files(folder))
        .containsEntry(".dockerignore", mine)
        .containsEntry("deploy/.gitattributes", "mine");
  }

  @ParameterizedTest
  @ValueSource(strings = {"stack.yml", "hello.py", "deploy", "deploy/init.sql"})
  void writesNothingIfAFileIsInTheWay(String name) throws IOException {
    Checkout.writePrivately(folder.resolve(name), "mine");

    assertThatThrownBy(() -> init(folder, "--sample"))
        .hasMessageContainingAll("nothing was written", name);
    assertThat(files(folder)).isEqualTo(Map.of(name, "mine"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--name=müller",
        "--cluster=main",
        "--migrate=echo 'a",
        "--migrate=a\nb",
        "--secrets=A-B",
        "--secrets=DATABASE_URL",
        "--check=/$a",
        "--health=/$a",
        "--mariadb=yes",
        "--uploads=uploads",
        "--uploads=/",
        "--uploads=/app/..",
        "--uploads=/a:ro",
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
    "GITHUB, https://www.github.com/a/b, a/b",
    "GITHUB, git@github-work:a/b.git, a/b",
    "GITHUB, ssh://git@ssh.github.com:443/a/b.git, a/b",
    "NAME, My - Shop, my-shop",
    "SIZE, prod, production",
    "ARCHITECTURE, linux/arm64/v8, arm64",
    "PORT, :3000, 3000",
    "PORT, 3000/tcp, 3000",
    "BRANCH, origin/main, main",
    "SECRETS, 'secret_key_base, B  B', 'SECRET_KEY_BASE,B'",
    "CHECK, health?a=1&b=2, /health?a=1&b=2",
    "CHECK, https://shop.example.com, /",
    "CHECK, none, ''",
    "UPLOADS, /app/.data/, /app/.data",
    "POSTGRES, N, ''"
  })
  void readsAnswersAsPeopleTypeThem(Question question, String typed, String meant) {
    assertThat(question.read(typed)).isEqualTo(meant);
  }

  /** Later flags replace those of the example. */
  private static String init(Path folder, String... flags) {
    return run(
        Stream.of(Stream.of(folder.toString()), Stream.of(SHOP.split(" ", -1)), Stream.of(flags))
            .flatMap(it -> it)
            .toArray(String[]::new));
  }

  private static String run(String... arguments) {
    StringWriter out = new StringWriter();
    CommandLine init = new CommandLine(InitCommand.withFlags());
    new CommandLine(CommandSpec.create())
        .addSubcommand(init)
        .setOut(new PrintWriter(out))
        .setOverwrittenOptionsAllowed(true)
        .parseArgs(Stream.concat(Stream.of("init"), Stream.of(arguments)).toArray(String[]::new));
    assertThat(init.<InitCommand>getCommand().call()).isZero();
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
