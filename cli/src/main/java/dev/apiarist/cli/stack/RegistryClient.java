package dev.apiarist.cli.stack;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.apiarist.cli.stack.engine.Image;
import dev.apiarist.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the configuration of one image from its registry, because no engine shows it without a
 * pull. See opencontainers/distribution-spec, "Pulling manifests", and
 * https://distribution.github.io/distribution/spec/auth/token/.
 */
final class RegistryClient {
  private static final Duration LIMIT = Duration.ofSeconds(5);
  private static final long LARGEST_ANSWER = 4 << 20;
  private static final String DOCKER_HUB = "registry-1.docker.io";
  private static final String MANIFESTS =
      String.join(
          ",",
          "application/vnd.oci.image.index.v1+json",
          "application/vnd.oci.image.manifest.v1+json",
          "application/vnd.docker.distribution.manifest.list.v2+json",
          "application/vnd.docker.distribution.manifest.v2+json");

  private final HttpClient http;
  private final String repository;
  private final String credentials;
  private String authorization = "";

  /**
   * @param repository the URL of the repository's API
   * @param credentials the header for basic authentication; may be empty
   */
  RegistryClient(HttpClient http, String repository, String credentials) {
    this.http = http;
    this.repository = repository;
    this.credentials = credentials;
  }

  /**
   * Returns the paths of an image's volumes; empty if they cannot be read within a few seconds.
   *
   * @param image has a digest
   * @param login the header {@code X-Registry-Auth}; may be empty
   */
  static CompletableFuture<Optional<Set<String>>> volumesOf(Image image, String login) {
    return CompletableFuture.supplyAsync(() -> read(image, login), Thread::startVirtualThread)
        .completeOnTimeout(Optional.empty(), LIMIT.toMillis(), TimeUnit.MILLISECONDS);
  }

  private static Optional<Set<String>> read(Image image, String login) {
    String address = address(image);
    String digest = image.reference().replaceFirst(".*@", "");
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      try {
        return Optional.of(
            new RegistryClient(http, "https://" + address, basic(login)).volumes(digest));
      } catch (SSLException notEncrypted) {
        // The nodes may use it as an insecure registry. It does not get the login.
        return Optional.of(new RegistryClient(http, "http://" + address, "").volumes(digest));
      }
    } catch (IOException | IllegalArgumentException unreadable) {
      return Optional.empty();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  /** Returns the host and the path of a repository (distribution/reference: normalize.go). */
  static String address(Image image) {
    String name = image.repository().replaceFirst("^(index\\.)?docker\\.io/", "");
    String[] parts = name.split("/", 2);
    if (parts.length == 1) {
      return DOCKER_HUB + "/v2/library/" + name;
    }
    return parts[0].matches(".*[.:].*|localhost")
        ? parts[0] + "/v2/" + parts[1]
        : DOCKER_HUB + "/v2/" + name;
  }

  private static String basic(String login) {
    Object json = Json.parseOrNull(new String(Base64.getUrlDecoder().decode(login), UTF_8));
    String password = Json.textAt(json, "", "password");
    String pair = Json.textAt(json, "", "username") + ":" + password;
    return password.isEmpty()
        ? ""
        : "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(UTF_8));
  }

  Set<String> volumes(String digest) throws IOException, InterruptedException {
    Object manifest = get("/manifests/" + digest);
    List<String> platforms =
        Json.listAt(manifest, "manifests").stream()
            .filter(it -> Json.textAt(it, "", "platform", "os").equals("linux"))
            .map(it -> Json.textAt(it, "", "digest"))
            .toList();
    if (!platforms.isEmpty()) {
      manifest = get("/manifests/" + platforms.getFirst());
    }
    Object image = get("/blobs/" + Json.textAt(manifest, "", "config", "digest"));
    return Set.copyOf(Json.objectAt(image, "config", "Volumes").keySet());
  }

  private @Nullable Object get(String path) throws IOException, InterruptedException {
    URI address = URI.create(repository + path);
    HttpResponse<String> answer = send(address, authorization);
    if (answer.statusCode() == 401) {
      authorization = authorize(answer.headers().firstValue("WWW-Authenticate").orElse(""));
      answer = send(address, authorization);
    }
    // Blobs come from a store such as S3, which must not get the registry's token.
    for (int hops = 0; hops < 3 && answer.statusCode() / 100 == 3; hops++) {
      answer = send(answer.uri().resolve(answer.headers().firstValue("Location").orElse("")), "");
    }
    return json(answer);
  }

  private String authorize(String challenge) throws IOException, InterruptedException {
    if (!challenge.toLowerCase(Locale.ROOT).startsWith("bearer ")) {
      return credentials;
    }
    URI realm =
        URI.create(
            "%s?service=%s&scope=%s"
                .formatted(
                    parameter(challenge, "realm"),
                    URLEncoder.encode(parameter(challenge, "service"), UTF_8),
                    URLEncoder.encode(parameter(challenge, "scope"), UTF_8)));
    Object token = json(send(realm, "https".equals(realm.getScheme()) ? credentials : ""));
    return "Bearer " + Json.textAt(token, Json.textAt(token, "", "access_token"), "token");
  }

  private static String parameter(String challenge, String name) {
    Matcher value = Pattern.compile("\\b" + name + "=\"([^\"]*)\"").matcher(challenge);
    return value.find() ? value.group(1) : "";
  }

  private HttpResponse<String> send(URI address, String header)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(address).timeout(LIMIT).header("Accept", MANIFESTS + ",*/*");
    if (!header.isEmpty()) {
      request.header("Authorization", header);
    }
    return http.send(
        request.build(), BodyHandlers.limiting(BodyHandlers.ofString(), LARGEST_ANSWER));
  }

  private static Object json(HttpResponse<String> answer) throws IOException {
    Object json = answer.statusCode() == 200 ? Json.parseOrNull(answer.body()) : null;
    if (json == null) {
      throw new IOException("the registry answers with status " + answer.statusCode());
    }
    return json;
  }
}
