package dev.apiarist.local.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Builds images for the demo services from programs in the node image, and pushes them to the
 * installation's registry. It needs no internet access.
 */
public record DemoImages(Docker docker, ImageRegistry.Address registry) {

  /**
   * Publishes a web server that returns its container's host name and stops immediately on SIGTERM.
   *
   * @param version the image's tag
   * @return the image name for services in the swarm
   */
  public String publishWhoami(String version) {
    return publish("whoami:" + version, "/bin/whoami", List.of("whoami-image.sh"));
  }

  /** Publishes the queue of {@code stacks/monitoring/demo.yml}, which only counts jobs. */
  public String publishQueue(String version) {
    return publish("queue:" + version, "/bin/queue", List.of("queue-image.sh"));
  }

  /**
   * Publishes a worker for SQS. Its arguments are the URL of a queue and the seconds that a message
   * takes.
   */
  public String publishWorker() {
    return publish("worker:1", "/bin/worker", List.of("worker-image.sh"));
  }

  /** Publishes HAProxy for {@code stacks/ingress/ingress.yml}. */
  public String publishRouter() {
    return publishProgram(
        "haproxy awk cat cut dirname getent grep mv printenv sed sh sha256sum sleep timeout tr wget"
            .split(" ", -1));
  }

  /**
   * Publishes the images of {@code stacks/monitoring/monitoring.yml}, except Grafana's.
   *
   * @return the variables of the stack file. The nodes may lack IPVS, so they replace virtual IPs
   *     and the routing mesh by DNS round robin and host ports
   */
  public Map<String, String> publishMonitoring() {
    return Map.of(
        "PROMETHEUS_IMAGE",
        publishProgram(
            "prometheus promtool cat grep head mkdir mv rm sed sh sleep timeout".split(" ", -1)),
        "ALERTMANAGER_IMAGE",
        publishProgram("prometheus-alertmanager"),
        "NODE_EXPORTER_IMAGE",
        publishProgram("prometheus-node-exporter"),
        "CADVISOR_IMAGE",
        publish("cadvisor:1", "/bin/cadvisor", List.of("cadvisor-image.sh")),
        "GRAFANA_REPLICAS",
        "0",
        "ENDPOINT_MODE",
        "dnsrr",
        "PORT_MODE",
        "host");
  }

  /**
   * Publishes an image with programs of the node image, such as {@code prometheus}. The first one
   * is its name and its entry point.
   *
   * @return the image name for services in the swarm
   */
  public String publishProgram(String... programs) {
    List<String> recipe = new ArrayList<>(List.of("program-image.sh"));
    recipe.addAll(List.of(programs));
    return publish(programs[0] + ":1", "/program", recipe);
  }

  private String publish(String name, String entrypoint, List<String> recipe) {
    String pushed = registry.forThisHost() + "/" + name;
    String script = recipe.getFirst();
    try (ResourceFolder folder = ResourceFolder.of(List.of(script))) {
      List<String> make =
          new ArrayList<>(List.of("run", "--rm", "--network", "none", "--entrypoint", "bash"));
      make.addAll(List.of("--volume", folder.path() + ":/recipe:ro", NodeImage.TRIXIE.tag()));
      make.add("/recipe/" + script);
      make.addAll(recipe.subList(1, recipe.size()));
      docker.pipe(
          make, List.of("import", "--change", "ENTRYPOINT [\"" + entrypoint + "\"]", "-", pushed));
    }
    docker.run("push", "--quiet", pushed);
    docker.attempt("rmi", pushed);
    return registry.forMachines() + "/" + name;
  }
}
