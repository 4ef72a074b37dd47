package dev.apiarist.local.lambda;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.json.Json;
import dev.apiarist.local.aws.SignedCall;
import dev.apiarist.local.iam.Credentials;
import dev.apiarist.local.iam.Identities;
import dev.apiarist.local.iam.ResourcePolicies;
import dev.apiarist.local.iam.RolePolicies;
import dev.apiarist.local.lambda.FunctionUrlServer.AuthType;
import dev.apiarist.program.Wait;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FunctionUrlServerTest {
  private static final String ARN = "arn:aws:lambda:us-east-1:000000000000:function:test";
  private static final RolePolicies POLICIES = new RolePolicies();
  private static final Identities IDENTITIES = new Identities("000000000000", POLICIES);
  private static final ResourcePolicies PERMISSIONS = new ResourcePolicies();

  @TempDir private static Path state;
  private static LambdaFunction function;

  private final List<FunctionUrlServer> opened = new ArrayList<>();

  @BeforeAll
  static void start() {
    function =
        new LambdaFunction(
            TestFunctions.settings(Map.of(), Wait.QUICK.limit()),
            TestFunctions.host(state, IDENTITIES, 1));
    PERMISSIONS.allow(ARN, "*", "lambda:InvokeFunctionUrl");
    POLICIES.attach(
        "node",
        Map.of(
            "Statement",
            List.of(
                Map.of("Effect", "Allow", "Action", "lambda:InvokeFunctionUrl", "Resource", ARN))));
  }

  @AfterAll
  static void stop() {
    function.close();
  }

  @AfterEach
  void close() {
    opened.forEach(FunctionUrlServer::close);
  }

  @Nested
  class WithoutAuthentication {
    @Test
    void createsAnEventInPayloadFormatTwo() throws Exception {
      HttpResponse<String> answer =
          post(
              open(AuthType.NONE).localUrl().resolve("v1/scale%20nodes?by=1&by=2&type=worker"),
              "application/json",
              "{\"a\":1}");

      assertThat(answer.statusCode()).isEqualTo(201);
      Object event = Json.parse(answer.body());
      assertThat(Json.textAt(event, "", "version")).isEqualTo("2.0");
      assertThat(Json.textAt(event, "", "rawPath")).isEqualTo("/v1/scale nodes");
      assertThat(Json.textAt(event, "", "rawQueryString")).isEqualTo("by=1&by=2&type=worker");
      assertThat(Json.textAt(event, "", "headers", "content-type")).isEqualTo("application/json");
      assertThat(Json.textAt(event, "", "requestContext", "http", "method")).isEqualTo("POST");
      assertThat(Json.textAt(event, "", "requestContext", "http", "sourceIp"))
          .isEqualTo("127.0.0.1");
      assertThat(Json.at(event, "requestContext", "authorizer")).isNull();
      assertThat(Json.textAt(event, "", "body")).isEqualTo("{\"a\":1}");
      assertThat(Json.at(event, "isBase64Encoded")).isEqualTo(false);
    }

    @Test
    void encodesABinaryBody() throws Exception {
      Object event =
          Json.parse(
              post(open(AuthType.NONE).localUrl(), "application/octet-stream", "bytes").body());

      assertThat(Json.textAt(event, "", "body")).isEqualTo("Ynl0ZXM=");
      assertThat(Json.at(event, "isBase64Encoded")).isEqualTo(true);
    }

    @Test
    void mapsStatusHeadersAndBody() throws Exception {
      HttpResponse<String> answer = post(open(AuthType.NONE).localUrl(), "application/json", "{}");

      assertThat(answer.headers().firstValue("x-test")).contains("yes");
      assertThat(answer.headers().allValues("content-type")).containsExactly("text/plain");
    }

    @Test
    void answersAnErrorOfTheFunctionWith502() throws Exception {
      HttpResponse<String> answer =
          post(open(AuthType.NONE).localUrl(), "application/json", "{\"x\":\"please fail\"}");

      assertThat(answer.statusCode()).isEqualTo(502);
      assertThat(answer.body()).doesNotContain("failed as requested");
    }

    @Test
    void refusesABodyBeyondSixMegabytes() throws Exception {
      HttpResponse<String> answer =
          post(open(AuthType.NONE).localUrl(), "application/json", "x".repeat(6 * 1024 * 1024 + 1));

      assertThat(answer.statusCode()).isEqualTo(413);
    }

    @Test
    void refusesCallsWithoutAPublicPermission() throws Exception {
      FunctionUrlServer url = open(AuthType.NONE, new ResourcePolicies(), "127.0.0.1");

      assertThat(post(url.localUrl(), "application/json", "{}").statusCode()).isEqualTo(403);
    }
  }

  @Nested
  @Tag("slow") // It needs curl.
  class WithACallSignedByCurl {
    @Test
    void namesTheInstanceBehindTheRole() throws Exception {
      Credentials credentials = IDENTITIES.assume("node", "i-0123456789abcdef0");

      SignedCall answer = post(credentials, "{\"phase\":\"configure\"}");

      assertThat(answer.status()).isEqualTo(201);
      Object event = Json.parse(answer.body());
      assertThat(Json.textAt(event, "", "requestContext", "authorizer", "iam", "userArn"))
          .isEqualTo("arn:aws:sts::000000000000:assumed-role/node/i-0123456789abcdef0");
      assertThat(Json.textAt(event, "", "body")).isEqualTo("{\"phase\":\"configure\"}");
    }

    @Test
    void refusesAnotherSecret() throws Exception {
      Credentials credentials = IDENTITIES.assume("node", "i-0123456789abcdef0");

      Credentials forged =
          new Credentials(credentials.accessKey(), "wrong", credentials.sessionToken());

      assertRefused(post(forged, "{}"), "signature we calculated does not match");
    }

    @Test
    void refusesARoleWithoutPermission() throws Exception {
      Credentials credentials = IDENTITIES.assume("unprivileged", "i-0123456789abcdef0");

      assertRefused(post(credentials, "{}"), "not authorized to perform: lambda:InvokeFunctionUrl");
    }

    @Test
    void refusesUnknownCredentials() throws Exception {
      assertRefused(post(new Credentials("AKIANOBODY", "secret", "token"), "{}"), "security token");
    }

    private SignedCall post(Credentials credentials, String body) throws Exception {
      return SignedCall.post(open(AuthType.AWS_IAM).nodeUrl().toString(), credentials, body);
    }

    private static void assertRefused(SignedCall answer, String why) {
      assertThat(answer.status()).isEqualTo(403);
      assertThat(answer.body()).contains(why);
    }
  }

  @Test
  void refusesAnUnsignedCallWhenSignaturesAreRequired() throws Exception {
    HttpResponse<String> answer = post(open(AuthType.AWS_IAM).localUrl(), "application/json", "{}");

    assertThat(answer.statusCode()).isEqualTo(403);
    assertThat(answer.body()).isEqualTo("{\"Message\":\"Forbidden\"}");
  }

  @Test
  void listensOnTheAddressForNodesToo() throws Exception {
    FunctionUrlServer url = open(AuthType.NONE, PERMISSIONS, "127.0.0.2");

    assertThat(url.nodeUrl().getHost()).isEqualTo("127.0.0.2");
    assertThat(url.nodeUrl().getPort()).isEqualTo(url.localUrl().getPort());
    assertThat(post(url.nodeUrl(), "application/json", "{}").statusCode()).isEqualTo(201);
  }

  private FunctionUrlServer open(AuthType authType) {
    return open(authType, PERMISSIONS, "127.0.0.1");
  }

  private FunctionUrlServer open(
      AuthType authType, ResourcePolicies permissions, String nodeAddress) {
    FunctionUrlServer url =
        new FunctionUrlServer(function, authType, IDENTITIES, permissions, 0, nodeAddress);
    opened.add(url);
    return url;
  }

  private static HttpResponse<String> post(URI uri, String type, String body) throws Exception {
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(
          HttpRequest.newBuilder(uri)
              .header("Content-Type", type)
              .POST(HttpRequest.BodyPublishers.ofString(body))
              .build(),
          HttpResponse.BodyHandlers.ofString());
    }
  }
}
