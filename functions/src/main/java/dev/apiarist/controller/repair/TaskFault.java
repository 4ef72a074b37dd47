package dev.apiarist.controller.repair;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskError;
import dev.apiarist.cluster.TaskFailures;
import dev.apiarist.cluster.change.FailingNode;
import dev.apiarist.cluster.group.Pool;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The tasks of one service keep failing. The pause is an experiment: the node leaves if the service
 * then works, and becomes active again if it does not.
 */
record TaskFault(ClusterState state, Suspects suspects, Node node, FailingNode failing, Instant now)
    implements Fault {
  static final String NOT_THE_NODE =
      "so the cause is the machine image, the service, its image or the registry";

  /** Long enough for the tasks to get another node, and to fail there several times. */
  private static final Duration EXPERIMENT = Duration.ofMinutes(40);

  /** The template hash of a service that has also failed on the node which took its work. */
  private static final Kind<String> FAILS_ANYWHERE =
      Kind.text("FAILS_ANYWHERE", Duration.ofDays(1), "template");

  static boolean failsAnywhere(Service service, ControllerMemory memory) {
    return memory
        .get(FAILS_ANYWHERE, service.id().value())
        .equals(Optional.of(service.templateHash()));
  }

  /** A service that has recovered can show the fault of a node again. */
  static void forgetRecovered(ClusterState state, Instant now) {
    state.services().stream()
        .filter(it -> failsAnywhere(it, state.memory()))
        .filter(it -> new TaskFailures(it, state.tasksOf(it), state.usePolicy(), now).areOver())
        .forEach(it -> state.memory().forget(FAILS_ANYWHERE, it.id().value()));
  }

  static String describe(String service, String error) {
    return "it is Ready, but the tasks of %s keep failing on it (%s)"
        .formatted(service, isCleanExit(error) ? TaskFailures.CLEAN_EXITS : error);
  }

  @Override
  public String describe() {
    return describe(service().map(Service::name).orElse("a removed service"), failing.error());
  }

  @Override
  public Optional<Service> service() {
    return state.services().stream().filter(it -> fails(it.id())).findFirst();
  }

  @Override
  public void observe() {
    service()
        .filter(this::failsOnAnotherNode)
        .ifPresent(it -> state.memory().put(FAILS_ANYWHERE, it.id().value(), it.templateHash()));
  }

  @Override
  public Optional<String> whyCleared() {
    if (service().isEmpty()) {
      return Optional.of("the service that failed has been removed");
    }
    return service()
        .filter(it -> failsAnywhere(it, state.memory()))
        .map(it -> it.name() + " fails on another node too, " + NOT_THE_NODE);
  }

  @Override
  public boolean mayPassUnseen() {
    return TaskError.of(failing.error()) != TaskError.DISK;
  }

  @Override
  public boolean fails(ServiceId service) {
    return failing.service().equals(Optional.of(service));
  }

  @Override
  public Optional<String> whyStay() {
    return Optional.empty();
  }

  @Override
  public Optional<String> whyFutile(Pool pool) {
    return Optional.empty();
  }

  @Override
  public boolean canBeSeenOn(Node successor) {
    return true;
  }

  @Override
  public Optional<String> whyWait() {
    return service()
        .filter(it -> !suspects.failures(it).areOver())
        .map(_ -> "leaves when that service works on other nodes");
  }

  /** A later release or outage says nothing about this node. */
  private boolean failsOnAnotherNode(Service service) {
    return now.isBefore(failing.since().plus(EXPERIMENT))
        && !isReleasedSince(service)
        && (repeatsElsewhere(service) || recyclesItself(service));
  }

  /** A server that exits after some work does so wherever its load goes. */
  private boolean recyclesItself(Service service) {
    return isCleanExit(failing.error())
        && suspects.failures(service).completesBeside(node.id(), failing.since());
  }

  private static boolean isCleanExit(String error) {
    return error.equals(Task.describe(Task.State.COMPLETE));
  }

  private boolean repeatsElsewhere(Service service) {
    return suspects.failures(service).repeatedSince(failing.since()).keySet().stream()
        .anyMatch(it -> !it.equals(node.id()) && !failing.alsoFailing().contains(it));
  }

  private boolean isReleasedSince(Service service) {
    return service.updateStartedAt().filter(failing.since()::isBefore).isPresent();
  }
}
