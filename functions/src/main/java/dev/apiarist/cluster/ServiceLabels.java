package dev.apiarist.cluster;

import java.util.List;
import java.util.stream.Stream;

/** The service labels that Apiarist knows, without their prefix. Some can end with a number. */
public final class ServiceLabels {
  /** A service can have several of these, with {@code .1}, {@code .2} and so on. */
  public static final List<String> NUMBERED =
      List.of(
          """
          schedule queue queuePerTask metric metricPerTask metricIfEmpty
          port servicePath serviceDomain pathType srcPort reqMode
          reqPathSearch reqPathReplace reqPathSearchReplace
          httpsOnly redirectWhenHttpProto redirectUnlessHttpsProto denyHttp
          users usersSecret usersPassEncrypted ignoreAuthorization allowedMethods deniedMethods
          timeoutServer timeoutTunnel sessionType balance maxConnections sslVerifyNone
          protocol reuseConnections repeatRequests redirectStatus
          alertName alertIf alertFor alertLabels alertAnnotations alertPersistent\
          """
              .split("\\s+"));

  private static final String SINGLE =
      """
      scaleMin scaleMax scaleUpBy scaleDownBy scaleDownAfter autoscale sleepAfter
      requests cpu memory reserve warmUp cron runTimeout reschedule protect evacuate kind migration accept
      evacuating surge relieved previousImage promotedFrom resumed runUntil dataPin disposable
      scrapePort scrapeInterval scrapeTimeout scrapeType metricsPath errorAlarm
      notify distribute shortName nodeInfo\
      """;

  public static final List<String> NAMES =
      Stream.concat(Stream.of(SINGLE.split("\\s+")), NUMBERED.stream()).toList();

  private ServiceLabels() {}

  public static boolean isKnown(String name) {
    return NAMES.contains(withoutNumber(name));
  }

  public static String withoutNumber(String name) {
    return name.replaceFirst("\\.\\d+$", "");
  }

  /**
   * Returns a service's labels of this name, such as {@code queue} and {@code queue.2}. An empty
   * value switches a label off, as a variable in a stack file may do.
   */
  public static List<String> named(Service service, String name) {
    return service.labels().keySet().stream()
        .filter(key -> key.contains(name))
        .map(key -> key.substring(key.indexOf(name)))
        .filter(it -> (NUMBERED.contains(name) ? withoutNumber(it) : it).equals(name))
        .filter(it -> !service.label(it).orElse("").isBlank())
        .distinct()
        .sorted()
        .toList();
  }
}
