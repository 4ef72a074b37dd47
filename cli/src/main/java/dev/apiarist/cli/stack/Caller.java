package dev.apiarist.cli.stack;

import dev.apiarist.cli.stack.engine.Image;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The person or the CI job that runs the command. */
interface Caller {
  /** Returns a name for the list of releases and for the lock, such as {@code deploy@runner}. */
  String name();

  /** Returns the header {@code X-Registry-Auth} for an image; empty if there is no login. */
  String login(Image image);

  /** Asks the registry for the paths of an image's volumes; empty if it does not give them. */
  CompletableFuture<Optional<Set<String>>> volumesOf(Image image, String login);

  /** Runs a shell command, and returns its exit status; empty if it was stopped at the limit. */
  OptionalInt run(String command, Duration limit);
}
