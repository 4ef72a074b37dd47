package dev.apiarist.cli.release.needs;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.files.SecretSource;
import dev.apiarist.cli.stack.files.StackOutline;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds what a stack would use although it belongs to another destination or stack. */
public final class Conflicts {
  private final Set<Claim> claims;
  private final Map<Claim, String> owners = new LinkedHashMap<>();
  private final List<String> shared;

  /** The services of the others in its cluster, by their owners. */
  private final Map<String, List<Spec>> neighbours = new LinkedHashMap<>();

  /**
   * @param shared the names that other stacks may use too
   */
  public Conflicts(StackOutline stack, List<String> shared) {
    this.shared = shared;
    claims = claimsOf(stack);
    claims.removeIf(it -> shared.stream().anyMatch(it::isNamed));
  }

  private static Set<Claim> claimsOf(StackOutline stack) {
    return Claim.of(stack.services(), stack.sources().values());
  }

  /** Compares the stack with that of another destination in its region. */
  public void compareWith(String destination, StackOutline other, boolean isInSameCluster) {
    claimsOf(other).stream()
        .filter(it -> isInSameCluster || it.kind().isRegional())
        .forEach(it -> owners.putIfAbsent(it, "the destination " + destination));
    if (isInSameCluster) {
      neighbours.put("the destination " + destination, other.services());
    }
  }

  /**
   * Compares the stack with the others in its swarm. What it has used before is no conflict: a
   * mistake in staging's settings must not stop a release of production.
   */
  public void compareWith(Swarm swarm) {
    Map<String, List<Spec>> services = new TreeMap<>();
    for (LiveService live : swarm.allServices()) {
      String stack = live.service().labels().getOrDefault(StackDeployment.NAMESPACE, live.name());
      services.computeIfAbsent(stack, _ -> new ArrayList<>()).add(live.spec());
    }
    List<?> secrets = Json.listAt(swarm.send("GET", "/secrets", "", new byte[0]).json());
    services.forEach(
        (stack, specs) -> {
          Set<Claim> used = Claim.of(specs, sourcesOf(stack, secrets));
          if (stack.equals(swarm.stack())) {
            claims.removeAll(used);
          } else {
            used.forEach(it -> owners.putIfAbsent(it, "the stack " + stack));
            neighbours.put("the stack " + stack, specs);
          }
        });
  }

  private static List<String> sourcesOf(String stack, List<?> secrets) {
    return secrets.stream()
        .map(it -> Json.texts(Json.objectAt(it, "Spec", "Labels")))
        .filter(it -> stack.equals(it.get(StackDeployment.NAMESPACE)))
        .map(it -> it.getOrDefault(SecretSource.LABEL, ""))
        .filter(it -> !it.isBlank())
        .toList();
  }

  /** Says who else uses a value in Parameter Store, also if the stack has used it before. */
  public Optional<String> otherUseOfSecret(String parameter) {
    return otherUse(new Claim(Claim.Kind.PARAMETER, SecretSource.parse(parameter).name()));
  }

  public Optional<String> otherUseOfQueue(String name) {
    return otherUse(new Claim(Claim.Kind.QUEUE, name));
  }

  /**
   * Says who else uses a volume.
   *
   * @param mounts finds what a claim lacks: read-only mounts, and names with a template
   */
  public Optional<String> otherUseOfVolume(String name, Predicate<Spec> mounts) {
    return neighbours.entrySet().stream()
        .filter(it -> it.getValue().stream().anyMatch(mounts))
        .map(it -> it.getKey() + " also uses it")
        .findFirst()
        .or(() -> otherUse(new Claim(Claim.Kind.VOLUME, name)));
  }

  private Optional<String> otherUse(Claim claim) {
    if (shared.stream().anyMatch(claim::isNamed)) {
      return Optional.of("it is under x-apiarist.shared");
    }
    return Optional.ofNullable(owners.get(claim)).map(it -> it + " also uses it");
  }

  /** Throws a {@link CommandException} that lists the conflicts, if there are any. */
  public void requireNone() {
    List<Claim> taken = claims.stream().filter(owners::containsKey).toList();
    if (taken.isEmpty()) {
      return;
    }
    throw new CommandException(
        """
        this destination would use what belongs to another:
        %s
          Give each destination its own: write ${STACK} into the name, or give it another domain.
          If both are meant to use it, add it to x-apiarist: shared: %s\
        """
            .formatted(
                taken.stream()
                    .map(it -> "    " + owners.get(it) + " also uses " + it.text())
                    .collect(Collectors.joining("\n")),
                Json.write(taken.stream().map(Claim::name).toList())));
  }
}
