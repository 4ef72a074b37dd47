package dev.apiarist.simulation;

import dev.apiarist.bootstrap.EnrollResponse;
import dev.apiarist.cluster.BlockVolumes;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Task;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Does what the volume drivers of the nodes do, and checks that no task loses its volume. */
final class VolumeDrivers {
  /** A volume, by its zone and name, on a machine. */
  private record Mount(Machine machine, String volume) {}

  /** When a volume last followed a task that cannot keep running to another machine. */
  long followedBrokenTaskAt = -1;

  private final World world;
  private final Map<Mount, Task> mounted = new LinkedHashMap<>();
  private final Map<String, Machine> lastMachines = new LinkedHashMap<>();

  /** The volumes that no task uses any more, until the enroll function knows that. */
  private final Set<Mount> released = new LinkedHashSet<>();

  VolumeDrivers(World world) {
    this.world = world;
  }

  /** Returns whether the task has its volume now. */
  boolean mount(Task task) {
    Mount mount = mountOf(task);
    released.remove(mount);
    if (!mounted.containsKey(mount)
        && ask(mount, false) instanceof EnrollResponse.Text
        && isAttached(mount)) {
      mounted.put(mount, task);
      Workload workload = world.workloads.of(task.service());
      world.violations.arm(
          Invariant.VOLUME_TAKEN,
          lastMachines.getOrDefault(mount.volume, mount.machine) != mount.machine);
      boolean hasMoved = lastMachines.put(mount.volume, mount.machine) != mount.machine;
      if (hasMoved && (workload.startsNowhere() || workload.keepsEnding())) {
        followedBrokenTaskAt = world.now;
      }
      world.log(mount.machine + " mounts " + mount.volume);
    }
    return isHeldBy(mount, task);
  }

  void unmount(Task task) {
    if (!task.revision().template().blockMounts().isEmpty()) {
      Mount mount = mountOf(task);
      if (isHeldBy(mount, task) || !mounted.containsKey(mount)) {
        mounted.remove(mount);
        released.add(mount);
      }
    }
  }

  /** EC2 detaches the volumes of an instance that has ended. */
  void powerOff(Machine machine) {
    mounted.keySet().removeIf(mount -> mount.machine == machine);
    released.removeIf(mount -> mount.machine == machine);
    volumesOf(machine).forEach(volume -> world.volumes.detach(volume.id(), machine.id(), true));
  }

  void step() {
    released.removeIf(
        it -> it.machine.isUp(world.now) && ask(it, true) instanceof EnrollResponse.Accepted);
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
        Excuse.CUT_OFF.when(
            !machine.isUp(world.now) || machine.is(Node.State.DOWN) || machine.node.isEmpty()),
        Excuse.JUST_CHANGED.when(world.isUnseen(machine.revivedAt)));
    return true;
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
        .anyMatch(
            it ->
                it.state() == BlockVolumes.State.ATTACHED
                    && mount.volume.endsWith("/" + it.name()));
  }

  private Stream<BlockVolumes.Volume> volumesOf(Machine machine) {
    return world.volumes.volumes().stream()
        .filter(it -> it.instance().equals(Optional.of(machine.id())));
  }

  private EnrollResponse ask(Mount mount, boolean isReleased) {
    return world.functions.enroll(
        mount.machine, Map.of("phase", "volume", "name", mount.volume, "released", isReleased));
  }
}
