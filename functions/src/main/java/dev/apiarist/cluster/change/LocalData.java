package dev.apiarist.cluster.change;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A note that a service with a local volume has run on a node. Swarm forgets this when the service
 * is scaled to 0, so the node's label {@link LabelKeys#DATA} keeps it, as {@code ID:replicas}.
 *
 * @param replicas how many replicas the service had when it last ran there
 */
public record LocalData(ServiceId service, int replicas) {
  private static final Pattern ENTRY = Pattern.compile("(\\S+):(\\d{1,9})");

  public static List<LocalData> of(Node node) {
    String value = node.nodeLabels().get(LabelKeys.DATA);
    return value == null ? List.of() : parse(value);
  }

  /** Whether a run may be writing to a local volume, or has just done so. */
  public static boolean isWrittenByRun(Service service) {
    return service.hasLocalVolumes() && service.hasScheduledRun();
  }

  /**
   * Whether a task is a run that may leave data on its node. It counts before it has started,
   * because it can end, and a deployment can delete it, between two passes.
   */
  public static boolean mayBeLeftBy(Task run, Service service) {
    return isWrittenByRun(service)
        && run.node().isPresent()
        && (run.state() != Task.State.REJECTED || run.container().isPresent());
  }

  /** Reads the value of the label. */
  public static List<LocalData> parse(String value) {
    return Stream.of(value.split(",", -1))
        .map(ENTRY::matcher)
        .filter(Matcher::matches)
        .map(it -> new LocalData(new ServiceId(it.group(1)), Integer.parseInt(it.group(2))))
        .toList();
  }

  /** Empty if the node needs no label. */
  public static Optional<String> labelValue(List<LocalData> notes) {
    return Optional.of(
            notes.stream()
                .map(it -> it.service.value() + ":" + it.replicas)
                .sorted()
                .collect(Collectors.joining(",")))
        .filter(value -> !value.isEmpty());
  }

  /**
   * Whether the service may still need the data. A service that goes on with fewer replicas has
   * given up the data of the others.
   */
  public boolean isNeededBy(Service present) {
    int wanted = present.replicas().orElse(0);
    return present.id().equals(service)
        && present.hasLocalVolumes()
        && (wanted == 0 || wanted >= replicas);
  }

  /** A service that has been stopped gives up no data when it starts again step by step. */
  public LocalData after(Service present) {
    return present.replicas().orElse(0) == 0 ? new LocalData(service, 1) : this;
  }
}
