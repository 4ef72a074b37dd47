package dev.apiarist.cli.release.site;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Where the header {@code Location} sends a browser. */
record Redirect(URI target) {
  /** What browsers accept in an address, and {@link URI} does not. */
  private static final Pattern UNESCAPED =
      Pattern.compile("[^\\w.~:/?@!$&'()*+,;=%-]|%(?!\\p{XDigit}{2})");

  /** Reads the header of a page; empty if it is no address. */
  static Optional<Redirect> read(URI page, String location) {
    String escaped =
        UNESCAPED.matcher(location.replaceFirst("#.*", "")).replaceAll(it -> escape(it.group()));
    try {
      // For a query alone, URI would drop the last part of the path.
      URI target = page.resolve(escaped.startsWith("?") ? page.getRawPath() + escaped : escaped);
      if (isWeb(target) && target.getHost() == null) {
        return Optional.empty();
      }
      return Optional.of(new Redirect(target));
    } catch (IllegalArgumentException noAddress) {
      return Optional.empty();
    }
  }

  /** Whether it leads to one of these hosts, which may begin with {@code *.}. */
  boolean staysWithin(Collection<String> hosts) {
    if (!isWeb(target)) {
      return false;
    }
    String host = target.getHost().toLowerCase(Locale.ROOT);
    return hosts.stream()
        .anyMatch(it -> it.startsWith("*.") ? host.endsWith(it.substring(1)) : host.equals(it));
  }

  private static boolean isWeb(URI address) {
    return String.valueOf(address.getScheme()).matches("(?i)https?");
  }

  private static String escape(String text) {
    return HexFormat.of().withUpperCase().withPrefix("%").formatHex(text.getBytes(UTF_8));
  }
}
