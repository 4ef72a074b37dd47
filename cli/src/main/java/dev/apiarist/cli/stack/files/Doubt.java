package dev.apiarist.cli.stack.files;

import dev.apiarist.cli.stack.watch.Failure;
import java.util.List;
import java.util.stream.Stream;

/**
 * A reason why a value of the stack files may not be what the user means. A new or changed service
 * is refused for it.
 *
 * @param path the keys above the value; empty if they are unknown
 */
record Doubt(List<String> path, String text) {

  /** Returns it for each service that it concerns. */
  Stream<Failure> forServices(StackModel model, String stack) {
    return model.services().stream()
        .filter(it -> path.isEmpty() || model.isPartOf(it, path))
        .map(it -> new Failure(stack + "_" + it, text));
  }
}
