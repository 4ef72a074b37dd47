package dev.apiarist.simulation;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;

/** The command {@code ./apiarist simulate}. */
public final class Simulate {
  private static final Map<String, Integer> DEFAULTS =
      Map.of("--first-seed", 1, "--seeds", 100, "--hours", 0, "--shrink", 3);

  /** A long run says how far it is after every so many stories. */
  private static final int PROGRESS = 250;

  /** Results are printed in order, so a slow story must not leave the other cores without work. */
  private static final int AT_ONCE = 16 * Runtime.getRuntime().availableProcessors();

  /** A story that has been played. */
  private record Played(String name, Story story, List<Violation> violations, List<String> trace) {}

  private final PrintStream out;
  private final Map<String, Integer> options = new HashMap<>(DEFAULTS);
  private final Map<String, Story> stories = new LinkedHashMap<>();

  /** The names of the stories that have failed, by the kind of violation. */
  private final Map<String, List<String>> failures = new TreeMap<>();

  private boolean printsTraces;
  private int finished;
  private int failed;
  private int shrunk;

  private Simulate(PrintStream out) {
    this.out = out;
  }

  public static void main(String[] arguments) {
    System.exit(run(System.out, arguments));
  }

  /** Returns the exit status: 1 if a story has failed, and 2 if the arguments are wrong. */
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
    if (stories.isEmpty()) {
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
    stories.entrySet().stream()
        .gather(Gatherers.mapConcurrent(AT_ONCE, it -> play(it.getKey(), it.getValue())))
        .forEach(this::print);
    failures.forEach(
        (kind, names) ->
            out.printf(
                "%5d %s: %s%n",
                names.size(),
                kind,
                String.join(", ", names.subList(0, Math.min(8, names.size())))));
    out.printf(
        "%d %s, %d failed%n", stories.size(), stories.size() == 1 ? "story" : "stories", failed);
    return failed == 0 ? 0 : 1;
  }

  private static Played play(String name, Story story) {
    World world = new World(story);
    return new Played(name, story, world.play(), world.trace);
  }

  /** Shrinks only for a kind of violation that is new, because that takes up to a minute. */
  private void print(Played played) {
    if (printsTraces) {
      out.print(played.story);
      played.trace.forEach(out::println);
    }
    failed += played.violations.isEmpty() ? 0 : 1;
    Optional<String> newKind =
        played.violations.stream()
            .map(Violation::kind)
            .filter(kind -> !failures.containsKey(kind))
            .findFirst();
    for (Violation violation : played.violations) {
      out.println(played.name + ": " + violation);
      failures.computeIfAbsent(violation.kind(), _ -> new ArrayList<>()).add(played.name);
    }
    if (newKind.isPresent() && shrunk++ < option("--shrink")) {
      out.printf(
          "# %s, shrunk for %s%n%s%n",
          played.name, newKind.get(), Shrinker.shrink(played.story, newKind.get()));
    }
    if (++finished % PROGRESS == 0 && finished < stories.size()) {
      out.printf("%d of %d played%n", finished, stories.size());
    }
  }
}
