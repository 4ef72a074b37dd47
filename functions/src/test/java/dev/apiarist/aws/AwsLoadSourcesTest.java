package dev.apiarist.aws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.load.LoadPermissions;
import dev.apiarist.cluster.load.LoadReading;
import dev.apiarist.cluster.load.LoadReading.Missing;
import dev.apiarist.cluster.load.LoadReading.Value;
import dev.apiarist.cluster.load.LoadSource;
import dev.apiarist.cluster.load.LoadSource.Metric;
import dev.apiarist.cluster.load.LoadSource.Queue;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AwsLoadSourcesTest {
  private static final Instant NOW = Instant.parse("2026-11-21T08:10:42Z");
  private static final String QUEUES = "https://sqs.eu-west-1.amazonaws.com/123456789012/";
  private static final Queue ORDERS = new Queue("orders.fifo");
  private static final Metric JOBS = new Metric("Shop", "Jobs", "Sum", Map.of("Kind", "big mail"));
  private static final Metric WAIT = new Metric("Shop", "Wait", "p99", Map.of());

  private final FakeAwsServer sqs = new FakeAwsServer();
  private final FakeAwsServer cloudWatch = new FakeAwsServer();
  private LoadPermissions permissions = new LoadPermissions(List.of("orders.fifo"), true);

  @AfterEach
  void close() {
    sqs.close();
    cloudWatch.close();
  }

  private Map<LoadSource, LoadReading> read(LoadSource... sources) {
    return new AwsLoadSources(
            permissions,
            new SqsBacklogs(sqs.caller(), () -> QUEUES + "events"),
            new CloudWatchMetrics(cloudWatch.caller()),
            Duration.ofMinutes(1))
        .read(new LinkedHashSet<>(List.of(sources)), NOW);
  }

  /** Each point is a minute of the hour and a value, such as {@code 09=5}. */
  private static String result(String id, String status, String points) {
    return "<member><Id>%s</Id><StatusCode>%s</StatusCode><Timestamps>%s</Timestamps><Values>%s</Values></member>"
        .formatted(
            id,
            status,
            points.replaceAll("(\\d+)=\\S+", "<member>2026-11-21T08:$1:00Z</member>"),
            points.replaceAll("\\d+=(\\S+)", "<member>$1</member>"));
  }

  private static String page(String results, String next) {
    return "<GetMetricDataResponse><GetMetricDataResult><MetricDataResults>%s</MetricDataResults><NextToken>%s</NextToken></GetMetricDataResult></GetMetricDataResponse>"
        .formatted(results, next);
  }

  @Test
  void countsVisibleMessagesAndThoseInFlight() {
    sqs.answers(
        200,
        """
        {"Attributes": {"ApproximateNumberOfMessages": "50", "ApproximateNumberOfMessagesNotVisible": "8"}}
        """);

    assertThat(read(ORDERS)).containsEntry(ORDERS, new Value(58));
    assertThat(sqs.received.getFirst().body()).contains(QUEUES + "orders.fifo");
  }

  @Test
  void takesNoAnswerWithoutCountsForAnEmptyQueue() {
    sqs.answers(200, "{\"Attributes\": {\"ApproximateNumberOfMessages\": \"0\"}}");

    assertThat(read(ORDERS).get(ORDERS)).isInstanceOf(Missing.class);
  }

  @Test
  void makesNoCallThatTheConfigurationDoesNotAllow() {
    permissions = new LoadPermissions(List.of("mail"), false);
    Queue elsewhere = new Queue("mail", "us-east-1", "123456789012");
    Queue foreign = new Queue("mail", "eu-west-1", "210987654321");
    Missing notHere = new Missing("the queue mail must be in the cluster's account and region");

    Map<LoadSource, LoadReading> readings = read(ORDERS, JOBS, elsewhere, foreign);

    assertThat(readings).containsEntry(elsewhere, notHere).containsEntry(foreign, notHere);
    assertThat(readings.get(ORDERS)).asString().contains("services: {queues: [mail, orders.fifo]}");
    assertThat(readings.get(JOBS)).asString().contains("services: {cloudWatch: true}");
    assertThat(sqs.received).isEmpty();
    assertThat(cloudWatch.received).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "09=70 08=60 07=900, 70",
    // The newest minute is not complete yet, however late it is.
    "09=20 08=60 07=900, 60",
    "07=20 06=60, 60",
    "09=0 06=60, 0",
    "09=-3, 0",
    "09=NaN 08=4, 4"
  })
  void takesTheHigherOfTheTwoNewestMinutes(String points, double value) {
    cloudWatch.answers(200, page(result("m0", "Complete", points), ""));

    assertThat(read(JOBS)).containsEntry(JOBS, new Value(value));
  }

  @Test
  void asksForWholeMinutesOfAllMetricsInOneCallAndReadsAllPages() {
    cloudWatch
        .answers(200, page(result("m0", "PartialData", "09=1"), "more"))
        .answers(
            200, page(result("m0", "Complete", "08=2") + result("m1", "Complete", "09=3"), ""));

    assertThat(read(JOBS, WAIT)).isEqualTo(Map.of(JOBS, new Value(2), WAIT, new Value(3)));
    assertThat(cloudWatch.received.getFirst().form())
        .containsEntry("StartTime", "2026-11-21T07:50:00Z")
        .containsEntry("EndTime", "2026-11-21T08:10:00Z")
        .containsEntry(
            "MetricDataQueries.member.1.MetricStat.Metric.Dimensions.member.1.Value", "big mail")
        .containsEntry("MetricDataQueries.member.2.MetricStat.Stat", "p99");
  }

  @ParameterizedTest
  @CsvSource({
    "Complete, '', has no recent value",
    "Complete, 04=7 03=7, has no recent value",
    "InternalError, 09=0, InternalError"
  })
  void takesNoEmptyOrFailedMetricForZero(String status, String points, String reason) {
    cloudWatch.answers(
        200, page(result("m0", status, points) + result("m1", "Complete", "09=3"), ""));

    Map<LoadSource, LoadReading> readings = read(JOBS, WAIT);

    assertThat(readings.get(JOBS)).isInstanceOf(Missing.class).asString().contains(reason);
    assertThat(readings).containsEntry(WAIT, new Value(3));
  }

  @ParameterizedTest
  @CsvSource({"AWS/Kinesis, set apiarist.metricIfEmpty=0", "Shop, check the program that sends it"})
  void advisesZeroOnlyForAnEmptyMetricOfAws(String namespace, String advice) {
    Metric metric = new Metric(namespace, "Jobs", "Sum", Map.of());
    cloudWatch.answers(200, page(result("m0", "Complete", ""), ""));

    assertThat(read(metric).get(metric)).asString().contains("If they are correct, " + advice);
  }

  @Test
  void acceptsAnOlderValueOfAMetricWithOneValueInFiveMinutes() {
    String results = result("m0", "Complete", "00=8 55=9").replace("08:55", "07:55");
    cloudWatch.answers(200, page(results, ""));

    assertThat(read(JOBS)).containsEntry(JOBS, new Value(8));
  }

  @Test
  void takesTheLabelsValueForAnEmptyMetricButNotForAFailedOne() {
    Metric idle = JOBS.ifEmpty(0);
    Metric failed = WAIT.ifEmpty(0);
    cloudWatch.answers(
        200, page(result("m0", "Complete", "04=7") + result("m1", "InternalError", ""), ""));

    Map<LoadSource, LoadReading> readings = read(idle, failed);

    assertThat(readings).containsEntry(idle, new Value(0));
    assertThat(readings.get(failed)).isInstanceOf(Missing.class);
  }

  @Test
  void readsTheOtherMetricsWhenOneMetricAndAQueueAreRefused() {
    String invalid = "<ErrorResponse><Error><Code>ValidationError</Code></Error></ErrorResponse>";
    sqs.answers(403, "AccessDeniedException", "{}");
    cloudWatch
        .answers(400, invalid)
        .answers(400, invalid)
        .answers(200, page(result("m0", "Complete", "09=3"), ""));

    Map<LoadSource, LoadReading> readings = read(ORDERS, JOBS, WAIT);

    assertThat(readings).containsEntry(WAIT, new Value(3));
    assertThat(readings.get(JOBS))
        .asString()
        .contains("the metric Jobs cannot be read", "ValidationError");
    assertThat(readings.get(ORDERS)).asString().contains("AccessDeniedException");
  }

  @Test
  void doesNotWaitForASourceThatHangs() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Map<String, String> variables = new HashMap<>(sqs.environment());
      variables.put("AWS_ENDPOINT_URL", "http://127.0.0.1:" + silent.getLocalPort());
      AwsRetryClient aws =
          new AwsRetryClient(AwsEnvironment.of(variables), sqs.sdk().http(), _ -> {});
      AwsLoadSources sources =
          new AwsLoadSources(
              permissions,
              new SqsBacklogs(aws, () -> QUEUES),
              new CloudWatchMetrics(aws),
              Duration.ofMillis(50));

      assertThat(sources.read(Set.of(ORDERS), NOW))
          .containsEntry(
              ORDERS, new Missing("AWS did not answer in time for the queue orders.fifo"));
    }
  }
}
