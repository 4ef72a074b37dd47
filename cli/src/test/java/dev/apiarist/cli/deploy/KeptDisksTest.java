package dev.apiarist.cli.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.group.KeptDisk;
import dev.apiarist.cluster.group.KeptDisk.Names;
import dev.apiarist.json.Json;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What {@code destroy} says about the disks of nodes. */
class KeptDisksTest extends UpdateScenario {
  @BeforeEach
  void createCluster() {
    createStack();
    runVersion("0.8.0");
  }

  private static Map<String, Object> disk(String id, int size, String services) {
    List<Map<String, String>> tags =
        new KeptDisk.Contents("i-22222222", "n1", new Names(services), Names.NONE, false)
            .tags("bees", id).entrySet().stream()
                .map(it -> Map.of("Key", it.getKey(), "Value", it.getValue()))
                .toList();
    return Map.of("VolumeId", id, "Size", size, "State", "available", "Tags", tags);
  }

  private void keep(List<Map<String, Object>> disks) {
    account.server.answer("DescribeVolumes", Json.write(Map.of("Volumes", disks)));
  }

  @Test
  void listsThemWithTheirCostAndTheCommandsThatDeleteThem() throws IOException {
    keep(List.of(disk("vol-1", 30, "shop_db,shop_queue"), disk("vol-2", 100, "")));

    assertThat(run(BEES, "destroy"))
        .containsSubsequence(
            "The disks of nodes with local data stay",
            "2 kept disks, for about $10.40 a month",
            "Nothing deletes them",
            "30 GiB, data of shop_db, shop_queue",
            "aws ec2 delete-volume --volume-id vol-1 --region eu-west-1\n",
            "100 GiB, contents unknown",
            "aws ec2 delete-volume --volume-id vol-2 --region eu-west-1\n")
        .doesNotContain("is deleted");
  }

  @Test
  void printsNoCommandWithoutDisks() throws IOException {
    keep(List.of());

    assertThat(run(BEES, "destroy")).doesNotContain("delete-volume");
  }

  @Test
  void printsNoCommandWhileTheClusterStillExists() throws IOException {
    keep(List.of(disk("vol-1", 30, "shop_db")));
    cdkStatus = 1;

    assertThat(run(BEES, "destroy")).doesNotContain("delete-volume");
  }

  @Test
  void saysHowToFindThemWithoutThePermissionToListThem() throws IOException {
    assertThat(run(BEES, "destroy"))
        .contains("could not be listed", "Name=tag:apiarist:kept,Values=bees", "delete-volume");
  }

  @Test
  void promisesNoDisksForAClusterWhoseFunctionsKeepNone() throws IOException {
    runVersion("0.7.0");
    keep(List.of());

    assertThat(run(BEES, "destroy"))
        .contains("Because it runs 0.7.0, all data in their local volumes is deleted")
        .doesNotContain("local data stay");
  }
}
