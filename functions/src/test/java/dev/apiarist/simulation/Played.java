package dev.apiarist.simulation;

import java.util.List;

/** What remains of a story that has been played. */
record Played(
    String name, Story story, List<Violation> violations, List<String> trace, Census census) {
  static Played play(String name, Story story) {
    World world = new World(story);
    return new Played(name, story, world.play(), world.trace, world.census);
  }
}
