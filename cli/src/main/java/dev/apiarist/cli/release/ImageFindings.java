package dev.apiarist.cli.release;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.watch.Failure;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Platform;
import dev.apiarist.cluster.Service;
import dev.apiarist.scheduler.Constraint;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What the images show to be wrong with a stack. */
record ImageFindings(List<BuiltService> services, List<Node> nodes) {
  /** Throws a {@link CommandException} if a service could not work with its image. */
  void requireRunnable() {
    List<Failure> refusals = new ArrayList<>();
    for (BuiltService service : services) {
      service
          .refusal()
          .or(() -> wrongArchitecture(service))
          .ifPresent(it -> refusals.add(new Failure(service.spec().name(), it)));
    }
    if (!refusals.isEmpty()) {
      throw new CommandException(
          Failure.list(
              "nothing was created, because an image does not suit its service", refusals));
    }
  }

  /** Its tasks would be pending until the timeout. */
  private Optional<String> wrongArchitecture(BuiltService service) {
    Service wanted = service.spec().service();
    Platform built = new Platform("linux", service.image().architecture());
    List<Platform> offered =
        nodes.stream()
            .filter(it -> Constraint.areMet(it, wanted.constraints()))
            .flatMap(it -> it.platform().stream())
            .toList();
    // Without constraints, a group that has no node now could suit the image.
    if (wanted.constraints().isEmpty()
        || offered.isEmpty()
        || offered.stream().anyMatch(built::runsOn)) {
      return Optional.empty();
    }
    return Optional.of(
        "its image is for %s, but its nodes are %s. Correct x-apiarist.platform"
            .formatted(built.architecture(), offered.getFirst().architecture()));
  }
}
