package dev.apiarist.bootstrap;

import dev.apiarist.bootstrap.EnrollResponse.Refusal;
import dev.apiarist.bootstrap.pki.CertificateAuthority;
import dev.apiarist.bootstrap.pki.SigningRequest;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.ImagesToPull;
import dev.apiarist.cluster.group.TagLabelMapping;
import dev.apiarist.cluster.port.IdentityProof;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.controller.capacity.MemoryUse;
import dev.apiarist.controller.health.GossipAlarm;
import dev.apiarist.controller.volume.VolumeNote;
import dev.apiarist.controller.volume.VolumeRequests;
import dev.apiarist.json.Json;
import dev.apiarist.node.NodeLabels;
import dev.apiarist.node.NodeSettings;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ControllerTrigger;
import dev.apiarist.pass.LoadWakes;
import dev.apiarist.pass.PendingLifecycleAction;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.settings.ServiceRole;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.FirstManagerLease;
import dev.apiarist.store.LeaseKeys;
import dev.apiarist.store.Subject;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Handles the requests that instances send to the function {@code enroll}. A request's {@code
 * phase} says what the instance wants. A booting instance sends these, in this order:
 *
 * <ol>
 *   <li>{@code configure}: the user data fetches the node script.
 *   <li>{@code certificate}: a manager gets the TLS certificate for its Docker API. A worker sends
 *       {@code images} instead, and learns which images to pull.
 *   <li>{@code join}: {@link SwarmJoiner} says how to join the swarm, or to create it.
 *   <li>{@code joined} or {@code initialised}: a manager confirms the new node. After an error, the
 *       instance sends {@code failed} instead.
 * </ol>
 *
 * <p>The other phases serve recoveries, and the programs that run on a node after it has joined.
 *
 * <p>STS verifies the caller, and its Auto Scaling group defines its role and labels. Every request
 * can be repeated. Refusals and permanent failures are recorded in the journal. For temporary
 * failures, the response says when to try again.
 */
public final class EnrollHandler {
  private static final String CA_CERTIFICATE = "ca-certificate";
  private static final String CA_KEY = "ca-key";
  private static final Duration REPORT_INTERVAL = Duration.ofMinutes(5);
  private static final Duration WARNING_INTERVAL = Duration.ofDays(30);
  private static final Duration RETRY = Duration.ofSeconds(5);
  private static final Duration RETRY_LATER = Duration.ofSeconds(30);
  private static final int LONGEST_REASON = 500;
  private static final EnrollResponse IN_WARM_POOL =
      new EnrollResponse.Wait(RETRY, "it is in a warm pool and can join when it enters service");

  /** The phases that only managers may send, each with the reason that a worker is given. */
  private static final Map<String, String> REFUSED_FOR_WORKERS =
      Map.of(
          "leave", "a worker can leave without permission",
          "gossip", "only managers can report on the gossip",
          "wake", "only managers can report changes of the swarm",
          "backup", "a worker does not have the swarm's state");

  private final ClusterClients clients;
  private final ControllerTrigger controller;
  private final EnrollSettings settings;
  private final InstanceAuthorizer instanceAuthorizer;
  private final IdentityProof.TokenService sts;
  private final IdentityCheck identityCheck;
  private final SwarmJoiner joiner;
  private final SwarmLeaveCheck leaveCheck;
  private final ClusterObserver observer;
  private final BackupScheduler backups;
  private final VolumeRequests volumes;

  public EnrollHandler(
      ClusterClients clients,
      FirstManagerLease lease,
      ControllerTrigger controller,
      IdentityProof.TokenService sts,
      EnrollSettings settings) {
    this.clients = clients;
    this.controller = controller;
    this.settings = settings;
    this.instanceAuthorizer =
        new InstanceAuthorizer(
            clients.groups(), clients.instances(), clients.leases(), clients.clock());
    this.sts = sts;
    this.identityCheck = new IdentityCheck(clients.parameters(), sts, settings.cluster());
    this.joiner = new SwarmJoiner(clients, lease, settings.existingSwarm());
    this.leaveCheck = new SwarmLeaveCheck(clients, lease, settings.existingSwarm().isPresent());
    this.observer = new ClusterObserver(clients, CapacitySettings.DEFAULT, settings.labels());
    this.backups = new BackupScheduler(clients);
    this.volumes = new VolumeRequests(clients.leases(), clients.clock(), controller);
  }

  /**
   * Handles a request.
   *
   * @param userArn the caller according to the event; empty if unknown
   * @param body the request's JSON body
   */
  public EnrollResponse handle(String userArn, String body) {
    Optional<CallerIdentity> caller = CallerIdentity.of(userArn, settings.cluster());
    if (caller.isEmpty()) {
      String reason = "the caller is not an instance with an IAM role of this cluster";
      return refuse(
          Subject.other(userArn.isEmpty() ? "unknown caller" : userArn),
          new EnrollResponse.Refused(Refusal.FOREIGN, reason));
    }
    Subject subject = Subject.of(caller.get().instance());
    try {
      EnrollResponse response = handle(caller.get(), body);
      // Record each refusal, except that of a volume, which the controller has recorded.
      return response instanceof EnrollResponse.Refused refused
              && refused.refusal() != Refusal.VOLUME_REFUSED
          ? refuse(subject, refused)
          : response;
    } catch (DependencyException failure) {
      return unavailable(subject, failure);
    }
  }

  /** Parses a request, and runs its phase behind the check that this phase needs. */
  private EnrollResponse handle(CallerIdentity claimed, String body) {
    EnrollRequest request;
    CallerIdentity caller;
    try {
      request = EnrollRequest.parse(body);
      caller = claimed.with(request.proof());
    } catch (IllegalArgumentException malformed) {
      return new EnrollResponse.Refused(Refusal.MALFORMED, String.valueOf(malformed.getMessage()));
    }
    if (!List.of("", caller.instance().value()).contains(request.text("instance"))) {
      return new EnrollResponse.Refused(
          Refusal.FOREIGN, "an instance can send requests only for itself");
    }
    String phase = request.text("phase");
    String refusal = REFUSED_FOR_WORKERS.get(phase);
    if (refusal != null && caller.role() == Node.Role.WORKER) {
      return new EnrollResponse.Refused(Refusal.WRONG_ROLE, refusal);
    }
    return switch (phase) {
      case "configure" -> instanceAuthorizer.ifListed(caller, it -> configure(caller, it));
      case "roles" ->
          instanceAuthorizer.ifMember(
              caller,
              (group, _) ->
                  new EnrollResponse.Text("application/json", Map.of(), roles(caller, group)));
      case "certificate" ->
          ifIdentifiedAndNotWarm(caller, instance -> certify(instance, request.text("csr")));
      case "images" -> instanceAuthorizer.ifListed(caller, this::listImages);
      case "join" ->
          ifIdentified(
              caller,
              instance ->
                  instance.warm()
                      ? notePreparedForWarmPool(instance)
                      : joiner.nextAction(instance));
      case "initialised", "joined" ->
          instanceAuthorizer.ifListed(
              caller, instance -> instance.warm() ? IN_WARM_POOL : confirmJoin(instance, request));
      case "leave" ->
          ifIdentifiedAndNotWarm(
              caller, instance -> leaveCheck.leave(instance, request.text("node")));
      case "failed" ->
          ifIdentified(caller, instance -> recordFailure(instance, request.text("reason")));
      case "wake" -> wake();
      case "load" -> wakeForLoad(caller);
      case "backup" -> backup(caller, request);
      case "gossip" -> ifIdentifiedAndNotWarm(caller, it -> noteGossip(it, request));
      case "restored" -> ifIdentifiedAndNotWarm(caller, new RestoreCleanup(clients)::run);
      case "stopping" -> keepVolumesWhileStopping(caller);
      case "volume" ->
          request.isTrue("released")
              ? releaseVolume(caller, request)
              : mountVolume(caller, request);
      default ->
          new EnrollResponse.Refused(
              Refusal.MALFORMED,
              "phase must be configure, certificate, images, join, initialised, joined, leave,"
                  + " wake, load, backup, gossip, restored, volume, stopping, roles or failed");
    };
  }

  /** Like {@link #ifIdentified}, but an instance in a warm pool is told to wait. */
  private EnrollResponse ifIdentifiedAndNotWarm(
      CallerIdentity caller, Function<JoiningInstance, EnrollResponse> action) {
    return ifIdentified(
        caller, instance -> instance.warm() ? IN_WARM_POOL : action.apply(instance));
  }

  /**
   * Runs an action if the instance is in a group of the cluster and passes the {@link
   * IdentityCheck}.
   */
  private EnrollResponse ifIdentified(
      CallerIdentity caller, Function<JoiningInstance, EnrollResponse> action) {
    return instanceAuthorizer.ifListed(
        caller,
        instance ->
            identityCheck
                .refusal(caller, instance)
                .<EnrollResponse>map(refused -> refused)
                .orElseGet(() -> action.apply(instance)));
  }

  /**
   * Wakes the controller after a change in the swarm. Only the IAM role is checked, because
   * managers may send this every second, and it is harmless.
   */
  private EnrollResponse wake() {
    controller.wake();
    return new EnrollResponse.Accepted();
  }

  /**
   * Wakes the controller after a rise in load, at a limited rate. Only the IAM role is checked,
   * because the controller reads the figures from the node's report, and not from this request.
   */
  private EnrollResponse wakeForLoad(CallerIdentity caller) {
    LoadWakes.Sender sender =
        caller.role() == Node.Role.MANAGER ? LoadWakes.Sender.MANAGER : LoadWakes.Sender.WORKER;
    return new LoadWakes(clients.leases(), clients.clock(), controller::wake)
        .send(sender, List.of(Subject.of(caller.instance())))
        .<EnrollResponse>map(
            wait -> new EnrollResponse.Wait(wait, "a worker has just woken the controller"))
        .orElseGet(EnrollResponse.Accepted::new);
  }

  /** Stores which nodes a manager cannot reach with the gossip of the overlay networks. */
  private EnrollResponse noteGossip(JoiningInstance manager, EnrollRequest request) {
    new GossipAlarm(clients.memory()).note(manager.id(), printable(request.text("unreached")));
    return new EnrollResponse.Accepted();
  }

  /** Asks the controller for a block volume. Answers with the volume once the instance has it. */
  private EnrollResponse mountVolume(CallerIdentity caller, EnrollRequest request) {
    String instance = caller.instance().value();
    VolumeNote note = volumes.mount(instance, request.text("name"), request.isTrue("canFormat"));
    if (note.instance().equals(instance)) {
      return new EnrollResponse.Text("text/plain", note.handling().headers(), note.volume());
    }
    return note.isRefused()
        ? new EnrollResponse.Refused(Refusal.VOLUME_REFUSED, note.reason())
        : new EnrollResponse.Wait(Duration.ofSeconds(1), note.reason());
  }

  /**
   * Keeps an instance's block volumes attached while it stops its tasks. Auto Scaling is not asked,
   * because an instance that is being terminated may send this too.
   */
  private EnrollResponse keepVolumesWhileStopping(CallerIdentity caller) {
    if (!proofCheck(caller).map(BooleanSupplier::getAsBoolean).orElse(false)) {
      return new EnrollResponse.Refused(
          Refusal.FOREIGN, "the request does not prove that this instance is stopping its tasks");
    }
    volumes.keepWhileStopping(caller.instance().value());
    return new EnrollResponse.Accepted();
  }

  /**
   * Returns a check that asks STS whether the caller has signed the request's proof of identity;
   * empty if the request has no proof.
   */
  private Optional<BooleanSupplier> proofCheck(CallerIdentity caller) {
    return caller.proof().map(it -> () -> sts.signer(it, settings.cluster()).equals(caller.arn()));
  }

  /** Notes that an instance no longer uses a block volume. */
  private EnrollResponse releaseVolume(CallerIdentity caller, EnrollRequest request) {
    return volumes.release(caller.instance().value(), request.text("name"), proofCheck(caller))
        ? new EnrollResponse.Accepted()
        : new EnrollResponse.Refused(
            Refusal.FOREIGN,
            "the request does not prove that this instance has released the volume");
  }

  /**
   * Tells a manager whether to back up the swarm now, or records the result of its backup. Also
   * stores the manager's memory use. Managers ask every few minutes, so their identity is checked
   * only for an actual backup.
   */
  private EnrollResponse backup(CallerIdentity caller, EnrollRequest request) {
    String result = request.text("result");
    if (!result.isEmpty()) {
      return ifIdentifiedAndNotWarm(caller, instance -> backups.end(instance, printable(result)));
    }
    long memoryUsed = Json.longAt(request.body(), 0, "memory");
    if (memoryUsed > 0) {
      clients
          .memory()
          .put(
              MemoryUse.MEMORY_USED,
              caller.instance().value(),
              new MemoryUse(memoryUsed, clients.now()));
    }
    backups.lookForChanges();
    return backups.isDue()
        ? ifIdentifiedAndNotWarm(caller, backups::begin)
        : new EnrollResponse.Wait(RETRY_LATER, "no backup is due");
  }

  /** Returns the ARNs of the roles that the containers of a node may have, as JSON. */
  private String roles(CallerIdentity caller, Group group) {
    Map<String, String> arns = new TreeMap<>();
    settings.roles().stream()
        .filter(it -> it.isFor(group.pool()))
        .forEach(it -> arns.put(it.name(), it.arnIn(caller.iamPrefix(), settings.cluster())));
    return Json.write(arns);
  }

  /**
   * Returns the node script for an instance, with the labels and variables from its group's tags.
   */
  private EnrollResponse configure(CallerIdentity caller, JoiningInstance instance) {
    Map<String, String> tags = instance.group().tags();
    TagLabelMapping.Result labelling = settings.labels().apply(tags);
    EnvironmentMapping.Resolved environment = settings.environment().resolve(tags);
    String faults =
        Stream.concat(labelling.refused().values().stream(), environment.faults().stream())
            .collect(Collectors.joining("; "));
    if (!faults.isEmpty()) {
      reportFailure(instance, faults);
      return new EnrollResponse.Refused(Refusal.UNUSABLE_TAGS, faults);
    }
    Map<String, String> labels = new TreeMap<>(labelling.labels());
    labels.putAll(NodeLabels.facts(instance.group(), instance.instance()));
    labels.putAll(NodeSettings.label(instance.group()));
    boolean hasRoles = ServiceRole.hasProgram(settings.roles(), instance.group().pool());
    if (hasRoles) {
      labels.put(LabelKeys.ROLES, "true");
    }
    String authority = clients.parameters().get(List.of(CA_CERTIFICATE)).get(CA_CERTIFICATE);
    if (authority == null) {
      return new EnrollResponse.Wait(
          RETRY, "the cluster's certificate authority does not exist yet");
    }
    NodeScript script =
        new NodeScript(
            instance.instance(),
            new EngineConfiguration(instance.role(), instance.address(), labels, settings),
            environment.values(),
            authority,
            settings.cluster(),
            sts.host(),
            settings.retryPeriod(),
            instance.warm(),
            clients.volumes().isPresent(),
            hasRoles ? roles(caller, instance.group()) : "",
            ServiceRole.arnPrefix(caller.iamPrefix(), settings.cluster()));
    record(instance, Outcome.WAITING, "it got its node script");
    return new EnrollResponse.Text("text/x-shellscript", Map.of(), script.text());
  }

  /** Signs the TLS certificate for a manager's Docker API. */
  private EnrollResponse certify(JoiningInstance instance, String request) {
    if (instance.role() == Node.Role.WORKER) {
      return new EnrollResponse.Refused(
          Refusal.WRONG_ROLE, "a worker needs no certificate, because its engine serves no API");
    }
    SigningRequest checked;
    try {
      checked = SigningRequest.parse(request);
    } catch (IllegalArgumentException malformed) {
      return new EnrollResponse.Refused(Refusal.MALFORMED, String.valueOf(malformed.getMessage()));
    }
    Map<String, String> authority = clients.parameters().get(List.of(CA_CERTIFICATE, CA_KEY));
    String certificate = authority.get(CA_CERTIFICATE);
    String key = authority.get(CA_KEY);
    if (certificate == null || key == null) {
      return new EnrollResponse.Wait(
          RETRY, "the cluster's certificate authority does not exist yet");
    }
    String issued =
        CertificateAuthority.of(certificate, key)
            .server(instance.id().value(), checked, address(instance), clients.now());
    record(instance, Outcome.DONE, "it got a certificate for " + instance.address());
    return new EnrollResponse.Text("application/x-pem-file", Map.of(), issued);
  }

  /**
   * Lists the images in Amazon ECR that a new worker should pull, one in each line. It joins
   * meanwhile, but takes tasks only when it confirms that.
   */
  private EnrollResponse listImages(JoiningInstance instance) {
    SwarmClient swarm = clients.swarm();
    if (swarm.services().stream().noneMatch(Service::isImageInEcr)) {
      return new EnrollResponse.Text("");
    }
    ImagesToPull images =
        observer.observe(swarm, List.of(instance.group())).imagesFor(instance.group());
    Map<String, String> headers = new TreeMap<>();
    if (!instance.warm()) { // no task waits for an instance that enters a warm pool
      images.awaited().ifPresent(count -> headers.put("apiarist-awaited", Integer.toString(count)));
      if (images.awaited().orElse(images.all().size()) > 0) {
        clients.memory().renew(PendingLifecycleAction.PULLING, instance.id().value(), true);
      }
    }
    String lines = images.all().stream().map(image -> image + "\n").collect(Collectors.joining());
    return new EnrollResponse.Text("text/plain", headers, lines);
  }

  /**
   * Handles an instance of a warm pool that is ready to join. The controller completes its launch
   * hook, and Auto Scaling stops it. When it is started again, it enters service and joins.
   */
  private EnrollResponse notePreparedForWarmPool(JoiningInstance instance) {
    ControllerMemory memory = clients.memory();
    String id = instance.id().value();
    if (!memory.has(PendingLifecycleAction.PREPARED, id)) {
      memory.put(PendingLifecycleAction.PREPARED, id, true);
      record(instance, Outcome.DONE, "it is prepared for the warm pool");
      controller.wake();
    }
    return IN_WARM_POOL;
  }

  /** Confirms that an instance has joined, and records its warning about missing features. */
  private EnrollResponse confirmJoin(JoiningInstance instance, EnrollRequest request) {
    ControllerMemory memory = clients.memory();
    if (memory.has(PendingLifecycleAction.PULLING, instance.id().value())) {
      memory.forget(PendingLifecycleAction.PULLING, instance.id().value());
      controller.wake();
    }
    Instant launched = instance.instance().launchedAt();
    Instant now = clients.now();
    String timings = request.timings(launched, now);
    Map<String, Object> inputs =
        timings.isEmpty()
            ? instance.inputs()
            : instance.inputsWith("seconds", Duration.between(launched, now).toSeconds());
    EnrollResponse response = joiner.confirmJoin(instance, printable(timings), inputs);
    if (response instanceof EnrollResponse.Accepted && !request.text("warning").isEmpty()) {
      String warning = printable(request.text("warning"));
      String reason = "it joined, but " + warning;
      // Record a warning once for each group, because all its nodes have the same image.
      String group = instance.group().pool();
      String key = LeaseKeys.recorded(DecisionKind.ENROLL.word(), group, reason);
      if (clients.leases().claimedUntil(key, clients.now()).isEmpty()) {
        clients
            .journalWriter(DecisionKind.ENROLL)
            .record(
                Subject.of(instance.id()),
                Outcome.FAILED,
                reason,
                instance.inputsWith("warning", warning));
        clients.leases().claim(key, clients.now(), WARNING_INTERVAL);
      }
    }
    return response;
  }

  /** Makes a node's text safe for the journal: one line of limited length without join tokens. */
  private static String printable(String reason) {
    return Excerpt.of(Excerpt.printable(Excerpt.withoutJoinTokens(reason)), LONGEST_REASON);
  }

  private EnrollResponse recordFailure(JoiningInstance instance, String reason) {
    record(
        instance,
        Outcome.FAILED,
        "the bootstrap failed: " + printable(reason.isEmpty() ? "no reason given" : reason));
    reportFailure(instance, reason);
    return new EnrollResponse.Accepted();
  }

  /** Reports a failed bootstrap to the controller, which abandons the launch. */
  private void reportFailure(JoiningInstance instance, String reason) {
    clients
        .memory()
        .put(PendingLifecycleAction.BOOTSTRAP_FAILED, instance.id().value(), printable(reason));
    controller.wake();
  }

  private EnrollResponse refuse(Subject subject, EnrollResponse.Refused refused) {
    clients
        .journals()
        .writer(DecisionKind.ENROLL, REPORT_INTERVAL)
        .recordOnce(subject, Outcome.REFUSED, refused.reason(), Map.of());
    return refused;
  }

  /**
   * Tells the caller to retry after a failure of AWS or Docker. Records permanent failures, such as
   * a missing permission.
   */
  private EnrollResponse unavailable(Subject subject, DependencyException failure) {
    ErrorCode code = failure.code();
    String reason = code + ": " + failure.getMessage();
    if (!code.isRetryable()) {
      clients
          .journals()
          .writer(DecisionKind.ENROLL, REPORT_INTERVAL)
          .recordOnce(subject, Outcome.FAILED, reason, Map.of());
    }
    return new EnrollResponse.Unavailable(
        code.isRetryable() ? RETRY : RETRY_LATER,
        code.name(),
        String.valueOf(failure.getMessage()));
  }

  private void record(JoiningInstance instance, Outcome outcome, String reason) {
    clients
        .journalWriter(DecisionKind.ENROLL)
        .record(Subject.of(instance.id()), outcome, reason, instance.inputs());
  }

  private static Inet4Address address(JoiningInstance instance) {
    try {
      if (InetAddress.ofLiteral(instance.address()) instanceof Inet4Address address) {
        return address;
      }
    } catch (IllegalArgumentException malformed) {
      throw new IllegalStateException("EC2 returned a malformed address", malformed);
    }
    throw new IllegalStateException("EC2 returned no IPv4 address");
  }
}
