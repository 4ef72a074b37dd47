package dev.apiarist.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cluster.BlockVolumes.Options;
import dev.apiarist.cluster.BlockVolumes.Snapshot;
import dev.apiarist.cluster.BlockVolumes.State;
import dev.apiarist.cluster.BlockVolumes.Volume;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.group.KeptDisk;
import dev.apiarist.controller.disk.DiskNote;
import dev.apiarist.json.Json;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class VolumesCommandTest {
  private static final Instant NIGHT = Instant.parse("2026-12-24T03:10:00Z");
  private static final Volume FREE =
      new Volume(
          "vol-2",
          "us-east-1b",
          "shop_data",
          new Options(100, "io2", Optional.of(1000), ""),
          State.AVAILABLE,
          Optional.empty(),
          "",
          false,
          Instant.EPOCH);
  private static final Volume USED =
      new Volume(
          "vol-1",
          "us-east-1a",
          "shop_data",
          new Options(20, "gp3", Optional.of(4000), ""),
          State.ATTACHED,
          Optional.of(new InstanceId("i-0123456789abcdef0")),
          "/dev/xvdba",
          false,
          Instant.EPOCH);
  private static final String STATUS =
      """
      {"volumes": [{"volume": "shop_data", "zone": "us-east-1a", "id": "vol-1", "gibibytes": 20, "usedPercent": 86,
        "service": "shop_db", "state": "attached", "instance": "i-0123456789abcdef0"}]}
      """;

  private List<KeptDisk> disks = List.of();
  private Supplier<Map<String, @Nullable Object>> status = () -> Json.parseObject(STATUS);
  private Supplier<List<Snapshot>> snapshots =
      () ->
          List.of(
              new Snapshot("snap-1", "vol-1", Instant.EPOCH, true),
              new Snapshot("snap-2", "vol-1", NIGHT, true),
              new Snapshot("snap-3", "vol-1", NIGHT.plusSeconds(60), false));

  private String print(Volume... volumes) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    VolumesCommand.print(
        List.of(volumes),
        disks,
        status,
        snapshots,
        new PrintStream(out, true, StandardCharsets.UTF_8));
    return out.toString(StandardCharsets.UTF_8);
  }

  @Test
  void showsSizePlaceCostUseAndTheNewestCompleteSnapshot() {
    assertThat(print(FREE, USED))
        .startsWith(
            """
            VOLUME     ZONE        GIB  TYPE  $ A MONTH  ATTACHED TO          ID     USED  NEWEST SNAPSHOT
            shop_data  us-east-1a  20   gp3   6.60       i-0123456789abcdef0  vol-1  86%   snap-2 of 2026-12-24T03:10:00Z
            shop_data  us-east-1b  100  io2   77.50      -                    vol-2  -     none
            """);
    assertThat(print(USED.with(State.FAILED))).contains("(failed)");
  }

  @Test
  void listsKeptDisksAlsoWithoutTheCluster() {
    disks = List.of(kept("vol-7", "shop_db"), kept("vol-8", ""));
    List<DiskNote> notes =
        List.of(
            new DiskNote(disks.getFirst(), Optional.empty(), "shop_db waits for it"),
            new DiskNote(disks.getLast(), Optional.of(NIGHT), ""));
    String report = Json.write(Map.of("keptDisks", notes.stream().map(DiskNote::report).toList()));
    status = () -> Json.parseObject(report);
    String table =
        """
        KEPT DISK  ZONE        GIB  $ A MONTH  SERVICES    DELETED
        vol-7      us-east-1a  30   2.40       shop_db     not while shop_db waits for it
        vol-8      us-east-1a  30   2.40       none noted  after 2026-12-24T03:10:00Z
        """;

    assertThat(print()).contains(table, "docs/runbook.md#files-from-a-kept-disk");
    assertThat(KeptDiskText.note(status.get()))
        .startsWith("Note: 2 disks of former nodes are kept, for about $4.80 a month")
        .contains(table);

    status =
        () -> {
          throw new CommandException("no such stack");
        };
    assertThat(print()).containsPattern("vol-7 .* shop_db +unknown");
  }

  private static KeptDisk kept(String id, String services) {
    return new KeptDisk(
        id, "us-east-1a", 30, Optional.empty(), Map.of(KeptDisk.SERVICES_TAG, services));
  }

  @Test
  void writesJson() {
    assertThat(VolumesCommand.json(List.of(FREE, USED), disks, status, snapshots))
        .isEqualToIgnoringWhitespace(
            """
            {"volumes": [
              {"volume": "shop_data", "id": "vol-1", "zone": "us-east-1a", "gibibytes": 20, "type": "gp3", "failed": false,
               "instance": "i-0123456789abcdef0", "usedPercent": 86, "dollarsPerMonth": 6.6,
               "newestSnapshot": {"id": "snap-2", "at": "2026-12-24T03:10:00Z"}},
              {"volume": "shop_data", "id": "vol-2", "zone": "us-east-1b", "gibibytes": 100, "type": "io2", "failed": false,
               "instance": null, "usedPercent": null, "dollarsPerMonth": 77.5, "newestSnapshot": null}],
             "keptDisks": []}
            """);
    assertThat(VolumesCommand.json(List.of(), disks, status, snapshots))
        .isEqualTo("{\"volumes\":[],\"keptDisks\":[]}");
  }

  @Test
  void leavesOutWhatItCannotRead() {
    status =
        () -> {
          throw new CommandException("no answer");
        };
    snapshots =
        () -> {
          throw new DependencyException(ErrorCode.ACCESS_DENIED, "not authorized");
        };

    assertThat(print(USED)).contains("USED\n", "vol-1  ?\n", "not reported");
  }

  @Test
  void theStatusShowsTheUseToo() {
    assertThat(StatusText.of(Json.object("status", status.get()), "", it -> it, it -> it))
        .containsPattern("shop_data +us-east-1a +shop_db +attached +20 +86%");
  }

  @Test
  void saysHowToGetOneWhenThereIsNone() {
    assertThat(print()).contains("docs/data.md");
  }
}
