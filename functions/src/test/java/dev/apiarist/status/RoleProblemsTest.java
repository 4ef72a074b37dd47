package dev.apiarist.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.fake.TestCluster;
import dev.apiarist.json.Json;
import dev.apiarist.settings.Section;
import dev.apiarist.settings.ServiceRole;
import dev.apiarist.snapshot.ClusterSnapshot;
import dev.apiarist.snapshot.SwarmReader;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RoleProblemsTest {
  private static final List<ServiceRole> ROLES =
      ServiceRole.readAll(
          Section.of("", Json.parseObject("{\"roles\":{\"orders\":{\"groups\":[\"web\"]}}}")));

  private final TestCluster cluster = new TestCluster().nodes("n1").group("web", 0, 3, "n1");

  private List<String> problems(String path, String... constraints) {
    cluster.service("worker", it -> it.constraints(List.of(constraints)).awsRole(path));
    ClusterSnapshot snapshot = cluster.snapshot();
    return new RoleProblems(ROLES, snapshot.swarm(), snapshot.groups())
        .find().stream().map(ClusterStatus.Problem::what).toList();
  }

  private void installProgram() {
    cluster.node("n1", it -> it.engineLabels = Map.of(LabelKeys.ROLES, "true"));
  }

  @Test
  void namesTheKnownRoles() {
    assertThat(problems("orders"))
        .singleElement()
        .asString()
        .endsWith("is 'orders', but the cluster's roles are: /orders");
  }

  @ParameterizedTest
  @CsvSource({
    "/orders, true",
    "/orders/, true",
    "'/orders ', false",
    "/Orders, false",
    "orders, false"
  })
  void acceptsThePathsThatANodeAccepts(String path, boolean isValid) {
    installProgram();

    assertThat(problems(path).isEmpty()).isEqualTo(isValid);
    assertThat(ServiceRole.problemOfPath(path).isEmpty()).isEqualTo(isValid);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "AWS_CONTAINER_CREDENTIALS_RELATIVE_URL",
        "AWS_CONTAINER_CREDENTIAL_RELATIVE_URI",
        "AWS_CREDENTIALS_RELATIVE_URI",
        "AWS_CONTAINER_CREDENTIALS_FULL_URI",
        "aws_container_credentials_relative_uri"
      })
  void namesAMisspeltVariable(String name) {
    assertThat(problemsOfEnvironment(name + "=/orders"))
        .containsExactly(
            "its variable '%s' gives it no role; did you mean %s?"
                .formatted(name, ServiceRole.VARIABLE));
    assertThat(problemsOfEnvironment(name + "=/orders", ServiceRole.VARIABLE + "=/orders"))
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "AWS_CONTAINER_CREDENTIALS_FULL_URI=http://localhost/orders",
        "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE=/token",
        "AWS_SHARED_CREDENTIALS_FILE=/keys",
        "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI"
      })
  void acceptsOtherVariables(String entry) {
    assertThat(problemsOfEnvironment(entry)).isEmpty();
  }

  private List<String> problemsOfEnvironment(String... entries) {
    String service =
        """
        {"ID": "s", "Spec": {"Name": "worker", "TaskTemplate": {"ContainerSpec": {"Env": %s}}}}
        """
            .formatted(Json.write(List.of(entries)));
    installProgram();
    ClusterSnapshot snapshot = cluster.snapshot();
    return new RoleProblems(ROLES, snapshot.swarm(), snapshot.groups())
        .check(SwarmReader.readService(Json.parse(service))).stream()
            .map(ClusterStatus.Problem::what)
            .toList();
  }

  @Test
  void namesANodeWithoutTheProgram() {
    assertThat(problems("/orders")).singleElement().asString().contains("n1", "lacks the program");
  }

  @Test
  void namesEmptyGroupsThatLackTheRole() {
    installProgram();
    cluster.group("batch", 0, 3).group("spare", 0, 3);

    assertThat(problems("/orders"))
        .containsExactly("it can run in the group batch or spare, which lacks its role orders");
  }

  @Test
  void acceptsAServiceThatStaysInItsGroup() {
    installProgram();
    cluster.group("batch", 0, 3);

    assertThat(problems("/orders", "node.id==n1")).isEmpty();
  }
}
