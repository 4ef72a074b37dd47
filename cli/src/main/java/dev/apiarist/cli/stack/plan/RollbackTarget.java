package dev.apiarist.cli.stack.plan;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.release.History;
import dev.apiarist.cli.stack.release.Release;
import java.util.Collection;
import java.util.Optional;

/** Chooses the release to which {@code stack rollback} leads. */
public record RollbackTarget(Situation situation) {
  /** Returns the release that the user has named. */
  public Release numbered(long number) {
    return situation
        .history()
        .find(number)
        .filter(it -> it.hasSucceeded() || it.state() == Release.State.WITHDRAWN)
        .orElseThrow(
            () ->
                new CommandException(
                    "%1$s has no release %2$d that has succeeded. See ./apiarist stack releases %1$s"
                        .formatted(situation.stack(), number)));
  }

  /**
   * The records decide, because people restart and adjust services before they roll back. Only
   * another image shows that something was deployed in another way.
   */
  public Release ofStack() {
    History history = situation.history();
    if (history.unfinished().isPresent()) {
      return history.find(history.unfinished().get()).orElseThrow(this::none);
    }
    Release newest = history.lastSuccess().orElseThrow(this::none);
    Collection<LiveService> services = situation.state().services().values();
    if (services.stream().anyMatch(it -> hasOtherImage(it, newest))) {
      return newest;
    }
    return previous().orElseGet(() -> ofServices(services));
  }

  /**
   * Returns the newest release if these services have left it, or else the one before. Services
   * that someone has rolled back already must not return to the newest.
   */
  public Release ofServices(Collection<LiveService> services) {
    Release newest = situation.history().lastSuccess().orElseThrow(this::none);
    boolean runPrevious = previous().filter(it -> run(services, it)).isPresent();
    if (!runPrevious && !run(services, newest)) {
      return newest;
    }
    Release previous = previous().orElseThrow(this::none);
    if (!runPrevious && isRestored(newest)) {
      throw new CommandException(
          "%s is rolled back to release %d already. To go further back, add --to %d"
              .formatted(
                  String.join(", ", services.stream().map(LiveService::name).toList()),
                  newest.number(),
                  previous.number()));
    }
    return previous;
  }

  /**
   * Returns a warning if a rollback that may be meant for a failed release would undo a good one.
   */
  public Optional<String> warning(Release target) {
    History history = situation.history();
    Release newest = history.releases().getFirst();
    Release good = history.lastSuccess().orElse(target);
    if (newest.state() != Release.State.FAILED
        || history.unfinished().isPresent()
        || good.number() <= target.number()) {
      return Optional.empty();
    }
    return Optional.of(
        "the failed release %d is already undone. This rollback would undo release %d, which has succeeded, and restore release %d"
            .formatted(newest.number(), good.number(), target.number()));
  }

  /** Whether the whole stack was rolled back to it. A repeated command must not go further. */
  private boolean isRestored(Release newest) {
    return situation.history().releases().stream()
        .anyMatch(it -> it.number() > newest.number() && it.state() == Release.State.WITHDRAWN);
  }

  /** A service that a rollback skips would otherwise hold every later rollback at this release. */
  private boolean hasOtherImage(LiveService live, Release newest) {
    return newest
        .find(live.name())
        .map(Release.Entry::spec)
        .filter(_ -> situation.history().successes().limit(2).noneMatch(it -> hasImageOf(live, it)))
        .filter(it -> new RollbackRisks(situation, newest).of(it, live).isEmpty())
        .isPresent();
  }

  private static boolean hasImageOf(LiveService live, Release release) {
    return release
        .find(live.name())
        .filter(it -> it.spec().image().equals(live.spec().image()))
        .isPresent();
  }

  private boolean run(Collection<LiveService> services, Release release) {
    return services.stream().allMatch(it -> situation.runs(it, release));
  }

  private Optional<Release> previous() {
    return situation.history().successes().skip(1).findFirst();
  }

  private CommandException none() {
    return new CommandException("no earlier release of " + situation.stack() + " is saved");
  }
}
