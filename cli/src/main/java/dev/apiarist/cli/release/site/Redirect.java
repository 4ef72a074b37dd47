package dev.apiarist.cli.release.site;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.net.URI;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** Where the header {@code Location} sends a browser. */
record Redirect(URI target) {
  /** What browsers accept in an address, and {@link URI} does not. */
  private static final Pattern UNESCAPED =
      Pattern.compile("[^\\w.~:/?@!$&'()*+,;=%-]|%(?!\\p{XDigit}{2})");

  /** The fragment, and a login before the host. No request has them in its address. */
  private static final Pattern UNSENT = Pattern.compile("#.*|(?<=^(?i:https?:)?//)[^/?#]*@");

  /** Reads the header of a page; empty if it is no address. */
  static Optional<Redirect> read(URI page, String location) {
    String escaped =
        UNESCAPED
            .matcher(UNSENT.matcher(location).replaceAll(""))
            .replaceAll(it -> escape(it.group()));
    try {
      // For a query alone, URI would drop the last part of the path.
      URI target = page.resolve(escaped.startsWith("?") ? page.getRawPath() + escaped : escaped);
      return Optional.of(new Redirect(target)).filter(it -> !it.isWeb() || !it.host().isEmpty());
    } catch (IllegalArgumentException noAddress) {
      return Optional.empty();
    }
  }

  /** Whether it leads to one of these hosts, which may begin with {@code *.}. */
  boolean staysWithin(Collection<String> hosts) {
    String host = host();
    return isWeb()
        && hosts.stream()
            .anyMatch(it -> it.startsWith("*.") ? host.endsWith(it.substring(1)) : host.equals(it));
  }

  private boolean isWeb() {
    return String.valueOf(target.getScheme()).matches("(?i)https?");
  }

  /** {@link URI#getHost} has no result for a name with an underscore. */
  private String host() {
    String authority = Objects.requireNonNullElse(target.getRawAuthority(), "");
    return authority.replaceAll(":\\d*$", "").toLowerCase(Locale.ROOT);
  }

  private static String escape(String text) {
    return HexFormat.of().withUpperCase().withPrefix("%").formatHex(text.getBytes(ISO_8859_1));
  }
}
