package dev.apiarist.cli.init;

import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/** The text of a file {@code .dockerignore}. */
public record DockerIgnore(String text) {
  public static final String PATH = ".dockerignore";

  /** Returns the patterns of another file whose paths this one does not exclude. */
  List<String> lacks(DockerIgnore wanted) {
    return wanted.patterns().filter(it -> !excludes(Path.of(it))).toList();
  }

  public boolean excludes(Path path) {
    return decidingPattern(path).filter(it -> !it.startsWith("!")).isPresent();
  }

  /** Whether a folder is excluded, and no exception can bring a file below it back. */
  public boolean excludesAllOf(Path folder) {
    return excludes(folder) && patterns().noneMatch(it -> it.matches("!/?[^/].*/.+|!.*\\*\\*.*"));
  }

  /** Whether an exception names a file itself, and not merely its folder or all files. */
  public boolean asksFor(Path file) {
    return decidingPattern(file)
        .filter(it -> it.startsWith("!") && !it.matches("!(.*/)?\\*+") && glob(it).test(file))
        .isPresent();
  }

  private Stream<String> patterns() {
    return text.replace("\ufeff", "")
        .lines()
        .map(String::strip)
        .filter(it -> !it.isEmpty() && !it.startsWith("#"));
  }

  /** The last pattern that matches decides. */
  private Optional<String> decidingPattern(Path path) {
    return patterns().filter(it -> matches(it, path)).reduce((_, last) -> last);
  }

  /** Whether a pattern of Docker's matches a path, or a folder above it. */
  public static boolean matches(String pattern, Path path) {
    return Stream.iterate(path, Objects::nonNull, Path::getParent).anyMatch(glob(pattern));
  }

  private static Predicate<Path> glob(String pattern) {
    // Docker takes braces literally.
    String glob =
        pattern
            .replaceAll("^!?\\s*(\\.?/)?|/$", "")
            .replaceAll("[{}]", "\\\\$0")
            .replace("**/", "{,**/}");
    try {
      return FileSystems.getDefault().getPathMatcher("glob:" + glob)::matches;
    } catch (PatternSyntaxException malformed) {
      return _ -> false;
    }
  }
}
