package dev.apiarist.simulation;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.fake.FakeNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What really ties a service to machines: its constraint, and the files that it has left. */
final class Ties {
  /** After this time, a pass has seen a task and has noted where it runs. */
  private static final int NOTED_AFTER = 120;

  /** How much later than the world Apiarist may begin to count the day of unused files. */
  private static final int NOTICED_WITHIN = 3600;

  private final World world;
  private final Workload workload;
  private final Line line;

  /** The only machine that meets its constraint. */
  private final Optional<Machine> pin;

  /** The machines on which it has left files. */
  private final Map<Machine, Files> files = new HashMap<>();

  /** When it first wrote data to a machine's disk. */
  private final Map<Machine, Long> writtenAt = new HashMap<>();

  /**
   * What a service has left on a machine.
   *
   * @param replicas how many the service had when it ran there
   * @param isKnown whether Apiarist has to know the files
   * @param unusedAt when the service was removed, or got fewer replicas
   */
  private record Files(int replicas, boolean isKnown, long unusedAt) {
    Files unused(long now) {
      return new Files(replicas, isKnown, Math.min(unusedAt, now));
    }
  }

  /** When its service was removed. */
  private long removedAt = World.NEVER;

  Ties(World world, Workload workload) {
    this.world = world;
    this.workload = workload;
    this.line = workload.line;
    List<Machine> open =
        world.machines.stream()
            .filter(it -> line.has("pin") && it.is(Node.Availability.ACTIVE))
            .filter(it -> it.isInService() || !it.isOwn())
            .toList();
    pin =
        open.isEmpty()
            ? Optional.empty()
            : Optional.of(open.get(line.number("node", 0) % open.size()));
  }

  /** Returns the constraints, and sets the label that one of them needs. */
  List<String> constrain() {
    if (pin.isPresent()) {
      FakeNode node = pin.get().node.orElseThrow();
      if (line.text("pin").equals("host")) {
        // Swarm shows the name only when the node has connected.
        return List.of("node.hostname==" + pin.get());
      }
      node.nodeLabels.put("has-" + workload, "true");
      return List.of("node.labels.has-" + workload + "==true");
    }
    if (line.has("onManagers")) {
      return List.of("node.role==manager");
    }
    return line.has("group")
        ? List.of("node.labels.apiarist.group==" + line.text("group"))
        : List.of();
  }

  /** Whether no group launches a node that could run it. */
  boolean excludesGroups() {
    return pin.isPresent() || line.has("onManagers");
  }

  /** Whether it runs on every node of a role, so that its files only serve that node. */
  private boolean isAgent() {
    return line.has("global") && pin.isEmpty() && !line.has("group");
  }

  /** Whether its files on the cluster's nodes must not be lost. */
  boolean writesData() {
    return workload.keepsFiles() && !isAgent();
  }

  /** On a foreign machine, more global services may be databases. */
  private boolean keepsFilesOn(Machine machine) {
    boolean mayBeDatabase =
        workload.keepsFilesIn("local") || (workload.keepsFilesIn("bind") && excludesGroups());
    return writesData() || (!machine.isOwn() && mayBeDatabase);
  }

  void started(Machine machine) {
    if (writesData()) {
      writtenAt.putIfAbsent(machine, world.now);
    }
  }

  /** Returns the machines that it has written data to, with the first time. */
  Map<Machine, Long> writtenAt() {
    return writtenAt;
  }

  /**
   * Returns the machine to which a constraint of Apiarist ties a single replica with data there.
   */
  Optional<Machine> home() {
    if (workload.isRemoved || !writesData() || !workload.isSingle()) {
      return Optional.empty();
    }
    return DataPin.of(workload.service())
        .flatMap(DataPin::node)
        .map(world.machines::of)
        .filter(writtenAt::containsKey);
  }

  void runs(Task task, Machine machine, long seconds) {
    if (task.isRunning() && keepsFilesOn(machine)) {
      boolean isSeen =
          (seconds > NOTED_AFTER || isRunThatStaysListed())
              && world.faults.outageUntil() < world.now - seconds
              && machine.isUp(world.now);
      // Right after a scale-down, the tasks that will stop still run. A surge's end is none.
      int running = line.has("global") ? 0 : (int) world.swarm.serving(workload.id);
      int before = files.containsKey(machine) ? files.get(machine).replicas : 0;
      int replicas = Math.max(workload.wanted, Math.min(running, before));
      files.merge(
          machine,
          new Files(replicas, isSeen, World.NEVER),
          (old, now) -> new Files(now.replicas, old.isKnown || now.isKnown, World.NEVER));
    }
  }

  /** Unless its user deploys, only Apiarist deletes the task of a run. */
  private boolean isRunThatStaysListed() {
    return workload.runs.isPresent()
        && world.story.all(Kind.DEPLOY).stream()
            .noneMatch(it -> it.text("service").equals(workload.toString()));
  }

  void step() {
    if (files.values().stream().anyMatch(it -> it.unusedAt == world.now - World.DAY)) {
      world.disturb("files of " + workload + " have been unused for a day");
    }
    removedAt = workload.isRemoved ? Math.min(removedAt, world.now) : World.NEVER;
    if (workload.isRemoved) {
      // Foreign nodes get no label that could outlive the service.
      files.keySet().removeIf(it -> !it.isOwn());
      files.replaceAll((_, it) -> it.unused(world.now));
      files.keySet().stream().filter(this::mayKeep).forEach(it -> it.pinnedAt = world.now);
      return;
    }
    if (workload.runs.isPresent() && writesData()) {
      // A run may keep its node as soon as it has one.
      workload.tasks().stream()
          .flatMap(it -> it.node().stream())
          .forEach(
              it -> files.putIfAbsent(world.machines.of(it), new Files(0, false, World.NEVER)));
    }
    int wanted = workload.service().replicas().orElse(workload.wanted);
    files.replaceAll((machine, it) -> wanted < it.replicas ? scaledDown(machine, it, wanted) : it);
    if (!files.isEmpty() || line.has("bind") || excludesGroups() || wanted == 0) {
      world.machines.present.stream().filter(this::mayKeep).forEach(it -> it.pinnedAt = world.now);
    }
  }

  /** Swarm forgets where a service ran when it is scaled to 0, and foreign nodes get no label. */
  private Files scaledDown(Machine machine, Files left, int wanted) {
    if (machine.isOwn()) {
      return wanted > 0 ? left.unused(world.now) : left;
    }
    return wanted == 0 && isOnly(machine) ? left : new Files(left.replicas, false, World.NEVER);
  }

  private boolean isOnly(Machine machine) {
    return pin.equals(Optional.of(machine));
  }

  /** Whether a machine has files that Apiarist has to know, also if no task runs there now. */
  boolean keeps(Machine machine) {
    Files left = files.get(machine);
    return left != null && left.isKnown && left.unusedAt > world.now - World.DAY;
  }

  /** Whether a task ran on a machine before a change, and has no other place. */
  boolean needs(Machine machine, ServiceChecks.Before before) {
    return !workload.isRemoved
        && isOnly(machine)
        && machine.is(Node.State.READY)
        && before.running(workload).stream().anyMatch(machine::has);
  }

  /** Whether the documentation lets Apiarist keep a machine for this service. */
  boolean mayKeep(Machine machine) {
    if (workload.isRemoved) {
      return files.containsKey(machine) && removedAt > world.now - World.DAY - NOTICED_WITHIN;
    }
    boolean isStopped = workload.service().replicas().orElse(1) == 0 || workload.runs.isPresent();
    return files.containsKey(machine)
        || isOnly(machine)
        || (!machine.isOwn() && line.has("onManagers") && machine.isRaftMember())
        || (!machine.isOwn() && keepsFilesOn(machine) && (isStopped || mayHaveStarted(machine)));
  }

  /** Swarm cannot know whether a task has started on a node that has gone Down. */
  private boolean mayHaveStarted(Machine machine) {
    return machine.is(Node.State.DOWN)
        && world.swarm.tasks().stream()
            .anyMatch(
                it -> it.service().equals(workload.id) && it.holdsResources() && machine.has(it));
  }
}
