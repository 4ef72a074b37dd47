package dev.apiarist.cluster.change;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskError;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Why a node came back from its {@link Removal}. It is stored in the node's label {@link
 * LabelKeys#ROLLBACK}, and keeps Apiarist from repeating the same attempt.
 *
 * @param service the service whose tasks did not move; empty if there was another reason
 * @param failedTemplate the {@link Service#templateHash} of the tasks that failed; empty text if
 *     none did. Then only this node is kept, not all nodes of the service
 * @param watch how long the tasks of that template had to run
 * @param buyingSince when the removal began; empty if groups did not grow for it
 * @param until when the removal may be tried again; empty if time alone does not allow that
 * @param error Swarm's error, or what the removal waited for
 */
public record Rollback(
    Optional<ServiceId> service,
    String failedTemplate,
    Duration watch,
    Optional<Instant> buyingSince,
    Instant at,
    Optional<Instant> until,
    String error) {
  /** Begins the error of an attempt in which no task has failed or ended. */
  public static final String OUT_OF_TIME = "the time ran out: ";

  /** Begins the remedy if tasks have failed in an upgrade. */
  public static final String GO_BACK =
      "if the new nodes are at fault, run ./apiarist upgrade --back. Otherwise ";

  /** How long an expired rollback counts as an earlier attempt. A window may be a week away. */
  private static final Duration REMEMBERED = Duration.ofDays(8);

  private static final String TWICE = " would lack room in two attempts";

  /**
   * Keeps a node whose tasks have lacked room twice. A plan tries only some of Swarm's orders, and
   * the same ones each time, so it would repeat its mistake.
   */
  public static Rollback forLackOfRoom(Service lacking, Instant now) {
    Optional<Instant> until = Optional.of(now.plus(Duration.ofDays(1)));
    return new Rollback(
        Optional.empty(), "", Duration.ZERO, Optional.empty(), now, until, lacking.name() + TWICE);
  }

  /** Such a rollback says nothing against an upgrade or a relief, which add the nodes they need. */
  public boolean isForLackOfRoom() {
    return service.isEmpty() && error.endsWith(TWICE);
  }

  /** Whether a relief or a scale-down has only run out of time or room. */
  public boolean mayPassWithNewNodes() {
    return !isFailure()
        && buyingSince.isEmpty()
        && (error.startsWith(OUT_OF_TIME) || TaskError.of(error) == TaskError.NO_NODE);
  }

  public static Optional<Rollback> of(Node node) {
    return LabelFields.read(
        node,
        LabelKeys.ROLLBACK,
        label ->
            new Rollback(
                Optional.of(label.get("service")).filter(it -> !it.isEmpty()).map(ServiceId::new),
                label.get("template"),
                Duration.ofSeconds(Long.parseLong(label.get("watch"))),
                label.optionalTime("buyingSince"),
                label.time("at"),
                label.optionalTime("until"),
                label.text()));
  }

  /** Returns the node's rollback unless it has expired, or its service was changed or removed. */
  public static Optional<Rollback> inForce(Node node, List<Service> services, Instant now) {
    return of(node)
        .filter(it -> it.until.map(now::isBefore).orElse(true))
        .filter(it -> it.service.isEmpty() || it.service(services).isPresent());
  }

  /** Returns the node's expired rollback if it still decides what follows the next attempt. */
  public static Optional<Rollback> earlierAttempt(Node node, List<Service> services, Instant now) {
    return inForce(node, services, now.minus(REMEMBERED))
        .filter(it -> it.until.filter(end -> !now.isBefore(end)).isPresent())
        .filter(it -> it.lackedImage() || it.isOutOfTime());
  }

  /**
   * Returns this new rollback of a node, with the delay that the earlier attempts call for. A
   * registry may recover, so a failed pull gets one more attempt. A node that runs out of time
   * again waits for a day.
   */
  public Rollback afterEarlierAttempts(Node node, List<Node> nodes, List<Service> services) {
    boolean isRepeated =
        nodes.stream()
            .anyMatch(
                other ->
                    earlierAttempt(other, services, at)
                        .filter(it -> it.isFailure() == isFailure())
                        .filter(
                            it ->
                                other.id().equals(node.id())
                                    || (isFailure() && it.service.equals(service)))
                        .isPresent());
    boolean lastsADay = isRepeated ? isOutOfTime() : lackedImage();
    Optional<Instant> end = lastsADay ? Optional.of(at.plus(Duration.ofDays(1))) : until;
    return new Rollback(service, failedTemplate, watch, buyingSince, at, end, error);
  }

  private boolean lackedImage() {
    return isFailure() && TaskError.of(error).isOfPull();
  }

  private boolean isOutOfTime() {
    return !isFailure() && error.startsWith(OUT_OF_TIME);
  }

  /** Whether the tasks of the node that has this rollback failed elsewhere in an upgrade. */
  public boolean isFailedUpgradeOf(Node node) {
    return isFailure() && buyingSince.isPresent() && node.instance().isPresent();
  }

  /** Returns a rollback in force on one of the nodes, because tasks of this service failed. */
  public static Optional<Rollback> failureOf(Service service, List<Node> nodes, Instant now) {
    return nodes.stream()
        .flatMap(node -> inForce(node, List.of(service), now).stream())
        .filter(it -> it.service.isPresent() && it.isFailure())
        .findFirst();
  }

  /** Empty also if the service has another task template than the one that failed. */
  public Optional<Service> service(List<Service> services) {
    return services.stream()
        .filter(it -> service.equals(Optional.of(it.id())))
        .filter(it -> !isFailure() || it.templateHash().equals(failedTemplate))
        .findFirst();
  }

  /** Returns the same failure for a template that differs only by a forced update. */
  public Rollback forTemplate(String hash) {
    return new Rollback(service, hash, watch, buyingSince, at, until, error);
  }

  /** Whether tasks of the service were rejected or failed on other nodes. */
  public boolean isFailure() {
    return !failedTemplate.isEmpty();
  }

  /**
   * Whether the service that failed has since passed the watch without this node. A task that works
   * nowhere else may have been on it only between two failures.
   */
  public boolean isOvercome(NodeId node, List<Task> tasksOfService, Instant now) {
    List<Task> desired = tasksOfService.stream().filter(Task::isDesired).toList();
    return isFailure()
        && !desired.isEmpty()
        && desired.stream()
            .allMatch(task -> hasPassedWatch(task, now) && !task.node().equals(Optional.of(node)));
  }

  /**
   * Whether the service that failed has nothing to lose on a node: all its replicas work elsewhere,
   * and no task works there. That is so on a broken node that has got its additional tasks.
   */
  public boolean canSpare(NodeId node, Service failed, List<Task> tasksOfService, Instant now) {
    List<Task> working = tasksOfService.stream().filter(it -> hasPassedWatch(it, now)).toList();
    return working.size() >= failed.replicas().orElse(Integer.MAX_VALUE)
        && working.stream().noneMatch(task -> task.node().equals(Optional.of(node)));
  }

  private boolean hasPassedWatch(Task task, Instant now) {
    return task.isRunning() && task.statusUpdatedAt().filter(now.minus(watch)::isAfter).isPresent();
  }

  /** Returns a sentence such as {@code web did not run on other nodes: No such image}. */
  public String describe(List<Service> services) {
    return service(services)
        .map(it -> it.name() + " did not run on other nodes: " + error)
        .orElse(error);
  }

  /** Returns what lets Apiarist try again. An update helps only if tasks have failed. */
  public String remedy() {
    return until
        .filter(_ -> !isFailure())
        .map(it -> "fix the cause, then wait until " + Pause.format(it))
        .orElse("fix the cause, then update the service");
  }

  public String labelValue() {
    return "service=%s template=%s watch=%d buyingSince=%s at=%s until=%s"
            .formatted(
                service.map(ServiceId::value).orElse(""),
                failedTemplate,
                watch.toSeconds(),
                buyingSince.map(Instant::toString).orElse(""),
                at,
                until.map(Instant::toString).orElse(""))
        + LabelFields.BEFORE_TEXT
        + error;
  }
}
