package dev.apiarist.cluster;

import static dev.apiarist.settings.Quantities.BYTES;
import static dev.apiarist.settings.Quantities.INTEGER;

import dev.apiarist.cluster.port.AutoScalingGroups;
import dev.apiarist.settings.Section;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The cluster's block volumes in EC2, which follow their tasks. Calls fail with {@link
 * DependencyException} as {@link AutoScalingGroups} do.
 */
public interface BlockVolumes {
  /** The beginning of the driver's name in a stack file. An Availability Zone follows. */
  String DRIVER = "ebs-";

  /** The tag of all volumes, whose value is the cluster's name. */
  String CLUSTER_TAG = "apiarist:volumes";

  /**
   * The tag of a volume that was created empty, and that no task has had yet. Only such a volume is
   * formatted. Its value is {@code true}.
   */
  String BLANK_TAG = "apiarist:blank";

  List<Volume> volumes();

  /** Returns the snapshots with the cluster's tag that are complete or in progress. */
  List<Snapshot> snapshots();

  /**
   * Creates a volume. Without a snapshot it is blank.
   *
   * @param options without a size it gets 20 GiB, or the size of its snapshot
   * @param token calls with the same token create one volume
   * @return its ID. {@link #volumes()} may not contain it yet
   */
  String create(String zone, String name, Options options, String token);

  /** Records that a volume is no longer blank. {@link #volumes()} may not show this yet. */
  void markUsed(String volume);

  /** Starts to attach a volume. EC2 refuses it while another instance has the volume. */
  void attach(String volume, InstanceId instance, String device);

  /**
   * Starts to detach a volume. EC2 refuses it when the volume has moved to another instance.
   *
   * @param force whether the instance loses it at once, with all that it has not written yet
   */
  void detach(String volume, InstanceId instance, boolean force);

  /** Changes size, type and speed of a volume, which can be in use. It never shrinks. */
  void modify(String volume, Options options);

  /**
   * A volume with the cluster's tag.
   *
   * @param name the volume's name in Docker
   * @param instance the instance that has it, gets it or gives it back
   * @param device the name of the instance's device; may be empty
   * @param isBlank see {@link #BLANK_TAG}
   */
  record Volume(
      String id,
      String zone,
      String name,
      Options options,
      State state,
      Optional<InstanceId> instance,
      String device,
      boolean isBlank,
      Instant createdAt) {
    public Volume with(State other) {
      return new Volume(id, zone, name, options, other, instance, device, isBlank, createdAt);
    }

    /** Returns its newest complete snapshot. */
    public Optional<Snapshot> newestOf(List<Snapshot> snapshots) {
      return snapshots.stream()
          .filter(it -> it.volume().equals(id) && it.isComplete())
          .max(Comparator.comparing(Snapshot::startedAt));
    }
  }

  /** A snapshot has the data that its volume had when it started. */
  record Snapshot(String id, String volume, Instant startedAt, boolean isComplete) {
    public String describe() {
      return id + " of " + startedAt.truncatedTo(ChronoUnit.SECONDS);
    }
  }

  enum State {
    CREATING,
    AVAILABLE,
    ATTACHING,
    ATTACHED,
    DETACHING,
    /** Its hardware has failed, and its data are lost. */
    FAILED
  }

  /**
   * A mount of such a volume in a service.
   *
   * @param name the volume's name; may have placeholders such as {@code {{.Task.Slot}}}
   * @param options the options of its driver, as the user wrote them
   */
  record Mount(String zone, String name, Map<String, String> options) {
    private static final Pattern SLOT = Pattern.compile("\\{\\{\\s*\\.Task\\.Slot\\s*}}");
    private static final Pattern SERVICE = Pattern.compile("\\{\\{\\s*\\.Service\\.Name\\s*}}");
    private static final String SLOT_OR_NODE_ID = "(\\d+|[a-z0-9]{25})";

    public Mount {
      options = Map.copyOf(options);
    }

    /**
     * Returns the name for a task. Tasks of global services have no slot, but the ID of their node
     * (moby/swarmkit {@code template/context.go}).
     */
    public String nameFor(Task task, String service) {
      String slot =
          task.slot() == 0 ? task.node().map(NodeId::value).orElse("") : Long.toString(task.slot());
      return SERVICE.matcher(SLOT.matcher(name).replaceAll(slot)).replaceAll(service);
    }

    /** Whether each replica has a volume of its own. */
    public boolean isPerSlot() {
      return SLOT.matcher(name).find();
    }

    /**
     * Returns the folder of its snapshot that has the files; empty if they are at the top. {@link
     * Options#of} checks it.
     */
    public String folder() {
      return options.getOrDefault("folder", "");
    }

    /**
     * Whether {@link #nameFor} gives this volume to some task of a service. Unlike {@link
     * #canMean}, it does not take {@code shop-staging-1} for a slot of {@code shop}.
     */
    public boolean means(String service, String volumeZone, String volume) {
      String[] parts = SLOT.split(SERVICE.matcher(name).replaceAll(service), -1);
      return zone.equals(volumeZone) && matches(parts, SLOT_OR_NODE_ID, volume);
    }

    /** Whether a task can mean this volume, whatever its service is called. */
    public boolean canMean(String volumeZone, String volume) {
      return zone.equals(volumeZone) && matches(name.split("\\{\\{.*?}}", -1), ".*", volume);
    }

    private static boolean matches(String[] parts, String placeholder, String volume) {
      return volume.matches(
          Stream.of(parts).map(Pattern::quote).collect(Collectors.joining(placeholder)));
    }
  }

  /**
   * The properties of a volume, or those that a stack file asks for.
   *
   * @param gibibytes its size; 0 if none is asked for
   * @param type such as {@code gp3}; empty if none is asked for
   * @param iops its operations a second; empty for those that the type includes
   * @param snapshot the snapshot that it is made from; may be empty
   */
  record Options(int gibibytes, String type, Optional<Integer> iops, String snapshot) {
    /**
     * Reads the options of the driver in a stack file.
     *
     * @throws IllegalArgumentException naming the option
     */
    public static Options of(Map<String, String> written) {
      return Section.of("driver_opts", new TreeMap<>(written))
          .read(
              options ->
                  new Options(
                      (int)
                          Math.ceilDiv(
                              options.optional(BYTES, "size", 1L << 30, 64L << 40).orElse(0L),
                              1L << 30),
                      options.text("type").orElse(""),
                      options.optional(INTEGER, "iops", 100, 256_000),
                      readSnapshot(options)));
    }

    private static String readSnapshot(Section options) {
      String snapshot = options.text("snapshot").orElse("");
      Optional<String> folder = options.text("folder");
      if (folder.isPresent() && (snapshot.isEmpty() || !folder.get().matches("\\w[\\w.-]*"))) {
        throw new IllegalArgumentException("folder must name a folder at the top of the snapshot");
      }
      return snapshot;
    }

    /** Returns how a volume must change for these options; empty if it need not. */
    public Optional<Options> change(Options present) {
      boolean isLarger = gibibytes > present.gibibytes;
      boolean isOther = !type.isEmpty() && !type.equals(present.type);
      boolean isFaster = iops.isPresent() && !iops.equals(present.iops);
      return isLarger || isOther || isFaster
          ? Optional.of(
              new Options(Math.max(gibibytes, present.gibibytes), type, iops, present.snapshot))
          : Optional.empty();
    }
  }
}
