package dev.apiarist.cluster.port;

import dev.apiarist.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;

/**
 * A login to the container registry of the AWS account. It is valid for 12 hours.
 *
 * @param registry the registry's host, such as {@code 123456789012.dkr.ecr.eu-west-1.amazonaws.com}
 */
public record RegistryLogin(String registry, String user, String password) {
  /** Returns the value of Docker's header {@code X-Registry-Auth}. */
  public String header() {
    String json = Json.write(Map.of("username", user, "password", password));
    return Base64.getUrlEncoder().encodeToString(json.getBytes(StandardCharsets.UTF_8));
  }

  /** Hides the password. */
  @Override
  public String toString() {
    return "RegistryLogin[" + registry + ", password hidden]";
  }
}
