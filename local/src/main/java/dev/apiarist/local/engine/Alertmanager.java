package dev.apiarist.local.engine;

import dev.apiarist.json.Json;
import dev.apiarist.program.ProgramException;
import java.net.URI;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Alertmanager in a container, listening on loopback.
 *
 * @param uri the base URL, such as {@code http://127.0.0.1:9093}
 */
public record Alertmanager(ServiceContainer container, URI uri) implements AutoCloseable {
  /** Alertmanager's default port. */
  public static final int DEFAULT_PORT = 9093;

  /**
   * Starts Alertmanager and waits until it is ready.
   *
   * @param configuration the configuration file. Files that it refers to must be in the same folder
   * @throws ProgramException with Alertmanager's log when it is not ready within a minute
   */
  public static Alertmanager start(
      Docker docker, Installation installation, Path configuration, int port) {
    Path file = configuration.toAbsolutePath().normalize();
    Path folder = Optional.ofNullable(file.getParent()).orElseThrow();
    List<String> options =
        List.of(
            "--network",
            "host",
            "--volume",
            folder + ":" + folder + ":ro",
            "--entrypoint",
            "prometheus-alertmanager");
    List<String> command =
        List.of(
            "--config.file=" + file,
            "--web.listen-address=127.0.0.1:" + port,
            "--cluster.listen-address=",
            "--storage.path=/tmp/alertmanager");
    URI uri = URI.create("http://127.0.0.1:" + port);
    return new Alertmanager(
        ServiceContainer.start(
            docker, installation, "alertmanager", options, command, uri.resolve("/-/ready")),
        uri);
  }

  /**
   * Posts alerts, as Prometheus does. An alert is resolved at its end, or when it is not posted
   * again within {@code resolve_timeout}.
   *
   * @throws ProgramException when Alertmanager rejects them
   */
  public void post(List<Alert> alerts) {
    Http.post(
        uri.resolve("/api/v2/alerts"),
        Json.write(alerts.stream().map(Alertmanager::tree).toList()));
  }

  /** Alertmanager's log. */
  public String log() {
    return container.log();
  }

  @Override
  public void close() {
    container.close();
  }

  private static Map<String, Object> tree(Alert alert) {
    Map<String, Object> tree = new LinkedHashMap<>();
    tree.put("labels", alert.labels());
    tree.put("annotations", alert.annotations());
    tree.put("startsAt", alert.startsAt().toString());
    alert.endsAt().ifPresent(end -> tree.put("endsAt", end.toString()));
    return tree;
  }
}
