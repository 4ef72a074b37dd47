package dev.apiarist.cli.stack.fake;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.apiarist.cli.stack.engine.Engine;
import dev.apiarist.cli.stack.engine.Image;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.fake.FakeServiceApi;
import dev.apiarist.fake.FakeSwarm;
import dev.apiarist.json.Json;
import java.net.URLDecoder;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The API of a fake swarm with the manager {@code a} and the worker {@code b}. Both run tasks. */
public final class FakeEngine implements Engine {
  public final SimulatedTime time = new SimulatedTime();
  public final FakeSwarm swarm = new FakeSwarm(time);
  public final FakeServiceApi services = new FakeServiceApi(swarm);
  public final FakeRegistry registry = new FakeRegistry();
  public final Containers containers = new Containers(swarm, services, registry, time);

  /** Ends the log of each task. */
  public String moreLog = "";

  private final FakeObjects configs = new FakeObjects("config", time);
  private final FakeObjects secrets = new FakeObjects("secret", time);
  private final NodeId manager;

  /** A request to {@code /KIND/ID?QUERY}. */
  private record Request(
      String method, String kind, String id, Words query, String login, String body) {
    Map<String, @Nullable Object> spec() {
      return Json.parseObject(body);
    }

    int version() {
      return query.number("version", 0);
    }

    /** Whether an object has all labels of the filter, and is one of its services. */
    boolean selects(Object json) {
      Object filters = Json.parse(query.text("filters").orElse("{}"));
      Map<String, @Nullable Object> labels = Json.objectAt(json, "Spec", "Labels");
      List<String> ids = Json.textsAt(filters, "service");
      return (ids.isEmpty() || ids.contains(Json.textAt(json, "", "ID")))
          && Json.textsAt(filters, "label").stream()
              .allMatch(
                  it ->
                      labels.containsKey(it) || Words.value(it).equals(labels.get(Words.key(it))));
    }
  }

  public FakeEngine() {
    manager = swarm.join("a", "10.0.0.1", Node.Role.MANAGER, Node.Availability.ACTIVE, Map.of());
    swarm.join("b", "10.0.0.2", Node.Role.WORKER, Node.Availability.ACTIVE, Map.of());
    swarm.simulate(containers, 1);
    electLeader();
    var _ = time.repeat(Duration.ofSeconds(1), swarm::tick);
  }

  public void electLeader() {
    swarm.changeLeader(manager);
    swarm.nodes().forEach(it -> swarm.state(it.id(), Node.State.READY));
  }

  public void provideSecret(String name) {
    secrets.provide(name);
  }

  public static Answer error(int status, String message) {
    return new Answer(status, Json.write(Map.of("message", message)), Map.of());
  }

  @Override
  public Answer send(String method, String path, String login, byte[] body) {
    List<String> address = List.of(URLDecoder.decode(path, UTF_8).replace('?', '&').split("&"));
    String[] parts = (address.getFirst() + "/").split("/", -1);
    Request request =
        new Request(method, parts[1], parts[2], new Words(address), login, new String(body, UTF_8));
    try {
      return new Answer(200, Json.write(answer(request)), Map.of());
    } catch (DependencyException failed) {
      int status =
          switch (failed.code()) {
            case NOT_FOUND -> 404;
            case REFUSED -> 400;
            default -> 500;
          };
      return error(status, String.valueOf(failed.getMessage()));
    }
  }

  @Override
  public String log(String task) {
    return swarm.tasks().stream()
        .filter(it -> it.id().equals(task))
        .map(it -> "the log of " + containers.program(it) + moreLog)
        .findFirst()
        .orElse("no such task");
  }

  private Object answer(Request request) {
    return switch (request.kind()) {
      case "info" ->
          Map.of("SystemTime", time.instant(), "Swarm", Map.of("NodeID", manager.value()));
      case "swarm" -> Map.of("ID", swarm.swarmId());
      case "nodes" ->
          request.id().isEmpty()
              ? swarm.nodes().stream().map(FakeEngine::json).toList()
              : json(swarm.node(new NodeId(request.id())));
      case "tasks" -> selected(request).flatMap(it -> services.tasks(it).stream()).toList();
      case "services" ->
          request.id().isEmpty()
              ? selected(request).map(services::service).toList()
              : service(request);
      case "configs" -> stored(configs, request);
      case "secrets" -> stored(secrets, request);
      case "images" -> throw new DependencyException(ErrorCode.NOT_FOUND, "No such image");
      case "distribution" -> distribution(request);
      default -> throw new IllegalArgumentException("unknown request: " + request);
    };
  }

  private Stream<ServiceId> selected(Request request) {
    return swarm.services().stream()
        .map(Service::id)
        .filter(it -> request.selects(services.service(it)));
  }

  private Object service(Request request) {
    if (request.id().equals("create")) {
      return Map.of(
          "ID", services.create(new FakeServiceApi.Write(request.spec(), request.login())).value());
    }
    ServiceId id = swarm.service(request.id()).id();
    switch (request.method()) {
      case "POST" ->
          services.update(
              id, request.version(), new FakeServiceApi.Write(request.spec(), request.login()));
      case "DELETE" -> swarm.removeService(id);
      default -> {
        return services.service(id);
      }
    }
    swarm.orchestrate();
    return Map.of();
  }

  private static Object stored(FakeObjects objects, Request request) {
    return switch (request.method()) {
      case "GET" -> objects.all().filter(request::selects).toList();
      case "DELETE" -> objects.remove(request.id());
      default ->
          request.id().equals("create")
              ? objects.create(request.spec())
              : objects.update(request.id(), request.version(), request.spec());
    };
  }

  private Object distribution(Request request) {
    Optional<String> error = registry.error(new Image(request.id()), request.login());
    if (error.isPresent()) {
      throw new DependencyException(ErrorCode.REFUSED, error.get());
    }
    return Map.of();
  }

  private static Object json(Node node) {
    Map<String, @Nullable Object> json = Json.object("ID", node.id().value());
    json.put("CreatedAt", node.joinedAt().orElseThrow());
    json.put("UpdatedAt", node.updatedAt().orElseThrow());
    json.put(
        "Spec",
        Map.of(
            "Role",
            node.role().word(),
            "Availability",
            node.availability().word(),
            "Labels",
            node.nodeLabels()));
    json.put("Status", Map.of("State", node.state().name().toLowerCase(Locale.ROOT)));
    json.put(
        "Description",
        Map.of(
            "Hostname",
            node.hostname(),
            "Engine",
            Map.of("EngineVersion", node.engineVersion(), "Labels", node.engineLabels())));
    node.manager()
        .ifPresent(
            it ->
                json.put(
                    "ManagerStatus",
                    Map.of(
                        "Leader",
                        it.leader(),
                        "Reachability",
                        it.reachable() ? "reachable" : "unreachable")));
    return json;
  }
}
