package dev.apiarist.cli.release.needs;

import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.files.SecretSource;
import dev.apiarist.cli.stack.files.StackOutline;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What a destination or a running stack uses, as far as our cluster can see the same things.
 *
 * @param owner such as {@code the destination staging}
 * @param services none for a destination in another cluster
 */
public record StackClaims(String owner, String stack, List<Spec> services, Set<Claim> claims) {
  /** Returns those of another destination in the region. */
  public static StackClaims ofDestination(
      String name, String stack, StackOutline outline, boolean isInSameCluster) {
    Set<Claim> claims = Claim.of(outline.services(), outline.sources().values());
    claims.removeIf(it -> !isInSameCluster && !it.kind().isRegional());
    return new StackClaims(
        "the destination " + name, stack, isInSameCluster ? outline.services() : List.of(), claims);
  }

  /** Returns those of every stack, also of our own. A service without a stack counts as one. */
  public static List<StackClaims> inSwarm(Swarm swarm) {
    Map<String, List<Spec>> services = new TreeMap<>();
    for (LiveService live : swarm.allServices()) {
      String stack = live.service().labels().getOrDefault(StackDeployment.NAMESPACE, live.name());
      services.computeIfAbsent(stack, _ -> new ArrayList<>()).add(live.spec());
    }
    List<?> secrets = Json.listAt(swarm.send("GET", "/secrets", "", new byte[0]).json());
    List<StackClaims> stacks = new ArrayList<>();
    services.forEach(
        (stack, specs) -> {
          Set<Claim> claims = Claim.of(specs, sourcesOf(stack, secrets));
          stacks.add(new StackClaims("the stack " + stack, stack, specs, claims));
        });
    return stacks;
  }

  private static List<String> sourcesOf(String stack, List<?> secrets) {
    return secrets.stream()
        .map(it -> Json.texts(Json.objectAt(it, "Spec", "Labels")))
        .filter(it -> stack.equals(it.get(StackDeployment.NAMESPACE)))
        .map(it -> it.getOrDefault(SecretSource.LABEL, ""))
        .filter(it -> !it.isBlank())
        .toList();
  }
}
