package dev.apiarist.cli.release.image;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.release.settings.Build;
import dev.apiarist.cli.stack.engine.Image;
import dev.apiarist.cli.stack.engine.Spec;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Builds, pulls and pushes images with Docker's command.
 *
 * @param platform empty for that of this machine
 * @param deployed the services that the stack has now
 */
public record Images(
    LocalDocker docker,
    Registry registry,
    Optional<String> platform,
    List<Spec> deployed,
    boolean isQuiet,
    Terminal out) {
  private static final String UNCHANGED = "\n  No service has changed";

  /** The end of a reference whose digest is cut short, as {@code stack releases} prints it. */
  private static final Pattern SHORT_DIGEST = Pattern.compile("@(\\p{XDigit}{7,})$");

  public void logIn() {
    registry.logIn(docker, it -> out.line("warning: " + it));
  }

  /** Builds an image, and leaves it on this machine. */
  public ReleaseImage build(String variable, String repository, ImageTag tag, Build.Call call) {
    Image image = new Image(registry.host() + "/" + repository + ":" + tag.text());
    Image here = registry.forThisMachine(image);
    out.line("building " + repository + ":" + tag.text());
    List<String> command = forPlatform("build");
    command.add("--tag=" + here.reference());
    command.addAll(call.arguments());
    docker.run(command, call.variables(), "the build of " + repository + " has failed" + UNCHANGED);
    if (!docker.succeeds("image", "inspect", here.reference())) {
      throw new CommandException(
          "the build has left no image on this machine. Use Docker's default builder: unset BUILDX_BUILDER");
    }
    ReleaseImage built = new ReleaseImage(variable, image, LocalImage.inspect(docker, here), true);
    return likeDeployed(built).orElse(built);
  }

  /**
   * Pulls an existing image, to read its settings.
   *
   * @param name a full reference, or a tag of the repository, also as {@code stack releases} has it
   */
  public ReleaseImage pull(String variable, String repository, String name) {
    Image image = complete(repository, name);
    Image here = registry.forThisMachine(image);
    out.line("pulling " + image.reference());
    List<String> command = forPlatform("pull");
    command.addAll(List.of("--", here.reference()));
    docker.run(
        command,
        Map.of(),
        "cannot pull "
            + image.reference()
            + ". ./apiarist stack releases STACK lists earlier images"
            + UNCHANGED);
    ReleaseImage pulled =
        new ReleaseImage(variable, image, LocalImage.inspect(docker, here), false);
    requireShortDigest(name, pulled);
    return withDigest(pulled);
  }

  /** Refuses a tag that has moved to another image since {@code stack releases} printed it. */
  private void requireShortDigest(String name, ReleaseImage pulled) {
    Matcher wanted = SHORT_DIGEST.matcher(name);
    if (!wanted.find()) {
      return;
    }
    List<String> digests = digestsOf(pulled);
    String start = "sha256:" + wanted.group(1).toLowerCase(Locale.ROOT);
    if (digests.stream().noneMatch(it -> it.startsWith(start))) {
      throw new CommandException(
          "the tag of %s now names another image, with the digest %s. Name the image by its whole digest%s"
              .formatted(name, String.join(", ", digests), UNCHANGED));
    }
  }

  private Image complete(String repository, String name) {
    String reference = SHORT_DIGEST.matcher(name).replaceFirst("");
    String brief = repository.replaceFirst(".*/", "");
    String own = registry.host() + "/" + repository;
    if (reference.matches("[\\w.-]+")) {
      return new Image(own + ":" + reference);
    }
    for (String prefix : List.of(repository, brief)) {
      if (reference.startsWith(prefix + ":") || reference.startsWith(prefix + "@")) {
        return new Image(own + reference.substring(prefix.length()));
      }
    }
    return new Image(reference);
  }

  /** Whether this machine has an image that the stack does not run yet. */
  public boolean isNewAndHere(Image image) {
    return deployed.stream().noneMatch(it -> it.imageInFile().equals(Optional.of(image)))
        && docker.succeeds("image", "inspect", "--", image.reference());
  }

  /**
   * Says how an image of this machine gets to the nodes.
   *
   * @param error why a manager cannot get it
   */
  public String describeUnpushed(Image image, String error) {
    Image pushed = new Image(registry.host() + "/" + image.name().replaceFirst(".*/", ""));
    return "only this machine has its image %1$s. A manager gets: %2$s\n    Push it to a registry, and name it there:\n      docker tag %1$s %3$s && docker push %3$s\n      image: %4$s\n    If the nodes have it already, add --resolve-image never"
        .formatted(
            image.reference(),
            error,
            registry.forThisMachine(pushed).reference(),
            pushed.reference());
  }

  /** Pushes an image if the registry lacks it, and returns it with its digest. */
  public ReleaseImage push(ReleaseImage image) {
    if (!image.needsPush()) {
      return image;
    }
    out.line("pushing " + image.reference().reference());
    List<String> command = command("push");
    command.add(registry.forThisMachine(image.reference()).reference());
    docker.run(command, Map.of(), "the push has failed" + UNCHANGED);
    return withDigest(image);
  }

  private ReleaseImage withDigest(ReleaseImage image) {
    Optional<ReleaseImage> same = likeDeployed(image);
    if (same.isPresent() || image.reference().hasDigest()) {
      return same.orElse(image);
    }
    String name = image.reference().name();
    String digest =
        digestsOf(image).stream()
            .findFirst()
            .orElseThrow(() -> new CommandException("Docker knows no digest of " + name));
    return image.inRegistryAs(new Image(name + "@" + digest));
  }

  /** Returns the image under the name that the stack has for it, so that nothing restarts. */
  private Optional<ReleaseImage> likeDeployed(ReleaseImage image) {
    List<String> digests = digestsOf(image);
    for (Spec service : deployed) {
      Image present = service.image();
      if (present.repository().equals(image.reference().repository())
          && digests.stream().anyMatch(it -> present.reference().endsWith("@" + it))) {
        out.line("the image is the same as " + present.brief() + ", so it keeps that name");
        // After `docker service update --image`, the name from the stack file is another image's.
        Image inFile =
            service.imageInFile().filter(it -> it.name().equals(present.name())).orElse(present);
        return Optional.of(image.inRegistryAs(inFile.hasDigest() ? present : inFile));
      }
    }
    return Optional.empty();
  }

  private List<String> digestsOf(ReleaseImage image) {
    return LocalImage.digestsOf(docker, registry.forThisMachine(image.reference()));
  }

  private List<String> forPlatform(String verb) {
    List<String> command = command(verb);
    platform.ifPresent(it -> command.add("--platform=" + it));
    return command;
  }

  private List<String> command(String verb) {
    return new ArrayList<>(isQuiet ? List.of(verb, "--quiet") : List.of(verb));
  }
}
