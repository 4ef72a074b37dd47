package dev.apiarist.cluster.port;

import static dev.apiarist.cluster.Failures.codeOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Surge;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.cluster.change.EvacuationConstraints;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.change.Relief;
import dev.apiarist.cluster.load.Sleep;
import dev.apiarist.fake.ServiceDraft;
import dev.apiarist.json.Json;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The behavior that every {@link SwarmClient} must have, tested on a swarm with one manager and one
 * worker. The tests share the swarm and run in any order. Each test restores the two nodes.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class SwarmClientContract {
  /** The instance ID in the worker's engine label. */
  protected static final InstanceId WORKER_INSTANCE = new InstanceId("i-00000000000000002");

  /** The worker's other engine labels. */
  protected static final Map<String, String> WORKER_LABELS = Map.of("docker.role", "front end: é");

  private static final Instant UNTIL = Instant.parse("2026-01-31T12:00:00Z");

  /** Returns a client that is connected to the manager. */
  protected abstract SwarmClient swarm();

  /** Returns a client for these manager addresses. */
  protected abstract SwarmClient swarmAt(List<String> addresses);

  /** Returns the address of the manager's API. */
  protected abstract String managerAddress();

  /** Returns an address at which nothing answers. */
  protected abstract String deadAddress();

  /** Creates a replicated service and returns its ID. */
  protected abstract ServiceId createService(
      String name, int replicas, Map<String, String> labels, List<String> constraints);

  /** Creates an overlay network and returns its ID. */
  protected abstract String createNetwork(String name);

  @Nested
  class Nodes {
    @Test
    void haveARoleAStateLabelsAndAnInstance() {
      assertThat(manager().manager().orElseThrow().leader()).isTrue();
      assertThat(manager().manager().orElseThrow().reachable()).isTrue();
      Node worker = worker();
      assertThat(worker.manager()).isEmpty();
      assertThat(worker.state()).isEqualTo(Node.State.READY);
      assertThat(worker.instance()).contains(WORKER_INSTANCE);
      assertThat(worker.engineLabels()).containsAllEntriesOf(WORKER_LABELS);
      assertThat(worker.address()).isNotBlank();
      assertThat(worker.resources().nanoCpus()).isPositive();
      assertThat(worker.resources().memoryBytes()).isPositive();
    }

    @Test
    void changeOnlyTheirAvailability() {
      label(Map.of("kept", "yes"), Set.of());
      Node before = worker();

      Node drained =
          swarm().changeNode(before.id(), NodeChange.availability(Node.Availability.DRAIN));

      assertThat(drained.availability()).isEqualTo(Node.Availability.DRAIN);
      assertThat(worker().version()).isGreaterThan(before.version());
      assertThat(drained.nodeLabels()).isEqualTo(before.nodeLabels());
      assertThat(drained.role()).isEqualTo(Node.Role.WORKER);
      assertThat(worker().availability()).isEqualTo(Node.Availability.DRAIN);
      swarm().changeNode(before.id(), NodeChange.availability(before.availability()));
    }

    @Test
    void canBeReadSingly() {
      Node labelled = label(Map.of("single", "yes"), Set.of());

      assertThat(swarm().node(labelled.id()).nodeLabels()).containsEntry("single", "yes");
      label(Map.of(), Set.of("single"));
    }

    @Test
    void gainAndLoseSingleLabels() {
      label(Map.of("a", "1", "b", "2"), Set.of());

      Node changed = label(Map.of("a", "one", "docker.role", "x: \"y\" é"), Set.of("b", "absent"));

      assertThat(changed.nodeLabels())
          .containsEntry("a", "one")
          .containsEntry("docker.role", "x: \"y\" é")
          .doesNotContainKeys("b", "absent");
    }

    @Test
    void areNotUpdatedWhenNothingChanges() {
      label(Map.of("same", "value"), Set.of());
      Node before = worker();

      label(Map.of("same", "value"), Set.of("never-there"));

      assertThat(worker().version()).isEqualTo(before.version());
    }

    @Test
    void areNotFoundWhenTheyDoNotExistAndNeedNoRemoval() {
      NodeId unknown = new NodeId("unknown00000000000000000a");

      assertThat(
              codeOf(
                  () ->
                      swarm()
                          .changeNode(unknown, NodeChange.availability(Node.Availability.DRAIN))))
          .isEqualTo(ErrorCode.NOT_FOUND);
      swarm().removeNode(unknown, true);
    }

    @Test
    void areNotRemovedWhileInUse() {
      assertThat(codeOf(() -> swarm().removeNode(worker().id(), false)))
          .isEqualTo(ErrorCode.REFUSED);
      assertThat(codeOf(() -> swarm().removeNode(manager().id(), true)))
          .isEqualTo(ErrorCode.REFUSED);
      assertThat(swarm().nodes()).hasSize(2);
    }

    @Test
    void areNotDemotedWhenTheyAreTheLastManager() {
      assertThat(
              codeOf(() -> swarm().changeNode(manager().id(), NodeChange.role(Node.Role.WORKER))))
          .isEqualTo(ErrorCode.QUORUM_AT_RISK);
    }

    private Node label(Map<String, String> set, Set<String> remove) {
      return swarm()
          .changeNode(
              worker().id(), new NodeChange(Optional.empty(), Optional.empty(), set, remove));
    }
  }

  @Nested
  class Services {
    @Test
    void areFoundByNameAndById() {
      ServiceId id =
          createService("found", 3, Map.of("com.df.reschedule", "true"), List.of("node.id==x"));

      Service service = swarm().service("found");

      assertThat(service.id()).isEqualTo(id);
      assertThat(service.name()).isEqualTo("found");
      assertThat(service.mode()).isEqualTo(Service.Mode.REPLICATED);
      assertThat(service.replicas()).hasValue(3);
      assertThat(service.labels()).containsExactly(Map.entry("com.df.reschedule", "true"));
      assertThat(service.constraints()).containsExactly("node.id==x");
      assertThat(service.isUpdating()).isFalse();
      assertThat(swarm().service(id.value()).name()).isEqualTo("found");
      assertThat(swarm().services()).extracting(Service::name).contains("found");
    }

    @Test
    void canBeRemovedTwice() {
      ServiceId id = createService("removed", 0, Map.of(), List.of());

      swarm().removeService(id);
      swarm().removeService(id);

      assertThat(swarm().findService("removed")).isEmpty();
    }

    @Test
    void areNotFoundByAnIdPrefix() {
      ServiceId id = createService("prefixed", 1, Map.of(), List.of());

      assertThat(codeOf(() -> swarm().service(id.value().substring(0, 5))))
          .isEqualTo(ErrorCode.NOT_FOUND);
      assertThat(codeOf(() -> swarm().service("no-such-service"))).isEqualTo(ErrorCode.NOT_FOUND);
    }

    @Test
    void areRestartedForReliefOnlyAsTheyWereSeen() {
      ServiceId id = createService("relieved", 0, Map.of("kept", "yes"), List.of());
      Service seen = swarm().service("relieved");
      Relief.Move move = new Relief.Move(id, new NodeId("hot"), 1, Optional.empty());
      Relief.Last first = new Relief.Last(Instant.EPOCH, 1, move);

      swarm().relieve(seen, first);
      swarm().relieve(seen, new Relief.Last(Instant.EPOCH, 2, move));

      Service after = swarm().service("relieved");
      assertThat(Relief.Last.of(after)).contains(first);
      assertThat(after.labels()).containsEntry("kept", "yes");
      assertThat(after.templateHash()).isNotEqualTo(seen.templateHash());
    }

    @Test
    void keepTheirSettingsWhenTheirTasksAreRestarted() {
      ServiceId id = createService("rolled", 2, Map.of("kept", "yes"), List.of("node.id==x"));
      Service before = swarm().service("rolled");

      swarm().forceUpdate(id);

      Service after = swarm().service("rolled");
      assertThat(after.version()).isGreaterThan(before.version());
      assertThat(after.replicas()).isEqualTo(before.replicas());
      assertThat(after.labels()).isEqualTo(before.labels());
      assertThat(after.constraints()).isEqualTo(before.constraints());
    }

    @Test
    void keepTheirSettingsWhenTheirRegistryLoginIsRenewed() {
      createService("private", 2, Map.of("kept", "yes"), List.of("node.id==x"));
      Service before = swarm().service("private");
      RegistryLogin login = new RegistryLogin("registry.example", "AWS", "password");

      assertThat(swarm().renewRegistryLogin(before, login)).isTrue();

      Service after = swarm().service("private");
      assertThat(after.version()).isGreaterThan(before.version());
      assertThat(after.currentRevision()).isEqualTo(before.currentRevision());
      assertThat(after.labels()).isEqualTo(before.labels());
      assertThat(swarm().renewRegistryLogin(before, login)).isFalse();
    }

    @Test
    void changeOnlyTheirReplicas() {
      ServiceId id = createService("scaled", 2, Map.of("kept", "yes"), List.of("node.id==x"));
      Service before = swarm().service("scaled");

      Service chosenFrom = swarm().changeReplicas("scaled", now -> OptionalInt.of(3));

      Service after = swarm().service("scaled");
      assertThat(chosenFrom).isEqualTo(before);
      assertThat(after.id()).isEqualTo(id);
      assertThat(after.replicas()).hasValue(3);
      assertThat(after.version()).isGreaterThan(before.version());
      assertThat(after.labels()).isEqualTo(before.labels());
      assertThat(after.constraints()).isEqualTo(before.constraints());
      assertThat(after.updateStatus()).isEqualTo(Service.UpdateStatus.COMPLETED);
      swarm().changeReplicas(id.value(), now -> OptionalInt.of(0));
      assertThat(swarm().service("scaled").replicas()).hasValue(0);
    }

    @Test
    void sleepAndWakeWithOneUpdateEach() {
      createService("sleeper", 2, Map.of("kept", "yes"), List.of("node.id==x"));
      Service awake = swarm().service("sleeper");

      assertThat(swarm().changeSleep(awake, 0)).isTrue();
      Service asleep = swarm().service("sleeper");
      assertThat(Sleep.of(asleep).orElseThrow().replicas()).isEqualTo(2);
      assertThat(Sleep.of(asleep).orElseThrow().precedesDeployment(asleep)).isFalse();

      assertThat(swarm().changeSleep(awake, 3)).as("after another change").isFalse();
      assertThat(swarm().changeSleep(asleep, 3)).isTrue();
      assertThat(swarm().service("sleeper").replicas()).hasValue(3);
      assertThat(swarm().service("sleeper").labels()).isEqualTo(awake.labels());
    }

    @Test
    void wakeWhenTheyAreScaled() {
      createService("called", 1, Map.of("kept", "yes"), List.of("node.id==x"));
      assertThat(swarm().changeSleep(swarm().service("called"), 0)).isTrue();

      swarm().changeReplicas("called", _ -> OptionalInt.of(1));

      assertThat(Sleep.isMarked(swarm().service("called"))).isFalse();
    }

    @Test
    void areNotUpdatedWhenTheReplicasStayTheSame() {
      createService("unscaled", 2, Map.of(), List.of("node.id==x"));
      Service before = swarm().service("unscaled");

      swarm().changeReplicas("unscaled", now -> OptionalInt.empty());
      swarm().changeReplicas("unscaled", Service::replicas);

      assertThat(swarm().service("unscaled").version()).isEqualTo(before.version());
    }

    @Test
    void areScaledFromTheNewStateAfterAConflict() {
      createService("contested", 2, Map.of(), List.of("node.id==x"));
      List<Integer> seen = new ArrayList<>();

      swarm()
          .changeReplicas(
              "contested",
              now -> {
                if (seen.isEmpty()) {
                  swarm().changeReplicas("contested", it -> OptionalInt.of(5));
                }
                seen.add(now.replicas().orElseThrow());
                return OptionalInt.of(now.replicas().orElseThrow() + 1);
              });

      assertThat(seen).containsExactly(2, 5);
      assertThat(swarm().service("contested").replicas()).hasValue(6);
    }

    @Test
    void areNotScaledWhenTheChoiceFails() {
      createService("refused", 2, Map.of(), List.of("node.id==x"));

      assertThat(
              codeOf(
                  () ->
                      swarm()
                          .changeReplicas(
                              "refused",
                              now -> {
                                throw new DependencyException(ErrorCode.BUSY, "not now");
                              })))
          .isEqualTo(ErrorCode.BUSY);
      assertThat(swarm().service("refused").replicas()).hasValue(2);
    }

    @Test
    void haveTheirOriginalSettingsAfterASurge() {
      createService("surging", 3, Map.of("kept", "yes"), List.of("node.id==x"));
      Service before = swarm().service("surging");

      assertThat(swarm().beginSurge(before, 2, UNTIL)).isTrue();

      Service surging = swarm().service("surging");
      assertThat(surging.surge()).contains(new Surge(3, 2, UNTIL));
      assertThat(surging.replicas()).hasValue(3);
      assertThat(surging.tasks()).hasValue(5);
      assertThat(surging.labels()).containsEntry("kept", "yes");
      assertThat(surging.updateStatus()).isEqualTo(Service.UpdateStatus.COMPLETED);
      assertThat(swarm().endSurge(surging)).isTrue();
      Service after = swarm().service("surging");
      assertThat(after.surge()).isEmpty();
      assertThat(after.tasks()).hasValue(3);
      assertThat(after.labels()).isEqualTo(before.labels());
      assertThat(after.constraints()).isEqualTo(before.constraints());
      assertThat(swarm().endSurge(surging)).isTrue();
      assertThat(swarm().service("surging").version()).isEqualTo(after.version());
    }

    @ParameterizedTest
    @CsvSource(
        delimiter = '|',
        quoteCharacter = '`',
        textBlock =
            """
            slot-host   | false | 'Hostname': 'db-{{.Task.Slot}}'
            slot-volume | true  | 'Mounts': [{'Type': 'volume', 'Source': 'db-{{.Task.Slot}}', 'Target': '/d'}]
            slot-folder | true  | 'Env': ['DIR=/d/{{.Task.Slot}}'], 'Mounts': [{'Type': 'bind', 'Source': '/d', 'Target': '/d'}]
            one-writer  | true  | 'Mounts': [{'Type': 'volume', 'Source': 'db', 'Target': '/d', 'VolumeOptions': {'DriverConfig': {'Name': 'ebs-a'}}}]
            """)
    void getNoSurgeThatWouldHarmThem(String name, boolean evacuate, String container) {
      Service before = createWithContainer(name, evacuate, container);

      assertThat(codeOf(() -> swarm().beginSurge(before, 1, UNTIL))).isEqualTo(ErrorCode.REFUSED);

      assertThat(swarm().service(name).tasks()).hasValue(2);
    }

    @Test
    void getASurgeIfTheirLabelSaysThatAnySlotWillDo() {
      Service before = createWithContainer("slot-shown", true, "'Env': ['SLOT={{.Task.Slot}}']");

      assertThat(swarm().beginSurge(before, 1, UNTIL)).isTrue();

      assertThat(swarm().service("slot-shown").tasks()).hasValue(3);
    }

    private Service createWithContainer(String name, boolean evacuate, String container) {
      String spec =
          """
          {'Name': '%s', 'Labels': {%s}, 'Mode': {'Replicated': {'Replicas': 2}},
           'TaskTemplate': {'ContainerSpec': {'Image': 'localhost/none:1', %s},
             'Placement': {'Constraints': ['node.id==x']}}}
          """
              .formatted(name, evacuate ? "'apiarist.evacuate': 'true'" : "", container);
      swarm().createService(Json.parseObject(spec.replace('\'', '"')));
      return swarm().service(name);
    }

    @Test
    void doNotStartASurgeAfterAConcurrentChange() {
      createService("changed", 3, Map.of(), List.of("node.id==x"));
      Service seen = swarm().service("changed");
      swarm().changeReplicas("changed", now -> OptionalInt.of(4));

      assertThat(swarm().beginSurge(seen, 2, UNTIL)).isFalse();

      assertThat(swarm().service("changed").tasks()).hasValue(4);
      assertThat(swarm().service("changed").hasSurge()).isFalse();
    }

    @Test
    void doNotEndANewerSurge() {
      createService("resurging", 3, Map.of(), List.of("node.id==x"));
      swarm().beginSurge(swarm().service("resurging"), 2, UNTIL);
      Service first = swarm().service("resurging");
      swarm().endSurge(first);
      swarm().beginSurge(swarm().service("resurging"), 1, UNTIL);

      assertThat(swarm().endSurge(first)).isFalse();

      assertThat(swarm().service("resurging").tasks()).hasValue(4);
    }

    @Test
    void canBeScaledDuringASurge() {
      createService("scaled-surging", 3, Map.of(), List.of("node.id==x"));
      swarm().beginSurge(swarm().service("scaled-surging"), 2, UNTIL);

      swarm().changeReplicas("scaled-surging", now -> OptionalInt.of(4));

      Service surging = swarm().service("scaled-surging");
      assertThat(surging.surge()).contains(new Surge(4, 2, UNTIL));
      assertThat(surging.tasks()).hasValue(6);
      swarm().endSurge(surging);
      assertThat(swarm().service("scaled-surging").tasks()).hasValue(4);
    }

    @Test
    void loseAnOutdatedSurgeLabelWhenTheyAreScaled() {
      createService(
          "overtaken",
          4,
          Map.of(Surge.LABEL, new Surge(3, 2, UNTIL).labelValue()),
          List.of("node.id==x"));

      swarm().changeReplicas("overtaken", now -> OptionalInt.of(5));

      assertThat(swarm().service("overtaken").replicas()).hasValue(5);
      assertThat(swarm().service("overtaken").hasSurge()).isFalse();
    }

    @Test
    void replaceASurgeThatIsTooSmall() {
      createService("growing", 3, Map.of(), List.of("node.id==x"));
      swarm().beginSurge(swarm().service("growing"), 1, UNTIL);

      assertThat(swarm().beginSurge(swarm().service("growing"), 3, UNTIL)).isTrue();

      assertThat(swarm().service("growing").surge()).contains(new Surge(3, 3, UNTIL));
      assertThat(swarm().service("growing").tasks()).hasValue(6);
    }

    @Test
    void loseTheConstraintsOfAnEarlierVersionOnce() {
      createService(
          "moved",
          2,
          Map.of("kept", "yes", EvacuationConstraints.LABEL, "n1,n2 2 null"),
          List.of("node.id!=n1", "node.labels.no==where", "node.id!=n1", "node.id!=n2"));
      Service seen = swarm().service("moved");

      swarm()
          .removeConstraints(
              seen, EvacuationConstraints.of(seen.labels()).orElseThrow().constraints());
      swarm().removeConstraints(seen, Set.of("node.labels.no==where"));

      Service after = swarm().service("moved");
      assertThat(after.constraints()).hasSize(2).contains("node.id!=n1", "node.labels.no==where");
      assertThat(after.labels()).containsExactly(Map.entry("kept", "yes"));
    }

    @Test
    void changeTheirDataPinUnlessTheyHaveChanged() {
      createService(
          "pinned",
          1,
          Map.of(DataPin.LABEL, "node.id==gone"),
          List.of("node.id==x", "node.id==gone"));
      Service seen = swarm().service("pinned");

      assertThat(swarm().changeDataPin(seen, DataPin.NONE)).isTrue();
      assertThat(swarm().changeDataPin(seen, new DataPin("node.id==late"))).isFalse();

      Service after = swarm().service("pinned");
      assertThat(DataPin.of(after)).contains(DataPin.NONE);
      assertThat(after.constraints())
          .containsExactlyInAnyOrder("node.id==x", DataPin.NONE.constraint());
    }

    @Test
    void haveOneTaskOnANodeWhileTheyArePinned() {
      createService("limited", 1, Map.of(), List.of("node.labels.no==where"));

      swarm().changeDataPin(swarm().service("limited"), new DataPin("node.id==home"));
      Service pinned = swarm().service("limited");
      swarm().changeDataPin(pinned, DataPin.NONE);

      assertThat(pinned.currentRevision().template().maxReplicas()).isEqualTo(1);
      Service lifted = swarm().service("limited");
      assertThat(lifted.currentRevision().template().maxReplicas()).isZero();
      assertThat(lifted.labels()).containsOnlyKeys(DataPin.LABEL);
    }

    @Test
    void cannotStartOrEndASurgeWhenTheyDoNotExist() {
      createService("short-lived", 1, Map.of(), List.of("node.id==x"));
      Service seen = swarm().service("short-lived");
      Service nothing =
          new ServiceDraft(new ServiceId("nosuchservice"), "nosuchservice")
              .replicas(seen.replicas())
              .service();

      assertThat(codeOf(() -> swarm().beginSurge(nothing, 1, UNTIL)))
          .isEqualTo(ErrorCode.NOT_FOUND);
      assertThat(codeOf(() -> swarm().endSurge(nothing))).isEqualTo(ErrorCode.NOT_FOUND);
    }

    @Test
    void areNotScaledWhenTheyDoNotExist() {
      ServiceId id = createService("whole-names-only", 1, Map.of(), List.of("node.id==x"));

      for (String name : List.of("nosuchservice", id.value().substring(0, 6), "whole-names", "")) {
        assertThat(codeOf(() -> swarm().changeReplicas(name, now -> OptionalInt.of(4))))
            .as(name)
            .isEqualTo(ErrorCode.NOT_FOUND);
      }
      assertThat(swarm().service("whole-names-only").replicas()).hasValue(1);
    }

    @Test
    void areNotRestartedWhenTheyDoNotExist() {
      assertThat(codeOf(() -> swarm().forceUpdate(new ServiceId("nosuchservice"))))
          .isEqualTo(ErrorCode.NOT_FOUND);
    }
  }

  @Nested
  class NewServices {
    @Test
    void haveTheGivenSpecification() {
      SwarmClient.CreatedService created = swarm().createService(spec("made", 3));

      Service made = swarm().service("made");
      assertThat(made.id()).isEqualTo(created.id());
      assertThat(made.replicas()).hasValue(3);
      assertThat(made.labels()).containsExactly(Map.entry("kept", "yes"));
      assertThat(Json.textAt(created.spec(), "", "TaskTemplate", "ContainerSpec", "Image"))
          .isEqualTo("localhost/none:1");
    }

    @Test
    void doNotReplaceExistingServices() {
      swarm().createService(spec("taken", 1));

      assertThat(codeOf(() -> swarm().createService(spec("taken", 2))))
          .isEqualTo(ErrorCode.REFUSED);
      assertThat(swarm().service("taken").replicas()).hasValue(1);
    }

    private static Map<String, @Nullable Object> spec(String name, int replicas) {
      return Json.parseObject(
          """
          {"Name": "%s", "Labels": {"kept": "yes"}, "Mode": {"Replicated": {"Replicas": %d}},
           "TaskTemplate": {"ContainerSpec": {"Image": "localhost/none:1"},
             "Placement": {"Constraints": ["node.id==x"]}}}
          """
              .formatted(name, replicas));
    }
  }

  @Nested
  class Networks {
    @Test
    void areThoseThatServicesCanUse() {
      String id = createNetwork("shared");

      assertThat(swarm().networks())
          .contains(new SwarmClient.Network(id, "shared", true))
          .extracting(SwarmClient.Network::name)
          .doesNotContain("bridge", "host", "ingress", "docker_gwbridge");
    }
  }

  @Nested
  class PlainContainers {
    @Test
    void areNotFoundWhenTheyDoNotExist() {
      assertThat(swarm().inspectContainer("0123456789ab")).isEmpty();
    }

    @Test
    void cannotBeReadWhenNoManagerAnswers() {
      assertThat(codeOf(() -> swarmAt(List.of(deadAddress())).inspectContainer("0123456789ab")))
          .isEqualTo(ErrorCode.SWARM_UNREACHABLE);
    }
  }

  @Nested
  class TheSwarm {
    @Test
    void hasNodesServicesAndTasks() {
      ServiceId id = createService("seen", 1, Map.of(), List.of("node.id==x"));

      SwarmState state = swarm().state();

      assertThat(state.unreadable()).isEmpty();
      assertThat(state.nodes()).hasSize(2);
      assertThat(state.services()).extracting(Service::id).contains(id);
      assertThat(state.tasks()).allMatch(task -> task.isActive() || task.node().isPresent());
    }

    @Test
    void keepsItsId() {
      assertThat(swarm().swarmId()).isNotBlank().isEqualTo(swarm().swarmId());
    }

    @Test
    void rotatesOneJoinTokenAtATime() {
      String worker = swarm().joinToken(Node.Role.WORKER);
      String manager = swarm().joinToken(Node.Role.MANAGER);
      assertThat(worker).startsWith("SWMTKN-").isNotEqualTo(manager);

      swarm().rotateJoinToken(Node.Role.WORKER);

      assertThat(swarm().joinToken(Node.Role.WORKER)).startsWith("SWMTKN-").isNotEqualTo(worker);
      assertThat(swarm().joinToken(Node.Role.MANAGER)).isEqualTo(manager);

      swarm().rotateJoinToken(Node.Role.MANAGER);

      assertThat(swarm().joinToken(Node.Role.MANAGER)).isNotEqualTo(manager);
    }
  }

  @Nested
  class Addresses {
    @Test
    void areSkippedWhenTheyDoNotAnswer() {
      assertThat(swarmAt(List.of(deadAddress(), managerAddress())).nodes()).hasSize(2);
    }

    @Test
    void failWhenNoneAnswers() {
      assertThat(codeOf(() -> swarmAt(List.of(deadAddress())).nodes()))
          .isEqualTo(ErrorCode.SWARM_UNREACHABLE);
      assertThat(codeOf(() -> swarmAt(List.of()).services()))
          .isEqualTo(ErrorCode.SWARM_UNREACHABLE);
    }
  }

  private Node worker() {
    return nodeOf(Node.Role.WORKER);
  }

  private Node manager() {
    return nodeOf(Node.Role.MANAGER);
  }

  private Node nodeOf(Node.Role role) {
    return swarm().nodes().stream().filter(node -> node.role() == role).findFirst().orElseThrow();
  }
}
