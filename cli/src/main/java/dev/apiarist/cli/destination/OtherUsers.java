package dev.apiarist.cli.destination;

import dev.apiarist.cli.release.needs.Conflicts;
import dev.apiarist.cli.release.settings.Destination;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.files.StackOutline;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Decides whether a destination may change or delete something without harm to others. Each method
 * returns why it may not.
 */
public final class OtherUsers {
  private final String stack;
  private final Conflicts conflicts;
  private final List<String> unreadable = new ArrayList<>();

  /** Reads the other destinations of the project. */
  public OtherUsers(StackVariables variables, Destination own, StackOutline outline) {
    stack = own.stack();
    conflicts = variables.conflicts(own, outline, unreadable::add);
  }

  /** Also considers the other stacks of the cluster. */
  public void add(Swarm swarm) {
    conflicts.compareWith(swarm);
  }

  public Optional<String> ofSecret(String parameter) {
    return conflicts.otherUseOfSecret(parameter).or(() -> doubt(parameter));
  }

  public Optional<String> ofQueue(String name) {
    return conflicts.otherUseOfQueue(name).or(() -> doubt(name));
  }

  /**
   * Returns why a volume must stay.
   *
   * @param mounts whether a service mounts it, under any name
   */
  public Optional<String> ofVolume(String name, Predicate<Spec> mounts) {
    return conflicts.otherUseOfVolume(name, mounts).or(() -> doubt(name));
  }

  /** Other projects and clusters are invisible, so only the name shows that it is the stack's. */
  private Optional<String> doubt(String name) {
    if (!name.matches("(.*[/_.-])?" + Pattern.quote(stack) + "([/_.-].*)?")) {
      return Optional.of("its name lacks the stack's name, so others may use it");
    }
    return unreadable.stream().findFirst();
  }
}
