package dev.apiarist.e2e.swarm;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.docker.DockerSwarmClientFactory;
import dev.apiarist.docker.EngineApi;
import dev.apiarist.fake.scenario.App;
import dev.apiarist.fake.scenario.Stage;
import dev.apiarist.fake.scenario.SwarmScenarios;
import dev.apiarist.local.engine.NodeImage;
import dev.apiarist.local.engine.TestSwarm;
import dev.apiarist.program.Polling;
import dev.apiarist.program.Wait;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;

/** Plays the scenarios of the fake swarm on four real engines. */
@Tag("integration")
@Tag("daily")
@Order(4)
@SuppressWarnings("NullAway.Init") // engines are started before the first test
class RealSwarmScenariosTest extends SwarmScenarios {
  private static final String MANAGER = "i-00000000000000001";

  private TestSwarm engines;
  private String address;
  private SwarmClient swarm;
  private EngineApi api;

  @BeforeAll
  void start() {
    engines = TestSwarm.of(NodeImage.TRIXIE);
    address = engines.init(MANAGER);
    swarm = engines.at(DockerSwarmClientFactory.Limits.STANDARD, address);
    api = new EngineApi(engines.credentials(), address);
    swarm.changeNode(
        swarm.nodes().getFirst().id(), NodeChange.availability(Node.Availability.DRAIN));
    for (Stage.Worker worker : Stage.WORKERS) {
      List<String> gpus = worker.gpus() == 0 ? List.of() : List.of("GPU=" + worker.gpus());
      engines.join(instance(worker), "worker", MANAGER, worker.engineLabels(), gpus);
      engines.on(
          instance(worker),
          """
      set -e
      mkdir -p %s %s /tmp/image/bin
      cp /usr/bin/busybox /tmp/image/bin/sh
      ln -s sh /tmp/image/bin/sleep
      tar -C /tmp/image -c . | docker import - %s
      """
              .formatted(App.STARTS, App.HOME + worker.name(), App.IMAGE));
    }
    awaitWorkers();
  }

  @AfterAll
  void stop() {
    engines.close();
  }

  @Override
  protected Stage open() {
    return new RealStage();
  }

  @Override
  protected void restoreNodes() {
    for (Stage.Worker worker : Stage.WORKERS) {
      node(worker).ifPresentOrElse(this::restore, () -> joinAgain(worker));
    }
    awaitWorkers();
  }

  /** Swarm can deadlock with its store locked: https://github.com/moby/swarmkit/issues/1658 */
  @Override
  protected boolean replaceHungSwarm() {
    String write = "echo probe | timeout 25 docker config create probe - >/dev/null || echo hung";
    if (engines.on(MANAGER, write).isBlank()) {
      return false;
    }
    String dump = "pkill -USR1 dockerd; sleep 2; cat /run/docker/goroutine-stacks-* || true";
    System.out.println("The manager takes no writes:\n" + engines.on(MANAGER, dump));
    stop();
    start();
    return true;
  }

  private void restore(Node node) {
    swarm.changeNode(
        node.id(),
        new NodeChange(
            Optional.of(Node.Availability.ACTIVE),
            Optional.of(Node.Role.WORKER),
            Map.of(),
            node.nodeLabels().keySet()));
  }

  private void joinAgain(Stage.Worker worker) {
    String join = "docker swarm join --token " + swarm.joinToken(Node.Role.WORKER) + " " + address;
    // Leaving times out while the tasks of earlier scenarios use their grace period.
    String kill = "docker ps --quiet | xargs --no-run-if-empty docker kill";
    engines.on(instance(worker), kill + "; docker swarm leave --force; " + join);
  }

  private void awaitWorkers() {
    Wait.ENGINES.until("all workers", () -> Stage.WORKERS.stream().allMatch(this::isReady));
  }

  private boolean isReady(Stage.Worker worker) {
    try {
      return node(worker).filter(node -> node.state() == Node.State.READY).isPresent();
    } catch (DependencyException noLeaderYet) {
      return false;
    }
  }

  private Optional<Node> node(Stage.Worker worker) {
    return swarm.nodes().stream()
        .filter(node -> node.engineLabels().equals(worker.engineLabels()))
        .findFirst();
  }

  private static String instance(Stage.Worker worker) {
    return "i-0000000000000000" + worker.name();
  }

  private final class RealStage implements Stage {
    private final Map<String, ServiceId> services = new HashMap<>();

    @Override
    public SwarmClient client() {
      return swarm;
    }

    @Override
    public ServiceId deploy(App app) {
      ServiceId id = services.get(app.name());
      if (id == null) {
        id = new ServiceId(api.create("/services/create", app.spec()));
        services.put(app.name(), id);
      } else {
        update("/services/" + id.value(), app);
      }
      return id;
    }

    /** Swarm writes the status of an update into the service, and so changes its version. */
    private void update(String path, App app) {
      try {
        api.update(path, api.whole(path), app.spec());
      } catch (DependencyException conflict) {
        api.update(path, api.whole(path), app.spec());
      }
    }

    @Override
    public void scale(ServiceId service, int replicas) {
      engines.on(MANAGER, "docker service scale --detach " + service.value() + "=" + replicas);
    }

    @Override
    public void rollBack(ServiceId service) {
      engines.on(MANAGER, "docker service rollback --detach " + service.value());
    }

    @Override
    public void electLeader() {
      engines.on(MANAGER, "service docker restart");
      awaitWorkers();
    }

    @Override
    public Set<String> containers(ServiceId service) {
      return onWorkers(
          "docker ps --format '{{.Label \"com.docker.swarm.task.id\"}}'"
              + " --filter label=com.docker.swarm.service.id="
              + service.value());
    }

    @Override
    public Set<String> started(ServiceId service) {
      return onWorkers("ls " + App.STARTS + " | sed -n 's/^" + service.value() + ".//p'");
    }

    @Override
    public List<Integer> stopSignals(ServiceId service) {
      String sizes =
          "find %s -name '%s.*' -size +0 -printf '%%s %%f\\n'"
              .formatted(App.STARTS, service.value());
      return onWorkers(sizes).stream().map(it -> Integer.valueOf(it.split(" ", 2)[0])).toList();
    }

    private Set<String> onWorkers(String script) {
      return WORKERS.stream()
          .flatMap(worker -> engines.on(instance(worker), script).lines())
          .collect(Collectors.toSet());
    }

    @Override
    public Instant now() {
      return Instant.now();
    }

    /** Less than other waits for engines, because only its end reveals a manager that hangs. */
    @Override
    public Duration patience() {
      return Wait.QUICK.limit();
    }

    @Override
    public void pass(Duration time) {
      Polling.pause(time);
    }

    @Override
    public void close() {
      services.values().forEach(id -> api.delete("/services/" + id.value()));
    }
  }
}
