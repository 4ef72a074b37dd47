package dev.apiarist.monitoring;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.dns.TasksDomains;
import dev.apiarist.cluster.load.ScalingLabels;
import dev.apiarist.json.Json;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Alerting rules and scrape jobs as files for Prometheus. They come from the service labels of
 * Docker Flow Monitor and from {@link UtilizationTarget}. Their JSON is also YAML. Each label has
 * its own file, so that Prometheus can refuse one and use the others.
 */
public final class PrometheusFiles {
  private static final String USE_RULES = "scaleMax.rules";
  private static final Pattern ALERT =
      Pattern.compile("(?:apiarist|com\\.df)\\.alert(?:Name|If)((?:\\.\\d+)?)");

  private final Map<String, Map<String, @Nullable Object>> files = new TreeMap<>();
  private final TasksDomains domains;
  private final BiConsumer<String, String> refused;

  private PrometheusFiles(TasksDomains domains, BiConsumer<String, String> refused) {
    this.domains = domains;
    this.refused = refused;
  }

  /**
   * Returns the files by name. A name consists of the service, the label without its prefix, and
   * {@code rules} or {@code jobs}, such as {@code shop_web.alertIf.1.rules}.
   *
   * @param refused receives the name of a service and the reason for refusing a label
   */
  public static Map<String, Map<String, @Nullable Object>> of(
      Function<Service, ScalingLabels> scaling,
      List<Service> services,
      TasksDomains domains,
      BiConsumer<String, String> refused) {
    PrometheusFiles files = new PrometheusFiles(domains, refused);
    services.forEach(service -> files.add(service, scaling.apply(service)));
    return files.files;
  }

  /** Returns the file with the job for the metrics of engines, by name; empty if none has any. */
  public static Map<String, Map<String, @Nullable Object>> ofEngines(List<Node> nodes) {
    List<String> targets =
        nodes.stream()
            .flatMap(node -> Stream.ofNullable(node.engineLabels().get(LabelKeys.METRICS)))
            .sorted()
            .toList();
    // No service can have this name, because it has a dot.
    String name = "docker.engine";
    return targets.isEmpty()
        ? Map.of()
        : Map.of(
            name + ".jobs",
            Json.object(
                "scrape_configs",
                List.of(
                    Json.object(
                        "job_name",
                        name,
                        "static_configs",
                        List.of(Json.object("targets", targets))))));
  }

  /** Returns the name of the file whose rules scale a service by {@code cpu} and {@code memory}. */
  public static String useRules(Service service) {
    return service.name() + "." + USE_RULES;
  }

  private void add(Service service, ScalingLabels scaling) {
    add(service, "scrapePort.jobs", () -> scrapeJob(service));
    add(service, USE_RULES, () -> rules(service, UtilizationTarget.rules(service, scaling)));
    TreeSet<String> numbers = new TreeSet<>();
    for (String label : service.labels().keySet()) {
      Matcher alert = ALERT.matcher(label);
      if (alert.matches()) {
        numbers.add(alert.group(1));
      }
    }
    for (String number : numbers) {
      add(
          service,
          "alertIf" + number + ".rules",
          () -> {
            AlertRule.obstacle(service, number)
                .ifPresent(reason -> refused.accept(service.name(), reason));
            return rules(service, AlertRule.of(service, number).stream().toList());
          });
    }
  }

  private void add(Service service, String name, Supplier<Map<String, @Nullable Object>> content) {
    try {
      Map<String, @Nullable Object> tree = content.get();
      if (!tree.isEmpty()) {
        files.put(service.name() + "." + name, tree);
      }
    } catch (IllegalArgumentException reason) {
      refused.accept(service.name(), String.valueOf(reason.getMessage()));
    }
  }

  private static Map<String, @Nullable Object> rules(Service service, List<AlertRule> rules) {
    return rules.isEmpty()
        ? Map.of()
        : Json.object(
            "groups",
            List.of(
                Json.object(
                    "name", service.name(),
                    "rules", rules.stream().map(AlertRule::json).toList())));
  }

  public static boolean scrapes(Service service) {
    return !scrapePort(service).isEmpty();
  }

  private static String scrapePort(Service service) {
    return service.label("scrapePort").orElse("").strip();
  }

  /** Prometheus finds the tasks by DNS, so it must share a network with the service. */
  private Map<String, @Nullable Object> scrapeJob(Service service) {
    String port = scrapePort(service);
    if (port.isEmpty()) {
      return Map.of();
    }
    if (!port.matches("[1-9]\\d{0,4}") || Integer.parseInt(port) > 65_535) {
      throw new IllegalArgumentException(
          "its label %s must be a port, not %s".formatted(service.labelKey("scrapePort"), port));
    }
    Map<String, @Nullable Object> job =
        Json.object(
            "job_name",
            service.name(),
            "dns_sd_configs",
            List.of(
                Json.object(
                    "names",
                    List.of(domains.privateName(service)),
                    "type",
                    "A",
                    "port",
                    Integer.parseInt(port),
                    "refresh_interval",
                    "15s")));
    // The order must not vary, because Prometheus reloads its configuration after each change.
    new TreeMap<>(
            Map.of(
                "metricsPath", "metrics_path",
                "scrapeInterval", "scrape_interval",
                "scrapeTimeout", "scrape_timeout"))
        .forEach((label, key) -> service.label(label).ifPresent(value -> job.put(key, value)));
    return Json.object("scrape_configs", List.of(job));
  }
}
