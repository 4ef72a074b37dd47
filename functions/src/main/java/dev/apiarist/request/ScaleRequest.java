package dev.apiarist.request;

import dev.apiarist.cluster.Node;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A request to scale nodes or a service. Alerts, alarms, SNS messages and HTTP requests are all
 * converted to this type when they arrive.
 */
public sealed interface ScaleRequest {
  /**
   * The maximum age of a request. An older one describes an outdated cluster state. This leaves
   * time for both retries of an asynchronous invocation, after one and two minutes.
   */
  Duration MAX_AGE = Duration.ofMinutes(15);

  Origin origin();

  Map<String, String> inputs();

  /** Returns the labels of a notification's alerts; empty for other requests. */
  default List<AlertLabels> alerts() {
    return List.of();
  }

  /**
   * Adds or removes nodes.
   *
   * @param by the number of nodes; empty for the default of the policy
   * @param group short name of the group; empty text for the default group
   * @param service the service whose labels set the bounds and the step; empty text for none
   * @param node the ID of a node, which selects its group if none is named; empty text for none
   * @param alerts the labels of a notification's alerts, which {@link AlertGroups} turns into the
   *     group and the step; empty for other requests
   * @param force whether nodes leave even if their tasks fit nowhere else. Alarms and alerts cannot
   *     force
   */
  record Nodes(
      Origin origin,
      Node.Role role,
      Direction direction,
      OptionalLong by,
      String group,
      String service,
      String node,
      List<AlertLabels> alerts,
      boolean force)
      implements ScaleRequest {

    public Nodes {
      requireStep(by);
      alerts = List.copyOf(alerts);
    }

    public Nodes(
        Origin origin,
        Node.Role role,
        Direction direction,
        OptionalLong by,
        String group,
        String service,
        String node) {
      this(origin, role, direction, by, group, service, node, List.of(), false);
    }

    public Nodes withAlerts(List<AlertLabels> labels) {
      return new Nodes(origin, role, direction, by, group, service, node, labels, force);
    }

    public Nodes withForce(boolean isForced) {
      return new Nodes(origin, role, direction, by, group, service, node, alerts, isForced);
    }

    @Override
    public Map<String, String> inputs() {
      Map<String, String> inputs = directionAndStep(direction, by);
      inputs.put("type", role.word());
      addIfPresent(inputs, "service", service);
      addIfPresent(inputs, "group", group);
      addIfPresent(inputs, "node", node);
      if (force) {
        inputs.put("force", "true");
      }
      return origin.addTo(inputs);
    }
  }

  /**
   * Adds or removes replicas of a service.
   *
   * @param service its name or ID
   * @param by the number of replicas to add or remove; empty for the default in the service's
   *     labels
   * @param to the necessary number of replicas, which takes precedence; empty if unknown
   */
  record Replicas(
      Origin origin,
      String service,
      Direction direction,
      OptionalLong by,
      OptionalLong to,
      List<AlertLabels> alerts)
      implements ScaleRequest {

    public Replicas {
      requireStep(by);
      alerts = List.copyOf(alerts);
    }

    public Replicas(
        Origin origin, String service, Direction direction, OptionalLong by, OptionalLong to) {
      this(origin, service, direction, by, to, List.of());
    }

    @Override
    public Map<String, String> inputs() {
      Map<String, String> inputs = directionAndStep(direction, by);
      inputs.put("service", service);
      to.ifPresent(necessary -> inputs.put("to", String.valueOf(necessary)));
      return origin.addTo(inputs);
    }
  }

  /** Adds a replica to the service of a container or task. A sender may be limited to one app. */
  record Replicate(Origin origin, ResourceIdKind kind, String id, String app)
      implements ScaleRequest {

    @Override
    public Map<String, String> inputs() {
      Map<String, String> inputs = new LinkedHashMap<>();
      inputs.put(kind.word(), id);
      origin.addTo(inputs);
      if (!app.isEmpty()) {
        inputs.put("requestedBy", "app of " + app);
      }
      return inputs;
    }
  }

  /** Requires no change: the alerts are resolved, or the alarm is not raised. */
  record NoChange(Origin origin, String reason, Map<String, String> inputs)
      implements ScaleRequest {
    public static final String RESOLVED = "Resolved notification ignored: nothing changed";

    public NoChange(Origin origin, String reason) {
      this(origin, reason, origin.addTo(new LinkedHashMap<>()));
    }

    /** Whether the alerts are resolved, or the alarm is not raised. */
    boolean hasEnded() {
      return reason.equals(RESOLVED) || origin.source() == Source.ALARM;
    }
  }

  record Invalid(Origin origin, String reason, Map<String, String> inputs)
      implements ScaleRequest {}

  enum Source {
    ALERTMANAGER,
    ALARM,
    /** The controller, for a service's scaling labels. */
    LABELS,
    /** A person or a program. */
    REQUEST
  }

  /**
   * The origin of a request.
   *
   * @param name for the journal, such as the alarm's name; the kind of a synchronous request
   * @param identity identifies the event, also when another path or a retry reports it again; empty
   *     if unknown
   * @param delivery identifies the delivery, also when AWS repeats it; empty text for a synchronous
   *     request
   * @param at when it happened or was sent; empty for a synchronous request
   */
  record Origin(
      Source source,
      String name,
      Optional<String> identity,
      String delivery,
      Optional<Instant> at,
      Sender from) {
    /** Derives the sender from the source, and for an alarm from its name. */
    public Origin(
        Source source,
        String name,
        Optional<String> identity,
        String delivery,
        Optional<Instant> at) {
      this(
          source,
          name,
          identity,
          delivery,
          at,
          Sender.named(
              switch (source) {
                case ALARM -> "alarm " + name;
                case ALERTMANAGER -> "an alert";
                case LABELS -> "the service's labels";
                case REQUEST -> "a request";
              }));
    }

    /**
     * Returns a phrase for people, such as {@code alarm high-cpu}, {@code alert web_memory} or
     * {@code a request}.
     */
    public String sender() {
      return from.phrase();
    }

    public Origin sentBy(Sender other) {
      return new Origin(source, name, identity, delivery, at, other);
    }

    /** Whether it is an alarm or an alert, which repeats its request while it lasts. */
    public boolean isAlarm() {
      return source == Source.ALARM || source == Source.ALERTMANAGER;
    }

    public boolean isSynchronous() {
      return delivery.isEmpty();
    }

    /** Whether an event happened before this time. Events can overtake each other. */
    boolean isBefore(Instant time) {
      return at.filter(time::isAfter).isPresent();
    }

    public boolean isTooOld(Instant now) {
      return at.filter(sent -> sent.plus(MAX_AGE).isBefore(now)).isPresent();
    }

    public Map<String, String> addTo(Map<String, String> inputs) {
      inputs.put("requestedBy", source.name().toLowerCase(Locale.ROOT));
      if (!isSynchronous()) {
        inputs.put("event", name);
      }
      if (isAlarm()) {
        inputs.put(Sender.INPUT, sender());
      }
      at.ifPresent(sent -> inputs.put("at", sent.toString()));
      return inputs;
    }
  }

  private static void requireStep(OptionalLong by) {
    if (by.isPresent() && by.getAsLong() <= 0) {
      throw new IllegalArgumentException("a step is at least 1, not " + by.getAsLong());
    }
  }

  private static Map<String, String> directionAndStep(Direction direction, OptionalLong by) {
    Map<String, String> inputs = new LinkedHashMap<>();
    inputs.put("scale", direction.word());
    inputs.put("by", by.isPresent() ? String.valueOf(by.getAsLong()) : "default");
    return inputs;
  }

  private static void addIfPresent(Map<String, String> inputs, String name, String value) {
    if (!value.isEmpty()) {
      inputs.put(name, value);
    }
  }

  enum Direction {
    UP,
    DOWN;

    public static Optional<Direction> of(String word) {
      return Arrays.stream(values()).filter(it -> it.word().equals(word)).findFirst();
    }

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
