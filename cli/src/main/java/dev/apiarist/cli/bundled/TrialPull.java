package dev.apiarist.cli.bundled;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.stack.engine.Image;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.engine.Time;
import dev.apiarist.cli.stack.watch.Waiter;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskError;
import dev.apiarist.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Lets nodes try an image of HAProxy in a temporary service. A node that has an image starts it
 * without a login, so the update that follows cannot fail for that.
 */
record TrialPull(Swarm swarm, Time time, Terminal out) {
  /** The controller provides the login to Amazon ECR within a minute of the first failure. */
  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  /**
   * Returns when all active nodes that meet the constraint have the image.
   *
   * @throws CommandException when they cannot start it in time
   */
  void run(Image image, String constraint) {
    var _ = swarm.write(Optional.empty(), spec(image, constraint), "");
    try {
      await(image);
    } catch (CommandException failed) {
      throw new CommandException(
          "the nodes cannot start %s, so nothing has changed. Check the image. The attempt %s"
              .formatted(image.reference(), failed.getMessage()));
    } finally {
      cleanUp();
    }
  }

  /** Also removes the service of an interrupted command. */
  void cleanUp() {
    swarm.find(name()).ifPresent(swarm::remove);
  }

  private void await(Image image) {
    Waiter waiter = new Waiter(time, TIMEOUT, out::line);
    while (true) {
      LiveService live =
          waiter
              .read(swarm::state)
              .find(name())
              .orElseThrow(() -> new CommandException("was ended by another command"));
      live.tasks().stream().filter(Task::hasFailed).forEach(it -> requireRetry(it, image));
      long running = live.tasks().stream().filter(Task::isRunning).count();
      if (running >= live.neededTasks()) {
        return;
      }
      waiter.waitFor(
          image.reference(), "%d of %d nodes have it".formatted(running, live.neededTasks()));
      waiter.pause();
    }
  }

  /** Only a missing login to Amazon ECR goes away by itself. */
  private static void requireRetry(Task failed, Image image) {
    if (!failed.failedBy(TaskError.PULL_REFUSED) || !Service.isInEcr(image.name())) {
      throw new CommandException("failed: " + Excerpt.printable(failed.error()));
    }
  }

  private String name() {
    return swarm.stack() + "_trial-pull";
  }

  private Spec spec(Image image, String constraint) {
    var container =
        Json.object(
            "Image",
            image.reference(),
            "Command",
            List.of("sleep", "3600"),
            "StopSignal",
            "SIGKILL",
            "Healthcheck",
            Json.object(
                "Test",
                List.of("CMD", "haproxy", "-v"),
                "Interval",
                Duration.ofSeconds(1).toNanos()));
    var template =
        Json.object(
            "ContainerSpec",
            container,
            "Placement",
            Json.object("Constraints", List.of(constraint)));
    return new Spec(
        Json.object(
            "Name", name(),
            "Labels", Json.object(StackDeployment.NAMESPACE, swarm.stack()),
            "Mode", Json.object("Global", Json.object()),
            "TaskTemplate", template));
  }
}
