package dev.apiarist.cluster.load;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceLabels;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How much of a source's load one task handles, as a service's labels say.
 *
 * @param perTask above 0, in the unit of the source's readings
 */
public record LoadTarget(LoadSource source, double perTask) {
  /** The labels that name a source, without their prefix. */
  public static final List<String> LABELS = List.of("queue", "metric", "requests");

  /** The default of KEDA's {@code queueLength}. */
  private static final String MESSAGES_PER_TASK = "5";

  private static final String NUMBER = "\\d{1,15}(?:\\.\\d{1,9})?|\\.\\d{1,9}";
  private static final Pattern RATE =
      Pattern.compile(
          "(?i)("
              + NUMBER
              + ") *(?:rps|(?:r|req|requests)? */ *(?:(s|sec|second)|(m|min|minute)))?");

  /** Returns the {@link #LABELS} that a service has, with their numbers. */
  public static List<String> labelsOf(Service service) {
    return LABELS.stream().flatMap(it -> ServiceLabels.named(service, it).stream()).toList();
  }

  /**
   * Reads one of the {@link #LABELS}; empty if the service does not have it, or it is blank.
   *
   * @throws IllegalArgumentException with a clause that names the wrong label and has an example
   */
  public static Optional<LoadTarget> of(Service service, String label) {
    return service
        .label(label)
        .map(String::strip)
        .filter(value -> !value.isEmpty())
        .map(
            value ->
                switch (ServiceLabels.withoutNumber(label)) {
                  case "queue" -> queue(service, label, value);
                  case "metric" -> metric(service, label, value);
                  default -> requests(service, value);
                });
  }

  /** Says why labels of a service that name a source cannot be read. */
  public static List<String> problems(Service service) {
    List<String> problems = new ArrayList<>();
    for (String label : labelsOf(service)) {
      try {
        var _ = of(service, label);
      } catch (IllegalArgumentException wrong) {
        problems.add(String.valueOf(wrong.getMessage()));
      }
    }
    return problems;
  }

  /** Returns the label with a setting of a source. One without a number is the default. */
  private static String setting(Service service, String source, String name) {
    String numbered = name + source.substring(ServiceLabels.withoutNumber(source).length());
    return service.label(numbered).isPresent() ? numbered : name;
  }

  private static LoadTarget queue(Service service, String label, String value) {
    String perTask = setting(service, label, "queuePerTask");
    String problem = "must be the name, URL or ARN of an SQS queue, such as orders";
    return new LoadTarget(
        LoadSource.Queue.parse(value).orElseThrow(() -> wrong(service, label, problem)),
        perTask(service, perTask, service.label(perTask).orElse(MESSAGES_PER_TASK)));
  }

  private static LoadTarget metric(Service service, String label, String value) {
    LoadSource.Metric metric;
    try {
      metric = MetricLabel.parse(value);
    } catch (IllegalArgumentException problem) {
      String example = ". For example: AWS/Kinesis IncomingRecords Sum StreamName=clicks";
      throw wrong(service, label, problem.getMessage() + example);
    }
    String problem = "needs apiarist.metricPerTask: the value that one task handles, such as 600";
    String perTaskLabel = setting(service, label, "metricPerTask");
    String perTask = service.label(perTaskLabel).orElseThrow(() -> wrong(service, label, problem));
    String ifEmptyLabel = setting(service, label, "metricIfEmpty");
    Optional<String> ifEmpty = service.label(ifEmptyLabel).map(String::strip);
    if (ifEmpty.isPresent()) {
      if (!ifEmpty.get().matches(NUMBER)) {
        throw wrong(service, ifEmptyLabel, "must be a number, such as 0");
      }
      metric = metric.ifEmpty(Double.parseDouble(ifEmpty.get()));
    }
    return new LoadTarget(metric, perTask(service, perTaskLabel, perTask));
  }

  private static LoadTarget requests(Service service, String value) {
    Matcher rate = RATE.matcher(value);
    if (!rate.matches() || Double.parseDouble(rate.group(1)) == 0) {
      throw wrong(service, "requests", "must be a rate for one task, such as 50/s or 600/m");
    }
    return new LoadTarget(
        new LoadSource.Requests(service.name()),
        Double.parseDouble(rate.group(1)) / (rate.group(3) == null ? 1 : 60));
  }

  private static double perTask(Service service, String label, String value) {
    if (!value.strip().matches(NUMBER) || Double.parseDouble(value) == 0) {
      throw wrong(service, label, "must be a number above 0, such as 5");
    }
    return Double.parseDouble(value);
  }

  private static IllegalArgumentException wrong(Service service, String label, String problem) {
    return new IllegalArgumentException("its label " + service.labelKey(label) + " " + problem);
  }

  /** Returns how many tasks handle this amount; a fraction in general. */
  public double tasks(double amount) {
    return amount / perTask;
  }

  /** Returns a clause such as {@code the queue orders has 58 messages, 5 for each task}. */
  public String describe(double amount) {
    String number = number(amount);
    String plural = number.equals("1") ? "" : "s";
    String load =
        switch (source) {
          case LoadSource.Queue _ -> "has " + number + " message" + plural;
          case LoadSource.Metric _ -> "is " + number;
          case LoadSource.Requests _ -> "sends " + number + " request" + plural + " a second";
        };
    return "%s %s, %s for each task".formatted(source.text(), load, number(perTask));
  }

  /** Rounds to three digits, or to a whole number from 100 on. */
  public static String number(double amount) {
    BigDecimal exact = BigDecimal.valueOf(amount);
    return (amount < 100
            ? exact.round(new MathContext(3))
            : exact.setScale(0, RoundingMode.HALF_UP))
        .stripTrailingZeros()
        .toPlainString();
  }
}
