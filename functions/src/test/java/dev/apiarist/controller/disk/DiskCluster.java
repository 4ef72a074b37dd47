package dev.apiarist.controller.disk;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.group.KeptDisk;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.fake.FakeNodeDisks;
import dev.apiarist.store.Alarms;
import dev.apiarist.store.ControllerMemory;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A cluster with two workers, and the steps that tests of kept disks share. */
class DiskCluster {
  final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();
  final List<InstanceId> workers = cluster.workers(2);

  /** Creates a single replica with a local volume, without a pass of the controller. */
  ServiceId createDatabase() {
    ServiceId service =
        cluster.swarm.createService("db", 1, Map.of(), List.of("node.role==worker"));
    cluster.swarm.mountVolume(service);
    cluster.swarm.settle();
    return service;
  }

  InstanceId instanceOf(ServiceId service) {
    return cluster.swarm.tasksOf(service).stream()
        .filter(Task::isRunning)
        .flatMap(task -> cluster.swarm.node(task.node().orElseThrow()).instance().stream())
        .findFirst()
        .orElseThrow();
  }

  KeptDisk diskOf(InstanceId instance) {
    return cluster.disks.view().stream()
        .filter(it -> it.id().equals(FakeNodeDisks.idOf(instance)))
        .findFirst()
        .orElseThrow();
  }

  /** Jumps ahead, and makes a pass with the work of each minute. */
  void after(Duration time) {
    cluster.clock.advance(time);
    cluster.nextMinute();
  }

  List<String> alarms(String topic) {
    return Alarms.raised(memory()).stream()
        .filter(it -> it.topic().equals(topic))
        .map(Alarms.Alarm::cause)
        .toList();
  }

  ControllerMemory memory() {
    return new ControllerMemory(cluster.leases, cluster.clock.instant());
  }
}
