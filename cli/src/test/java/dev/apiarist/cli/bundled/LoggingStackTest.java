package dev.apiarist.cli.bundled;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.json.Json;
import dev.apiarist.store.StackLogin;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoggingStackTest {
  private static final String STORE = "victorialogs";
  private static final String PASSWORD = " pa$$ \"word";

  private final BundledTestStack stack = new BundledTestStack(new LoggingStack());

  @Test
  void keepsTheLoginAndNeverShowsThePassword() {
    String first = stack.deploy("LOGS_USER=logs", "LOGS_PASSWORD=" + PASSWORD);
    String second = stack.deploy("LOGS_RETENTION=7d");

    assertThat(stack.variables).containsEntry("LOGS_USER", "logs");
    assertThat(stack.variables).containsEntry("LOGS_PASSWORD", PASSWORD);
    assertThat(first + second + stack.deploy("LOGS_PASSWORD=new"))
        .contains("stores its password", "changes its password")
        .doesNotContain("pa$$", "=new", "warning");
    assertThat(StackLogin.LOGGING.password(stack.parameters)).contains("new");
  }

  @Test
  void storesANewPasswordBeforeItDeploysAndKeepsIt() {
    stack.beforeWrite = () -> assertThat(stack.parameters.isSecret("logging-password")).isTrue();
    String output = stack.deploy();
    String password = StackLogin.LOGGING.password(stack.parameters).orElseThrow();
    Task before = stack.running(STORE).getFirst();

    stack.deploy("LOGS_USER=", "LOGS_PASSWORD=");

    assertThat(password).hasSize(32);
    assertThat(output).doesNotContain(password);
    assertThat(Json.write(stack.live(STORE).spec().json()))
        .contains("httpAuth_username=apiarist", "httpAuth_password=" + password);
    assertThat(stack.running(STORE)).map(Task::id).containsExactly(before.id());
  }

  @Test
  void givesAnOpenStackALoginAndKeepsItsData() {
    for (Spec spec :
        StackFileSpecs.of(new LoggingStack(), Map.of("LOGS_USER", "", "LOGS_PASSWORD", ""))) {
      stack.engine.services.put(spec.json());
    }
    stack.engine.time.pause(Duration.ofMinutes(1));
    Task before = stack.running(STORE).getFirst();

    stack.deploy();

    assertThat(stack.variables).containsEntry("LOGS_USER", "apiarist");
    assertThat(stack.variables.get("LOGS_PASSWORD")).hasSize(32);
    assertThat(before.node()).contains(stack.nodeOf(STORE));
  }

  @Test
  void leavesItsDataBehindOnlyWhenThatIsMeant() {
    stack.deploy("LOGGING_CONSTRAINT=node.hostname == web4");
    String move = "LOGGING_CONSTRAINT=node.hostname == web3";

    assertThatThrownBy(() -> stack.deploy(move))
        .hasMessageContainingAll("behind on web4", "ABANDON_DATA=true");
    assertThat(stack.deploy(move, "ABANDON_DATA=true")).contains("leaves its data behind");
  }

  @Test
  void staysWithItsDataAlthoughOtherNodesAreEmptier() {
    stack.deploy("LOGGING_CONSTRAINT=node.hostname == web4");
    Task before = stack.running(STORE).getFirst();

    stack.deploy("LOGGING_CONSTRAINT=", "LOGS_RETENTION=7d");

    assertThat(stack.running(STORE)).map(Task::id).doesNotContain(before.id());
    assertThat(before.node()).contains(stack.nodeOf(STORE));
  }

  /** Version 0.6 had no pin, and an image that is only for paying customers. */
  @Test
  void takesOverAStackThatDockersCommandHasDeployed() {
    Map<String, String> variables =
        Map.of(
            "VICTORIALOGS_IMAGE", "victoriametrics/victoria-logs:v1.52.2",
            "LOGS_USER", "logs",
            "LOGS_PASSWORD", "secret",
            "LOGS_DISK", "1GiB");
    for (Spec spec : StackFileSpecs.of(new LoggingStack(), variables)) {
      Json.objectAt(spec.json(), "Labels").remove(DataPin.LABEL);
      stack.engine.services.put(spec.withConstraints(List.of("node.role != manager")).json());
    }
    stack.engine.time.pause(Duration.ofMinutes(1));
    String pin = "node.id==" + stack.nodeOf(STORE);

    assertThat(stack.deploy()).contains("changes VICTORIALOGS_IMAGE");

    assertThat(stack.live(STORE).service().constraints())
        .containsExactly("node.role != manager", pin);
    assertThat(stack.variables)
        .containsEntry("LOGS_USER", "logs")
        .containsEntry("LOGS_PASSWORD", "secret")
        .containsEntry("LOGS_DISK", "1GiB");
  }

  @Test
  void leavesAUsersOwnStackAlone() {
    Spec ours = StackFileSpecs.of(new LoggingStack(), Map.of()).getFirst();
    stack.engine.services.put(
        Json.parseObject(Json.write(ours.json()).replace("logging_victorialogs", "logging_loki")));

    assertThatThrownBy(stack::deploy).hasMessageContaining("leaves it alone");
    assertThatThrownBy(stack::remove).hasMessageContaining("leaves it alone");
    assertThat(stack.engine.swarm.services()).hasSize(1);
  }

  @Test
  void resumesAnUpdateThatACancelledTaskHasPaused() {
    stack.deploy();
    stack.engine.containers.cancelOneTaskIn(1);

    assertThat(stack.deploy("VECTOR_IMAGE=vector:2")).contains("logging_vector: is resumed");
    assertThat(stack.running("vector"))
        .hasSizeGreaterThan(3)
        .allMatch(stack.live("vector")::isCurrent);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"LOGS_DISK=banana", "LOGS_DISK=10G", "LOGS_RETENTION=30days", "LOGS_RETENTION=3m"})
  void refusesALimitThatVictoriaLogsCannotRead(String setting) {
    assertThatThrownBy(() -> stack.deploy(setting)).hasMessageStartingWith(setting);
    assertThat(stack.engine.swarm.services()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"LOGS_DISK=1.5gb", "LOGS_DISK=1e9", "LOGS_RETENTION=1d12h", "LOGS_RETENTION=3M"})
  void acceptsUnusualLimits(String setting) {
    assertThat(stack.deploy(setting)).contains("sets " + setting);
  }

  @Test
  void refusesToStopItsTaskForAConstraintThatNoNodeMeets() {
    stack.deploy();
    stack.beforeWrite =
        () -> {
          throw new IllegalStateException("writes");
        };
    String setting = "LOGGING_CONSTRAINT=node.labels.apiarist.group == ";

    assertThatThrownBy(() -> stack.deploy(setting + "nosuch"))
        .hasMessageStartingWith("logging_victorialogs would stop, because no node meets");
    // The cluster has this group, but it is empty.
    assertThatThrownBy(() -> stack.deploy(setting + "front", "ABANDON_DATA=true"))
        .hasMessage("writes");
  }
}
