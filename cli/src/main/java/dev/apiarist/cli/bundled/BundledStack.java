package dev.apiarist.cli.bundled;

import dev.apiarist.cli.stack.engine.Image;
import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.local.engine.DemoImages;
import dev.apiarist.store.StackLogin;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** A stack in the folder {@code stacks} that has a command of its own. */
public sealed interface BundledStack
    permits RouterStack, MonitoringStack, LoggingStack, ExampleStack {
  /** Returns its name in the swarm. */
  String name();

  /** Returns the name of its folder, and of the stack file in it. */
  default String folder() {
    return name();
  }

  /** Returns the login of its published ports, if it has one. */
  default Optional<StackLogin> login() {
    return Optional.empty();
  }

  /** Publishes its images in the local cloud, and returns the defaults that differ there. */
  Map<String, String> prepareLocalCloud(DemoImages images);

  /** Throws a {@link CommandException} if the deployed stack with its name is the user's own. */
  default void refuseUsersStack(StackState state) {}

  /**
   * Chooses the value of each variable in its stack file. It changes nothing in the swarm.
   *
   * @param template empty if the caller may not read it
   * @throws CommandException when these values would do harm
   */
  void choose(Settings settings, StackState state, Swarm swarm, Optional<ClusterTemplate> template);

  /** Passes on each image that nodes must have before a task stops, with a constraint for them. */
  default void pullAhead(
      Map<String, String> variables, StackState state, BiConsumer<Image, String> pullWhere) {}
}
