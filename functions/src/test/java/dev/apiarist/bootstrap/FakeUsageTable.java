package dev.apiarist.bootstrap;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** Answers the requests of one machine's {@code apiarist-usage} like STS and DynamoDB. */
final class FakeUsageTable implements HttpHandler {
  /** The accepted bodies of {@code PutItem}. */
  final List<Object> requests = new CopyOnWriteArrayList<>();

  /** How many of the next writes are denied. */
  final AtomicInteger denials = new AtomicInteger();

  private final InstanceId instance;

  FakeUsageTable(InstanceId instance) {
    this.instance = instance;
  }

  @Override
  public void handle(HttpExchange exchange) throws IOException {
    String scope = SigV4Check.scope(exchange.getRequestHeaders().getFirst("Authorization"));
    if (scope.endsWith("/eu-west-1/sts/aws4_request")) {
      answer(exchange, 200, "<Result><UserId>AROA1:%s</UserId></Result>".formatted(instance));
    } else if (scope.endsWith("/eu-west-1/dynamodb/aws4_request")
        && denials.getAndDecrement() <= 0) {
      requests.add(Json.parseObject(exchange.getRequestBody()));
      answer(exchange, 200, "{}");
    } else {
      answer(exchange, 400, "{\"__type\":\"AccessDeniedException\"}");
    }
  }

  private static void answer(HttpExchange exchange, int status, String body) throws IOException {
    byte[] sent = body.getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(status, sent.length);
    exchange.getResponseBody().write(sent);
    exchange.close();
  }
}
