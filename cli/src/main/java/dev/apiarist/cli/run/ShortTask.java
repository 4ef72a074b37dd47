package dev.apiarist.cli.run;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.engine.Image;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.engine.Time;
import dev.apiarist.cluster.Task;
import dev.apiarist.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs a short program of Apiarist's own in the swarm. */
public record ShortTask(Swarm swarm, Time time, Consumer<String> messages) {
  private static final Duration LIMIT = Duration.ofMinutes(5);

  /**
   * How the program has ended.
   *
   * @param output empty with the status 0, because a log takes time to read
   */
  public record Result(int status, String output) {}

  /**
   * Runs a program on the node and in the networks of a task. It gets none of that task's
   * variables, secrets and files.
   *
   * @throws CommandException if the result is unknown
   */
  public Result beside(Task task, Spec service, Image image, String login, List<String> command) {
    Map<String, @Nullable Object> container = Json.object("Image", image.reference());
    Map<String, @Nullable Object> template = Json.object("ContainerSpec", container);
    template.put("Networks", Json.listAt(service.json(), "TaskTemplate", "Networks"));
    template.put("LogDriver", Map.of("Name", "local"));
    template.put(
        "Placement",
        Map.of("Constraints", List.of("node.id==" + task.node().orElseThrow().value())));
    Spec spec =
        new ServiceCopy(new Spec(Json.object("Name", service.name(), "TaskTemplate", template)))
            .running(command, List.of(), swarm.now().plus(LIMIT));
    return new Run(new TemporaryService(swarm, time, spec, messages), login, time, messages)
        .withResult(swarm::log);
  }
}
