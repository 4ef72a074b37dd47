package dev.apiarist.local.ec2;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Fake machines that only record their start. */
public final class FakeMachines implements Machines {
  private final Map<String, MachineSpec> running = new ConcurrentHashMap<>();

  private final Set<String> off = ConcurrentHashMap.newKeySet();

  /** The last number of the newest machine's loopback address. */
  private final AtomicInteger lastAddress = new AtomicInteger(1);

  private final FakeDisks disks = new FakeDisks();

  private volatile boolean failing;

  @Override
  public String start(MachineSpec spec) {
    if (failing) {
      throw new IllegalStateException("machines do not start in this test");
    }
    running.put(spec.instanceId(), spec);
    return "127.9.0." + lastAddress.incrementAndGet();
  }

  @Override
  public void stop(String instanceId) {
    running.remove(instanceId);
  }

  @Override
  public void stopAndKeepDisk(String instanceId, String volumeId) {
    if (running.remove(instanceId) != null) {
      disks.copy(instanceId, volumeId);
    }
  }

  @Override
  public void powerOff(String instanceId) {
    off.add(instanceId);
  }

  @Override
  public void powerOn(String instanceId) {
    off.remove(instanceId);
  }

  @Override
  public boolean isRunning(String instanceId) {
    return running.containsKey(instanceId) && !off.contains(instanceId);
  }

  @Override
  public String imageRegistry() {
    return "127.0.0.1:5000";
  }

  @Override
  public String console(String instanceId) {
    return "the console of " + instanceId;
  }

  @Override
  public FakeDisks disks() {
    return disks;
  }

  @Override
  public Size size() {
    return new Size(8, 16L << 30, "aarch64");
  }

  /** Makes every further start fail. */
  public void failStarts() {
    failing = true;
  }

  /** The specification of a running machine. */
  public MachineSpec get(String instanceId) {
    MachineSpec machine = running.get(instanceId);
    if (machine == null) {
      throw new IllegalArgumentException("no machine runs for " + instanceId);
    }
    return machine;
  }

  /** The specifications of all running machines by instance ID. */
  public Map<String, MachineSpec> all() {
    return Map.copyOf(running);
  }
}
