package dev.apiarist.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.access.FakeAws;
import dev.apiarist.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class MetadataServiceTest {
  private static final Path SWARM =
      Path.of("src/test/resources/dev/apiarist/cli/workers-with-roles.json");

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"AWS_ACCESS_KEY_ID", "AWS_REGION"})
  void isAskedOnlyByCommandsThatNeedAws(String missing) throws IOException {
    try (FakeAws metadata = new FakeAws();
        CommandShell shell = new CommandShell(folder)) {
      connectToASwarmWithAnUnneededNode();
      shell.export(
          Map.of(
              missing,
              "",
              "AWS_EC2_METADATA_SERVICE_ENDPOINT",
              metadata.shell().get("AWS_ENDPOINT_URL")));
      shell.unset("AWS_EC2_METADATA_DISABLED");

      for (String line : List.of("status", "status portal", "status apps1", "snapshot")) {
        assertThat(shell.run(line).status()).as(line).isZero();
      }
      shell.run("doctor");
      assertThat(metadata.calls()).isEmpty();

      assertThat(shell.run("status shop").status()).isOne();
      int calls = metadata.calls().size();
      assertThat(calls).isPositive();

      // It comes last, because it turns the service off for its process.
      assertThat(shell.run("plan").status()).isZero();
      assertThat(metadata.calls()).hasSize(calls);
    }
  }

  @Test
  void plansWithoutPricesWhenTheProxyIsWrong() throws IOException {
    try (CommandShell shell = new CommandShell(folder)) {
      connectToASwarmWithAnUnneededNode();
      String url = shell.otherWebhook().replace("http://127.0.0.1", "https://aws.localhost");
      shell.export(Map.of("AWS_ENDPOINT_URL", url, "HTTPS_PROXY", "socks5://localhost:1"));

      assertThat(shell.run("plan").status()).isZero();
    }
  }

  private void connectToASwarmWithAnUnneededNode() throws IOException {
    Map<String, @Nullable Object> answers =
        Json.parseObject(
            Files.readString(SWARM)
                .replace("\"node.labels.tools == true\"", "")
                .replace("\"NanoCPUs\":3000000000", "\"NanoCPUs\":500000000"));
    answers.putAll(
        Json.parseObject(
            """
            {"_ping": "OK", "swarm": {"ID": "swarm"}, "networks": [], "volumes": {"Volumes": []}}
            """));
    for (var answer : answers.entrySet()) {
      Files.writeString(
          folder.resolve(answer.getKey()),
          "HTTP/1.0 200 OK\r\nApi-Version: 1.45\r\n\r\n" + Json.write(answer.getValue()));
    }
    Files.writeString(
        folder.resolve("docker"),
        """
        #!/bin/sh
        [ "$1" != context ] || exec echo '{}'
        read -r method path rest
        cat "$HOME/$(basename "${path%%[?]*}")"
        """);
  }
}
