package dev.apiarist.cli.stack.plan;

import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.watch.Waiter;
import dev.apiarist.cluster.Task;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The page that a release must pass. Each request returns why the page has failed, with the address
 * and the answer.
 *
 * @param service the one that gets the page, and whose log may explain a failure
 * @param request waits until the site reaches the stack
 * @param earlyRequest fails only if the application itself answers with an error
 * @param candidate empty if no task can be asked directly
 */
public record Page(
    String address,
    String service,
    Supplier<Optional<String>> request,
    Supplier<Optional<String>> earlyRequest,
    Optional<Candidate> candidate) {
  /** Runs a version beside its service, and requests the page from it. */
  public interface Candidate {
    /**
     * Returns why the version has failed.
     *
     * @param failed gets its task while the log still exists
     */
    Optional<String> test(Spec version, String login, Waiter waiter, Consumer<Task> failed);
  }
}
