package dev.apiarist.routing;

import static java.util.stream.Collectors.toMap;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceLabels;
import dev.apiarist.settings.KeySuggestion;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The labels of Docker Flow Proxy that the router does not support, with what to do instead
 * (https://github.com/docker-flow/docker-flow-proxy/blob/master/proxy/types.go). {@link
 * ServiceLabels} has the others.
 */
final class UnsupportedLabels {
  /** They may limit who gets an answer. A service with one of them has no route. */
  static final Map<String, String> LIMITS =
      table(
          """
          servicePathExclude: let the service refuse these paths
          backendExtra delReqHeader outboundHostname proxyInstanceName serviceHeader setHeader:
          setReqHeader srcHttpsPort templateBePath templateFePath userAgent verifyClientSsl:
          """);

  /** They protect nothing. The route of the service does without their effect. */
  static final Map<String, String> IGNORED =
      table(
          """
          addResHeader delResHeader setResHeader: let the service do this
          compressionAlgo compressionType redirectFromDomain: let the service do this
          isDefaultBackend: add the path / to the label servicePath
          serviceCert: use the label com.docker.aws.lb.arn
          serviceDomainAlgo serviceDomainMatchAll: *.example.com includes all subdomains
          timeoutClient: set TIMEOUT_CLIENT for the router
          connectionMode: see the label apiarist.reuseConnections
          httpsRedirectCode: use the label apiarist.redirectStatus
          aclName addHeader addReqHeader balanceGroup checkResolvers checkTcp clitcpka:
          debug debugFormat discoveryType httpsPort replicas:
          serviceGroup serviceName userDef:
          """);

  /** The labels for Docker Scaler and Docker Flow Monitor. They do not concern a router. */
  private static final Pattern OTHER = Pattern.compile("(alert|scale|scrape)[A-Z]\\w*");

  private UnsupportedLabels() {}

  private static Map<String, String> table(String lines) {
    return lines
        .lines()
        .map(line -> line.split(":", 2))
        .flatMap(line -> Stream.of(line[0].split(" ")).map(name -> Map.entry(name, line[1])))
        .collect(toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /**
   * Says why a label has no effect on the routes of its service; empty if it may have one.
   *
   * @param key the label without its prefix
   * @param numbers how the labels of the service's ports end
   * @throws IllegalArgumentException with the reason if the service must not have a route
   */
  static Optional<String> reason(Service service, String key, Set<String> numbers) {
    String name = key.replaceFirst("\\.\\d+$", "");
    String number = key.substring(name.length());
    String label = "its label " + service.labelKey(key);
    if (RouteLabels.LIMITS.contains(name) && !number.isEmpty() && !numbers.contains(number)) {
      throw new IllegalArgumentException(label + " needs a label port" + number);
    }
    if (hasWrongPrefix(service, key)) {
      return Optional.of(label + " has no effect on its route: write " + LabelKeys.PREFIX + key);
    }
    if (ServiceLabels.isKnown(name) || OTHER.matcher(name).matches()) {
      return Optional.empty();
    }
    if (IGNORED.containsKey(name)) {
      return Optional.of(label + " has no effect on its route" + advice(IGNORED.get(name)));
    }
    // Docker Flow Proxy has no other labels, so what is not misspelt protects nothing there.
    Set<String> limits = new TreeSet<>(LIMITS.keySet());
    limits.addAll(RouteLabels.LIMITS);
    if (label.contains(LabelKeys.PREFIX) || KeySuggestion.nearest(name, limits).isPresent()) {
      throw new IllegalArgumentException(
          label + " is not supported, so it has no route" + advice(LIMITS.getOrDefault(name, "")));
    }
    return Optional.of(label + " has no effect on its route");
  }

  static boolean hasWrongPrefix(Service service, String key) {
    return RouteLabels.OWN.contains(ServiceLabels.withoutNumber(key))
        && !service.labels().containsKey(LabelKeys.PREFIX + key);
  }

  private static String advice(String text) {
    return text.isEmpty() ? "" : ":" + text;
  }
}
