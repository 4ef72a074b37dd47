package dev.apiarist.local.cloudwatch;

import dev.apiarist.local.aws.AwsException;
import dev.apiarist.local.aws.AwsRequest;
import dev.apiarist.local.aws.XmlWriter;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Custom metrics with a period of one minute. As in CloudWatch, all dimensions belong to a metric's
 * name, and a minute without samples has no value:
 * https://docs.aws.amazon.com/AmazonCloudWatch/latest/monitoring/cloudwatch_concepts.html.
 */
final class Metrics {
  static final Set<String> PUT_PARAMETERS =
      parameters(
          "Namespace",
          "MetricData.",
          "MetricName Value Unit Timestamp Dimensions.Name Dimensions.Value");

  static final Set<String> GET_PARAMETERS =
      parameters(
          "StartTime EndTime MetricDataQueries.Id",
          "MetricDataQueries.MetricStat.",
          "Period Stat Metric.Namespace Metric.MetricName Metric.Dimensions.Name"
              + " Metric.Dimensions.Value");

  private static final int MAX_QUERIES = 500;

  private final InstantSource clock;
  private final Map<Name, NavigableMap<Instant, List<Double>>> minutes = new HashMap<>();

  private record Name(String namespace, String name, Map<String, String> dimensions) {}

  Metrics(InstantSource clock) {
    this.clock = clock;
  }

  private static Set<String> parameters(String plain, String prefix, String nested) {
    return Set.copyOf(
        Stream.concat(Stream.of(plain.split(" ")), Stream.of(nested.split(" ")).map(prefix::concat))
            .toList());
  }

  synchronized void put(Map<String, String> form) {
    Instant now = clock.instant();
    for (String datum : members(form, "MetricData", "MetricName")) {
      Name name = name(form, required(form, "Namespace"), datum);
      Instant time = form.containsKey(datum + "Timestamp") ? time(form, datum + "Timestamp") : now;
      if (time.isBefore(now.minus(Duration.ofDays(14)))
          || time.isAfter(now.plus(Duration.ofHours(2)))) {
        throw invalid(datum + "Timestamp must be within the past two weeks and the next two hours");
      }
      String value = required(form, datum + "Value");
      if (!value.matches("-?\\d+(\\.\\d+)?([eE][-+]?\\d{1,2})?")) {
        throw invalid("The value " + value + " for parameter " + datum + "Value is invalid.");
      }
      minutes
          .computeIfAbsent(name, _ -> new TreeMap<>())
          .computeIfAbsent(time.truncatedTo(ChronoUnit.MINUTES), _ -> new ArrayList<>())
          .add(Double.valueOf(value));
    }
  }

  /** Writes the newest minutes first. The start is rounded down, and the end is exclusive. */
  synchronized XmlWriter get(Map<String, String> form, XmlWriter answer) {
    Instant start = time(form, "StartTime").truncatedTo(ChronoUnit.MINUTES);
    Instant end = time(form, "EndTime");
    List<String> queries = members(form, "MetricDataQueries", "Id");
    if (!start.isBefore(end) || queries.size() > MAX_QUERIES) {
      throw new AwsException(
          400, "ValidationError", "StartTime must be before EndTime, with at most 500 queries");
    }
    answer.open("MetricDataResults");
    for (String query : queries) {
      if (!required(form, query + "MetricStat.Period").equals("60")) {
        throw AwsException.unsupported("other periods than 60 seconds");
      }
      String metric = query + "MetricStat.Metric.";
      Name name = name(form, required(form, metric + "Namespace"), metric);
      String statistic = required(form, query + "MetricStat.Stat");
      Map<Instant, List<Double>> found =
          minutes.getOrDefault(name, new TreeMap<>()).subMap(start, true, end, false).reversed();
      answer.open("member").text("Id", required(form, query + "Id")).text("Label", name.name());
      answer.open("Timestamps");
      found.keySet().forEach(minute -> answer.text("member", minute));
      answer.close().open("Values");
      found.values().forEach(all -> answer.text("member", "" + statistic(statistic, all)));
      answer.close().text("StatusCode", "Complete").close();
    }
    return answer.close().open("Messages").close();
  }

  private static double statistic(String name, List<Double> samples) {
    double[] sorted = samples.stream().mapToDouble(it -> it).sorted().toArray();
    double sum = samples.stream().mapToDouble(it -> it).sum();
    return switch (name) {
      case "Sum" -> sum;
      case "Average" -> sum / sorted.length;
      case "Minimum" -> sorted[0];
      case "Maximum" -> sorted[sorted.length - 1];
      case "SampleCount" -> sorted.length;
      case String _ when name.matches("p(\\d\\d?(\\.\\d+)?|100)") -> {
        double rank = Math.ceil(sorted.length * Double.parseDouble(name.substring(1)) / 100);
        yield sorted[Math.max((int) rank - 1, 0)];
      }
      default -> throw AwsException.unsupported("the statistic " + name);
    };
  }

  private static Name name(Map<String, String> form, String namespace, String prefix) {
    Map<String, String> dimensions = new HashMap<>();
    for (String dimension : AwsRequest.prefixes(form, prefix + "Dimensions.member", "Name")) {
      dimensions.put(required(form, dimension + "Name"), required(form, dimension + "Value"));
    }
    return new Name(namespace, required(form, prefix + "MetricName"), dimensions);
  }

  /** Returns the prefixes of the members of a list that must not be empty. */
  private static List<String> members(Map<String, String> form, String list, String field) {
    String _ = required(form, list + ".member.1." + field);
    return AwsRequest.prefixes(form, list + ".member", field);
  }

  /** The JSON protocol has seconds since 1970 in place of ISO 8601. */
  private static Instant time(Map<String, String> form, String name) {
    String text = required(form, name);
    try {
      return text.matches("[\\d.E]+")
          ? Instant.ofEpochSecond((long) Double.parseDouble(text))
          : Instant.parse(text);
    } catch (DateTimeException | NumberFormatException malformed) {
      throw invalid("The parameter " + name + " is not a time.");
    }
  }

  private static String required(Map<String, String> form, String name) {
    String value = form.getOrDefault(name, "");
    if (value.isBlank()) {
      throw new AwsException(400, "MissingParameter", "The parameter " + name + " is required.");
    }
    return value;
  }

  private static AwsException invalid(String message) {
    return new AwsException(400, "InvalidParameterValue", message);
  }
}
