package dev.apiarist.controller.upgrade;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.change.Gate;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.json.Json;
import dev.apiarist.node.OutOfDateNodes;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import dev.apiarist.store.Upgrade;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Requests upgrades for {@code capacity.autoUpgrade}, and decides which groups take part in them.
 * Such an upgrade ends when no group may go on. The next window starts another.
 */
public final class AutoUpgrade {
  private static final int MAX_FAILURES = 3;

  /** Less than a day, so that a daily window is not missed. */
  private static final Duration BACKOFF = Duration.ofHours(12);

  /** A deployment may still be running, or be rolled back. */
  private static final Duration AFTER_DEPLOYMENT = Duration.ofMinutes(15);

  private static final Duration YEAR = Duration.ofDays(365);

  /**
   * Since when the cluster has had out-of-date nodes: at all, with this {@link #deployment}, and
   * for {@link OutOfDateAlarm} in each group.
   */
  static final Kind<Instant> OUT_OF_DATE = Kind.since("OUT_OF_DATE", YEAR);

  /** An upgrade has been running, and its result is not counted yet. */
  static final Kind<Boolean> ATTEMPT = Kind.present("UPGRADE_ATTEMPT", YEAR);

  /** By the short name of the group. */
  static final Kind<Failures> FAILURES =
      Kind.of("UPGRADE_FAILURES", YEAR, Failures::read, Failures::write);

  /**
   * The upgrades in a row that have left out-of-date nodes in a group.
   *
   * @param deployment the one that they have tried to apply
   */
  record Failures(long count, Instant at, String deployment, String request) {
    private static Failures read(Map<String, @Nullable Object> tree) {
      return new Failures(
          Json.longAt(tree, 0, "count"),
          Instant.parse(Json.textAt(tree, "", "at")),
          Json.textAt(tree, "", "deployment"),
          Json.textAt(tree, "", "request"));
    }

    private Map<String, @Nullable Object> write() {
      return Json.object(
          "count", count, "at", at.toString(), "deployment", deployment, "request", request);
    }
  }

  private final ClusterClients clients;
  private final List<Group> groups;
  private final ControllerMemory memory;
  private final Gate gate;
  private final OutOfDateNodes outOfDate;

  /** Changes with the version of any launch template. */
  private final String deployment;

  /** For the controller. It also replaces the nodes that {@link EventReplacements} chooses. */
  AutoUpgrade(ClusterClients clients, ClusterState state) {
    this(
        clients,
        state.groups(),
        OutOfDateNodes.of(state.groups(), state.nodes(), clients.usage().isPresent())
            .withEvents(new EventReplacements(clients, state).due()),
        state.memory(),
        state.gate());
  }

  /** For the status. It leaves scheduled events out, because their alarm says what happens. */
  public AutoUpgrade(
      ClusterClients clients,
      List<Group> groups,
      List<Node> nodes,
      ControllerMemory memory,
      Gate gate) {
    this(
        clients,
        groups,
        OutOfDateNodes.of(groups, nodes, clients.usage().isPresent()),
        memory,
        gate);
  }

  private AutoUpgrade(
      ClusterClients clients,
      List<Group> groups,
      OutOfDateNodes outOfDate,
      ControllerMemory memory,
      Gate gate) {
    this.clients = clients;
    this.groups = groups;
    this.memory = memory;
    this.gate = gate;
    this.outOfDate = outOfDate;
    Map<String, String> versions = new TreeMap<>();
    groups.forEach(it -> versions.put(it.shortName(), it.launchVersion()));
    this.deployment = Integer.toHexString(versions.toString().hashCode());
  }

  /** Whether only the operator starts another upgrade of a group. */
  public static boolean hasGivenUp(ControllerMemory memory, Group group) {
    return memory
        .get(FAILURES, group.shortName())
        .filter(it -> it.count >= MAX_FAILURES)
        .isPresent();
  }

  /**
   * Says when the out-of-date nodes of each pool are replaced. Completes "its automatic upgrade".
   */
  public Map<String, String> describe() {
    Map<String, String> pools = new TreeMap<>();
    if (gate.settings().autoUpgrade() && Upgrade.running(memory).isEmpty()) {
      groups.stream()
          .filter(it -> countOld(it) > 0 && !hasGivenUp(memory, it))
          .forEach(it -> pools.putIfAbsent(it.pool(), describe(it)));
    }
    return pools;
  }

  String describe(Group group) {
    return memory
        .get(FAILURES, group.shortName())
        .filter(_ -> !mayTry(group))
        .map(
            it ->
                "is not tried again before " + it.at.plus(BACKOFF).truncatedTo(ChronoUnit.SECONDS))
        .or(() -> whyWait(group).map(Gate.Wait::why))
        .orElse(awaitsManagers(group) ? "waits for that of the managers" : "starts soon");
  }

  void requestIfDue() {
    boolean isOn = gate.settings().autoUpgrade();
    memory.retain(
        OUT_OF_DATE,
        it ->
            it.equals(ControllerMemory.CLUSTER)
                || it.equals(deployment)
                || it.startsWith(OutOfDateAlarm.GROUP));
    if (isOn && Upgrade.running(memory).isPresent()) {
      memory.put(ATTEMPT, ControllerMemory.CLUSTER, true);
      return;
    }
    List<Group> old = groups.stream().filter(it -> isOn && countOld(it) > 0).toList();
    if (memory.has(ATTEMPT, ControllerMemory.CLUSTER)) {
      Upgrade.read(memory).ifPresent(ended -> old.forEach(group -> countFailure(group, ended)));
      memory.forget(ATTEMPT, ControllerMemory.CLUSTER);
    }
    memory.retain(
        FAILURES,
        name ->
            old.stream().anyMatch(it -> it.shortName().equals(name))
                && memory
                    .get(FAILURES, name)
                    .filter(it -> it.deployment.equals(deployment))
                    .isPresent());
    if (old.isEmpty()) {
      memory.retain(OUT_OF_DATE, _ -> false);
      return;
    }
    Instant since = memory.since(OUT_OF_DATE, ControllerMemory.CLUSTER, clients.now());
    if (!isDeploymentOver()) {
      return;
    }
    if (old.stream().anyMatch(group -> takesPart(group, false))) {
      request(since);
    } else {
      old.stream().filter(this::mayTry).forEach(this::recordWait);
    }
  }

  /**
   * Whether an automatic upgrade replaces nodes of a group now. A manager's replacement always
   * finishes, because an even number of managers must not last.
   *
   * @param hasNewNodes whether the replacements of the next nodes have been requested
   */
  boolean takesPart(Group group, boolean hasNewNodes) {
    if (hasNewNodes && group.role() == Node.Role.MANAGER) {
      return true;
    }
    if (hasNewNodes) {
      return gate.settings().autoUpgrade() && gate.whyWait(group.pool()).isEmpty();
    }
    return gate.settings().autoUpgrade()
        && isDeploymentOver()
        && mayTry(group)
        && whyWait(group).isEmpty()
        && !awaitsManagers(group);
  }

  private boolean awaitsManagers(Group group) {
    return group.role() == Node.Role.WORKER
        && groups.stream()
            .filter(it -> it.role() == Node.Role.MANAGER && lacksDeployment(it))
            .anyMatch(it -> mayTry(it) && whyWait(it).isPresent());
  }

  private Optional<Gate.Wait> whyWait(Group group) {
    return gate.whyWait(List.of(group.pool()), gate.settings().use().scaled(Gate.TIME_TO_JOIN));
  }

  private boolean mayTry(Group group) {
    return memory
        .get(FAILURES, group.shortName())
        .map(it -> it.count < MAX_FAILURES && !it.at.plus(BACKOFF).isAfter(clients.now()))
        .orElse(true);
  }

  /** Whether a group has nodes that are out of date for another reason than a scheduled event. */
  private boolean lacksDeployment(Group group) {
    return old(group).stream().anyMatch(outOfDate.withEvents(Map.of())::contains);
  }

  OutOfDateNodes outOfDate() {
    return outOfDate;
  }

  private long countOld(Group group) {
    return old(group).size();
  }

  /** Instances on standby and groups that are being deleted are left alone. */
  List<Group.Member> old(Group group) {
    return group.members().stream()
        .filter(it -> group.max() > 0 && it.countsInDesiredCapacity() && outOfDate.contains(it))
        .toList();
  }

  private boolean isDeploymentOver() {
    return memory.hasLasted(
        gate.settings().use().scaled(AFTER_DEPLOYMENT), OUT_OF_DATE, deployment);
  }

  /** An upgrade that has stopped halfway counts for all groups: they usually share the cause. */
  private void countFailure(Group group, Upgrade ended) {
    boolean hasFailed =
        ended.skipped().containsKey(group.shortName())
            || (ended.status() == Upgrade.Status.STOPPED
                && !ended.progress().startsWith(Upgrade.INCOMPLETE));
    Optional<Failures> earlier = memory.get(FAILURES, group.shortName());
    String request = ended.request().id();
    if (hasFailed && earlier.filter(it -> it.request.equals(request)).isEmpty()) {
      long count = earlier.map(Failures::count).orElse(0L) + 1;
      if (count == MAX_FAILURES) {
        String why =
            "its upgrade has failed %d times, and is not tried again until you run ./apiarist upgrade"
                .formatted(count);
        journal().record(Subject.of(group), Outcome.FAILED, why, Map.of());
      }
      memory.put(
          FAILURES, group.shortName(), new Failures(count, clients.now(), deployment, request));
    }
  }

  /**
   * {@code upgrade --back} also undoes what earlier windows have done since the deployment. An
   * upgrade that is only for scheduled events keeps the way back of the one before.
   */
  private void request(Instant since) {
    boolean isOnlyForEvents = groups.stream().noneMatch(this::lacksDeployment);
    Map<String, String> previous = new TreeMap<>(Upgrade.oldTemplates(groups));
    Upgrade.read(memory)
        .map(Upgrade::request)
        .filter(
            it -> isOnlyForEvents || (it.isAutomatic() && Instant.parse(it.id()).isAfter(since)))
        .ifPresent(it -> it.previous().forEach(previous::putIfAbsent));
    journal()
        .record(
            Subject.CLUSTER,
            Outcome.DONE,
            "an upgrade starts: capacity.autoUpgrade is on",
            Map.of());
    memory.put(ATTEMPT, ControllerMemory.CLUSTER, true);
    new Upgrade.Request(clients.now().toString(), 0, false, true, previous, true).write(memory);
  }

  private void recordWait(Group group) {
    whyWait(group)
        .ifPresent(
            it ->
                journal()
                    .recordOnce(
                        Subject.of(group), Outcome.WAITING, "its upgrade " + it.why(), Map.of()));
  }

  private JournalWriter journal() {
    return clients.journals().writer(DecisionKind.UPGRADE, Duration.ofDays(7));
  }
}
