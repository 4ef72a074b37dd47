package dev.apiarist.status.checklist;

import dev.apiarist.cluster.Service;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A use of local data that a deployment refuses, unless the label {@code apiarist.accept} names it.
 * Users write the IDs into labels, so a constant must keep its name.
 */
public enum DataTrap {
  /** Services on different nodes mount one local volume, so each has its own files. */
  SHARED_VOLUME,
  /** With {@code start-first}, the old and the new task write to the same files. */
  TWO_WRITERS,
  /** Scaling adds replicas without the files, and removes replicas that have some. */
  SCALED_DATA,
  /** Replicas on different nodes mount one local volume, so each has its own files. */
  SEPARATE_COPIES;

  static boolean exists(String id) {
    return Stream.of(values()).anyMatch(it -> it.id().equalsIgnoreCase(id));
  }

  public String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public boolean isAcceptedBy(Service service) {
    return Checklist.acceptedWords(service).anyMatch(id()::equalsIgnoreCase);
  }
}
