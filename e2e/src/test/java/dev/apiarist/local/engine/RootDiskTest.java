package dev.apiarist.local.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.apiarist.local.ec2.MachineSpec;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
class RootDiskTest {
  private static final String WRITE =
      """
      install -d -o 999 -m 700 /var/lib/docker/volumes/db/_data '/srv/my files'
      echo row >/var/lib/docker/volumes/db/_data/rows
      echo upload >'/srv/my files/photo'
      """;

  private static final String READ =
      """
      set -e
      mount -o ro /dev/disk/by-id/nvme-Amazon_Elastic_Block_Store_vol01-part1 /mnt
      trap 'umount /mnt' EXIT
      stat -c '%u %a' /mnt/var/lib/docker/volumes/db/_data
      cat /mnt/var/lib/docker/volumes/db/_data/rows '/mnt/srv/my files/photo'
      """;

  @AutoClose private final EngineFixture engine = EngineFixture.open();
  private MachineNetwork network;
  private DockerMachines machines;

  @BeforeEach
  void keepADisk() {
    network = MachineNetwork.open(engine.docker(), engine.installation());
    ImageRegistry registry =
        ImageRegistry.start(engine.docker(), network, EngineFixture.freePort());
    machines =
        new DockerMachines(engine.docker(), network, registry.address(), NameResolution.NONE);
    start("i-01");
    engine.exec("i-01", WRITE);
    machines.stopAndKeepDisk("i-01", "vol-01");
  }

  @Test
  void givesAnotherMachineTheVolumesAndFoldersWithTheirOwners() {
    assumeTrue(Files.exists(Path.of("/dev/loop-control")), "this machine has no loop devices");
    start("i-02");

    machines.disks().attach("vol-01", "i-02");

    assertThat(engine.exec("i-02", READ).lines()).containsExactly("999 700", "row", "upload");
    assertThat(machines.disks().detach("vol-01", "i-02", false)).isTrue();
    machines.disks().delete("vol-01");
    assertThat(disks()).isEmpty();
  }

  @Test
  void staysUntilItIsDeletedOrTheCloudEnds() {
    machines.stopAndKeepDisk("i-01", "vol-01");
    machines.stop("i-01");
    start("i-02");
    machines.stopAndKeepDisk("i-02", "vol-02");
    assertThat(machines.isRunning("i-01")).isFalse();
    assertThat(disks()).hasSize(2);

    machines.disks().delete("vol-01");
    assertThat(disks()).containsExactly(engine.installation().nameOf("vol-02"));

    machines.disks().close();
    assertThat(disks()).isEmpty();
  }

  /** Nothing answers at the metadata service's port, so the machine runs no user data. */
  private void start(String instance) {
    URI nothing = URI.create("http://%s:%d".formatted(network.gateway(), EngineFixture.freePort()));
    machines.start(new MachineSpec(instance, "ami-trixie", nothing));
  }

  private List<String> disks() {
    return ResourceCleanup.of(engine.docker(), engine.installation()).containers().stream()
        .filter(name -> name.contains("-vol-"))
        .toList();
  }
}
