package dev.apiarist.fake;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Platform;
import dev.apiarist.cluster.Resources;
import dev.apiarist.scheduler.Constraint;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The mutable state of a fake node. By default it is ready, with 2 CPUs and 4 GiB. */
public final class FakeNode {
  public static final Platform LINUX = new Platform("linux", "x86_64");
  public static final Set<Node.Plugin> PLUGINS =
      Set.of(
          new Node.Plugin("Volume", "local"),
          new Node.Plugin("Network", "overlay"),
          new Node.Plugin("Log", "json-file"));

  static final Resources MACHINE = new Resources(2_000_000_000L, 4L << 30);
  static final Instant LONG_AGO = Instant.parse("2026-01-01T00:00:00Z");

  public final NodeId id;
  public String hostname;
  String address;
  public Map<String, String> engineLabels;
  public final Map<String, String> nodeLabels = new LinkedHashMap<>();
  long version = 10;
  public Node.Role role;
  public Node.Availability availability;
  public Node.State state = Node.State.READY;
  public Resources resources = MACHINE;
  public Optional<Platform> platform = Optional.of(LINUX);
  public Optional<Set<Node.Plugin>> plugins = Optional.of(PLUGINS);

  /** The topology segments by CSI plugin. */
  public Map<String, Map<String, String>> topologies = Map.of();

  public Instant joinedAt = LONG_AGO;

  /** Whether it is a member of Raft. */
  public boolean member;

  public boolean leader;

  /** Whether its engine runs and has a network. The managers may believe otherwise. */
  public boolean connected = true;

  /** Whether the leader believes that it can reach this manager. */
  public boolean reachable = true;

  /** Whether its engine has reported its host name, labels and resources yet. */
  public boolean described = true;

  /** The tasks that have failed on it lately. */
  final List<FakeTask> failures = new ArrayList<>();

  boolean stuck;
  public String engineVersion = "";
  Instant updatedAt = LONG_AGO;

  /** Views share this copy of the labels while they do not change. */
  private Map<String, String> labelsShown = Map.of();

  public FakeNode(
      NodeId id,
      String hostname,
      String address,
      Node.Role role,
      Node.Availability availability,
      Map<String, String> engineLabels) {
    this.id = id;
    this.hostname = hostname;
    this.address = address;
    this.role = role;
    this.availability = availability;
    this.engineLabels = Map.copyOf(engineLabels);
  }

  public boolean schedulable() {
    return state == Node.State.READY && availability == Node.Availability.ACTIVE;
  }

  boolean meets(List<String> constraints) {
    return constraints.isEmpty() || Constraint.areMet(view(), constraints);
  }

  boolean holds(Resources reserved) {
    return reserved.nanoCpus() <= resources.nanoCpus()
        && reserved.memoryBytes() <= resources.memoryBytes();
  }

  boolean supports(List<Platform> images) {
    return images.isEmpty()
        || platform.filter(own -> images.stream().anyMatch(it -> it.runsOn(own))).isPresent();
  }

  boolean hasVolumeDriver(String name) {
    return plugins.map(it -> Node.Plugin.has(it, Node.Plugin.VOLUME, name)).orElse(true);
  }

  Node view() {
    if (!labelsShown.equals(nodeLabels)) {
      labelsShown = Map.copyOf(nodeLabels);
    }
    return new Node(
        id,
        version,
        role,
        availability,
        state,
        described ? hostname : "",
        described ? engineVersion : "",
        address,
        described ? resources : Resources.NONE,
        labelsShown,
        described ? engineLabels : Map.of(),
        member
            ? Optional.of(new Node.ManagerStatus(leader, reachable, address + ":2377"))
            : Optional.empty(),
        platform.filter(_ -> described),
        plugins.filter(_ -> described),
        topologies,
        Optional.of(joinedAt),
        Optional.of(updatedAt));
  }
}
