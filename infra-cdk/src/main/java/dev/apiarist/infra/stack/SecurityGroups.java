package dev.apiarist.infra.stack;

import dev.apiarist.bootstrap.EngineConfiguration;
import dev.apiarist.cluster.Node;
import dev.apiarist.node.ExistingSwarm;
import dev.apiarist.notification.NotifySettings;
import java.util.List;
import java.util.Optional;
import software.amazon.awscdk.services.ec2.ISecurityGroup;
import software.amazon.awscdk.services.ec2.IVpc;
import software.amazon.awscdk.services.ec2.Peer;
import software.amazon.awscdk.services.ec2.Port;
import software.amazon.awscdk.services.ec2.PortProps;
import software.amazon.awscdk.services.ec2.Protocol;
import software.amazon.awscdk.services.ec2.SecurityGroup;
import software.constructs.Construct;

/**
 * The security groups of nodes and functions. All ingress rules refer to other security groups of
 * the cluster or of the swarm that it joins, not to addresses. Port 22 is closed.
 */
final class SecurityGroups extends Construct {
  private static final int SWARM_MANAGEMENT = 2377;
  private static final String MANAGEMENT = "Swarm join and Raft";
  private static final int SWARM_GOSSIP = 7946;
  private static final int DOCKER_API = 2376;
  private static final int HTTPS = 443;

  /** The ESP protocol, which has no ports. {@code Port.esp()} would add some. */
  private static final Port ENCRYPTED_OVERLAY =
      new Port(PortProps.builder().protocol(Protocol.ESP).stringRepresentation("ESP").build());

  private final SecurityGroup managers;
  private final SecurityGroup workers;
  private final SecurityGroup functions;
  private final SecurityGroup notify;

  SecurityGroups(
      Construct scope,
      IVpc vpc,
      NotifySettings notifyConfig,
      Optional<ExistingSwarm> existingSwarm,
      int dataPort) {
    super(scope, "Firewall");
    managers = group("Managers", vpc, "Swarm managers", true);
    workers = group("Workers", vpc, "Swarm workers", true);
    functions = group("Functions", vpc, "Apiarist functions", false);
    openSwarm(existingSwarm, Port.udp(dataPort));
    managers.addIngressRule(functions, Port.tcp(DOCKER_API), "Docker API, mutual TLS");
    functions.addEgressRule(managers, Port.tcp(DOCKER_API), "Docker API, mutual TLS");
    functions.addEgressRule(Peer.anyIpv4(), Port.tcp(HTTPS), "AWS APIs");
    notify = notifyConfig.hasTarget() ? notifyGroup(notifyConfig, vpc) : functions;
  }

  ISecurityGroup of(FunctionKind kind) {
    return kind == FunctionKind.NOTIFY ? notify : functions;
  }

  ISecurityGroup of(Node.Role role) {
    return switch (role) {
      case MANAGER -> managers;
      case WORKER -> workers;
    };
  }

  /**
   * Creates the notify function's group, which needs no access to the managers' API. An
   * Alertmanager without TLS is assumed to run in the swarm.
   */
  private SecurityGroup notifyGroup(NotifySettings config, IVpc vpc) {
    SecurityGroup group = group("Notify", vpc, "Apiarist notify", false);
    group.addEgressRule(Peer.anyIpv4(), Port.tcp(HTTPS), "AWS APIs, Slack");
    config
        .alertmanager()
        .ifPresent(
            url -> {
              boolean plain = url.getScheme().equals("http");
              int port = url.getPort() >= 0 ? url.getPort() : plain ? 80 : HTTPS;
              if (port != HTTPS) {
                group.addEgressRule(Peer.anyIpv4(), Port.tcp(port), "Alertmanager");
              }
              if (plain) {
                managers.addIngressRule(group, Port.tcp(port), "Alertmanager");
                workers.addIngressRule(group, Port.tcp(port), "Alertmanager");
              }
            });
    return group;
  }

  /** Prometheus is a container on any node, and its requests come from the node's address. */
  void openEngineMetrics() {
    for (SecurityGroup from : List.of(managers, workers)) {
      for (SecurityGroup to : List.of(managers, workers)) {
        to.addIngressRule(from, Port.tcp(EngineConfiguration.METRICS_PORT), "Engine metrics");
      }
    }
  }

  private void openSwarm(Optional<ExistingSwarm> existingSwarm, Port overlayData) {
    List<ISecurityGroup> nodes = List.of(managers, workers);
    for (ISecurityGroup from : nodes) {
      managers.addIngressRule(from, Port.tcp(SWARM_MANAGEMENT), MANAGEMENT);
      for (ISecurityGroup to : nodes) {
        connect(from, to, overlayData);
      }
    }
    for (String id : existingSwarm.map(ExistingSwarm::securityGroups).orElse(List.of())) {
      ISecurityGroup existing = SecurityGroup.fromSecurityGroupId(this, id, id);
      managers.addIngressRule(existing, Port.tcp(SWARM_MANAGEMENT), MANAGEMENT);
      for (ISecurityGroup own : nodes) {
        existing.addIngressRule(own, Port.tcp(SWARM_MANAGEMENT), MANAGEMENT);
        connect(existing, own, overlayData);
        connect(own, existing, overlayData);
      }
    }
  }

  private static void connect(ISecurityGroup from, ISecurityGroup to, Port overlayData) {
    to.addIngressRule(from, Port.tcp(SWARM_GOSSIP), "Swarm gossip");
    to.addIngressRule(from, Port.udp(SWARM_GOSSIP), "Swarm gossip");
    // The commands deploy and diff find the deployed swarm.dataPort by this description.
    to.addIngressRule(from, overlayData, "Overlay networks");
    to.addIngressRule(from, ENCRYPTED_OVERLAY, "Encrypted overlay networks");
  }

  private SecurityGroup group(String id, IVpc vpc, String description, boolean outbound) {
    return SecurityGroup.Builder.create(this, id)
        .vpc(vpc)
        .description(description)
        .allowAllOutbound(outbound)
        .build();
  }
}
