package dev.apiarist.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.stack.engine.Stored;
import dev.apiarist.cli.stack.engine.Swarm;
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
    cloud.volumes.addAll(List.of("shop-1", "shop-staging-1", "shop-old-1"));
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
        .doesNotContain("staging", "shop-old");
    assertThat(shell.fail("stack releases production")).contains("no release");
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

  @Test
  void keepsAVolumeThatAnotherStackMountsAndItsPassword() throws IOException {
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

    assertThat(shell.succeed("remove production --delete-data --yes").output())
        .contains("the stack backup also uses it");

    assertThat(cloud.changes).noneMatch(it -> it.matches("Delete(Volume|Snapshot|Parameters).*"));
  }

  @Test
  void needsTheWordForFilesThatWouldBeLostWithTheirNode() throws IOException {
    cloud.start("shop", "wiki:1 volume=pages", Map.of());

    assertThat(shell.fail("remove production --yes"))
        .contains("shop_pages would be lost", "--delete-data");

    assertThat(cloud.stack().services()).contains("web", "wiki");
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
