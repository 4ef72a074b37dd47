package dev.apiarist.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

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

  /** The stacks that commands of Apiarist deploy. Each constant has the name of its command. */
  public enum Bundled {
    ROUTER("ingress", "router"),
    MONITORING("monitoring", "prometheus"),
    LOGGING("logging", "victorialogs"),
    EXAMPLE("example", "app");

    private final String stack;
    private final String service;

    Bundled(String stack, String service) {
      this.stack = stack;
      this.service = stack + "_" + service;
    }

    public String stack() {
      return stack;
    }

    /** Returns the full name of its main service. */
    public String service() {
      return service;
    }

    /** Whether no project may have this name. Users may have a {@code logging} of their own. */
    public static boolean isReserved(String stack) {
      return Stream.of(values()).anyMatch(it -> it != LOGGING && it.stack.equals(stack));
    }

    /** Whether the deployed stack of this name is ours. Our {@code logging} has a known store. */
    public static boolean isDeployedAs(String stack, List<Service> services) {
      return stack.equals(LOGGING.stack)
          ? services.stream().anyMatch(Bundled::isLogStore)
          : isReserved(stack);
    }

    private static boolean isLogStore(Service service) {
      return service.name().equals(LOGGING.service)
          && service.mounts().stream()
              .anyMatch(it -> it.source().equals("logging_logs") && it.target().equals("/logs"));
    }
  }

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
