package dev.apiarist.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.program.Command;
import dev.apiarist.program.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the example's start.sh, with a temporary folder for its secrets. */
@ParameterizedClass
@ValueSource(strings = {"sh", "bash"})
class StartScriptTest {
  private final String shell;
  @TempDir private Path secrets;

  StartScriptTest(String shell) {
    this.shell = shell;
  }

  @Test
  void exportsTheDatabaseAndTheSecretsInUpperCase() throws IOException {
    for (String name : List.of("db_app", "Mixed", "TLS.KEY", "2FA")) {
      Files.writeString(secrets.resolve(name), "p");
    }
    Files.writeString(secrets.resolve("API_KEY_2"), "a 'b' $c *\n");

    assertThat(start().required("start.sh").lines())
        .contains(
            "DATABASE_URL=postgresql://shop_2:p@db:5432/shop?sslmode=disable",
            "API_KEY_2=a 'b' $c *")
        .noneMatch(it -> it.endsWith("=p"));
  }

  @Test
  void stopsAtAnUnreadableSecret() throws IOException {
    Files.writeString(secrets.resolve("db_app"), "p");
    Files.createSymbolicLink(secrets.resolve("API_KEY"), secrets.resolve("missing"));

    assertThat(start().succeeded()).isFalse();
  }

  @Test
  void stopsWithoutThePassword() {
    assertThat(start().succeeded()).isFalse();
  }

  private Command.Result start() {
    String script =
        Checkout.read(Path.of("../examples/shop/deploy/start.sh"))
            .replace("/run/secrets", secrets.toString());
    return Command.run(
        Wait.QUICK.limit(),
        Map.of("DATABASE_LOGIN", "shop_2"),
        List.of(shell, "-c", script, "start.sh", "env"));
  }
}
