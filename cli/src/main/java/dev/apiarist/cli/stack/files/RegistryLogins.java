package dev.apiarist.cli.stack.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.apiarist.cli.stack.engine.Image;
import dev.apiarist.json.Json;
import dev.apiarist.program.Command;
import dev.apiarist.program.ProgramException;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * Finds the caller's logins as Docker does, also those of credential helpers. Docker sends a new
 * service to a private socket, which has no engine behind it.
 *
 * @param variables for Docker, besides those of the caller
 */
public record RegistryLogins(Map<String, String> variables) {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  /** Returns the header {@code X-Registry-Auth} for an image; empty if there is no login. */
  public String of(Image image) {
    try {
      String header = record(image);
      return hasCredentials(header) ? header : "";
    } catch (IOException | ProgramException failed) {
      System.err.printf(
          "apiarist: cannot read your login for %s: %s%n", image.repository(), failed.getMessage());
      return "";
    }
  }

  private String record(Image image) throws IOException {
    AtomicReference<String> header = new AtomicReference<>("");
    PrivateSocket.Handler recorder =
        (method, path, login, body) -> {
          if (path.endsWith("/services/create")) {
            header.set(login);
          }
          return PrivateSocket.NO_ENGINE.answer(method, path, login, body);
        };
    try (PrivateSocket socket = new PrivateSocket(recorder)) {
      ProcessBuilder docker =
          CallerEnvironment.program(
              List.of(
                  "docker",
                  "service",
                  "create",
                  "--with-registry-auth",
                  "--no-resolve-image",
                  "--detach",
                  "--",
                  image.reference()));
      docker.environment().putAll(variables);
      Command.run(LIMIT, List.of(socket.connect(docker))).required("docker");
    }
    return String.valueOf(header.get());
  }

  /** Without a login, Docker sends an empty object, or only the registry's address. */
  private static boolean hasCredentials(String header) {
    var login = Json.parseOrNull(new String(Base64.getUrlDecoder().decode(header), UTF_8));
    return Stream.of("password", "auth", "identitytoken", "registrytoken")
        .anyMatch(it -> !Json.textAt(login, "", it).isEmpty());
  }
}
