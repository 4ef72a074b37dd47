package dev.apiarist.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The controller keeps its promises in all saved stories, and in those of fixed seeds. */
@Execution(ExecutionMode.CONCURRENT)
class SimulationTest {
  private static final Path SAVED = Path.of("src/test/resources/dev/apiarist/simulation");

  /** Faults of the controller that are not fixed yet. A first line names the violation. */
  private static final Path KNOWN = SAVED.resolve("known");

  /** Several tests look at each seed, which a JVM plays only once. */
  private static final Map<Long, StoryResult> RESULTS = new ConcurrentHashMap<>(FixedSeeds.COUNT);

  /** The quick tests play one saved story in so many. */
  private static final int SAMPLING = 40;

  /** Fixed seeds with short stories, for the quick tests. */
  private static final List<Long> SAMPLED_SEEDS = List.of(4L, 12L, 25L, 40L);

  static Stream<Path> sampledStories() throws IOException {
    return stories(SAVED).stream().filter(SimulationTest::isSampled);
  }

  static Stream<Path> otherStories() throws IOException {
    return stories(SAVED).stream().filter(it -> !isSampled(it));
  }

  static Stream<Long> otherSeeds() {
    return FixedSeeds.all().boxed().filter(it -> !SAMPLED_SEEDS.contains(it));
  }

  static List<Long> sampledSeeds() {
    return SAMPLED_SEEDS;
  }

  /** By name, so that a new story does not change which others are sampled. */
  private static boolean isSampled(Path name) {
    return name.toString().hashCode() % SAMPLING == 0;
  }

  static List<Path> known() throws IOException {
    return stories(KNOWN);
  }

  @ParameterizedTest
  @MethodSource("sampledStories")
  void keepsItsPromisesInASampleOfTheStories(Path name) throws IOException {
    keepsItsPromisesInASavedStory(name);
  }

  @ParameterizedTest
  @MethodSource("sampledSeeds")
  void keepsItsPromisesInASampleOfTheSeeds(long seed) {
    keepsItsPromisesInTheStoryOfASeed(seed);
  }

  @ParameterizedTest
  @MethodSource("otherStories")
  @Tag("simulation")
  void keepsItsPromisesInASavedStory(Path name) throws IOException {
    Path file = SAVED.resolve(name);

    assertNone(play(file), "functions/" + file);
  }

  @ParameterizedTest
  @MethodSource("known")
  @Tag("simulation")
  void stillFailsInAKnownStory(Path name) throws IOException {
    Path file = KNOWN.resolve(name);
    String summary = Files.readAllLines(file).getFirst();

    assertThat(play(file))
        .as("If %s passes, move it to %s", name, SAVED)
        .singleElement()
        .satisfies(it -> assertThat(summary).contains(", " + it.kind() + ":"));
  }

  @ParameterizedTest
  @MethodSource("otherSeeds")
  @Tag("simulation")
  void keepsItsPromisesInTheStoryOfASeed(long seed) {
    List<Violation> broken =
        play(seed).violations().stream().filter(it -> it.invariant().isPromise()).toList();

    assertNone(broken, "--first-seed " + seed + " --seeds 1");
  }

  @Test
  @Tag("simulation")
  void fixedSeedsKeepTheBudgetsAndBoundsAndArmEveryCheck() {
    Budgets budgets = Budgets.forSeeds(FixedSeeds.COUNT);
    Census census = new Census();
    List<String> problems = new ArrayList<>();
    // From the end, so that it does not wait for the test that plays them from the start.
    for (long seed : FixedSeeds.all().boxed().toList().reversed()) {
      StoryResult result = play(seed);
      census.add(result.census());
      budgets.charge(result.violations()).stream()
          .filter(it -> !it.invariant().isPromise())
          .forEach(it -> problems.add(result.name() + " exceeds the budget: " + it));
    }
    problems.addAll(FixedSeeds.problems(census));

    System.out.println(CensusReport.of(census) + budgets.rates());
    assertThat(problems).isEmpty();
  }

  @Test
  @Tag("simulation")
  void theFirstSeedsWithSleepersKeepThePromisesAndArmTheirChecks() {
    Census census = new Census();
    for (long seed :
        LongStream.iterate(1, it -> it + 1).filter(Sleepers::areIn).limit(6).toArray()) {
      keepsItsPromisesInTheStoryOfASeed(seed);
      census.add(play(seed).census());
    }

    // Few seeds call a service that its user has stopped. A saved story does.
    assertThat(List.of(Invariant.EARLY_SLEEP, Invariant.NOT_WOKEN, Invariant.SLEEP_RELOADS))
        .allMatch(it -> census.armed.of(it) > 0);
  }

  @Test
  @Tag("simulation")
  void theFirstSeedsWithEveryKindOfDataKeepThePromises() {
    LongStream.iterate(1, it -> it + 1)
        .filter(DataServices::areIn)
        .limit(6)
        .forEach(this::keepsItsPromisesInTheStoryOfASeed);
  }

  private static List<Path> stories(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(Files::isRegularFile).map(Path::getFileName).sorted().toList();
    }
  }

  private static List<Violation> play(Path file) throws IOException {
    return new World(Story.parse(Files.readString(file))).play();
  }

  private static StoryResult play(long seed) {
    return RESULTS.computeIfAbsent(
        seed, _ -> StoryResult.play("seed " + seed, Generator.story(seed, 0)));
  }

  private static void assertNone(List<Violation> violations, String arguments) {
    assertThat(violations)
        .as("%s%n./apiarist simulate %s shows the trace", violations, arguments)
        .isEmpty();
  }
}
