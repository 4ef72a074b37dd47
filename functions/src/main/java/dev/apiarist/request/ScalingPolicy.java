package dev.apiarist.request;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.load.ScalingLabels;
import dev.apiarist.request.ScaleRequest.Direction;
import dev.apiarist.request.ScaleResult.Kind;
import dev.apiarist.request.ScaleResult.Size;
import dev.apiarist.settings.Section;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decides how far to scale, within bounds and steps from a service's labels or defaults. Apiarist's
 * labels take precedence over Docker Scaler's. Decisions follow Docker Scaler's {@code
 * resolveDelta}, with these differences:
 *
 * <ul>
 *   <li>Numbers never overflow.
 *   <li>Scaling up never removes anything, and scaling down never adds anything.
 *   <li>Contradicting bounds are refused.
 *   <li>The number of managers never changes.
 * </ul>
 *
 * @param upBy the step up if the request has none
 * @param downBy the step down if the request has none
 * @param ignored labels whose value is not a whole number of at least 0, as {@code key=value}
 */
public record ScalingPolicy(int min, int max, int upBy, int downBy, List<String> ignored) {
  /** Without labels, the bounds are those of the group. */
  private static final ServiceDefaults NODES =
      new ServiceDefaults(
          0,
          Integer.MAX_VALUE,
          1,
          1,
          new ServiceDefaults.Labels(
              "com.df.scaleWorkerNodeMin",
              "com.df.scaleWorkerNodeMax",
              "com.df.scaleWorkerNodeUpBy",
              "com.df.scaleWorkerNodeDownBy"),
          Windows.NONE);

  /** Reads the policy of a service. Its labels are {@code apiarist.scaleMin} and so on. */
  public static ScalingPolicy ofService(Service service, ServiceDefaults rules) {
    ScalingPolicy read = read(service.labels(), "apiarist.scale", rules);
    return read.min == 0 && read.max > 0 && ScalingLabels.losesDataAtZero(service)
        ? new ScalingPolicy(1, read.max, read.upBy, read.downBy, read.ignored)
        : read;
  }

  /** The labels can only narrow the group's bounds. */
  public static ScalingPolicy ofNodes(Map<String, String> labels) {
    return read(labels, "apiarist.scaleWorkerNode", NODES);
  }

  private static ScalingPolicy read(
      Map<String, String> labels, String own, ServiceDefaults defaults) {
    List<String> ignored = new ArrayList<>();
    ServiceDefaults.Labels keys = defaults.labels();
    return new ScalingPolicy(
        number(labels, ignored, defaults.min(), own + "Min", keys.min()),
        number(labels, ignored, defaults.max(), own + "Max", keys.max()),
        number(labels, ignored, defaults.upBy(), own + "UpBy", keys.upBy()),
        number(labels, ignored, defaults.downBy(), own + "DownBy", keys.downBy()),
        ignored);
  }

  private static int number(
      Map<String, String> labels, List<String> ignored, int fallback, String... keys) {
    for (String key : keys) {
      @Nullable String value = labels.get(key);
      if (value != null) {
        OptionalLong number = IntegerParser.parse(value.strip());
        if (number.isPresent() && number.getAsLong() >= 0) {
          return (int) Math.min(number.getAsLong(), Integer.MAX_VALUE);
        }
        ignored.add(key + "=" + value);
      }
    }
    return fallback;
  }

  public ScaleResult decide(int least, int desired, int most, ScaleRequest.Nodes request) {
    if (min > max) {
      return ScaleResult.of(
          Kind.INVALID,
          "Incorrect bounds: the service's labels allow at least %d and at most %d worker nodes"
              .formatted(min, max));
    }
    Direction direction = request.direction();
    long step = request.by().orElse(step(direction));
    if (step == 0) {
      return ScaleResult.of(
          Kind.UNCHANGED,
          "worker nodes stay at %d: the service's labels say to scale %s by 0"
              .formatted(desired, direction.word()));
    }
    int lowest = Math.clamp(min, least, most);
    // Nodes above a lowered maximum are left to the controller, which moves their tasks first.
    int highest = Math.clamp(max, lowest, Math.max(most, direction == Direction.UP ? 0 : desired));
    OptionalInt to = target(desired, step, lowest, highest, direction);
    return to.isPresent()
        ? nodesChanged(desired, to.getAsInt(), List.of())
        : atBound("worker nodes are", "nodes", direction, desired, lowest, highest);
  }

  /** Applies only the bounds and the step. {@link ReplicaChanges} has all other limits. */
  ScaleResult decide(int replicas, ScaleRequest.Replicas request) {
    String name = request.service();
    if (min > max) {
      return ScaleResult.of(
          Kind.INVALID,
          "Incorrect bounds: the labels of %s and the defaults allow at least %d and at most %d replicas"
              .formatted(name, min, max));
    }
    Direction direction = request.direction();
    long step = request.by().orElse(step(direction));
    if (request.to().isPresent()) {
      long missing = request.to().getAsLong() - replicas;
      step = direction == Direction.UP ? missing : -missing;
      if (step <= 0) {
        return ScaleResult.of(
            Kind.UNCHANGED, "%s already has %d replicas".formatted(name, replicas));
      }
    }
    if (step == 0) {
      return ScaleResult.of(
          Kind.UNCHANGED,
          "%s stays at %d replicas: its labels say to scale %s by 0"
              .formatted(name, replicas, direction.word()));
    }
    OptionalInt to = target(replicas, step, min, max, direction);
    return to.isPresent()
        ? replicasChanged(name, replicas, to.getAsInt())
        : atBound(name + " is", "replicas", direction, replicas, min, max);
  }

  private int step(Direction direction) {
    return direction == Direction.UP ? upBy : downBy;
  }

  /** Applies a step within the bounds; empty if that changes nothing in this direction. */
  private static OptionalInt target(
      int now, long step, int lowest, int highest, Direction direction) {
    boolean up = direction == Direction.UP;
    long wanted = up ? (step > highest ? highest : now + step) : (step > now ? 0 : now - step);
    int to = Math.clamp(wanted, lowest, highest);
    return (up ? to > now : to < now) ? OptionalInt.of(to) : OptionalInt.empty();
  }

  /** Only a deployment changes the number of managers, so they are at their bound. */
  public static ScaleResult managersUnchanged(Direction direction, int desired) {
    return atBound(
        Node.Role.MANAGER.word() + " nodes are", "nodes", direction, desired, desired, desired);
  }

  /** For a service that can have only one replica, whatever its bounds are. */
  static ScaleResult atOneReplica(String service, int now, String why) {
    ScaleResult bound = atBound(service + " is", "replicas", Direction.UP, now, 1, 1);
    return ScaleResult.of(bound.kind(), bound.message() + ": " + why);
  }

  private static ScaleResult atBound(
      String subject, String things, Direction direction, int now, int lowest, int highest) {
    int bound = direction == Direction.UP ? highest : lowest;
    String message =
        "%s already %s number of %d %s"
            .formatted(
                subject,
                direction == Direction.UP ? "scaled to the maximum" : "descaled to the minimum",
                bound,
                things);
    if (now != bound) {
      message += now == 1 ? " (there is 1)" : " (there are " + now + ")";
    }
    return ScaleResult.of(Kind.UNCHANGED, message);
  }

  public static ScaleResult nodesChanged(int from, int to, List<String> notes) {
    String message = "Changing the number of worker nodes on aws from " + from + " to " + to;
    return ScaleResult.changed(
        from, to, notes.isEmpty() ? message : message + " (" + String.join("; ", notes) + ")");
  }

  public ScaleResult replicasChanged(String service, int from, int to) {
    return ScaleResult.changed(
        from,
        to,
        "Scaling %s from %d to %d replicas (min: %d, max: %d)"
            .formatted(service, from, to, min, max));
  }

  public static ScaleResult refused(String service, Size size, String why) {
    return ScaleResult.of(
        Kind.REFUSED,
        "%s is not scaled from %d to %d replicas: %s"
            .formatted(service, size.from(), size.to(), why));
  }

  /**
   * Minimum times between changes of a group or service; zero for none. Stabilisation windows
   * prevent flapping when the load is near a threshold.
   *
   * @param coolDown the time between two changes in the same direction
   * @param up the time before scaling up, since the last change down
   * @param down the time before scaling down, since the last request to scale up
   */
  public record Windows(Duration coolDown, Duration up, Duration down) {
    public static final Windows NONE = new Windows(Duration.ZERO, Duration.ZERO, Duration.ZERO);

    /** Reads the section {@code webhook} or {@code services}. */
    public static Windows read(Section section) {
      Duration longest = Duration.ofDays(1);
      return new Windows(
          section.duration("coolDown", Duration.ZERO, Duration.ZERO, longest),
          section.duration("stabiliseUp", Duration.ZERO, Duration.ZERO, longest),
          section.duration("stabiliseDown", Duration.ZERO, Duration.ZERO, longest));
    }
  }

  /**
   * The defaults for services without scaling labels.
   *
   * @param upBy the step up if neither the request nor the service has one
   * @param downBy the step down if neither the request nor the service has one
   * @param labels the keys of the labels with which a service overrides the defaults
   * @param windows cool-downs and stabilisation windows of services
   */
  public record ServiceDefaults(
      int min, int max, int upBy, int downBy, Labels labels, ScalingPolicy.Windows windows) {
    /** Docker Scaler's own defaults. */
    public static final ServiceDefaults STANDARD =
        new ServiceDefaults(1, 5, 1, 1, Labels.STANDARD, ScalingPolicy.Windows.NONE);

    public ServiceDefaults {
      if (max < min) {
        throw new IllegalArgumentException("max: " + max + ": is below min, which is " + min);
      }
    }

    /** Reads the labels by which a service scales itself. The default bounds do not count. */
    public ScalingLabels labelsOf(Service service) {
      return ScalingLabels.of(
          service,
          bound(service, "apiarist.scaleMin", labels.min()),
          bound(service, "apiarist.scaleMax", labels.max()));
    }

    private static Optional<Integer> bound(Service service, String... keys) {
      return Optional.of(number(service.labels(), new ArrayList<>(), -1, keys))
          .filter(it -> it >= 0);
    }

    /** Reads the section {@code services}. */
    public static ServiceDefaults read(Section section) {
      return new ServiceDefaults(
          section.integer("min", STANDARD.min, 0, 10_000, "DEFAULT_MIN_REPLICAS"),
          section.integer("max", STANDARD.max, 0, 10_000, "DEFAULT_MAX_REPLICAS"),
          section.integer("upBy", STANDARD.upBy, 1, 10_000, "DEFAULT_SCALE_SERVICE_UP_BY"),
          section.integer("downBy", STANDARD.downBy, 1, 10_000, "DEFAULT_SCALE_SERVICE_DOWN_BY"),
          Labels.read(section),
          Windows.read(section));
    }

    /** The keys of service labels. {@code apiarist.scaleMin} and so on always work too. */
    public record Labels(String min, String max, String upBy, String downBy) {
      public static final Labels STANDARD =
          new Labels(
              "com.df.scaleMin", "com.df.scaleMax", "com.df.scaleUpBy", "com.df.scaleDownBy");

      private static Labels read(Section section) {
        Function<String, String> key =
            Section.matching(
                "[A-Za-z0-9._/-]{1,128}",
                "is not a label's key: 1 to 128 letters, digits and . _ - /");
        return new Labels(
            section.value("minLabel", STANDARD.min, key, "MIN_SCALE_LABEL"),
            section.value("maxLabel", STANDARD.max, key, "MAX_SCALE_LABEL"),
            section.value("upByLabel", STANDARD.upBy, key, "SCALE_UP_BY_LABEL"),
            section.value("downByLabel", STANDARD.downBy, key, "SCALE_DOWN_BY_LABEL"));
      }
    }
  }
}
