package dev.apiarist.request;

import dev.apiarist.cluster.Service;
import dev.apiarist.json.Json;
import dev.apiarist.replicas.BeyondMaximum;
import dev.apiarist.replicas.ReplicaRule;
import dev.apiarist.replicas.ReplicaWindow;
import dev.apiarist.replicas.Reserve;
import dev.apiarist.replicas.UsualRise;
import dev.apiarist.replicas.WakeThreshold;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The controller's last decision for a service that scales by its labels. Without the record, the
 * service keeps its replicas for one window.
 *
 * @param version the version of the service that the decision was based on
 * @param replicas what the service had after the decision
 * @param reason completes "12 replicas: "
 * @param unread why its queue or metric gave no number; otherwise empty text
 * @param needed what its labels asked for, without the reserve
 * @param knownAt when a label last gave a number
 */
public record ScalingRecord(
    long version,
    int replicas,
    String reason,
    String unread,
    int needed,
    Instant knownAt,
    ReplicaWindow window,
    WakeThreshold wakeThreshold,
    Optional<BeyondMaximum> excess,
    Reserve reserve) {
  /** Only a swarm with scaling labels reads this list. */
  static final String LIST = "replicas";

  /** By service ID. Each decision renews it. */
  public static final Kind<ScalingRecord> SCALING =
      Kind.of("SCALING", Duration.ofMinutes(30), ScalingRecord::read, ScalingRecord::tree).in(LIST);

  public static final ScalingRecord NONE =
      new ScalingRecord(
          0,
          0,
          "",
          "",
          0,
          Instant.EPOCH,
          ReplicaWindow.EMPTY,
          WakeThreshold.LOWEST,
          Optional.empty(),
          Reserve.NONE);

  /** Returns the last decision for a service, or {@link #NONE}. */
  public static ScalingRecord of(Service service, ControllerMemory memory) {
    return memory.get(SCALING, service.id().value()).orElse(NONE);
  }

  public ScalingRecord with(WakeThreshold other) {
    return new ScalingRecord(
        version, replicas, reason, unread, needed, knownAt, window, other, excess, reserve);
  }

  /** Returns the record after an early decision, which leaves the time of the last regular one. */
  public ScalingRecord afterEarlyStep(long seenVersion, ReplicaRule.Result step, Reserve next) {
    ReplicaWindow higher =
        new ReplicaWindow(window.decidedAt(), step.replicas(), step.window().peaks());
    return new ScalingRecord(
        seenVersion,
        step.replicas(),
        step.reason(),
        unread,
        Math.max(needed, step.needed()),
        knownAt,
        higher,
        wakeThreshold,
        excess,
        next);
  }

  /**
   * Returns the record of a service that has not got its replicas. {@code kept} come back after a
   * deployment.
   */
  public ScalingRecord stoppedAt(int reached, int kept, String why) {
    ReplicaWindow other = new ReplicaWindow(window.decidedAt(), kept, window.peaks());
    return new ScalingRecord(
        version, reached, why, unread, needed, knownAt, other, wakeThreshold, excess, reserve);
  }

  /** No request takes the service below this number, because it would be scaled up again. */
  int fewest() {
    return Math.max(needed, reserve.asked());
  }

  /** Returns the need beyond {@code scaleMax}, if it has lasted for long enough to be a problem. */
  public Optional<BeyondMaximum> lastingExcess(Instant now) {
    return excess.filter(it -> isCurrent(now) && it.isProblem(now));
  }

  /** Whether it still describes the load. It does not if the controller has stopped. */
  public boolean isCurrent(Instant now) {
    return window.decidedAt().plus(Duration.ofMinutes(3)).isAfter(now);
  }

  private Map<String, @Nullable Object> tree() {
    Map<String, @Nullable Object> tree =
        Json.object(
            "version",
            version,
            "replicas",
            replicas,
            "reason",
            reason,
            "unread",
            unread,
            "needed",
            needed,
            "knownAt",
            knownAt.toString());
    tree.putAll(tree(window));
    if (!wakeThreshold.equals(WakeThreshold.LOWEST)) {
      tree.put(
          "wakeThreshold",
          Json.object(
              "raises",
              wakeThreshold.raises(),
              "changedAt",
              wakeThreshold.changedAt().toString(),
              "addedAt",
              wakeThreshold.addedAt().toString()));
    }
    excess.ifPresent(
        it ->
            tree.put(
                "excess",
                Json.object(
                    "since",
                    it.since().toString(),
                    "replicas",
                    it.replicas(),
                    "overloaded",
                    it.isOverloaded())));
    if (!reserve.equals(Reserve.NONE)) {
      tree.put("reserve", tree(reserve));
    }
    return tree;
  }

  private static Map<String, @Nullable Object> tree(Reserve reserve) {
    return Json.object(
        "rise", reserve.rise().nanoCpus(),
        "recent", reserve.rise().recent(),
        "asked", reserve.asked(),
        "without", tree(reserve.without()),
        "limit", reserve.limit(),
        "limitedAt", reserve.limitedAt().toString());
  }

  private static Map<String, @Nullable Object> tree(ReplicaWindow window) {
    return Json.object(
        "decidedAt",
        window.decidedAt().toString(),
        "kept",
        window.replicas(),
        "peaks",
        window.peaks().stream()
            .map(it -> Json.object("at", it.at().toString(), "replicas", it.replicas()))
            .toList());
  }

  private static ScalingRecord read(Map<String, @Nullable Object> tree) {
    return new ScalingRecord(
        Json.longAt(tree, 0, "version"),
        number(tree, "replicas"),
        Json.textAt(tree, "", "reason"),
        Json.textAt(tree, "", "unread"),
        number(tree, "needed"),
        time(tree, "knownAt"),
        window(tree),
        wakeThreshold(tree.get("wakeThreshold")),
        Optional.ofNullable(tree.get("excess")).map(ScalingRecord::excess),
        reserve(tree.get("reserve")));
  }

  private static ReplicaWindow window(@Nullable Object tree) {
    return new ReplicaWindow(
        time(tree, "decidedAt"),
        number(tree, "kept"),
        Json.listAt(tree, "peaks").stream()
            .map(it -> new ReplicaWindow.Peak(time(it, "at"), number(it, "replicas")))
            .toList());
  }

  private static WakeThreshold wakeThreshold(@Nullable Object tree) {
    return new WakeThreshold(
        number(tree, "raises"), time(tree, "changedAt"), time(tree, "addedAt"));
  }

  private static Reserve reserve(@Nullable Object tree) {
    return new Reserve(
        new UsualRise(
            Json.longAt(tree, 0, "rise"),
            Json.listAt(tree, "recent").stream().map(it -> Json.longAt(it, 0)).toList()),
        number(tree, "asked"),
        window(Json.at(tree, "without")),
        number(tree, "limit"),
        time(tree, "limitedAt"));
  }

  private static BeyondMaximum excess(Object tree) {
    return new BeyondMaximum(
        time(tree, "since"),
        number(tree, "replicas"),
        Boolean.TRUE.equals(Json.at(tree, "overloaded")));
  }

  private static int number(@Nullable Object tree, String key) {
    return (int) Json.longAt(tree, 0, key);
  }

  private static Instant time(@Nullable Object tree, String key) {
    return Instant.parse(Json.textAt(tree, Instant.EPOCH.toString(), key));
  }
}
