package dev.apiarist.cli.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.SavedFormats;
import dev.apiarist.cli.stack.release.History;
import dev.apiarist.cli.stack.release.ObservedKind;
import dev.apiarist.cli.stack.release.Release;
import dev.apiarist.cli.stack.release.Releases;
import dev.apiarist.cluster.Workload.Kind;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Reads what the CLI of version 0.6 left in a swarm. Release 1 is from version 0.4. The worker
 * broke before release 3, and release 4 has failed.
 */
class SavedFaultsTest extends StackScenario {
  @BeforeEach
  void restore() {
    SavedStackTest.restore(SavedFormats.V6, stack);
  }

  private History history() {
    return new Releases(swarm()).read();
  }

  @Test
  void aFailedReleaseHasItsCause() {
    assertThat(history().find(4).map(Release::cause))
        .contains("shop_web: a task has failed: non-zero exit (1) (update paused)");
  }

  @Test
  void aReleaseHasItsOldFaults() {
    assertThat(history().find(3).orElseThrow().services().values())
        .filteredOn(Release.Entry::hasOldFault)
        .map(it -> it.spec().name())
        .containsExactly("shop_worker");
  }

  @Test
  void aServiceOfVersionFourKeepsItsObservedKind() {
    assertThat(history().releases())
        .filteredOn(Release::isFromVersion04)
        .map(Release::number)
        .containsExactly(1L);
    assertThat(history().observedKinds())
        .isEqualTo(Map.of("shop_mailer", new ObservedKind(Kind.SERVER, Kind.JOB, false)));
  }
}
