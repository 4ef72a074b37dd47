package dev.apiarist.bootstrap;

import dev.apiarist.bootstrap.EnrollResponse.Action;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.group.Instance;
import dev.apiarist.cluster.port.BackupStore;
import dev.apiarist.cluster.port.BackupStore.Backup;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.json.Json;
import dev.apiarist.node.ExistingSwarm;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.FormerManagers;
import dev.apiarist.pass.LeftOutManagers;
import dev.apiarist.pass.ManagerChange;
import dev.apiarist.pass.ManagerDirectory;
import dev.apiarist.pass.PendingLifecycleAction;
import dev.apiarist.pass.Quorum;
import dev.apiarist.pass.SwarmKeySettings;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Decision;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.FirstManagerLease;
import dev.apiarist.store.FirstManagerLease.Lease;
import dev.apiarist.store.LeaseKeys;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Lets an instance join the swarm, or create it.
 *
 * <ul>
 *   <li>If a manager is reachable, the instance joins through all reachable managers. Managers join
 *       one at a time ({@link ManagerChange}) and only if the quorum allows it ({@link
 *       Quorum#whyNotAdd}).
 *   <li>If no swarm has ever existed, one manager creates it. This manager holds the first
 *       manager's lease. Another one can take over the lease only after EC2 reports that its owner
 *       is terminated.
 *   <li>If a swarm has existed but no manager is reachable, the instance waits. Apiarist never
 *       creates a second swarm: an operator orders one instance to restore it from a backup.
 *   <li>A cluster that joins an {@link ExistingSwarm} never creates one. Its first manager joins
 *       with the token that an operator has stored, which is then deleted.
 * </ul>
 */
public final class SwarmJoiner {
  /** The duration of the first manager's lease. Each request of its owner renews it. */
  static final Duration TERM = Duration.ofMinutes(2);

  /** How long the managers may be unreachable before an alarm is raised. */
  static final Duration ALARM_AFTER = Duration.ofMinutes(1);

  /** How long one instance holds the token of an existing swarm: longer than any bootstrap. */
  private static final Duration TOKEN_TERM = Duration.ofDays(1);

  static final Duration SHORT_RETRY = Duration.ofSeconds(3);
  private static final Duration LONG_RETRY = Duration.ofSeconds(15);
  private static final Duration REPORT_INTERVAL = Duration.ofMinutes(5);
  private static final String UNREACHABLE = "managers-unreachable";
  private static final String JOINING = "it is joining through ";
  private static final int SWARM_PORT = 2377;

  /**
   * The address range for overlay networks (shared address space, RFC 6598). Swarm's default,
   * 10.0.0.0/8, overlaps with most VPCs, whose addresses would then be unreachable from containers.
   */
  private static final String OVERLAY_ADDRESSES = "100.64.0.0/10";

  /** The backup from which a new manager restores the swarm. An operator has ordered it. */
  public static final Kind<String> RESTORE = Kind.text("RESTORE", Duration.ofHours(1), "backup");

  private final ClusterClients clients;
  private final FirstManagerLease lease;
  private final Optional<ExistingSwarm> existingSwarm;
  private final ManagerDirectory directory;
  private final ManagerChange managerChange;
  private final SwarmLeaveCheck leaveCheck;

  SwarmJoiner(
      ClusterClients clients, FirstManagerLease lease, Optional<ExistingSwarm> existingSwarm) {
    this.clients = clients;
    this.lease = lease;
    this.existingSwarm = existingSwarm;
    this.managerChange = clients.managerChange();
    this.directory = clients.directory();
    this.leaveCheck = new SwarmLeaveCheck(clients, lease, existingSwarm.isPresent());
  }

  /** Whether a decision has given its instance a new node. */
  public static boolean isJoin(Decision decision) {
    return decision.is(DecisionKind.ENROLL) && decision.reason().startsWith(JOINING);
  }

  /** Returns the call that the instance must send to its engine now. */
  EnrollResponse nextAction(JoiningInstance instance) {
    if (instance.role() == Node.Role.MANAGER
        && clients.memory().has(PendingLifecycleAction.GIVEN_UP, instance.id().value())) {
      return new EnrollResponse.Wait(LONG_RETRY, "its launch has failed, so it is being replaced");
    }
    try {
      // Workers come in large numbers, so they ask AWS only if no stored manager answers.
      return instance.role() == Node.Role.WORKER
          ? directory.call(manager -> join(instance, manager), () -> true)
          : join(instance, clients.managers().connect(otherManagers(instance)));
    } catch (DependencyException failure) {
      if (!failure.code().managersUnreachable()) {
        throw failure;
      }
    }
    Optional<Backup> ordered = orderedBackup(instance);
    if (ordered.isPresent()) {
      return restore(instance, ordered.get());
    }
    if (existingSwarm.isPresent() && instance.role() == Node.Role.MANAGER) {
      return joinExisting(instance, existingSwarm.get());
    }
    if (leaveCheck.hasSwarmExisted()) {
      return waitForManagers(instance);
    }
    return switch (instance.role()) {
      case WORKER ->
          new EnrollResponse.Wait(SHORT_RETRY, "the first manager has not created the swarm yet");
      case MANAGER -> initialise(instance);
    };
  }

  private List<String> otherManagers(JoiningInstance instance) {
    List<String> others = new ArrayList<>(directory.candidates());
    others.removeAll(instance.instance().network().addresses());
    return others;
  }

  /** Returns the backup that this instance must restore, if an operator has ordered it. */
  private Optional<Backup> orderedBackup(JoiningInstance instance) {
    return clients.memory().get(RESTORE, instance.id().value()).flatMap(Backup::of);
  }

  private EnrollResponse restore(JoiningInstance instance, Backup backup) {
    if (!instance.instance().network().addresses().contains(backup.address())) {
      return new EnrollResponse.Wait(SHORT_RETRY, "EC2 does not show its new address yet");
    }
    // Keep other managers from joining meanwhile: the restore's last start of Docker would remove
    // them.
    Optional<String> otherChange = managerChange.begin(instance.id());
    if (otherChange.isPresent()) {
      return new EnrollResponse.Wait(SHORT_RETRY, otherChange.get());
    }
    new RestoreCleanup(clients).prepare(backup.name());
    long rotations = SwarmKeySettings.lastKnown(clients.memory()).rotations();
    record(instance, Outcome.WAITING, "it restores the swarm from " + backup.name());
    return new EnrollResponse.Text(
        "text/plain",
        Map.of(
            "apiarist-action",
            "restore",
            "apiarist-address",
            backup.address(),
            "apiarist-addresses",
            String.join(" ", instance.instance().network().secondaryAddresses()),
            "apiarist-rotations",
            Long.toString(rotations)),
        clients.backups().downloadUrl(BackupStore.bucket(instance.group()), backup).toString());
  }

  private EnrollResponse join(JoiningInstance instance, SwarmClient manager) {
    List<Node> nodes = manager.nodes();
    List<String> remotes =
        nodes.stream()
            .filter(node -> !node.instance().equals(Optional.of(instance.id())))
            .flatMap(node -> node.manager().stream())
            .filter(Node.ManagerStatus::reachable)
            .sorted(Comparator.comparing(status -> !status.leader()))
            .map(Node.ManagerStatus::address)
            .toList();
    if (remotes.isEmpty()) {
      return new EnrollResponse.Wait(SHORT_RETRY, "the managers list no other reachable manager");
    }
    closeLease(manager);
    clients.leases().forget(UNREACHABLE);
    if (nodes.stream().anyMatch(node -> node.isReady() && belongsTo(node, instance))) {
      // Swarm shows a node Ready for up to 15 s after its engine has stopped (swarmkit's
      // dispatcher).
      return new EnrollResponse.Wait(SHORT_RETRY, "its node is already Ready");
    }
    Optional<EnrollResponse> cleanup = leaveCheck.removeOldNodes(instance, "", manager, nodes);
    if (cleanup.isPresent()) {
      return cleanup.get();
    }
    if (instance.role() == Node.Role.MANAGER) {
      Optional<String> otherChange = managerChange.begin(instance.id(), nodes);
      if (otherChange.isPresent()) {
        return new EnrollResponse.Wait(SHORT_RETRY, otherChange.get());
      }
      Optional<String> unsafe = Quorum.of(nodes).whyNotAdd();
      if (unsafe.isPresent()) {
        managerChange.end(instance.id());
        return waitAndReport(instance, unsafe.get());
      }
    }
    return joinCall(instance, remotes, manager.joinToken(instance.role()));
  }

  private static boolean belongsTo(Node node, JoiningInstance instance) {
    return node.instance().equals(Optional.of(instance.id()));
  }

  private EnrollResponse waitAndReport(JoiningInstance instance, String reason) {
    clients
        .journals()
        .writer(DecisionKind.ENROLL, REPORT_INTERVAL)
        .recordOnce(Subject.of(instance.id()), Outcome.WAITING, reason, instance.inputs());
    return new EnrollResponse.Wait(SHORT_RETRY, reason);
  }

  /**
   * Joins through managers that the functions cannot call. Each token is for one instance: one that
   * failed while it joined may count as a dead member, which {@code ./apiarist adopt} looks for.
   */
  private EnrollResponse joinExisting(JoiningInstance instance, ExistingSwarm swarm) {
    @Nullable String token =
        clients.parameters().get(List.of(ExistingSwarm.TOKEN)).get(ExistingSwarm.TOKEN);
    if (token == null) {
      return waitAndReport(
          instance, "it needs the join token of the existing swarm: run ./apiarist adopt");
    }
    String key = LeaseKeys.EXISTING_SWARM;
    if (!clients.leases().renew(key, instance.id().value(), clients.now(), TOKEN_TERM)) {
      String other = clients.leases().holder(key, clients.now()).orElse("");
      if (!other.isEmpty() && isTerminated(new InstanceId(other))) {
        clients.parameters().delete(List.of(ExistingSwarm.TOKEN));
        clients.leases().release(key, other);
      }
      return new EnrollResponse.Wait(SHORT_RETRY, "another manager is joining the existing swarm");
    }
    if (!leaveCheck.hasSwarmExisted() && !acquireLease(instance)) {
      return new EnrollResponse.Wait(SHORT_RETRY, "another manager was joining");
    }
    List<String> remotes =
        swarm.managers().stream().map(address -> address + ":" + SWARM_PORT).toList();
    return joinCall(instance, remotes, token);
  }

  private EnrollResponse joinCall(JoiningInstance instance, List<String> remotes, String token) {
    Map<String, @Nullable Object> body = commonSettings(instance);
    body.put("RemoteAddrs", remotes);
    body.put("JoinToken", token);
    record(instance, Outcome.WAITING, JOINING + String.join(", ", remotes));
    return new EnrollResponse.EngineCall(Action.JOIN, Json.write(body));
  }

  /** Acquires or renews the first manager's lease, also that of a terminated instance. */
  private boolean acquireLease(JoiningInstance instance) {
    Optional<InstanceId> owner = lease.current().map(Lease::owner);
    Optional<InstanceId> replacing =
        owner.filter(id -> !id.equals(instance.id())).filter(this::isTerminated);
    return lease.acquire(instance.id(), replacing, clients.now(), TERM);
  }

  private EnrollResponse initialise(JoiningInstance instance) {
    if (!acquireLease(instance)) {
      return new EnrollResponse.Wait(SHORT_RETRY, "another manager is creating the swarm");
    }
    Map<String, @Nullable Object> body = commonSettings(instance);
    body.put("DefaultAddrPool", List.of(OVERLAY_ADDRESSES));
    // 4,094 addresses in each of 1,024 networks. Docker's advice to keep /24 (moby#30820) dates
    // from engines that put each service's load balancer into every container. Now a node has one
    // for each network: https://github.com/moby/moby/pull/37372
    body.put("SubnetSize", 20);
    Map<String, Object> inputs = instance.inputsWith("firstManager", "true");
    String reason = "it creates the swarm: it holds the first manager's lease";
    clients
        .journalWriter(DecisionKind.ENROLL)
        .record(Subject.of(instance.id()), Outcome.WAITING, reason, inputs);
    return new EnrollResponse.EngineCall(Action.INIT, Json.write(body));
  }

  /** Verifies with a manager that an instance has joined, and records it with its timings. */
  EnrollResponse confirmJoin(JoiningInstance instance, String timings, Map<String, ?> inputs) {
    if (instance.role() == Node.Role.WORKER) {
      return directory.call(
          manager -> confirmJoin(instance, timings, inputs, manager, false), () -> true);
    }
    List<String> managers = otherManagers(instance);
    boolean restored = orderedBackup(instance).isPresent();
    if (restored || canConfirmItself(instance)) {
      managers.addAll(instance.instance().network().addresses());
    }
    if (managers.isEmpty()) {
      return new EnrollResponse.Wait(SHORT_RETRY, "no manager is known yet");
    }
    return confirmJoin(instance, timings, inputs, clients.managers().connect(managers), restored);
  }

  private EnrollResponse confirmJoin(
      JoiningInstance instance,
      String timings,
      Map<String, ?> inputs,
      SwarmClient manager,
      boolean restored) {
    List<Node> nodes = manager.nodes();
    Optional<Node> joined = nodes.stream().filter(node -> hasJoined(node, instance)).findFirst();
    if (joined.isEmpty()) {
      if (instance.role() == Node.Role.MANAGER) {
        managerChange.begin(instance.id());
      }
      return new EnrollResponse.Wait(
          SHORT_RETRY, "the managers do not list this instance as a Ready node yet");
    }
    if (restored) {
      // The node in the backup is bound to an instance that no longer exists.
      manager.changeNode(
          joined.get().id(), NodeChange.labels(Map.of(LabelKeys.INSTANCE, instance.id().value())));
      nodes = manager.nodes();
    }
    closeLease(manager);
    directory.remember(nodes);
    managerChange.end(instance.id());
    if (existingSwarm.isPresent() && instance.role() == Node.Role.MANAGER) {
      clients.parameters().delete(List.of(ExistingSwarm.TOKEN));
      clients.leases().release(LeaseKeys.EXISTING_SWARM, instance.id().value());
    }
    clients
        .journalWriter(DecisionKind.ENROLL)
        .record(Subject.of(instance.id()), Outcome.DONE, "its node is Ready" + timings, inputs);
    return new EnrollResponse.Accepted();
  }

  /**
   * Whether the instance's own engine may confirm that it has joined. This holds for the first
   * manager and for the managers of a known swarm, unless a recovery has left them out.
   */
  private boolean canConfirmItself(JoiningInstance instance) {
    return instance.role() == Node.Role.MANAGER
        && !new LeftOutManagers(clients.memory()).contains(instance.id())
        && lease
            .current()
            .map(lease -> lease.swarmId().isPresent() || lease.owner().equals(instance.id()))
            .orElse(false);
  }

  private static boolean hasJoined(Node node, JoiningInstance instance) {
    return node.isReady()
        && node.claimedInstance().equals(Optional.of(instance.id()))
        && node.manager().isPresent() == (instance.role() == Node.Role.MANAGER)
        && node.manager().map(Node.ManagerStatus::reachable).orElse(true);
  }

  private boolean isTerminated(InstanceId id) {
    return Optional.ofNullable(clients.instances().describe(List.of(id)).get(id))
        .map(Instance::isTerminating)
        .orElse(true);
  }

  /** Stores the swarm's ID in the first manager's lease, so that nobody creates a second swarm. */
  private void closeLease(SwarmClient manager) {
    boolean open = lease.current().map(lease -> lease.swarmId().isEmpty()).orElse(false);
    if (open) {
      lease.close(manager.swarmId());
    }
  }

  /**
   * Tells an instance to wait for the managers. Raises an alarm only after a minute, because
   * managers may just be restarting.
   */
  private EnrollResponse waitForManagers(JoiningInstance instance) {
    Instant now = clients.now();
    Instant since = clients.leases().firstSeen(UNREACHABLE, now, REPORT_INTERVAL);
    if (Duration.between(since, now).compareTo(ALARM_AFTER) >= 0) {
      alarm(otherManagers(instance));
    }
    return new EnrollResponse.Wait(LONG_RETRY, "no manager of the swarm answers");
  }

  private void alarm(List<String> tried) {
    String reason =
        "none of %s answers as a manager with a leader. Apiarist does not create a second swarm. %s: see docs/runbook.md#recover-the-managers"
            .formatted(tried, FormerManagers.ADVICE);
    clients
        .journals()
        .writer(DecisionKind.ALARM, REPORT_INTERVAL)
        .recordOnce(Subject.other("managers"), Outcome.FAILED, reason, Map.of());
  }

  /**
   * Returns the settings for both calls. Nodes join as paused, so that they receive no tasks before
   * the controller has labelled them.
   */
  private static Map<String, @Nullable Object> commonSettings(JoiningInstance instance) {
    return Json.object(
        "ListenAddr", "0.0.0.0:" + SWARM_PORT,
        "AdvertiseAddr", instance.address() + ":" + SWARM_PORT,
        "Availability", "pause");
  }

  private void record(JoiningInstance instance, Outcome outcome, String reason) {
    clients
        .journalWriter(DecisionKind.ENROLL)
        .record(Subject.of(instance.id()), outcome, reason, instance.inputs());
  }
}
