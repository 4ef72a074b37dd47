package dev.apiarist.routing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rules against paths that HAProxy and the server behind it read differently. Routes compare a path
 * as it was sent, but many servers take {@code /%61dmin}, {@code //admin} or {@code /Admin;a} for
 * {@code /admin}.
 *
 * <p>Such a request is refused. Routing it by its decoded path would be unsafe too: {@code
 * //public/admin} would get the access of {@code /public}, and be {@code /admin} for a server that
 * reads it as a URL (https://url.spec.whatwg.org/#relative-slash-state).
 */
final class PathSpellings {
  /**
   * Refuses a path with a segment {@code ..}, as some servers resolve it, also if it is encoded or
   * has a parameter. The request would reach a path that belongs to another route or to none. A
   * wrong escape or a NUL would hide the segment from {@code url_dec} or the regular expression.
   */
  static final String NO_PARENT_SEGMENTS =
      "http-request deny deny_status 400 if { path,url_dec -m reg '(^|[/\\\\])\\.\\.([/\\\\;]|$)' }"
          + " || { path -m sub %00 } || { path -m found } !{ path,url_dec -m found }";

  /** HAProxy's double quotes and the regular expression each halve the backslashes. */
  private static final String BACKSLASH = "\\".repeat(4);

  private static final String NO_PARAMETERS = "regsub(';[^/]*',,g)";

  /** Ends with a slash, and merges slashes and the dots between. */
  private static final String MERGE =
      "concat(/),regsub('" + BACKSLASH + "',/,g),regsub('/[./]*/',/,g)";

  /** The variables that {@link #READ} sets. */
  static final List<String> READINGS = List.of("txn.path", "txn.url_path", "txn.proxied_path");

  /**
   * Stores how servers may read the path: as a path, as a URL that begins with a host, and behind a
   * proxy that decodes it before the server removes parameters. A decoded path can have any byte,
   * so the variables are hexadecimal.
   */
  static final String READ =
      """
        http-request set-var(txn.path) "path,%1$s,url_dec,%2$s,lower,hex"
        http-request set-var(txn.url_path) "path,regsub('^/[/%3$s]+[^/%3$s]*',),%1$s,url_dec,%2$s,lower,hex"
        http-request set-var(txn.proxied_path) "path,url_dec,%1$s,%2$s,lower,hex"
      """
          .formatted(NO_PARAMETERS, MERGE, BACKSLASH);

  private static final Pattern ESCAPE = Pattern.compile("%(\\p{XDigit}{2})");
  private static final Pattern CAPITAL = Pattern.compile("[A-Z]");

  private PathSpellings() {}

  /** Returns how the {@link #READINGS} begin for all spellings of the paths with a prefix. */
  static String asRead(String prefix) {
    String lower =
        CAPITAL.matcher(normalize(prefix)).replaceAll(it -> it.group().toLowerCase(Locale.ROOT));
    return HexFormat.of().withUpperCase().formatHex(lower.getBytes(ISO_8859_1));
  }

  /** Whether a path begins with a prefix in the first of the {@link #READINGS}. */
  static boolean mayBeginWith(String path, String prefix) {
    String beginning = normalize(prefix);
    return normalize(path.replaceAll(";[^/]*", "") + "/")
        .regionMatches(true, 0, beginning, 0, beginning.length());
  }

  /** Reads the path of a label as {@link #READ} reads a request's. Each character is one byte. */
  static String normalize(String path) {
    return ESCAPE
        .matcher(path)
        .replaceAll(
            it -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(it.group(1), 16))))
        .replace('\\', '/')
        .replaceAll("/[./]*/", "/");
  }
}
