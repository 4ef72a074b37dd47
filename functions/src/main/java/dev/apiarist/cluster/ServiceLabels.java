package dev.apiarist.cluster;

import java.util.List;

/** The service labels that Apiarist knows, without their prefix. Some can end with a number. */
public final class ServiceLabels {
  public static final List<String> NAMES =
      List.of(
          """
          scaleMin scaleMax scaleUpBy scaleDownBy scaleDownAfter schedule
          queue queuePerTask metric metricPerTask metricIfEmpty requests
          cpu memory reschedule protect evacuate
          evacuating surge relieved previousImage promotedFrom
          port servicePath serviceDomain pathType srcPort reqMode
          reqPathSearch reqPathReplace reqPathSearchReplace
          httpsOnly redirectWhenHttpProto redirectUnlessHttpsProto denyHttp
          users usersSecret usersPassEncrypted ignoreAuthorization allowedMethods deniedMethods
          timeoutServer timeoutTunnel sessionType balance maxConnections sslVerifyNone
          alertName alertIf alertFor alertLabels alertAnnotations alertPersistent
          scrapePort scrapeInterval scrapeTimeout scrapeType metricsPath
          notify distribute shortName nodeInfo\
          """
              .split("\\s+"));

  private ServiceLabels() {}

  public static boolean isKnown(String name) {
    return NAMES.contains(name.replaceFirst("\\.\\d+$", ""));
  }
}
