package dev.apiarist.cli.stack.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cluster.Hash;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.cluster.Task;
import dev.apiarist.json.Json;
import dev.apiarist.snapshot.SwarmReader;
import java.io.PrintStream;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The requests about one stack. Each throws a {@link SwarmException} if it fails. */
public final class Swarm {
  private final Engine engine;
  private final String stack;
  private final InstantSource clock;
  private final String manager;
  private final Runnable beforeWrite;

  private Swarm(
      Engine engine, String stack, InstantSource clock, String manager, Runnable beforeWrite) {
    this.engine = engine;
    this.stack = stack;
    this.clock = clock;
    this.manager = manager;
    this.beforeWrite = beforeWrite;
  }

  public static Swarm connect(Engine engine, String stack, InstantSource clock) {
    Object info = engine.send("GET", "/info", "", new byte[0]).json();
    Duration offset =
        Duration.between(clock.instant(), Instant.parse(Json.textAt(info, "", "SystemTime")));
    return new Swarm(
        engine,
        stack,
        InstantSource.offset(clock, offset),
        Json.textAt(info, "", "Swarm", "NodeID"),
        () -> {});
  }

  /** Returns a swarm that runs a check before each write. The check throws to forbid the write. */
  public Swarm guardedBy(Runnable check) {
    return new Swarm(engine, stack, clock, manager, check);
  }

  public String stack() {
    return stack;
  }

  /** Returns the swarm's time, which may differ from this machine's. */
  public Instant now() {
    return clock.instant();
  }

  public String id() {
    return Json.textAt(get("/swarm"), "", "ID");
  }

  public boolean isConnectedTo(Node node) {
    return node.id().value().equals(manager);
  }

  public List<Node> nodes() {
    return Json.listAt(get("/nodes")).stream().map(SwarmReader::readNode).toList();
  }

  public Node node(NodeId id) {
    return SwarmReader.readNode(get("/nodes/" + id.value()));
  }

  /** Takes three requests, however large the stack is. */
  public StackState state() {
    Instant now = now();
    List<Node> nodes = nodes();
    List<@Nullable Object> found = ofStack("services");
    Map<String, List<@Nullable Object>> tasks = new HashMap<>();
    for (Object task : ofStack("tasks")) {
      tasks.computeIfAbsent(Json.textAt(task, "", "ServiceID"), _ -> new ArrayList<>()).add(task);
    }
    Map<String, LiveService> services = new TreeMap<>();
    for (Object json : found) {
      LiveService service =
          new LiveService(
              Json.objectAt(json),
              tasks.getOrDefault(Json.textAt(json, "", "ID"), List.of()),
              nodes);
      services.put(service.name(), service);
    }
    return new StackState(services, nodes, now);
  }

  /**
   * Counts the stack's tasks that may run, healthy or not, also those of removed services. After a
   * change of leader, working nodes are unknown, so only a node that is down runs nothing.
   */
  public long runningTasks() {
    Set<String> alive =
        nodes().stream()
            .filter(it -> it.state() != Node.State.DOWN)
            .map(it -> it.id().value())
            .collect(Collectors.toSet());
    return ofStack("tasks").stream()
        .filter(it -> Json.textAt(it, "", "Status", "State").matches("starting|running"))
        .filter(it -> alive.contains(Json.textAt(it, "", "NodeID")))
        .count();
  }

  /** Returns the services of all stacks, without their tasks. */
  public List<LiveService> allServices() {
    return Json.listAt(get("/services")).stream()
        .map(it -> new LiveService(Json.objectAt(it), List.of(), List.of()))
        .toList();
  }

  /** Returns a service without its tasks. */
  public Optional<LiveService> find(String name) {
    return getIfPresent("/services/" + name).map(it -> new LiveService(it, List.of(), List.of()));
  }

  public Optional<LiveService> findWithTasks(String name) {
    return getIfPresent("/services/" + name)
        .map(
            it ->
                new LiveService(
                    it, list("tasks", "service", List.of(Json.textAt(it, "", "ID"))), List.of()));
  }

  /**
   * Creates or updates a service, and returns Swarm's warnings.
   *
   * @param login empty to keep the stored one
   */
  public List<String> write(Optional<LiveService> live, Spec spec, String login) {
    String path =
        live.map(LiveService::service)
            .map(
                it ->
                    "/services/%s/update?registryAuthFrom=spec&version=%d"
                        .formatted(it.id().value(), it.version()))
            .orElse("/services/create");
    return Json.textsAt(post(path, login, spec.json()), "Warnings");
  }

  public void remove(LiveService live) {
    delete("/services/" + live.service().id().value());
  }

  public void remove(Stored object) {
    delete("/" + object.kind() + "/" + object.id());
  }

  /** Returns the networks that the stack has created. */
  public List<String> networkIds() {
    return ofStack("networks").stream().map(it -> Json.textAt(it, "", "Id")).toList();
  }

  public void removeNetwork(String id) {
    delete("/networks/" + id);
  }

  public String log(Task task) {
    return engine.log(task.id());
  }

  public TaskLog openLog(TaskLog.Limits limits, PrintStream out, PrintStream err) {
    return engine.openLog(limits, out, err);
  }

  /** Returns why the manager cannot find an image in its registry; empty if it can. */
  public Optional<String> registryError(Image image, String login) {
    try {
      var _ =
          send("GET", "/distribution/" + image.reference() + "/json", login, new byte[0]).json();
      return Optional.empty();
    } catch (SwarmException failed) {
      return Optional.of(failed.reason());
    }
  }

  /** Returns the paths of an image's volumes; empty if the manager does not show the image. */
  public Optional<Set<String>> volumesOf(Image image) {
    try {
      return getIfPresent("/images/" + image.reference() + "/json")
          .map(it -> Set.copyOf(Json.objectAt(it, "Config", "Volumes").keySet()));
    } catch (SwarmException failed) {
      return Optional.empty();
    }
  }

  /** Returns the stack's configs or secrets that have these labels. */
  public List<Stored> stored(String kind, String... labels) {
    return ofStack(kind, labels).stream().map(it -> new Stored(kind, Json.objectAt(it))).toList();
  }

  /** Returns the IDs of all configs and secrets, also of those that a stack file calls external. */
  public Set<String> storedIds() {
    return Stored.KINDS.stream()
        .flatMap(kind -> Json.listAt(get("/" + kind)).stream())
        .map(it -> Json.textAt(it, "", "ID"))
        .collect(Collectors.toSet());
  }

  public void create(String kind, Map<String, ?> spec) {
    var _ = post("/" + kind + "/create", "", spec);
  }

  /** Creates one of Apiarist's own configs. {@code docker stack rm} removes it with the stack. */
  public void createConfig(String name, Map<String, String> labels, String base64) {
    create(Stored.CONFIGS, Map.of("Name", name, "Labels", withStack(labels), "Data", base64));
  }

  /** Returns a name for such a config. It has a hash of the stack's name, which may be too long. */
  public String configName(String purpose) {
    return "apiarist-" + purpose + "-" + HexFormat.of().formatHex(Hash.sha256(stack), 0, 6);
  }

  /** Replaces the labels of a config, unless it has changed since it was read. */
  public void relabel(Stored config, Map<String, String> labels) {
    Map<String, @Nullable Object> spec = new LinkedHashMap<>(Json.objectAt(config.json(), "Spec"));
    spec.put("Labels", withStack(labels));
    long version = Json.longAt(config.json(), 0, "Version", "Index");
    var _ = post("/configs/" + config.id() + "/update?version=" + version, "", spec);
  }

  /** Sends any request, and also returns a refusal as an answer. */
  public Engine.Answer send(String method, String path, String login, byte[] body) {
    if (!method.equals("GET")) {
      beforeWrite.run();
    }
    try {
      return engine.send(method, path, login, body);
    } catch (CommandException noAnswer) {
      throw SwarmException.unanswered(noAnswer);
    }
  }

  private Map<String, String> withStack(Map<String, String> labels) {
    Map<String, String> all = new TreeMap<>(labels);
    all.put(StackDeployment.NAMESPACE, stack);
    return all;
  }

  private List<@Nullable Object> ofStack(String kind, String... labels) {
    return list(
        kind,
        "label",
        Stream.concat(Stream.of(StackDeployment.NAMESPACE + "=" + stack), Stream.of(labels))
            .toList());
  }

  private List<@Nullable Object> list(String kind, String filter, List<String> values) {
    return Json.listAt(
        get(
            "/"
                + kind
                + "?filters="
                + URLEncoder.encode(Json.write(Map.of(filter, values)), UTF_8)));
  }

  private @Nullable Object get(String path) {
    return send("GET", path, "", new byte[0]).json();
  }

  private Optional<Map<String, @Nullable Object>> getIfPresent(String path) {
    return ifPresent("GET", path);
  }

  private void delete(String path) {
    var _ = ifPresent("DELETE", path);
  }

  private Optional<Map<String, @Nullable Object>> ifPresent(String method, String path) {
    Engine.Answer answer = send(method, path, "", new byte[0]);
    return answer.status() == 404 ? Optional.empty() : Optional.of(Json.objectAt(answer.json()));
  }

  private @Nullable Object post(String path, String login, Object tree) {
    return send("POST", path, login, Json.write(tree).getBytes(UTF_8)).json();
  }
}
