package dev.apiarist.cli.stack.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.apiarist.SavedFormats;
import dev.apiarist.cli.CliProcess;
import dev.apiarist.json.Json;
import dev.apiarist.program.Command;
import dev.apiarist.program.Wait;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Reads what {@code stack deploy} of version 0.4 left in a swarm. Release N has the image shop:N.
 */
@Tag("slow")
class SavedReleasesTest {
  @TempDir private Path folder;

  private static Map<String, @Nullable Object> saved(String name) throws IOException {
    return Json.parseObject(Files.readString(Path.of("..", "compat", "0.4", name)));
  }

  static Stream<@Nullable Object> versions() {
    return Stream.of(SavedFormats.V4, SavedFormats.V5)
        .flatMap(it -> Json.listAt(it.json("versions.json"), "versions").stream());
  }

  /** Another name would restart every service that has a config or secret. */
  @ParameterizedTest
  @MethodSource("versions")
  void theSameContentKeepsItsNameAndLabels(Object saved) throws IOException {
    String kind = Json.textAt(saved, "", "kind");
    String key = Json.textAt(saved, "", "key");
    Path file = Files.writeString(folder.resolve(key), Json.textAt(saved, "", "content"));
    Object entry =
        Json.object("file", file.toString(), "template_driver", Json.at(saved, "templateDriver"));
    Object service = Map.of(kind, List.of(Map.of("source", key)));
    String stack = Json.textAt(saved, "", "stack");
    StubEngine engine = new StubEngine();
    engine.on("/swarm", "{'ID':'%s'}".formatted(Json.at(saved, "swarm")));

    Versions versions =
        new Versions(
            engine.swarm(stack),
            new StackModel(
                Json.object(kind, Map.of(key, entry), "services", Map.of("web", service))),
            new AwsSecrets(Map.of(), ""));

    assertThat(versions.missing().getFirst().spec(stack))
        .containsAllEntriesOf(Json.objectAt(saved, "Spec"));
  }

  @Test
  void aRollbackLeadsToThePreviousRelease() throws IOException {
    Object swarm = saved("releases.json");
    Json.listAt(swarm, "configs")
        .removeIf(it -> "0".equals(Json.at(it, "Spec", "Labels", "apiarist.release")));

    assertThat(planRollback(swarm))
        .contains(
            "release 1",
            "shop_web will be restored",
            "shop:2 → shop:1",
            "shop_report will be restored",
            "shop_db is unchanged");
  }

  /** The services already run as in the marker's target, as after Swarm's own rollback. */
  @Test
  void anUnfinishedDeploymentIsRolledBackOnlyToItsTarget() throws IOException {
    assertThat(planRollback(saved("releases.json")))
        .contains(
            "dry run",
            "release 2",
            "shop_web is unchanged",
            "shop_db is unchanged",
            "shop_report is unchanged");
  }

  @Test
  void theReleasesAreListed() throws IOException {
    Command.Result list = run(saved("releases.json"), "releases");

    assertThat(list.required("stack"))
        .containsPattern("1 +2026-12-31T13:36:43Z +unknown .*shop:1")
        .containsPattern("2 +2026-12-31T13:37:00Z +unknown .*shop:2");
    assertThat(list.error()).contains("A rollback leads to release 2.");
  }

  /** Scripts parse the rows. */
  @Test
  void onlyTheTableIsOnStandardOutput() throws IOException {
    Command.Result list = run(Json.objectAt(SavedFormats.V6.json("releases.json")), "releases");

    assertThat(list.required("stack").lines())
        .map(it -> it.split(" ", 2)[0])
        .containsExactly("RELEASE", "4", "3", "2", "1");
    assertThat(list.error())
        .contains("Release 4 has failed: shop_web: a task", "A rollback leads to release 3.");
  }

  private String planRollback(Object swarm) throws IOException {
    return run(swarm, "rollback", "--dry-run").required("stack");
  }

  /** Runs a command against an engine that has the saved answers. */
  private Command.Result run(Object swarm, String... arguments) throws IOException {
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    HttpServer engine = HttpServer.create(address, 0, "/", it -> answer(it, swarm));
    engine.start();
    try {
      String host = "tcp://127.0.0.1:" + engine.getAddress().getPort();
      return Command.run(
          Wait.QUICK.limit(),
          Map.of("DOCKER_HOST", host, "DOCKER_CONFIG", folder.toString()),
          Stream.of(CliProcess.command("stack"), List.of(arguments), List.of("shop"))
              .flatMap(List::stream)
              .toList());
    } finally {
      engine.stop(0);
    }
  }

  private static void answer(HttpExchange exchange, Object swarm) throws IOException {
    String name = exchange.getRequestURI().getPath().replaceFirst(".*/", "");
    try (exchange) {
      if (name.equals("_ping")) {
        exchange.sendResponseHeaders(200, -1);
      } else {
        Object saved = Json.objectAt(swarm).getOrDefault(name, List.of());
        exchange.sendResponseHeaders(200, 0);
        exchange.getResponseBody().write(Json.write(saved).getBytes(UTF_8));
      }
    }
  }
}
