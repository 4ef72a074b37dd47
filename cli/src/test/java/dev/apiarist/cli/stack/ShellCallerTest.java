package dev.apiarist.cli.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.program.Command;
import dev.apiarist.program.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShellCallerTest {
  @TempDir private Path folder;

  @Test
  void namesTheActorOfAJobOrTheUser() {
    assertThat(ShellCaller.of(Map.of("USER", "runner", "GITHUB_ACTOR", "kim")).name())
        .isEqualTo("kim@github");
    assertThat(ShellCaller.of(Map.of("USER", "kim")).name()).matches("kim@\\S+");
  }

  @Test
  void returnsTheExitStatus() {
    assertThat(new ShellCaller("").run("exit 3", Duration.ofMinutes(1))).hasValue(3);
  }

  /** A child that was left would hold the output open, and write to it. */
  @Test
  void stopsACommandWithItsChildrenAtTheLimit() throws IOException {
    assertThat(launch("(sleep 120; echo left) & wait", "1")).isEqualTo("✔ OptionalInt.empty");
  }

  @Test
  void aSignalStopsTheChildrenAndIsNoFailedCheck() throws IOException {
    assertThat(launch("(sleep 120; echo left) & echo started; kill $PPID; wait", "60"))
        .isEqualTo("started");
  }

  @Test
  void passesTheCallersBytesWithoutALocaleAndNothingOfTheLauncher() throws IOException {
    String output =
        launch("echo grün $RELEASE; printf %s \"$LATIN\" | od -An -tx1; env | cut -d= -f1", "60");

    assertThat(output)
        .contains("grün §1", "fc", "PATH")
        .doesNotContain("APIARIST", "HOME", "LC_ALL", "callers");
  }

  /** Starts {@link Check} through the launcher of a release. */
  private String launch(String check, String seconds) throws IOException {
    Path script =
        Files.writeString(
            folder.resolve("launch"),
            """
        mkdir -p "$1"/{lib,local,jre/bin}
        cp ../apiarist "$1" && cp ../local/docker.sh "$1/local" && cd "$1" || exit
        touch lib/apiarist.jar
        printf '#!/bin/bash\\nexec %q -XX:TieredStopAtLevel=1 -cp %q %q "${@: -2}"' "$2/bin/java" "$3" "$4" >jre/bin/java
        chmod +x jre/bin/java
        env -i PATH="$PATH" RELEASE=§1 LATIN=$'\\xfc' ./apiarist stack "$(<check)" "$5" 2>&1 | cat
        """);
    Files.writeString(folder.resolve("check"), check);
    return Command.run(
            Wait.QUICK.limit(),
            Map.of(),
            List.of(
                "bash",
                script.toString(),
                folder.toString(),
                System.getProperty("java.home"),
                System.getProperty("java.class.path"),
                Check.class.getName(),
                seconds))
        .required("the launcher");
  }

  static final class Check {
    private Check() {}

    public static void main(String[] arguments) {
      Duration limit = Duration.ofSeconds(Long.parseLong(arguments[1]));
      System.out.println("✔ " + new ShellCaller("").run(arguments[0], limit));
    }
  }
}
