package dev.apiarist.routing;

import java.util.List;

/** Limits the backends of one configuration, and the memory that HAProxy's processes take. */
final class ProcessSize {
  static final int USUAL_SLOTS = 20;

  // The routers' reports about so many backends still fit a request and an item of the table.
  private static final int MAX_BACKENDS = 2000;
  private static final int MAX_SLEEPERS = 500;

  /** Above this, backends begin with few slots. Each takes memory and a file descriptor. */
  private static final int MANY_BACKENDS = 250;

  private static final int FEW_SLOTS = 5;

  /** An answer of DNS has room for fewer addresses. */
  private static final int MAX_SLOTS = 640;

  // Measured with HAProxy 3.2 on two cores, and rounded up.
  private static final long PROCESS_BYTES = 25_000_000;
  private static final long BACKEND_BYTES = 20_000;
  private static final long SLOT_BYTES = 6_500;

  private static final long OLD_PROCESSES_BYTES = 1L << 30;
  private static final int MAX_OLD_PROCESSES = 20;

  private int backends;
  private int sleepers;
  private long slots;

  static int leastSlots(int backends) {
    return backends > MANY_BACKENDS ? FEW_SLOTS : USUAL_SLOTS;
  }

  /**
   * Returns for how many tasks a backend keeps room. The number doubles, because each change
   * reloads the routers, and connections outlast only some reloads.
   */
  static int slots(int tasks, int least) {
    int slots = least;
    while (slots < Math.min(tasks, MAX_SLOTS)) {
      slots *= 2;
    }
    return slots;
  }

  /**
   * Counts the backends of a service.
   *
   * @throws IllegalArgumentException with the reason if there is no room for them
   */
  void add(List<HaproxyBackend> ofService) {
    int holding = (int) ofService.stream().filter(HaproxyBackend::holdsRequests).count();
    if (backends + ofService.size() > MAX_BACKENDS) {
      throw new IllegalArgumentException(
          "the router has room for %d ports of services, and older services take it: remove some routes"
              .formatted(MAX_BACKENDS));
    }
    if (sleepers + holding > MAX_SLEEPERS) {
      throw new IllegalArgumentException(
          "the router has room for %d ports of services that may sleep, and older services take it: remove the label apiarist.sleepAfter"
              .formatted(MAX_SLEEPERS));
    }
    backends += ofService.size();
    sleepers += holding;
    slots += ofService.stream().mapToInt(HaproxyBackend::slots).sum();
  }

  /** Returns how many processes may keep their connections after reloads. */
  int oldProcesses() {
    long bytes = PROCESS_BYTES + (backends + sleepers) * BACKEND_BYTES + slots * SLOT_BYTES;
    return Math.clamp(OLD_PROCESSES_BYTES / bytes, 1, MAX_OLD_PROCESSES);
  }
}
