package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.bundled.StackInstaller;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.checkout.EndpointsFile;
import dev.apiarist.local.engine.Docker;
import dev.apiarist.local.engine.ImageRegistry;
import dev.apiarist.local.engine.PostgresImage;
import dev.apiarist.program.ShellWord;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The release archive of this checkout, installed in a folder of its own, and its local cloud. */
final class InstalledRelease implements AutoCloseable {
  static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

  /** With {@code -Drelease.folder=dist}, the test uses what {@code package} has written there. */
  private static final String PACKAGED = System.getProperty("release.folder", "");

  private final Path home;
  private final Checkout checkout;
  private final Map<String, String> variables = new HashMap<>();

  InstalledRelease(Path home) {
    this.home = home;
    this.checkout = new Checkout(ROOT, home.resolve("apiarist"));
    OperatorShell shell = new OperatorShell(home, Map.of());
    if (PACKAGED.isEmpty()) {
      shell.succeed(ShellWord.quote(ROOT + "/apiarist") + " package dist");
    }
    String folder =
        PACKAGED.isEmpty() ? "dist" : ShellWord.quote(ROOT.resolve(PACKAGED).toString());
    shell.succeed("tar xzf " + folder + "/*-linux-*.tar.gz && apiarist-*/apiarist install bin");
    variables.put("PATH", home.resolve("bin") + ":" + System.getenv("PATH"));
    variables.put("XDG_STATE_HOME", home.toString());
    variables.put("DOCKER_CONFIG", home.resolve("docker").toString());
    variables.put("AWS_EC2_METADATA_DISABLED", "true");
  }

  /** Returns a shell in a new folder. It has no variable of the local cloud. */
  OperatorShell newProject(String name) throws IOException {
    return new OperatorShell(Files.createDirectory(home.resolve(name)), variables);
  }

  /** Returns the address with which a release ends. */
  static URI site(String printed) {
    Matcher address = Pattern.compile("http://\\S+").matcher(printed.lines().toList().getLast());
    assertThat(address.find()).as("an address at the end of%n%s", printed).isTrue();
    return URI.create(address.group());
  }

  /** Starts the local cloud, and gives it PostgreSQL's image, because tests have no Docker Hub. */
  void up(OperatorShell project) {
    assertThat(project.succeed("apiarist up"))
        .contains("left out here: the domain")
        .doesNotContain("./apiarist");
    variables.put("POSTGRES_IMAGE", PostgresImage.publish(new Docker(), registry()));
  }

  /** Returns the registry of the local cloud that runs. */
  ImageRegistry.Address registry() {
    return StackInstaller.images(EndpointsFile.read(checkout).orElseThrow()).registry();
  }

  /** Removes the local cloud, if one runs. */
  void down() {
    new OperatorShell(home, variables).succeed("apiarist down");
  }

  /** Sets a variable in the shells of all projects. */
  void export(String name, String value) {
    variables.put(name, value);
  }

  /** Returns the same shell after it has read the local cloud's file {@code env}. */
  OperatorShell withCloud(OperatorShell project) {
    Map<String, String> all = new HashMap<>(variables);
    all.putAll(EndpointsFile.read(checkout).orElseThrow().environment());
    return new OperatorShell(project.folder(), all);
  }

  @Override
  public void close() {
    down();
  }
}
