package dev.apiarist.cli.stack.plan;

import dev.apiarist.cli.stack.engine.Image;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.files.WantedService;
import dev.apiarist.cli.stack.files.WantedStack;
import dev.apiarist.cli.stack.watch.Failure;
import dev.apiarist.cluster.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Notices that a registry has not answered. Docker then only warns, and drops the image's digest.
 * That restarts the service, with whatever image of that name its node has, or with none.
 */
final class Digests {

  private final Situation situation;
  private final List<Failure> kept = new ArrayList<>();
  private final Consumer<Failure> refused;

  Digests(Situation situation, Consumer<Failure> refused) {

    this.situation = situation;
    this.refused = refused;
  }

  /** Returns the service with the digest that runs, if it has lost its own and needs no restart. */
  WantedService restore(WantedService wanted) {
    Image image = wanted.spec().image();
    List<Image> known = image.hasDigest() ? List.of() : knownDigests(wanted);
    if (known.isEmpty()) {
      return wanted;
    }
    Optional<Spec> pinned =
        known.stream()
            .filter(it -> it.name().equals(image.name()))
            .findFirst()
            .map(wanted.spec()::withImage)
            .filter(this::stopsNoTask);
    String problem = "the registry gave no digest for " + image.name();
    if (pinned.isEmpty()) {
      refused.accept(
          new Failure(
              wanted.name(),
              problem
                  + ". Check the tag and the registry. A private image needs --with-registry-auth, and one that is only on the nodes needs --resolve-image never"));
      return wanted;
    }
    kept.add(
        new Failure(
            wanted.name(),
            problem
                + ", so it keeps "
                + pinned.get().image().brief()
                + ", although the tag may have moved. A private image needs --with-registry-auth"));
    // The registry may have refused the login, which must then not replace the stored one.
    String login = situation.live(wanted.spec()).isEmpty() ? wanted.login() : "";
    return new WantedService(pinned.get(), login, wanted.dependsOn());
  }

  /**
   * Gives a migration the digest of the servers that have its image. Docker resolves each service
   * on its own, and with {@code --resolve-image changed} only those that are new.
   */
  static WantedService likeItsServers(WantedService wanted, WantedStack stack) {
    if (!wanted.isMigration()) {
      return wanted;
    }
    return stack.services().values().stream()
        .filter(it -> !it.isMigration() && imageInFile(it).equals(imageInFile(wanted)))
        .map(it -> it.spec().image())
        .filter(Image::hasDigest)
        .findFirst()
        .map(
            it ->
                new WantedService(wanted.spec().withImage(it), wanted.login(), wanted.dependsOn()))
        .orElse(wanted);
  }

  private static Image imageInFile(WantedService wanted) {
    return wanted.spec().imageInFile().orElse(wanted.spec().image());
  }

  /** Returns the services that have kept their digest. */
  List<Failure> kept() {
    return List.copyOf(kept);
  }

  /** An image that has never had a digest may exist only on the nodes. */
  private List<Image> knownDigests(WantedService wanted) {
    String repository = wanted.spec().image().repository();
    Stream<Image> relatives =
        situation.state().services().values().stream()
            .map(it -> it.spec().image())
            .filter(it -> it.repository().equals(repository));
    return situation
        .live(wanted.spec())
        .map(it -> Stream.of(it.spec().image()))
        .orElse(relatives)
        .filter(Image::hasDigest)
        .toList();
  }

  /** A new task may get a node that lacks the image. A migration that does so changes nothing. */
  private boolean stopsNoTask(Spec pinned) {
    return Workload.isMigration(pinned.service())
        || situation
            .live(pinned)
            .map(it -> situation.merger().changes(pinned, it))
            .filter(it -> !it.affectsTasks())
            .isPresent();
  }
}
