package dev.apiarist.local.ec2;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Fake disks that only record their machines. */
public final class FakeDisks implements Disks {
  /** The machine of each attached disk. */
  public final Map<String, String> attached = new ConcurrentHashMap<>();

  /** The disks that their machine has mounted. */
  public final Set<String> mounted = ConcurrentHashMap.newKeySet();

  /** The source of each copy. */
  public final Map<String, String> copies = new ConcurrentHashMap<>();

  @Override
  public void create(String volumeId, int gibibytes) {}

  @Override
  public void attach(String volumeId, String instanceId) {
    attached.put(volumeId, instanceId);
  }

  @Override
  public boolean detach(String volumeId, String instanceId, boolean force) {
    if (mounted.contains(volumeId) && !force) {
      return false;
    }
    mounted.remove(volumeId);
    attached.remove(volumeId);
    return true;
  }

  @Override
  public void enlarge(String volumeId, int gibibytes) {}

  @Override
  public void copy(String sourceId, String targetId) {
    copies.put(targetId, sourceId);
  }

  @Override
  public void delete(String id) {
    copies.remove(id);
  }

  @Override
  public void close() {
    attached.clear();
  }
}
