package dev.apiarist.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.request.EventRequestReader;
import dev.apiarist.request.ScaleRequest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * How requests are read that people type. The file has lines of the form {@code path?query body =>
 * result}.
 */
class HttpRequestReaderExamplesTest {
  static Stream<String> requests() throws IOException {
    try (InputStream in = HttpRequestReaderExamplesTest.class.getResourceAsStream("requests.txt")) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8).lines();
    }
  }

  @ParameterizedTest
  @MethodSource("requests")
  void areReadOrRefusedWithTheReason(String line) {
    int arrow = line.lastIndexOf(" => ");
    String[] request = line.substring(0, arrow).split("\\|", 3);
    QueryString query = QueryString.parse(request[1]);

    ScaleRequest read =
        switch (request[0]) {
          case "service" -> HttpRequestReader.service(query, request[2]);
          case "nodes" -> HttpRequestReader.nodes(query, request[2]);
          default ->
              EventRequestReader.of(
                      Map.of(
                          "AlarmName", "a",
                          "AlarmArn", "arn:x",
                          "NewStateValue", "ALARM",
                          "StateChangeTime", "2026-12-24T04:00:00.000+0000",
                          "AlarmDescription", request[2]))
                  .getFirst();
        };

    assertThat(describe(read)).isEqualTo(line.substring(arrow + 4));
  }

  private static String describe(ScaleRequest request) {
    return switch (request) {
      case ScaleRequest.Invalid invalid -> invalid.reason();
      case ScaleRequest.NoChange none -> none.reason();
      default -> {
        Map<String, String> inputs = new TreeMap<>(request.inputs());
        inputs.keySet().removeAll(Set.of("requestedBy", "event", "sender", "at"));
        yield inputs.toString();
      }
    };
  }
}
