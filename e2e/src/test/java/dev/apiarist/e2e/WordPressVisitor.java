package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.json.Json;
import dev.apiarist.program.ShellWord;
import dev.apiarist.program.Wait;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Uses a WordPress in the local cloud as a browser does. */
final class WordPressVisitor {
  /** Answers only a visitor who is logged in. */
  static final String NONCE = "/wp-admin/admin-ajax.php?action=rest-nonce";

  private final OperatorShell shell;
  private final String host;
  private final int port;

  /** curl would not send them itself, because the local port for HTTPS takes plain HTTP. */
  private String cookies = "";

  WordPressVisitor(OperatorShell shell, String host, int port) {
    this.shell = shell;
    this.host = host;
    this.port = port;
  }

  /** Returns the installer's answer. */
  String install(String title, String password) {
    String form =
        "weblog_title=%s&user_name=owner&admin_email=owner@example.com&admin_password=%s&admin_password2=%2$s"
            .formatted(title, password);
    return request("/wp-admin/install.php?step=2", "--data " + ShellWord.quote(form));
  }

  void logIn(String password) {
    String answer =
        request("/wp-login.php", "--fail --include --data 'log=owner&pwd=%s'".formatted(password));
    cookies = String.join("; ", headers(answer, "set-cookie"));
    assertThat(cookies).contains("wordpress_logged_in_");
  }

  /** Adds a text to the media library, and returns its path. */
  String upload(String text) {
    String options =
        "--fail -H 'X-WP-Nonce: %s' -H 'Content-Type: text/plain' -H 'Content-Disposition: attachment; filename=note.txt' --data-binary %s"
            .formatted(get(NONCE), ShellWord.quote(text));
    Object media = Json.parse(request("/index.php?rest_route=/wp/v2/media", options));
    return URI.create(Json.textAt(media, "", "source_url")).getPath();
  }

  String get(String path) {
    return request(path, "--fail");
  }

  String statusOf(String path) {
    return request(path, "--output /dev/null --write-out '%{http_code}'");
  }

  /** Requests a page until so many tasks have answered, and returns them. Each answer must work. */
  Set<String> askTasks(int count, String path, String expected) {
    Set<String> tasks = new HashSet<>();
    Wait.ENGINES.until(
        () -> {
          String answer = request(path, "--fail --include");
          assertThat(answer).startsWith("HTTP/1.1 200").contains(expected);
          tasks.addAll(headers(answer, "x-task"));
          return tasks.size() >= count;
        });
    return tasks;
  }

  /** Returns the values of a header, each up to its first semicolon. */
  private static List<String> headers(String answer, String name) {
    return Pattern.compile("(?im)^" + name + ": ([^;\\r\\n]*)")
        .matcher(answer)
        .results()
        .map(it -> it.group(1))
        .toList();
  }

  private String request(String path, String options) {
    return shell.succeed(
        "curl -sS -H 'Host: %s' -H %s %s %s"
            .formatted(
                host,
                ShellWord.quote("Cookie: " + cookies),
                options,
                ShellWord.quote("http://127.0.0.1:" + port + path)));
  }
}
