package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.bundled.StackInstaller;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.checkout.EndpointsFile;
import dev.apiarist.local.engine.DjangoImage;
import dev.apiarist.local.engine.Docker;
import dev.apiarist.local.engine.ImageRegistry;
import dev.apiarist.local.engine.PostgresImage;
import dev.apiarist.program.ShellWord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Installs a release, runs {@code init} in an empty folder, and then the commands that it prints.
 * {@code ./apiarist test --week InitIT} runs this class. It needs the AWS CLI.
 */
class InitIT {
  private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
  private static final String DATABASE_TASKS = "docker service ps --quiet shop_db";

  /** With {@code -Dinit.version=0.6}, the project that this version wrote replaces the new one. */
  private static final String SAVED_VERSION = System.getProperty("init.version", "");

  private final Map<String, String> variables = new HashMap<>();

  @Test
  void anEmptyFolderBecomesASite(@TempDir Path home) throws IOException {
    install(home);
    OperatorShell shell = new OperatorShell(Files.createDirectory(home.resolve("shop")), variables);

    List<String> commands =
        shell
            .succeed(
                "apiarist init --worker --domain shop.example.com --zone Z1 --mail ops@example.com")
            .lines()
            .dropWhile(it -> !it.startsWith("Try it"))
            .skip(1)
            .takeWhile(it -> !it.isEmpty())
            .toList();

    assertThat(commands).hasSize(4);
    if (!SAVED_VERSION.isEmpty()) {
      Path saved = ROOT.resolve("compat").resolve(SAVED_VERSION).resolve("init/shop");
      shell.succeed("rm -r ./* .github && cp -R " + ShellWord.quote(saved + "/.") + " .");
    }
    try {
      assertThat(shell.succeed(commands.getFirst()))
          .contains("left out here: the domain")
          .doesNotContain("./apiarist");
      supplyImages(new Checkout(ROOT, home.resolve("apiarist")));
      releaseTwice(
          it -> shell.succeed(commands.get(1) + "; " + it), commands.get(2), commands.get(3));
    } finally {
      shell.succeed("apiarist down");
    }
  }

  private static void releaseTwice(UnaryOperator<String> shell, String setUp, String release) {
    assertThat(shell.apply(setUp)).contains("Stored a password");
    assertThat(shell.apply(release)).contains("The database is up to date", "as release 1");
    assertThat(shell.apply("curl -fsS $LOAD_BALANCER"))
        .contains("Hello from shop. This is visit 2.");
    assertThat(shell.apply("apiarist doctor --production"))
        .contains("on AWS: mail, https\n", "3 services: no point has failed")
        .doesNotContain("unknown");
    String database = shell.apply(DATABASE_TASKS);

    assertThat(shell.apply(setUp)).doesNotContain("Stored a password");
    assertThat(shell.apply("sed -i s/Hello/Welcome/ hello.py; " + release))
        .contains("as release 2");

    assertThat(shell.apply("curl -fsS $LOAD_BALANCER"))
        .contains("Welcome from shop. This is visit 4.");
    assertThat(shell.apply("docker service logs shop_worker")).contains("A job is done: Hello");
    assertThat(shell.apply(DATABASE_TASKS)).isEqualTo(database);
  }

  private void install(Path home) {
    OperatorShell shell = new OperatorShell(home, Map.of());
    shell.succeed(ShellWord.quote(ROOT + "/apiarist") + " package dist");
    shell.succeed("tar xzf dist/*-linux-*.tar.gz && apiarist-*/apiarist install bin");
    variables.put("PATH", home.resolve("bin") + ":" + System.getenv("PATH"));
    variables.put("XDG_STATE_HOME", home.toString());
    variables.put("DOCKER_CONFIG", home.resolve("docker").toString());
    variables.put("AWS_EC2_METADATA_DISABLED", "true");
  }

  /** Tests have no Docker Hub. */
  private void supplyImages(Checkout release) {
    ImageRegistry.Address registry =
        StackInstaller.images(EndpointsFile.read(release).orElseThrow()).registry();
    variables.put("BASE_IMAGE", DjangoImage.onThisHost());
    variables.put("POSTGRES_IMAGE", PostgresImage.publish(new Docker(), registry));
  }
}
