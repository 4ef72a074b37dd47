package dev.apiarist.cli.bundled;

import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.stack.ShutdownHook;
import dev.apiarist.cli.stack.engine.Image;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.engine.Time;
import dev.apiarist.cli.stack.release.StackLock;
import dev.apiarist.cli.stack.watch.Waiter;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.function.BiConsumer;

/** The steps that deploy or remove a bundled stack, while they hold the stack's lock. */
record StackChange(BundledStack stack, Swarm swarm, Time time, Terminal out) {
  /** The other command may be restarting several routers, one at a time. */
  private static final Duration LOCK_TIMEOUT = Duration.ofMinutes(30);

  /**
   * Returns when the stack is ready.
   *
   * @param write passes the stack file to Docker, with the variables of the settings
   */
  void apply(Settings settings, Optional<ClusterTemplate> template, Runnable write) {
    locked(
        "a deployment",
        (guarded, lock) ->
            new StackChange(stack, guarded, time, out).deploy(settings, template, write, lock));
  }

  /**
   * Removes the stack.
   *
   * @param remove runs Docker's command, which also removes the lock
   */
  void remove(Runnable remove) {
    locked("a removal", (_, _) -> remove.run());
  }

  private void locked(String what, BiConsumer<Swarm, StackLock> change) {
    StackLock lock = StackLock.of(swarm, what, System.getProperty("user.name"));
    try (var _ = new ShutdownHook(lock::release)) {
      lock.hold(
          new Waiter(time, LOCK_TIMEOUT, out::line),
          time,
          guarded -> {
            stack.refuseUsersStack(swarm.state());
            change.accept(guarded, lock);
          });
    }
  }

  private void deploy(
      Settings settings, Optional<ClusterTemplate> template, Runnable write, StackLock lock) {
    Rollout rollout = new Rollout(swarm, time, out);
    TrialPull trial = new TrialPull(swarm, time, out);
    trial.cleanUp();
    StackState before = rollout.awaitTurn();
    stack.choose(settings, before, swarm, template);
    keepDigestsWithoutRegistry(settings, before);
    settings.report().forEach(out::line);
    stack.pullAhead(settings.variables(), before, trial::run);
    // A node may have begun to leave meanwhile.
    var _ = rollout.awaitTurn();
    lock.require(); // Docker's command does not write through the guarded swarm.
    settings.storePasswords();
    write.run();
    printMovedTags(before);
    rollout.await(before);
  }

  /** Docker would drop the digest, and so restart tasks with a tag that their nodes cannot pull. */
  private void keepDigestsWithoutRegistry(Settings settings, StackState before) {
    Collection<String> wanted = settings.variables().values();
    Optional<String> error =
        before.services().values().stream()
            .map(it -> it.spec().image())
            .filter(it -> it.hasDigest() && wanted.contains(it.name()))
            .flatMap(it -> swarm.registryError(new Image(it.name()), "").stream())
            .findFirst();
    error.ifPresent(
        it ->
            settings.warn(
                "unchanged images keep their digests, because a registry has failed: " + it));
    settings.setInternal("RESOLVE_IMAGE", error.isPresent() ? "changed" : "");
  }

  private void printMovedTags(StackState before) {
    for (LiveService live : swarm.state().services().values()) {
      Image image = live.spec().image();
      before
          .find(live.name())
          .map(it -> it.spec().image())
          .filter(it -> it.name().equals(image.name()) && !it.equals(image))
          .ifPresent(
              it ->
                  out.line(
                      "changes the image of %s from %s to %s"
                          .formatted(live.name(), it.brief(), image.brief())));
    }
  }
}
