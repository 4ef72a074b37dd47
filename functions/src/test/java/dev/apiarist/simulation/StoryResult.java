package dev.apiarist.simulation;

import java.util.List;

/** What remains of a story that has been result. */
record StoryResult(
    String name, Story story, List<Violation> violations, List<String> trace, Census census) {
  static StoryResult play(String name, Story story) {
    World world = new World(story);
    return new StoryResult(name, story, world.play(), world.trace, world.census);
  }
}
