package dev.apiarist.infra.config;

import static dev.apiarist.settings.Addresses.CERTIFICATE;
import static dev.apiarist.settings.Addresses.DOMAIN;
import static dev.apiarist.settings.Addresses.ZONE;

import dev.apiarist.cluster.PortRange;
import dev.apiarist.settings.Conflict;
import dev.apiarist.settings.Quantities;
import dev.apiarist.settings.Section;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The load balancer for traffic from the internet.
 *
 * @param group the worker group behind the load balancer
 * @param publish the ports that services open when they publish them
 * @param from the addresses that may connect
 * @param zones in how many of the network's first zones it is; empty for all
 * @param domain the name of the cluster's services; requires a zone or a certificate
 * @param zone the Route 53 zone for the domain's records and, unless there is a certificate, for a
 *     new one
 * @param certificate the ARN of an existing certificate for port 443
 */
public record IngressConfig(
    Name group,
    List<Port> ports,
    Optional<PortRange> publish,
    List<Ipv4Block> from,
    Optional<Integer> zones,
    Optional<String> domain,
    Optional<String> zone,
    Optional<String> certificate) {
  /** The port whose service is checked by HTTP. */
  public static final Port HTTP = new Port(80, Protocol.TCP);

  public static final Port HTTPS = new Port(443, Protocol.TCP);

  /**
   * A load balancer has at most 50 listeners
   * (https://docs.aws.amazon.com/elasticloadbalancing/latest/network/load-balancer-limits.html).
   * The workers' security group has at most 60 rules, and the cluster itself needs 10 of them.
   */
  private static final int MOST_RULES = 50;

  /** A range is open for TCP and UDP. */
  private static final int RULES_OF_RANGE = 2;

  private static final Set<Integer> INTERNAL = Set.of(22, 2375, 2376, 2377, 4789, 7946);

  /**
   * The ports of tools without a login: Grafana, the registry and its mirror, Prometheus,
   * Alertmanager, the engines' metrics and VictoriaLogs.
   */
  private static final Set<Integer> PRIVATE = Set.of(3000, 5000, 5001, 9090, 9093, 9323, 9428);

  public IngressConfig {
    ports = List.copyOf(ports);
    from = List.copyOf(from);
    domain = domain.map(name -> name.toLowerCase(Locale.ROOT).replaceFirst("\\.$", ""));
    requirePorts(ports);
    if (publish.isPresent()) {
      requireFree(publish.get(), ports);
    }
    if (from.isEmpty()) {
      throw new Conflict(List.of(), "from: is empty: list at least one block, such as 0.0.0.0/0");
    }
    require(DOMAIN, "domain", domain, "a domain such as shop.example.com");
    require(ZONE, "zone", zone, "the ID of a Route 53 zone such as Z0123456789ABC");
    require(CERTIFICATE, "certificate", certificate, "the ARN of a certificate in ACM");
    if (domain.isPresent() && zone.isEmpty() && certificate.isEmpty()) {
      throw new Conflict(
          List.of("ingress.zone", "ingress.certificate"),
          "domain: "
              + domain.get()
              + ": add the ID of its Route 53 zone as zone, or the ARN of its certificate as"
              + " certificate");
    }
    if (zone.isPresent() && domain.isEmpty()) {
      throw new Conflict(
          List.of("ingress.domain"),
          "zone: " + zone.get() + ": add the name that its records should have as domain");
    }
    if (certificate.isPresent() && !ports.contains(HTTPS)) {
      throw new IllegalArgumentException("certificate: is for port 443: add 443 to ports");
    }
  }

  static IngressConfig read(Section section) {
    IngressConfig config =
        new IngressConfig(
            section.required("group", "the name of a group with `min: 1`", Name::new),
            section.values("ports", List.of("80", "443"), Port::parse),
            section.value("publish", PortRange::parse),
            section.values("from", List.of("0.0.0.0/0"), Ipv4Block::parse),
            section.optional(Quantities.INTEGER, "zones", 1, 6),
            section.text("domain"),
            section.text("zone"),
            section.text("certificate"));
    if (readHttp2(section).orElse(false) && !config.hasCertificate()) {
      throw new Conflict(
          List.of("ingress.zone", "ingress.certificate", "ingress.ports"),
          "http2: browsers use it only with HTTPS: add zone or certificate, and keep 443 in ports");
    }
    return config;
  }

  /**
   * Reads from the section {@code ingress} whether port 443 offers HTTP/2; empty without the key.
   */
  public static Optional<Boolean> readHttp2(Section section) {
    boolean isOn = section.isTrue("http2", false);
    return section.has("http2") ? Optional.of(isOn) : Optional.empty();
  }

  /** Whether the load balancer decrypts a port's traffic. */
  public boolean terminatesTls(Port port) {
    return port.equals(HTTPS) && (certificate.isPresent() || zone.isPresent());
  }

  /** The rules that each block of {@code from} needs: those of the ports, and one for ICMP. */
  public int rulesPerBlock() {
    return 1 + countRules(ports) + (publish.isPresent() ? RULES_OF_RANGE : 0);
  }

  /** Whether the load balancer terminates TLS on port 443. */
  public boolean hasCertificate() {
    return ports.stream().anyMatch(this::terminatesTls);
  }

  /** The region of the existing certificate. */
  public Optional<String> certificateRegion() {
    return certificate.map(arn -> CERTIFICATE.matcher(arn).replaceFirst("$1"));
  }

  /** Whoever reaches the port of the overlay networks can send packets into them. */
  void requireClosed(int dataPort) {
    if (ports.stream().anyMatch(port -> port.number() == dataPort)) {
      throw new IllegalArgumentException(
          "ingress.ports: %d: is swarm.dataPort: publish the service on another port"
              .formatted(dataPort));
    }
    if (publish.isPresent() && publish.get().contains(dataPort)) {
      throw new IllegalArgumentException(
          "ingress.publish: %s: includes %d, which is swarm.dataPort: choose other ports"
              .formatted(publish.get(), dataPort));
    }
  }

  private static void requirePorts(List<Port> ports) {
    Set<Integer> numbers = new HashSet<>();
    for (Port port : ports) {
      if (INTERNAL.contains(port.number())) {
        throw new IllegalArgumentException(
            "ports: "
                + port.number()
                + ": SSH, Docker and Swarm use it on the nodes: publish the service on another"
                + " port");
      }
      if (!numbers.add(port.number())) {
        throw new IllegalArgumentException(
            "ports: %1$d: is listed twice; for both protocols write %1$d/tcp+udp"
                .formatted(port.number()));
      }
    }
    int rules = countRules(ports);
    if (rules < 1 || rules > MOST_RULES) {
      throw new IllegalArgumentException(
          "ports: " + rules + ": a load balancer has 1 to 50 ports; tcp+udp counts twice");
    }
  }

  private static void requireFree(PortRange range, List<Port> ports) {
    Stream.of(INTERNAL.stream(), PRIVATE.stream(), ports.stream().map(Port::number))
        .flatMap(it -> it)
        .filter(range::contains)
        .sorted()
        .findFirst()
        .ifPresent(
            port -> {
              throw new Conflict(
                  INTERNAL.contains(port) || PRIVATE.contains(port)
                      ? List.of()
                      : List.of("ingress.ports"),
                  "publish: %s: includes %d, which %s: choose other ports"
                      .formatted(
                          range,
                          port,
                          INTERNAL.contains(port)
                              ? "SSH, Docker or Swarm uses on the nodes"
                              : PRIVATE.contains(port)
                                  ? "tools without a login use, such as Grafana and Prometheus"
                                  : "is in ports"));
            });
    if (countRules(ports) > MOST_RULES - RULES_OF_RANGE) {
      throw new IllegalArgumentException(
          "publish: %s: leaves no room: a load balancer has at most 50 ports, so list at most %d in ports"
              .formatted(range, MOST_RULES - RULES_OF_RANGE));
    }
  }

  private static int countRules(List<Port> ports) {
    return ports.stream().mapToInt(port -> port.protocol() == Protocol.TCP_UDP ? 2 : 1).sum();
  }

  private static void require(Pattern syntax, String key, Optional<String> value, String meaning) {
    if (value.isPresent() && !syntax.matcher(value.get()).matches()) {
      throw new IllegalArgumentException(key + ": " + value.get() + ": is not " + meaning);
    }
  }

  /** The protocols of a port. */
  public enum Protocol {
    TCP,
    UDP,
    TCP_UDP
  }

  /** A port of the load balancer, and of the nodes behind it. */
  public record Port(int number, Protocol protocol) {
    private static final Pattern SYNTAX = Pattern.compile("[1-9]\\d{0,4}(/(tcp|udp|tcp\\+udp))?");

    static Port parse(String text) {
      String[] parts = (text + "/tcp").split("/", -1);
      if (!SYNTAX.matcher(text).matches() || Integer.parseInt(parts[0]) > 65535) {
        throw new IllegalArgumentException(
            "is not a port such as 80, 5432/tcp, 53/udp or 53/tcp+udp");
      }
      return new Port(
          Integer.parseInt(parts[0]),
          Protocol.valueOf(parts[1].replace('+', '_').toUpperCase(Locale.ROOT)));
    }
  }
}
