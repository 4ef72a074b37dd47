package dev.apiarist.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.program.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the example's {@code setup.sh aws}, with programs that note their arguments. */
@Tag("slow")
class SetupScriptTest {
  private static final String PROGRAM =
      """
      #!/bin/sh
      echo "${0##*/} $*" >>"${0%/*}/calls"
      case "$*" in
        api*) echo repo:a@1/b@2 ;;
        *StackStatus*) echo "$STATUS" ;;
        *describe-stack-resource*) [ "$STATUS" = CREATE_COMPLETE ] ;;
        ecr* | iam*) echo "$FOUND" ;;
      esac
      """;

  @ParameterizedTest
  @CsvSource({
    "'', '', true",
    "'', found, false",
    "CREATE_COMPLETE, found, true",
    "ROLLBACK_COMPLETE, found, false"
  })
  void createsOnlyWhatTheAccountLacks(
      String status, String found, boolean isInStack, @TempDir Path bin) throws IOException {
    for (String name : List.of("apiarist", "aws", "docker", "gh")) {
      Files.setPosixFilePermissions(
          Files.writeString(bin.resolve(name), PROGRAM),
          PosixFilePermissions.fromString("rwx------"));
    }
    Map<String, String> shell =
        Map.of(
            "PATH",
            bin + ":/usr/bin:/bin",
            "AWS_ACCESS_KEY_ID",
            "none",
            "STATUS",
            status,
            "FOUND",
            found);

    Command.run(
            Duration.ofMinutes(1), shell, List.of("sh", "../examples/shop/deploy/setup.sh", "aws"))
        .required("setup.sh");

    String calls = Files.readString(bin.resolve("calls"));
    assertThat(calls)
        .contains(
            "Subject=repo:a@1/b@2:ref:refs/heads/main CreateRepository=%1$s CreateProvider=%1$s"
                .formatted(isInStack))
        .doesNotContain("put-parameter", "create-queue");
    assertThat(calls.contains("delete-stack")).isEqualTo(status.equals("ROLLBACK_COMPLETE"));
  }
}
