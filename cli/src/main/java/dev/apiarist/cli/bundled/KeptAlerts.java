package dev.apiarist.cli.bundled;

import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.json.Json;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The alerts that users have added to monitoring services. Docker drops labels that no file has.
 */
final class KeptAlerts {
  private static final List<String> SERVICES =
      List.of("prometheus", "alertmanager", "grafana", "node-exporter", "cadvisor");
  private static final Pattern LABEL = Pattern.compile("\\.alert[A-Z]");

  private KeptAlerts() {}

  /** Passes them to {@code deploy.sh}, as the services of another stack file. */
  static void keep(StackState state, Settings settings) {
    Map<String, Object> services = new TreeMap<>();
    for (String service : SERVICES) {
      Map<String, String> labels = new TreeMap<>();
      state.find("monitoring_" + service).ifPresent(it -> labels.putAll(it.service().labels()));
      labels.keySet().removeIf(LABEL.asPredicate().negate());
      if (!labels.isEmpty()) {
        services.put(service, Map.of("deploy", Map.of("labels", labels)));
        settings.note("keeps your alerts on monitoring_" + service);
      }
    }
    settings.setInternal("KEPT_ALERTS", services.isEmpty() ? "" : literal(Json.write(services)));
  }

  /** Docker expands dollar signs, and a locale may allow only ASCII in variables. */
  private static String literal(String json) {
    return json.replace("$", "$$")
        .codePoints()
        .mapToObj(it -> it <= '~' ? Character.toString(it) : "\\U%08X".formatted(it))
        .collect(Collectors.joining());
  }
}
