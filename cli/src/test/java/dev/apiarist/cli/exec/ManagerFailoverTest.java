package dev.apiarist.cli.exec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which manager a plain {@code docker} reaches through {@code connect.sh}, ssh and sshd. */
@Tag("slow")
class ManagerFailoverTest {
  private static final String VERSION = "docker --context shop version -f '{{.Server.Version}}'";
  private static final String DEAD_AGENT = "echo TargetNotConnected >i-0a/start-session";
  private static final String DEAD_ENGINE = "echo 'exit 1' >i-0a/docker";
  private static final String HUNG_ENGINE = "echo 'exec sleep 20' >i-0a/docker";
  private static final String HUNG_AGENT =
      "printf '%s\\n' 'case $PWD in */i-0a) exec cat 3>&1 >/dev/null ;; esac'"
          + " \"exec $(command -v sshd) \\\"\\$@\\\"\" >sshd; chmod +x sshd; mv sshd bin";

  @TempDir private Path home;
  @AutoClose private EchoEngine first;
  @AutoClose private EchoEngine second;
  private Laptop laptop;

  @BeforeEach
  void connectToTwoManagers() throws IOException {
    laptop = new Laptop(home);
    first = addManager("i-0a");
    second = addManager("i-0b");
    laptop.connect("i-0a\ti-0b");
  }

  @AfterEach
  void disconnect() {
    laptop.close();
  }

  @Test
  void commandsShareOneSession() throws IOException {
    Files.delete(home.resolve("i-0a/sessions"));

    assertThat(answeringManager()).isEqualTo("i-0a");
    assertThat(answeringManager()).isEqualTo("i-0a");

    assertThat(home.resolve("i-0a/sessions")).hasContent("session");
    assertThat(home.resolve("i-0b/sessions")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {DEAD_AGENT, HUNG_AGENT, DEAD_ENGINE, HUNG_ENGINE})
  void aNewConnectionSkipsAFailedManager(String fault) {
    laptop.output(fault);

    assertThat(answeringManager()).isEqualTo("i-0b");
  }

  @ParameterizedTest
  @ValueSource(strings = {DEAD_AGENT, DEAD_ENGINE})
  void anUnsharedConnectionSkipsAFailedManager(String fault) throws IOException {
    Path settings = home.resolve("ssh-config");
    Files.writeString(settings, "ControlPath none\n" + Files.readString(settings));
    laptop.output(fault);

    assertThat(answeringManager()).isEqualTo("i-0b");
  }

  @Test
  void theSharedConnectionMovesWhenItsEngineDies() {
    assertThat(answeringManager()).isEqualTo("i-0a");
    laptop.output(DEAD_ENGINE);

    assertThat(answeringManager()).isEqualTo("i-0b");
    assertThat(answeringManager()).isEqualTo("i-0b");
    assertThat(home.resolve("i-0b/sessions")).hasContent("session");
  }

  @Test
  void theSharedConnectionOpensAgainAfterItHasEnded() {
    assertThat(answeringManager()).isEqualTo("i-0a");
    laptop.close();

    assertThat(answeringManager()).isEqualTo("i-0a");
  }

  @Test
  void dockerShowsItsOwnErrorIfEveryEngineIsDead() throws IOException {
    first.close();
    second.close();

    assertThat(laptop.run(VERSION).error()).contains("Cannot connect to the Docker daemon");
  }

  private EchoEngine addManager(String instance) throws IOException {
    EchoEngine engine = new EchoEngine(instance);
    engine.on("/version", "{'Version':'" + instance + "'}");
    laptop.addInstance(instance, "docker --host=" + engine.host());
    return engine;
  }

  private String answeringManager() {
    return laptop.output(VERSION).strip();
  }
}
