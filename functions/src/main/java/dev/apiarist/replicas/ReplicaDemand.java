package dev.apiarist.replicas;

import java.util.Map;

/**
 * How many tasks one scaling label of a service asks for at this moment.
 *
 * @param tasks a fraction in general
 * @param reason what was measured, or what is missing: "the queue orders has 58 messages, 5 for
 *     each task"
 * @param inputs the label and its numbers, for the journal; empty if nothing was measured
 */
public record ReplicaDemand(Kind kind, double tasks, String reason, Map<String, String> inputs) {
  /** The tolerance of Kubernetes' HorizontalPodAutoscaler. */
  public static final double TOLERANCE = 1.1;

  /** Keeps 3.0000000001, a result of rounding, from asking for a fourth task. */
  private static final double ROUNDING = 1e-9;

  public enum Kind {
    MEASURED,
    /** Some or all values are missing, so the service may need more. */
    INCOMPLETE,
    /** Tasks are overloaded, so the service may need more. It has no tolerance. */
    OVERLOADED,
    /** A number that the user wrote, or a number of jobs. It has no tolerance. */
    EXACT
  }

  public static ReplicaDemand measured(double tasks, String reason) {
    return new ReplicaDemand(Kind.MEASURED, tasks, reason, Map.of());
  }

  public static ReplicaDemand atLeast(double tasks, String whatIsMissing) {
    return new ReplicaDemand(Kind.INCOMPLETE, tasks, whatIsMissing, Map.of());
  }

  public static ReplicaDemand overloaded(double tasks, String reason) {
    return new ReplicaDemand(Kind.OVERLOADED, tasks, reason, Map.of());
  }

  public static ReplicaDemand missing(String why) {
    return atLeast(0, why);
  }

  public static ReplicaDemand exactly(double tasks, String reason) {
    return new ReplicaDemand(Kind.EXACT, tasks, reason, Map.of());
  }

  public ReplicaDemand atMost(int most) {
    return new ReplicaDemand(kind, Math.min(tasks, most), reason, inputs);
  }

  /** Returns this demand within a bound, and with the reason for the bound. */
  public ReplicaDemand atMost(int most, String why) {
    return new ReplicaDemand(kind, tasks, reason + "; " + why, inputs).atMost(most);
  }

  /** Returns the demand for the tasks of both. It is incomplete if one of them is. */
  public ReplicaDemand plus(ReplicaDemand other) {
    boolean isFirst = kind == Kind.INCOMPLETE || other.kind == Kind.MEASURED;
    return new ReplicaDemand(
        isFirst ? kind : other.kind,
        tasks + other.tasks,
        reason + ", and " + other.reason,
        tasks >= other.tasks ? inputs : other.inputs);
  }

  /** Adds what a label has measured, and how much of it one task should handle. */
  public ReplicaDemand withInputs(String label, String load, String perTask) {
    return new ReplicaDemand(
        kind, tasks, reason, Map.of("label", label, "load", load, "perTask", perTask));
  }

  /** Whether this label has measured it. */
  public boolean isOf(String label) {
    return label.equals(inputs.get("label"));
  }

  /** Whether the label gave a number at all. */
  public boolean isKnown() {
    return kind != Kind.INCOMPLETE || tasks > 0;
  }

  /** Whether the service may need more than this, and so must not scale down. */
  boolean mayNeedMore() {
    return kind == Kind.INCOMPLETE || kind == Kind.OVERLOADED;
  }

  /** Returns the replicas that are enough for a service that has this many. */
  int replicas(int present) {
    int whole = (int) Math.ceil(tasks - ROUNDING);
    return kind == Kind.EXACT || kind == Kind.OVERLOADED || tasks - ROUNDING > TOLERANCE * present
        ? whole
        : Math.min(whole, present);
  }
}
