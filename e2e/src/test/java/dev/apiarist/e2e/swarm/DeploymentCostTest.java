package dev.apiarist.e2e.swarm;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Counts the calls and bytes of a deployment beside Docker's command. See docs/benchmarks.md. */
@Tag("integration")
class DeploymentCostTest extends StackShell {
  private static final int LARGEST_GROWTH = 12;

  private static final String REGISTRY =
      """
      set -e
      echo '{version: 0.1, storage: inmemory, http: {addr: "127.0.0.1:5000"}}' >/tmp/registry.yml
      docker-registry serve /tmp/registry.yml &>/dev/null &
      curl -sS --retry 60 --retry-delay 1 --retry-connrefused http://127.0.0.1:5000/v2/
      for tag in 1 2 3; do
        tar -C /tmp -c registry.yml | docker import - 127.0.0.1:5000/shop:$tag
        docker push 127.0.0.1:5000/shop:$tag
      done
      """;

  /** It asks for the same certificate as the engine, and logs a line for each call. */
  private static final String RELAY =
      """
      set -e
      cat /etc/docker/{cert,key}.pem >/tmp/relay.pem
      cat >/tmp/relay.cfg <<'END'
      global
        maxconn 100
        nbthread 1
      listen relay
        mode http
        bind :2380 ssl crt /tmp/relay.pem ca-file /etc/docker/ca.pem verify required no-alpn
        option dontlognull
        log stdout format raw local0
        log-format "%HM %HP %U %B"
        server engine /run/docker.sock
      END
      haproxy -f /tmp/relay.cfg >/tmp/calls 2>/dev/null &
      timeout 100 sh -c 'until ss -ltn | grep -q :2380; do sleep 0.1; done'
      """;

  /**
   * @param kind the method and the first part of the path
   * @param bytes in both directions, with headers
   */
  private record Call(String kind, long bytes) {
    static Call parse(String line) {
      String[] words = line.split(" ", -1);
      return new Call(
          words[0] + " " + words[1].replaceFirst("(/v[\\d.]+)?(/\\w+).*", "$2"),
          Long.parseLong(words[2]) + Long.parseLong(words[3]));
    }
  }

  private record Cost(int calls, long bytes) {}

  @BeforeEach
  void startRegistryAndRelay() {
    onNode(REGISTRY);
    onNode(RELAY);
    shell.computeIfPresent("DOCKER_HOST", (_, host) -> host.replace(":2376", ":2380"));
  }

  @Test
  void growsInProportionToTheServices() throws IOException {
    Cost small = compareWithDocker(10);
    Cost large = compareWithDocker(100);

    assertThat(large.calls()).isLessThanOrEqualTo(LARGEST_GROWTH * small.calls());
    assertThat(large.bytes()).isLessThanOrEqualTo(LARGEST_GROWTH * small.bytes());
  }

  /** Prints the costs of both commands, and returns that of Apiarist's. */
  private Cost compareWithDocker(int services) throws IOException {
    writeStack(services);
    // The removal of a stack's network takes a while, so each size has its own name.
    String stack = "shop" + services;
    succeed(inShell("TAG=1 \"$@\" deploy -c stack.yml " + stack + " >/dev/null"));
    Cost ours = measure("TAG=2 \"$@\" deploy -c stack.yml " + stack, services);
    Cost dockers = measure("TAG=3 docker stack deploy -c stack.yml " + stack, services);
    docker("stack rm " + stack);
    System.out.printf(
        "%d services: Docker %s, Apiarist %s, %.2f times Docker's calls%n",
        services, dockers, ours, (double) ours.calls() / dockers.calls());
    return ours;
  }

  private Cost measure(String command, int services) {
    int earlier = loggedCalls().size();
    succeed(inShell(command + " >/dev/null"));
    List<Call> calls = loggedCalls().stream().skip(earlier).toList();
    var kinds = calls.stream().collect(groupingBy(Call::kind, TreeMap::new, counting()));
    System.out.println(kinds);
    assertThat(kinds).containsEntry("POST /services", (long) services);
    return new Cost(calls.size(), calls.stream().mapToLong(Call::bytes).sum());
  }

  /** The log's other lines are about connections that ended before a request. */
  private List<Call> loggedCalls() {
    return onNode("grep '^[A-Z]* /' /tmp/calls").lines().map(Call::parse).toList();
  }

  /** Without replicas, the speed of the machine does not decide how often the command looks. */
  private void writeStack(int services) throws IOException {
    String settings =
        IntStream.range(0, 20).mapToObj("SETTING_%d=some-value"::formatted).collect(joining(","));
    String service =
        "{image: '127.0.0.1:5000/shop:$TAG', environment: [%s], deploy: {replicas: 0}}\n"
            .formatted(settings);
    Files.writeString(
        folder.resolve("stack.yml"),
        IntStream.range(0, services)
            .mapToObj(it -> "  s" + it + ": " + service)
            .collect(joining("", "services:\n", "")));
  }
}
