package dev.apiarist.cli.adopt;

import static java.util.stream.Collectors.joining;

import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.port.EngineCompatibility;
import dev.apiarist.cluster.port.EngineVersion;
import dev.apiarist.json.Json;
import dev.apiarist.node.ExistingSwarm;
import dev.apiarist.pass.Quorum;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The configuration of a cluster that joins an existing swarm. Its groups begin without nodes. */
public final class AdoptedConfiguration {
  private static final String MANAGER_TYPE = "t4g.small";

  /** The Docker of Amazon Linux. Docker's repository for Ubuntu 24.04 has all later versions. */
  private static final int STANDARD_DOCKER = 25;

  /** An instance has at most five, and one is the cluster's. */
  private static final int MOST_SECURITY_GROUPS = 4;

  private static final int MOST_MANAGERS = 7;
  private static final int MOST_NODES = 500;

  private final StringBuilder yaml = new StringBuilder();
  private final List<String> remarks = new ArrayList<>();
  private final Optional<ExistingNetwork> network;
  private final ExistingFirewall firewall;

  /**
   * Reads from AWS where and how the swarm's nodes run.
   *
   * @param dataPort 0 for Docker's default
   * @throws CommandException when no cluster could run beside them
   */
  static AdoptedConfiguration of(String cluster, SwarmState state, int dataPort, AwsAccess aws) {
    int port = dataPort == 0 ? ExistingSwarm.DATA_PORT : dataPort;
    List<ExistingMachine> machines =
        ExistingMachine.find(aws, state.nodes().stream().map(Node::address).distinct().toList());
    AdoptedGroups groups = new AdoptedGroups(state, machines);
    ExistingNetwork network =
        ExistingNetwork.of(
            aws,
            machines,
            groups.activeManager().map(AdoptedNode::instanceType).orElse(MANAGER_TYPE),
            groups.workers().values().stream().map(AdoptedNode::instanceType).toList());
    AdoptedConfiguration configuration =
        new AdoptedConfiguration(
            cluster,
            state.nodes(),
            port,
            groups,
            Optional.of(network),
            ExistingFirewall.of(aws, machines, port));
    configuration.remarkOn(machines, network);
    return configuration;
  }

  /** Returns the file for a swarm whose machines are not in AWS, as in the local cloud. */
  public static String withoutAws(String cluster, SwarmState state) {
    return new AdoptedConfiguration(
            cluster,
            state.nodes(),
            ExistingSwarm.DATA_PORT,
            new AdoptedGroups(state, List.of()),
            Optional.empty(),
            new ExistingFirewall(Optional.empty(), List.of()))
        .yaml();
  }

  static List<String> managersToJoin(List<Node> nodes) {
    return nodes.stream()
        .filter(node -> node.isReachableManager() && node.instance().isEmpty())
        .map(Node::address)
        .limit(MOST_MANAGERS)
        .toList();
  }

  private AdoptedConfiguration(
      String cluster,
      List<Node> nodes,
      int dataPort,
      AdoptedGroups groups,
      Optional<ExistingNetwork> network,
      ExistingFirewall firewall) {
    this.network = network;
    this.firewall = firewall;
    remarks.addAll(groups.remarks());
    line("cluster: " + cluster);
    line("swarm: # remove join and securityGroups when the last of your own nodes has left");
    list("  join", managersToJoin(nodes));
    list("  securityGroups", firewall.opened());
    if (dataPort != ExistingSwarm.DATA_PORT) {
      line("  dataPort: " + dataPort);
    }
    network.ifPresent(this::write);
    writeImage(nodes);
    line("managers:");
    line(
        "  count: %d # with yours, an odd number"
            .formatted(Quorum.of(nodes).members() % 2 == 0 ? 1 : 2));
    groups
        .activeManager()
        .ifPresentOrElse(
            manager -> {
              line(
                  "  availability: active # for "
                      + printable(String.join(", ", groups.servicesOnManagers())));
              write("  ", "The managers", manager);
            },
            () -> list("  securityGroups", firewall.shared().stream().toList()));
    if (Stream.concat(groups.workers().values().stream(), groups.activeManager().stream())
        .anyMatch(it -> !it.labels().isEmpty())) {
      line("labels:");
      line("  stripPrefix: true # the tag docker.KEY becomes the node and engine label KEY");
    }
    line("# notify: {email: ops@example.com} # gets the alarms; deploy needs this line");
    line("capacity:");
    line("  scaleDown: advise # only reports unneeded nodes; delete this line after the takeover");
    line("groups:");
    groups.workers().forEach(this::writeGroup);
  }

  /** Returns the text of the file, which ends with the remarks. */
  String yaml() {
    return yaml + remarks().lines().map(it -> "# " + it + "\n").collect(joining());
  }

  /** Says what the configuration could not take over from the swarm; empty if nothing. */
  String remarks() {
    return remarks.isEmpty()
        ? ""
        : remarks.stream()
            .map(it -> "- " + printable(it) + "\n")
            .collect(joining("", "Before you deploy:\n", ""));
  }

  private void write(ExistingNetwork network) {
    line("network:");
    line("  vpcId: " + network.vpc());
    list("  zones", network.zones().keySet());
    list("  subnets", network.subnets());
    list("  publicSubnets", network.publicSubnets());
    if (network.subnets().isEmpty()) {
      line("  newSubnets: %s # private ones, with a NAT gateway".formatted(network.freeBlock()));
    }
  }

  private void writeImage(List<Node> nodes) {
    nodes.stream()
        .map(Node::engineVersion)
        .filter(EngineCompatibility::hasOtherEncryption)
        .findFirst()
        .map(
            it ->
                "Encrypted networks of Docker %s do not reach most other versions. If you have one, read docs/upgrade.md#docker-versions."
                    .formatted(it))
        .ifPresent(remarks::add);
    Optional<EngineVersion> newest =
        nodes.stream().flatMap(it -> EngineVersion.of(it).stream()).max(Comparator.naturalOrder());
    if (newest.isEmpty() || newest.get().major() <= STANDARD_DOCKER) {
      return;
    }
    String version = newest.get().toString();
    if (version.equals("28.2")) {
      version = "28.3"; // https://github.com/moby/moby/issues/50129
    } else if (version.equals("29.2")
        && nodes.stream().anyMatch(it -> it.engineVersion().startsWith("29.2.0"))) {
      version = "29.2.0"; // its encrypted networks do not reach later patches
    }
    line("image: # an older Docker would drop settings of your services");
    line("  from: ubuntu-24.04");
    line("  docker: \"%s\"".formatted(version));
  }

  private void writeGroup(String name, AdoptedNode worker) {
    line("  " + name + ":");
    line("    min: 0");
    line("    max: " + Math.min(MOST_NODES, 2 * worker.count() + 2));
    write("    ", "The nodes of " + name, worker);
    // Never for managers, whose role may read the swarm's secrets.
    if (worker.machines().stream().anyMatch(ExistingMachine::sharesItsRoleWithContainers)) {
      line("    metadataHops: 2 # containers can use the node's IAM role, as on your nodes");
    }
    network.ifPresent(
        it -> {
          List<String> zones = it.zonesWith(worker.instanceType());
          if (zones.isEmpty()) {
            remarks.add(
                "No zone of the cluster offers %s: choose another instanceType for %s."
                    .formatted(worker.instanceType(), name));
          } else if (zones.size() < it.zones().size()) {
            line("    zone: %s # not all zones offer its instanceType".formatted(zones.getFirst()));
          }
        });
  }

  private void write(String indent, String subject, AdoptedNode node) {
    line(indent + "instanceType: " + node.instanceType());
    Map<String, String> tags = new TreeMap<>();
    node.labels().forEach((key, value) -> tags.put(AdoptedLabels.TAG_PREFIX + key, value));
    if (!tags.isEmpty()) {
      line(indent + "tags: " + Json.write(tags));
    }
    List<String> all =
        Stream.concat(
                firewall.shared().stream(),
                node.machines().stream().flatMap(it -> it.securityGroups().stream()))
            .distinct()
            .toList();
    int kept = Math.min(all.size(), MOST_SECURITY_GROUPS);
    list(indent + "securityGroups", all.subList(0, kept));
    if (kept < all.size()) {
      remarks.add(
          "%s lack the security groups %s, because an instance can have only five."
              .formatted(subject, String.join(", ", all.subList(kept, all.size()))));
    }
  }

  private void remarkOn(List<ExistingMachine> machines, ExistingNetwork network) {
    String profiles = all(machines, ExistingMachine::profile);
    if (!profiles.isEmpty()) {
      remarks.add(
          "New nodes do not get the instance profile %s. Add the policies that your containers need to each group's `policies`."
              .formatted(profiles));
    }
    if (!network.keepsOutgoingAddress()) {
      String old = all(machines, ExistingMachine::publicAddress);
      remarks.add(
          "New nodes reach the internet from a NAT gateway's address%s. Add it to the allow lists of other systems."
              .formatted(old.isEmpty() ? " that your nodes do not use" : ", not from " + old));
    }
    if (!firewall.opened().isEmpty()) {
      remarks.add(
          "The stack adds rules for Swarm's ports to %s. If Terraform or another tool removes them, new nodes are cut off."
              .formatted(String.join(", ", firewall.opened())));
    }
  }

  private static String all(
      List<ExistingMachine> machines, Function<ExistingMachine, String> property) {
    return machines.stream()
        .map(property)
        .filter(it -> !it.isEmpty())
        .distinct()
        .collect(joining(", "));
  }

  private void list(String key, Collection<String> values) {
    if (!values.isEmpty()) {
      line(key + ": " + values.stream().collect(joining(", ", "[", "]")));
    }
  }

  private void line(String text) {
    yaml.append(text).append('\n');
  }

  /** Labels can hold characters that would end a comment, or that YAML forbids. */
  private static String printable(String text) {
    return text.replaceAll("[^\\p{L}\\p{N} -~…]", "?");
  }
}
