package dev.apiarist.cli.destination;

import dev.apiarist.cli.release.needs.Claim;
import dev.apiarist.cli.release.needs.StackClaims;
import dev.apiarist.cli.release.settings.Destination;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.files.SecretSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Decides whether a destination may change or delete something without harm to others. Each method
 * named {@code of…} returns why it may not.
 *
 * <p>Other projects and clusters can be invisible. So a thing is the stack's own only if its name
 * begins with the stack's.
 */
public final class OtherUsers {
  private final String stack;
  private final List<String> shared;
  private final List<StackClaims> others = new ArrayList<>();
  private final List<String> unreadable = new ArrayList<>();

  /** Reads the other destinations of the project. */
  public OtherUsers(StackVariables variables, Destination own) {
    stack = own.stack();
    shared = variables.project().settings().shared();
    others.addAll(variables.otherDestinations(own, unreadable::add));
  }

  /** Also considers the other stacks of the cluster. */
  public void add(Swarm swarm) {
    StackClaims.inSwarm(swarm).stream()
        .filter(it -> !it.stack().equals(stack))
        .forEach(others::add);
  }

  public Optional<String> ofSecret(String parameter) {
    String name = SecretSource.parse(parameter).name();
    String path = "/" + stack + "/";
    return otherUse(new Claim(Claim.Kind.PARAMETER, name))
        .or(() -> doubt(name.startsWith(path), path));
  }

  public Optional<String> ofQueue(String name) {
    return otherUse(new Claim(Claim.Kind.QUEUE, name))
        .or(() -> doubt(beginsWith(name, stack), stack + "-"));
  }

  /**
   * Returns why a volume must stay.
   *
   * @param mounts whether a service mounts it. A claim lacks read-only mounts, and names with a
   *     placeholder
   */
  public Optional<String> ofVolume(String name, Predicate<Spec> mounts) {
    return userOf(it -> it.services().stream().anyMatch(mounts))
        .or(() -> otherUse(new Claim(Claim.Kind.VOLUME, name)))
        .or(() -> doubt(beginsWith(name, stack), stack + "_"));
  }

  /** Whether another stack mounts a volume, or fits the beginning of its name better than ours. */
  public boolean claimVolume(String name, Predicate<Spec> mounts) {
    int ownLength = isNamedAfterStack(name) ? stack.length() : 0;
    return others.stream()
        .anyMatch(
            it ->
                it.services().stream().anyMatch(mounts)
                    || (beginsWith(name, it.stack()) && it.stack().length() > ownLength));
  }

  public boolean isNamedAfterStack(String volume) {
    return beginsWith(volume, stack);
  }

  private static boolean beginsWith(String name, String stack) {
    return name.matches(Pattern.quote(stack) + "[_.-].*");
  }

  private Optional<String> otherUse(Claim claim) {
    if (shared.stream().anyMatch(claim::isNamed)) {
      return Optional.of("it is under x-apiarist.shared");
    }
    return userOf(it -> it.claims().contains(claim));
  }

  private Optional<String> userOf(Predicate<StackClaims> uses) {
    return others.stream().filter(uses).map(it -> it.owner() + " also uses it").findFirst();
  }

  private Optional<String> doubt(boolean hasOwnName, String prefix) {
    if (!hasOwnName) {
      return Optional.of("its name does not begin with " + prefix + ", so others may use it");
    }
    return unreadable.stream().findFirst();
  }
}
