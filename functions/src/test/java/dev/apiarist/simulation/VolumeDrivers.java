package dev.apiarist.simulation;

import dev.apiarist.bootstrap.EnrollResponse;
import dev.apiarist.cluster.BlockVolumes;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Task;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Does what the volume drivers of the nodes do, and checks that no task loses its volume or its
 * files.
 */
final class VolumeDrivers {
  /** A volume, by its zone and name, on a machine. */
  private record Mount(Machine machine, String volume) {
    boolean is(BlockVolumes.Volume other) {
      return volume.endsWith("/" + other.name());
    }
  }

  /**
   * How often drivers have asked for a volume, or released it, for a task that cannot keep running.
   */
  long requestsOfFailingTasks;

  private final World world;
  private final Map<Mount, Task> mounted = new LinkedHashMap<>();
  private final Map<String, Machine> lastMachines = new LinkedHashMap<>();

  /**
   * When the files of unused volumes are written. They stay here until the enroll function knows
   * that.
   */
  private final Map<Mount, Long> released = new LinkedHashMap<>();

  /** The IDs of the volumes that have a file system. */
  private final Set<String> formatted = new HashSet<>();

  VolumeDrivers(World world) {
    this.world = world;
  }

  /** Returns whether the task has its volume now. */
  boolean mount(Task task) {
    Mount mount = mountOf(task);
    released.remove(mount);
    if (!mounted.containsKey(mount) && prepare(mount, task)) {
      mounted.put(mount, task);
      world.violations.arm(
          Invariant.VOLUME_TAKEN,
          lastMachines.getOrDefault(mount.volume, mount.machine) != mount.machine);
      lastMachines.put(mount.volume, mount.machine);
      world.log(mount.machine + " mounts " + mount.volume);
    }
    return isHeldBy(mount, task);
  }

  /** Asks for a volume, and formats it if it is blank. Returns whether a task may have it. */
  private boolean prepare(Mount mount, Task task) {
    countRequest(task);
    if (!(ask(mount, "canFormat") instanceof EnrollResponse.Text answer) || !isAttached(mount)) {
      return false;
    }
    if (!answer.headers().containsKey("apiarist-blank")) {
      return formatted.contains(answer.body());
    }
    formatted.add(answer.body());
    if (lastMachines.containsKey(mount.volume)) {
      world.violations.report(
          Invariant.UNSAFE_CALL,
          "format",
          mount.machine + " formats " + mount.volume + ", which had files");
    }
    // This request is answered when the volume is no longer blank.
    return ask(mount, "") instanceof EnrollResponse.Text;
  }

  private void countRequest(Task task) {
    Workload workload = world.workloads.of(task.service());
    requestsOfFailingTasks += workload.isFaulty() || workload.keepsEnding() ? 1 : 0;
  }

  /** Apiarist is about to detach a volume, for which EC2 does not wait. */
  void detaching(String id, Machine machine) {
    released.forEach(
        (mount, writtenAt) -> {
          if (mount.machine == machine
              && writtenAt > world.now
              && volumesOf(machine).anyMatch(it -> it.id().equals(id) && mount.is(it))) {
            world.violations.report(
                Invariant.UNSAFE_CALL,
                "detach",
                machine + " has not written all files of " + mount.volume,
                whyForced(machine));
          }
        });
  }

  /** Deletes the volumes of a service. Its tasks fail. */
  void lose(Workload workload) {
    workload.hasLostVolumes = true;
    workload.running().forEach(task -> workload.crashing.add(task.id()));
    mounted.values().removeIf(task -> task.service().equals(workload.id));
    world.volumes.volumes().stream()
        .filter(it -> it.name().startsWith(workload + "-"))
        .forEach(it -> world.volumes.delete(it.id()));
  }

  void unmount(Task task) {
    if (!task.revision().template().blockMounts().isEmpty()) {
      Mount mount = mountOf(task);
      if (isHeldBy(mount, task) || !mounted.containsKey(mount)) {
        int flush =
            mounted.remove(mount) == null
                ? 0
                : world.workloads.of(task.service()).line.number("flush", 0);
        released.merge(mount, world.now + flush, Math::max);
        countRequest(task);
      }
    }
  }

  /** EC2 detaches the volumes of an instance that has ended. */
  void powerOff(Machine machine) {
    mounted.keySet().removeIf(mount -> mount.machine == machine);
    released.keySet().removeIf(mount -> mount.machine == machine);
    volumesOf(machine).forEach(volume -> world.volumes.detach(volume.id(), machine.id(), true));
  }

  void step() {
    released
        .entrySet()
        .removeIf(
            it ->
                it.getValue() <= world.now
                    && it.getKey().machine.isUp(world.now)
                    && ask(it.getKey(), "released") instanceof EnrollResponse.Accepted);
    mounted.keySet().removeIf(this::isLost);
  }

  private boolean isLost(Mount mount) {
    if (isAttached(mount)) {
      return false;
    }
    Machine machine = mount.machine;
    world.violations.report(
        Invariant.VOLUME_TAKEN,
        "",
        "a task on " + machine + " loses " + mount.volume,
        whyForced(machine));
    return true;
  }

  private Excuse.Claim[] whyForced(Machine machine) {
    return new Excuse.Claim[] {
      Excuse.CUT_OFF.when(
          !machine.isUp(world.now) || machine.is(Node.State.DOWN) || machine.node.isEmpty()),
      Excuse.JUST_CHANGED.when(world.isUnseen(machine.revivedAt))
    };
  }

  private Mount mountOf(Task task) {
    String volume = Machines.VOLUME_ZONE + "/" + task.service().value() + "-" + task.slot();
    return new Mount(world.machines.of(task.node().orElseThrow()), volume);
  }

  private boolean isHeldBy(Mount mount, Task task) {
    Task holder = mounted.get(mount);
    return holder != null && holder.id().equals(task.id());
  }

  private boolean isAttached(Mount mount) {
    return volumesOf(mount.machine)
        .anyMatch(it -> it.state() == BlockVolumes.State.ATTACHED && mount.is(it));
  }

  private Stream<BlockVolumes.Volume> volumesOf(Machine machine) {
    return world.volumes.volumes().stream()
        .filter(it -> it.instance().equals(Optional.of(machine.id())));
  }

  /** Sends a request in which one switch is on, or none. */
  private EnrollResponse ask(Mount mount, String on) {
    return world.functions.enroll(
        mount.machine,
        Map.of(
            "phase",
            "volume",
            "name",
            mount.volume,
            "released",
            on.equals("released"),
            "canFormat",
            on.equals("canFormat")));
  }
}
