package dev.apiarist.cli.maintain;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.group.Instance;
import dev.apiarist.cluster.port.BackupStore.Backup;
import dev.apiarist.controller.volume.VolumeNote;
import dev.apiarist.fake.FakeInstances;
import dev.apiarist.fake.InMemoryJournal;
import dev.apiarist.fake.MutableClock;
import dev.apiarist.json.Json;
import dev.apiarist.store.Decision;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code restore} says before and after it acts. */
class RestoreReportTest {
  private static final String VOLUME = "eu-west-1a/data";

  private final MutableClock clock = new MutableClock();
  private final FakeInstances ec2 = new FakeInstances();
  private final Instance old = ec2.launch("eu-west-1a", clock.instant().minusSeconds(600));
  private final Instance newer = ec2.launch("eu-west-1a", clock.instant().plusSeconds(600));
  private final Workers workers =
      new Workers(
          List.of(old, newer),
          Map.of(
              VOLUME, new VolumeNote("vol-1", newer.id().value(), "", false, false, "shop_db", 1)),
          Map.of(newer.id().value(), "shop_mailer"));

  @Nested
  class Before {
    private final InMemoryJournal journal = new InMemoryJournal();
    private final Backup backup = new Backup(clock.instant(), "subnet-1", "10.0.0.1");

    private void record(DecisionKind kind, String subject, Map<String, String> inputs) {
      journal.record(
          new Decision(
              clock.instant(),
              kind,
              Subject.other(subject),
              Outcome.DONE,
              "it has changed",
              inputs));
      clock.advance(Duration.ofMinutes(1));
    }

    private LaterChanges withOldWorker() {
      return LaterChanges.read(journal, backup, workers.only(old::equals));
    }

    @Test
    void aLostJournalIsNoProofThatNothingHasChanged() {
      assertThat(withOldWorker().exist()).isTrue();
      assertThat(withOldWorker().describe()).singleElement().asString().contains("cannot tell");
    }

    @Test
    void theChangeThatHasCausedTheBackupIsInIt() {
      record(DecisionKind.BACKUP, "cluster", Map.of("changed", "secret key"));

      assertThat(withOldWorker().exist()).isFalse();
    }

    @Test
    void aBackupOfOverADayNeedsReboots() {
      assertThat(withOldWorker().staleKeys(clock.instant().plus(Duration.ofHours(23)))).isEmpty();
      assertThat(
              withOldWorker().staleKeys(clock.instant().plus(Duration.ofHours(25))).orElseThrow())
          .contains("reboot each worker");
    }

    @Test
    void withoutTheJournalALaterWorkerMayBeNew() {
      assertThat(String.join("\n", LaterChanges.read(journal, backup, workers).describe()))
          .containsSubsequence("unless they have only restarted", "shop_db", "Apiarist replaces")
          .doesNotContain(old.id().value());
    }

    @ParameterizedTest
    @CsvSource({"600, true", "-600, false"})
    void withoutTheJournalEc2TellsWhichWorkersAreNew(int secondsAfterBackup, boolean mustGo) {
      var network =
          new Instance.NetworkInterface(
              "", "", List.of(), Optional.of(clock.instant().plusSeconds(secondsAfterBackup)));
      var worker =
          new Instance(newer.id(), "running", network, "", "", false, newer.launchedAt(), 1);

      var changes =
          LaterChanges.read(journal, backup, new Workers(List.of(worker), Map.of(), Map.of()));

      assertThat(changes.describe().toString().contains("warning: these workers cannot return"))
          .isEqualTo(mustGo);
    }

    @Test
    void aWorkerThatHasOnlyRestartedMayStay() {
      assertThat(String.join("\n", LaterChanges.read(journal, backup, workers).describe()))
          .contains(newer.id() + ": it has launched or restarted")
          .doesNotContain("warning: these workers cannot return");
    }

    @Test
    void everyLaterChangeIsNamed() {
      record(DecisionKind.BACKUP, "manager", Map.of());
      journal.record(
          new Decision(
              clock.instant(),
              DecisionKind.ENROLL,
              Subject.of(newer.id()),
              Outcome.WAITING,
              "it is joining through 10.0.0.1:2377",
              Map.of()));
      record(DecisionKind.UPDATE, "shop_db", Map.of("stack", "shop"));
      record(DecisionKind.VOLUME, VOLUME, Map.of());
      record(
          DecisionKind.BACKUP,
          "cluster",
          Map.of("changed", "secret key, stack ledger, the swarm's CA"));

      LaterChanges changes = LaterChanges.read(journal, backup, workers);

      assertThat(changes.stacks()).containsExactly("ledger", "shop");

      assertThat(String.join("\n", changes.describe()))
          .contains(
              "service shop_db",
              "volume " + VOLUME,
              "secret key",
              "last two minutes",
              "none can return",
              "shop_db now uses")
          .containsSubsequence(
              "cannot return",
              newer.id().value(),
              "shop_db",
              "shop_mailer",
              "Apiarist replaces them")
          .doesNotContain(old.id().value());
    }
  }

  @Nested
  class Afterwards {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    private final List<InstanceId> absent = new ArrayList<>();

    private String await(Supplier<String> stateOfOld) {
      new WorkerReturn(
              () ->
                  Json.object(
                      "nodes",
                      List.of(
                          Json.object("instance", old.id().value(), "state", stateOfOld.get()))),
              clock,
              () -> clock.advance(Duration.ofSeconds(5)),
              new PrintStream(out, true, UTF_8))
          .await(workers, absent::add);
      return out.toString(UTF_8);
    }

    @Test
    void onlyKnownWorkersAreAwaited() {
      Instant back = clock.instant().plusSeconds(60);

      assertThat(await(() -> clock.instant().isBefore(back) ? "unknown" : "ready"))
          .contains("1 of 2 workers", newer.id() + ", with the volume " + VOLUME);
      assertThat(clock.instant()).isEqualTo(back);
      assertThat(absent).isEmpty();
    }

    @Test
    void itFailsIfNoneReturns() {
      assertThatThrownBy(() -> await(() -> "down"))
          .hasMessageContaining("the managers are restored, but no worker");
      assertThat(out.toString(UTF_8)).contains(old.id().value());
      assertThat(absent).containsExactly(old.id());
    }

    @Test
    void nothingIsClaimedWithoutTheStatus() {
      assertThatThrownBy(
              () ->
                  await(
                      () -> {
                        throw new CommandException("no permission");
                      }))
          .hasMessageContainingAll("it is unknown", "no permission");
    }
  }
}
