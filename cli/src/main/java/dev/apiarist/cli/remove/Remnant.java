package dev.apiarist.cli.remove;

import dev.apiarist.cli.stack.watch.Waiter;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Something of a destination that outlives its services.
 *
 * @param what such as {@code the volume shop_data}
 * @param cost dollars a month
 * @param whyKept present if {@code --delete-data} leaves it alone too
 * @param awaitUnused returns when it can be deleted
 */
record Remnant(
    Kind kind,
    String what,
    String cost,
    Optional<String> whyKept,
    Consumer<Waiter> awaitUnused,
    Runnable deletion) {
  enum Kind {
    /** Files that stay until somebody deletes them. */
    VOLUME,
    /** Files of a running service that are lost with their node. */
    LOCAL_DATA,
    OTHER
  }

  static Remnant of(String what, String cost, Optional<String> whyKept, Runnable deletion) {
    return new Remnant(Kind.OTHER, what, cost, whyKept, _ -> {}, deletion);
  }

  /** Returns one that the command never deletes. */
  static Remnant kept(Kind kind, String what, String cost, String why) {
    return new Remnant(kind, what, cost, Optional.of(why), _ -> {}, () -> {});
  }

  boolean isKeptData() {
    return kind != Kind.OTHER && whyKept.isPresent();
  }
}
