package dev.apiarist.simulation;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Plays the saved stories of an earlier commit with this controller. Only their lines {@code
 * expect} count, because the simulation's other checks may have become stricter. {@link
 * SimulationTest} plays the stories that this checkout has unchanged.
 */
public final class ReleasedStories {
  private static final String SAVED = "functions/src/test/resources/dev/apiarist/simulation";

  private ReleasedStories() {}

  /** The arguments are the folder of the earlier commit, and the list of corrected results. */
  public static void main(String[] arguments) throws IOException {
    Map<String, Story> stories = withExpectations(Path.of(arguments[0], SAVED));
    List<String> corrected =
        Files.readAllLines(Path.of(arguments[1])).stream()
            .filter(it -> !it.isBlank() && !it.startsWith("#"))
            .toList();
    List<String> edited = new ArrayList<>();
    for (String name : stories.keySet()) {
      Path current = Path.of(SAVED, name);
      if (!Files.exists(current)
          || Files.mismatch(current, Path.of(arguments[0], SAVED, name)) >= 0) {
        edited.add(name);
      }
    }
    List<String> changed =
        edited.parallelStream()
            .flatMap(it -> unmet(requireNonNull(stories.get(it))).map(result -> it + ": " + result))
            .toList();

    assertThat(stories).isNotEmpty();
    assertThat(changed)
        .as("the changed results, of which %s lists the corrections", arguments[1])
        .containsExactlyInAnyOrderElementsOf(corrected);
    System.out.printf(
        "%d stories, %d edited or removed since, %d corrected results%n",
        stories.size(), edited.size(), corrected.size());
  }

  private static Map<String, Story> withExpectations(Path folder) throws IOException {
    Map<String, Story> stories = new TreeMap<>();
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        stories.put(folder.relativize(file).toString(), Story.parse(Files.readString(file)));
      }
    }
    stories.values().removeIf(it -> it.all(Kind.EXPECT).isEmpty());
    return stories;
  }

  private static Stream<String> unmet(Story story) {
    World world = new World(story);
    world.play();
    return world.expectations.unmet();
  }
}
