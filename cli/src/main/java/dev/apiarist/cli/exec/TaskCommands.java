package dev.apiarist.cli.exec;

import static java.util.stream.Collectors.joining;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.destination.ChosenSwarm;
import dev.apiarist.cli.stack.engine.DockerContext;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cluster.Excerpt;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** The steps that {@code exec} and {@code run} share. */
public final class TaskCommands {
  public static final String SERVICE_HELP =
      "After a destination, its name in the stack file, as in `production web`. Otherwise its full name in your Docker context.";

  private TaskCommands() {}

  /** With a shared connection, ssh hides why AWS has refused it. */
  public static Swarm connect(ChosenSwarm chosen) {
    DockerContext manager = chosen.docker();
    try {
      return Swarm.connect(manager, chosen.stack(), InstantSource.system());
    } catch (CommandException failed) {
      String cluster = SessionManager.of(manager).orElseThrow(() -> failed).cluster();
      throw new CommandException(
          "%1$s\n  -> you need AWS credentials with the IAM policy apiarist-%2$s-deploy. To see what fails: ./apiarist connect %2$s"
              .formatted(failed.getMessage(), cluster),
          failed);
    }
  }

  /** Docker also takes a name such as {@code db} for the beginning of another service's ID. */
  public static Optional<LiveService> findService(Swarm swarm, String name) {
    return Optional.of(name)
        .filter(it -> it.matches("[\\w-]+"))
        .flatMap(swarm::findWithTasks)
        .filter(it -> it.name().equals(name));
  }

  public static LiveService service(Swarm swarm, String name) {
    return findService(swarm, name)
        .orElseThrow(() -> new CommandException(describeMissing(swarm, name)));
  }

  private static String describeMissing(Swarm swarm, String name) {
    if (swarm.stack().isEmpty()) {
      return "no service is called %s\n  -> docker service ls lists the names, such as STACK_SERVICE\n  -> after a destination, name the service too, as in: production web"
          .formatted(name);
    }
    List<String> names =
        swarm.state().services().keySet().stream().map(it -> asTyped(swarm, it)).toList();
    return "the stack %s has no service %s\n  -> %s"
        .formatted(
            swarm.stack(),
            asTyped(swarm, name),
            names.isEmpty()
                ? "to deploy it: ./apiarist release DESTINATION"
                : "choose from " + String.join(", ", names));
  }

  /** Returns the name of a service or a task as the user writes it after a destination. */
  static String asTyped(Swarm swarm, String name) {
    String prefix = swarm.stack() + "_";
    return swarm.stack().isEmpty() || !name.startsWith(prefix)
        ? name
        : name.substring(prefix.length());
  }

  /** Prints to standard error. A node's name or a task's error must not control the terminal. */
  public static void say(String message) {
    System.err.println(
        "apiarist: " + message.lines().map(Excerpt::printable).collect(joining("\n")));
  }
}
