package dev.apiarist.cli.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.CliProcess;
import dev.apiarist.cli.access.Endpoints;
import dev.apiarist.local.aws.HttpAnswer;
import dev.apiarist.local.aws.HttpEndpoint;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.checkout.EndpointsFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class OutputCommandTest {
  private static final String STACK =
      """
      <DescribeStacksResponse><DescribeStacksResult><Stacks><member><Outputs>
      <member><OutputKey>WebhookUrl</OutputKey><OutputValue>https://hook</OutputValue></member>
      <member><OutputKey>TableName</OutputKey><OutputValue>table</OutputValue></member>
      </Outputs></member></Stacks></DescribeStacksResult></DescribeStacksResponse>
      """;

  @AutoClose
  private final HttpEndpoint aws =
      HttpEndpoint.open("aws", "127.0.0.1", 0, _ -> HttpAnswer.text(200, "text/xml", STACK));

  @TempDir private Path home;

  private record Result(int status, String output, String errors) {}

  @Test
  void printsOnlyTheValue() throws IOException {
    assertThat(run("output", "shop", "WebhookUrl").output()).isEqualTo("https://hook\n");
  }

  @Test
  void printsAllWithoutAName() throws IOException {
    assertThat(run("output", "shop").output())
        .isEqualTo("TableName=table\nWebhookUrl=https://hook\n");
  }

  @Test
  void failsForAnUnknownOutput() throws IOException {
    Result result = run("output", "shop", "Url");

    assertThat(result.status()).isEqualTo(1);
    assertThat(result.output()).isEmpty();
    assertThat(result.errors()).contains("has no output Url. It has: TableName, WebhookUrl");
  }

  @Test
  void needsTheClustersNameWithoutALocalCloud() throws IOException {
    assertThat(run("output", "WebhookUrl").errors()).contains("name a cluster on AWS before");
  }

  @Test
  void readsTheLocalCloudWithoutTheClustersName() throws IOException {
    Checkout checkout = new Checkout(home);
    String url = aws.uri().toString();
    Checkout.writeJson(
        checkout.endpointsFile(),
        new Endpoints(
            url,
            "id",
            "key",
            "Apiarist-demo",
            Map.of("ParameterPrefix", "/apiarist/demo"),
            Map.of(),
            ""));
    var manager =
        new EndpointsFile.Manager("i-1", "tcp://127.0.0.1:" + aws.port(), home.toString());
    new EndpointsFile(
            url, "id", "key", url, "a", "b", "", List.of(manager), "Apiarist-demo", "", Map.of())
        .write(checkout);

    Result result = run("output", "TableName");

    assertThat(result.errors()).contains("demo in the local cloud");
    assertThat(result.output()).isEqualTo("table\n");
  }

  private Result run(String... arguments) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(CliProcess.command(arguments));
    builder.environment().clear();
    builder
        .environment()
        .putAll(
            Map.of(
                "HOME", home.toString(),
                "APIARIST_HOME", home.toString(),
                "AWS_ENDPOINT_URL", aws.uri().toString(),
                "AWS_REGION", "eu-west-1",
                "AWS_ACCESS_KEY_ID", "id",
                "AWS_SECRET_ACCESS_KEY", "secret",
                "AWS_EC2_METADATA_DISABLED", "true"));
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    String errors = new String(process.getErrorStream().readAllBytes(), UTF_8);
    return new Result(process.onExit().join().exitValue(), output, errors);
  }
}
