package dev.apiarist.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.program.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@code .ci/run} with steps that only note their arguments. */
@Tag("slow")
class CiRunTest extends LauncherCheckout {
  @BeforeEach
  void fakeTheSteps() throws IOException {
    copy(".ci/run");
    fakeProgram("apiarist", "exit 0");
    fakeProgram(".ci/step", "echo \"$*\" >>steps; [ ! -e \"broken/$1\" ]");
  }

  private Command.Result ci(String... arguments) throws IOException {
    write("steps", "");
    return run(".ci/run", Map.of(), arguments);
  }

  private List<String> steps() throws IOException {
    return Files.readAllLines(checkout.resolve("steps"));
  }

  @Test
  void runsEachListedStepOnceWithoutThoseOfTheWholeRun() throws IOException {
    List<String> listed = ci("--list").output().lines().toList();

    assertThat(ci().succeeded()).isTrue();
    assertThat(steps())
        .containsExactlyInAnyOrderElementsOf(listed)
        .contains("test", "integration")
        .doesNotContain("daily", "compat", "cold-start", "moto")
        .endsWith("judges");
  }

  @Test
  void runsOneStepWithEnginesAtATime() throws IOException {
    fakeProgram(
        ".ci/step",
        """
        case "$1" in simulation | benchmarks) exit ;; esac
        mkdir running && sleep 0.1 && rmdir running
        """);

    assertThat(ci("--all").succeeded()).isTrue();
  }

  @Test
  void goesOnAfterFailuresAndPrintsTheCommandThatRepeatsThem() throws IOException {
    write("broken/simulation", "");
    write("broken/integration", "");

    Command.Result result = ci("--all");

    assertThat(result.succeeded()).isFalse();
    assertThat(result.output())
        .containsPattern("integration +FAILED +\\d+\ndaily +passed")
        .containsPattern("judges +passed")
        .endsWith(": .ci/run --all simulation integration judges");

    ci("--all", "simulation", "integration");

    assertThat(steps()).containsExactlyInAnyOrder("simulation --all", "integration --all");
  }

  @Test
  void aKilledStepFailsWhateverItsEarlierResultAndTheNextOneRuns() throws IOException {
    assertThat(ci("lint", "test").succeeded()).isTrue();
    fakeProgram(".ci/step", "[ \"$1\" = test ] || kill -KILL \"$PPID\"");

    assertThat(ci("lint", "test").output()).endsWith("failed steps: .ci/run lint");
  }

  @Test
  void hasAStepForEverySuite() throws IOException {
    fakeProgram("suites", "cd \"$CHECKOUT\"; bash -c '. dev/suites.sh; echo ${SUITES[*]}'");
    String suites = run("suites", Map.of()).output().replace("quick", "test");

    assertThat(ci("--all", "--list").output().lines()).contains(suites.split(" ", -1));
  }

  @Test
  void refusesASecondRunInTheCheckout() throws IOException {
    fakeProgram(".ci/step", "[ \"$1\" = test ] || .ci/run test");

    assertThat(ci("slow").output()).contains("already running");
  }

  @Test
  void refusesAnUnknownStep() throws IOException {
    assertThat(ci("test", "unknown").error()).contains("Usage", "integration");
    assertThat(steps()).isEmpty();
  }
}
