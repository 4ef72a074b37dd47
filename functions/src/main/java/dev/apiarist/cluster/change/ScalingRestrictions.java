package dev.apiarist.cluster.change;

import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Times;
import dev.apiarist.settings.Section;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the controller knows from earlier plans. Groups have their short names.
 *
 * @param backOff until when launches of a group fail, because AWS has no instances or launches are
 *     suspended: the group gets no more nodes, and missing instances are not expected
 * @param scaleUpBlocked until when a group gets no more nodes; instances that are launching still
 *     join
 * @param unneededNodes nodes that earlier plans did not need; they are removed first
 * @param unneededSince since when they have been unneeded, by node ID
 * @param replaced nodes for which a cheaper one was bought; they are removed before all others
 * @param relieved copies of the labels of {@link Relief.Last}, by service ID
 * @param pause the operator's pause, if it is in force
 * @param running {@code upgrade} or {@code takeover}, while one runs
 * @param upgrading the groups that have grown for the upgrade
 * @param cautions by pool
 * @param waitingReplicas by service ID
 */
public record ScalingRestrictions(
    Map<String, Instant> backOff,
    Map<String, Instant> scaleUpBlocked,
    Set<NodeId> unneededNodes,
    Map<String, Instant> unneededSince,
    Set<NodeId> replaced,
    Map<String, String> relieved,
    Optional<Pause> pause,
    Optional<String> running,
    Set<String> upgrading,
    Map<String, Caution> cautions,
    Map<String, WaitingReplicas> waitingReplicas) {
  public static final ScalingRestrictions NONE =
      new ScalingRestrictions(
          Map.of(),
          Map.of(),
          Set.of(),
          Map.of(),
          Set.of(),
          Map.of(),
          Optional.empty(),
          Optional.empty(),
          Set.of(),
          Map.of(),
          Map.of());

  private static final String NO_TIME = "is not a time such as 2026-11-28T12:00:00Z";

  public ScalingRestrictions {
    backOff = Map.copyOf(backOff);
    scaleUpBlocked = Map.copyOf(scaleUpBlocked);
    unneededNodes = Set.copyOf(unneededNodes);
    unneededSince = Map.copyOf(unneededSince);
    replaced = Set.copyOf(replaced);
    relieved = Map.copyOf(relieved);
    upgrading = Set.copyOf(upgrading);
    cautions = Map.copyOf(cautions);
    waitingReplicas = Map.copyOf(waitingReplicas);
  }

  public ScalingRestrictions with(ServiceId service, WaitingReplicas waiting) {
    Map<String, WaitingReplicas> all = new HashMap<>(waitingReplicas);
    all.put(service.value(), waiting);
    return new ScalingRestrictions(
        backOff,
        scaleUpBlocked,
        unneededNodes,
        unneededSince,
        replaced,
        relieved,
        pause,
        running,
        upgrading,
        cautions,
        all);
  }

  public static ScalingRestrictions read(Section policy) {
    return new ScalingRestrictions(
        times(policy.section("backOff")),
        times(policy.section("scaleUpBlocked")),
        nodes(policy, "unneeded"),
        times(policy.section("unneededSince")),
        nodes(policy, "replaced"),
        policy.section("relieved").texts(),
        policy.optionalSection("pause", ScalingRestrictions::pause),
        policy.text("running"),
        Set.copyOf(policy.texts("upgrading", List.of())),
        policy.sections("cautions", (_, it) -> Caution.read(it)),
        policy.sections("waitingReplicas", (_, it) -> WaitingReplicas.read(it)));
  }

  private static Set<NodeId> nodes(Section policy, String name) {
    return policy.texts(name, List.of()).stream().map(NodeId::new).collect(Collectors.toSet());
  }

  private static Pause pause(Section section) {
    try {
      return Pause.of(section.texts());
    } catch (DateTimeException malformed) {
      throw section.refusal("until", NO_TIME);
    }
  }

  private static Map<String, Instant> times(Section section) {
    Map<String, Instant> times = new LinkedHashMap<>();
    section.texts().keySet().forEach(name -> times.put(name, time(section, name)));
    return times;
  }

  static Instant time(Section section, String name) {
    return section
        .text(name)
        .flatMap(Times::read)
        .orElseThrow(() -> section.refusal(name, NO_TIME));
  }

  public void writeTo(Map<String, @Nullable Object> policy) {
    write(policy, "backOff", backOff);
    write(policy, "scaleUpBlocked", scaleUpBlocked);
    write(policy, "unneeded", unneededNodes);
    write(policy, "unneededSince", unneededSince);
    write(policy, "replaced", replaced);
    write(policy, "relieved", relieved);
    write(
        policy,
        "cautions",
        cautions.entrySet().stream()
            .collect(Collectors.toMap(Map.Entry::getKey, it -> it.getValue().write())));
    write(
        policy,
        "waitingReplicas",
        waitingReplicas.entrySet().stream()
            .collect(Collectors.toMap(Map.Entry::getKey, it -> it.getValue().write())));
    pause.ifPresent(it -> policy.put("pause", it.fields()));
    running.ifPresent(it -> policy.put("running", it));
    if (!upgrading.isEmpty()) {
      policy.put("upgrading", upgrading.stream().sorted().toList());
    }
  }

  private static void write(
      Map<String, @Nullable Object> policy, String name, Map<String, ?> values) {
    if (!values.isEmpty()) {
      policy.put(name, new TreeMap<>(values));
    }
  }

  private static void write(Map<String, @Nullable Object> policy, String name, Set<NodeId> nodes) {
    if (!nodes.isEmpty()) {
      policy.put(name, nodes.stream().map(NodeId::value).sorted().toList());
    }
  }

  /** Whether the missing instances of a group are not going to launch. */
  public boolean isLaunchBlocked(String group, Instant now) {
    return now.isBefore(backOff.getOrDefault(group, now));
  }

  public boolean isScaleUpBlocked(String group, Instant now) {
    return isLaunchBlocked(group, now) || now.isBefore(scaleUpBlocked.getOrDefault(group, now));
  }
}
