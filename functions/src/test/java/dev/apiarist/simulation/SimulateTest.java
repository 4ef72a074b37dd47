package dev.apiarist.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SimulateTest {
  private static final String SMALL = "cluster managers=1\ngroup name=web min=1\n";

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final Path folder;

  SimulateTest(@TempDir Path folder) {
    this.folder = folder;
  }

  @Test
  void endsWithTheNumberOfStories() throws IOException {
    assertThat(simulate(save("one", SMALL), save("two", SMALL + "expect group=web nodes=1")))
        .isZero();

    assertThat(printed()).endsWith("\n2 stories, 0 failed\n");
  }

  @Test
  void printsWhatHasHappenedWithoutAnyExcuse() throws IOException {
    String story = SMALL + "service name=app\nupgrade at=0\nspot at=0 when=surge\n";

    assertThat(simulate(save("one", story), save("two", SMALL))).isZero();

    assertThat(printed())
        .containsPattern("a single replica, or a block volume +1 of 1 ")
        .containsPattern("starts for each moved task, without a surge +1.00")
        .contains("ONE_REPLICA 1/1", " work-lost 1", " takeover 0")
        .contains("upgrade 1/1", "spot 0/1")
        .contains("Budgets (each may fail in 0 of 2 stories): bought-back 0 (0.00%)");
  }

  @Test
  void printsHowManyStoriesWithReliefEndWithAHotNode() throws IOException {
    String relieved = SMALL.replace("managers=1", "managers=1 measured relieve");
    String tooBusy = "service name=app useCpu=3000";

    assertThat(
            simulate(
                save("hot", relieved + tooBusy),
                save("cool", relieved + "service name=app useCpu=300"),
                save("without relief", SMALL + tooBusy)))
        .isZero();

    assertThat(printed()).containsPattern("relieve: on that end with a hot node +1 of 2 ");
  }

  @Test
  void failsAndPrintsTheShrunkStoryOfAFailure() throws IOException {
    String failing = save("bad", SMALL + "leader at=50\nexpect at=0 group=web nodes=7\n");

    assertThat(simulate(save("good", SMALL), failing)).isEqualTo(1);

    assertThat(printed())
        .contains(failing + ": expectation/nodes at 0: expect at=0 group=web nodes=7, but it is 1")
        .contains(
            "shrunk for expectation/nodes\ncluster\ngroup name=web\nexpect at=0 group=web nodes=7\n")
        .endsWith("2 stories, 1 failed\n");
  }

  @ParameterizedTest
  @CsvSource({"..9, 1", "11.., 1", "10..10, 0"})
  void countsTheMinutesInWhichAServiceLacksReplicas(String range, int status) throws IOException {
    String story =
        """
        service name=app cpu=1500
        shortage at=0 group=web
        scale at=30 service=app to=2
        end at=600
        expect at=600 service=app minutesShort=\
        """;

    assertThat(simulate("--shrink", "0", save("one", SMALL + story + range))).isEqualTo(status);
  }

  @Test
  void endsAStoryWhoseFaultAllowsNoRest() throws IOException {
    String story = "bad-boot at=0 group=web\ncrash at=0\nexpect launches=0";

    assertThat(simulate("--shrink", "0", save("one", SMALL + story))).isEqualTo(1);

    assertThat(printed())
        .contains("ends without rest", "expectation/launches")
        .doesNotContain("VIOLATION never-quiet");
  }

  @Test
  void printsTheTraceOfASingleStory() throws IOException {
    assertThat(simulate(save("one", SMALL + "terminate at=5"))).isZero();

    assertThat(printed())
        .startsWith(SMALL)
        .contains("\n5 EVENT terminate\n")
        .endsWith("1 story, 0 failed\n");
  }

  @ParameterizedTest
  @CsvSource({
    "--seeds, --seeds needs a number",
    "--hours x, --hours needs a number",
    "--seeds 0, --seeds must be at least 1",
    "--fast, simulate has no option --fast",
    "nothing.story, nothing.story cannot be read"
  })
  void refusesWrongArguments(String arguments, String message) {
    assertThat(simulate(arguments.split(" ", -1))).isEqualTo(2);

    assertThat(printed()).isEqualTo("apiarist: " + message + "\n");
  }

  @ParameterizedTest
  @CsvSource({
    "explode at=0, unknown kind of line: explode",
    "crash at=0 nodes=2, crash has no key nodes",
    "service name=app stop=30m, 'stop=30m: write a whole number, or a switch without a value'",
    "service name=app local=false, 'local=false: write a whole number, or a switch without a value'",
    "scale at=0 to=2, scale needs [service]",
    "scale at=0 service=app, there is no service app"
  })
  void refusesAStoryWithAMistake(String line, String message) throws IOException {
    String file = save("wrong", SMALL + line);

    assertThat(simulate(file)).isEqualTo(2);

    assertThat(printed()).isEqualTo("apiarist: " + file + ": " + message + "\n");
  }

  /** Each JVM iterates over {@code Set.of} and {@code Map.of} in another order. */
  @Test
  @Tag("slow")
  void playsASeedInTheSameWayInAnotherJvm() throws Exception {
    List<String> arguments = List.of("--seeds", "4", "--shrink", "0", "--trace");
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path")));
    command.add(Simulate.class.getName());
    command.addAll(arguments);
    Path other = folder.resolve("other");
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(other.toFile())
            .start();

    int status = simulate(arguments.toArray(String[]::new));

    assertThat(process.waitFor()).isEqualTo(status);
    assertThat(printed()).contains(" journal ");
    assertThat(other).hasContent(printed());
  }

  private int simulate(String... arguments) {
    return Simulate.run(new PrintStream(output, true, StandardCharsets.UTF_8), arguments);
  }

  private String printed() {
    return output.toString(StandardCharsets.UTF_8);
  }

  private String save(String name, String story) throws IOException {
    return Files.writeString(folder.resolve(name + ".story"), story).toString();
  }
}
