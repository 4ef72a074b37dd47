package dev.apiarist.cli.release;

import dev.apiarist.cli.release.image.LocalImage;
import dev.apiarist.cli.release.needs.Queues;
import dev.apiarist.cli.release.site.Site;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.json.Json;
import dev.apiarist.routing.ServiceRoutes;
import dev.apiarist.routing.ServiceRoutes.Endpoint;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A service that runs an image of the project.
 *
 * @param spec as the stack file describes it
 * @param healthPage that of {@code x-apiarist}
 */
record BuiltService(Spec spec, LocalImage image, Optional<String> healthPage, Optional<Site> site) {
  private static final Set<String> HTTP_CLIENTS = Set.of("bash", "curl", "wget");

  /** Returns the arguments of {@link InlineScript#HEALTH}, if the service is to get that check. */
  Optional<List<String>> healthArguments() {
    if (healthPage.isEmpty() || !Json.listAt(container("Healthcheck"), "Test").isEmpty()) {
      return Optional.empty();
    }
    String scheme = site.filter(Site::hasHttps).isPresent() ? "https" : "http";
    return ServiceRoutes.endpoints(spec.service()).stream()
        .filter(Endpoint::speaksPlainHttp1)
        .findFirst()
        .map(it -> List.of(Integer.toString(it.port()), healthPage.get(), hostOf(it), scheme));
  }

  private String hostOf(Endpoint route) {
    if (route.host().isEmpty()) {
      return site.map(it -> it.address().getHost()).orElse("localhost");
    }
    return route.host().replace("*", "www");
  }

  /** Whether it is a worker of a queue that {@link InlineScript#FIRST_SIGNAL} can protect. */
  boolean takesFirstSignal() {
    String signal = container("StopSignal") instanceof String own ? own : image.stopSignal();
    return !Queues.of(spec.service()).isEmpty()
        && signal.matches("(?i)|(SIG)?TERM|15")
        && image.programs().contains("sh");
  }

  List<String> entrypoint() {
    return hasOwnEntrypoint() ? Json.textsAt(container("Command")) : image.entrypoint();
  }

  /** Returns what follows the entrypoint. One in the stack file discards the image's command. */
  List<String> arguments() {
    List<String> own = Json.textsAt(container("Args"));
    return own.isEmpty() && !hasOwnEntrypoint() ? image.command() : own;
  }

  private boolean hasOwnEntrypoint() {
    return !Json.textsAt(container("Command")).isEmpty();
  }

  /** Whether its image can run {@link InlineScript#HEALTH}. */
  boolean canRequestPages() {
    return image.programs().contains("sh") && !Collections.disjoint(image.programs(), HTTP_CLIENTS);
  }

  /** Returns why its tasks could not run, or never be healthy. */
  Optional<String> refusal() {
    boolean hasShell = image.programs().contains("sh");
    List<String> command = Json.textsAt(container("Command"));
    if (!hasShell && !command.isEmpty() && command.getFirst().matches("(/bin/)?sh")) {
      return Optional.of(
          "its entrypoint needs sh, which the image lacks. Use a base image with a shell, such as Alpine or Debian's slim one."
              + " Or remove entrypoint, and let the application read its secrets from /run/secrets");
    }
    if (!canRequestPages() && healthArguments().isPresent()) {
      return Optional.of(
          "its health check needs sh, and bash, curl or wget, which the image lacks. Add them, or give the service a healthcheck with a test of its own");
    }
    return Optional.empty();
  }

  private @Nullable Object container(String key) {
    return Json.at(spec.json(), "TaskTemplate", "ContainerSpec", key);
  }
}
