package dev.apiarist.snapshot;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.json.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Removes everything from the engine's responses that the scheduler does not need, including
 * secrets.
 *
 * <p>Container settings are replaced by numbers. Equal settings get the same number, so tasks with
 * the same specification remain recognizable, but the settings cannot be recovered.
 */
final class SnapshotRedactor {
  private static final Set<String> MASKED_KEYS = Set.of("NetworkAttachmentSpec", "PluginSpec");
  private static final Set<String> CONTAINER_KEYS = Set.of("Image", "Mounts", "StopGracePeriod");

  private static final Map<String, @Nullable Object> MOUNT_FIELDS =
      Json.parseObject(
          """
          {"Type": 1, "Source": 1, "Target": 1, "ReadOnly": 1,
           "VolumeOptions": {"DriverConfig": {"Name": 1, "Options": {"type": 1}}}}
          """);
  private static final Map<String, @Nullable Object> TASK_FIELDS = SnapshotFormat.element("tasks");

  /** The router's label with the passwords of a service's visitors. */
  private static final String PASSWORDS = LabelKeys.PREFIX + "users";

  /** The labels of Docker Scaler and Docker that plans read. */
  private static final Set<String> KEPT_LABELS =
      Set.of("com.df.evacuate", "com.df.cpu", "com.df.memory", StackDeployment.NAMESPACE);

  private static final Pattern ROLLBACK =
      Pattern.compile("service=(\\S*) template=(\\S*)(.*?) -- .*", Pattern.DOTALL);
  static final String ROLLBACK_ERROR = "a removal was rolled back, see ./apiarist status";

  private final Map<Object, Integer> masks = new HashMap<>();

  /** The hash of each service's task template after the redaction, by its ID and its own hash. */
  private final Map<List<String>, String> templateHashes = new HashMap<>();

  /** A node's rollback refers to a service, so the services must be redacted first. */
  Map<String, @Nullable Object> redactNode(@Nullable Object tree) {
    Map<String, @Nullable Object> node = new LinkedHashMap<>(Json.objectAt(tree));
    edit(node, "Description", description -> description.remove("TLSInfo"));
    edit(node, "Spec", spec -> edit(spec, "Labels", this::redactRollback));
    return node;
  }

  /** The label has the error of a task, and a hash that depends on secrets. */
  private void redactRollback(Map<String, @Nullable Object> labels) {
    Matcher label = ROLLBACK.matcher(Json.textAt(labels, "", LabelKeys.ROLLBACK));
    labels.remove(LabelKeys.ROLLBACK);
    if (label.matches()) {
      String hash =
          label.group(2).isEmpty()
              ? ""
              : templateHashes.getOrDefault(List.of(label.group(1), label.group(2)), "earlier");
      labels.put(
          LabelKeys.ROLLBACK,
          "service=%s template=%s%s -- %s"
              .formatted(label.group(1), hash, label.group(3), ROLLBACK_ERROR));
    }
  }

  Map<String, @Nullable Object> redactService(@Nullable Object tree) {
    Map<String, @Nullable Object> service = new LinkedHashMap<>(Json.objectAt(tree));
    edit(service, "Spec", this::redactServiceSpec);
    edit(service, "PreviousSpec", this::redactServiceSpec);
    templateHashes.put(
        List.of(Json.textAt(tree, "", "ID"), ServiceReader.templateHash(tree)),
        ServiceReader.templateHash(service));
    return service;
  }

  Map<String, @Nullable Object> redactTask(@Nullable Object tree) {
    Map<String, @Nullable Object> task = new LinkedHashMap<>(Json.objectAt(tree));
    edit(task, "Spec", this::redactTaskSpec);
    edit(task, "Labels", Map::clear);
    if (!Json.textAt(tree, "", "Status", "State").equals("pending")) {
      edit(task, "Status", status -> status.keySet().removeAll(Set.of("Err", "Message")));
    }
    List<@Nullable Object> networks = new ArrayList<>();
    Map<String, @Nullable Object> attachmentFields =
        Json.objectAt(Json.listAt(TASK_FIELDS, "NetworksAttachments").getFirst());
    Json.listAt(tree, "NetworksAttachments")
        .forEach(it -> networks.add(copyFields(it, attachmentFields)));
    task.computeIfPresent("NetworksAttachments", (key, value) -> networks);
    return task;
  }

  /**
   * Redacts a volume from {@code GET /volumes} and keeps what the scheduler needs of cluster
   * volumes.
   */
  Map<String, @Nullable Object> redactVolume(@Nullable Object tree) {
    return copyFields(tree, SnapshotFormat.element("volumes"));
  }

  private void redactServiceSpec(Map<String, @Nullable Object> spec) {
    edit(spec, "TaskTemplate", this::redactTaskSpec);
    edit(
        spec,
        "Labels",
        labels ->
            labels
                .keySet()
                .removeIf(
                    key ->
                        !(key.startsWith(LabelKeys.PREFIX) || KEPT_LABELS.contains(key))
                            || key.startsWith(PASSWORDS)));
  }

  private void redactTaskSpec(Map<String, @Nullable Object> spec) {
    MASKED_KEYS.forEach(key -> mask(spec, key));
    spec.keySet()
        .removeIf(
            key ->
                !MASKED_KEYS.contains(key) && !Json.objectAt(TASK_FIELDS, "Spec").containsKey(key));
    edit(spec, "ContainerSpec", this::redactContainer);
    edit(
        spec,
        "LogDriver",
        driver -> {
          driver.keySet().retainAll(Set.of("Name", "Options"));
          mask(driver, "Options");
        });
  }

  private void redactContainer(Map<String, @Nullable Object> container) {
    Map<String, @Nullable Object> other = new LinkedHashMap<>(container);
    other.keySet().removeAll(CONTAINER_KEYS);
    List<@Nullable Object> mounts = new ArrayList<>();
    Json.listAt(container, "Mounts").forEach(mount -> mounts.add(redactMount(mount)));
    List<String> healthCheck = Json.textsAt(container, "Healthcheck", "Test");
    container.keySet().retainAll(CONTAINER_KEYS);
    container.put("Mounts", mounts);
    if (!healthCheck.isEmpty() && !healthCheck.getFirst().equals("NONE")) {
      container.put("Healthcheck", Json.object("Test", List.of("CMD")));
    }
    putMasked(container, other);
  }

  /** The options of a network volume may have a password. Those of a bind mount are a path. */
  private Map<String, @Nullable Object> redactMount(@Nullable Object tree) {
    Map<String, @Nullable Object> mount = copyFields(tree, MOUNT_FIELDS);
    List<String> bind = MountReader.bindOptions(tree);
    if (!bind.isEmpty()) {
      String path = Json.textAt(tree, "", "VolumeOptions", "DriverConfig", "Options", "device");
      Map<String, @Nullable Object> options = Json.object("o", bind.getFirst(), "device", path);
      mount.put(
          "VolumeOptions",
          Json.object("DriverConfig", Json.object("Name", "local", "Options", options)));
    }
    if (!mount.equals(tree)) {
      putMasked(mount, tree);
    }
    return mount;
  }

  /** Adds settings as a number. Plans must still know whether the settings use the task's slot. */
  private void putMasked(Map<String, @Nullable Object> tree, @Nullable Object settings) {
    tree.put("Other", settings);
    mask(tree, "Other");
    if (SlotUseReader.hasSlot(settings)) {
      tree.put("OtherUses", SlotUseReader.PLACEHOLDER);
    }
  }

  /** Replaces a member with a number. Equal values get the same number. */
  private void mask(Map<String, @Nullable Object> tree, String key) {
    Object value = tree.get(key);
    if (value != null) {
      tree.put(key, masks.computeIfAbsent(value, it -> masks.size() + 1));
    }
  }

  /** Copies only the given fields, including nested ones. */
  private static Map<String, @Nullable Object> copyFields(
      @Nullable Object tree, Map<String, @Nullable Object> fields) {
    Map<String, @Nullable Object> copy = new LinkedHashMap<>();
    fields.forEach(
        (key, nested) -> {
          Object value = Json.at(tree, key);
          if (value != null) {
            copy.put(
                key,
                nested instanceof Map<?, ?> ? copyFields(value, Json.asObject(nested)) : value);
          }
        });
    return copy;
  }

  /** Replaces a member with an edited copy. Does nothing when the member is missing. */
  private static void edit(
      Map<String, @Nullable Object> tree,
      String key,
      Consumer<Map<String, @Nullable Object>> change) {
    if (tree.get(key) != null) {
      Map<String, @Nullable Object> member = new LinkedHashMap<>(Json.objectAt(tree, key));
      change.accept(member);
      tree.put(key, member);
    }
  }
}
