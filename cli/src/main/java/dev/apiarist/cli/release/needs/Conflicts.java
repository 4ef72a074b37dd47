package dev.apiarist.cli.release.needs;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.files.StackOutline;
import dev.apiarist.json.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds what a stack would use although it belongs to another destination or stack. */
public final class Conflicts {
  private final Set<Claim> claims;
  private final Map<Claim, String> owners = new LinkedHashMap<>();

  /**
   * @param shared the names that other stacks may use too
   */
  public Conflicts(StackOutline stack, List<String> shared) {
    claims = Claim.of(stack.services(), stack.sources().values());
    claims.removeIf(it -> shared.stream().anyMatch(it::isNamed));
  }

  public void compareWith(StackClaims other) {
    other.claims().forEach(it -> owners.putIfAbsent(it, other.owner()));
  }

  /**
   * Compares the stack with the others in its swarm. What it has used before is no conflict: a
   * mistake in staging's settings must not stop a release of production.
   */
  public void compareWith(Swarm swarm) {
    for (StackClaims running : StackClaims.inSwarm(swarm)) {
      if (running.stack().equals(swarm.stack())) {
        claims.removeAll(running.claims());
      } else {
        compareWith(running);
      }
    }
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
