package dev.apiarist.cli.destination;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.release.image.ReleaseImage;
import dev.apiarist.cli.release.needs.Conflicts;
import dev.apiarist.cli.release.needs.StackClaims;
import dev.apiarist.cli.release.settings.Destination;
import dev.apiarist.cli.release.settings.ProjectFiles;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.files.StackOutline;
import dev.apiarist.cli.stack.files.Variables;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.program.ShellWord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The variables that a release gives to its stack files.
 *
 * @param fromUser those of the shell and of {@code --env-file}
 * @param groups those of the cluster
 * @param fileSystemAddress empty if the cluster has no file system
 */
public record StackVariables(
    ProjectFiles project,
    Variables fromUser,
    List<Group> groups,
    Optional<String> fileSystemAddress) {
  /** They replace public images in a local trial. A leftover must not reach production. */
  private static final List<String> ONLY_FOR_LOCAL =
      List.of("BASE_IMAGE", "POSTGRES_IMAGE", "MARIADB_IMAGE");

  public static final String QUEUES = "SQS_URL";

  private static final String ZONE = "_ZONE";
  private static final Pattern MISSING_ZONE =
      Pattern.compile("required variable (\\w+)" + ZONE + " is missing");
  private static final Pattern MISSING_FILE_SYSTEM =
      Pattern.compile(
          "required variable " + ClusterFileSystem.VARIABLE + "_(ROOT|OPTIONS) is missing");

  /** Asks the cluster for its part. */
  public static StackVariables read(
      ProjectFiles project, Variables fromUser, ResolvedDestination target) {
    String address = target.cluster().stack().outputs().get("FileSystemDnsName");
    return new StackVariables(project, fromUser, target.groups(), Optional.ofNullable(address));
  }

  /**
   * Returns the variables of a destination.
   *
   * @param found those that are known only when the images and the queues exist
   */
  public Variables of(Destination destination, Map<String, String> found) {
    Map<String, String> fixed = new HashMap<>(zones());
    fileSystem(destination).ifPresent(it -> fixed.putAll(it.variables()));
    ignoredFor(destination).forEach(it -> fixed.put(it, ""));
    fixed.putAll(destination.variables());
    fixed.putAll(found);
    return fromUser.with(fixed);
  }

  /** A destination may name another file system than the cluster's, such as an earlier one's. */
  public Optional<ClusterFileSystem> fileSystem(Destination destination) {
    return Optional.ofNullable(destination.ownVariables().get(ClusterFileSystem.VARIABLE))
        .or(() -> fileSystemAddress)
        .map(
            it ->
                destination.isLocal()
                    ? ClusterFileSystem.IN_LOCAL_CLOUD
                    : ClusterFileSystem.onAws(it));
  }

  /** Returns the variables of the shell that do not count for a destination. */
  public static List<String> ignoredFor(Destination destination) {
    if (destination.isLocal()) {
      return List.of();
    }
    return ONLY_FOR_LOCAL.stream().filter(System.getenv()::containsKey).toList();
  }

  /** Reads the stack as it would be for a destination, before anything is built or created. */
  public StackOutline outline(Destination destination) {
    try {
      return StackOutline.read(project.files(), withPlaceholders(destination), destination.stack());
    } catch (CommandException invalid) {
      throw explainZone(invalid).or(() -> explainFileSystem(invalid)).orElse(invalid);
    }
  }

  /**
   * Compares a destination with the others of its project.
   *
   * @param unreadable gets a sentence for each destination whose stack cannot be read
   */
  public Conflicts conflicts(Destination own, StackOutline outline, Consumer<String> unreadable) {
    Conflicts conflicts = new Conflicts(outline, project.settings().shared());
    otherDestinations(own, unreadable).forEach(conflicts::compareWith);
    return conflicts;
  }

  /** Returns what the project's other destinations in the same region use. */
  List<StackClaims> otherDestinations(Destination own, Consumer<String> unreadable) {
    List<StackClaims> others = new ArrayList<>();
    for (Destination other : project.settings().neighboursOf(own)) {
      try {
        others.add(
            StackClaims.ofDestination(
                other.name(), other.stack(), outline(other), other.mayShareCluster(own)));
      } catch (CommandException failed) {
        unreadable.accept(
            "cannot compare with the destination " + other.name() + ": " + failed.getMessage());
      }
    }
    return others;
  }

  /** Returns the options that give another command the same files, each after a space. */
  public String envFileOptions() {
    return fromUser.envFiles().stream()
        .map(it -> " --env-file " + ShellWord.quoteIfNeeded(it.toString()))
        .collect(Collectors.joining());
  }

  /** Refuses the values that the deployment is sure to refuse, before anything is built. */
  public void requireClearValues(Destination destination, Swarm swarm) {
    StackOutline.requireClearValues(project.files(), withPlaceholders(destination), swarm);
  }

  private Variables withPlaceholders(Destination destination) {
    Map<String, String> placeholders = new HashMap<>(Map.of(QUEUES, "placeholder"));
    project.builds().keySet().forEach(it -> placeholders.putAll(ReleaseImage.placeholders(it)));
    return of(destination, placeholders);
  }

  private static Optional<CommandException> explainZone(CommandException invalid) {
    Matcher missing = MISSING_ZONE.matcher(String.valueOf(invalid.getMessage()));
    if (!missing.find()) {
      return Optional.empty();
    }
    return Optional.of(
        new CommandException(
            "%s%s is the zone of a group that has only one. The cluster's file lacks this line:\n    groups: {%s: {zone: 1}}\n  Or use the variable of another group"
                .formatted(missing.group(1), ZONE, missing.group(1).toLowerCase(Locale.ROOT)),
            invalid));
  }

  private static Optional<CommandException> explainFileSystem(CommandException invalid) {
    if (!MISSING_FILE_SYSTEM.matcher(String.valueOf(invalid.getMessage())).find()) {
      return Optional.empty();
    }
    return Optional.of(
        new CommandException(
            "the stack needs a file system. The cluster's file lacks this line:\n    storage: {efs: true}\n  Merge it into its apiarist.yaml, and run ./apiarist deploy. The local cloud needs ./apiarist down and ./apiarist up, which deletes its data",
            invalid));
  }

  /** Returns a variable such as {@code DATA_ZONE} for each group that has one zone. */
  private Map<String, String> zones() {
    Map<String, Set<String>> byGroup =
        groups.stream()
            .collect(
                Collectors.groupingBy(
                    Group::pool,
                    Collectors.flatMapping(it -> it.zones().stream(), Collectors.toSet())));
    Map<String, String> variables = new HashMap<>();
    byGroup.forEach(
        (group, zones) -> {
          if (zones.size() == 1) {
            String name = group.toUpperCase(Locale.ROOT).replace('-', '_') + ZONE;
            variables.put(name, zones.iterator().next());
          }
        });
    return variables;
  }
}
