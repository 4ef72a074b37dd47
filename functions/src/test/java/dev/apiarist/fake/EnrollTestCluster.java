package dev.apiarist.fake;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.bootstrap.EnrollHandler;
import dev.apiarist.bootstrap.EnrollResponse;
import dev.apiarist.bootstrap.EnrollSettings;
import dev.apiarist.bootstrap.EnvironmentMapping;
import dev.apiarist.bootstrap.SecretRotation;
import dev.apiarist.bootstrap.setup.ClusterSetup;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.Instance;
import dev.apiarist.controller.volume.VolumeNote;
import dev.apiarist.node.ExistingSwarm;
import dev.apiarist.pass.PendingLifecycleAction;
import dev.apiarist.store.ControllerMemory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A cluster whose instances enroll and join the swarm. */
public class EnrollTestCluster extends TestCluster {
  public final InMemoryFirstManagerLease firstManager = new InMemoryFirstManagerLease();
  public final FakeTokenService sts = new FakeTokenService();

  /** The swarm that the cluster joins, if it does not create its own. */
  protected Optional<ExistingSwarm> existingSwarm = Optional.empty();

  public EnrollTestCluster() {}

  public EnrollTestCluster(String name, MutableClock clock) {
    super(name, clock);
  }

  /** Creates a cluster with a certificate authority, which takes a moment. */
  public static EnrollTestCluster withSecrets() {
    EnrollTestCluster cluster = new EnrollTestCluster();
    FakeParameters secrets = new FakeParameters();
    new ClusterSetup(secrets, cluster.clock).createSecrets(cluster.name, SecretRotation.NONE);
    secrets.get(List.of("ca-certificate", "ca-key")).forEach(cluster.parameters::putSecret);
    return cluster;
  }

  public EnrollSettings enrollSettings(EnvironmentMapping mapping) {
    return new EnrollSettings(
        name,
        LABELS,
        mapping,
        Optional.empty(),
        Map.of(),
        false,
        Optional.of(Duration.ofSeconds(30)),
        "",
        Duration.ofMinutes(10),
        existingSwarm,
        ExistingSwarm.DATA_PORT,
        List.of());
  }

  public EnrollHandler enrollHandler() {
    return enrollHandler(firstManager, EnvironmentMapping.NONE);
  }

  public EnrollHandler enrollHandler(
      InMemoryFirstManagerLease ofFirstManager, EnvironmentMapping mapping) {
    return new EnrollHandler(clients(), ofFirstManager, trigger(), sts, enrollSettings(mapping));
  }

  /** Sends a request of an instance's node script to enroll. */
  public EnrollResponse ask(Instance instance, Node.Role role, String phase) {
    return enrollHandler().handle(arn(instance, role), "{\"phase\":\"" + phase + "\"}");
  }

  /** Returns the identity of an instance, which is in group {@code web} if it is a worker. */
  public static String arn(Instance instance, Node.Role role) {
    return "arn:aws:sts::123456789012:assumed-role/apiarist-demo-%s/%s"
        .formatted(role == Node.Role.MANAGER ? "manager" : "worker-web", instance.id());
  }

  /** Creates a group and launches its instances, which do not join yet. */
  public List<Instance> launch(String group, Node.Role role, int count) {
    asg.create(group, role, count, 7, Map.of());
    List<Instance> launched = new ArrayList<>();
    asg.tick().forEach(id -> launched.add(instances.get(id)));
    return launched;
  }

  /** Lets an instance initialise or join the swarm, as enroll says. */
  public void join(Instance instance, Node.Role role) {
    EnrollResponse.EngineCall answer = (EnrollResponse.EngineCall) ask(instance, role, "join");
    switch (answer.action()) {
      case INIT -> swarm.init(instance.id(), instance.privateAddress(), Map.of());
      case JOIN -> swarm.join(instance.id(), instance.privateAddress(), role, Map.of());
    }
    assertThat(ask(instance, role, "joined")).isEqualTo(new EnrollResponse.Accepted());
  }

  public static boolean createsSwarm(EnrollResponse response) {
    return response instanceof EnrollResponse.EngineCall call
        && call.action() == EnrollResponse.Action.INIT;
  }

  public static void assertRefused(EnrollResponse response, EnrollResponse.Refusal refusal) {
    assertThat(response)
        .isInstanceOfSatisfying(
            EnrollResponse.Refused.class,
            refused -> assertThat(refused.refusal()).isEqualTo(refusal));
  }

  /** Stores what the controller knows about the volume {@code shop_data} of a zone. */
  public void note(String zone, VolumeNote note) {
    clients().memory().put(VolumeNote.VOLUME, VolumeNote.subject(zone, "shop_data"), note);
  }

  /** The reasons of failed bootstraps by instance, as stored for the controller. */
  public Map<String, String> failures() {
    ControllerMemory memory = new ControllerMemory(leases, clock.instant());
    Map<String, String> failures = new TreeMap<>();
    for (String instance : memory.subjects(PendingLifecycleAction.BOOTSTRAP_FAILED)) {
      memory
          .get(PendingLifecycleAction.BOOTSTRAP_FAILED, instance)
          .ifPresent(reason -> failures.put(instance, reason));
    }
    return failures;
  }
}
