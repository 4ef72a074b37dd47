package dev.apiarist.cli.stack.fake;

import dev.apiarist.cli.stack.engine.Image;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.files.WantedService;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A service of a stack file in one line, such as {@code web:2 port=80 replicas=2 crashes}. It
 * begins with its name and its tag. {@link #apply} has the other words, and {@link Containers} says
 * what its program does. Times are seconds.
 */
public record ServiceLine(String name, String tag, Words words) {
  public static final String STACK = "shop";
  public static final String PREFIX = STACK + "_";
  private static final String CONTAINER = "TaskTemplate/ContainerSpec/";
  private static final String RESTARTS = "TaskTemplate/RestartPolicy/";

  public static ServiceLine of(String line) {
    List<String> words = List.of(line.strip().split(" +"));
    String[] first = words.getFirst().split(":", 2);
    return new ServiceLine(first[0], first[1], new Words(words.subList(1, words.size())));
  }

  /** Its repository has its name, unless it has a word such as {@code image=web}. */
  public Image image() {
    return new Image(words.text("image").orElse(name) + ":" + tag);
  }

  /** Returns what Docker's command would send, once it has resolved the image. */
  public WantedService wanted(Image resolved, String login) {
    Map<String, @Nullable Object> spec = Json.object("Name", PREFIX + name);
    set(spec, "Labels/" + StackDeployment.NAMESPACE, STACK);
    set(spec, "Labels/com.docker.stack.image", image().reference());
    set(spec, CONTAINER + "Image", resolved.reference());
    set(spec, "TaskTemplate/Placement", Json.object());
    set(spec, "TaskTemplate/ForceUpdate", 0);
    set(spec, "Mode/Replicated", Json.object());
    words.all().forEach(it -> apply(spec, it));
    return new WantedService(
        new Spec(Json.parseObject(Json.write(spec))),
        login,
        words.list("depends_on").stream().map(PREFIX::concat).collect(Collectors.toSet()));
  }

  private static void apply(Map<String, @Nullable Object> spec, String word) {
    String value = Words.value(word);
    switch (Words.key(word)) {
      case "replicas" -> set(spec, "Mode/Replicated/Replicas", Integer.parseInt(value));
      case "global" -> set(spec, "Mode", Json.object("Global", Map.of()));
      case "job" -> set(spec, "Mode", Json.object("ReplicatedJob", Map.of()));
      case "global-job" -> set(spec, "Mode", Json.object("GlobalJob", Map.of()));
      case "migration" ->
          Stream.of("job", "restart=none", "label=apiarist.migration=true")
              .forEach(it -> apply(spec, it));
      case "cron" ->
          Stream.of("replicas=0", "restart=none", "label=apiarist.cron=0 3 * * *")
              .forEach(it -> apply(spec, it));
      case "label" -> set(spec, "Labels/" + Words.key(value), Words.value(value));
      case "restart" -> set(spec, RESTARTS + "Condition", value);
      case "delay" -> set(spec, RESTARTS + "Delay", nanos(value));
      case "attempts" -> set(spec, RESTARTS + "MaxAttempts", Integer.parseInt(value));
      case "monitor" -> set(spec, "UpdateConfig/Monitor", nanos(value));
      case "parallelism" -> set(spec, "UpdateConfig/Parallelism", Integer.parseInt(value));
      case "failure_action" -> set(spec, "UpdateConfig/FailureAction", value);
      case "start-first" -> set(spec, "UpdateConfig/Order", word);
      case "constraint" -> add(spec, "TaskTemplate/Placement/Constraints", value);
      case "on" -> apply(spec, "constraint=node.hostname==" + value);
      case "memory" ->
          set(spec, "TaskTemplate/Resources/Reservations/MemoryBytes", Long.parseLong(value) << 20);
      case "port" ->
          add(
              spec,
              "EndpointSpec/Ports",
              Json.object("Protocol", "tcp", "PublishedPort", Integer.parseInt(value)));
      case "network" -> add(spec, "TaskTemplate/Networks", Json.object("Target", value));
      case "volume" -> add(spec, CONTAINER + "Mounts", volume(value));
      case "anonymous" ->
          add(spec, CONTAINER + "Mounts", Json.object("Type", "volume", "Target", value));
      case "folder" ->
          add(
              spec,
              CONTAINER + "Mounts",
              Json.object("Type", "bind", "Source", value, "Target", "/data"));
      case "reads" ->
          add(
              spec,
              CONTAINER + "Mounts",
              Json.object("Type", "bind", "Source", value, "Target", value, "ReadOnly", true));
      case "secret" ->
          add(
              spec,
              CONTAINER + "Secrets",
              Json.object("SecretID", PREFIX + value, "SecretName", PREFIX + value));
      case "health" -> set(spec, CONTAINER + "Healthcheck/Test", List.of("CMD", "check"));
      case "env" -> add(spec, CONTAINER + "Env", value);
      case "crashes", "completes", "unhealthy", "starts", "needs" ->
          add(spec, CONTAINER + "Args", word);
      case "placeholder" -> {
        add(spec, CONTAINER + "Command", "sleep");
        add(spec, CONTAINER + "Args", Spec.PLACEHOLDER_SECONDS);
      }
      case "image", "depends_on" -> {}
      default -> throw new IllegalArgumentException("unknown word: " + word);
    }
  }

  /** Reads a text such as {@code data}, or {@code new:/data:ebs-a:size=1GiB} with a driver. */
  private static Map<String, @Nullable Object> volume(String text) {
    List<String> parts = List.of(text.split(":", -1));
    String target = parts.size() > 1 ? parts.get(1) : "/" + text;
    Map<String, @Nullable Object> mount =
        Json.object("Type", "volume", "Source", PREFIX + parts.getFirst(), "Target", target);
    if (parts.size() > 2) {
      set(mount, "VolumeOptions/DriverConfig/Name", parts.get(2));
    }
    parts.stream()
        .skip(3)
        .forEach(
            it ->
                set(mount, "VolumeOptions/DriverConfig/Options/" + Words.key(it), Words.value(it)));
    return mount;
  }

  private static void add(Map<String, @Nullable Object> spec, String path, Object item) {
    List<@Nullable Object> items = new ArrayList<>(Json.listAt(spec, path.split("/")));
    items.add(item);
    set(spec, path, items);
  }

  private static void set(Map<String, @Nullable Object> object, String path, Object value) {
    String[] keys = path.split("/", 2);
    if (keys.length == 1) {
      object.put(path, value);
    } else {
      object.putIfAbsent(keys[0], Json.object());
      set(Json.objectAt(object, keys[0]), keys[1], value);
    }
  }

  private static long nanos(String seconds) {
    return Duration.ofSeconds(Long.parseLong(seconds)).toNanos();
  }

  @Override
  public String toString() {
    return name + ":" + tag + " " + String.join(" ", words.all());
  }
}
