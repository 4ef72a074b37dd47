package dev.apiarist.cli.release.settings;

import static dev.apiarist.settings.Section.matching;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.files.Interpolation;
import dev.apiarist.settings.Addresses;
import dev.apiarist.settings.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The section {@code x-apiarist} of a stack file.
 *
 * @param repository the name of the image's repository, without a registry
 * @param platform empty for that of the machine that builds
 * @param health the page for the health check of routed services
 * @param check the page that a release must pass; empty if the user has named none
 * @param generated the keys of the secrets that may get a random value
 * @param shared the names of what other destinations may use too
 */
public record ReleaseSettings(
    Optional<String> repository,
    Optional<String> platform,
    Optional<String> health,
    Optional<String> check,
    List<String> generated,
    List<String> shared,
    Map<String, Destination> destinations) {
  /** The value of {@code check} that switches the check off. */
  public static final String NO_CHECK = "none";

  /** The value of {@code health} for an application without such a page. */
  public static final String ANY_ANSWER = "any";

  /** No application has this page, so it needs no database. {@code health.sh} accepts its 404. */
  public static final String MISSING_PAGE = "/apiarist-health";

  static final String KEY = "x-apiarist";

  /** https://docs.aws.amazon.com/AmazonECR/latest/APIReference/API_CreateRepository.html */
  private static final String REPOSITORY =
      "(?=.{2,200}$)[a-z0-9]+([._-][a-z0-9]+)*(/[a-z0-9]+([._-][a-z0-9]+)*)*";

  static ReleaseSettings read(Section section) {
    return new ReleaseSettings(
        section.value(
            "repository",
            matching(REPOSITORY, "is not a name in lower case, without a registry or a tag")),
        section.value(
            "platform",
            it ->
                matching("linux/(amd64|arm64)", "is not linux/amd64 or linux/arm64")
                    .apply("linux/" + Addresses.architectureOf(it))),
        section.value("health", ReleaseSettings::readHealth).filter(it -> !it.equals(NO_CHECK)),
        section.value("check", ReleaseSettings::readPage),
        section.texts("generated", List.of()),
        section.values("shared", List.of(), Interpolation::literal),
        readDestinations(section));
  }

  private static String readHealth(String text) {
    return text.equalsIgnoreCase(ANY_ANSWER) ? MISSING_PAGE : readPage(text);
  }

  private static String readPage(String text) {
    if (text.matches("(?i)none|false|off|no")) {
      return NO_CHECK;
    }
    return Addresses.readPath(Interpolation.literal(text));
  }

  private static Map<String, Destination> readDestinations(Section section) {
    Map<String, Destination> destinations = section.sections("destinations", Destination::read);
    List<Destination> earlier = new ArrayList<>();
    for (Destination next : destinations.values()) {
      for (Destination other : earlier) {
        if (next.stack().equals(other.stack()) && next.mayShareCluster(other)) {
          throw section
              .section("destinations")
              .section(next.name())
              .refusal("stack", "is also that of " + other.name() + ", which it would replace");
        }
      }
      earlier.add(next);
    }
    return destinations;
  }

  /**
   * Finds a destination.
   *
   * @param name empty if the user has named none
   */
  public Destination destination(String name) {
    Destination found = destinations.get(name);
    if (found != null) {
      return found;
    }
    throw new CommandException(
        (name.isEmpty() ? "name a destination" : "there is no destination " + name)
            + (destinations.isEmpty()
                ? ". Add one to " + KEY + ", such as destinations: {local: {stack: shop}}"
                : ". The stack file has " + String.join(", ", destinations.keySet())));
  }

  /**
   * Returns the other destinations that may use the same parameters and queues. A rehearsal has the
   * neighbours of its original, and may repeat the names of a local destination.
   */
  public List<Destination> neighboursOf(Destination destination) {
    Destination written = destinations.getOrDefault(destination.name(), destination);
    return destinations.values().stream()
        .filter(it -> !it.equals(written) && it.mayShareRegion(written))
        .toList();
  }
}
