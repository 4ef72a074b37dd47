package dev.apiarist.cluster.change;

import static java.util.stream.Collectors.joining;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Node.Availability;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Surge;
import dev.apiarist.cluster.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The state of a removal that Apiarist chose, and can still roll back. It is stored in the node's
 * label {@link LabelKeys#REMOVAL}, so any later invocation can continue it.
 *
 * @param availability what the node had before, and gets again in a rollback
 * @param since when the node was paused, or its wait for runs ended
 * @param stepSince when the step began
 * @param deadline when the removal is rolled back, unless the step has ended
 * @param moves the replicated services that had tasks on the node
 * @param awaitsRuns whether its first step waits for jobs, before any task moves
 */
public record Removal(
    Step step,
    Cause cause,
    Availability availability,
    Instant since,
    Instant stepSince,
    Instant deadline,
    List<Move> moves,
    boolean awaitsRuns) {
  private static final Duration TIME_TO_MOVE = Duration.ofMinutes(15);

  /** A run that has lasted longer may never end, so no node stays paused for it. */
  private static final Duration LONGEST_RUN = Duration.ofHours(1);

  /** For so long, other changes wait for a node that waits for a run. */
  private static final Duration SHORT_WAIT = Duration.ofMinutes(5);

  /** The steps in their order. {@code ROLLBACK} can follow each of them. */
  public enum Step {
    PAUSE,
    SURGE,
    DEREGISTER,
    DRAIN,
    TERMINATE,
    ROLLBACK;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Why a node leaves. */
  public enum Cause {
    UNNEEDED("it is not needed"),
    SURPLUS("the group has more instances than desired"),
    UPGRADE("it is out of date"),
    TAKEOVER("it is taken over"),
    /** The node does not leave. Only the rollback brings back tasks that a relief has moved. */
    RELIEF("it is hot");

    private final String text;

    Cause(String text) {
      this.text = text;
    }

    public String text() {
      return text;
    }

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Whether groups grow for the node's tasks. Otherwise the node stays if they lack room. */
    public boolean addsNodes() {
      return this == UPGRADE || this == TAKEOVER;
    }
  }

  /**
   * A service that has to run without the node.
   *
   * @param tasks how many of its tasks ran on all nodes when the node was paused
   */
  public record Move(ServiceId service, int tasks, Watch watch) {
    private static Move parse(String text) {
      String[] parts = text.split(":", -1);
      if (parts.length != 3) {
        throw new IllegalArgumentException("not a move: " + text);
      }
      Watch watch = Watch.valueOf(parts[2].toUpperCase(Locale.ROOT));
      return new Move(new ServiceId(parts[0]), Integer.parseInt(parts[1]), watch);
    }

    private String text() {
      return service + ":" + tasks + ":" + watch.name().toLowerCase(Locale.ROOT);
    }
  }

  /** Whether the new tasks of a service still have to show that they keep running. */
  public enum Watch {
    DUE,
    PASSED,
    /** Its tasks also end with status 0 when they do not move. */
    COMPLETES,
    /** Its tasks also fail when they do not move, so a failure says nothing about the move. */
    UNSTABLE;

    public boolean isDue() {
      return this == DUE || this == COMPLETES;
    }
  }

  public Removal {
    moves = List.copyOf(moves);
  }

  /** Creates a step that waits for no runs. */
  public Removal(
      Step step,
      Cause cause,
      Availability availability,
      Instant since,
      Instant stepSince,
      Instant deadline,
      List<Move> moves) {
    this(step, cause, availability, since, stepSince, deadline, moves, false);
  }

  /** Creates the first step. Earlier versions paused a node without this label. */
  public static Removal begin(Node node, Cause cause, Instant now) {
    boolean wasActive =
        node.availability() == Availability.PAUSE
            && node.nodeLabels().containsKey(LabelKeys.CORDONED);
    Availability before =
        wasActive || node.isHeld() || Relief.hasPaused(node)
            ? Availability.ACTIVE
            : node.availability();
    return new Removal(Step.PAUSE, cause, before, now, now, now.plus(Surge.TIMEOUT), List.of());
  }

  public static Optional<Removal> of(Node node) {
    return LabelFields.read(
        node,
        LabelKeys.REMOVAL,
        label ->
            new Removal(
                label.choice("step", Step.class),
                label.choice("cause", Cause.class),
                label.choice("availability", Availability.class),
                label.time("since"),
                label.time("stepSince"),
                label.time("deadline"),
                Arrays.stream(label.get("services").split(",", -1))
                    .filter(it -> !it.isEmpty())
                    .map(Move::parse)
                    .toList(),
                label.get("awaits").equals("runs")));
  }

  /** Returns the removal of a node that counts as gone: it is not being rolled back. */
  public static Optional<Removal> active(Node node) {
    return of(node).filter(removal -> removal.step != Step.ROLLBACK);
  }

  public static boolean isLeaving(Node node) {
    return active(node).isPresent();
  }

  /** Whether a worker leaves only to save money, so that a purchase can take it back. */
  public static boolean canTakeBack(Node node) {
    return node.isReady()
        && node.role() == Node.Role.WORKER
        && active(node)
            .filter(it -> !it.cause.addsNodes() && it.availability == Availability.ACTIVE)
            .isPresent();
  }

  /**
   * Whether a node has long waited only for jobs. That may last for days, so nothing waits for it.
   */
  public static boolean isLingering(Node node, Instant now) {
    return of(node)
        .filter(
            it ->
                it.hasLongAwaitedRuns(now)
                    || (it.stepSince.plus(TIME_TO_MOVE).isBefore(now) && it.hasOnlyJobsLeft()))
        .isPresent();
  }

  /**
   * Whether a task is a run of a scheduled job for whose end a removal would wait. A manager waits
   * only briefly, because an even number of managers must not last.
   */
  public static boolean waitsFor(Task task, Service service, Node.Role role, Instant now) {
    Duration longest = role == Node.Role.MANAGER ? SHORT_WAIT : LONGEST_RUN;
    return service.isScheduled() && task.created().plus(longest).isAfter(now);
  }

  /** Returns the first step of a node whose tasks stay until its runs have ended. */
  public Removal awaitingRuns() {
    Instant latest = since.plus(LONGEST_RUN).plus(TIME_TO_MOVE);
    return new Removal(step, cause, availability, since, stepSince, latest, moves, true);
  }

  public boolean hasLongAwaitedRuns(Instant now) {
    return awaitsRuns() && since.plus(SHORT_WAIT).isBefore(now);
  }

  /** Begins again after the runs. Tasks that have failed meanwhile say nothing about the move. */
  public Removal afterRuns(Instant now) {
    return new Removal(step, cause, availability, now, now, now.plus(Surge.TIMEOUT), moves);
  }

  /** Before the drain, other services still have their tasks on the node. */
  private boolean hasOnlyJobsLeft() {
    return switch (step) {
      case DEREGISTER ->
          !moves.isEmpty() && moves.stream().allMatch(it -> it.watch == Watch.COMPLETES);
      case DRAIN -> moves.stream().noneMatch(it -> it.watch == Watch.DUE);
      case PAUSE, SURGE, TERMINATE, ROLLBACK -> false;
    };
  }

  /** Whether its last step has lasted for a minute. It usually takes a pass or two. */
  public boolean isDelayed(Instant now) {
    return step == Step.TERMINATE && !now.isBefore(stepSince.plus(Duration.ofMinutes(1)));
  }

  /** Whether only its last step is left, and the time for that has run out. */
  public boolean isHeldUp(Instant now) {
    return step == Step.TERMINATE && !now.isBefore(deadline);
  }

  /** Whether it is at this step, or a later one on the way out. */
  public boolean hasReached(Step other) {
    return step != Step.ROLLBACK && step.compareTo(other) >= 0;
  }

  /** Returns the availability that the node has in this step. */
  public Availability expectedAvailability() {
    if (step == Step.ROLLBACK || availability == Availability.DRAIN) {
      return availability;
    }
    return hasReached(Step.DRAIN) ? Availability.DRAIN : Availability.PAUSE;
  }

  public Removal next(Step next, Instant now, Duration timeout) {
    return new Removal(next, cause, availability, since, now, now.plus(timeout), moves);
  }

  /** Returns the last step of a node that stays, with this availability. */
  public Removal rollBack(Availability restored, Instant now) {
    return new Removal(Step.ROLLBACK, cause, restored, since, now, now, List.of());
  }

  public Removal withDeadline(Instant later) {
    return new Removal(step, cause, availability, since, stepSince, later, moves, awaitsRuns);
  }

  public Removal withMoves(List<Move> others) {
    return new Removal(step, cause, availability, since, stepSince, deadline, others, awaitsRuns);
  }

  /** Returns the one change that gives a node this step, its availability and other labels. */
  public NodeChange change(Map<String, String> otherLabels) {
    Map<String, String> labels = new HashMap<>(otherLabels);
    labels.put(LabelKeys.REMOVAL, labelValue());
    // The surges of other removals would also move the tasks of a cordoned node.
    boolean isCordoned = step != Step.ROLLBACK && !awaitsRuns();
    if (isCordoned) {
      labels.put(LabelKeys.CORDONED, since.toString());
    }
    return new NodeChange(
        Optional.of(expectedAvailability()),
        Optional.empty(),
        labels,
        isCordoned ? Set.of() : Set.of(LabelKeys.CORDONED));
  }

  private String labelValue() {
    return "step=%s cause=%s availability=%s since=%s stepSince=%s deadline=%s services=%s%s"
        .formatted(
            step.word(),
            cause.word(),
            availability.word(),
            since,
            stepSince,
            deadline,
            moves.stream().map(Move::text).collect(joining(",")),
            awaitsRuns ? " awaits=runs" : "");
  }
}
