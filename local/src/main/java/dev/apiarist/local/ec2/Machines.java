package dev.apiarist.local.ec2;

/** Runs machines for EC2 instances. A machine gets its user data from its metadata service. */
public interface Machines {

  /**
   * Creates and starts a machine.
   *
   * @return its private IPv4 address. The machine may still be booting
   */
  String start(MachineSpec spec);

  /** Kills a machine and removes it with its disks. Idempotent. */
  void stop(String instanceId);

  /**
   * Kills a machine and removes it, but keeps its root disk. The disk becomes one of {@link
   * #disks}. Does nothing if the machine is gone.
   */
  void stopAndKeepDisk(String instanceId, String volumeId);

  /** Shuts a machine down. It keeps its disks and its address. */
  void powerOff(String instanceId);

  /** Boots a machine that was shut down. */
  void powerOn(String instanceId);

  /** Whether a machine is running. */
  boolean isRunning(String instanceId);

  /** {@code host:port} of the registry from which machines pull without a login. */
  String imageRegistry();

  /** The console output of a machine, including its user data's. */
  String console(String instanceId);

  /** The disks that machines can get. */
  Disks disks();

  /** The size of the host of all machines. */
  Size size();

  /**
   * A machine's processors and memory.
   *
   * @param architecture Docker's name of the architecture, such as {@code x86_64} or {@code
   *     aarch64}
   */
  record Size(int cpus, long memoryBytes, String architecture) {}
}
