package dev.apiarist.simulation;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;

/** The command {@code ./apiarist simulate}. */
public final class Simulate {
  private static final Map<String, Integer> DEFAULTS =
      Map.of(
          "--first-seed",
          FixedSeeds.FIRST,
          "--seeds",
          FixedSeeds.COUNT,
          "--hours",
          0,
          "--shrink",
          3);

  /** A long run says how far it is after every so many stories. */
  private static final int PROGRESS = 250;

  /** Results are printed in order, so a slow story must not leave the other cores without work. */
  private static final int AT_ONCE = 16 * Runtime.getRuntime().availableProcessors();

  private final PrintStream out;
  private final Map<String, Integer> options = new HashMap<>(DEFAULTS);
  private final Map<String, Story> stories = new LinkedHashMap<>();

  /** The names of the stories with each kind of violation. */
  private final Map<String, List<String>> names = new TreeMap<>();

  private final Set<String> failedKinds = new HashSet<>();
  private final Census census = new Census();
  private boolean playsSeeds;
  private boolean printsTraces;
  private int failed;
  private int shrunk;

  private Simulate(PrintStream out) {
    this.out = out;
  }

  public static void main(String[] arguments) {
    System.exit(run(System.out, arguments));
  }

  /** Returns the exit status: 1 if the run has failed, and 2 if the arguments are wrong. */
  static int run(PrintStream out, String... arguments) {
    Simulate command = new Simulate(out);
    try {
      command.read(List.of(arguments).iterator());
    } catch (IllegalArgumentException wrong) {
      out.println("apiarist: " + wrong.getMessage());
      return 2;
    }
    return command.playAll();
  }

  private void read(Iterator<String> arguments) {
    while (arguments.hasNext()) {
      String argument = arguments.next();
      if (argument.equals("--trace")) {
        printsTraces = true;
      } else if (DEFAULTS.containsKey(argument)) {
        String value = arguments.hasNext() ? arguments.next() : "";
        if (!value.matches("\\d{1,9}")) {
          throw new IllegalArgumentException(argument + " needs a number");
        }
        options.put(argument, Integer.parseInt(value));
      } else if (argument.startsWith("-")) {
        throw new IllegalArgumentException("simulate has no option " + argument);
      } else {
        stories.put(argument, readStory(Path.of(argument)));
      }
    }
    playsSeeds = stories.isEmpty();
    if (playsSeeds) {
      LongStream.range(0, option("--seeds"))
          .map(index -> option("--first-seed") + index)
          .forEach(seed -> stories.put("seed " + seed, Generator.story(seed, option("--hours"))));
    }
    if (stories.isEmpty()) {
      throw new IllegalArgumentException("--seeds must be at least 1");
    }
    printsTraces |= stories.size() == 1;
  }

  private static Story readStory(Path file) {
    try {
      return Story.parse(Files.readString(file));
    } catch (IOException unreadable) {
      throw new IllegalArgumentException(file + " cannot be read", unreadable);
    } catch (IllegalArgumentException wrong) {
      throw new IllegalArgumentException(file + ": " + wrong.getMessage(), wrong);
    }
  }

  private int option(String name) {
    return Objects.requireNonNull(options.get(name));
  }

  private int playAll() {
    Budgets budgets =
        playsSeeds ? Budgets.forSeeds(stories.size()) : Budgets.forSavedStories(stories.size());
    stories.entrySet().stream()
        .gather(
            Gatherers.mapConcurrent(AT_ONCE, it -> StoryResult.play(it.getKey(), it.getValue())))
        .forEach(result -> print(result, budgets.charge(result.violations())));
    out.print(CensusReport.of(census));
    out.println(budgets.rates());
    names.forEach(
        (kind, all) ->
            out.printf(
                "%5d %s: %s%n",
                all.size(), kind, String.join(", ", all.subList(0, Math.min(8, all.size())))));
    List<String> problems = playsFixedSeeds() ? FixedSeeds.problems(census) : List.of();
    problems.forEach(it -> out.println("The fixed seeds fail: " + it));
    out.printf(
        "%d %s, %d failed%n", stories.size(), stories.size() == 1 ? "story" : "stories", failed);
    return failed == 0 && problems.isEmpty() ? 0 : 1;
  }

  private boolean playsFixedSeeds() {
    return playsSeeds
        && option("--first-seed") == FixedSeeds.FIRST
        && option("--seeds") == FixedSeeds.COUNT
        && option("--hours") == 0;
  }

  /** Its failures are the violations that no budget covers. */
  private void print(StoryResult result, List<Violation> failures) {
    census.add(result.census());
    if (printsTraces) {
      out.print(result.story());
      result.trace().forEach(out::println);
    }
    for (Violation violation : result.violations()) {
      String note = failures.contains(violation) ? "" : ", within the budget";
      out.println(result.name() + note + ": " + violation);
      names.computeIfAbsent(violation.kind(), _ -> new ArrayList<>()).add(result.name());
    }
    failed += failures.isEmpty() ? 0 : 1;
    shrinkIfNew(result, failures.stream().map(Violation::kind).toList());
    if (census.stories % PROGRESS == 0 && census.stories < stories.size()) {
      out.printf("%d of %d played%n", census.stories, stories.size());
    }
  }

  /** Shrinks only for a kind of failure that is new, because that takes up to a minute. */
  private void shrinkIfNew(StoryResult result, List<String> kinds) {
    Optional<String> newKind = kinds.stream().filter(it -> !failedKinds.contains(it)).findFirst();
    failedKinds.addAll(kinds);
    if (newKind.isPresent() && shrunk++ < option("--shrink")) {
      out.printf(
          "# %s, shrunk for %s%n%s%n",
          result.name(), newKind.get(), Shrinker.shrink(result.story(), newKind.get()));
    }
  }
}
