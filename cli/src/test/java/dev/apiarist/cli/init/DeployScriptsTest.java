package dev.apiarist.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.program.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the example's scripts for AWS, with programs that note their arguments. */
@Tag("slow")
class DeployScriptsTest {
  private static final String PROGRAM =
      """
      #!/bin/sh
      echo "${0##*/} $* $BASE_IMAGE $POSTGRES_IMAGE $ENDPOINT_MODE" >>"${0%/*}/calls"
      case "$*" in
        *"${FAILS:-no call}"*) exit 1 ;;
        api*) echo repo:a@1/b@2 ;;
        *StackStatus*) echo "$STATUS" ;;
        *ParameterKey*) echo "${PARAMETERS:-Subject CreateProvider}" ;;
        *describe-stack-resources*) echo Images Provider ;;
        ecr* | iam* | node*) echo "$FOUND" ;;
      esac
      """;

  @TempDir private Path bin;

  @BeforeEach
  void writeThePrograms() throws IOException {
    for (String name : List.of("apiarist", "aws", "docker", "gh")) {
      Files.setPosixFilePermissions(
          Files.writeString(bin.resolve(name), PROGRAM),
          PosixFilePermissions.fromString("rwx------"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "'', '', true",
    "'', found, false",
    "CREATE_COMPLETE, found, true",
    "ROLLBACK_COMPLETE, found, false"
  })
  void createsOnlyWhatTheAccountLacks(String status, String found, boolean isInStack)
      throws IOException {
    run("setup.sh", Map.of("STATUS", status, "FOUND", found)).required("setup.sh");

    assertThat(calls())
        .contains(
            "Subject=repo:a@1/b@2:ref:refs/heads/main CreateRepository=%1$s CreateProvider=%1$s"
                .formatted(isInStack))
        .doesNotContain("put-parameter", "create-queue");
    assertThat(calls().contains("delete-stack")).isEqualTo(status.equals("ROLLBACK_COMPLETE"));
  }

  @ParameterizedTest
  @CsvSource({
    "CREATE_COMPLETE, PARAMETERS, Other",
    "ROLLBACK_COMPLETE, PARAMETERS, Other",
    "CREATE_COMPLETE, FAILS, StackStatus",
    "CREATE_COMPLETE, FAILS, describe-stack-resources"
  })
  void leavesAForeignOrUnreadableStackAlone(String status, String variable, String value)
      throws IOException {
    assertThat(run("setup.sh", Map.of("STATUS", status, variable, value)).succeeded()).isFalse();
    assertThat(calls())
        .contains("describe-stacks")
        .doesNotContain("delete-stack", "cloudformation deploy");
  }

  @ParameterizedTest
  @ValueSource(strings = {"BASE_IMAGE", "POSTGRES_IMAGE", "ENDPOINT_MODE"})
  void releasesNoLeftoverOfALocalTrial(String variable) throws IOException {
    run("release.sh", Map.of("FOUND", "found", variable, "leftover")).required("release.sh");

    assertThat(calls()).contains("apiarist stack deploy").doesNotContain("leftover");
  }

  @Test
  void buildsNothingBeforeTheSetUp() throws IOException {
    assertThat(run("release.sh", Map.of("FAILS", "network inspect")).error())
        .contains("First run: sh deploy/setup.sh aws");
    assertThat(calls()).doesNotContain("docker build");
  }

  private Command.Result run(String script, Map<String, String> variables) {
    Map<String, String> shell = new HashMap<>(variables);
    shell.putAll(Map.of("PATH", bin + ":/usr/bin:/bin", "AWS_ACCESS_KEY_ID", "none"));
    return Command.run(
        Duration.ofMinutes(1), shell, List.of("sh", "../examples/shop/deploy/" + script, "aws"));
  }

  private String calls() throws IOException {
    return Files.readString(bin.resolve("calls"));
  }
}
