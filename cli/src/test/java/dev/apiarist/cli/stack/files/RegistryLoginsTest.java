package dev.apiarist.cli.stack.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.stack.engine.Image;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow") // It needs the docker command.
class RegistryLoginsTest {
  @Test
  void findsStoredLoginsAndThoseOfHelpers(@TempDir Path folder) throws IOException {
    Files.writeString(
        folder.resolve("config.json"),
        """
        {"auths": {"stored.test": {"auth": "bWU6aHVudGVyMg=="}}, "credHelpers": {"helped.test": "shop"}}
        """);
    Path helper =
        Files.writeString(
            folder.resolve("docker-credential-shop"),
            """
        #!/bin/sh
        echo '{"Username": "me", "Secret": "fresh"}'
        """);
    assertThat(helper.toFile().setExecutable(true)).isTrue();
    RegistryLogins logins =
        new RegistryLogins(Map.of("DOCKER_CONFIG", folder.toString(), "PATH", folder.toString()));

    assertThat(decoded(logins.of(new Image("stored.test/web:1@sha256:" + "a".repeat(64)))))
        .contains("hunter2");
    assertThat(decoded(logins.of(new Image("helped.test/web")))).contains("fresh");
    assertThat(logins.of(new Image("public.test/web"))).isEmpty();
  }

  private static String decoded(String header) {
    return new String(Base64.getUrlDecoder().decode(header), UTF_8);
  }
}
