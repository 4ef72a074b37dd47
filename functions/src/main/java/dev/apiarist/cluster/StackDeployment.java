package dev.apiarist.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/**
 * Recognizes a {@code docker stack deploy} that may still be running. That command reads the
 * versions of all services first and then updates one after the other. It fails half-way with
 * "update out of sequence" if one has changed meanwhile (docker/cli {@code
 * cli/command/stack/deploy_composefile.go}: {@code deployServices}).
 *
 * <p>Swarm shows nothing before the first update, so waiting only makes this failure rarer.
 */
public final class StackDeployment {
  /** The label with the name of a service's stack. */
  public static final String NAMESPACE = "com.docker.stack.namespace";

  /** The stacks that commands of Apiarist deploy. */
  public static final Set<String> BUNDLED = Set.of("ingress", "monitoring", "example");

  /** The label with the expiry of the config by which {@code ./apiarist stack} locks a stack. */
  public static final String LOCK_EXPIRY = "apiarist.lock.expires";

  /** The command asks the registry for each service's image, which can take this long. */
  private static final Duration TIME_PER_SERVICE = Duration.ofSeconds(30);

  private StackDeployment() {}

  /** Whether a service of this service's stack was deployed a moment ago, and others may follow. */
  public static boolean isInProgress(Service service, List<Service> all, Instant now) {
    String name = service.labels().get(NAMESPACE);
    List<Service> stack =
        all.stream().filter(it -> name != null && name.equals(it.labels().get(NAMESPACE))).toList();
    return stack.size() > 1
        && stack.stream()
            .flatMap(it -> it.deployedAt().stream())
            // A manager's clock may be ahead.
            .anyMatch(at -> Duration.between(at, now).abs().compareTo(TIME_PER_SERVICE) < 0);
  }
}
