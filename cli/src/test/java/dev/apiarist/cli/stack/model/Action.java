package dev.apiarist.cli.stack.model;

import dev.apiarist.cli.stack.fake.ServiceLine;
import dev.apiarist.cli.stack.fake.Words;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One step in the history of a stack. */
sealed interface Action {
  /**
   * A deployment, or a rollback if it has no file.
   *
   * @param failing the repositories whose registry fails meanwhile
   */
  record Command(
      List<ServiceLine> file, List<String> flags, Set<String> failing, Disturbance disturbance)
      implements Action {
    boolean isDeployment() {
      return !file.isEmpty();
    }

    boolean has(String flag) {
      return new Words(flags).has(flag);
    }

    /** Whether it deploys, and waits for the result. */
    boolean watches() {
      return isDeployment() && !has("--detach") && !has("--dry-run");
    }

    Command with(Disturbance other) {
      return new Command(file, flags, failing, other);
    }

    List<String> arguments() {
      return Stream.concat(flags.stream(), file.stream().map(ServiceLine::toString)).toList();
    }

    @Override
    public String toString() {
      return "%s %s, failing registries %s, %s"
              .formatted(isDeployment() ? "deploy" : "rollback", flags, failing, disturbance)
          + file.stream().map(it -> "\n    " + it).collect(Collectors.joining());
    }
  }

  /** Docker's command deploys the stack. */
  record Inheritance(List<ServiceLine> file) implements Action {}

  /** Swarm gets the time to finish what the last command has left. */
  record Pause() implements Action {}

  /** Something that happens to a service between two commands, and the seconds that follow. */
  record Incident(Kind kind, ServiceLine service, int seconds) implements Action {
    enum Kind {
      RESTARTED,
      SCALED,
      STOPPED,
      REMOVED,
      DEPLOYED_BY_DOCKER,
      TAG_MOVED,
      IMAGES_PRUNED,
      NEW_LEADER,
      SCHEDULED_RUN
    }
  }
}
