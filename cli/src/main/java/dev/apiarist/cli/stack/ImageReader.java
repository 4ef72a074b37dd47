package dev.apiarist.cli.stack;

import dev.apiarist.cli.stack.engine.Image;
import dev.apiarist.cli.stack.files.WantedService;
import dev.apiarist.cli.stack.plan.ImageVolumes;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Reads the volumes of images from their registries, or else from the manager's own images.
 *
 * @param known those of the images that the command has on this machine
 * @param asksRegistries false if the user has switched the lookup of images off
 */
record ImageReader(Session session, Map<Image, Set<String>> known, boolean asksRegistries)
    implements ImageVolumes {
  @Override
  public Map<Image, Set<String>> of(List<WantedService> services) {
    Map<Image, CompletableFuture<Optional<Set<String>>>> answers = new LinkedHashMap<>();
    for (WantedService service : services) {
      var _ = answers.computeIfAbsent(service.spec().image(), _ -> ask(service));
    }
    Map<Image, Set<String>> volumes = new HashMap<>();
    answers.forEach(
        (image, answer) ->
            answer
                .join()
                .or(() -> session.swarm().volumesOf(image))
                .ifPresent(it -> volumes.put(image, it)));
    return volumes;
  }

  /** Without a digest, no registry has answered for the image. */
  private CompletableFuture<Optional<Set<String>>> ask(WantedService service) {
    Image image = service.spec().image();
    if (known.containsKey(image) || !asksRegistries || !image.hasDigest()) {
      return CompletableFuture.completedFuture(Optional.ofNullable(known.get(image)));
    }
    return session.caller().volumesOf(image, service.login());
  }
}
