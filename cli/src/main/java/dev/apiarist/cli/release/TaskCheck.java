package dev.apiarist.cli.release;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.release.site.DirectRequest;
import dev.apiarist.cli.run.ShortTask;
import dev.apiarist.cli.stack.engine.Image;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cli.stack.plan.Step;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Task;
import dev.apiarist.program.Retry;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Requests the site's page from the release's own tasks. The answer at the site's address may be
 * that of an old site, to which the domain or a proxy still leads.
 *
 * @param client a service of the stack whose image can run {@link InlineScript#HEALTH}
 * @param logins returns the registry login for an image
 */
record TaskCheck(
    DirectRequest request, String client, ShortTask tasks, Function<Image, String> logins) {
  private static final int ATTEMPTS = 3;
  private static final Duration BACKOFF = Duration.ofSeconds(2);

  /** Returns a check that must also pass this one. */
  Step.Probe after(Step.Probe outside) {
    return new Step.Probe(
        outside.address(), outside.service(), () -> outside.request().get().or(this::run));
  }

  /** Returns why the page has failed; empty if it works. */
  Optional<String> run() {
    return new Retry(ATTEMPTS, BACKOFF, tasks.time()::pause).until(Optional::isEmpty, this::ask);
  }

  private Optional<String> ask() {
    StackState state = tasks.swarm().state();
    Optional<LiveService> service = state.find(request.service());
    Optional<Task> task =
        service.stream()
            .flatMap(it -> it.currentTasks())
            .filter(it -> it.isRunning() && it.isDesired())
            .max(Comparator.comparing(it -> takesTasks(state, it)));
    if (task.isEmpty()) {
      return problem("has no running task");
    }
    Image image = state.find(client).orElseGet(service::orElseThrow).spec().image();
    Spec spec = service.orElseThrow().spec();
    int status;
    try {
      status = tasks.beside(task.get(), spec, image, logins.apply(image), command());
    } catch (CommandException unknown) {
      throw new CommandException(
          "the check could not ask " + request.service() + " itself: " + unknown.getMessage(),
          unknown);
    }
    return switch (status) {
      case 0 -> Optional.empty();
      case 4 -> request.mayBeRewritten() ? Optional.empty() : problem("answers it with 4xx");
      case 5 -> problem("answers it with 5xx");
      default -> problem("gives no answer at port " + request.port());
    };
  }

  private static boolean takesTasks(StackState state, Task task) {
    return state.nodes().stream()
        .anyMatch(
            it ->
                task.node().equals(Optional.of(it.id()))
                    && it.availability() == Node.Availability.ACTIVE);
  }

  private List<String> command() {
    return InlineScript.HEALTH.command(
        List.of(
            Integer.toString(request.port()),
            request.target(),
            request.page().getHost(),
            request.page().getScheme(),
            "tasks." + request.service()));
  }

  private Optional<String> problem(String text) {
    return Optional.of(
        "%s works, but that answer is not from this release: %s %s"
            .formatted(request.page(), request.service(), text));
  }
}
