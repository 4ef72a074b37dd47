package dev.apiarist.cli.release.image;

import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * The tag of a release's images, such as {@code 20270104-093000.517204-4cce0a1}. The digits after
 * the dot are random, so that two releases in the same second do not push each other's image.
 *
 * @param isDirty whether the folder has changes that the commit lacks
 */
public record ImageTag(String text, boolean isDirty) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

  /**
   * Returns a new tag for the project in a folder.
   *
   * @param contexts the folders of the builds. Changes elsewhere in a repository do not count
   */
  public static ImageTag of(Path folder, List<Path> contexts, Instant now) {
    String time = TIME.format(now) + "." + ThreadLocalRandom.current().nextInt(100_000, 1_000_000);
    Optional<String> commit = Git.ask(folder, "rev-parse", "--short", "HEAD");
    if (commit.isEmpty()) {
      return new ImageTag(time, false);
    }
    // A new file counts, because `COPY .` puts it into the image.
    boolean isDirty =
        Stream.concat(Stream.of(folder), contexts.stream()).anyMatch(ImageTag::hasChanges);
    return new ImageTag(time + "-" + commit.get() + (isDirty ? "-dirty" : ""), isDirty);
  }

  private static boolean hasChanges(Path folder) {
    return !Git.ask(folder, "status", "--porcelain", "--untracked-files=normal", "--", ".")
        .equals(Optional.of(""));
  }
}
