package dev.apiarist.docker;

import dev.apiarist.cluster.port.RegistryLogin;
import dev.apiarist.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;

/** Writes the value of Docker's header {@code X-Registry-Auth}. */
public final class RegistryHeader {
  private RegistryHeader() {}

  public static String of(RegistryLogin login) {
    String json = Json.write(Map.of("username", login.user(), "password", login.password()));
    return Base64.getUrlEncoder().encodeToString(json.getBytes(StandardCharsets.UTF_8));
  }
}
