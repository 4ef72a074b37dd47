package dev.apiarist.simulation;

import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.routing.ServiceRoutes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The tasks of the service {@code ingress_router}, and the clients that call through them. */
final class Routers {
  /** The seconds between the requests of a burst. */
  private static final int PACE = 10;

  private record Client(Workload service, Line event, long from, long until) {}

  private final World world;
  private final Map<String, Router> byTask = new LinkedHashMap<>();
  private final List<Client> clients = new ArrayList<>();

  /** Those that run on a machine which can be reached. */
  private List<Router> serving = List.of();

  Routers(World world) {
    this.world = world;
  }

  List<Router> serving() {
    return serving;
  }

  void play(Line event, long until) {
    switch (event.kind()) {
      case CALL -> {
        Workload service = world.workloads.of(new ServiceId(event.text("service")));
        clients.add(new Client(service, event, world.now, event.has("for") ? until : world.now));
      }
      case RELOAD -> serving.forEach(Router::reload);
      case OLD_ROUTER -> serving.stream().limit(1).forEach(it -> it.oldUntil = until);
      default -> throw new IllegalStateException("no event of the routers: " + event);
    }
  }

  void step() {
    serving =
        world.workloads.list().stream()
            .filter(it -> it.id.value().equals(ServiceRoutes.ROUTER))
            .flatMap(it -> it.serving().stream())
            .map(this::of)
            .toList();
    clients.stream().filter(it -> (world.now - it.from) % PACE == 0).forEach(this::call);
    clients.removeIf(it -> it.until <= world.now || it.event.has("stream"));
    serving.forEach(Router::step);
  }

  private Router of(Task task) {
    return byTask.computeIfAbsent(task.id(), _ -> new Router(world, task));
  }

  private void call(Client client) {
    List<Router> able = serving.stream().filter(it -> it.serves(client.service)).toList();
    if (!able.isEmpty()) {
      int index = client.event.number("router", world.jitter(world.now, able.size()));
      able.get(index % able.size())
          .accept(client.service, client.event.has("stream") ? client.until : world.now);
    }
  }
}
