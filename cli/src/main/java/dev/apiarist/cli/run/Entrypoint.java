package dev.apiarist.cli.run;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.json.Json;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a service starts its arguments with. In a project from {@code init}, that is the script
 * which turns secrets into variables, and then the entrypoint of the image.
 */
record Entrypoint(Spec service) {
  private static final String START_SCRIPT = "/start.sh";

  /**
   * Returns all words; none if the service uses the entrypoint of its image. A release's wrapper is
   * left out, because it would take the command's input away.
   */
  List<String> words() {
    return ScriptWrapper.unwrap(Json.textsAt(container("Command")));
  }

  /** Returns the words up to the project's start script; none if the service has no such script. */
  List<String> startScript() {
    // A file of that name in the image may be the server.
    boolean isConfig =
        Json.listAt(container("Configs")).stream()
            .map(it -> Json.textAt(it, "", "File", "Name"))
            .anyMatch(it -> it.equals(START_SCRIPT) || ("/" + it).equals(START_SCRIPT));
    return isConfig ? words().subList(0, words().indexOf(START_SCRIPT) + 1) : List.of();
  }

  /** Refuses an entrypoint that may be the server, or else may provide the secrets. */
  void requireKnown() {
    if (startScript().isEmpty()
        && !words().isEmpty()
        && !Json.listAt(container("Secrets")).isEmpty()) {
      throw new CommandException(
          """
          %s has an entrypoint of its own, which begins with %s
            If it prepares variables and then runs its arguments, add --with-entrypoint
            To skip it, add --no-entrypoint\
          """
              .formatted(service.name(), words().getFirst()));
    }
  }

  private @Nullable Object container(String key) {
    return Json.at(service.json(), "TaskTemplate", "ContainerSpec", key);
  }
}
