package dev.apiarist.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs {@code apiarist-usage} with thresholds and a made-up clock, see watched-machine.sh. The
 * first report, at second 30, brings the thresholds. The first sample covers seconds 30 to 35.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class WatchProgramTest {
  private static final String WEB = "0123456789ab";
  private static final String OTHER = "ba9876543210";
  private static final String WAKE_ABOVE_500 = WEB + " 500 wake";
  private static final int LONGEST_RUN = 1000;

  @TempDir Path root;
  private int cpuPercent = 100;

  /** A line of the file {@code calls}. */
  private record Call(int second, String kind, String text) {
    String attribute(String name, String type) {
      return Json.textAt(Json.parse(text), "absent", "Item", name, type);
    }

    String use() {
      return attribute("use", "S");
    }
  }

  @BeforeEach
  void install() throws IOException {
    write(
        "apiarist-usage",
        ScriptFiles.read("apiarist-usage.sh")
            .replace("@USAGE_INTERVAL@", "30")
            .replaceAll("@[A-Z_]+@", "none"));
    write("machine", ScriptFiles.read("watched-machine.sh"));
    enrollAnswers();
    tableAnswers(text(WAKE_ABOVE_500));
  }

  @Test
  void onlySleepsBetweenReportsWithoutThresholds() throws IOException {
    load(WEB, 0, 900);
    tableAnswers();

    run(70);

    assertThat(seconds("report")).containsExactly(30, 60);
    assertThat(calls("report")).extracting(it -> it.attribute("thresholds", "S")).containsOnly("");
    assertThat(calls("pause")).isEmpty();
    assertThat(Json.at(Json.parse(report(30).text()), "ReturnValues")).isEqualTo("ALL_OLD");
  }

  @Test
  void makesNoFurtherCallAtTheThreshold() throws IOException {
    load(WEB, 0, 500);

    run(100);

    assertThat(seconds("report")).containsExactly(30, 60, 90);
    assertThat(report(90).use()).isEqualTo("500 0;" + WEB + " 500 0 0");
    assertThat(report(90).attribute("thresholds", "S")).isEqualTo(WAKE_ABOVE_500);
    assertThat(seconds("wake")).isEmpty();
    assertThat(seconds("sleep")).containsExactly(0);
  }

  @Test
  void repeatsTheLastReportWithTheRiseAfterThreeSamplesAndWakes() throws IOException {
    load(WEB, 0, 400, 60, 600, 65, 800, 70, 1000);

    run(79);

    assertThat(seconds("report")).containsExactly(30, 60, 75);
    assertThat(report(75).use()).isEqualTo(report(60).use() + ";rise " + WEB + " 1000");
    assertThat(report(75).attribute("at", "N")).isEqualTo("1800000060");
    assertThat(calls("wake"))
        .containsExactly(new Call(75, "wake", "{\"phase\":\"load\",\"instance\":\"i-00000001\"}"));
  }

  @Test
  void ignoresASpikeOfFiveSecondsAcrossTwoSamples() throws IOException {
    load(WEB, 0, 400, 47, 4000, 52, 400);

    run(80);

    assertThat(seconds("report")).containsExactly(30, 60);
    assertThat(seconds("wake")).isEmpty();
  }

  @Test
  void wakesOnceForAConstantLoadAndKeepsItInRegularReports() throws IOException {
    load(WEB, 0, 900);

    run(130);

    assertThat(seconds("wake")).containsExactly(45);
    assertThat(seconds("report")).containsExactly(30, 45, 60, 90, 120);
    assertThat(report(120).use()).endsWith(" 900 0 0;rise " + WEB + " 900");
  }

  @ParameterizedTest
  @CsvSource({"1100, 45", "1101, 45 75"})
  void wakesAgainAfterARiseOfMoreThanATenth(int later, String wakes) throws IOException {
    load(WEB, 0, 1000, 65, later);

    run(100);

    assertThat(seconds("wake")).isEqualTo(numbers(wakes));
  }

  @Test
  void wakesAgainAfterOneSampleAtTheThreshold() throws IOException {
    load(WEB, 0, 900, 55, 500, 60, 900);

    run(100);

    assertThat(seconds("wake")).containsExactly(45, 75);
    assertThat(report(60).use()).doesNotContain("rise");
  }

  @Test
  void comparesTheMeanOfTheContainersThatStillExist() throws IOException {
    load(WEB, 0, 900);
    load(OTHER, 0, 100, 66, -1);
    tableAnswers(text(WEB + "," + OTHER + ",cccccccccccc 500 wake"));

    run(80);

    assertThat(seconds("wake")).containsExactly(70);
    assertThat(report(70).use()).containsOnlyOnce("rise").endsWith(";rise " + WEB + " 900");
  }

  @Test
  void reportsTheMeanOfTheLastTwoSamplesIfTheLastIsLower() throws IOException {
    load(WEB, 0, 400, 60, 600, 65, 1000, 70, 800);

    run(79);

    assertThat(report(75).use()).endsWith(";rise " + WEB + " 900");
  }

  @Test
  void sendsOneReportForAllEntriesAndWakesOnlyIfARisingOneSaysSo() throws IOException {
    load(WEB, 0, 900);
    load(OTHER, 0, 600, 65, 900);
    tableAnswers(text(WAKE_ABOVE_500 + ";" + OTHER + " 500 report"));

    run(74);

    assertThat(seconds("report")).containsExactly(30, 45, 60, 70);
    assertThat(report(70).use()).contains(";rise " + WEB + " 900", ";rise " + OTHER + " 900");
    assertThat(seconds("wake")).containsExactly(45);
  }

  @Test
  void usesTheUnitOfReportsOnANodeWithAShareOfTheCpus() throws IOException {
    cpuPercent = 25;
    load(WEB, 0, 200);

    run(50);

    assertThat(report(45).use()).endsWith(" 800 0 0;rise " + WEB + " 800");
  }

  @Test
  void keepsSamplesAndLevelsWhenThresholdsChange() throws IOException {
    load(WEB, 0, 900);
    load(OTHER, 0, 900);
    String before = WAKE_ABOVE_500 + ";" + OTHER + " 950 report";
    tableAnswers(text(before), "-", text(WEB + " 600 wake;" + OTHER + " 600 report"));

    run(80);

    assertThat(seconds("report")).containsExactly(30, 45, 60, 65);
    assertThat(seconds("wake")).containsExactly(45);
  }

  @Test
  void stopsSamplingWhenTheThresholdsAreEmpty() throws IOException {
    load(WEB, 0, 400, 60, 900);
    tableAnswers(text(WAKE_ABOVE_500), text(""));

    run(100);

    assertThat(seconds("sleep")).containsExactly(0, 60, 90);
    assertThat(report(90).attribute("thresholds", "S")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "202 25, 45 70",
    "503, 45 55",
    "000, 45 55",
    "202 soon, 45 55",
    "202 08;202 08, 45 55 75",
    "503;503;503;503;503;503;503, 45 55 75 115 195 355 655 955"
  })
  void backsOffWhileAWakeFails(String answers, String wakes) throws IOException {
    load(WEB, 0, 900);
    enrollAnswers(answers.split(";", -1));

    run(numbers(wakes).getLast() + 40);

    assertThat(seconds("wake")).isEqualTo(numbers(wakes));
  }

  @Test
  void dropsAFailedWakeIfTheLoadHasFallen() throws IOException {
    load(WEB, 0, 900, 50, 400);
    enrollAnswers("503");

    run(100);

    assertThat(seconds("wake")).containsExactly(45);
  }

  @Test
  void backsOffAndDoesNotWakeWhileReportsFail() throws IOException {
    load(WEB, 0, 900);
    tableAnswers(text(WAKE_ABOVE_500), "deny", "deny");

    assertThat(output(80).lines())
        .containsExactly("apiarist: could not report: {} 400", "apiarist: reporting again");
    assertThat(seconds("report")).containsExactly(30, 45, 55, 60, 75);
    assertThat(seconds("wake")).containsExactly(75);
  }

  @ParameterizedTest
  @ValueSource(strings = {"400", "403"})
  void doesNotWakeForTenMinutesAfterARefusal(String status) throws IOException {
    load(WEB, 0, 900, 600, 400, 625, 900, 645, 2000);
    enrollAnswers(status);

    run(654);

    assertThat(seconds("report")).contains(640);
    assertThat(seconds("wake")).containsExactly(45, 650);
  }

  @Test
  void goesOnReportingWhileEnrollHangs() throws IOException {
    load(WEB, 0, 900, 65, 2000);
    enrollAnswers("hang");

    run(130);

    assertThat(seconds("report")).containsExactly(30, 45, 60, 90, 120);
    assertThat(seconds("wake")).containsExactly(45);
  }

  /** The samples return to multiples of five seconds of the wall clock, and none is short. */
  @ParameterizedTest
  @CsvSource({
    "wall=$((wall + 3603)), 30 35 40 47 52 57",
    "wall=$((wall - 3601)), 30 35 40 46 51 56",
    "delays=3, 30 35 43 50 55"
  })
  void survivesAJumpOfTheClockAndALateSample(String event, String samples) throws IOException {
    load(WEB, 0, 501);
    write("events/37", event);

    run(59);

    assertThat(seconds("pause")).isEqualTo(numbers(samples));
    assertThat(calls("report").getLast().use()).endsWith(";rise " + WEB + " 501");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        WEB + " x[$(touch ran)] wake",
        "$(touch ran) 1 wake",
        WEB + " 1 wake\\\"},\\\"pk\\\":{\\\"S\\\":\\\"other",
        WEB + " 1 wake\\n" + WEB + " 1 wake",
        WEB + " 08 wake",
        WEB + " -1 wake",
        WEB + " 99999999999999999999 wake",
        WEB + " 1 wake;",
        WEB + " 1 shout",
        "* 1 wake"
      })
  void takesAnInvalidTextAsNoThresholds(String invalid) throws IOException {
    load(WEB, 0, 400);
    tableAnswers(text(WAKE_ABOVE_500), text(invalid));

    run(100);

    assertThat(seconds("report")).containsExactly(30, 60, 90);
    assertThat(report(90).attribute("thresholds", "S")).isEmpty();
    assertThat(root.resolve("ran")).doesNotExist();
  }

  /** Sets a container's CPU, as pairs of a second and the CPU from then on. */
  private void load(String container, int... steps) throws IOException {
    StringBuilder lines = new StringBuilder();
    for (int i = 0; i < steps.length; i += 2) {
      int end = i + 2 < steps.length ? steps[i + 2] : LONGEST_RUN;
      Collections.nCopies(end - steps[i], steps[i + 1] + "\n").forEach(lines::append);
    }
    write("load/" + container, lines.toString());
  }

  private static String text(String thresholds) {
    return "{\"S\":\"" + thresholds + "\"}";
  }

  private void tableAnswers(String... answers) throws IOException {
    write("thresholds", String.join("\n", answers) + "\n");
  }

  private void enrollAnswers(String... answers) throws IOException {
    write("statuses", String.join("\n", answers) + "\n");
  }

  private void run(int seconds) {
    assertThat(output(seconds)).isEmpty();
  }

  private String output(int seconds) {
    return Commands.run(
            root,
            Map.of("APIARIST_CPU_PERCENT", "" + cpuPercent),
            List.of("bash", "machine", "" + seconds))
        .output();
  }

  private List<Call> calls(String kind) throws IOException {
    return Files.readAllLines(root.resolve("calls")).stream()
        .map(line -> line.split(" ", 3))
        .map(words -> new Call(Integer.parseInt(words[0]), words[1], words[2]))
        .filter(call -> call.kind().equals(kind))
        .toList();
  }

  private List<Integer> seconds(String kind) throws IOException {
    return calls(kind).stream().map(Call::second).toList();
  }

  private Call report(int second) throws IOException {
    return calls("report").stream().filter(it -> it.second() == second).findFirst().orElseThrow();
  }

  private static List<Integer> numbers(String text) {
    return Stream.of(text.split(" ", -1)).map(Integer::valueOf).toList();
  }

  private void write(String name, String content) throws IOException {
    Path file = root.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, content);
  }
}
