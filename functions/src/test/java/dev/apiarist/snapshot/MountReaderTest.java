package dev.apiarist.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.TaskTemplate.Mount;
import dev.apiarist.json.Json;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MountReaderTest {
  @ParameterizedTest
  @CsvSource({
    "/srv/uploads, false, true",
    "/srv/uploads, true, false",
    "/etc/letsencrypt, false, true",
    "/var/lib/docker/volumes/db/_data, false, true",
    "/development, false, true",
    "/var/lib/docker/volumes, false, false",
    "/var/run/docker.sock, false, false",
    "/home/app/agent.sock, false, false",
    "/etc/localtime, false, false",
    "/dev/fuse, false, false",
    "/, false, false"
  })
  void findsTheBindMountsThatKeepFiles(String path, boolean isReadOnly, boolean keepsFiles) {
    Object mount = Json.object("Type", "bind", "Source", path, "ReadOnly", isReadOnly);
    Object template = Json.object("ContainerSpec", Json.object("Mounts", List.of(mount)));

    assertThat(MountReader.read(template))
        .filteredOn(Mount::writesToNode)
        .extracting(Mount::source)
        .isEqualTo(keepsFiles ? List.of(path) : List.of());
  }
}
