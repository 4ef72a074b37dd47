package dev.apiarist.cluster.dns;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A name under which Docker's DNS server has the tasks of a service.
 *
 * <p>That server knows {@code tasks.SERVICE} only while the service has a task in one of the
 * client's networks. Otherwise it asks public DNS (moby/moby {@code daemon/libnetwork/resolver.go}:
 * {@code serveDNS}), where a stranger can own {@code tasks.app}. With a network at its end, as in
 * {@code tasks.app.proxy}, Docker looks only in that network ({@code daemon/libnetwork/sandbox.go}:
 * {@code ResolveName}).
 */
public record TasksDomain(String service, Optional<String> network) {
  /** The advice for a domain that could be public, or also belongs to another service. */
  public static final String REMEDY =
      "deploy the service in a stack, or give it a new name with a hyphen";

  private static final Pattern LIKE_TOP_LEVEL_DOMAIN = Pattern.compile("(?i)[a-z]+|xn--.*");

  /**
   * Docker minds the case of a network's name, but HAProxy asks in lower case (haproxy/haproxy
   * {@code src/resolvers.c}: {@code resolv_str_to_dn_label}).
   */
  private static final Pattern USABLE_NETWORK = Pattern.compile("[a-z0-9_-]{1,63}");

  static TasksDomain inAnyNetwork(String service) {
    return new TasksDomain(service, Optional.empty());
  }

  /** Returns whether a domain that ends with this network's name works, and is not public. */
  static boolean canEndWith(String network) {
    return Stream.of(BundledClient.values()).anyMatch(it -> it.network().equals(network))
        || (USABLE_NETWORK.matcher(network).matches()
            && !LIKE_TOP_LEVEL_DOMAIN.matcher(network).matches());
  }

  public String name() {
    return "tasks." + service + network.map("."::concat).orElse("");
  }

  /** Returns whether a stranger could own it. */
  public boolean couldBePublic() {
    return network.isEmpty() && LIKE_TOP_LEVEL_DOMAIN.matcher(service).matches();
  }
}
