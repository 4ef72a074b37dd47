package dev.apiarist.cli.release;

import static java.util.Comparator.comparing;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.release.site.Answer;
import dev.apiarist.cli.release.site.DirectRequest;
import dev.apiarist.cli.release.site.PageCheck;
import dev.apiarist.cli.run.ShortTask;
import dev.apiarist.cli.stack.engine.Image;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Task;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Requests the site's page from the tasks of a service, without a proxy.
 *
 * @param requests returns empty for a page that a proxy would send to another service
 * @param client an image that can run {@link InlineScript#HEALTH}
 * @param logins returns the registry login for an image
 */
record TaskCheck(
    PageCheck page,
    Function<URI, Optional<DirectRequest>> requests,
    Supplier<Image> client,
    ShortTask tasks,
    Function<Image, String> logins) {
  private static final String LOCATION = "location=";
  private static final Answer WORKS = Answer.direct(200, "200", Optional.empty());

  /** Returns why the page has failed; empty if it works. */
  Optional<String> run(String service) {
    return page.runOn(
        address -> requests.apply(address).map(it -> ask(service, it)).orElse(WORKS),
        () -> find(service).flatMap(this::runningTask).isPresent());
  }

  private Answer ask(String service, DirectRequest request) {
    Optional<LiveService> live = find(service);
    Optional<Task> task = live.flatMap(this::runningTask);
    if (task.isEmpty()) {
      return Answer.direct(0, "no task runs", Optional.empty());
    }
    Image image = client.get();
    List<String> command =
        InlineScript.HEALTH.command(
            List.of(
                Integer.toString(request.port()),
                request.target(),
                request.page().getRawAuthority(),
                request.page().getScheme(),
                "tasks." + service));
    try {
      return read(
          tasks.beside(task.get(), live.orElseThrow().spec(), image, logins.apply(image), command),
          request);
    } catch (CommandException unknown) {
      throw new CommandException(
          "the check could not ask " + request.service() + " itself: " + unknown.getMessage(),
          unknown);
    }
  }

  /** The exit statuses are those of {@code health.sh}. */
  private static Answer read(ShortTask.Result result, DirectRequest request) {
    int exit = result.status();
    if (exit == 0) {
      return WORKS;
    }
    if (exit == 3) {
      return redirect(result.output());
    }
    if (exit >= 10 && exit < 110) {
      return request.mayBeRewritten() ? WORKS : error(exit + 390);
    }
    return exit >= 200
        ? error(exit + 300)
        : Answer.direct(0, "nothing listens on 0.0.0.0:" + request.port(), Optional.empty());
  }

  /** Reads a redirect from the log. An unknown target fails, because that page may be broken. */
  private static Answer redirect(String log) {
    Optional<String> line = log.lines().filter(it -> it.startsWith(LOCATION)).findFirst();
    if (line.isEmpty()) {
      return Answer.direct(0, "the target of its redirect cannot be read", Optional.empty());
    }
    String location = line.get().substring(LOCATION.length()).strip();
    return Answer.direct(302, "302", Optional.of(location).filter(it -> !it.isEmpty()));
  }

  private static Answer error(int status) {
    return Answer.direct(status, Integer.toString(status), Optional.empty());
  }

  private Optional<LiveService> find(String service) {
    return tasks.swarm().findWithTasks(service);
  }

  /** Prefers a node that can start the client. */
  private Optional<Task> runningTask(LiveService service) {
    List<Node> nodes = tasks.swarm().nodes();
    return service
        .currentTasks()
        .filter(it -> it.isRunning() && it.isDesired())
        .max(
            comparing(
                task -> nodes.stream().anyMatch(it -> task.runsOn(it) && it.isSchedulable())));
  }
}
