package dev.apiarist.cli.maintain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.bootstrap.SwarmJoiner;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.Instance;
import dev.apiarist.cluster.port.BackupStore.Backup;
import dev.apiarist.fake.FakeAutoScalingGroups;
import dev.apiarist.fake.FakeInstances;
import dev.apiarist.fake.FakeParameters;
import dev.apiarist.fake.InMemoryLeaseStore;
import dev.apiarist.fake.MutableClock;
import dev.apiarist.json.Json;
import dev.apiarist.node.AbsentWorkers;
import dev.apiarist.pass.ManagerDirectory;
import dev.apiarist.store.ControllerMemory;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class RestoreTest {
  private final MutableClock clock = new MutableClock();
  private final FakeInstances instances = new FakeInstances();
  private final FakeAutoScalingGroups groups = new FakeAutoScalingGroups("demo", instances, clock);
  private final InMemoryLeaseStore leases = new InMemoryLeaseStore();
  private final LostManagers managers =
      new LostManagers(groups, instances, new FakeParameters(), new InMemoryLeaseStore());
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final Instance lost = createManagers();
  private final Backup backup = backupOf(lost);
  private final Restore restore = restore(new KnownManagers(Map.of(), Map.of(), List.of(), true));

  private Backup backupOf(Instance manager) {
    return new Backup(clock.instant(), manager.network().subnet(), manager.privateAddress());
  }

  private Restore restore(KnownManagers known) {
    return new Restore(
        managers, leases, backup, known, new PrintStream(out, true, StandardCharsets.UTF_8));
  }

  private Instance createManagers() {
    groups.setDesiredCapacity(groups.create("managers", Node.Role.MANAGER, 1, 3, Map.of()), 3);
    List<InstanceId> launched = groups.tick();
    launched.forEach(this::enterService);
    return instances.get(launched.getFirst());
  }

  private void enterService(InstanceId instance) {
    groups.complete(groups.openHook(instance).orElseThrow(), Group.LifecycleHook.Result.CONTINUE);
  }

  /** Kills all managers and returns their successors. */
  private List<InstanceId> loseManagers() {
    managers.group().members().forEach(member -> groups.kill(member.instance()));
    return groups.tick();
  }

  private List<String> ordered() {
    return new ControllerMemory(leases, clock.instant()).subjects(SwarmJoiner.RESTORE);
  }

  @Test
  void isRefusedWhileAManagerMayHaveTheState() {
    instances.state(lost.id(), "stopped");

    assertThatThrownBy(() -> managers.requireNone(List.of(), List.of(lost.id().value())))
        .isInstanceOf(CommandException.class)
        .hasMessageContainingAll(lost.id().value(), "--from-survivor")
        .hasMessageNotContaining("terminate-instances");
  }

  @Test
  void continuesWithoutManagersInALostZoneOnlyWhenTheyAreNamed() {
    loseManagers();
    instances.disrupt(lost.zone());

    assertThatThrownBy(() -> managers.requireNone(List.of(), List.of()))
        .isInstanceOf(CommandException.class)
        .hasMessageContaining("--lost " + lost.id());
    managers.requireNone(List.of(), List.of(lost.id().value()));
    restore.step(clock.instant());
  }

  @Test
  void canRunAgainWhileItsManagerIsTheOnlyOne() {
    loseManagers();
    restore.step(clock.instant());
    enterService(new InstanceId(ordered().getFirst()));

    managers.requireNone(ordered(), List.of());

    assertThat(restore.step(clock.instant())).isTrue();
  }

  @Test
  void saysThatARepeatedRunHasNothingToRestore() {
    groups.setDesiredCapacity(managers.group().name(), 1);
    loseManagers();
    restore.step(clock.instant());
    enterService(new InstanceId(ordered().getFirst()));
    restore.step(clock.instant());
    assertThat(out.toString(StandardCharsets.UTF_8))
        .startsWith("restoring ")
        .endsWith("on one manager.\n");
    out.reset();

    restore(new KnownManagers(Map.of(), Map.of(), List.of(), true)).step(clock.instant());

    assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo("The swarm is restored already.\n");
  }

  @Test
  void keepsToItsBackupWhileItsManagerExists() {
    loseManagers();
    restore.step(clock.instant());
    ControllerMemory memory = new ControllerMemory(leases, clock.instant());

    assertThat(managers.backupToRestore("", memory)).contains(lost.privateAddress());
    assertThatThrownBy(() -> managers.backupToRestore("other", memory))
        .hasMessageContaining("already");

    instances.terminate(new InstanceId(ordered().getFirst()));
    assertThat(managers.backupToRestore("other", memory)).isEqualTo("other");
  }

  @Test
  void keepsANewManagerThatIsStopped() {
    InstanceId stopped = loseManagers().getFirst();
    instances.state(stopped, "stopped");

    restore.step(clock.instant());

    assertThat(groups.openHook(stopped)).isPresent();
  }

  @Test
  void doesNotWaitForNewManagersThatWereTerminated() {
    List<InstanceId> waiting = loseManagers();
    waiting.forEach(instances::terminate);

    restore.step(clock.instant());

    assertThat(waiting).allMatch(it -> groups.openHook(it).isEmpty());
  }

  @Test
  void isDoneByOneNewManagerInTheSameZoneWithTheOldAddress() {
    loseManagers();

    assertThat(restore.step(clock.instant())).isFalse();
    assertThat(restore.step(clock.instant())).isFalse();

    assertThat(ordered()).hasSize(1);
    Instance chosen = instances.get(new InstanceId(ordered().getFirst()));
    assertThat(chosen.network().subnet()).isEqualTo(lost.network().subnet());
    assertThat(chosen.network().addresses()).hasSize(2).endsWith(lost.privateAddress());
    enterService(chosen.id());
    assertThat(restore.step(clock.instant())).isTrue();
  }

  @Test
  void launchesTheOnlyManagerWhereTheOldAddressBelongs() {
    groups.setDesiredCapacity(managers.group().name(), 1);
    managers.group().members().forEach(member -> groups.kill(member.instance()));
    groups.launchOnlyIn(managers.group().name(), Optional.of("subnet-eu-west-1c"));
    InstanceId elsewhere = groups.tick().getFirst();

    restore.step(clock.instant());
    assertThat(instances.get(elsewhere).isTerminating()).isTrue();
    InstanceId chosen = groups.tick().getFirst();
    restore.step(clock.instant());

    assertThat(ordered()).containsExactly(chosen.value());
    assertThat(instances.get(chosen).network().subnet()).isEqualTo(lost.network().subnet());
  }

  @Test
  void replacesNewManagersThatHaveStoppedTrying() {
    List<InstanceId> late = loseManagers();
    clock.advance(Duration.ofMinutes(9));

    assertThat(restore.step(clock.instant())).isFalse();

    assertThat(late).allMatch(manager -> instances.get(manager).isTerminating());
    assertThat(ordered()).isEmpty();
    groups.tick();
    restore.step(clock.instant());
    assertThat(ordered()).hasSize(1);
    assertThat(out.toString(StandardCharsets.UTF_8)).contains("has waited for the swarm");
  }

  @Nested
  class AfterTheBackupsManagerWasReplaced {
    private final Instance worker = instances.launch(lost.zone());
    private final Workers workers = new Workers(List.of(worker), Map.of(), Map.of());
    private final Instance successor = instances.launch(lost.zone());
    private final Instance elsewhere = instances.launch("eu-west-1c");
    private final List<Backup> backups = new ArrayList<>(List.of(backup));

    /** Loses all managers. These were the last ones. */
    private KnownManagers lose(Instance... last) {
      managers
          .parameters()
          .put(
              ManagerDirectory.PARAMETER,
              Json.write(
                  Stream.of(last)
                      .map(
                          it -> Map.of("instance", it.id().value(), "address", it.privateAddress()))
                      .toList()));
      Stream.of(successor, elsewhere).forEach(it -> instances.terminate(it.id()));
      loseManagers();
      return KnownManagers.read(managers, workers, backups);
    }

    private List<String> borrowed(Restore restore) {
      restore.step(clock.instant());
      restore.step(clock.instant());
      assertThat(ordered()).hasSize(1);
      return instances.get(new InstanceId(ordered().getFirst())).network().secondaryAddresses();
    }

    @Test
    void borrowsTheAddressOfALastManagerInItsSubnet() {
      KnownManagers known = lose(elsewhere, successor);

      assertThat(known.warnings(backup, workers)).isEmpty();
      assertThat(borrowed(restore(known)))
          .containsExactly(lost.privateAddress(), successor.privateAddress());
    }

    @Test
    void borrowsNoMoreIfTheWorkersStillKnowTheBackupsManager() {
      assertThat(borrowed(restore(lose(successor, lost)))).containsExactly(lost.privateAddress());
    }

    @Test
    void warnsAndNamesANewerBackupIfNoLastManagerWasInItsSubnet() {
      clock.advance(Duration.ofMinutes(1));
      backups.add(backupOf(elsewhere));
      KnownManagers known = lose(elsewhere);

      assertThat(String.join("\n", known.warnings(backup, workers)))
          .containsSubsequence("cannot return", worker.id().value(), backups.getLast().name());
      assertThat(borrowed(restore(known))).containsExactly(lost.privateAddress());
    }

    @Test
    void warnsIfTheInstanceTypeHasNoRoomForThatAddress() {
      groups.setInstanceTypes(managers.group().name(), List.of("t4g.micro"));

      assertThat(lose(successor).warnings(backup, workers).getFirst())
          .contains("cannot return", "managers.instanceType");
      assertThat(lose(successor, lost).warnings(backup, workers)).isEmpty();
    }

    @Test
    void learnsTheSubnetOfAManagerWithoutABackupFromItsZone() {
      assertThat(lose(elsewhere).warnings(backup, workers).getFirst()).contains("cannot return");
    }

    @Test
    void learnsItFromAWorkerBeforeNewManagersRun() {
      lose(successor);
      managers.group().members().forEach(it -> instances.terminate(it.instance()));

      assertThat(KnownManagers.read(managers, workers, backups).warnings(backup, workers))
          .isEmpty();
    }

    @Test
    void promisesNothingIfTheSubnetIsUnknown() {
      instances.disrupt(elsewhere.zone());

      assertThat(lose(elsewhere).warnings(backup, workers).getFirst()).contains("unknown");
    }

    @Test
    void waitsUntilTheLastManagerHasFreedItsAddress() {
      Restore restore = restore(lose(worker));
      restore.step(clock.instant());
      assertThat(ordered()).isEmpty();

      instances.terminate(worker.id());

      assertThat(borrowed(restore)).endsWith(worker.privateAddress());
    }

    @Test
    void goesOnWithAWarningIfTheAddressStaysInUse() {
      Restore restore = restore(lose(worker));
      restore.step(clock.instant());
      clock.advance(Duration.ofMinutes(2));

      assertThat(borrowed(restore)).containsExactly(lost.privateAddress());
      assertThat(out.toString(StandardCharsets.UTF_8)).contains("is in use", "warning: EC2");
    }

    @Test
    void remembersTheManagersOfWorkersThatMissedAnEarlierRestore() {
      new AbsentWorkers(managers.memory()).add(worker.id(), List.of(successor.privateAddress()));

      assertThat(borrowed(restore(lose(elsewhere)))).endsWith(successor.privateAddress());
    }
  }

  @Test
  void listsTheBackupsForAnUnknownName() {
    Backup only = new Backup(Instant.EPOCH, "subnet-1", "10.0.0.1");

    assertThatThrownBy(() -> RestoreCommand.choose(List.of(only), "list"))
        .hasMessage("there is no backup list. These exist:\n  " + only.name());
  }
}
