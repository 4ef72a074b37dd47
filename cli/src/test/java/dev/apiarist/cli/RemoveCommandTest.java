package dev.apiarist.cli;

import static java.util.regex.Matcher.quoteReplacement;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.stack.engine.Stored;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cluster.Node;
import dev.apiarist.fake.FakeSwarm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class RemoveCommandTest {
  private static final String WITH_DATA =
      ProjectShell.STACK_FILE.replace(
          "services:\n",
          """
          volumes: {data: {name: "${STACK}-{{.Task.Slot}}", driver: ebs-a}}
          services:
            db: {image: db, volumes: ["data:/data"], deploy: {labels: {apiarist.queue: "${STACK}-jobs"}}}
          """);

  @AutoClose private static ProjectShell shell;

  @BeforeAll
  static void open(@TempDir Path folder) throws IOException {
    shell = new ProjectShell(folder);
  }

  private FakeCloud cloud;

  @BeforeEach
  void deployBothDestinations() throws IOException {
    shell.reset();
    cloud = shell.onAws;
    shell.write("stack.yml", WITH_DATA);
    cloud.stack().deploy("web:1");
    cloud.start("shop-staging", "web:1", Map.of());
    cloud.networks.add("back");
    cloud.volumes.addAll(List.of("shop-1", "shop-staging-1", "blog_data"));
    cloud.queues.addAll(List.of("shop-jobs", "shop-jobs-dead-letters", "shop-staging-jobs"));
    Stream.of("/shop/db-app", "/shop/maps", "/shop-staging/db-app")
        .forEach(it -> cloud.parameters.put(it, "value"));
  }

  @Test
  void removesOnlyItsStackAndListsWhatStays() throws IOException {
    String output = shell.succeed("remove production --yes").output();

    assertThat(cloud.stack().services()).containsExactly("shop-staging_web");
    assertThat(cloud.networks).isEmpty();
    assertThat(cloud.changes).isEmpty();
    assertThat(output)
        .containsPattern("the volume shop-1 .* 1\\.60")
        .contains(
            "the queue shop-jobs",
            "the secret /shop/db-app",
            "./apiarist remove production --delete-data")
        .doesNotContain("staging", "blog");
    assertThat(shell.fail("stack releases production")).contains("no release");
  }

  @ParameterizedTest
  @CsvSource({"running", "starting"})
  void waitsForATaskThatStillFinishesItsJob(String state) throws IOException {
    cloud.stoppingState = state;
    cloud.stoppingReads.set(3);

    assertThat(shell.succeed("remove production --yes").output()).contains("tasks are stopping");

    assertThat(cloud.stoppingReads).hasNegativeValue();
  }

  @Test
  void waitsForATaskWhoseNodeIsUnknownAfterAChangeOfLeader() throws IOException {
    FakeSwarm swarm = cloud.stack().engine.swarm;
    cloud.whileStopping = () -> swarm.state(swarm.nodes().getFirst().id(), Node.State.UNKNOWN);
    cloud.stoppingReads.set(4);

    shell.succeed("remove production --yes");

    assertThat(cloud.stoppingReads).hasNegativeValue();
  }

  @Test
  void deletesNothingIfAnotherStackHasBegunToUseTheDataMeanwhile() throws IOException {
    cloud.whileStopping = this::startAReaderOfTheVolume;
    cloud.stoppingReads.set(1);

    assertThat(shell.fail("remove production --delete-data --yes"))
        .contains("no data was deleted", "the stack backup also uses it");

    assertThat(cloud.changes).isEmpty();
  }

  @Test
  void changesNothingWithoutConsent() throws IOException {
    assertThat(shell.fail("remove production --delete-data"))
        .contains("and delete its data?", "add --yes");
    assertThat(shell.succeed("remove production --delete-data --dry-run").output())
        .contains("DELETED FOR GOOD");

    assertThat(cloud.stack().services()).contains("web");
    assertThat(cloud.changes).isEmpty();
  }

  @Test
  void deletesOnlyItsOwnDataAndWaitsForTheVolumeAlsoInASecondRun() throws IOException {
    shell.succeed("remove production --yes");
    cloud.attachedReads.set(2);

    shell.succeed("remove production --delete-data --yes");

    assertThat(cloud.changes)
        .containsExactly(
            "DeleteSnapshot snap-shop-1",
            "DeleteVolume vol-shop-1",
            "DeleteQueue shop-jobs",
            "DeleteAlarms",
            "DeleteQueue shop-jobs-dead-letters",
            "DeleteParameters /shop/db-app");
  }

  private void startAReaderOfTheVolume() {
    Object options = Map.of("DriverConfig", Map.of("Name", "ebs-a"));
    Object mount =
        Map.of(
            "Type",
            "volume",
            "Source",
            "shop-1",
            "Target",
            "/data",
            "ReadOnly",
            true,
            "VolumeOptions",
            options);
    cloud.start("backup", "copy:1", Map.of("Mounts", List.of(mount)));
  }

  @Test
  void keepsAVolumeThatAnotherStackMountsAndItsPassword() throws IOException {
    startAReaderOfTheVolume();

    assertThat(shell.succeed("remove production --delete-data --yes").output())
        .contains("the stack backup also uses it");

    assertThat(cloud.changes).noneMatch(it -> it.matches("Delete(Volume|Snapshot|Parameters).*"));
  }

  @Test
  void filesOnANodeNeedAWordThatDeletesNothing() throws IOException {
    cloud.start("shop", "wiki:1 volume=pages", Map.of());

    assertThat(shell.fail("remove production --yes"))
        .contains("shop_pages would be lost", "--allow-empty-volumes")
        .doesNotContain("--delete-data");
    assertThat(shell.fail("remove production --delete-data --yes")).contains("would be lost");
    assertThat(cloud.stack().services()).contains("web", "wiki");

    shell.succeed("remove production --allow-empty-volumes --yes");

    assertThat(cloud.stack().services()).containsExactly("shop-staging_web");
    assertThat(cloud.changes).isEmpty();
  }

  @Test
  void keepsEverySecretWhileFilesStay() throws IOException {
    shell.write("stack.yml", WITH_DATA.replace("\"data:/data\"", "\"/srv/files:/data\""));
    cloud.volumes.clear();
    cloud.parameters.put("/shop/live", "the key that encrypts the files");

    shell.succeed("remove production --delete-data --yes");

    assertThat(cloud.parameters).containsKeys("/shop/db-app", "/shop/live");
  }

  /** The cloud has all volumes in the zone a. */
  @ParameterizedTest
  @CsvSource({
    "'name: \"${STACK}_new\", driver: ebs-a', shop_old",
    "'name: \"${STACK}_data\", driver: ebs-b', shop_data",
    "'name: \"db-{{.Task.Slot}}-${STACK}\", driver: ebs-a', db-old-shop",
    "'name: \"${STACK}_files\"', shop_old"
  })
  void listsAndKeepsAVolumeThatItMayHaveMounted(String declared, String volume) throws IOException {
    shell.write("stack.yml", WITH_DATA.replaceFirst("name: .*ebs-a", quoteReplacement(declared)));
    cloud.volumes.clear();
    cloud.volumes.addAll(List.of(volume, "shop-staging_old", "blog_data"));

    assertThat(shell.succeed("remove production --delete-data --yes").output())
        .containsPattern("the volume " + volume + " .* 1\\.60.* no service mounts it")
        .doesNotContain("staging", "blog");

    assertThat(cloud.changes).noneMatch(it -> it.matches("Delete(Volume|Snapshot|Parameters).*"));
  }

  @Test
  void keepsWhatHasTheStacksNameOnlyInTheMiddleOfItsOwn() throws IOException {
    shell.write(
        "stack.yml",
        WITH_DATA
            .replace("${STACK}-{{.Task.Slot}}", "old-${STACK}-data")
            .replace("${STACK}-jobs", "mail-${STACK}-jobs"));
    cloud.volumes.clear();
    cloud.volumes.add("old-shop-data");
    cloud.queues.add("mail-shop-jobs");

    assertThat(shell.succeed("remove production --delete-data --yes").output())
        .contains("old-shop-data", "mail-shop-jobs", "does not begin with");

    assertThat(cloud.changes).isEmpty();
  }

  @Test
  void refusesWhileAnotherServiceUsesItsConfigs() throws IOException {
    Swarm swarm = Swarm.connect(cloud.stack().engine, "shop", cloud.stack().engine.time);
    String config = swarm.stored(Stored.CONFIGS).getFirst().id();
    cloud.start(
        "tools",
        "copy:1",
        Map.of("Configs", List.of(Map.of("ConfigID", config, "ConfigName", "c"))));

    assertThat(shell.fail("remove production --yes")).contains("tools_copy uses");

    assertThat(cloud.stack().services()).contains("web");
  }
}
