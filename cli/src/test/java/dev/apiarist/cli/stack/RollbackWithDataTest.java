package dev.apiarist.cli.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.json.Json;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which servers with a writable volume a rollback restores, and what it says of the others. */
class RollbackWithDataTest extends StackScenario {
  private static final String START_FIRST =
      " start-first label=apiarist.accept=two-writers,separate-copies";
  private static final String EMPTY = "--allow-empty-volumes";

  @Test
  void aRollbackThatLeavesTheNewVersionRunningFails() {
    deploy("web:1 volume=uploads");
    deploy("web:2 volume=uploads", EMPTY);

    assertThat(failToRollBack())
        .contains("shop_web stays, because it has a writable volume")
        .contains("except for shop_web", "stack rollback --to 1 --service shop_web shop");
    assertThat(stack.running()).containsExactly("web:2");
  }

  @Test
  void aFailedCheckRestoresAWebServiceWithUploads() {
    String web = " replicas=2 volume=uploads" + START_FIRST;
    deploy("web:1" + web);

    String output = failToDeploy("web:2" + web, EMPTY, "--check=false");

    assertThat(stack.running()).as(output).containsOnly("web:1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        START_FIRST,
        " replicas=2",
        " label=apiarist.disposable=true",
        " label=apiarist.disposable=/uploads"
      })
  void restoresAServiceWhoseFilesSuitBothVersions(String words) {
    deploy("web:1 volume=uploads on=a" + words);
    deploy("web:2 volume=uploads on=a" + words);

    assertThat(rollBack()).doesNotContain("except for");

    assertThat(stack.running()).containsOnly("web:1");
  }

  @ParameterizedTest
  @CsvSource({"nfs, 1, 0", "nfs, 0, 1", "nfs, 2, 1", "ext4, 1, 1"})
  void restoresReplicasOnSeveralNodesOnlyIfTheyShareFilesDuringAnUpdate(
      String type, int parallelism, int status) {
    UnaryOperator<Spec> edit =
        spec ->
            spec.edit(
                json -> {
                  json.put("UpdateConfig", Map.of("Parallelism", parallelism));
                  Object mount =
                      Json.listAt(json, "TaskTemplate", "ContainerSpec", "Mounts").getFirst();
                  Map<String, Object> driver = Map.of("Options", Map.of("type", type));
                  Json.objectAt(mount).put("VolumeOptions", Map.of("DriverConfig", driver));
                });
    deploy("web:1 replicas=2 volume=uploads label=apiarist.accept=separate-copies");
    stack.engine.services.put(edit.apply(stack.spec("web")).json());
    stack.pass(60);

    TestStack.Result result = stack.rollBack("--to=1", "--dry-run", EMPTY);

    assertThat(result.status()).as(result.output()).isEqualTo(status);
    assertThat(result.output()).contains(status == 0 ? "will be restored" : "shop_web stays");
  }

  @Test
  void skipsAVersionThatHasGivenUpStartFirst() {
    deploy("web:1 volume=uploads on=a" + START_FIRST);
    deploy("web:2 volume=uploads on=a");

    failToRollBack();

    assertThat(stack.running()).containsExactly("web:2");
  }

  @Test
  void namesTheVolumeThatTheEarlierVersionLacks() {
    deploy("web:1 on=a" + START_FIRST);
    deploy("web:2 volume=uploads on=a" + START_FIRST);

    assertThat(rollBack()).contains("it does not mount shop_uploads");

    assertThat(stack.running()).containsExactly("web:1");
  }

  @Test
  void restoresTheConstraintsAndKeepsThePin() {
    String web = " volume=uploads" + START_FIRST;
    deploy("web:1" + web);
    deploy("web:2 constraint=node.hostname!=nowhere" + web);
    DataPin pin = DataPin.of(stack.spec("web").service()).orElseThrow();

    assertThat(rollBack()).doesNotContain("warning");

    assertThat(stack.running()).containsExactly("web:1");
    assertThat(stack.spec("web").service().constraints()).containsExactly(pin.constraint());
  }

  @Test
  void staysWithDataThatHasMovedSinceTheTarget() {
    String web = " volume=uploads" + START_FIRST;
    deploy("web:1 on=a" + web);
    deploy("web:2 on=b" + web, EMPTY);

    assertThat(rollBack()).contains("it keeps its present constraints");

    assertThat(stack.running()).containsExactly("web:1");
    assertThat(stack.spec("web").service().constraints())
        .contains("node.hostname==b")
        .doesNotContain("node.hostname==a");
  }

  @Test
  void asksBeforeAServiceLosesItsFiles() {
    deploy("web:1 on=a" + START_FIRST);
    deploy("web:2 volume=uploads on=a" + START_FIRST);
    stack.confirmation =
        question -> {
          throw new CommandException("declined: " + question);
        };

    assertThat(failToRollBack()).contains("declined", "may lack its files");
    assertThat(stack.running()).containsExactly("web:2");
    rollBack(EMPTY);
  }

  @Test
  void warnsOfReplicasThatNothingKeepsWithTheirData() {
    String web = " replicas=2 volume=uploads" + START_FIRST;
    deploy("web:1" + web);
    deploy("web:2" + web, EMPTY);
    stack.engine.swarm.join("c", "10.0.0.3", Node.Role.WORKER, Node.Availability.ACTIVE, Map.of());

    assertThat(rollBack()).contains("could start on a node without its local data");
  }

  @Test
  void aRetryAfterASkippedDatabaseGoesNoFurtherBack() {
    for (int i = 1; i <= 3; i++) {
      deploy("web:" + i, "db:" + i + " volume=data on=a");
    }

    failToRollBack();
    failToRollBack();
    assertThat(stack.running()).containsExactly("db:3", "web:2");

    rollBack("--service=db");
    rollBack();
    assertThat(stack.running()).containsExactly("db:2", "web:2");
  }

  @Test
  void aFailedReleaseSaysHowToRestoreItsDatabase() {
    deploy("db:1 volume=data on=a");

    assertThat(failToDeploy("db:2 volume=data on=a", "--check=false"))
        .endsWith("To restore it: ./apiarist stack rollback --to 1 --service shop_db shop");
  }

  @Test
  void anUnchangedDatabaseAndASkippedJobFailNoRollback() {
    deploy("web:1", "db:1 volume=data on=a", "seed:1 job completes");
    deploy("web:2", "db:1 volume=data on=a", "seed:2 job completes");

    assertThat(rollBack()).contains("except for shop_seed").doesNotContain("shop_db stays");

    assertThat(stack.running()).containsExactly("db:1", "web:1");
  }
}
