package dev.apiarist.aws;

import dev.apiarist.cluster.load.LoadReading;
import dev.apiarist.cluster.load.LoadSource;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Reads the newest whole minute of metrics:
 * https://docs.aws.amazon.com/AmazonCloudWatch/latest/APIReference/API_GetMetricData.html.
 */
record CloudWatchMetrics(AwsRetryClient aws) {
  /** CloudWatch's limit for one call. */
  static final int MAX_METRICS = 500;

  /** Values arrive up to a few minutes late. An older value says nothing about the present. */
  private static final Duration MAX_AGE = Duration.ofMinutes(5);

  /** Some metrics have one value in five minutes, with the time at which these began. */
  private static final Duration SLOW_PERIOD = Duration.ofMinutes(5);

  private static final Duration SLOW_MAX_AGE = Duration.ofMinutes(15);

  /** {@code PartialData} means that the next page has more. */
  private static final Set<String> SUCCESS = Set.of("Complete", "PartialData");

  Map<LoadSource, LoadReading> read(List<LoadSource.Metric> metrics, Instant now) {
    Instant end = now.truncatedTo(ChronoUnit.MINUTES);
    Map<String, String> request = new HashMap<>();
    request.put("StartTime", end.minus(SLOW_MAX_AGE).minus(SLOW_PERIOD).toString());
    request.put("EndTime", end.toString());
    for (int index = 0; index < metrics.size(); index++) {
      addQuery(request, index, metrics.get(index));
    }
    List<XmlElement> results =
        aws.list("monitoring", "2010-08-01", "GetMetricData", request, "MetricDataResults");
    Map<LoadSource, LoadReading> readings = new HashMap<>();
    for (int index = 0; index < metrics.size(); index++) {
      String id = id(index);
      List<XmlElement> pages = results.stream().filter(it -> it.text("Id").equals(id)).toList();
      readings.put(metrics.get(index), reading(metrics.get(index), pages, end));
    }
    return readings;
  }

  private static String id(int index) {
    return "m" + index;
  }

  private static void addQuery(Map<String, String> request, int index, LoadSource.Metric metric) {
    String query = "MetricDataQueries.member." + (index + 1) + ".";
    request.put(query + "Id", id(index));
    request.put(query + "MetricStat.Period", "60");
    request.put(query + "MetricStat.Stat", metric.statistic());
    request.put(query + "MetricStat.Metric.Namespace", metric.namespace());
    request.put(query + "MetricStat.Metric.MetricName", metric.name());
    int number = 0;
    for (Map.Entry<String, String> entry : metric.dimensions().entrySet()) {
      String dimension = query + "MetricStat.Metric.Dimensions.member." + ++number + ".";
      request.put(dimension + "Name", entry.getKey());
      request.put(dimension + "Value", entry.getValue());
    }
  }

  private static LoadReading reading(
      LoadSource.Metric metric, List<XmlElement> pages, Instant end) {
    if (pages.isEmpty()) {
      return new LoadReading.Missing("CloudWatch gives no result for " + metric.text());
    }
    NavigableMap<Instant, Double> minutes = new TreeMap<>();
    for (XmlElement page : pages) {
      String status = page.text("StatusCode");
      if (!SUCCESS.contains(status)) {
        return new LoadReading.Missing("CloudWatch answers " + status + " for " + metric.text());
      }
      List<XmlElement> times = page.child("Timestamps").children();
      List<XmlElement> values = page.child("Values").children();
      for (int index = 0; index < Math.min(times.size(), values.size()); index++) {
        double value = Double.parseDouble(values.get(index).text());
        if (Double.isFinite(value)) {
          minutes.put(Instant.parse(times.get(index).text()), Math.max(value, 0));
        }
      }
    }
    if (minutes.isEmpty() || isStale(minutes, end)) {
      return metric.ifEmpty().isPresent()
          ? new LoadReading.Value(metric.ifEmpty().getAsDouble())
          : new LoadReading.Missing(
              metric.text()
                  + " has no recent value: check its name and dimensions. If they are correct, "
                  + advice(metric));
    }
    // Samples still arrive for the newest minute, so its sum would be too low at every reading.
    Map.Entry<Instant, Double> newest = minutes.lastEntry();
    double before = minutes.getOrDefault(newest.getKey().minusSeconds(60), 0.0);
    return new LoadReading.Value(Math.max(newest.getValue(), before));
  }

  /** AWS omits the values of idle resources. Any other gap may hide waiting work. */
  private static String advice(LoadSource.Metric metric) {
    return metric.namespace().startsWith("AWS/")
        ? "set apiarist.metricIfEmpty=0"
        : "check the program that sends it";
  }

  private static boolean isStale(NavigableMap<Instant, Double> minutes, Instant end) {
    Instant newest = minutes.lastKey();
    boolean isSlow = newest.minus(SLOW_PERIOD).equals(minutes.lowerKey(newest));
    return newest.isBefore(end.minus(isSlow ? SLOW_MAX_AGE : MAX_AGE));
  }
}
