package dev.apiarist.local.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.program.Wait;
import java.nio.file.Path;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A shell script speaks QMP in place of QEMU. */
class QemuTest {
  private static final String START =
      """
      answer() { read -r request; echo '{"id": "any", "return": '"$1}"; }
      answer '[{"thread-id": 1}]'
      """;

  private final CompletableFuture<String> failure = new CompletableFuture<>();
  @TempDir private Path folder;

  private Qemu start(String script) {
    return new Qemu(
        new ProcessBuilder("sh", "-c", script), folder.resolve("qemu.log"), failure::complete);
  }

  private void assertFailure(String... parts) {
    assertThat(failure).succeedsWithin(Wait.QUICK.limit()).asString().contains(parts);
  }

  @Test
  void usesKvmOnlyOnRequest() {
    Properties properties = new Properties();
    assertThat(Qemu.accelerator(properties)).isEqualTo("tcg");

    properties.setProperty("machines.kvm", "true");
    assertThat(Qemu.accelerator(properties)).isEqualTo("kvm");
  }

  @Test
  void reportsAndKillsAPausedGuest() {
    Qemu qemu =
        start(START + "echo KVM internal error >&2; echo '{\"event\": \"STOP\"}'; read -r _");

    assertFailure("has paused", "KVM internal error");
    assertThatThrownBy(() -> qemu.monitor("info pci")).hasMessageContaining("has ended");
  }

  @Test
  void reportsAFailedStart() {
    assertThatThrownBy(() -> start("echo no KVM >&2; exit 1")).hasMessageContaining("no KVM");

    assertFailure("status 1", "no KVM");
  }

  @Test
  void reportsAShutdownThatNobodyAskedFor() {
    start(START);

    assertFailure("status 0");
  }

  @Test
  void reportsACrashDuringAShutdown() {
    start(START + "answer '\"\"'; exit 3").pressPowerButton();

    assertFailure("status 3");
  }

  @Test
  void aRequestedShutdownIsNoFailure() {
    Qemu qemu = start(START + "echo '{\"event\": \"POWERDOWN\"}'; answer '\"\"'");

    qemu.pressPowerButton();

    Wait.QUICK.until(() -> !qemu.isRunning());
    assertThat(failure).isNotDone();
  }

  @Test
  void aKillIsNoFailure() {
    Qemu qemu = start(START + "read -r _");

    qemu.kill();

    assertThat(qemu.isRunning()).isFalse();
    assertThat(failure).isNotDone();
  }
}
