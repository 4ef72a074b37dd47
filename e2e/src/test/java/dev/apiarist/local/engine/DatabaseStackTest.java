package dev.apiarist.local.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Deploys {@code stacks/database.yml} with a real NFS server and client, see nfs-machine.sh. */
@Tag("integration")
@Tag("daily")
class DatabaseStackTest {
  @Test
  void keepsItsFilesWhenItMovesToAnotherNode() {
    assertThat(
            UserModeLinux.run(Map.of("/stacks:ro", Path.of("../stacks")), "nfs-machine.sh").lines())
        .contains(
            "first: started on the first node",
            "second: started on the first node",
            "second: started on the second node");
  }
}
