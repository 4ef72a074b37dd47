package dev.apiarist.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Node;
import dev.apiarist.controller.volume.VolumeNote;
import dev.apiarist.controller.volume.VolumeNote.Handling;
import dev.apiarist.controller.volume.VolumeRequests;
import dev.apiarist.json.Json;
import dev.apiarist.store.ControllerMemory;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends a node's volume driver the calls of the engine. Programs that mount disks are fakes. */
@Tag("slow")
class VolumeDriverTest {
  private static final String VOLUME = "vol-00000000000000abc";
  private static final long SECOND_SUPERBLOCK = 32768L * 4096;
  private static final Handling BLANK = new Handling(true, 1, "");
  private static final String MKFS =
      Machine.call("mkfs.ext4") + Machine.find("mkfs.ext4") + " \"$@\"\n";

  @AutoClose private static BootTestCluster cluster;
  private static Machine worker;
  private static String driver;

  /** For how many seconds the next calls have lasted. */
  private int age;

  /** The driver's program on the machine. */
  private String program = "usr/local/sbin/apiarist-volumes";

  private boolean isControllerDown;

  /** All tests use these machines, because a boot takes seconds. */
  @BeforeAll
  static void boot(@TempDir Path directory) throws IOException {
    cluster = new BootTestCluster(directory);
    cluster.addVolumes();
    Machine manager = cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst();
    worker = cluster.launch("data", Node.Role.WORKER, 1, Map.of()).getFirst();
    driver = "ebs-" + worker.instance.zone();
    for (Machine machine : List.of(manager, worker)) {
      machine.systemd("debian-13");
      addPrograms(machine);
      Commands.Result result = machine.boot();
      assertThat(result.status()).as(result.output()).isZero();
    }
  }

  private static void addPrograms(Machine machine) throws IOException {
    machine.program("mkfs.ext4", MKFS);
    machine.program("sleep", "exec " + Machine.find("sleep") + " 0.02");
    for (String program : List.of("mount", "umount", "mountpoint", "e2fsck", "resize2fs", "sync")) {
      machine.program(program, Machine.call(program));
    }
    for (String program : List.of("chown", "dd", "flock", "od", "rmdir", "sort", "wc")) {
      machine.program(program, "exec " + Machine.find(program) + " \"$@\"");
    }
  }

  @BeforeEach
  void forgetVolumes() throws IOException {
    Files.writeString(
        worker.root.resolve("forget"),
        "cd $APIARIST_ROOT; rm -rf var/lib/apiarist/volumes run/apiarist-volumes run/docker.pid"
            + " dev/disk calls.log");
    assertThat(worker.run("forget").status()).isZero();
    cluster.leases.clear();
    addPrograms(worker);
  }

  private Map<String, @Nullable Object> send(String call, String body) throws IOException {
    Files.writeString(
        worker.root.resolve("request"),
        "POST /%s HTTP/1.1\r\nHost: plugin\r\nContent-Length: %d\r\n\r\n%s"
            .formatted(call, body.length(), body));
    Files.writeString(
        worker.root.resolve("call"),
        "SECONDS="
            + age
            + " bash \"$APIARIST_ROOT/"
            + program
            + "\" <\"$APIARIST_ROOT/request\""
            + " 2>/dev/null");
    String[] response = runCall().split("\r\n\r\n", 2);
    assertThat(response[0]).startsWith("HTTP/1.1 200 OK");
    assertThat(response[0]).contains("Content-Length: " + response[1].length());
    return Json.parseObject(response[1]);
  }

  /** Plays the controller meanwhile, which ends the blank state when a node waits for that. */
  private String runCall() throws IOException {
    try (ScheduledExecutorService controller = Executors.newSingleThreadScheduledExecutor()) {
      Future<?> _ = controller.scheduleWithFixedDelay(this::markUsed, 0, 20, TimeUnit.MILLISECONDS);
      Commands.Result result = worker.run("call");
      assertThat(result.status()).as(result.output()).isZero();
      return result.output();
    }
  }

  private void markUsed() {
    synchronized (cluster) {
      ControllerMemory memory = cluster.clients().memory();
      if (!isControllerDown && memory.has(VolumeRequests.VOLUME_WANTED, VOLUME)) {
        memory.forget(VolumeRequests.VOLUME_WANTED, VOLUME);
        note(Handling.PLAIN);
      }
    }
  }

  private void note(Handling handling) {
    cluster.note(
        worker.instance.zone(),
        new VolumeNote(VOLUME, worker.instance.id().value(), "", false, false, "db", 1, handling));
  }

  private Map<String, @Nullable Object> call(String call) throws IOException {
    return call(call, "c0ffee");
  }

  private Map<String, @Nullable Object> call(String call, String mount) throws IOException {
    return send("VolumeDriver." + call, "{\"Name\":\"shop_data\",\"ID\":\"%s\"}".formatted(mount));
  }

  private Path folder() {
    return worker.root.resolve("var/lib/apiarist/volumes/shop_data");
  }

  private void note(String instance, String reason, boolean isRefused) {
    cluster.note(worker.instance.zone(), new VolumeNote(VOLUME, instance, reason, isRefused));
  }

  /** Attaches a new volume. Like an encrypted one, it reads as random bytes. */
  private Path attach() throws IOException {
    Path disk = attachZeros();
    Random random = new Random(1);
    byte[] bytes = new byte[1 << 20];
    for (long start : List.of(0L, SECOND_SUPERBLOCK)) {
      random.nextBytes(bytes);
      write(disk, start, bytes);
    }
    return disk;
  }

  private static void write(Path disk, long start, byte[] bytes) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(disk.toFile(), "rw")) {
      file.seek(start);
      file.write(bytes);
    }
  }

  private Path attachZeros() throws IOException {
    note(BLANK);
    Path disks = Files.createDirectories(worker.root.resolve("dev/disk/by-id"));
    Path disk = disks.resolve("nvme-Amazon_Elastic_Block_Store_vol00000000000000abc");
    try (RandomAccessFile file = new RandomAccessFile(disk.toFile(), "rw")) {
      file.setLength(1L << 30);
    }
    return disk;
  }

  private List<String> formats() throws IOException {
    return worker.lines("calls.log").stream().filter(line -> line.startsWith("mkfs")).toList();
  }

  @Test
  void isListedAfterEachStartOfTheEngine() throws IOException {
    assertThat(worker.file("etc/systemd/system/apiarist-volumes.socket"))
        .contains("ListenStream=/run/docker/plugins/" + driver + ".sock", "Accept=yes");
    assertThat(worker.file("etc/systemd/system/docker.service.d/20-apiarist-volumes.conf"))
        .contains("ExecStartPost=-/usr/bin/curl ", "/volumes");
    assertThat(send("Plugin.Activate", ""))
        .isEqualTo(Map.of("Implements", List.of("VolumeDriver")));
  }

  /**
   * Containers stop late. Then systemd refuses to start what a target or slice conflicts with, and
   * connections to sockets that are about to stop.
   */
  @Test
  void isThereWhileTheMachineShutsDown() throws IOException {
    assertThat(worker.file("etc/systemd/system/apiarist-volumes.socket"))
        .contains("DefaultDependencies=no\n");
    assertThat(worker.file("etc/systemd/system/apiarist-volumes@.service"))
        .contains("DefaultDependencies=no\n", "Slice=system.slice\n");
  }

  /** systemd would keep a unit for each call that fails. */
  @Test
  void leavesNoFailedUnits() throws IOException {
    assertThat(call("List")).isEqualTo(call("List"));
    assertThat(worker.file("etc/systemd/system/apiarist-volumes@.service"))
        .contains("CollectMode=inactive-or-failed\n[Service]");
  }

  @Test
  void growsAFileSystemWhenTheKernelReportsALargerDisk() throws IOException {
    assertThat(worker.file("etc/udev/rules.d/90-apiarist-volumes.rules"))
        .isEqualTo(
            """
            ACTION=="change", SUBSYSTEM=="block", ENV{RESIZE}=="1", RUN+="/bin/sh -c \
            'grep -q ^/dev/%k./var/lib/apiarist/volumes/ /proc/mounts && /sbin/resize2fs /dev/%k'"
            """);
  }

  @Test
  void remembersVolumesUntilTheyAreRemoved() throws IOException {
    assertThat(call("Get")).containsEntry("Err", "no such volume");
    assertThat(call("Create")).isEmpty();

    Map<String, String> volume =
        Map.of("Name", "shop_data", "Mountpoint", folder().resolve("apiarist-data").toString());
    assertThat(call("Get")).isEqualTo(Map.of("Volume", volume));
    assertThat(call("List")).isEqualTo(Map.of("Volumes", List.of(volume)));

    assertThat(call("Remove")).isEmpty();
    assertThat(call("List")).isEqualTo(Map.of("Volumes", List.of()));
  }

  @Test
  void refusesNamesThatLeaveItsFolder() throws IOException {
    assertThat(send("VolumeDriver.Create", "{\"Name\":\"../../etc\"}"))
        .containsEntry("Err", "its name is invalid");
    assertThat(worker.root.resolve("var/lib/apiarist/volumes")).isEmptyDirectory();
  }

  /** The engine would give each task another one. */
  @Test
  void refusesVolumesWithoutAName() throws IOException {
    assertThat(send("VolumeDriver.Create", "{\"Name\":\"%s\"}".formatted("0f".repeat(32))))
        .extractingByKey("Err")
        .asString()
        .startsWith("the mount has no source");
  }

  @Nested
  class Mount {
    @BeforeEach
    void create() throws IOException {
      call("Create");
    }

    @Test
    void createsAFileSystemOnlyOnANewDisk() throws IOException {
      Path disk = attach();

      for (int mount = 0; mount < 2; mount++) {
        assertThat(call("Mount"))
            .isEqualTo(Map.of("Mountpoint", folder().resolve("apiarist-data").toString()));
        call("Unmount");
      }

      assertThat(folder().resolve("apiarist-data")).isDirectory();
      assertThat(worker.lines("calls.log"))
          .containsSequence(
              formats().getFirst(),
              "e2fsck -p " + disk,
              "umount -l " + folder(),
              "mount -t ext4 " + disk + " " + folder(),
              "resize2fs " + disk);
      assertThat(formats()).singleElement().asString().contains(" -O none,has_journal,");
      assertThat(checkFileSystem(disk).status()).isZero();
    }

    private Commands.Result checkFileSystem(Path disk) throws IOException {
      worker.program("check", Machine.find("e2fsck") + " -fn " + disk);
      return worker.run("path/check");
    }

    @Test
    void formatsRandomBytesWithTheMagicNumberOfExt4() throws IOException {
      write(attach(), 1024 + 56, new byte[] {0x53, (byte) 0xef});

      assertThat(call("Mount")).containsKey("Mountpoint");

      assertThat(formats()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void formatsADiskThatIsNotBlankOnlyAfterTheCommandInItsError(boolean hasZeros)
        throws IOException {
      Path _ = hasZeros ? attachZeros() : attach();
      note(Handling.PLAIN);

      assertThat(call("Mount"))
          .extractingByKey("Err")
          .asString()
          .endsWith(
              "aws ec2 create-tags --resources "
                  + VOLUME
                  + " --tags Key=apiarist:blank,Value=true");
      assertThat(formats()).isEmpty();
      assertThat(isWritten()).isTrue();

      note(BLANK);
      assertThat(call("Mount")).containsKey("Mountpoint");
    }

    @Test
    void waitsUntilTheVolumeIsNoLongerBlank() throws IOException {
      attach();
      isControllerDown = true;
      age = 100;

      assertThat(call("Mount")).extractingByKey("Err").asString().contains("its first use");
      assertThat(worker.lines("calls.log")).noneMatch(line -> line.startsWith("mount "));

      isControllerDown = false;
      age = 0;
      assertThat(call("Mount")).containsKey("Mountpoint");
      assertThat(formats()).hasSize(1);
    }

    @Test
    void keepsTheFileSystemThatADriverOfVersion02Created() throws IOException {
      Path disk = attachZeros();
      String current = program;
      useDriverOfVersion02();
      assertThat(call("Mount")).containsKey("Mountpoint");
      call("Unmount");
      program = current;

      assertThat(call("Mount")).containsKey("Mountpoint");
      call("Unmount");
      write(disk, 0, new byte[4096]);
      write(disk, SECOND_SUPERBLOCK, new byte[4096]);

      assertThat(call("Mount")).containsKey("Err");
      assertThat(formats()).hasSize(1);
    }

    /** That driver formats every disk that has the mark of an unfinished mkfs. */
    @Test
    void leavesNoMarkForADriverOfVersion02() throws IOException {
      attach();
      worker.program("mkfs.ext4", MKFS + "exit 1");
      assertThat(call("Mount")).containsKey("Err");
      assertThat(call("Mount")).containsKey("Mountpoint");
      call("Unmount");
      useDriverOfVersion02();

      assertThat(call("Mount")).containsKey("Mountpoint");

      assertThat(formats()).hasSize(1);
    }

    /** Its functions replace those of the installed program. */
    private void useDriverOfVersion02() throws IOException {
      String old = ScriptFiles.read("volumes-0.2.sh").replace("@VOLUME_DRIVER@", driver);
      Files.writeString(
          worker.root.resolve("old-driver"),
          worker.file(program).replace("\nanswer_engine\n", "\n" + old + "answer_engine\n"));
      program = "old-driver";
    }

    @Test
    void createsTheFileSystemAgainAfterAPowerCut() throws IOException {
      attach();
      // mkfs writes the first superblock last.
      worker.program("mkfs.ext4", MKFS + clear("\"${@: -1}\"", 4096) + "exit 1");
      assertThat(call("Mount")).containsKey("Err");
      worker.program("mkfs.ext4", MKFS);

      assertThat(call("Mount")).containsKey("Mountpoint");

      assertThat(formats()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 4096, 1 << 20})
    void neverFormatsADiskWithASuperblockEvenIfItIsCalledBlank(int bytes) throws IOException {
      Path disk = attach();
      call("Mount");
      worker.program("clear", clear(disk.toString(), bytes));
      worker.run("path/clear");
      call("Unmount");
      note(BLANK);

      call("Mount");

      assertThat(formats()).hasSize(1);
    }

    private static String clear(String disk, int bytes) {
      return "head -c %d /dev/zero | dd of=%s conv=notrunc status=none\n".formatted(bytes, disk);
    }

    @Test
    void neverFormatsADiskThatCannotBeRead() throws IOException {
      attach();
      worker.program("dd", "[[ $1 == of=* ]]");

      call("Mount");

      assertThat(formats()).isEmpty();
    }

    @Test
    void writesItsFilesToTheDiskBeforeItEnds() throws IOException {
      attach();
      call("Mount");
      cluster.outage(503, 503);

      assertThat(call("Unmount")).isEmpty();

      assertThat(worker.lines("calls.log"))
          .endsWith("sync -f " + folder(), "umount -l " + folder());
      assertThat(isWritten()).isTrue();
    }

    /** It mounts the volumes of a running container once more, with the same ID. */
    @Test
    void staysMountedAfterDockerCp() throws IOException {
      attach();
      Map<String, @Nullable Object> mounted = call("Mount");

      assertThat(call("Mount")).isEqualTo(mounted);
      assertThat(call("Unmount")).isEmpty();

      assertThat(worker.lines("calls.log")).noneMatch(line -> line.startsWith("sync"));
      assertThat(isWritten()).isFalse();
      call("Unmount");
      assertThat(isWritten()).isTrue();
    }

    private void attachFormatted() throws IOException {
      attach();
      call("Mount");
      call("Unmount");
    }

    @Test
    void admitsEachMountOfOneTaskButNoMore() throws IOException {
      attachFormatted();
      note(new Handling(false, 2, ""));
      age = 100;

      assertThat(call("Mount", "a1")).containsKey("Mountpoint");
      assertThat(call("Mount", "a2")).containsKey("Mountpoint");
      assertThat(call("Mount", "b1")).extractingByKey("Err").asString().endsWith("still uses it");

      call("Unmount", "a2");
      assertThat(isWritten()).isFalse();
      call("Unmount", "a1");
      assertThat(isWritten()).isTrue();
    }

    @Test
    void isUndoneWhenTheEngineRestartsMeanwhile() throws IOException {
      attach();
      worker.program("mount", "echo 2 >$APIARIST_ROOT/run/docker.pid");

      assertThat(call("Mount")).containsEntry("Err", "the engine has restarted");

      assertThat(isWritten()).isTrue();
      addPrograms(worker);
      age = 100;
      assertThat(call("Mount", "decaf")).containsKey("Mountpoint");
    }

    @ParameterizedTest
    @ValueSource(strings = {"mkfs.ext4", "mount"})
    void releasesTheVolumeWhenAProgramFails(String failing) throws IOException {
      attach();
      worker.program(failing, "echo failed; exit 4");

      assertThat(call("Mount")).extractingByKey("Err").asString().endsWith("failed");

      assertThat(isWritten()).isTrue();
    }

    /** REX-Ray keeps files in the folder {@code data}. */
    @Test
    void takesTheFilesOfARestoredVolumeFromTheNamedFolder() throws IOException {
      attachFormatted();
      Files.delete(folder().resolve("apiarist-data"));
      note(new Handling(false, 1, "data"));
      assertThat(call("Mount")).containsEntry("Err", "its snapshot has no folder data");
      Files.writeString(Files.createDirectory(folder().resolve("data")).resolve("rows"), "kept");

      call("Mount");

      assertThat(folder().resolve("apiarist-data/rows")).hasContent("kept");
    }

    private boolean isWritten() {
      return cluster
          .clients()
          .memory()
          .get(VolumeRequests.VOLUME_WRITTEN, worker.instance.zone() + "/shop_data")
          .isPresent();
    }

    @Test
    void waitsForTheLastTaskOnTheSameNode() throws IOException {
      attach();
      call("Mount");
      cluster.responses.clear();
      worker.program("sleep", "rm $APIARIST_ROOT/run/apiarist-volumes/shop_data.mounts");

      assertThat(call("Mount", "decaf")).containsKey("Mountpoint");

      assertThat(cluster.responses).containsExactly("volume 200", "volume 200");
    }

    /** It has ended the containers of the killed one, but does not unmount their volumes. */
    @Test
    void isFreeWhenANewEngineStarts() throws IOException {
      attach();
      call("Mount");
      startEngine();
      cluster.responses.clear();

      assertThat(call("Mount", "decaf")).containsKey("Mountpoint");

      assertThat(cluster.responses).containsExactly("volume 200");
    }

    @Test
    void isReleasedWhenANewEngineStartsWithoutItsTask() throws IOException {
      attach();
      call("Mount");
      call("List");
      assertThat(isWritten()).isFalse();
      startEngine();

      call("List");

      assertThat(isWritten()).isTrue();
      assertThat(worker.lines("calls.log"))
          .endsWith("sync -f " + folder(), "umount -l " + folder());
    }

    private void startEngine() throws IOException {
      Path started = Files.writeString(worker.root.resolve("run/docker.pid"), "1");
      Files.setLastModifiedTime(started, FileTime.from(Instant.now().plusMillis(1)));
    }

    /** Then the engine has given up, and will not unmount it. */
    @Test
    void isUndoneAfterTwoMinutes() throws IOException {
      attachFormatted();
      age = 120;

      assertThat(call("Mount")).containsEntry("Err", "its mount took too long");

      assertThat(isWritten()).isTrue();
      age = 0;
      assertThat(call("Mount", "decaf")).containsKey("Mountpoint");
    }

    @Test
    void asksUntilTheVolumeIsAttached() throws IOException {
      attachFormatted();
      cluster.responses.clear();
      cluster.outage(202, 503);

      assertThat(call("Mount")).containsKey("Mountpoint");

      assertThat(cluster.responses).containsExactly("volume 202", "volume 503", "volume 200");
    }

    @Test
    void movesTheFilesOfARestoredVolumeToTheFolderOfContainers() throws IOException {
      attach();
      Files.createDirectory(folder().resolve("lost+found"));
      Files.writeString(folder().resolve(".hidden"), "kept");

      call("Mount");

      assertThat(folder().resolve("apiarist-data/.hidden")).hasContent("kept");
      assertThat(folder()).isDirectoryNotContaining("glob:**/.hidden");
      assertThat(folder().resolve("lost+found")).exists();
    }

    @Test
    void reportsWhyEc2Refuses() throws IOException {
      note("", "AttachmentLimitExceeded: it has \"28\" volumes", true);

      assertThat(call("Mount"))
          .extractingByKey("Err")
          .asString()
          .startsWith("AttachmentLimitExceeded: it has '28' volumes");
      assertThat(worker.lines("calls.log")).isEmpty();
    }

    @Test
    void keepsADamagedFileSystem() throws IOException {
      attach();
      worker.program("e2fsck", "echo 'UNEXPECTED INCONSISTENCY'; exit 4");

      assertThat(call("Mount")).extractingByKey("Err").asString().contains("run e2fsck");

      assertThat(isWritten()).as("it stays attached for the repair").isFalse();
      assertThat(worker.lines("calls.log")).noneMatch(line -> line.startsWith("mount "));
    }
  }
}
