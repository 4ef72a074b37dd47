package dev.apiarist.controller;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.apiarist.SavedFormats;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Node.Availability;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Surge;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.FailingNode;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.change.Relief;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.cluster.change.Rollback;
import dev.apiarist.data.DataNote;
import dev.apiarist.fake.ServiceDraft;
import dev.apiarist.json.Json;
import dev.apiarist.node.OutOfDateNodes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the labels that released versions wrote into the swarm. */
class SavedLabelsTest {
  private static final ServiceId APP = new ServiceId("app");

  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();

  private static Instant time(String ofDay) {
    return Instant.parse("2026-11-21T" + ofDay + "Z");
  }

  @Nested
  class Values {
    /** Reads each saved value of a label, and checks that it is written again without loss. */
    private <T> List<T> read(
        String key, Function<Node, Optional<T>> reader, Function<T, String> writer) {
      return Stream.of(
              SavedFormats.V3, SavedFormats.V4, SavedFormats.V5, SavedFormats.V6, SavedFormats.V7)
          .flatMap(version -> Json.textsAt(version.json("labels.json"), key).stream())
          .map(
              value -> {
                cluster.labelled("n1", key, value);
                T read = reader.apply(cluster.swarm.node(new NodeId("n1"))).orElseThrow();
                assertThat(writer.apply(read).split(" ", -1)).contains(value.split(" ", -1));
                return read;
              })
          .toList();
    }

    @Test
    void ofARemoval() {
      assertThat(
              read(
                  LabelKeys.REMOVAL,
                  Removal::of,
                  it -> it.change(Map.of()).setLabels().getOrDefault(LabelKeys.REMOVAL, "")))
          .contains(
              new Removal(
                  Removal.Step.DRAIN,
                  Removal.Cause.UPGRADE,
                  Availability.ACTIVE,
                  time("09:17:19"),
                  time("09:19:55"),
                  time("09:26:05"),
                  List.of(
                      new Removal.Move(new ServiceId("s1"), 3, Removal.Watch.PASSED),
                      new Removal.Move(new ServiceId("s4"), 3, Removal.Watch.DUE))));
    }

    /** The words of the error decide what may be tried again. */
    @Test
    void ofARollback() {
      assertThat(read(LabelKeys.ROLLBACK, Rollback::of, Rollback::labelValue))
          .extracting(
              Rollback::isFailure,
              Rollback::watch,
              Rollback::isForLackOfRoom,
              it -> it.error().startsWith(Rollback.OUT_OF_TIME))
          .startsWith(
              tuple(true, Duration.ofMinutes(1), false, false),
              tuple(false, Duration.ZERO, true, false),
              tuple(false, Duration.ZERO, false, true));
    }

    @Test
    void ofARelief() {
      Relief.Move move =
          new Relief.Move(new ServiceId("a"), new NodeId("825-m4"), 1, Optional.empty());

      assertThat(read(Relief.LABEL, Relief::of, Relief::labelValue))
          .contains(
              new Relief(
                  time("08:31:56"),
                  time("08:36:56"),
                  true,
                  List.of(move),
                  0,
                  List.of(new NodeId("539-m5"))));
    }

    @Test
    void ofARelievedService() {
      Function<Node, Optional<Relief.Last>> reader =
          node -> Relief.Last.of(new ServiceDraft(APP, "app").labels(node.nodeLabels()).service());
      Optional<Resources> use = Optional.of(Resources.ofMilliAndMib(480, 100));

      assertThat(read(Relief.Last.LABEL, reader, Relief.Last::labelValue))
          .contains(
              new Relief.Last(
                  time("08:43:37"),
                  1,
                  new Relief.Move(new ServiceId("a"), new NodeId("905-m2"), 2, use)));
    }

    @Test
    void ofASurge() {
      // A label counts only for a service with its number of tasks.
      Function<Node, Optional<Surge>> reader =
          node -> Surge.of(node.nodeLabels(), 3).or(() -> Surge.of(node.nodeLabels(), 10));

      assertThat(read(Surge.LABEL, reader, Surge::labelValue))
          .startsWith(new Surge(2, 1, time("08:12:10")))
          .contains(new Surge(8, 2, time("09:30:13")));
    }

    /** These labels have the ID of each service, and its replicas. */
    @ParameterizedTest
    @EnumSource(from = "V3", to = "V7")
    void ofLocalData(SavedFormats version) {
      List<String> values = Json.textsAt(version.json("labels.json"), LabelKeys.DATA);

      assertThat(values).isNotEmpty();
      for (String value : values) {
        List<Service> services = new ArrayList<>();
        List<DataNote> expected = new ArrayList<>();
        for (String entry : value.split(",", -1)) {
          String[] parts = entry.split(":", 2);
          String name = "shop_" + services.size();
          services.add(new ServiceDraft(new ServiceId(parts[0]), name).localVolumes().service());
          expected.add(
              new DataNote(name + "_data", name, Integer.parseInt(parts[1]), Optional.empty()));
        }
        cluster.labelled("n1", LabelKeys.DATA, value);

        assertThat(DataNote.read(cluster.swarm.node(new NodeId("n1")), services))
            .isEqualTo(expected);
      }
    }

    @Test
    void ofAFailingNode() {
      NodeChange pause =
          new NodeChange(Optional.of(Availability.PAUSE), Optional.empty(), Map.of(), Set.of());

      assertThat(
              read(
                  LabelKeys.FAILING,
                  node -> FailingNode.of(cluster.swarm.changeNode(node.id(), pause)),
                  it -> it.pause().setLabels().getOrDefault(LabelKeys.FAILING, "")))
          .extracting(FailingNode::hasFullDisk, FailingNode::isReplaced, FailingNode::alsoFailing)
          .contains(tuple(true, true, Set.of()), tuple(false, false, Set.of(new NodeId("135-m4"))));
    }

    @Test
    void ofANodeThatHasFailed() {
      assertThat(read(LabelKeys.FAILED, node -> node.time(LabelKeys.FAILED), Instant::toString))
          .contains(time("08:28:30"));
    }

    @Test
    void ofAHeldNode() {
      assertThat(read(LabelKeys.HELD, node -> node.time(LabelKeys.HELD), Instant::toString))
          .hasSize(3);
    }

    @Test
    void ofTheLastRouter() {
      assertThat(
              read(
                  LabelKeys.LAST_ROUTER,
                  node -> node.time(LabelKeys.LAST_ROUTER),
                  Instant::toString))
          .containsExactly(time("08:07:07"), time("08:02:25"));
    }

    @ParameterizedTest
    @CsvSource({"V3, 2", "V4, 2", "V5, 3", "V6, 3"})
    void ofAnEngineThatReportsItsUse(SavedFormats version, String script) {
      Map<String, String> saved =
          Json.textsAt(version.json("engine-labels.json")).stream()
              .map(label -> label.split("=", 2))
              .collect(toMap(pair -> pair[0], pair -> pair[1]));
      cluster.node(
          "n1",
          node -> {
            node.engineLabels = saved;
            node.nodeLabels.put(LabelKeys.INSTANCE, "i-000000000000001a1");
          });
      Node node = cluster.swarm.node(new NodeId("n1"));

      assertThat(node.instance()).contains(new InstanceId("i-000000000000001a1"));
      assertThat(OutOfDateNodes.of(List.of(), List.of(node), true).outdatedScripts().values())
          .singleElement()
          .asString()
          .contains("the node script is too old");
      assertThat(saved).containsEntry(LabelKeys.NODE_SCRIPT, script);
    }
  }

  /** A deployment replaces the functions in the middle of a change. */
  @Nested
  class UnderWay {
    /** The instances by the IDs that their nodes had in the saved cluster. */
    private final Map<String, InstanceId> instances = new HashMap<>();

    @ParameterizedTest
    @ValueSource(strings = {"surge", "drain"})
    void aRemovalEndsWithItsSurge(String situation) {
      restore(situation);
      InstanceId leaving = instances.get("135-m4");
      assertThat(cluster.swarm.service(APP).replicas()).hasValue(3);

      cluster.runUntilIdle();

      assertThat(cluster.asg.terminations())
          .extracting(it -> it.instance())
          .containsExactly(leaving);
      assertThat(cluster.swarm.service(APP).labels()).isEmpty();
      assertThat(cluster.swarm.serving(APP)).isEqualTo(3);
      assertThat(cluster.swarm.surges()).as("new surges").isEmpty();
    }

    /** The label names the service of a rollback, or says that a removal needs the pause. */
    @Test
    void aRemovalKeepsOnlyItsOwnPauses() {
      restore("surge");

      assertThat(Json.textsAt(SavedFormats.V3.json("labels.json"), LabelKeys.PAUSED_FOR))
          .map(
              value -> {
                Map<String, String> labels =
                    Map.of(
                        LabelKeys.PAUSED_FOR,
                        value,
                        LabelKeys.CORDONED,
                        cluster.clock.instant().toString());
                cluster.swarm.changeNode(
                    node("905-m2").id(),
                    new NodeChange(
                        Optional.of(Availability.PAUSE), Optional.empty(), labels, Set.of()));
                cluster.pass();
                return node("905-m2").availability();
              })
          .containsExactly(Availability.ACTIVE, Availability.PAUSE);
    }

    @Test
    void aRollbackEndsAndKeepsItsReason() {
      restore("rollback");
      assertThat(Removal.of(node("905-m2")).map(Removal::step)).contains(Removal.Step.ROLLBACK);

      cluster.runUntilIdle();

      assertThat(cluster.asg.terminations()).isEmpty();
      assertThat(node("905-m2").nodeLabels()).doesNotContainKey(LabelKeys.REMOVAL);
      assertThat(Rollback.of(node("905-m2")).flatMap(Rollback::service))
          .contains(new ServiceId("db"));
    }

    @Test
    void aReliefMovesItsService() {
      restore("relief");

      cluster.runUntilIdle();

      assertThat(cluster.swarm.forcedUpdates()).containsExactly(APP);
      assertThat(cluster.swarm.servingOn(node("521-m3").id()))
          .extracting(Task::service)
          .containsExactly(APP);
      assertThat(node("905-m2").isSchedulable()).isTrue();
      assertThat(node("905-m2").nodeLabels()).doesNotContainKey(Relief.LABEL);
    }

    private Node node(String saved) {
      return cluster.node(Objects.requireNonNull(instances.get(saved)));
    }

    /** Gives the cluster the saved workers, services and running tasks. */
    private void restore(String situation) {
      String text = Json.write(Json.at(SavedFormats.V3.json("under-way.json"), situation));
      for (String node : Json.objectAt(Json.parse(text), "nodes").keySet()) {
        instances.put(node, cluster.workers(1).getFirst());
        text = text.replace(node, node(node).id().value());
      }
      Object saved = Json.parse(text);
      Instant at = Instant.parse(Json.textAt(saved, "", "at"));
      Json.objectAt(saved, "services").forEach(this::restoreService);
      cluster.clock.advance(Duration.between(cluster.clock.instant(), at));
      Json.objectAt(saved, "nodes")
          .forEach(
              (id, node) ->
                  cluster.swarm.changeNode(
                      new NodeId(id),
                      new NodeChange(
                          Optional.of(
                              Availability.valueOf(
                                  Json.textAt(node, "", "availability").toUpperCase(Locale.ROOT))),
                          Optional.empty(),
                          Json.texts(Json.objectAt(node, "labels")),
                          Set.of())));
      cluster.policy("{\"relieve\": \"on\"}");
      cluster.restartController();
    }

    private void restoreService(String name, @Nullable Object saved) {
      Map<String, String> labels = Json.texts(Json.objectAt(saved, "labels"));
      int tasks = (int) Json.longAt(saved, 0, "replicas");
      Optional<Surge> surge = Surge.of(labels, tasks);
      cluster.service(
          name,
          it -> it.labels(labels).surge(surge).replicas(surge.map(Surge::replicas).orElse(tasks)));
      Optional<Instant> now = Optional.of(cluster.clock.instant());
      int slot = 0;
      for (String node : Json.textsAt(saved, "runsOn")) {
        slot++;
        cluster.task(
            new Task(
                name + slot,
                slot,
                cluster.revision(name),
                Optional.of(new NodeId(node)),
                Optional.empty(),
                Task.State.RUNNING,
                Task.State.RUNNING,
                "",
                List.of(),
                now,
                now,
                now));
      }
    }
  }
}
