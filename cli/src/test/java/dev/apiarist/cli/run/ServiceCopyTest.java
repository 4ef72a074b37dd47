package dev.apiarist.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.json.Json;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServiceCopyTest {
  private static final Instant UNTIL = Instant.parse("2026-01-31T12:00:00Z");

  @Test
  void keepsUnknownFieldsAndDropsAllThatAttractsRequestsOrRestarts() {
    Spec copy =
        copy(
            """
            {"Name": "shop_web", "Labels": {"com.docker.stack.namespace": "shop", "apiarist.port": "80"},
             "Mode": {"Global": {}}, "UpdateConfig": {"FailureAction": "rollback"},
             "EndpointSpec": {"Mode": "vip", "Ports": [{"PublishedPort": 80}]},
             "TaskTemplate": {"Future": 1, "RestartPolicy": {"Condition": "any", "MaxAttempts": 3},
              "Networks": [{"Target": "n1", "Aliases": ["web"], "DriverOpts": {"a": "b"}}],
              "Placement": {"Constraints": ["node.role==worker", "node.id!=none"]},
              "LogDriver": {"Name": "none"},
              "ContainerSpec": {"Image": "web:1", "Command": ["/entry"], "Args": ["serve"], "TTY": true,
               "Hostname": "web", "Labels": {"traefik.enable": "true"}, "StopSignal": "SIGWINCH",
               "Healthcheck": {"Test": ["CMD", "check"]}, "Secrets": [{"SecretID": "s1"}],
               "Env": ["AWS_CONTAINER_CREDENTIALS_RELATIVE_URI=/orders"]}}}
            """);

    assertThat(copy.json())
        .isEqualTo(
            Json.parse(
                """
                {"Name": "%s", "Labels": {"apiarist.runUntil": "2026-01-31T12:00:00Z"},
                 "Mode": {"Replicated": {"Replicas": 1}}, "EndpointSpec": {"Mode": "dnsrr"},
                 "TaskTemplate": {"Future": 1, "RestartPolicy": {"Condition": "none"},
                  "Networks": [{"Target": "n1", "DriverOpts": {"a": "b"}}],
                  "Placement": {"Constraints": ["node.role==worker"]}, "LogDriver": {"Name": "local"},
                  "ContainerSpec": {"Image": "web:1", "Command": ["/entry"], "Args": ["{{.Service.Name}}"],
                   "Init": true, "StopSignal": "SIGTERM", "Healthcheck": {"Test": ["NONE"]},
                   "Secrets": [{"SecretID": "s1"}], "Env": ["AWS_CONTAINER_CREDENTIALS_RELATIVE_URI=/orders"]}}}
                """
                    .formatted(copy.name())));
    assertThat(copy.service().runUntil()).contains(UNTIL);
  }

  @Test
  void givesTheTemplatesOfVariablesTheOriginalsNameAndLabels() {
    Spec copy =
        copy(
            """
            {"Name": "shop_web", "Labels": {"db": "$1"}, "TaskTemplate": {"ContainerSpec": {"Image": "web", "Env":
             ["A={{.Service.Name}}-{{.Task.ID}} .Service.Name", "B={{ index .Service.Labels \\"db\\" }}"]}}}
            """);

    assertThat(Json.textsAt(copy.json(), "TaskTemplate", "ContainerSpec", "Env"))
        .containsExactly("A={{\"shop_web\"}}-{{.Task.ID}} .Service.Name", "B={{ \"$1\" }}");
  }

  @Test
  void copiesAnOldServiceWithALongName() {
    Spec copy =
        copy(
            """
            {"Name": "%s", "Networks": [{"Target": "n1", "Aliases": ["web"]}],
             "TaskTemplate": {"ContainerSpec": {"Image": "web"}}}
            """
                .formatted("a".repeat(63)));

    assertThat(copy.name()).matches("a{50}-run-[0-9a-f]{8}");
    assertThat(Json.at(copy.json(), "TaskTemplate", "Networks")).hasToString("[{Target=n1}]");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'Type': 'volume', 'Source': 'data'",
        "'Type': 'volume', 'Source': 'data', 'ReadOnly': true",
        "'Type': 'volume', 'Source': 'data', 'VolumeOptions': {'DriverConfig': {'Name': 'any-plugin'}}",
        "'Type': 'cluster', 'Source': 'data'",
        "'Type': 'bind', 'Source': '/mnt/{{.Task.Slot}}'"
      })
  void refusesFilesThatBelongToANodeOrATask(String mount) {
    assertThatThrownBy(() -> copyWith(mount))
        .hasMessageContainingAll("/data", "./apiarist exec db", "docs/access.md#");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'Type': 'volume'",
        "'Type': 'tmpfs'",
        "'Type': 'bind', 'Source': '/mnt'",
        "'Type': 'volume', 'Source': 'data', 'VolumeOptions': {'DriverConfig': {'Options': {'type': 'nfs'}}}"
      })
  void keepsOtherMounts(String mount) {
    assertThat(copyWith(mount).mountTargets()).containsExactly("/data");
  }

  private static Spec copyWith(String mount) {
    return copy(
        """
        {"Name": "db", "TaskTemplate": {"ContainerSpec": {"Image": "db", "Mounts": [{"Target": "/data", %s}]}}}
        """
            .formatted(mount.replace('\'', '"')));
  }

  private static Spec copy(String json) {
    ServiceCopy copy = new ServiceCopy(new Spec(Json.parseObject(json)));
    return copy.running(copy.entrypoint(), List.of("{{.Service.Name}}"), UNTIL);
  }
}
