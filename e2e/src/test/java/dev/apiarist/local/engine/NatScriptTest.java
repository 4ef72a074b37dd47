package dev.apiarist.local.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the boot script of the NAT instance on a real kernel: see nat-machine.sh. */
@Tag("integration")
@Tag("daily")
class NatScriptTest {
  private static final Path SCRIPTS =
      Path.of("../infra-cdk/src/main/resources/dev/apiarist/infra/stack");
  private static final String FORWARDED = "from 172.31.0.1 the node";

  @TempDir private Path disk;

  private String boot(String kind) {
    return UserModeLinux.run(Map.of("/stack:ro", SCRIPTS, "/disk", disk), "nat-machine.sh " + kind);
  }

  @Test
  void forwardsBeforeAndAfterAReboot() {
    assertThat(boot("first")).contains("from 172.31.0.1 {\"Status\": \"SUCCESS\"", FORWARDED);

    assertThat(boot("again")).contains(FORWARDED).doesNotContain("Status");
  }

  @Test
  void saysWhyItDoesNotForward() {
    assertThat(boot("blocked"))
        .contains("FAILURE", "the NAT instance cannot forward a request: curl:", "timed out")
        .doesNotContain("SUCCESS", FORWARDED);
  }
}
