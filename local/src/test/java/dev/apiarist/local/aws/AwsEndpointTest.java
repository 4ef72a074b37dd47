package dev.apiarist.local.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.apiarist.local.iam.Credentials;
import dev.apiarist.local.sqs.Sqs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.InstantSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.Ec2Exception;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.SqsException;

class AwsEndpointTest {
  private final TestEndpoint endpoint =
      new TestEndpoint(
          new Sqs(
              "000000000000", "us-east-1", URI.create("http://127.0.0.1"), InstantSource.system()));

  @AfterEach
  void close() {
    endpoint.close();
  }

  /** A service whose permission prefix differs from its signing name, like CloudWatch. */
  private static final class PrefixedService implements AwsService {
    @Override
    public String signingName() {
      return "ec2";
    }

    @Override
    public String permissionPrefix() {
      return "machines";
    }

    @Override
    public AwsResponse handle(AwsRequest request) {
      throw request.unsupported();
    }
  }

  @Nested
  class AnUnsupportedCall {
    @Test
    void isRefusedWithTheNameOfTheService() {
      try (Ec2Client ec2 = endpoint.client(Ec2Client.builder())) {
        assertThatExceptionOfType(Ec2Exception.class)
            .isThrownBy(ec2::describeVpcs)
            .withMessageContaining("does not support service ec2, operation DescribeVpcs")
            .satisfies(error -> assertThat(error.statusCode()).isEqualTo(400));
      }
    }

    @Test
    void isRefusedWithTheNameOfTheOperation() {
      try (SqsClient sqs = endpoint.client(SqsClient.builder())) {
        assertThatExceptionOfType(SqsException.class)
            .isThrownBy(sqs::listQueues)
            .withMessageContaining("does not support operation sqs:ListQueues");
      }
    }

    @Test
    void isRefusedWithTheNameOfTheParameter() {
      try (SqsClient sqs = endpoint.client(SqsClient.builder())) {
        assertThatExceptionOfType(SqsException.class)
            .isThrownBy(
                () ->
                    sqs.sendMessage(
                        message -> message.queueUrl("q").messageBody("m").messageGroupId("g")))
            .withMessageContaining("parameter MessageGroupId of sqs:SendMessage");
      }
    }
  }

  @Nested
  class ACaller {
    @Test
    void isRefusedWithAWrongSecret() {
      Credentials mine = endpoint.identities().assume("tester", "other");
      Credentials forged = new Credentials(mine.accessKey(), "not the secret", mine.sessionToken());
      try (SqsClient sqs =
          TestEndpoint.client(SqsClient.builder(), endpoint.uri(), TestEndpoint.provider(forged))) {
        assertThatExceptionOfType(SqsException.class)
            .isThrownBy(sqs::listQueues)
            .satisfies(error -> assertThat(error.statusCode()).isEqualTo(403));
      }
    }

    /** Every user of this machine reaches the endpoint. */
    @ParameterizedTest
    @ValueSource(strings = {"local", "AKIAANYBODY"})
    void isNoAdministratorWithoutItsSecret(String accessKey) {
      Credentials guessed = new Credentials(accessKey, accessKey, "");
      try (SqsClient sqs =
          TestEndpoint.client(
              SqsClient.builder(), endpoint.uri(), TestEndpoint.provider(guessed))) {
        assertThatExceptionOfType(SqsException.class)
            .isThrownBy(sqs::listQueues)
            .satisfies(error -> assertThat(error.statusCode()).isEqualTo(403));
      }
    }

    @Test
    void isRefusedWithoutPermission() {
      Credentials unprivileged = endpoint.identities().assume("unprivileged", "other");
      try (SqsClient sqs =
          TestEndpoint.client(
              SqsClient.builder(), endpoint.uri(), TestEndpoint.provider(unprivileged))) {
        assertThatExceptionOfType(SqsException.class)
            .isThrownBy(() -> sqs.sendMessage(message -> message.queueUrl("q").messageBody("m")))
            .withMessageContaining("assumed-role/unprivileged/other is not authorized to perform")
            .withMessageContaining("sqs:SendMessage");
      }
    }

    @Test
    void isRefusedWithTheServicesOwnPermissionPrefix() {
      endpoint.add(new PrefixedService());
      Credentials unprivileged = endpoint.identities().assume("unprivileged", "other");
      try (Ec2Client ec2 =
          TestEndpoint.client(
              Ec2Client.builder(), endpoint.uri(), TestEndpoint.provider(unprivileged))) {
        assertThatExceptionOfType(Ec2Exception.class)
            .isThrownBy(ec2::describeVpcs)
            .withMessageContaining("not authorized to perform: machines:DescribeVpcs");
      }
    }

    @Test
    void isRefusedWithoutASignature() throws Exception {
      assertThat(get("/").statusCode()).isEqualTo(403);
    }
  }

  @Test
  void answersItsOwnPathsWithoutASignature() throws Exception {
    endpoint.addHandler("/_local/hello/", call -> HttpAnswer.text(200, "text/plain", call.path()));

    assertThat(get("/_local/hello/you").body()).isEqualTo("/_local/hello/you");
    assertThat(get("/_local/nothing").statusCode()).isEqualTo(403);
  }

  @Test
  void reportsAPortInUseAndWhatToDo() {
    int port = endpoint.uri().getPort();

    assertThatExceptionOfType(PortTakenException.class)
        .isThrownBy(() -> new AwsEndpoint("127.0.0.1", port, endpoint.identities()))
        .withMessageContaining("Port " + port)
        .withMessageContaining("./apiarist down");
  }

  @Test
  void doesNotCallAMissingAddressInUse() {
    String missing = "203.0.113.77";
    assumeFalse(HttpEndpoint.canListenOn(missing), "net.ipv4.ip_nonlocal_bind is set");

    assertThatExceptionOfType(UncheckedIOException.class)
        .isThrownBy(() -> new AwsEndpoint(missing, 0, endpoint.identities()))
        .withMessageContainingAll("does not have that address", "Rootless Docker");
  }

  private HttpResponse<String> get(String path) throws IOException, InterruptedException {
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(
          HttpRequest.newBuilder(endpoint.uri().resolve(path)).build(),
          HttpResponse.BodyHandlers.ofString());
    }
  }
}
