package dev.apiarist.infra.stack;

import dev.apiarist.cluster.PortRange;
import dev.apiarist.cluster.group.TargetGroupSettings;
import dev.apiarist.infra.config.IngressConfig;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import software.amazon.awscdk.Duration;
import software.amazon.awscdk.Tags;
import software.amazon.awscdk.services.certificatemanager.Certificate;
import software.amazon.awscdk.services.certificatemanager.CertificateValidation;
import software.amazon.awscdk.services.ec2.IPeer;
import software.amazon.awscdk.services.ec2.ISecurityGroup;
import software.amazon.awscdk.services.ec2.IVpc;
import software.amazon.awscdk.services.ec2.Peer;
import software.amazon.awscdk.services.ec2.Port;
import software.amazon.awscdk.services.ec2.SecurityGroup;
import software.amazon.awscdk.services.ec2.SubnetSelection;
import software.amazon.awscdk.services.elasticloadbalancingv2.AlpnPolicy;
import software.amazon.awscdk.services.elasticloadbalancingv2.BaseNetworkListenerProps;
import software.amazon.awscdk.services.elasticloadbalancingv2.HealthCheck;
import software.amazon.awscdk.services.elasticloadbalancingv2.ListenerCertificate;
import software.amazon.awscdk.services.elasticloadbalancingv2.NetworkLoadBalancer;
import software.amazon.awscdk.services.elasticloadbalancingv2.NetworkTargetGroup;
import software.amazon.awscdk.services.elasticloadbalancingv2.Protocol;
import software.amazon.awscdk.services.elasticloadbalancingv2.SslPolicy;
import software.amazon.awscdk.services.elasticloadbalancingv2.TargetType;
import software.amazon.awscdk.services.route53.CfnRecordSet;
import software.amazon.awscdk.services.route53.CfnRecordSet.AliasTargetProperty;
import software.amazon.awscdk.services.route53.HostedZone;
import software.constructs.Construct;

/**
 * The Network Load Balancer with a listener and a target group for each port. The controller
 * registers the targets: Auto Scaling would deregister an instance only before its terminate hook,
 * which is too late for a Spot instance.
 */
final class IngressLoadBalancer extends Construct {
  private final IngressConfig config;
  private final IVpc vpc;
  private final NetworkLoadBalancer loadBalancer;

  IngressLoadBalancer(
      Construct scope,
      IngressConfig config,
      Optional<Boolean> offersHttp2,
      ResourceNames resourceNames,
      IVpc vpc,
      ISecurityGroup workers) {
    super(scope, "Ingress");
    this.config = config;
    this.vpc = vpc;
    NetworkLoadBalancer.Builder builder = NetworkLoadBalancer.Builder.create(this, "LoadBalancer");
    config.zones().ifPresent(count -> builder.vpcSubnets(firstPublicSubnets(count)));
    loadBalancer =
        builder
            .loadBalancerName(resourceNames.loadBalancer())
            .vpc(vpc)
            .internetFacing(true)
            .crossZoneEnabled(true)
            .securityGroups(List.of(securityGroup(workers)))
            .build();
    NagExemptions.loadBalancer(loadBalancer);
    config.ports().forEach(it -> listen(it, offersHttp2));
    // The permission to register targets depends on this tag.
    Tags.of(this).add("apiarist:cluster", resourceNames.cluster().value());
    config.zone().ifPresent(this::addRecords);
  }

  private SubnetSelection firstPublicSubnets(int count) {
    return SubnetSelection.builder()
        .subnets(vpc.getPublicSubnets().stream().limit(count).toList())
        .build();
  }

  /** The short name of the worker group behind the load balancer. */
  String group() {
    return config.group().value();
  }

  String arn() {
    return loadBalancer.getLoadBalancerArn();
  }

  String dnsName() {
    return loadBalancer.getLoadBalancerDnsName();
  }

  /** The ports as docker prints them, such as {@code 80/tcp}, and the range for services. */
  List<String> ports() {
    Stream<String> ports =
        config.ports().stream()
            .flatMap(
                port ->
                    Stream.of(port.protocol().name().toLowerCase(Locale.ROOT).split("_", -1))
                        .map(protocol -> port.number() + "/" + protocol));
    return Stream.concat(ports, config.publish().stream().map(PortRange::toString)).toList();
  }

  /** The ports that services open when they publish them. */
  boolean hasCertificate() {
    return config.hasCertificate();
  }

  Optional<PortRange> publish() {
    return config.publish();
  }

  /** The name under which users reach the cluster's services. */
  String address() {
    return config.domain().orElseGet(this::dnsName);
  }

  /**
   * Creates the load balancer's group and opens the workers to it. The rules for targets also apply
   * to connections that keep the client's address:
   * https://docs.aws.amazon.com/elasticloadbalancing/latest/network/load-balancer-security-groups.html
   */
  private SecurityGroup securityGroup(ISecurityGroup workers) {
    SecurityGroup group =
        SecurityGroup.Builder.create(this, "SecurityGroup")
            .vpc(vpc)
            .description("Apiarist load balancer")
            .build();
    NagExemptions.publicPorts(group);
    List<IPeer> clients = config.from().stream().map(it -> Peer.ipv4(it.toString())).toList();
    for (IPeer client : clients) {
      group.addIngressRule(client, Port.icmpTypeAndCode(3, 4), "Path MTU discovery");
    }
    Stream<Port> published =
        config.publish().stream()
            .flatMap(
                range ->
                    Stream.of(
                        Port.tcpRange(range.first(), range.last()),
                        Port.udpRange(range.first(), range.last())));
    Stream.concat(config.ports().stream().flatMap(port -> rules(port).stream()), published)
        .forEach(
            rule -> {
              clients.forEach(client -> group.addIngressRule(client, rule, "Internet"));
              workers.addIngressRule(group, rule, "Load balancer");
            });
    if (config.publish().isPresent()
        || config.ports().stream()
            .anyMatch(port -> port.protocol() != IngressConfig.Protocol.TCP)) {
      workers.addIngressRule(
          group, Port.tcp(TargetGroupSettings.SWARM_GOSSIP), "Load balancer health check");
    }
    return group;
  }

  private static List<Port> rules(IngressConfig.Port port) {
    return switch (port.protocol()) {
      case TCP -> List.of(Port.tcp(port.number()));
      case UDP -> List.of(Port.udp(port.number()));
      case TCP_UDP -> List.of(Port.tcp(port.number()), Port.udp(port.number()));
    };
  }

  private void listen(IngressConfig.Port port, Optional<Boolean> offersHttp2) {
    BaseNetworkListenerProps.Builder listener =
        BaseNetworkListenerProps.builder()
            .port(port.number())
            .protocol(Protocol.valueOf(port.protocol().name()))
            .defaultTargetGroups(List.of(targetGroup(port)));
    if (config.terminatesTls(port)) {
      String certificate = config.certificate().orElseGet(this::createCertificate);
      listener
          .protocol(Protocol.TLS)
          .certificates(List.of(ListenerCertificate.fromArn(certificate)))
          .sslPolicy(SslPolicy.RECOMMENDED_TLS);
      // A listener may keep a policy that is left out. The target group stays TCP:
      // https://docs.aws.amazon.com/elasticloadbalancing/latest/network/load-balancer-listeners.html#alpn-policies
      // https://github.com/kubernetes-sigs/aws-load-balancer-controller/issues/2145
      offersHttp2.ifPresent(
          it -> listener.alpnPolicy(it ? AlpnPolicy.HTTP2_PREFERRED : AlpnPolicy.NONE));
    }
    loadBalancer.addListener("Port" + port.number(), listener.build());
  }

  private NetworkTargetGroup targetGroup(IngressConfig.Port port) {
    NetworkTargetGroup group =
        NetworkTargetGroup.Builder.create(this, "Targets" + port.number())
            .vpc(vpc)
            .targetType(TargetType.INSTANCE)
            .port(port.number())
            .protocol(Protocol.valueOf(port.protocol().name()))
            .healthCheck(healthCheck(port))
            .build();
    TargetGroupSettings.attributes(port.protocol().name()).forEach(group::setAttribute);
    return group;
  }

  /**
   * Returns the health check of a port. For HTTP, every response but a server error is healthy, so
   * that web servers need no special page.
   */
  private HealthCheck healthCheck(IngressConfig.Port port) {
    HealthCheck.Builder check =
        HealthCheck.builder()
            .protocol(Protocol.TCP)
            .interval(Duration.seconds(TargetGroupSettings.CHECK_INTERVAL_SECONDS))
            .timeout(Duration.seconds(TargetGroupSettings.CHECK_TIMEOUT_SECONDS))
            .healthyThresholdCount(TargetGroupSettings.CHECK_THRESHOLD)
            .unhealthyThresholdCount(TargetGroupSettings.CHECK_THRESHOLD);
    if (port.equals(IngressConfig.HTTP) || config.terminatesTls(port)) {
      check.protocol(Protocol.HTTP).path("/.apiarist/health").healthyHttpCodes("200-499");
    } else if (port.protocol() != IngressConfig.Protocol.TCP) {
      check.port(Integer.toString(TargetGroupSettings.SWARM_GOSSIP));
    }
    return check.build();
  }

  private String createCertificate() {
    String domain = config.domain().orElseThrow();
    return Certificate.Builder.create(this, "Certificate")
        .domainName(domain)
        .subjectAlternativeNames(List.of("*." + domain))
        .validation(
            CertificateValidation.fromDns(
                HostedZone.fromHostedZoneId(this, "Zone", config.zone().orElseThrow())))
        .build()
        .getCertificateArn();
  }

  /**
   * Points the domain and its subdomains to the load balancer. CDK's alias target would add a
   * prefix that a Network Load Balancer does not have: https://github.com/aws/aws-cdk/issues/16987.
   */
  private void addRecords(String zone) {
    String domain = config.domain().orElseThrow();
    for (String name : List.of(domain, "*." + domain)) {
      CfnRecordSet.Builder.create(this, name)
          .hostedZoneId(zone)
          .name(name)
          .type("A")
          .aliasTarget(
              AliasTargetProperty.builder()
                  .hostedZoneId(loadBalancer.getLoadBalancerCanonicalHostedZoneId())
                  .dnsName(dnsName())
                  .build())
          .build();
    }
  }
}
