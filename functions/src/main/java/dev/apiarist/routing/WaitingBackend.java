package dev.apiarist.routing;

import java.util.List;
import java.util.stream.Stream;

/**
 * The second backend of a service that may sleep. It gets the requests while the first has no task.
 * Its backup server refuses every connection, and HAProxy waits a second before each retry. A retry
 * takes a task as soon as one passes its check. So a wake needs no reload.
 *
 * <p>After a reload, the old process resolves no names, and would never find the task. So each
 * process has its own address for the backup server, and the next process listens there. It gets
 * the waiting requests with their next retry. The entry point chooses the addresses.
 */
final class WaitingBackend {
  /** Ends its name. stacks/ingress/reports.sh knows this, and the name of the backup server. */
  static final String SUFFIX = ".waiting";

  /** With more, HAProxy would not wait between retries (haproxy/haproxy {@code src/backend.c}). */
  static final int SERVERS = 1;

  /**
   * Gives a task up as soon as DNS has lost the service, without asking again. Docker stops the
   * task two seconds after that, so requests already wait by then. Docker gives no answer for such
   * a name while public DNS is silent.
   */
  static final String RESOLVERS =
      """
      resolvers sleepers
        nameserver dns 127.0.0.11:53
        accepted_payload_size 8192
        resolve_retries 1
        hold valid 1s
        hold nx 1s
        hold other 1s
        hold timeout 1s
      """;

  /**
   * Before 2.9, HAProxy notices that a client has left only if the frontend has the option too, and
   * a frontend can get it only from its defaults: https://github.com/haproxy/haproxy/issues/2344.
   */
  static final String BEFORE_FRONTEND =
      """
      .if version_before(2.9)
      defaults from common
        option abortonclose
      .endif
      """;

  /** Takes the requests that have waited in the previous process. Only the router can reach it. */
  static final String HANDOVER =
      """
      .if defined(PREVIOUS_ADDRESS)
      frontend held.requests
        bind "${PREVIOUS_ADDRESS}:8405"
        use_backend %[req.hdr(apiarist-held)]
      .endif
      """;

  /** Other backends serve a client that closes only its side of the connection. */
  static final String AFTER_FRONTEND =
      """
      .if version_before(2.9)
      defaults from common
      .endif
      """;

  private static final int SECONDS = 25;
  private static final int MOST_REQUESTS = 250;

  private static final String PAGE =
      "<!DOCTYPE html><meta charset=utf-8><meta http-equiv=refresh content=5><title>Please wait</title>"
          + "<p>This service is not available yet. The page reloads itself.";

  /**
   * Only a refused connection is repeated, so no task gets a request twice. A request is dropped
   * when its client leaves, because that client may send it again. With {@code MAXCONN}, half of
   * the router's connections stay free for other services. In a process's first seconds, the
   * requests of a service that is awake wait here too, so their number has no limit.
   */
  private static final String WAIT =
      """
        option abortonclose
        retries %d
        retry-on conn-failure
        http-error status 503 content-type text/html string "%s" hdr Retry-After 5 hdr Cache-Control no-store
        http-request deny deny_status 503 if { be_conn gt %d } !%4$s
        .if "${MAXCONN-0}"
        http-request deny deny_status 503 if { be_conn gt 1 } { fe_conn(the.router),mul(2) gt "${MAXCONN-0}" } !%4$s
        .endif
        http-request set-header Apiarist-Held %%b
        server asleep "${OWN_ADDRESS-127.0.0.2}:8405" backup\
      """
          .formatted(SECONDS, PAGE, MOST_REQUESTS, FirstSeconds.CONDITION);

  /** The previous process has applied the rules. */
  private static final String SKIP_RULES = "http-request allow if { fe_name -m str held.requests }";

  private WaitingBackend() {}

  /**
   * Returns its section.
   *
   * @param rules those of the first backend
   * @param servers the lines for the service's tasks
   * @param protocol how the line of a server without TLS ends
   */
  static String text(String backend, List<String> rules, String servers, String protocol) {
    List<String> lines = Stream.concat(Stream.of(SKIP_RULES), rules.stream()).toList();
    return HaproxyBackend.section(backend + SUFFIX, lines) + WAIT + protocol + "\n" + servers;
  }

  static boolean isOne(String backend) {
    return backend.endsWith(SUFFIX);
  }
}
