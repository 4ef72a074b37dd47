package dev.apiarist.cli.release.site;

import java.net.URI;

/**
 * The request for the site's page as a proxy would pass it to a service.
 *
 * @param port that of the containers
 * @param mayBeRewritten whether the proxy may change the path or add a login, so that the service
 *     may refuse this request although the site works
 */
public record DirectRequest(String service, int port, URI page, boolean mayBeRewritten) {
  /** Returns the path with its query. */
  public String target() {
    URI ascii = URI.create(page.toASCIIString());
    return ascii.getRawPath() + (ascii.getRawQuery() == null ? "" : "?" + ascii.getRawQuery());
  }
}
