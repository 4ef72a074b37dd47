package dev.apiarist.cli.secrets;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class SecretInputTest {
  private static String read(String text) throws IOException {
    return SecretInput.read(new ByteArrayInputStream(text.getBytes(UTF_8)));
  }

  @Test
  void dropsOnlyTheEndOfASingleLine() throws IOException {
    assertThat(read(" a$1 é \n")).isEqualTo(" a$1 é ");
    assertThat(read("a\r\n")).isEqualTo("a");
    assertThat(read("BEGIN\nEND\n")).isEqualTo("BEGIN\nEND\n");
  }

  @Test
  void takesAsManyBytesAsAStandardParameter() throws IOException {
    assertThat(read("a".repeat(4096) + "\r\n")).hasSize(4096);
    assertThatThrownBy(() -> read("é".repeat(2048) + "a"))
        .hasMessageContainingAll("4 KB", "secretsmanager:");
  }

  @Test
  void refusesWhatItCouldNotStoreUnchanged() {
    assertThatThrownBy(() -> read("\n")).hasMessageContaining("empty");
    assertThatThrownBy(() -> read("a".repeat(9000))).hasMessageContaining("too large");
    assertThatThrownBy(() -> SecretInput.read(new ByteArrayInputStream(new byte[] {-1})))
        .hasMessageContaining("UTF-8");
  }
}
