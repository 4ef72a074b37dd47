package dev.apiarist.cli.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Task;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A deployment that would lose or damage files changes no service. */
class DataRefusalsTest extends StackScenario {
  private static final String REFUSED = "No service has changed";

  @Nested
  class DataThatIsLeftBehind {
    @ParameterizedTest
    @CsvSource({
      "volume=data,             env=A=1,                          volume shop_data behind",
      "volume=data,             volume=pgdata,                    volume shop_data behind",
      "volume=data,             volume=pgdata:/data,              volume shop_data behind",
      "volume=data,             volume=files:/data:ebs-a,         volume shop_data behind",
      "volume=data:/data:ebs-a, volume=files:/data:ebs-a,         volume shop_data behind",
      "volume=data,             volume=data:/other,               another path",
      "volume=data,             volume=data volume=logs:/data/log, would hide the files",
      "folder=/srv/db,          folder=/srv/pg,                   folder /srv/db behind",
      "volume=data,             volume=data:/data:local:type=nfs, other options",
      "volume=data,             volume=data:/data:ebs-a,          other options",
      "volume=data:/data:ebs-a, volume=data:/data:ebs-b,          would stay with ebs-a"
    })
    void isRefusedWithoutTheFlag(String before, String after, String cause) {
      start("db:1 " + before);

      assertThat(failToDeploy("db:1 " + after)).contains(cause, REFUSED);

      deploy("db:1 " + after, "--allow-empty-volumes", "--detach");
    }

    @ParameterizedTest
    @CsvSource({
      "volume=data,                                 volume=data:/data:local",
      "volume=data,                                 volume=data volume=more",
      "volume=data label=apiarist.disposable=/data, volume=cache:/data",
      "volume=data global,                          global",
      "folder=/var/log/db,                          env=A=1",
      "reads=/srv/db,                               env=A=1",
      "volume=data:/data:local:type=tmpfs,          env=A=1",
      "volume=data:/data:ebs-a:size=1GiB,           volume=data:/data:ebs-a:size=2GiB",
      "volume=data:/data:ebs-a,                     volume=new:/data:ebs-a:snapshot=snap-1",
      "volume=data:/data:ebs-a,                     volume=data:/data:ebs-b:snapshot=snap-1",
      "volume=a:/a:local:type=nfs:device=/a:o=soft, volume=b:/a:local:type=nfs:device=/a:o=hard",
      "volume=data replicas=0 label=apiarist.autoscale=false, volume=files:/data:ebs-a"
    })
    void isNotSuspectedOfAHarmlessChange(String before, String after) {
      start("db:1 " + before);

      assertThat(deploy("db:1 " + after, "--detach")).contains("Mounts");
    }

    @Test
    void aRenamedServiceDoesNotRunBesideItsFormerSelf() {
      deploy("db:1 volume=data");

      assertThat(failToDeploy("store:1 volume=data"))
          .contains("shop_db would keep writing", "--prune", REFUSED);

      deploy("store:1 volume=data", "--prune");
    }

    /** Waits for no task, because the fake nodes lack the driver for block volumes. */
    private void start(String service) {
      stack.deployByHand(service);
      stack.pass(60);
    }

    @Test
    void isRefusedWhenTheServiceIsRenamedToo() {
      deploy("db:1 volume=data");

      assertThat(failToDeploy("store:1 volume=store:/data", "--prune"))
          .contains("volume shop_data behind");
    }

    @Test
    void isNotSuspectedOfAFolderThatNoTaskHasUsed() {
      failToDeploy("db:missing folder=/svr/db", "--resolve-image=never");

      deploy("db:1 folder=/srv/db");
    }
  }

  @Nested
  class FilesThatEachTaskLoses {
    @Test
    void refusesAnAnonymousVolume() {
      assertThat(failToDeploy("db:1 anonymous=/data"))
          .contains("an anonymous volume", "\"db-data:/data\"", "apiarist.disposable: /data");

      deploy("db:1 anonymous=/data label=apiarist.disposable=/data");
    }

    @Test
    void refusesAVolumeOfTheImageThatNothingMounts() {
      stack.engine.registry.declareVolumes("db", "/data/rows/");

      assertThat(failToDeploy("db:1 volume=data")).contains("/data/rows (a VOLUME", REFUSED);

      deploy("db:1 volume=data:/data/rows");
    }

    @Test
    void acceptsSystemFoldersAndJobs() {
      stack.engine.registry.declareVolumes("web", "/tmp", "/run/web");
      stack.engine.registry.declareVolumes("psql", "/data");

      deploy("web:1 anonymous=/var/log", "psql:1 migration completes=1", "dump:1 cron image=psql");
    }

    @Test
    void saysThatAnImageCannotBeRead() {
      assertThat(deploy("db:1", "--resolve-image=never")).contains("warning: cannot read db:1");
      assertThat(deploy("db:1", "--resolve-image=never")).doesNotContain("cannot read");
    }
  }

  @Nested
  class Traps {
    @ParameterizedTest
    @CsvSource({
      "volume=data start-first,               stop-first,  two-writers",
      "folder=/srv/db start-first,            stop-first,  two-writers",
      "volume=data label=apiarist.scaleMax=3, file system, scaled-data"
    })
    void areRefusedUnlessAccepted(String words, String remedy, String trap) {
      assertThat(failToDeploy("db:1 " + words)).contains(remedy, "apiarist.accept: " + trap);

      deploy("db:1 label=apiarist.accept=" + trap + " " + words);
    }

    @ParameterizedTest
    @ValueSource(
        strings = {
          "volume=data label=apiarist.scaleMax=1",
          "volume=data start-first label=apiarist.scaleMax=3 label=apiarist.disposable=true",
          "volume=data:/data:local:type=nfs start-first label=apiarist.scaleMax=3",
          "volume=data start-first global"
        })
    void needLocalData(String words) {
      deploy("web:1 " + words);
    }

    @ParameterizedTest
    @CsvSource({"on=a, on=b", "env=A=1, env=A=1"})
    void refusesAVolumeThatServicesShareOnDifferentNodes(String one, String other) {
      String web = "web:1 volume=uploads " + one;
      String thumbnails = "thumbnails:1 volume=uploads " + other;
      String accepted = " label=apiarist.accept=shared-volume";

      assertThat(failToDeploy(web, thumbnails)).contains("shop_uploads", "accept: shared-volume");

      deploy(web + accepted, thumbnails + accepted);
    }

    @Test
    void aNewServiceJoinsTheVolumeOfAnother() {
      deploy("web:1 volume=uploads");

      deploy("web:1 volume=uploads", "thumbnails:1 volume=uploads");

      assertThat(stack.engine.swarm.containers().stream().map(Task::node).distinct()).hasSize(1);
    }
  }

  @Test
  void oneRefusalListsAllServices() {
    deploy("db:1 volume=data");

    assertThat(
            failToDeploy(
                "db:1",
                "cache:1 anonymous=/data",
                "web:1 volume=a start-first label=apiarist.scaleMax=3 label=apiarist.accept=spot"))
        .contains("shop_db: ", "shop_cache: ", "apiarist.accept: spot,two-writers,scaled-data")
        .containsOnlyOnce(REFUSED);
  }

  @Test
  void anUnchangedServiceBlocksNoFixAndNoRollback() {
    String old = "db:1 anonymous=/rows volume=data start-first label=apiarist.scaleMax=3";
    stack.engine.registry.declareVolumes("legacy", "/cache");
    stack.deployByHand(old, "web:1 image=legacy");
    stack.pass(60);

    deploy(old, "web:2");
    rollBack();

    assertThat(stack.running()).containsExactly("db:1", "web:1");
  }
}
