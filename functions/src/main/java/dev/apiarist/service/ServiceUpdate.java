package dev.apiarist.service;

import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Service.SpecHistory;
import dev.apiarist.cluster.Service.SpecHistory.Spec;
import dev.apiarist.cluster.Service.UpdateStatus;
import dev.apiarist.cluster.Task;
import dev.apiarist.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The last update or rollback of a service.
 *
 * @param previousImage the image that it replaces, which may be the same
 * @param startedAt when Swarm last began to replace tasks; the epoch if that is unknown
 * @param earlier the hashes of the specifications that have led to this one, the oldest first
 */
public record ServiceUpdate(
    Action action,
    UpdateStatus status,
    Spec spec,
    String previousImage,
    Instant startedAt,
    List<String> earlier) {
  /** As many as a stack has releases. */
  private static final int MAX_EARLIER = 10;

  /** Swarm sets the update status a moment after the write. */
  private static final Duration STATUS_DELAY = Duration.ofSeconds(5);

  /** The names are stored. */
  public enum Action {
    CREATE("created"),
    UPDATE("updated"),
    RESTART("restarted"),
    ROLLBACK("rolled back"),
    AUTOMATIC_ROLLBACK("rolled back by Swarm");

    private final String participle;

    Action(String participle) {
      this.participle = participle;
    }

    String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    boolean isRollback() {
      return this == ROLLBACK || this == AUTOMATIC_ROLLBACK;
    }
  }

  /** Returns what Swarm alone shows about a service with these tasks. */
  public static ServiceUpdate of(Service service, List<Task> tasks, Instant now) {
    Spec spec = service.specs().current();
    // Scaling replaces the previous specification, but the old tasks still have its image.
    String previousImage =
        Stream.concat(
                service.specs().previous().map(Spec::image).stream(),
                tasks.stream().filter(Task::isDesired).map(it -> it.revision().image()))
            .filter(it -> !it.isEmpty() && !it.equals(spec.image()))
            .findFirst()
            .orElse(spec.image());
    return new ServiceUpdate(
        actionOf(service, previousImage),
        isAboutToStart(service, tasks, now) ? UpdateStatus.IN_PROGRESS : service.updateStatus(),
        spec,
        previousImage,
        service.updateStartedAt().orElse(Instant.EPOCH),
        List.of());
  }

  private static Action actionOf(Service service, String previousImage) {
    SpecHistory specs = service.specs();
    if (specs.isRollback()) {
      return specs.previous().isPresent() ? Action.ROLLBACK : Action.AUTOMATIC_ROLLBACK;
    }
    boolean isSame =
        specs.previous().equals(Optional.of(specs.current()))
            && previousImage.equals(service.image());
    return isSame ? Action.RESTART : Action.UPDATE;
  }

  private static boolean isAboutToStart(Service service, List<Task> tasks, Instant now) {
    return service.updateStartedAt().isEmpty()
        && service.deployedAt().filter(now.minus(STATUS_DELAY)::isBefore).isPresent()
        && tasks.stream()
            .anyMatch(it -> it.isDesired() && !it.revision().equals(service.currentRevision()));
  }

  /**
   * Returns the update that has begun after this one, if any. It may have ended too.
   *
   * @param seen what Swarm shows now
   */
  Optional<ServiceUpdate> successor(Service service, ServiceUpdate seen) {
    boolean hasStarted = service.updateStartedAt().filter(it -> !it.equals(startedAt)).isPresent();
    if (seen.action.isRollback()) {
      // An automatic rollback keeps the start of the update that has failed.
      return hasStarted || seen.action != action
          ? Optional.of(
              followedBy(seen, seen.action, hasStarted ? seen.previousImage : spec.image()))
          : Optional.empty();
    }
    // A hash alone proves no write, because another engine version may add fields.
    boolean isWritten =
        hasStarted
            || !spec.image().equals(service.image())
            || service.specs().previous().equals(Optional.of(spec));
    if (isWritten && !seen.spec.equals(spec)) {
      Action next = earlier.contains(seen.spec.hash()) ? Action.ROLLBACK : Action.UPDATE;
      return Optional.of(followedBy(seen, next, spec.image()));
    }
    // Any write starts an unfinished update again.
    return hasStarted && hasEnded()
        ? Optional.of(followedBy(seen, seen.action, seen.previousImage))
        : Optional.empty();
  }

  private ServiceUpdate followedBy(ServiceUpdate seen, Action next, String replaced) {
    List<String> hashes =
        Stream.concat(earlier.stream(), Stream.of(spec.hash()))
            .takeWhile(it -> !it.equals(seen.spec.hash()))
            .toList();
    List<String> latest = hashes.subList(Math.max(0, hashes.size() - MAX_EARLIER), hashes.size());
    return new ServiceUpdate(next, seen.status, seen.spec, replaced, seen.startedAt, latest);
  }

  /** Returns this update with the progress that Swarm shows now. */
  ServiceUpdate continued(ServiceUpdate seen) {
    Instant start = seen.startedAt.equals(Instant.EPOCH) ? startedAt : seen.startedAt;
    return new ServiceUpdate(
        action, hasEnded() ? status : seen.status, seen.spec, previousImage, start, earlier);
  }

  ServiceUpdate with(Action other, String replaced) {
    return new ServiceUpdate(other, status, spec, replaced, startedAt, earlier);
  }

  boolean hasEnded() {
    return status == UpdateStatus.COMPLETED;
  }

  /** Returns the words after the service's name, such as {@code is being updated}. */
  private String what() {
    return switch (status) {
      case IN_PROGRESS -> "is being " + action.participle;
      case PAUSED -> "has a paused " + (action.isRollback() ? "rollback" : "update");
      case COMPLETED -> "is " + action.participle;
    };
  }

  private String images() {
    String from = Excerpt.ofImage(previousImage);
    String to = Excerpt.ofImage(spec.image());
    if (previousImage.equals(spec.image())) {
      return (action == Action.CREATE ? "with the image " : "with the same image ") + to;
    }
    return from.equals(to)
        ? "from " + previousImage + " to " + spec.image()
        : "from " + from + " to " + to;
  }

  String describe() {
    return "it " + what() + " " + images();
  }

  /** Returns the facts that both the journal and the status have. */
  Map<String, @Nullable Object> facts() {
    return Json.object(
        "action", action.word(), "image", spec.image(), "previousImage", previousImage);
  }

  /** Returns an element of {@code updates} in the status. */
  public Map<String, @Nullable Object> report(Service service, List<Task> tasks) {
    long replaced =
        tasks.stream()
            .filter(it -> it.isRunning() && it.revision().equals(service.currentRevision()))
            .count();
    String all = service.tasks().isPresent() ? " of " + service.tasks().getAsInt() : "";
    Map<String, @Nullable Object> shown = facts();
    shown.put("service", service.name());
    shown.put("paused", status == UpdateStatus.PAUSED);
    shown.put("what", what());
    shown.put("detail", "%s (%d%s up to date)".formatted(images(), replaced, all));
    return shown;
  }

  static ServiceUpdate read(Map<String, @Nullable Object> tree) {
    return new ServiceUpdate(
        Action.valueOf(Json.textAt(tree, "", "action")),
        UpdateStatus.valueOf(Json.textAt(tree, "", "status")),
        new Spec(Json.textAt(tree, "", "image"), Json.textAt(tree, "", "hash")),
        Json.textAt(tree, "", "previousImage"),
        Instant.parse(Json.textAt(tree, "", "startedAt")),
        Json.textsAt(tree, "earlier"));
  }

  Map<String, @Nullable Object> tree() {
    return Json.object(
        "action", action.name(),
        "status", status.name(),
        "image", spec.image(),
        "hash", spec.hash(),
        "previousImage", previousImage,
        "startedAt", startedAt.toString(),
        "earlier", earlier);
  }
}
