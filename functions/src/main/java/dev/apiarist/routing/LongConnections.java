package dev.apiarist.routing;

/** HAProxy's settings for streams, WebSockets and HTTP/2. */
final class LongConnections {
  /**
   * At a reload, open connections stay with the old process. Only stacks/ingress/entrypoint.sh sets
   * the variables. The defaults are for any other HAProxy that loads the routes.
   *
   * <p>Browsers open WebSockets over HTTP/1: https://github.com/haproxy/haproxy/issues/3355. With
   * the default window of HTTP/2, an upload sends only 64 KB in a round trip. HAProxy 3.1 enlarges
   * the window itself. A thread's default cache holds only twelve of the large buffers, which costs
   * CPU.
   */
  static final String GLOBAL =
      """
        hard-stop-after "${DRAIN_SECONDS-60}s"
        tune.bufsize "${BUFFER_BYTES-16384}"
        tune.http.maxhdr "${MAX_HEADERS-101}"
        .if version_atleast(2.6)
        h2-workaround-bogus-websocket-clients
        .endif
        .if version_atleast(2.8)
        tune.memory.hot-size 4194304
        .endif
        .if version_before(3.1)
        tune.h2.initial-window-size 1048576
        .endif
      """;

  /**
   * The probes find a dead worker after 20 seconds, unless data is still on its way to it. Each
   * router gets the tasks in another order, so only their addresses give all routers the same hash.
   */
  static final String DEFAULTS =
      """
        option srvtcpka
        srvtcpka-idle 10s
        srvtcpka-intvl 2s
        srvtcpka-cnt 5
        .if version_atleast(3.0)
        hash-type consistent
        default-server hash-key addr
        .endif
      """;

  /** A leaving router's entry point switches {@code has_successor} off, so that name must stay. */
  private static final String IS_PASSED_ON = "is_outdated has_successor { fc_http_major 1 }";

  /**
   * An old process passes late requests to the newest one, unchanged
   * (docs/adr/0190-old-router-processes-pass-requests-on.md). These rules must precede all others.
   * Each process shows its own statistics.
   */
  static final String SKIP_RULES =
      """
        .if defined(DRAIN_SECONDS)
        bind unix@newest.sock accept-proxy
        .endif
        acl is_outdated stopping
        acl has_successor env(DRAIN_SECONDS) -m found
        http-request allow if %s !{ path_beg /.apiarist/stats }
      """
          .formatted(IS_PASSED_ON);

  /** Must precede all routes: see {@link #SKIP_RULES}. */
  static final String PASS_ON = "  use_backend newest.process if " + IS_PASSED_ON + "\n";

  /**
   * The newest process applies the timeouts, and repeats requests. If it has left, the connection
   * closes without an answer, as an idle one may. It must notice a client that leaves: see {@link
   * WaitingBackend}.
   */
  static final String NEWEST_PROCESS =
      """
      backend newest.process
        timeout server "${DRAIN_SECONDS-60}s"
        timeout tunnel "${DRAIN_SECONDS-60}s"
        option abortonclose
        retry-on conn-failure
        errorfile 503 /dev/null
        server newest unix@newest.sock send-proxy
      """;

  private LongConnections() {}

  /** Returns the rule that lets the visitor's side of a stream be silent for so long. */
  static String clientTimeout(String timeout, String condition) {
    return """
          .if version_atleast(2.9)
          http-request set-timeout client %s if %s
          .endif
        """
        .formatted(timeout, condition);
  }
}
