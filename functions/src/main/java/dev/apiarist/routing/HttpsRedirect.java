package dev.apiarist.routing;

/** Decides which routes send their visitors from HTTP to HTTPS. */
final class HttpsRedirect {
  private HttpsRedirect() {}

  /**
   * Returns whether a route redirects. One with a password does so unasked if there is a
   * certificate. Without one, only its owner knows whether a proxy in front terminates TLS.
   *
   * @throws IllegalArgumentException with the line to add if a password would travel in the clear
   */
  static boolean isNeeded(RouteLabels labels, boolean hasPassword, Certificate certificate) {
    boolean isAskedFor =
        labels.isOn("httpsOnly")
            || labels.isOn("redirectWhenHttpProto")
            || labels.isOn("redirectUnlessHttpsProto");
    if (isAskedFor || !hasPassword || labels.isOn("denyHttp")) {
      return isAskedFor;
    }
    return switch (certificate) {
      case UNKNOWN -> false;
      case PRESENT -> {
        if (labels.text("srcPort").strip().equals("80")) {
          throw labels.refusal(
              "srcPort", "would let its password travel over plain HTTP: remove that label");
        }
        labels.ignore("httpsOnly", "beside a password and a certificate");
        yield true;
      }
      case ABSENT -> {
        if (labels.text("httpsOnly").isEmpty()) {
          throw new IllegalArgumentException(
              "its password would travel over plain HTTP, because the cluster has no known certificate."
                  + " Set ingress.domain, or set the label apiarist.httpsOnly: \"true\" if your"
                  + " own proxy terminates TLS. To accept plain HTTP, set apiarist.httpsOnly: \"false\"");
        }
        yield false;
      }
    };
  }
}
