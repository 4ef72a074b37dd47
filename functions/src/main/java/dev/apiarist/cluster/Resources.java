package dev.apiarist.cluster;

import java.util.List;

/**
 * The resources of a node, or the reservation of a task. The scheduler ignores limits.
 *
 * @param nanoCpus billionths of a CPU
 * @param generic generic resources; a task can only reserve an amount, never a named item
 */
public record Resources(long nanoCpus, long memoryBytes, List<Generic> generic) {
  public static final Resources NONE = new Resources(0, 0);

  public Resources {
    generic = List.copyOf(generic);
  }

  public Resources(long nanoCpus, long memoryBytes) {
    this(nanoCpus, memoryBytes, List.of());
  }

  public static Resources ofMilliAndMib(long milliCpus, long memoryMib) {
    return new Resources(milliCpus * 1_000_000, memoryMib << 20);
  }

  public long milliCpus() {
    return nanoCpus / 1_000_000;
  }

  public long memoryMib() {
    return memoryBytes >> 20;
  }

  public Resources min(Resources other) {
    return new Resources(
        Math.min(nanoCpus, other.nanoCpus), Math.min(memoryBytes, other.memoryBytes));
  }

  public Resources max(Resources other) {
    return new Resources(
        Math.max(nanoCpus, other.nanoCpus), Math.max(memoryBytes, other.memoryBytes));
  }

  /** Returns how much of a node this takes, in CPU or memory, whichever is more. */
  public double shareOf(Resources node) {
    return Math.max(
        (double) nanoCpus / (double) Math.max(1, node.nanoCpus),
        (double) memoryBytes / (double) Math.max(1, node.memoryBytes));
  }

  /** Whether a node of this size has all that a task reserves, when nothing else runs on it. */
  public boolean isEnoughFor(Resources task) {
    return task.nanoCpus <= nanoCpus
        && task.memoryBytes <= memoryBytes
        && task.generic.stream().allMatch(this::has);
  }

  private boolean has(Generic wanted) {
    return generic.stream()
        .anyMatch(it -> it.kind().equals(wanted.kind()) && it.amount() >= wanted.amount());
  }

  /** The scheduler skips the resource filter for a task with an empty reservation. */
  public boolean isEmpty() {
    return nanoCpus == 0 && memoryBytes == 0 && generic.isEmpty();
  }

  public Resources plus(Resources other) {
    return new Resources(nanoCpus + other.nanoCpus, memoryBytes + other.memoryBytes);
  }

  /**
   * A generic resource: an amount or a set of named items. Only the number of items matters for
   * placement.
   *
   * @param named whether these are named items; a node declares each kind either way, not both
   */
  public record Generic(String kind, long amount, boolean named) {}
}
