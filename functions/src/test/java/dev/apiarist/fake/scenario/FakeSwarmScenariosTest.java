package dev.apiarist.fake.scenario;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.fake.Agent;
import dev.apiarist.fake.FakeNode;
import dev.apiarist.fake.FakeServiceApi;
import dev.apiarist.fake.FakeSwarm;
import dev.apiarist.fake.MutableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Plays the scenarios on the fake swarm. Each gets its own, in which a tick is a second. */
class FakeSwarmScenariosTest extends SwarmScenarios {
  @Override
  protected Stage open() {
    return new FakeStage();
  }

  @Override
  protected void restoreNodes() {}

  private static final class FakeStage implements Stage {
    private final MutableClock clock = new MutableClock();
    private final FakeSwarm swarm = new FakeSwarm(clock);
    private final NodeId manager =
        swarm.join("manager", "10.0.0.1", Node.Role.MANAGER, Node.Availability.DRAIN, Map.of());
    private final Map<TaskSpecRevision, App.Program> programs = new HashMap<>();
    private final Map<ServiceId, App.Program> deployed = new HashMap<>();
    private final List<Task> started = new ArrayList<>();

    private final FakeServiceApi api = new FakeServiceApi(swarm);

    FakeStage() {
      for (Worker worker : WORKERS) {
        FakeNode node =
            new FakeNode(
                new NodeId(worker.name()),
                worker.name(),
                "",
                Node.Role.WORKER,
                Node.Availability.ACTIVE,
                worker.engineLabels());
        List<Resources.Generic> gpus = List.of(new Resources.Generic("GPU", worker.gpus(), false));
        node.resources =
            new Resources(node.resources.nanoCpus(), node.resources.memoryBytes(), gpus);
        swarm.put(node);
      }
      swarm.simulate(this::advance, 1);
      electLeader();
    }

    private Optional<Agent.Report> advance(Task task, long seconds) {
      // A forced update makes a revision of the last program.
      App.Program program =
          programs.computeIfAbsent(
              task.revision(), it -> Objects.requireNonNull(deployed.get(it.service())));
      if (task.state() == Task.State.RUNNING) {
        Task.State end = program.status() == 0 ? Task.State.COMPLETE : Task.State.FAILED;
        return task.isActive()
            ? Agent.Report.of(end).filter(_ -> seconds >= program.runsFor())
            : Agent.Report.of(Task.State.SHUTDOWN).filter(_ -> seconds >= program.stopsIn());
      }
      if (!List.of("", task.node().orElseThrow().value()).contains(program.home())) {
        return Agent.Report.of(Task.State.REJECTED, "invalid mount config");
      }
      if (task.isActive() && task.desiredState() != Task.State.READY) {
        started.add(task);
      }
      return Agent.INSTANT.advance(task, seconds);
    }

    @Override
    public SwarmClient client() {
      return swarm;
    }

    @Override
    public ServiceId deploy(App app) {
      ServiceId id = api.put(app.spec());
      programs.put(swarm.service(id).currentRevision(), app.program());
      deployed.put(id, app.program());
      return id;
    }

    @Override
    public void scale(ServiceId service, int replicas) {
      swarm.scale(service, replicas);
    }

    @Override
    public void rollBack(ServiceId service) {
      swarm.rollBack(service);
    }

    @Override
    public void electLeader() {
      swarm.changeLeader(manager);
      swarm.nodes().forEach(node -> swarm.state(node.id(), Node.State.READY));
    }

    @Override
    public Set<String> containers(ServiceId service) {
      return ids(swarm.containers(), service);
    }

    @Override
    public Set<String> started(ServiceId service) {
      return ids(started, service);
    }

    @Override
    public List<Integer> stopSignals(ServiceId service) {
      return swarm.stopSignals(service);
    }

    private static Set<String> ids(List<Task> tasks, ServiceId service) {
      return tasks.stream()
          .filter(task -> task.service().equals(service))
          .map(Task::id)
          .collect(Collectors.toSet());
    }

    @Override
    public Instant now() {
      return clock.instant();
    }

    @Override
    public void pass(Duration time) {
      Instant end = now().plus(time);
      while (now().isBefore(end)) {
        clock.advance(Duration.ofSeconds(1));
        swarm.tick();
      }
    }

    @Override
    public void close() {}
  }
}
