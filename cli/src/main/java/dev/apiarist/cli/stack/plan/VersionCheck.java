package dev.apiarist.cli.stack.plan;

import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.watch.Waiter;
import dev.apiarist.cluster.Task;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs a new version in a temporary task beside its service, and requests the page from it. */
public interface VersionCheck {
  /**
   * Returns why the version has not passed.
   *
   * @param failed gets its task while the log still exists
   */
  Optional<String> test(Spec version, String login, Waiter waiter, Consumer<Task> failed);
}
