package dev.apiarist.cli.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.apiarist.cli.release.settings.ProjectFiles;
import dev.apiarist.program.Command;
import dev.apiarist.program.Wait;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the health check with each of its clients, against a server with production's filters. */
@Tag("slow")
class HealthScriptTest {
  @TempDir Path folder;
  private HttpServer application;

  @BeforeEach
  void start() throws IOException {
    application = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    application.createContext(
        "/",
        exchange -> {
          var headers = exchange.getRequestHeaders();
          boolean passes =
              "shop.example.com".equals(headers.getFirst("Host"))
                  && "https".equals(headers.getFirst("X-Forwarded-Proto"));
          String page = exchange.getRequestURI().getPath().substring(1);
          int status = page.matches("\\d+") ? Integer.parseInt(page) : 404;
          if (status == 302) {
            exchange.getResponseHeaders().add("Location", "/200");
          }
          exchange.sendResponseHeaders(passes ? status : 400, -1);
          exchange.close();
        });
    application.start();
  }

  @AfterEach
  void stop() {
    application.stop(0);
  }

  /** The log of the container's first process is a file here. */
  private Command.Result check(String client, String page, String host, String... address)
      throws IOException {
    for (String program : List.of(client, "cat", "timeout")) {
      if (Files.notExists(folder.resolve(program))) {
        String path = run(Map.of(), List.of("sh", "-c", "command -v " + program)).output();
        Files.createSymbolicLink(folder.resolve(program), Path.of(path));
      }
    }
    String text = InlineScript.HEALTH.text().replace("/proc/1/fd/2", folder + "/log");
    List<String> command = new ArrayList<>(List.of("sh", "-c", text, "health"));
    command.addAll(List.of("" + application.getAddress().getPort(), page, host, "https"));
    command.addAll(List.of(address));
    return run(Map.of("PATH", folder.toString()), command);
  }

  private ProjectFiles projectWith(String setting) throws IOException {
    String text =
        "x-apiarist: {%s, destinations: {local: {stack: shop}}}\nservices: {}".formatted(setting);
    return ProjectFiles.read(
        List.of(Files.writeString(folder.resolve("stack.yml"), text).toString()));
  }

  private static Command.Result run(Map<String, String> variables, List<String> command) {
    return Command.run(Wait.QUICK.limit(), variables, command);
  }

  @ParameterizedTest
  @ValueSource(strings = {"bash", "curl", "wget"})
  void tellsTheCheckOfAReleaseWhatAnotherAddressHasAnswered(String client) throws IOException {
    String host = "shop.example.com";
    assertThat(check(client, "/200", host, "localhost").status()).isZero();
    assertThat(check(client, "/302", host, "localhost"))
        .returns(3, Command.Result::status)
        .returns("location=/200", it -> it.output().strip());
    assertThat(check(client, "/300", host, "localhost").output()).isEqualTo("location=");
    assertThat(check(client, "/404", host, "localhost").status()).isEqualTo(14);
    assertThat(check(client, "/503", host, "localhost").status()).isEqualTo(203);
    assertThat(check(client, "/556", host, "localhost").status()).isEqualTo(200);
    assertThat(check(client, "/200", host, "127.0.0.2").status()).isEqualTo(6);
  }

  /** That of BusyBox leaves a process behind, and most servers reap none. */
  @Test
  void usesNoTimeoutThatLacksAVersion() throws IOException {
    Path timeout = folder.resolve("timeout");
    Files.writeString(timeout, "#!/bin/sh\nexit 1\n");
    assertThat(timeout.toFile().setExecutable(true)).isTrue();

    assertThat(check("bash", "/200", "shop.example.com").status()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"bash", "curl", "wget"})
  void judgesTheApplicationsOwnAnswer(String client) throws IOException {
    assertThat(check(client, "/200?a=1&b=%20", "shop.example.com").status()).isZero();
    assertThat(check(client, "/401", "shop.example.com").status()).isZero();
    String anyAnswer = projectWith("health: any").settings().health().orElseThrow();
    assertThat(check(client, anyAnswer, "shop.example.com").status()).isZero();
    assertThat(folder.resolve("log")).doesNotExist();

    assertThat(check(client, "/500", "shop.example.com").status()).isOne();
    assertThat(check(client, "/404", "shop.example.com").status()).isOne();
    assertThat(check(client, "/200", "localhost").status()).isOne();
    application.stop(0);
    assertThat(check(client, "/200", "shop.example.com").status()).isOne();

    assertThat(folder.resolve("log"))
        .content()
        .containsSubsequence(
            "/500 for https://shop.example.com got 500\n",
            "got 404. Set x-apiarist.health",
            "allow this host?",
            "listen on 0.0.0.0:");
  }
}
