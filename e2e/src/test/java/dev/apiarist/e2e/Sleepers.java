package dev.apiarist.e2e;

import dev.apiarist.cli.bundled.RouterStack;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.load.Sleep;
import dev.apiarist.program.Wait;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * A cloud with two routers, for services that sleep after a minute. Each has its name as its path.
 */
record Sleepers(SmallCloud cloud, List<String> routers, String image, HttpClient client)
    implements AutoCloseable {
  private static final String CONFIGURATION =
      """
      cluster: small
      managers: {count: 1}
      groups:
        web: {min: 0, max: 1}
        front: {min: 2, max: 2}
      ingress: {group: front, ports: [80]}
      capacity: {scaleDown: on, consolidateAfter: 0s}
      """;

  static SmallCloud startCloud(Path home) throws IOException {
    return SmallCloud.start(home, CONFIGURATION);
  }

  static Sleepers in(SmallCloud cloud) {
    cloud.await("all nodes", () -> cloud.cluster().swarm().nodes().size() == 3);
    new BundledCommands(cloud)
        .deploy(
            new RouterStack(),
            Map.of("LEAVE_SECONDS", "2", "HAPROXY_IMAGE", cloud.images().publishRouter()));
    cloud.copy(Path.of("src/test/resources/dev/apiarist/e2e/sleeper"), "/sleeper");
    cloud.run("docker config create sleeper /sleeper/server.py");
    return new Sleepers(
        cloud,
        cloud.members("front").stream().map(it -> it.instance().value()).toList(),
        cloud.images().publishProgram("python3"),
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build());
  }

  void deploy(String name, String group, String options) {
    cloud.run(
        """
        docker service create --quiet --detach --endpoint-mode dnsrr --network proxy --name NAME \
          --config sleeper --init --constraint node.labels.apiarist.group==GROUP \
          --label apiarist.port=8080 --label apiarist.servicePath=/NAME \
          --label apiarist.reqPathSearch=^/NAME --label apiarist.sleepAfter=1m REST /sleeper
        """
            .replace("NAME", name)
            .replace("GROUP", group)
            .replace("REST", options + " " + image));
  }

  void awaitAnswers(List<String> names) {
    for (String name : names) {
      cloud.await(name, () -> answers(0, "/" + name + "/") && answers(1, "/" + name + "/"));
    }
  }

  Service service(String name) {
    return cloud.cluster().swarm().service(name);
  }

  /** A task that is gone from the API may still run. */
  boolean isAsleep(String name) {
    String containers = "docker ps --quiet --filter name=" + name;
    return Sleep.of(service(name)).isPresent()
        && routers.stream().allMatch(it -> cloud.engine().exec(it, containers).isBlank());
  }

  boolean answers(int router, String path) {
    return send(request(router, path)).join().statusCode() == 200;
  }

  HttpRequest.Builder request(int router, String path) {
    URI address = URI.create("http://" + cloud.address(routers.get(router)) + path);
    return HttpRequest.newBuilder(address).timeout(Wait.QUICK.limit());
  }

  CompletableFuture<HttpResponse<String>> send(HttpRequest.Builder request) {
    return client.sendAsync(request.build(), BodyHandlers.ofString());
  }

  @Override
  public void close() {
    client.shutdownNow();
  }
}
