package dev.apiarist.bootstrap;

import dev.apiarist.cluster.Hash;
import dev.apiarist.cluster.group.TagLabelMapping;
import dev.apiarist.json.Json;
import dev.apiarist.node.ExistingSwarm;
import dev.apiarist.node.NodeLifecyclePolicy;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.settings.Section;
import dev.apiarist.settings.ServiceRole;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The settings for instances that join a cluster.
 *
 * @param cluster the cluster's name
 * @param labels the mapping of tags to engine labels
 * @param environment the mapping of tags to environment variables for workloads
 * @param registryMirror the URL of a mirror of Docker Hub for all nodes
 * @param registries private registries by host and port: {@link #INSECURE}, or the certificates of
 *     their authority
 * @param engineMetrics whether engines have metrics for Prometheus
 * @param usageInterval how often nodes report their use; empty if they do not
 * @param dockerVersion see {@link #readDockerVersion}
 * @param joinTimeout the time from the launch event until the node must be Ready
 * @param existingSwarm the swarm that the cluster joins; empty if it creates its own
 * @param dataPort the UDP port of the overlay networks
 * @param roles the IAM roles for containers
 */
public record EnrollSettings(
    String cluster,
    TagLabelMapping labels,
    EnvironmentMapping environment,
    Optional<String> registryMirror,
    Map<String, String> registries,
    boolean engineMetrics,
    Optional<Duration> usageInterval,
    String dockerVersion,
    Duration joinTimeout,
    Optional<ExistingSwarm> existingSwarm,
    int dataPort,
    List<ServiceRole> roles) {
  /** Marks a registry without TLS, or with a certificate that is not checked. */
  static final String INSECURE = "insecure";

  private static final String NAME = "[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?";

  private static final Pattern REGISTRY =
      Pattern.compile(NAME + "(\\." + NAME + ")*(:(?<port>[1-9]\\d{0,4}))?");

  private static final Pattern CERTIFICATES =
      Pattern.compile(
          "(-----BEGIN CERTIFICATE-----[A-Za-z0-9+/=\\s]+-----END CERTIFICATE-----\\s*)+");

  private static final Duration TIME_TO_REPORT = Duration.ofMinutes(1);

  /** Reads the settings of the cluster's instances. */
  public static EnrollSettings read(String cluster, Section root) {
    Optional<String> registryMirror =
        root.value(
            "registryMirror",
            url -> {
              // The engine does not start with a mirror that has a path.
              if (!url.matches("https?://.+") || !isRegistry(url.replaceFirst(".*?//", ""))) {
                throw new IllegalArgumentException("is not a URL such as http://127.0.0.1:5001");
              }
              return url;
            });
    NodeLifecyclePolicy policy = NodeLifecyclePolicy.read(root);
    return new EnrollSettings(
        cluster,
        policy.tagLabels(),
        EnvironmentMapping.read(root),
        registryMirror,
        root.section("registries", EnrollSettings::readRegistries),
        readEngineMetrics(root.section("metrics")),
        readUsageInterval(root),
        readDockerVersion(root.section("image")),
        policy.joinTimeout(),
        policy.existingSwarm(),
        ExistingSwarm.readDataPort(root.section("swarm")),
        ServiceRole.readAll(root));
  }

  /** Reads a key of the section {@code metrics}. */
  public static boolean readEngineMetrics(Section metrics) {
    return metrics.isTrue("engine", false);
  }

  /** Reads a key of the section {@code metrics}. */
  public static boolean readMeasuresUsage(Section metrics) {
    return metrics.isTrue("usage", true);
  }

  /** Nodes report twice as often as the controller reads, so one lost report leaves no gap. */
  private static Optional<Duration> readUsageInterval(Section root) {
    Duration reading = root.section("capacity", CapacitySettings::readCluster).use().interval();
    return readMeasuresUsage(root.section("metrics"))
        ? Optional.of(Duration.ofSeconds(Math.max(1, reading.toSeconds() / 2)))
        : Optional.empty();
  }

  /**
   * Reads a key of the section {@code image}.
   *
   * @return how the version of Docker's package starts, such as {@code 28.5.} or {@code 28.5.2-};
   *     empty for the distribution's own
   */
  public static String readDockerVersion(Section image) {
    return image
        .value(
            "docker",
            Section.matching("\\d+\\.\\d+(\\.\\d+)?", "is not a version such as 28.5 or 28.5.2"))
        .map(version -> version + (version.matches(".*\\..*\\..*") ? "-" : "."))
        .orElse("");
  }

  /** The engine does not start with an invalid name or port. */
  private static boolean isRegistry(String host) {
    Matcher name = REGISTRY.matcher(host);
    return name.matches()
        && Integer.parseInt(Optional.ofNullable(name.group("port")).orElse("1")) <= 65_535;
  }

  private static Map<String, String> readRegistries(Section section) {
    Map<String, String> registries = section.texts();
    registries.forEach(
        (host, value) -> {
          if (!isRegistry(host)) {
            throw section.refusalAt(
                host, host + ": is not a registry such as images.example.com:5000");
          }
          if (!value.equals(INSECURE) && !CERTIFICATES.matcher(value).matches()) {
            throw section.refusalAt(
                host,
                host
                    + ": is neither the word \"insecure\" nor the certificate of an authority,"
                    + " which begins with -----BEGIN CERTIFICATE-----");
          }
        });
    return registries;
  }

  /**
   * Returns a hash of the settings that a node gets only when it boots. Another text for the same
   * settings would make all nodes out of date.
   *
   * @param tags the group's tags from the configuration
   * @param hasVolumes whether nodes mount block volumes
   */
  public String hash(Map<String, String> tags, boolean hasVolumes) {
    String text =
        Json.write(
            List.of(
                registryMirror.orElse(""),
                new TreeMap<>(registries),
                engineMetrics,
                usageInterval.map(Duration::toSeconds).orElse(0L),
                dockerVersion,
                new TreeMap<>(labels.apply(tags).labels()),
                environment.resolve(tags).values(),
                hasVolumes));
    return HexFormat.of().formatHex(Hash.sha256(text), 0, 8);
  }

  List<String> insecureRegistries() {
    return registries.entrySet().stream()
        .filter(registry -> registry.getValue().equals(INSECURE))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns the certificates for {@code node.sh}: {@code host certificate#} for each registry. */
  String registryAuthorities() {
    return registries.entrySet().stream()
        .filter(registry -> !registry.getValue().equals(INSECURE))
        .map(registry -> registry.getKey() + " " + registry.getValue() + "#")
        .collect(Collectors.joining());
  }

  /**
   * How long an instance retries. It stops before the join timeout, so that it can still report its
   * error.
   */
  Duration retryPeriod() {
    return joinTimeout.minus(TIME_TO_REPORT);
  }
}
