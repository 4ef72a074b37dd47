package dev.apiarist.cli.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.data.DataNote;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deployments and rollbacks keep a single replica on the node with its data. */
class DataPinsTest extends StackScenario {
  private static final String DATA = " volume=data";
  private static final String FLAG = "--allow-empty-volumes";

  @ParameterizedTest
  @ValueSource(strings = {DATA, " folder=/srv/db"})
  void pinsAChangedServiceToTheNodeOfItsTask(String mount) {
    deploy("db:1 on=b" + mount);

    deploy("db:2" + mount);

    assertThat(pinOf("db")).contains(DataPin.to(node("b")));
    assertThat(nodeOf("db")).isEqualTo("b");
  }

  @Test
  void restartsNoServiceForAPin() {
    stack.engine.registry.requireLogin("first");
    deploy("db:1" + DATA, "--with-registry-auth");
    stack.engine.registry.requireLogin("second");

    assertThat(deploy("db:1" + DATA, "--with-registry-auth")).contains("shop_db is unchanged");
    deploy("db:1 label=team=shop" + DATA, "--with-registry-auth");

    assertThat(stack.started()).containsExactly("db:1");
  }

  @Test
  void aNewLoginRestartsNoTaskThatHasGotItsPinWhileItRan() {
    stack.engine.registry.requireLogin("first");
    deploy("db:1" + DATA, "--with-registry-auth");
    pinAsTheControllerDoes();
    stack.engine.registry.requireLogin("second");

    deploy("db:1 label=team=shop" + DATA, "--with-registry-auth");

    assertThat(stack.started()).containsExactly("db:1");
  }

  @Test
  void replicasWithFilesOfTheirOwnAreUpdatedOnlyWhereTheyCannotSwapNodes() {
    String own = " volume=data{{.Task.Slot}} replicas=";
    deploy("db:1" + own + 2);

    assertThat(failToDeploy("db:2 parallelism=2" + own + 2)).contains("{parallelism: 1}");
    assertThat(failToDeploy("db:2" + own + 3)).contains("a service of its own");
    deploy("db:2" + own + 2);
  }

  @Test
  void refusesAConstraintUnderWhichAPinnedJobWouldNeverRun() {
    deploy("dump:1 cron" + DATA);
    stack.engine.services.put(stack.spec("dump").with(DataPin.to(node("b"))).json());

    assertThat(failToDeploy("dump:1 cron on=a" + DATA)).contains("its constraints exclude", FLAG);
    deploy("dump:1 cron on=a" + DATA, FLAG);

    assertThat(pinOf("dump")).contains(DataPin.NONE);
  }

  @Test
  void aPinSetsNoLimitThatWouldBlockARollback() {
    deploy("db:1" + DATA);
    Map<String, Object> rollback = Map.of("Order", "start-first");
    Map<String, @Nullable Object> json = new HashMap<>(stack.spec("db").json());
    json.put("RollbackConfig", rollback);
    DataPin pin = DataPin.to(node("b"));

    assertThat(pin.addsLimit(service("db"))).isTrue();
    assertThat(pin.addsLimit(new Spec(json).service())).isFalse();
  }

  @Test
  void theControllersPinIsNoChange() {
    deploy("db:1" + DATA, "web:1");
    DataPin pin = pinAsTheControllerDoes();

    assertThat(deploy("db:1" + DATA, "web:1")).contains("shop_db is unchanged", "as release 1");
    assertThat(deploy("db:1" + DATA, "web:2")).contains("as release 2");
    assertThat(rollBack()).doesNotContain("shop_db stays", "warning");

    assertThat(pinOf("db")).contains(pin);
    assertThat(stack.started()).containsOnlyOnce("db:1");
  }

  @Test
  void aRollbackToAReleaseWithoutThePinKeepsIt() {
    deploy("db:1" + DATA);
    deploy("db:2" + DATA);
    DataPin pin = pinOf("db").orElseThrow();

    rollBack("--service=db");

    assertThat(stack.running()).containsExactly("db:1");
    assertThat(pinOf("db")).contains(pin);
    assertThat(service("db").constraints()).containsExactly(pin.constraint());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "db:2 volume=data label=apiarist.disposable=true",
        "db:2 label=apiarist.disposable=/data"
      })
  void removesThePinOfACache(String service) {
    deploy("db:1" + DATA);
    pinAsTheControllerDoes();

    deploy(service);

    assertThat(service("db").constraints()).isEmpty();
    assertThat(service("db").labels()).doesNotContainKeys(DataPin.LABEL, DataPin.LIMIT_LABEL);
    assertThat(service("db").currentRevision().template().maxReplicas()).isZero();
  }

  @Test
  void severalReplicasGetNoPin() {
    String words = " replicas=2 label=apiarist.accept=separate-copies" + DATA;
    deploy("db:1" + words);

    deploy("db:2" + words);

    assertThat(service("db").constraints()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {DATA, " folder=/srv/db"})
  void refusesConstraintsThatExcludeTheData(String mount) {
    deploy("db:1 on=a" + mount);
    pinAsTheControllerDoes();

    assertThat(failToDeploy("db:1 on=b" + mount)).contains("is on a", "No service has changed");

    deploy("db:1 on=b" + mount, FLAG);
    assertThat(nodeOf("db")).isEqualTo("b");
  }

  @Test
  void refusesToStopATaskThatCouldNotStartAgain() {
    deploy("db:1 on=b" + DATA);
    stack.engine.swarm.changeNode(
        node("b").id(),
        new NodeChange(Optional.of(Node.Availability.PAUSE), Optional.empty(), Map.of(), Set.of()));

    assertThat(failToDeploy("db:2" + DATA)).contains("its availability is pause");
    assertThat(stack.running()).containsExactly("db:1");
  }

  @Test
  void aRenamedServiceStaysWithItsVolume() {
    deploy("db:1 on=b" + DATA);

    deploy("store:1" + DATA, "--prune");

    assertThat(pinOf("store")).contains(DataPin.to(node("b")));
  }

  @Test
  void undoesARenameWhoseTaskCannotStart() {
    deploy("db:1" + DATA);
    String home = nodeOf("db");

    failToDeploy("store:missing" + DATA, "--prune", "--resolve-image=never");

    assertThat(stack.running()).containsExactly("db:1");
    assertThat(pinOf("db")).contains(DataPin.to(node(home)));
  }

  @Test
  void aMigrationRunsBesideTheVolumeThatItShares() {
    deploy("web:1 on=b" + DATA);
    List<String> created = new ArrayList<>();
    stack.intercept(
        call -> {
          if (call.path().equals("/services/create")) {
            created.add(call.body());
          }
          return call.sendTo(stack.engine);
        });

    deploy("web:2" + DATA, "migrate:2 migration completes=1" + DATA);

    assertThat(created)
        .singleElement()
        .asString()
        .contains("node.id==" + node("b").id())
        .doesNotContain(DataPin.LABEL);
  }

  @Nested
  class WithoutATask {
    @Test
    void aRemovedServiceFindsItsVolume() {
      note("b");

      deploy("db:1" + DATA);

      assertThat(pinOf("db")).contains(DataPin.to(node("b")));
    }

    @Test
    void aStoppedServiceFindsItsVolumeByANoteOfFormat7() {
      deploy("db:1 replicas=0" + DATA);
      stack.engine.swarm.changeNode(
          node("b").id(), NodeChange.labels(Map.of(LabelKeys.DATA, stack.id("db") + ":1")));

      deploy("db:1" + DATA);

      assertThat(pinOf("db")).contains(DataPin.to(node("b")));
    }

    @Test
    void refusesAnotherNode() {
      note("b");

      assertThat(failToDeploy("db:1 on=a" + DATA)).contains("node.id==" + node("b").id());
    }

    @Test
    void theUserChoosesBetweenTwoNodesWithTheVolume() {
      note("a");
      note("b");

      assertThat(failToDeploy("db:1" + DATA)).contains("is on a, b");
      deploy("db:1 on=b" + DATA);
    }

    private void note(String hostname) {
      String notes =
          DataNote.labelValue(List.of(new DataNote("shop_data", "shop_db", 1, Optional.empty())))
              .orElseThrow();
      stack.engine.swarm.changeNode(
          node(hostname).id(), NodeChange.labels(Map.of(LabelKeys.DATA, notes)));
    }
  }

  @Nested
  class WhenItsNodeIsGone {
    private static final String DB = "db:2" + DATA;

    @BeforeEach
    void loseTheNode() {
      deploy("db:1 on=b" + DATA, "web:1 on=a");
      deploy(DB, "web:1 on=a");
      stack.engine.swarm.kill(node("b").id());
      stack.pass(60);
      stack.engine.swarm.removeNode(node("b").id(), true);
      stack.pass(60);
    }

    @ParameterizedTest
    @ValueSource(strings = {"db:3", "store:2"})
    void aChangeIsRefusedWithBothWaysOut(String service) {
      assertThat(failToDeploy(service + DATA, "web:1 on=a", "--prune"))
          .contains("docs/runbook.md#files-from-a-kept-disk", FLAG, "No service has changed");
    }

    @ParameterizedTest
    @ValueSource(
        strings = {
          "db:2 replicas=2",
          "db:2 constraint=node.id==OTHER",
          "db:2 constraint=node.id==OTHER replicas=0",
          "store:2 replicas=2"
        })
    void aChangeThatDropsThePinIsRefusedWithoutTheFlag(String words) {
      String service = words.replace("OTHER", node("a").id().value()) + DATA;

      assertThat(failToDeploy(service, "web:1 on=a", "--prune"))
          .contains("which is gone", "files-from-a-kept-disk", "No service has changed");

      deploy(service, "web:1 on=a", "--prune", FLAG);
    }

    @ParameterizedTest
    @ValueSource(strings = {"db:2", "db:3", "db:3 constraint=node.id==OTHER"})
    void itIsDeployedOnceTheRunbookHasMovedItsPin(String words) {
      stack.engine.services.put(stack.spec("db").with(DataPin.to(node("a"))).json());
      stack.pass(60);

      deploy(words.replace("OTHER", node("a").id().value()) + DATA, "web:1 on=a");

      assertThat(nodeOf("db")).isEqualTo("a");
    }

    @Test
    void itHoldsNoOtherServiceBack() {
      var _ = stack.deploy(DB, "web:2 on=a");

      assertThat(stack.running()).containsExactly("web:2");
    }

    @Test
    void theFlagStartsItEmpty() {
      deploy(DB, "web:1 on=a", FLAG);

      assertThat(stack.running()).containsExactly("db:2", "web:1");
    }
  }

  private DataPin pinAsTheControllerDoes() {
    DataPin pin = DataPin.to(node(nodeOf("db")));
    stack.engine.services.put(stack.spec("db").with(pin).json());
    stack.pass(10);
    return pin;
  }

  private Service service(String name) {
    return stack.spec(name).service();
  }

  private Optional<DataPin> pinOf(String name) {
    return DataPin.of(service(name));
  }

  private String nodeOf(String name) {
    var live = swarm().state().find("shop_" + name).orElseThrow();
    return stack.engine.swarm.node(live.lastNodes().iterator().next()).hostname();
  }

  private Node node(String hostname) {
    return swarm().nodes().stream()
        .filter(it -> it.hostname().equals(hostname))
        .findFirst()
        .orElseThrow();
  }
}
