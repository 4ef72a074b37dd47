package dev.apiarist.docker;

import com.github.dockerjava.transport.DockerHttpClient;
import dev.apiarist.cluster.port.ManagerEngine;
import dev.apiarist.cluster.port.SwarmClient;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** Connects to the managers' Docker API with mutual TLS on port 2376. */
public record DockerSwarmClientFactory(Function<String, DockerHttpClient> transport, Limits limits)
    implements SwarmClient.Factory {
  /**
   * @param credentials called once, before the first request
   */
  public DockerSwarmClientFactory(Supplier<Credentials> credentials) {
    this(credentials, Limits.STANDARD);
  }

  public DockerSwarmClientFactory(Supplier<Credentials> credentials, Limits limits) {
    this(new MutualTlsTransport(credentials, limits), limits);
  }

  /** Connects to one manager in another way, such as a Docker context. */
  public static DockerSwarmClient connect(DockerHttpClient manager) {
    return new DockerSwarmClientFactory(address -> manager, Limits.STANDARD)
        .connect(List.of("docker"));
  }

  /**
   * {@inheritDoc}
   *
   * <p>An address may also be {@code host:port}. Use the result for one invocation only, because it
   * remembers the leader and the managers that failed. It is not thread-safe.
   */
  @Override
  public DockerSwarmClient connect(List<String> addresses) {
    List<EngineClient> engines =
        new LinkedHashSet<>(addresses)
            .stream().map(address -> new EngineClient(address, transport)).toList();
    return new DockerSwarmClient(
        new ManagerPool(engines, limits.total(), System::nanoTime), limits.conflicts());
  }

  @Override
  public ManagerEngine engine(String address) {
    return new DockerManagerEngine(
        address,
        new EngineClient(address, transport),
        new EngineClient(address, this::patientTransport));
  }

  /** Other transports have no time limit of ours. */
  private DockerHttpClient patientTransport(String address) {
    DockerHttpClient usual = transport.apply(address);
    return usual instanceof MutualTlsDockerHttpClient tls
        ? new MutualTlsDockerHttpClient(address, tls.sockets(), limits.patient())
        : usual;
  }

  /** Managers and invocations share one socket factory, so connections are reused. */
  private static final class MutualTlsTransport implements Function<String, DockerHttpClient> {
    private final Supplier<Credentials> credentials;
    private final Limits limits;
    private @Nullable SSLSocketFactory sockets;

    MutualTlsTransport(Supplier<Credentials> credentials, Limits limits) {
      this.credentials = credentials;
      this.limits = limits;
    }

    @Override
    public synchronized DockerHttpClient apply(String address) {
      if (sockets == null) {
        sockets = MutualTls.context(credentials.get()).getSocketFactory();
      }
      return new MutualTlsDockerHttpClient(address, sockets, limits);
    }
  }

  /**
   * The credentials for the managers' Docker API, as PEM.
   *
   * @param caCertificate the certificates of the only trusted CA
   * @param certificate the client certificate, with its chain if it has one
   * @param key the private key: PKCS#8, elliptic curve
   */
  public record Credentials(String caCertificate, String certificate, String key) {
    @Override
    public String toString() {
      return "Credentials[key hidden]";
    }
  }

  /**
   * Limits the time and memory that a faulty manager can cost.
   *
   * @param exchange the timeout for the start of a response, and for each pause within it
   * @param total the time after which no further manager is tried, for one call of {@code
   *     SwarmClient}; also the timeout for one complete response
   * @param conflicts how often a change is tried while others change the same object
   */
  public record Limits(
      Duration connect, Duration exchange, Duration total, long answerBytes, int conflicts) {
    /**
     * The standard limits.
     *
     * <ul>
     *   <li>5 seconds for a response, because a manager without a leader blocks for up to 20
     *       seconds instead of reporting that.
     *   <li>20 seconds in total, because the tasks of a large swarm are read as a stream: 30,000
     *       tasks are 45 MB.
     * </ul>
     */
    public static final Limits STANDARD =
        new Limits(
            Duration.ofSeconds(2), Duration.ofSeconds(5), Duration.ofSeconds(20), 96L << 20, 5);

    /** A restart waits for such a blocked request, and then up to 15 seconds for the manager. */
    Limits patient() {
      Duration restart = Duration.ofSeconds(45);
      return new Limits(connect, restart, restart, answerBytes, conflicts);
    }
  }
}
