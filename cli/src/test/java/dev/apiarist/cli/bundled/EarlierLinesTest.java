package dev.apiarist.cli.bundled;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.json.Json;
import dev.apiarist.program.Command;
import dev.apiarist.program.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code stacks/logging/earlier-lines.sh} on files like those of an engine. */
class EarlierLinesTest {
  private static final String SERVICE = "com.docker.swarm.service.name";
  private static final String NEVER = "0001-01-01T00:00:00Z";

  private final Instant now = Instant.now();

  @TempDir private Path containers;

  private void container(String id, String service, String finished) throws IOException {
    Object settings =
        Json.object(
            "State", Map.of("FinishedAt", finished),
            "Config", Json.object("Image", "shop:1", "Labels", Map.of(SERVICE, service)),
            "Name", "/" + service + ".1");
    Files.createDirectories(containers.resolve(id));
    Files.writeString(containers.resolve(id).resolve("config.v2.json"), Json.write(settings));
  }

  private void log(String id, String suffix, int secondsAgo, String text) throws IOException {
    String line =
        "{\"log\":%s,\"stream\":\"stderr\",\"time\":\"%s\"}\n"
            .formatted(Json.write(text), now.minusSeconds(secondsAgo));
    Files.writeString(
        containers.resolve(id).resolve(id + "-json.log" + suffix), line, CREATE, APPEND);
  }

  private List<Map<String, @Nullable Object>> lines() {
    List<String> command =
        List.of("sh", "../stacks/logging/earlier-lines.sh", containers.toString());
    return Command.run(Wait.QUICK.limit(), Map.of("VECTOR_SERVICE", "logging_vector"), command)
        .required("the script")
        .lines()
        .map(Json::parseObject)
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"plain", "", "C:\\", "a\\n", "größer \"time\":\"x\"}", "\",\"stream\":"})
  void printsALineWithTheFieldsOfDockerLogs(String text) throws IOException {
    container("a1", "shop_web", NEVER);
    log("a1", "", 30, text + "\n");

    assertThat(lines())
        .containsExactly(
            Json.object(
                "container_id", "a1",
                "container_name", "shop_web.1",
                "image", "shop:1",
                "label", Map.of(SERVICE, "shop_web"),
                "message", text,
                "stream", "stderr",
                "timestamp", now.minusSeconds(30).toString()));
  }

  @Test
  void printsTheLastQuarterOfAnHourAlsoOfEndedContainers() throws IOException {
    container("a1", "shop_web", now.minusSeconds(5).toString());
    log("a1", ".1", 1000, "too old\n");
    log("a1", ".1", 800, "rotated\n");
    log("a1", "", 10, "unfinished \\n");
    log("a1", "", -600, "after Vector's start\n");
    container("b2", "shop_cloudwatch", NEVER);

    assertThat(lines()).map(it -> it.get("message")).containsExactly("rotated", "unfinished \\n");
  }

  @Test
  void continuesWhereAnEarlierVectorHasEnded() throws IOException {
    container("a1", "shop_web", NEVER);
    log("a1", "", 100, "sent\n");
    log("a1", "", 20, "missed\n");
    container("b2", "logging_vector", now.minusSeconds(60).toString());
    container("c3", "logging_vector", NEVER);
    log("c3", "", 1, "its own\n");

    assertThat(lines()).map(it -> it.get("message")).containsExactly("missed");
  }
}
