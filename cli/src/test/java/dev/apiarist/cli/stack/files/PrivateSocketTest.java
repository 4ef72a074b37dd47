package dev.apiarist.cli.stack.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.transport.DockerHttpClient.Request;
import com.github.dockerjava.transport.DockerHttpClient.Response;
import dev.apiarist.cli.access.DockerCommandTransport;
import dev.apiarist.cli.stack.engine.Engine.Answer;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow") // It needs the docker command.
class PrivateSocketTest {
  @Test
  void carriesARequestAndItsAnswerUnchanged() throws IOException {
    String path = "/v1.44/services/a%2Fb/update?filters=%7B%22a+b%22%7D&version=7";
    String login = "L".repeat(20_000);
    String body = "ä\r\n\r\n€".repeat(50_000);
    PrivateSocket.Handler echo =
        (method, target, header, content) ->
            new Answer(
                201,
                String.join(" ", method, target, header, new String(content, UTF_8)),
                Map.of("content-length", List.of("1"), "api-version", List.of("1.44")));
    Request request =
        Request.builder()
            .method("POST")
            .path(path)
            .putHeader("X-Registry-Auth", login)
            .bodyBytes(body.getBytes(UTF_8))
            .build();

    try (PrivateSocket socket = new PrivateSocket(echo);
        var transport =
            DockerCommandTransport.writing(
                socket.connect(new ProcessBuilder("docker", "system", "dial-stdio")).command());
        Response response = transport.execute(request)) {
      assertThat(response.getStatusCode()).isEqualTo(201);
      assertThat(response.getHeader("Api-Version")).isEqualTo("1.44");
      assertThat(new String(response.getBody().readAllBytes(), UTF_8))
          .isEqualTo(String.join(" ", "POST", path, login, body));
    }
  }
}
