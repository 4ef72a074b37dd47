package dev.apiarist.simulation;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Task;
import dev.apiarist.fake.FakeNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What really ties a service to machines: its constraint, and the files that it has left. */
final class Ties {
  /** After this time, a pass has seen a task and has noted where it runs. */
  private static final int NOTED_AFTER = 120;

  private final World world;
  private final Workload workload;
  private final Line line;

  /** The only machine that meets its constraint. */
  private final Optional<Machine> pin;

  /** The machines on which it has left files. */
  private final Map<Machine, Files> files = new HashMap<>();

  /** The replicas that a service had there, and whether Apiarist has to know the files. */
  private record Files(int replicas, boolean isKnown) {}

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

  /** Whether it runs on every node, so that its files only serve that node. */
  boolean isAgent() {
    return line.has("global") && !excludesGroups();
  }

  private boolean keepsFilesOn(Machine machine) {
    return machine.isOwn()
        ? line.has("local") && !isAgent()
        : line.has("local") || (line.has("bind") && !isAgent());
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
          new Files(replicas, isSeen),
          (old, now) -> new Files(now.replicas, old.isKnown || now.isKnown));
    }
  }

  /** Unless its user deploys, only Apiarist deletes the task of a run. */
  private boolean isRunThatStaysListed() {
    return workload.runs.isPresent()
        && world.story.all(Kind.DEPLOY).stream()
            .noneMatch(it -> it.text("service").equals(workload.toString()));
  }

  void step() {
    if (workload.runs.isPresent() && line.has("local")) {
      // A run may keep its node as soon as it has one.
      workload.tasks().stream()
          .flatMap(it -> it.node().stream())
          .forEach(it -> files.putIfAbsent(world.machines.of(it), new Files(0, false)));
    }
    int wanted = workload.service().replicas().orElse(workload.wanted);
    // Swarm forgets where a service ran when it is scaled to 0, and foreign nodes get no label.
    files.replaceAll(
        (machine, it) ->
            (wanted > 0 && wanted < it.replicas)
                    || (!machine.isOwn() && wanted < it.replicas && !isOnly(machine))
                ? new Files(it.replicas, false)
                : it);
    if (!files.isEmpty() || line.has("bind") || excludesGroups() || wanted == 0) {
      world.machines.present.stream().filter(this::mayKeep).forEach(it -> it.pinnedAt = world.now);
    }
  }

  private boolean isOnly(Machine machine) {
    return pin.equals(Optional.of(machine));
  }

  /** Whether a machine has files that Apiarist has to know, also if no task runs there now. */
  boolean keeps(Machine machine) {
    return files.containsKey(machine) && files.get(machine).isKnown;
  }

  /** Whether a task ran on a machine before a change, and has no other place. */
  boolean needs(Machine machine, ServiceChecks.Before before) {
    return isOnly(machine)
        && machine.is(Node.State.READY)
        && before.running(workload).stream().anyMatch(machine::has);
  }

  /** Whether the documentation lets Apiarist keep a machine for this service. */
  boolean mayKeep(Machine machine) {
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
