package dev.apiarist.local.elb;

import static java.util.stream.Collectors.toMap;

import dev.apiarist.local.aws.AwsException;
import dev.apiarist.local.aws.AwsRequest;
import dev.apiarist.local.aws.AwsResponse;
import dev.apiarist.local.aws.AwsService;
import dev.apiarist.local.aws.XmlWriter;
import dev.apiarist.local.elb.TargetGroup.TargetDescription;
import dev.apiarist.local.iam.Identities;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;

/**
 * Elastic Load Balancing: the listeners and target groups of a Network Load Balancer, and the
 * operations of its API for them. Listeners forward from ports of 127.0.0.1.
 */
public final class ElasticLoadBalancing implements AwsService, AutoCloseable {
  /**
   * How many times faster than AWS the load balancer of the local cloud reacts. Two minutes take
   * ten seconds.
   */
  public static final int SPEED = 12;

  private static final String NAMESPACE =
      "http://elasticloadbalancing.amazonaws.com/doc/2015-12-01/";
  private static final String GROUP = "TargetGroupArn";
  private static final String LISTENER = "ListenerArn";
  private static final String BALANCER = "LoadBalancerArn";
  private static final int MOST_LISTENERS = 50;

  /**
   * How long a target group is in use after its listener is deleted. The controller for Kubernetes
   * waits up to 20 seconds:
   * https://github.com/kubernetes-sigs/aws-load-balancer-controller/blob/main/pkg/deploy/elbv2/target_group_manager.go
   */
  private static final Duration RELEASE = Duration.ofSeconds(10);

  /** Besides the default certificate. */
  private static final int MOST_CERTIFICATES = 25;

  private final Identities identities;
  private final Function<String, Optional<String>> runningInstances;
  private final InstantSource clock;
  private final Map<String, TargetGroup> groups = new ConcurrentSkipListMap<>();
  private final Map<String, Listener> listeners = new ConcurrentSkipListMap<>();

  /** When the last listener of a target group was deleted. */
  private final Map<String, Instant> released = new ConcurrentSkipListMap<>();

  private record Listener(
      String loadBalancer,
      int port,
      String protocol,
      String targetGroup,
      Set<String> certificates,
      int localPort,
      List<Closeable> sockets) {}

  /**
   * Creates the service without load balancers.
   *
   * @param runningInstances the private address of an instance. Empty when it is not running
   */
  public ElasticLoadBalancing(
      Identities identities,
      Function<String, Optional<String>> runningInstances,
      InstantSource clock) {
    this.identities = identities;
    this.runningInstances = runningInstances;
    this.clock = clock;
  }

  /** Adds a target group. */
  public void add(TargetGroupSettings settings) {
    groups.put(settings.arn(), new TargetGroup(settings, clock));
  }

  /**
   * Adds a listener with a free local port.
   *
   * @param port the port on the load balancer. The local port is in {@link #ports}
   * @param protocol {@code TCP}, {@code UDP}, {@code TCP_UDP}, or {@code TLS}, which is forwarded
   *     without encryption: there are no private keys for the certificates
   * @return its ARN
   */
  public String listen(
      String loadBalancerArn,
      int port,
      String protocol,
      String targetGroupArn,
      List<String> certificates) {
    try {
      return listen(0, loadBalancerArn, port, protocol, targetGroupArn, certificates);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private String listen(
      int localPort,
      String loadBalancerArn,
      int port,
      String protocol,
      String targetGroupArn,
      List<String> certificates)
      throws IOException {
    TargetGroup group = group(targetGroupArn);
    List<Closeable> sockets = new ArrayList<>();
    int opened = localPort;
    if (!protocol.equals("UDP")) {
      TcpListener tcp = new TcpListener(opened, group);
      sockets.add(tcp);
      opened = tcp.port();
    }
    if (protocol.endsWith("UDP")) {
      UdpListener udp = new UdpListener(opened, group);
      sockets.add(udp);
      opened = udp.port();
    }
    String arn = listenerArn(loadBalancerArn, port);
    listeners.put(
        arn,
        new Listener(
            loadBalancerArn,
            port,
            protocol,
            targetGroupArn,
            new ConcurrentSkipListSet<>(certificates),
            opened,
            sockets));
    return arn;
  }

  private static String listenerArn(String loadBalancerArn, int port) {
    return loadBalancerArn.replace(":loadbalancer/", ":listener/") + "/" + port;
  }

  /** The port on 127.0.0.1 of each listener, by its port on the load balancer. */
  public Map<Integer, Integer> ports() {
    return listeners.values().stream().collect(toMap(Listener::port, Listener::localPort));
  }

  /** Starts the health checks that are due, and ends deregistrations. */
  public void tick() {
    groups.values().forEach(TargetGroup::tick);
  }

  @Override
  public void close() throws IOException {
    for (Listener listener : listeners.values()) {
      close(listener);
    }
  }

  private static void close(Listener listener) throws IOException {
    for (Closeable socket : listener.sockets()) {
      socket.close();
    }
  }

  @Override
  public String signingName() {
    return "elasticloadbalancing";
  }

  @Override
  public AwsResponse handle(AwsRequest request) {
    XmlWriter answer = request.result(NAMESPACE);
    switch (request.operation()) {
      case "DescribeTargetGroups" -> describeGroups(request, answer);
      case "DescribeTargetHealth" -> describeHealth(request, answer);
      case "RegisterTargets" -> register(request);
      case "DeregisterTargets" -> {
        TargetGroup group = authorizedGroup(request);
        targets(request, group).forEach(group::deregister);
      }
      case "CreateTargetGroup" -> createGroup(request, answer);
      case "ModifyTargetGroupAttributes" -> configureGroup(request);
      case "DeleteTargetGroup" -> deleteGroup(request);
      case "CreateListener" -> createListener(request, answer);
      case "DeleteListener" -> deleteListener(request);
      case "DescribeListeners" -> describeListeners(request, answer);
      case "DescribeListenerCertificates" -> {
        answer.open("Certificates");
        listener(request)
            .certificates()
            .forEach(arn -> answer.open("member").text("CertificateArn", arn).close());
      }
      case "AddListenerCertificates" -> addCertificate(request);
      case "RemoveListenerCertificates" -> {
        Set<String> certificates = authorizedListener(request).certificates();
        certificates.remove(certificate(request));
      }
      default -> throw request.unsupported();
    }
    return AwsResponse.xml(answer.end());
  }

  private String loadBalancer(AwsRequest request) {
    String loadBalancer = request.form().getOrDefault(BALANCER, "");
    if (listeners.values().stream().noneMatch(it -> it.loadBalancer().equals(loadBalancer))) {
      throw new AwsException(400, "LoadBalancerNotFound", "One or more load balancers not found");
    }
    return loadBalancer;
  }

  private void createGroup(AwsRequest request, XmlWriter answer) {
    Map<String, String> form =
        request.form(
            Set.of(
                "Name",
                "Protocol",
                "Port",
                "VpcId",
                "TargetType",
                "HealthCheckProtocol",
                "HealthCheckPort",
                "HealthCheckIntervalSeconds",
                "HealthCheckTimeoutSeconds",
                "HealthyThresholdCount",
                "UnhealthyThresholdCount",
                "Tags.Key",
                "Tags.Value"));
    String name = form.getOrDefault("Name", "");
    String arn =
        "arn:aws:elasticloadbalancing:us-east-1:%s:targetgroup/%s/local"
            .formatted(request.caller().account(), name);
    authorizeCreation(request, arn, arn);
    String checkedPort = form.getOrDefault("HealthCheckPort", "traffic-port");
    HealthCheck check =
        new HealthCheck(
            false,
            checkedPort.equals("traffic-port") ? 0 : Integer.parseInt(checkedPort),
            "/",
            "",
            Duration.ofSeconds(number(form, "HealthCheckIntervalSeconds")),
            number(form, "HealthyThresholdCount"),
            number(form, "UnhealthyThresholdCount"));
    TargetGroupSettings settings =
        TargetGroupSettings.of(
            arn, name, form.getOrDefault("Protocol", ""), number(form, "Port"), check, Map.of());
    groups.computeIfAbsent(arn, _ -> new TargetGroup(settings, clock));
    answer.open("TargetGroups").open("member").text(GROUP, arn).close().close();
  }

  private static int number(Map<String, String> form, String field) {
    return Integer.parseInt(form.getOrDefault(field, "0"));
  }

  private void authorizeCreation(AwsRequest request, String resource, String created) {
    identities.authorize(request.caller(), signingName() + ":" + request.operation(), resource);
    if (request.form().containsKey("Tags.member.1.Key")) {
      identities.authorize(request.caller(), signingName() + ":AddTags", created);
    }
  }

  private void configureGroup(AwsRequest request) {
    TargetGroup group = authorizedGroup(request);
    Map<String, String> form = request.form(Set.of(GROUP, "Attributes.Key", "Attributes.Value"));
    Map<String, String> attributes = new HashMap<>();
    for (String prefix : AwsRequest.prefixes(form, "Attributes.member", "Key")) {
      attributes.put(
          form.getOrDefault(prefix + "Key", ""), form.getOrDefault(prefix + "Value", ""));
    }
    TargetGroupSettings old = group.settings();
    TargetGroupSettings settings =
        TargetGroupSettings.of(
            old.arn(), old.name(), old.protocol(), old.port(), old.healthCheck(), attributes);
    if (!settings.equals(old)) {
      add(settings);
    }
  }

  private void deleteGroup(AwsRequest request) {
    String arn = authorizedGroup(request).settings().arn();
    boolean isUsed =
        listeners.values().stream().anyMatch(it -> it.targetGroup().equals(arn))
            || released.getOrDefault(arn, Instant.MIN).plus(RELEASE).isAfter(clock.instant());
    if (isUsed) {
      throw new AwsException(
          400,
          "ResourceInUse",
          "Target group '" + arn + "' is currently in use by a listener or a rule");
    }
    groups.remove(arn);
  }

  /** Opens the same port of 127.0.0.1, so that users know it. */
  private void createListener(AwsRequest request, XmlWriter answer) {
    String action = "DefaultActions.";
    Map<String, String> form =
        request.form(
            Set.of(
                BALANCER,
                "Port",
                "Protocol",
                action + "Type",
                action + GROUP,
                "Tags.Key",
                "Tags.Value"));
    String loadBalancer = loadBalancer(request);
    int port = number(form, "Port");
    String protocol = form.getOrDefault("Protocol", "");
    String arn = listenerArn(loadBalancer, port);
    authorizeCreation(request, loadBalancer, arn);
    String group = form.getOrDefault(action + "member.1." + GROUP, "");
    Listener present = listeners.get(arn);
    if (present == null) {
      if (listeners.size() >= MOST_LISTENERS) {
        throw new AwsException(
            400, "TooManyListeners", "The maximum number of listeners has been reached");
      }
      try {
        listen(port, loadBalancer, port, protocol, group, List.of());
      } catch (IOException used) {
        throw new AwsException(
            400,
            "InvalidConfigurationRequest",
            "port " + port + " of this machine is in use: " + used.getMessage());
      }
    } else if (!present.protocol().equals(protocol) || !present.targetGroup().equals(group)) {
      throw new AwsException(
          400,
          "DuplicateListener",
          "A listener already exists on this port for this load balancer");
    }
    answer.open("Listeners").open("member").text(LISTENER, arn).close().close();
  }

  private void deleteListener(AwsRequest request) {
    Listener listener = authorizedListener(request);
    try {
      close(listener);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    listeners.values().remove(listener);
    released.put(listener.targetGroup(), clock.instant());
  }

  /** Writes the fields that Apiarist reads, on one page. */
  private void describeListeners(AwsRequest request, XmlWriter answer) {
    String loadBalancer = loadBalancer(request);
    answer.open("Listeners");
    listeners.forEach(
        (arn, listener) -> {
          if (listener.loadBalancer().equals(loadBalancer)) {
            answer
                .open("member")
                .text(LISTENER, arn)
                .text("Port", listener.port())
                .text("Protocol", listener.protocol())
                .open("DefaultActions")
                .open("member")
                .text("Type", "forward")
                .text(GROUP, listener.targetGroup())
                .close()
                .close()
                .close();
          }
        });
  }

  private void addCertificate(AwsRequest request) {
    Set<String> certificates = authorizedListener(request).certificates();
    if (certificates.size() > MOST_CERTIFICATES) {
      throw new AwsException(
          400, "TooManyCertificates", "The maximum number of certificates has been reached");
    }
    certificates.add(certificate(request));
  }

  private static String certificate(AwsRequest request) {
    String certificate = "Certificates.member.1.CertificateArn";
    return request
        .form(Set.of(LISTENER, "Certificates.CertificateArn"))
        .getOrDefault(certificate, "");
  }

  private Listener authorizedListener(AwsRequest request) {
    String arn = request.form().getOrDefault(LISTENER, "");
    identities.authorize(request.caller(), signingName() + ":" + request.operation(), arn);
    return listener(request);
  }

  private Listener listener(AwsRequest request) {
    return Optional.ofNullable(listeners.get(request.form().getOrDefault(LISTENER, "")))
        .orElseThrow(
            () -> new AwsException(400, "ListenerNotFound", "One or more listeners not found"));
  }

  /** Writes the fields that Apiarist reads, on one page. */
  private void describeGroups(AwsRequest request, XmlWriter answer) {
    String loadBalancer =
        request.form(Set.of(BALANCER)).containsKey(BALANCER) ? loadBalancer(request) : "";
    answer.open("TargetGroups");
    for (TargetGroup each : groups.values()) {
      TargetGroupSettings group = each.settings();
      List<String> users =
          listeners.values().stream()
              .filter(listener -> listener.targetGroup().equals(group.arn()))
              .map(Listener::loadBalancer)
              .toList();
      if (loadBalancer.isEmpty() || users.contains(loadBalancer)) {
        answer
            .open("member")
            .text(GROUP, group.arn())
            .text("TargetGroupName", group.name())
            .text("Protocol", group.protocol())
            .text("Port", group.port())
            .text("TargetType", "instance")
            .text("VpcId", "vpc-local")
            .open("LoadBalancerArns");
        users.forEach(user -> answer.text("member", user));
        answer.close().close();
      }
    }
  }

  private void describeHealth(AwsRequest request, XmlWriter answer) {
    TargetGroup group = group(request.form().getOrDefault(GROUP, ""));
    List<TargetDescription> requested = targets(request, group);
    answer.open("TargetHealthDescriptions");
    for (TargetDescription target : requested.isEmpty() ? group.targets() : requested) {
      TargetHealth health = group.health(target);
      answer
          .open("member")
          .open("Target")
          .text("Id", target.id())
          .text("Port", target.port())
          .close()
          .text("HealthCheckPort", group.settings().healthCheck().portOf(target.port()))
          .open("TargetHealth")
          .text("State", health.state());
      if (!health.reason().isEmpty()) {
        answer.text("Reason", health.reason()).text("Description", health.description());
      }
      answer.close().close();
    }
  }

  private void register(AwsRequest request) {
    TargetGroup group = authorizedGroup(request);
    Map<TargetDescription, String> addresses = new HashMap<>();
    for (TargetDescription target : targets(request, group)) {
      Optional<String> address = runningInstances.apply(target.id());
      addresses.put(
          target,
          address.orElseThrow(
              () ->
                  new AwsException(
                      400,
                      "InvalidTarget",
                      "The following targets are not in a running state and cannot be registered: '"
                          + target.id()
                          + "'")));
    }
    addresses.forEach(group::register);
  }

  private TargetGroup authorizedGroup(AwsRequest request) {
    String arn = request.form().getOrDefault(GROUP, "");
    identities.authorize(request.caller(), signingName() + ":" + request.operation(), arn);
    return group(arn);
  }

  private TargetGroup group(String arn) {
    return Optional.ofNullable(groups.get(arn))
        .orElseThrow(
            () ->
                new AwsException(
                    400, "TargetGroupNotFound", "One or more target groups not found"));
  }

  private static List<TargetDescription> targets(AwsRequest request, TargetGroup group) {
    Map<String, String> form = request.form(Set.of(GROUP, "Targets.Id", "Targets.Port"));
    String groupPort = String.valueOf(group.settings().port());
    List<TargetDescription> targets = new ArrayList<>();
    for (String prefix : AwsRequest.prefixes(form, "Targets.member", "Id")) {
      int port = Integer.parseInt(form.getOrDefault(prefix + "Port", groupPort));
      targets.add(new TargetDescription(form.getOrDefault(prefix + "Id", ""), port));
    }
    return targets;
  }
}
