package dev.apiarist.cli.stack.engine;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Surge;
import dev.apiarist.cluster.load.Sleep;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The fields in which two specifications differ in meaning.
 *
 * @param paths such as {@code TaskTemplate.ContainerSpec.Image}. The values may be secret
 */
public record Changes(Set<String> paths) {
  /** What engines and clients of different versions write, or leave out, with the same meaning. */
  private static final Pattern DEFAULT =
      Pattern.compile(
          "Isolation=default|Runtime=container|Condition=any|MaxAttempts=0|Order=(stop-first)?"
              + "|FailureAction=pause|Protocol=tcp|PublishMode=ingress|NoNewPrivileges=false"
              + "|Consistency=.*|Mode=vip|ForceUpdate=\\d+");

  private static final Pattern USERS_KEYS = Pattern.compile("(Labels|Options|Opts|Sysctls)\\.");

  /** Lists that Docker's commands sort in different ways, or not at all. */
  private static final Pattern UNORDERED =
      Pattern.compile(".*\\.(Mounts|Ports|Secrets|Configs|Ulimits)");

  /** Labels that only record what Apiarist has done. */
  private static final Set<String> NOTES =
      Set.of(".Labels." + Service.PREVIOUS_IMAGE, ".Labels." + Spec.RESUMED);

  private static final String PLACEMENT = "TaskTemplate.Placement";

  static Changes between(Object one, Object other) {
    if (one.equals(other)) {
      return new Changes(Set.of());
    }
    Map<String, String> first = flatten("", one, new TreeMap<>());
    Map<String, String> second = flatten("", other, new TreeMap<>());
    return new Changes(
        Stream.concat(first.keySet().stream(), second.keySet().stream())
            .filter(path -> !Objects.equals(first.get(path), second.get(path)))
            .filter(path -> !NOTES.contains(path))
            .map(path -> path.substring(1))
            .collect(Collectors.toCollection(TreeSet::new)));
  }

  public boolean isEmpty() {
    return paths.isEmpty();
  }

  /** Whether nothing but the number of tasks differs. */
  public boolean isOnlyScaling() {
    return Set.of("Mode.Replicated.Replicas", "Labels." + Surge.LABEL, "Labels." + Sleep.LABEL)
        .containsAll(paths);
  }

  public boolean isOnlyLabels() {
    return paths.stream().allMatch(it -> it.startsWith("Labels."));
  }

  /** Whether a label differs that Docker has not derived from the image. */
  public boolean affectsOwnLabels() {
    return paths.stream()
        .anyMatch(it -> it.startsWith("Labels.") && !it.equals("Labels.com.docker.stack.image"));
  }

  /** Whether the tasks differ in more than the nodes on which they may run. */
  public boolean affectsContainers() {
    return paths.stream()
        .anyMatch(it -> it.startsWith("TaskTemplate.") && !it.startsWith(PLACEMENT));
  }

  /** Whether Swarm may replace tasks for them. */
  public boolean affectsTasks() {
    return affectsContainers() || affectsPlacement() || affectsEndpoint();
  }

  public boolean affectsPlacement() {
    return paths.stream().anyMatch(it -> it.startsWith(PLACEMENT));
  }

  public boolean affectsEndpoint() {
    return paths.stream().anyMatch(it -> it.startsWith("EndpointSpec"));
  }

  /** Names the changed fields shortly, such as {@code Image web:1 → web:2, Secrets}. */
  String describe(Image from, Image to) {
    return paths.stream()
        // Docker derives these from the image.
        .filter(it -> from.equals(to) || !it.matches("Labels.com.docker.stack.image|.*Platforms.*"))
        .map(
            it ->
                it.replaceFirst(
                    "^(Mode.Replicated(?:Job)?\\.|TaskTemplate.(ContainerSpec.)?)?(\\w+).*", "$3"))
        .distinct()
        .map(it -> it.equals("Image") ? "Image " + from.brief() + " → " + to.brief() : it)
        .collect(Collectors.joining(", "));
  }

  private static Map<String, String> flatten(
      String path, @Nullable Object tree, Map<String, String> into) {
    if (tree instanceof Map<?, ?> members && !(members.isEmpty() && path.startsWith(".Mode."))) {
      members.forEach((key, value) -> flatten(path + "." + key, value, into));
    } else if (tree instanceof List<?> items) {
      List<@Nullable Object> ordered = new ArrayList<>(items);
      if (UNORDERED.matcher(path).matches()) {
        ordered.sort(Comparator.comparing(it -> flatten(path, it, new TreeMap<>()).toString()));
      }
      for (int i = 0; i < ordered.size(); i++) {
        flatten(path + "[" + i + "]", ordered.get(i), into);
      }
    } else if (tree != null && !isDefault(path, tree)) {
      into.put(path, tree.toString());
    }
    return into;
  }

  /** A text in a list, such as a variable, is always the user's. */
  private static boolean isDefault(String path, Object value) {
    String field = path.substring(path.lastIndexOf('.') + 1);
    return DEFAULT.matcher(field + "=" + value).matches() && !USERS_KEYS.matcher(path).find();
  }
}
