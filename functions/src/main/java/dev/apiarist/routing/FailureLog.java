package dev.apiarist.routing;

/** The rules with which HAProxy logs responses with a status 5xx, including its own. */
final class FailureLog {
  private static final int LINES_PER_SECOND = 10;

  /**
   * The request is noted before a backend changes its path. Query strings and path parameters may
   * have secrets. The threads count lines without a lock, so a few more can pass.
   *
   * <p>Only {@code http-after-response} sees HAProxy's own responses. Before version 2.8 it cannot
   * set the log level, so the converter {@code debug} prints the line
   * (https://github.com/haproxy/haproxy/blob/v3.2.0/doc/configuration.txt).
   */
  static final String RULES =
      """
        .if version_atleast(2.6)
        http-request set-var-fmt(txn.request) "%[method,bytes(0,20)] %[req.hdr(host),bytes(0,100)]%[path,field(1,';#'),bytes(0,200)]"
        acl failed status ge 500
        acl noted var(txn.request) -m found
        acl same_second date,sub(proc.second) le 0
        acl within_limit var(proc.lines) -m int le LIMIT
        http-after-response set-var(proc.lines) int(0) if failed !same_second
        http-after-response set-var(proc.second) date if failed !same_second
        http-after-response set-var(proc.lines) var(proc.lines),add(1) if failed noted
        .endif
        .if version_atleast(2.8)
        log stdout format raw daemon err
        option dontlog-normal
        log-format "%ST %b %[var(txn.request)] task=%si ms=%Ta end=%ts"
        http-after-response set-log-level err if failed noted within_limit
        .elif version_atleast(2.6)
        http-after-response set-var-fmt(txn.line) "%[status] %b %[var(txn.request)] task=%si" if failed
        http-after-response set-var(txn.line) var(txn.line),debug(failed,stdout) if failed noted within_limit
        .endif
      """
          .replace("LIMIT", Integer.toString(LINES_PER_SECOND));

  private FailureLog() {}
}
