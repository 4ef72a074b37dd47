package dev.apiarist.monitoring;

import static java.util.stream.Collectors.joining;

import dev.apiarist.cluster.Service;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Docker Flow Monitor's shortcuts for conditions, with the metric names of current exporters. In
 * the texts, {@code SERVICE}, {@code REPLICAS} and {@code V0} to {@code V2} are placeholders for
 * the service's name, its replicas and the shortcut's values. The name of a {@link ReplicaCount}
 * stands for its condition. docs/labels.md lists the differences from the original.
 */
public enum Shortcut {
  /** An ended container does not count, because Prometheus forgets its limit at once. */
  SERVICE_MEM_LIMIT(
      Shape.CONTAINER,
      "container_memory_usage_bytes{CONTAINERS}"
          + " / (container_spec_memory_limit_bytes{CONTAINERS} > 0) > V0",
      "Memory of the service SERVICE is over V0 of its limit",
      "scale=up,type=service"),
  SERVICE_MEM_LIMIT_NOBUFF(
      Shape.CONTAINER,
      "(container_memory_usage_bytes{CONTAINERS} - container_memory_cache{CONTAINERS})"
          + " / (container_spec_memory_limit_bytes{CONTAINERS} > 0) > V0",
      "Memory of the service SERVICE, without caches, is over V0 of its limit",
      "scale=up,type=service"),
  NODE_MEM_LIMIT(
      Shape.NODE,
      "1 - node_memory_MemAvailable_bytes{JOB} / node_memory_MemTotal_bytes{JOB} > V0",
      "Memory of a node is over V0",
      ""),
  NODE_MEM_LIMIT_TOTAL_ABOVE(
      Shape.TOTAL,
      Texts.USED_MEMORY + " > V0",
      "Total memory of the nodes is over V0",
      "scale=up,type=node"),
  NODE_MEM_LIMIT_TOTAL_BELOW(
      Shape.TOTAL,
      Texts.USED_MEMORY + " < V0",
      "Total memory of the nodes is below V0",
      "scale=down,type=node"),
  NODE_FS_LIMIT(
      Shape.FILE_SYSTEM,
      "1 - node_filesystem_free_bytes{DISKS} / node_filesystem_size_bytes{DISKS} > V0",
      "Disk usage of a node is over V0",
      ""),
  RESP_TIME_ABOVE(
      Shape.TOTAL,
      Texts.FAST_ENOUGH + " < V2",
      "Response time of the service SERVICE is above V0",
      "scale=up,type=service"),
  RESP_TIME_BELOW(
      Shape.TOTAL,
      Texts.FAST_ENOUGH + " > V2",
      "Response time of the service SERVICE is below V0",
      "scale=down,type=service"),
  RESP_TIME_SERVER_ERROR(
      Shape.TOTAL,
      "sum(rate(http_server_resp_time_count{job=\"SERVICE\",code=~\"5..\"}[V0]))"
          + " / sum(rate(http_server_resp_time_count{JOB}[V0])) > V1",
      "Error rate of the service SERVICE is above V1",
      "type=errors"),
  REPLICAS_RUNNING(
      Shape.TOTAL,
      "TOO_FEW or TOO_MANY",
      "The number of running replicas of the service SERVICE is not REPLICAS",
      "scale=up,type=node"),
  REPLICAS_LESS_THAN(
      Shape.TOTAL,
      "TOO_FEW",
      "The number of running replicas of the service SERVICE is less than REPLICAS",
      "scale=up,type=node"),
  REPLICAS_MORE_THAN(
      Shape.TOTAL,
      "TOO_MANY",
      "The number of running replicas of the service SERVICE is more than REPLICAS",
      "scale=down,type=node");

  /**
   * The label of an alert that adds nodes only while a task of the named service lacks room.
   * Replicas are also missing if their image does not start, and no node helps then.
   */
  public static final String IF_PENDING = "if_pending";

  /** Selects the containers of a service in the metrics of cAdvisor. */
  static final String CONTAINERS = "{container_label_com_docker_swarm_service_name=\"SERVICE\"}";

  private static final class Texts {
    static final String USED_MEMORY =
        "1 - sum(node_memory_MemAvailable_bytes{JOB}) / sum(node_memory_MemTotal_bytes{JOB})";
    static final String FAST_ENOUGH =
        "sum(rate(http_server_resp_time_bucket{job=\"SERVICE\",le=\"V0\"}[V1]))"
            + " / sum(rate(http_server_resp_time_count{JOB}[V1]))";

    private Texts() {}
  }

  /** Which labels the time series of a condition have. */
  private enum Shape {
    /** One series for the swarm, without labels. */
    TOTAL,
    NODE,
    FILE_SYSTEM,
    CONTAINER
  }

  private static final Set<Shape> WITH_INSTANCE = EnumSet.of(Shape.NODE, Shape.FILE_SYSTEM);

  /** In Docker Flow Monitor their alerts only inform, and databases have them. */
  private static final Set<Shortcut> ONLY_SCALE_WITH_MAXIMUM =
      EnumSet.of(SERVICE_MEM_LIMIT, SERVICE_MEM_LIMIT_NOBUFF);

  private final Shape shape;
  private final String expression;
  private final String summary;
  private final String labels;

  Shortcut(Shape shape, String expression, String summary, String labels) {
    this.shape = shape;
    this.expression = expression;
    this.summary = summary;
    this.labels = labels;
  }

  /**
   * The shortcut at the start of a condition such as {@code @node_mem_limit:0.8}.
   *
   * @throws IllegalArgumentException with all shortcuts when it is unknown
   */
  static Shortcut of(String text) {
    String word = text.replaceFirst("(?s)(:|_(and|or|unless)_@).*", "");
    return Arrays.stream(values())
        .filter(shortcut -> shortcut.word().equals(word))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "there is no shortcut "
                        + word
                        + "; use one of "
                        + Arrays.stream(values()).map(Shortcut::word).collect(joining(", "))));
  }

  /** The shortcut in labels, such as {@code @node_mem_limit}. */
  public String word() {
    return "@" + name().toLowerCase(Locale.ROOT);
  }

  public int arity() {
    return (int) Stream.of("V0", "V1", "V2").filter(expression::contains).count();
  }

  Map<String, String> labels(Service service) {
    if (needsReplicas()) {
      return AlertRule.pairs(word(), labels + "," + IF_PENDING + "=" + service.name());
    }
    return ONLY_SCALE_WITH_MAXIMUM.contains(this) && service.label("scaleMax").isEmpty()
        ? Map.of()
        : AlertRule.pairs(word(), labels);
  }

  /**
   * The matching clause after a set operator between this condition and another one. By default,
   * PromQL compares all labels, so series with different shapes never match.
   */
  String matching(Shortcut other) {
    if (shape == other.shape) {
      return "";
    }
    return WITH_INSTANCE.containsAll(EnumSet.of(shape, other.shape)) ? " on(instance)" : " on()";
  }

  /** Whether the first value is a time in seconds, as in the histogram's label {@code le}. */
  boolean hasSeconds() {
    return expression.contains("le=\"V0\"");
  }

  /** Whether the condition uses the number of replicas, which global services do not have. */
  boolean needsReplicas() {
    return !replicaCounts().isEmpty();
  }

  /** Returns how long the condition must hold, so that a healthy release or move does not fire. */
  Duration minimumWait(Service service) {
    return replicaCounts().stream()
        .map(it -> it.minimumWait(service))
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }

  private List<ReplicaCount> replicaCounts() {
    return Stream.of(ReplicaCount.values()).filter(it -> expression.contains(it.name())).toList();
  }

  /** Returns why the condition of a service can never be true, as far as this is known. */
  Optional<String> obstacle(Service service, List<String> values) {
    if (expression.contains("memory_limit") && !service.hasMemoryLimit()) {
      return Optional.of("the service has no memory limit");
    }
    // All shortcuts with values compare a share with the last one.
    String never = expression.matches("(?s).* > V\\d") ? "1" : "0";
    return values.isEmpty() || !values.getLast().matches(never + "(\\.0*)?")
        ? Optional.empty()
        : Optional.of("a share is never " + (never.equals("1") ? "over 1" : "below 0"));
  }

  String expression(Service service, List<String> values) {
    String expanded = expression;
    for (ReplicaCount count : replicaCounts()) {
      expanded = expanded.replace(count.name(), count.expression(service));
    }
    String selected =
        expanded
            .replace("{CONTAINERS}", CONTAINERS)
            .replace("{DISKS}", "{job=\"SERVICE\",fstype!~\"aufs|overlay|ramfs|squashfs|tmpfs\"}")
            .replace("{JOB}", "{job=\"SERVICE\"}");
    return fillIn(selected, service, values);
  }

  String summary(Service service, List<String> values) {
    return fillIn(summary, service, values);
  }

  /** Fills in the values first, because a service's name may contain {@code V1}. */
  private static String fillIn(String text, Service service, List<String> values) {
    String filled = text;
    for (int i = 0; i < values.size(); i++) {
      filled = filled.replace("V" + i, values.get(i));
    }
    return filled
        .replace("REPLICAS", String.valueOf(service.replicas().orElse(0)))
        .replace("SERVICE", service.name());
  }
}
