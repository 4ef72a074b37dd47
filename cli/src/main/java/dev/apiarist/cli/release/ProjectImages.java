package dev.apiarist.cli.release;

import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.destination.ResolvedDestination;
import dev.apiarist.cli.release.image.EnvFiles;
import dev.apiarist.cli.release.image.ImageTag;
import dev.apiarist.cli.release.image.Images;
import dev.apiarist.cli.release.image.LocalDocker;
import dev.apiarist.cli.release.image.ReleaseImage;
import dev.apiarist.cli.release.settings.Build;
import dev.apiarist.cli.release.settings.ProjectFiles;
import dev.apiarist.cli.stack.engine.Image;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.watch.Failure;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The images of one release, by their variables. */
final class ProjectImages {
  private final ReleaseFacts facts;
  private final ProjectFiles project;
  private final Map<String, String> existing;
  private final Map<String, Build.Call> builds = new TreeMap<>();
  private final Map<String, ReleaseImage> obtained = new TreeMap<>();
  private final boolean isQuiet;
  private final Terminal out;
  private @Nullable Images docker;

  /**
   * Checks the files and the variables of all builds, and builds nothing yet.
   *
   * @param existing the images that are pulled instead
   */
  ProjectImages(ReleaseFacts facts, Map<String, String> existing, boolean isQuiet, Terminal out) {
    this.facts = facts;
    this.project = facts.project();
    this.existing = existing;
    this.isQuiet = isQuiet;
    this.out = out;
    Map<String, String> variables =
        facts.variables().of(facts.target().destination(), Map.of()).all();
    project
        .builds()
        .forEach(
            (variable, build) -> {
              if (!existing.containsKey(variable)) {
                builds.put(variable, build.call(variables));
              }
            });
    builds.values().forEach(it -> EnvFiles.requireNoneIn(it.context(), it.dockerfile()));
  }

  /** Returns the repositories that get an image. */
  List<String> repositories() {
    return builds.keySet().stream().map(project::repositoryOf).toList();
  }

  /** Builds or pulls each image. */
  void obtain() {
    existing.forEach(
        (it, name) -> obtained.put(it, docker().pull(it, project.repositoryOf(it), name)));
    if (builds.isEmpty()) {
      return;
    }
    ImageTag tag =
        ImageTag.of(
            project.folder(),
            builds.values().stream().map(Build.Call::context).toList(),
            Instant.now());
    if (tag.isDirty()) {
      out.line("warning: the folder has uncommitted changes, so the tag ends with -dirty");
    }
    builds.forEach(
        (it, call) -> obtained.put(it, docker().build(it, project.repositoryOf(it), tag, call)));
  }

  /**
   * Refuses a new image of the stack that is not built, and that only this machine has. Its tasks
   * would fail one after the other.
   */
  void requireOthersInRegistries(Function<Image, String> logins) {
    if (docker == null) {
      return;
    }
    Images local = docker;
    List<Failure> refusals = new ArrayList<>();
    for (Spec spec : facts.outline().services()) {
      Image image = spec.image();
      if (of(spec.name()).isEmpty() && local.isNewAndHere(image)) {
        facts
            .swarm()
            .registryError(image, logins.apply(image))
            .ifPresent(
                it -> refusals.add(new Failure(spec.name(), local.describeUnpushed(image, it))));
      }
    }
    if (!refusals.isEmpty()) {
      throw Failure.refusal(refusals);
    }
  }

  void push() {
    obtained.replaceAll((_, image) -> docker().push(image));
  }

  /** Returns the image of a service, unless that is somebody else's. */
  Optional<ReleaseImage> of(String service) {
    return facts.outline().services().stream()
        .filter(it -> it.name().equals(service))
        .flatMap(
            spec ->
                obtained.values().stream()
                    .filter(it -> spec.image().equals(ReleaseImage.placeholder(it.variable()))))
        .findFirst();
  }

  Map<String, String> variables() {
    Map<String, String> variables = new HashMap<>();
    obtained.values().forEach(it -> variables.putAll(it.variables()));
    return variables;
  }

  /** Whether a text names an image that is only on this machine. */
  boolean isUnpushedIn(String text) {
    return obtained.values().stream()
        .anyMatch(it -> it.needsPush() && text.contains(it.reference().name()));
  }

  /** Connects at the first use, because a stack without images of its own needs no engine. */
  private Images docker() {
    if (docker == null) {
      ResolvedDestination target = facts.target();
      docker =
          new Images(
              LocalDocker.connect(),
              target.registry(),
              target.platform(project.settings()),
              facts.swarm().state().services().values().stream().map(LiveService::spec).toList(),
              isQuiet,
              out);
      docker.logIn();
    }
    return docker;
  }
}
