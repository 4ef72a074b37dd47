package dev.apiarist.cli.release.site;

import dev.apiarist.cluster.Service;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The labels of a service for Traefik, Docker Flow Proxy or Caddy. */
record ProxyLabels(List<Map.Entry<String, String>> labels) {
  static ProxyLabels of(Service service) {
    return new ProxyLabels(
        service.labels().entrySet().stream()
            .filter(it -> it.getKey().matches("(traefik\\.|com\\.df\\.service|caddy).*"))
            .toList());
  }

  boolean exist() {
    return !labels.isEmpty();
  }

  boolean name(String host) {
    return labels.stream()
        .map(it -> it.getValue().toLowerCase(Locale.ROOT))
        .anyMatch(it -> List.of(it.split("[^\\w.-]+", -1)).contains(host));
  }

  /** Whether they can apply to any host. A pattern for hosts counts as any. */
  boolean matchAnyHost() {
    return exist() && labels.stream().noneMatch(ProxyLabels::listsHosts);
  }

  private static boolean listsHosts(Map.Entry<String, String> label) {
    return label.getValue().contains("Host(")
        || label.getKey().matches("com\\.df\\.serviceDomain.*|caddy(_\\d+)?");
  }
}
