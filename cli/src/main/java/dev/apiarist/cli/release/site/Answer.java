package dev.apiarist.cli.release.site;

import dev.apiarist.routing.ServiceRoutes;
import java.io.IOException;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.hc.client5.http.classic.methods.HttpGet;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.auth.SystemDefaultCredentialsProvider;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.impl.routing.DefaultProxyRoutePlanner;
import org.apache.hc.client5.http.impl.routing.DefaultRoutePlanner;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.util.Timeout;

/**
 * What a site has answered to one request.
 *
 * @param status 0 without an answer
 * @param text the status with its reason, or why there is no answer
 * @param location has one character for each byte of the header
 * @param service the one to which the router has sent the request; empty if it does not say so
 */
public record Answer(int status, String text, Optional<String> location, Optional<String> service) {
  private static final int LIMIT_SECONDS = 30;

  /** It leaves time for another address of the load balancer. */
  private static final ConnectionConfig CONNECTION =
      ConnectionConfig.custom().setConnectTimeout(Timeout.ofSeconds(10)).build();

  /** An application may send more than the defaults allow, such as a long security policy. */
  private static final Http1Config HEADERS =
      Http1Config.custom().setMaxLineLength(1 << 17).setMaxHeaderCount(1000).build();

  /** Returns an answer that has come without a proxy. */
  public static Answer direct(int status, String text, Optional<String> location) {
    return new Answer(status, text, location, Optional.empty());
  }

  /** Uses HttpClient, because Java's client cannot ask another address than the page's host. */
  static Answer ask(Site site, URI page) {
    HttpGet request = new HttpGet(page.toASCIIString());
    request.setHeader(ServiceRoutes.CHECK_HEADER, "1");
    request.setHeader("Accept", "*/*");
    CompletableFuture.delayedExecutor(LIMIT_SECONDS, TimeUnit.SECONDS).execute(request::cancel);
    try (CloseableHttpClient client = client(site, page)) {
      return client.execute(site.endpoint(page), request, Answer::of);
    } catch (IOException | RuntimeException failed) {
      // A redirect may name any address. One that the client refuses fails the check too.
      String reason =
          request.isCancelled()
              ? "timeout after " + LIMIT_SECONDS + " seconds"
              : failed.getClass().getSimpleName() + ": " + failed.getMessage();
      return new Answer(0, reason, Optional.empty(), Optional.empty());
    }
  }

  /** Whether it is a page or a redirect. */
  boolean isSuccess() {
    return status > 0 && status < 400;
  }

  /** Returns a client that sends one plain request. */
  private static CloseableHttpClient client(Site site, URI page) {
    DefaultRoutePlanner routes =
        site.proxy(page)
            .<DefaultRoutePlanner>map(DefaultProxyRoutePlanner::new)
            .orElseGet(() -> new DefaultRoutePlanner(null));
    return HttpClients.custom()
        .setConnectionManager(
            PoolingHttpClientConnectionManagerBuilder.create()
                .setConnectionFactory(
                    ManagedHttpClientConnectionFactory.builder().http1Config(HEADERS).build())
                .setDefaultConnectionConfig(CONNECTION)
                .build())
        .setRoutePlanner(routes)
        .setDefaultCredentialsProvider(new SystemDefaultCredentialsProvider())
        .setDefaultRequestConfig(RequestConfig.custom().setProtocolUpgradeEnabled(false).build())
        .setUserAgent("apiarist")
        .disableAutomaticRetries()
        .disableRedirectHandling()
        .disableContentCompression()
        .disableCookieManagement()
        .build();
  }

  private static Answer of(ClassicHttpResponse response) {
    return new Answer(
        response.getCode(),
        (response.getCode() + " " + response.getReasonPhrase()).strip(),
        header(response, "Location"),
        header(response, ServiceRoutes.BACKEND_HEADER).map(ServiceRoutes::serviceOfBackend));
  }

  private static Optional<String> header(ClassicHttpResponse response, String name) {
    return Optional.ofNullable(response.getFirstHeader(name)).map(Header::getValue);
  }
}
