package dev.apiarist.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.stack.TestStack;
import dev.apiarist.cli.stack.engine.Swarm;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LastReleaseTextTest {
  private final TestStack stack = new TestStack();
  private final Swarm swarm = Swarm.connect(stack.engine, "shop", stack.engine.time);
  private final List<String> nodes = List.of(swarm.nodes().getFirst().id().value());

  @Test
  void showsTheCauseUntilTheNextRelease() {
    stack.deploy("web:1");
    stack.deploy("web:2", "--check=false");
    assertThat(LastReleaseText.of(swarm, nodes))
        .isEqualTo("Release 2 has failed: the check: it has exited with status 1\n");

    stack.deploy("web:3");
    assertThat(LastReleaseText.of(swarm, nodes)).isEmpty();
  }

  @Test
  void showsNoReleaseOfAnotherSwarm() {
    stack.deploy("web:1 crashes");

    assertThat(LastReleaseText.of(swarm, List.of("other"))).startsWith("With a Docker context");
  }

  @Test
  void needsNoDockerContext() {
    assertThat(LastReleaseText.of(Cluster.onAws("no-such-context", Map.of()), "shop", nodes))
        .contains("./apiarist stack releases shop");
  }
}
