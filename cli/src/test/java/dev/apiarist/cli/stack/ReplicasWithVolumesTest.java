package dev.apiarist.cli.stack;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What cannot work with a volume is refused before the first write. */
class ReplicasWithVolumesTest extends StackScenario {
  private static final String BLOCK = "volume=media:/media:ebs-a";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        BLOCK
            + " replicas=2 | it has 2 replicas, but its block volume shop_media can have only one task",
        BLOCK + " start-first | set update_config.order to stop-first",
        "volume=media replicas=2 | apiarist.accept: separate-copies"
      })
  void refusesANewService(String words, String message) {
    assertThat(failToDeploy("web:1 " + words, "--dry-run")).contains(message);
    assertThat(failToDeploy("web:1 " + words)).contains(message);

    assertThat(stack.services()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {BLOCK, "volume=media"})
  void refusesASecondReplica(String volume) {
    stack.deployByHand("web:1 " + volume);

    assertThat(failToDeploy("web:1 replicas=2 " + volume)).contains("replicas to 1");

    assertThat(stack.spec("web").service().replicas()).hasValue(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "volume=media label=apiarist.accept=separate-copies",
        "volume=media label=apiarist.disposable=/media",
        "volume=media-{{.Task.Slot}}:/media",
        "volume=media-{{.Task.Slot}}:/media:ebs-a",
        "volume=media:/media:local:type=nfs"
      })
  void acceptsReplicasThatAreMeantToHaveTheirFiles(String words) {
    assertThat(deploy("web:1 replicas=2 " + words, "--dry-run")).contains("will be created");
  }

  @Test
  void acceptsReplicasOnOneNode() {
    String node = stack.engine.swarm.nodes().getFirst().hostname();

    deploy("web:1 replicas=2 volume=media on=" + node);

    assertThat(stack.running()).hasSize(2);
  }

  @Test
  void leavesAnUnchangedServiceAlone() {
    stack.deployByHand("web:1 replicas=2 volume=media");
    stack.pass(30);

    deploy("web:1 replicas=2 volume=media", "worker:1");

    assertThat(stack.running()).containsExactly("web:1", "web:1", "worker:1");
  }
}
