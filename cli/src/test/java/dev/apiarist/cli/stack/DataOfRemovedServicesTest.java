package dev.apiarist.cli.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.group.KeptDisk;
import dev.apiarist.cluster.group.KeptDisk.Names;
import dev.apiarist.data.DataNote;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A service that comes back after {@code stack rm} does not start empty by surprise. */
class DataOfRemovedServicesTest extends StackScenario {
  private static final String FLAG = "--allow-empty-volumes";
  private static final String REFUSED = "No service has changed";
  private static final String DB = "db:1 volume=data";

  @Nested
  class OnANode {
    @ParameterizedTest
    @ValueSource(strings = {"db:1 volume=pgdata:/data", "db:1"})
    void anotherVolumeIsRefusedWithoutTheFlag(String service) {
      note("b", unused("shop_data", 0));

      assertThat(failToDeploy(service)).contains("the volume shop_data behind on b", REFUSED);

      deploy(service, FLAG);
      deploy(service.replace("db:1", "db:2"));
    }

    @Test
    void oneOfTwoVolumesIsMissed() {
      note("b", unused("shop_data", 1), unused("shop_wal", 1));

      assertThat(failToDeploy(DB)).contains("the volume shop_wal behind");
    }

    @Test
    void aVolumeThatWasGivenUpEarlierIsNotMissed() {
      note("a", unused("shop_oldest", 60));
      note("b", unused("shop_old", 30), unused("shop_data", 1));

      assertThat(failToDeploy("db:1 volume=old")).contains("the volume shop_data behind");
      deploy(DB);
    }

    @Test
    void anotherServiceMayTakeTheVolume() {
      note("b", unused("shop_data", 1));

      deploy("db:1", "store:1 volume=data");
    }

    @Test
    void aCacheIsNotMissed() {
      note("b", unused("shop_data", 1));

      deploy("db:1 volume=cache label=apiarist.disposable=true");
    }
  }

  @Nested
  class OnAKeptDisk {
    @BeforeEach
    void joinACluster() {
      label("a", LabelKeys.GROUP, "workers");
    }

    @ParameterizedTest
    @ValueSource(
        strings = {DB, DB + " replicas=0", "store:1 volume=data", "db:1 volume=pgdata:/data"})
    void anEmptyStartIsRefusedWithoutTheFlag(String service) {
      keep("shop_db", "shop_data");

      assertThat(failToDeploy(service))
          .contains("vol-1", "docs/runbook.md#files-from-a-kept-disk", FLAG, REFUSED);

      deploy(service, FLAG);
    }

    @ParameterizedTest
    @CsvSource({"blog_db, blog_data", "blog_db, 'blog_data,...'", "'', ''"})
    void theDiskOfOtherServicesIsNoObstacle(String services, String sources) {
      keep(services, sources);

      deploy(DB);
    }

    @Test
    void theServiceStaysWithTheFilesThatTheRunbookHasCopied() {
      keep("shop_db", "shop_data");
      DataPin pin = DataPin.to(node("b"));

      deploy(DB + " constraint=" + pin.constraint(), FLAG);
      deploy("db:2 volume=data");

      assertThat(DataPin.of(stack.spec("db").service())).contains(pin);
    }

    @Test
    void theWaysOutStandOnceForAServiceThatStillHasItsPin() {
      deploy("db:1 on=b volume=data");
      deploy("db:2 volume=data");
      stack.engine.swarm.kill(node("b").id());
      stack.pass(60);
      stack.engine.swarm.removeNode(node("b").id(), true);
      stack.pass(60);
      keep("shop_db", "shop_data");

      assertThat(failToDeploy("db:2 volume=pgdata:/data"))
          .contains("which is gone", "the kept disk vol-1", REFUSED)
          .containsOnlyOnce("Get the files back");
    }

    @Test
    void aStoppedServiceWithoutAPinIsRefusedToo() {
      deploy(DB + " replicas=0");
      keep("shop_db", "shop_data");

      assertThat(failToDeploy(DB + " replicas=2")).contains("vol-1", REFUSED);
    }

    @Test
    void theClusterIsAskedOnlyForAServiceWhoseDataNoNodeHas() {
      deploy("files:1 volume=files");
      note("b", unused("shop_data", 1));
      stack.keptDisks =
          () -> {
            throw new AssertionError("the cluster was asked");
          };

      deploy(DB, "files:2 volume=files", "web:1", "agent:1 global volume=state");
    }

    @Test
    void aDeploymentGoesOnIfTheClusterCannotBeAsked() {
      stack.keptDisks = Optional::empty;

      assertThat(deploy(DB)).contains("warning: cannot list the cluster's kept disks", "shop_db");
    }

    private void keep(String services, String sources) {
      Map<String, String> tags =
          new KeptDisk.Contents("i-1", "gone", new Names(services), new Names(sources), false)
              .tags("bee", "vol-1");
      KeptDisk disk = new KeptDisk("vol-1", "us-east-1a", 30, Optional.empty(), tags);
      stack.keptDisks = () -> Optional.of(List.of(disk));
    }
  }

  @Test
  void aSwarmWithoutApiaristHearsNothingOfKeptDisks() {
    stack.keptDisks = Optional::empty;

    assertThat(deploy(DB)).doesNotContain("kept disk");
  }

  /** Without days, the controller has not yet seen that the service is gone. */
  private DataNote unused(String source, int days) {
    return new DataNote(
        source,
        "shop_db",
        1,
        days == 0
            ? Optional.empty()
            : Optional.of(swarm().state().now().minus(Duration.ofDays(days))));
  }

  private void note(String hostname, DataNote... notes) {
    label(hostname, LabelKeys.DATA, DataNote.labelValue(List.of(notes)).orElseThrow());
  }

  private void label(String hostname, String key, String value) {
    stack.engine.swarm.changeNode(node(hostname).id(), NodeChange.labels(Map.of(key, value)));
  }

  private Node node(String hostname) {
    return swarm().nodes().stream()
        .filter(it -> it.hostname().equals(hostname))
        .findFirst()
        .orElseThrow();
  }
}
