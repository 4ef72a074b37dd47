package dev.apiarist.local.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.apiarist.bootstrap.EngineConfiguration;
import dev.apiarist.bootstrap.EnrollSettings;
import dev.apiarist.bootstrap.ScriptFiles;
import dev.apiarist.cli.deploy.SynthesisedCheckout;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.OverlayNetwork;
import dev.apiarist.json.Json;
import dev.apiarist.local.cloudformation.CloudAssembly;
import dev.apiarist.settings.Section;
import dev.apiarist.snapshot.SwarmReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Sends a request through the routing mesh, see mesh-machine.sh. The nodes have Apiarist's {@code
 * daemon.json}, and only the rules of the stack's security groups connect them.
 */
@Tag("integration")
@Tag("daily")
@Isolated("Its three engines share one CPU, and miss heartbeats beside other tests")
class RoutingMeshInKernelTest {
  private static final String CONFIGURATION =
      "{cluster: small, groups: {web: {min: 2, max: 2}}, ingress: {group: web, ports: [8080]}}";

  @TempDir private Path shared;
  @TempDir private Path home;

  @Test
  void aNodeWithoutATaskForwardsToTheTaskOfAnother() throws IOException {
    Files.writeString(shared.resolve("node.sh"), ScriptFiles.read("node.sh"));
    Files.write(shared.resolve("rules"), firewall());
    configure("manager", Node.Role.MANAGER, "10.0.1.10");
    configure("idle", Node.Role.WORKER, "10.0.2.10");
    configure("busy", Node.Role.WORKER, "10.0.3.10");

    String console = UserModeLinux.run(Map.of("/shared", shared), "mesh-machine.sh");

    assertThat(shared.resolve("answer-without-overlay")).as(console).isEmptyFile();
    assertThat(shared.resolve("containers")).isEmptyFile();
    assertThat(shared.resolve("answer")).hasContent("busy");
    assertThat(shared.resolve("large-answer")).hasSameBinaryContentAs(shared.resolve("large"));

    // The last address that Swarm gave out, such as 100.64.0.7/20, tells how many are used.
    List<Long> last =
        Files.readAllLines(shared.resolve("last-addresses")).stream()
            .filter(line -> !line.isEmpty())
            .sorted()
            .map(address -> Long.valueOf(address.replaceAll(".*\\.|/.*", "")))
            .toList();
    assertThat(networks())
        .extracting(OverlayNetwork::name, OverlayNetwork::addresses, OverlayNetwork::used)
        .containsExactly(
            tuple("back", 4094L, last.getLast()), tuple("ingress", 4094L, last.getFirst()));
  }

  private void configure(String node, Node.Role role, String address) throws IOException {
    EnrollSettings settings = EnrollSettings.read("small", Section.of("", Map.of()));
    Files.writeString(
        shared.resolve(node + ".json"),
        new EngineConfiguration(role, address, Map.of(), settings).json());
  }

  /** Returns the rules between security groups as options of iptables. */
  private List<String> firewall() throws IOException {
    Object template =
        CloudAssembly.read(SynthesisedCheckout.at(home, CONFIGURATION).cdkOut()).template();
    List<String> rules = new ArrayList<>();
    for (Object resource : Json.objectAt(template, "Resources").values()) {
      if (Json.textAt(resource, "", "Type").equals("AWS::EC2::SecurityGroupIngress")) {
        Object rule = Json.objectAt(resource, "Properties");
        String match = "-p " + Json.at(rule, "IpProtocol");
        if (Json.at(rule, "FromPort") != null) {
          match += " --dport " + Json.at(rule, "FromPort") + ":" + Json.at(rule, "ToPort");
        }
        for (String from : members(rule, "SourceSecurityGroupId")) {
          for (String to : members(rule, "GroupId")) {
            rules.add("-i %s -o %s %s".formatted(from, to, match));
          }
        }
      }
    }
    return rules;
  }

  private static List<String> members(Object rule, String key) {
    String group = String.valueOf(Json.listAt(rule, key, "Fn::GetAtt").getFirst());
    return Map.of(
            "FirewallManagers", List.of("manager"),
            "FirewallWorkers", List.of("idle", "busy"),
            "Ingress", List.of("client"))
        .entrySet()
        .stream()
        .filter(it -> group.startsWith(it.getKey()))
        .flatMap(it -> it.getValue().stream())
        .toList();
  }

  private List<OverlayNetwork> networks() throws IOException {
    SwarmReader reader = new SwarmReader();
    for (String list : List.of("nodes", "services", "tasks")) {
      Json.listAt(Json.parse(Files.readString(shared.resolve(list))))
          .forEach(element -> reader.accept(list, element));
    }
    return reader.state().networks();
  }
}
