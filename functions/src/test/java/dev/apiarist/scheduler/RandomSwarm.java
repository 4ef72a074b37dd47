package dev.apiarist.scheduler;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Platform;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.fake.FakeNode;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/**
 * Creates small random swarms that use every feature of the scheduler. The same seed creates the
 * same swarm.
 */
final class RandomSwarm {
  private static final long CPU = 1_000_000_000L;
  private static final long GIB = 1L << 30;
  private static final List<String> ZONES = List.of("a", "b", "c");

  private final Random random;
  private final List<TaskTemplate.SpreadPreference> usualPreferences;
  private final SchedulerTestCluster cluster = new SchedulerTestCluster();

  RandomSwarm(long seed) {
    this(seed, List.of());
  }

  /** Gives these preferences to the services that would have none. */
  RandomSwarm(long seed, List<TaskTemplate.SpreadPreference> usualPreferences) {
    this.random = new Random(seed);
    this.usualPreferences = usualPreferences;
  }

  SchedulerTestCluster make() {
    int nodes = 1 + random.nextInt(9);
    for (int i = 0; i < nodes; i++) {
      cluster.node("n" + i, this::change);
    }
    int services = 1 + random.nextInt(6);
    for (int i = 0; i < services; i++) {
      String name = "s" + i;
      if (random.nextInt(5) == 0) {
        cluster.global(name, template());
        populate(name, nodes, Task.State.PENDING);
      } else {
        cluster.replicated(name, template()).pending(name, random.nextInt(8));
        populate(name, nodes, Task.State.ASSIGNED);
      }
    }
    return cluster;
  }

  private void populate(String service, int nodes, Task.State from) {
    List<Task.State> states = EnumSet.range(from, Task.State.REJECTED).stream().toList();
    int tasks = random.nextInt(6);
    for (int i = 0; i < tasks; i++) {
      Task.State state = states.get(random.nextInt(states.size()));
      Task.State desired = random.nextInt(4) == 0 ? Task.State.SHUTDOWN : Task.State.RUNNING;
      cluster.task(service, "n" + random.nextInt(nodes), state, desired);
    }
  }

  private void change(FakeNode node) {
    if (random.nextInt(4) != 0) {
      node.nodeLabels.put("zone", ZONES.get(random.nextInt(3)));
    }
    String architecture = random.nextInt(4) == 0 ? "aarch64" : "x86_64";
    List<Resources.Generic> generic =
        random.nextInt(3) == 0
            ? List.of(new Resources.Generic("gpu", 1 + random.nextInt(4), random.nextBoolean()))
            : List.of();
    node.state = random.nextInt(9) == 0 ? Node.State.DOWN : Node.State.READY;
    node.availability = random.nextInt(7) == 0 ? Node.Availability.DRAIN : Node.Availability.ACTIVE;
    node.resources =
        new Resources((1 + random.nextInt(4)) * CPU, (1 + random.nextInt(8)) * GIB, generic);
    node.platform = Optional.of(new Platform("linux", architecture));
  }

  private TaskTemplate template() {
    return new TaskTemplate(
        reservation(),
        new TaskTemplate.NodeRequirements(
            constraints(), platforms(), Set.of(), Set.of(), Optional.empty()),
        ports(),
        random.nextInt(4) == 0 ? 1 + random.nextInt(3) : 0,
        random.nextInt(3) == 0
            ? List.of(new TaskTemplate.SpreadPreference(false, "zone"))
            : usualPreferences,
        List.of(),
        List.of(),
        Resources.NONE);
  }

  private Resources reservation() {
    List<Resources.Generic> generic =
        random.nextInt(6) == 0
            ? List.of(new Resources.Generic("gpu", 1 + random.nextInt(2), false))
            : List.of();
    return random.nextInt(4) == 0
        ? Resources.NONE
        : new Resources(random.nextInt(4) * CPU / 2, random.nextInt(5) * GIB / 2, generic);
  }

  private List<String> constraints() {
    List<String> constraints = new ArrayList<>();
    if (random.nextInt(4) == 0) {
      String operator = random.nextBoolean() ? "==" : "!=";
      constraints.add("node.labels.zone" + operator + ZONES.get(random.nextInt(3)));
    }
    return constraints;
  }

  private List<Platform> platforms() {
    return random.nextInt(5) == 0 ? List.of(new Platform("linux", "amd64")) : List.of();
  }

  private Set<TaskTemplate.HostPort> ports() {
    Set<TaskTemplate.HostPort> ports = new HashSet<>();
    if (random.nextInt(4) == 0) {
      ports.add(new TaskTemplate.HostPort("tcp", 80 + random.nextInt(3)));
    }
    return ports;
  }
}
