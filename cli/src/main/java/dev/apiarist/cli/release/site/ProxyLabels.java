package dev.apiarist.cli.release.site;

import dev.apiarist.cluster.Service;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The labels of a service for Traefik, Docker Flow Proxy or Caddy. */
record ProxyLabels(List<Map.Entry<String, String>> labels) {
  private static final Pattern TRAEFIK_PATH = Pattern.compile("Path(?:Prefix)?\\([`\"]([^`\"]+)");

  private static final Pattern PORT =
      Pattern.compile(
          "(?i)(?:^traefik\\.(?:http\\..*\\.server\\.)?port=|^com\\.df\\.port(?:\\.\\d+)?=|\\{\\{ *upstreams )(\\d{1,5})\\b");

  private static final Pattern OTHER_PROTOCOL =
      Pattern.compile("(?i)(\\.scheme=|\\.protocol=|upstreams )(https|h2c)|fastcgi");

  /** Whether a label of any proxy, also of the router, may change a request on its way. */
  static boolean mayRewrite(Service service) {
    return service.labels().keySet().stream()
        .anyMatch(
            it -> it.matches("(?i).*(middlewares|reqPath|Strip|handle_path|rewrite|\\.uri).*"));
  }

  static ProxyLabels of(Service service) {
    return new ProxyLabels(
        service.labels().entrySet().stream()
            .filter(it -> it.getKey().matches("(traefik\\.|com\\.df\\.(service|port)|caddy).*"))
            .toList());
  }

  boolean exist() {
    return !labels.isEmpty();
  }

  boolean nameHost(String host) {
    return labels.stream()
        .map(it -> it.getValue().toLowerCase(Locale.ROOT))
        .anyMatch(it -> List.of(it.split("[^\\w.-]+", -1)).contains(host));
  }

  /** Whether they can apply to any host. A pattern for hosts counts as any. */
  boolean matchAnyHost() {
    return exist() && labels.stream().noneMatch(ProxyLabels::listsHosts);
  }

  /** Returns the length of their longest path that matches: 0 without paths, -1 if none does. */
  int matchedLength(String path) {
    List<String> prefixes =
        labels.stream().flatMap(ProxyLabels::paths).map(it -> it.equals("/") ? "" : it).toList();
    int withoutMatch = prefixes.isEmpty() ? 0 : -1;
    return prefixes.stream()
        .filter(path::startsWith)
        .mapToInt(String::length)
        .max()
        .orElse(withoutMatch);
  }

  /** Returns the port at which the containers get plain HTTP/1, if the labels name just one. */
  Optional<Integer> port() {
    if (labels.stream().anyMatch(it -> OTHER_PROTOCOL.matcher(it.toString()).find())) {
      return Optional.empty();
    }
    List<Integer> ports =
        labels.stream()
            .flatMap(it -> PORT.matcher(it.toString()).results())
            .map(it -> Integer.valueOf(it.group(1)))
            .distinct()
            .toList();
    return ports.size() == 1 ? Optional.of(ports.getFirst()) : Optional.empty();
  }

  private static Stream<String> paths(Map.Entry<String, String> label) {
    if (label.getKey().startsWith("com.df.servicePath")) {
      return Stream.of(label.getValue().split("\\s*,\\s*", -1));
    }
    return TRAEFIK_PATH.matcher(label.getValue()).results().map(it -> it.group(1));
  }

  private static boolean listsHosts(Map.Entry<String, String> label) {
    return label.getValue().contains("Host(")
        || label.getKey().matches("com\\.df\\.serviceDomain.*|caddy(_\\d+)?");
  }
}
