package dev.apiarist.cli.release.site;

import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.util.Optional;
import org.apache.hc.client5.http.classic.methods.HttpGet;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.net.URIAuthority;

/** How this machine reaches the routers of a destination. */
public sealed interface Site {
  int HTTP = 80;
  int HTTPS = 443;

  /** Returns the address of its first page, as the application sees it. */
  URI address();

  /** Returns where the request for a page goes. Its header and its TLS name the page's host. */
  HttpHost endpoint(URI page);

  /** Returns the proxy through which this machine asks for a page. */
  Optional<HttpHost> proxy(URI page);

  /** Whether this machine asks the domain, which may lead to another site than the cluster's. */
  default boolean mayLeadElsewhere() {
    return this instanceof OnAws site && site.balancer().isEmpty();
  }

  default boolean hasHttps() {
    return portOf(address()) == HTTPS;
  }

  /** Returns the port at which a router gets the request for a page. */
  static int portOf(URI page) {
    return "https".equals(page.getScheme()) ? HTTPS : HTTP;
  }

  /**
   * A site on AWS.
   *
   * @param balancer is asked in place of the domain, which may still point elsewhere. Empty if the
   *     load balancer is the user's own
   */
  record OnAws(URI address, Optional<String> balancer) implements Site {
    @Override
    public HttpHost endpoint(URI page) {
      // URI has no host for a name with an underscore.
      URIAuthority own = new HttpGet(page).getAuthority();
      return new HttpHost(page.getScheme(), balancer.orElse(own.getHostName()), own.getPort());
    }

    /** It is the proxy for HTTPS, also for a site without a certificate. */
    @Override
    public Optional<HttpHost> proxy(URI page) {
      URI secure = URI.create("https://" + page.getRawAuthority());
      return ProxySelector.getDefault().select(secure).getFirst().address()
              instanceof InetSocketAddress proxy
          ? Optional.of(new HttpHost(proxy.getHostString(), proxy.getPort()))
          : Optional.empty();
    }
  }

  /**
   * A site in the local cloud. Its load balancer has no certificate, so it takes plain HTTP on the
   * port for HTTPS. The router then tells the application that the scheme is HTTPS, as on AWS.
   *
   * @param httpPort the port on 127.0.0.1 that leads to the routers' port 80
   */
  record Local(URI address, int httpPort, int httpsPort) implements Site {
    @Override
    public HttpHost endpoint(URI page) {
      return new HttpHost("http", "127.0.0.1", localPort(page));
    }

    @Override
    public Optional<HttpHost> proxy(URI page) {
      return Optional.empty();
    }

    public int localPort(URI page) {
      return portOf(page) == HTTPS ? httpsPort : httpPort;
    }
  }
}
