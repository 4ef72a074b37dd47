package dev.apiarist.cli.trial;

import static dev.apiarist.cli.access.CommandException.require;
import static dev.apiarist.cli.trial.Services.on;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.apiarist.cli.bundled.StackInstaller;
import dev.apiarist.cli.demo.ClusterWatcher.Observation;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.local.engine.Http;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.URI;
import java.util.List;

/** How requests reach services, from the internet and from other nodes. */
final class TrafficChecks {
  static final int TCP_PORT = 8080;
  static final int UDP_PORT = 7777;

  /** In {@code ingress.publish}. The local cloud opens the same port on this machine. */
  static final int PUBLISHED_PORT = 18080;

  private static final int MESH_PORT = 7080;
  private static final int FILE_BYTES = 1 << 20;

  private static final String SERVER =
      "cd /tmp; echo trial >index.html; head -c %d /dev/zero >large; httpd -f -p 80"
          .formatted(FILE_BYTES);

  private static final String ECHO =
      """
      import socket
      server = socket.socket(type=socket.SOCK_DGRAM)
      server.bind(("", 7))
      while True: server.sendto(*server.recvfrom(100))
      """;

  private TrafficChecks() {}

  /** Serves a page on a port of each node behind the load balancer, and requests it. */
  static void serve(TrialCluster cluster, int port) {
    String service = "port-" + port;
    String publish = "--mode global --publish mode=host,target=80,published=" + port;
    cluster.services().create(service, on(Checks.FRONT) + publish, SERVER);
    cluster.awaitReplicas(service, 2);
    awaitPage(cluster, port, "/", "trial");
  }

  static void echoDatagram(TrialCluster cluster) {
    String python =
        cluster
            .trial()
            .cluster()
            .local()
            .map(local -> StackInstaller.images(local).publishProgram("python3"))
            .orElse("python:3.13-slim");
    String options =
        "--entrypoint python3 --mode global --publish mode=host,protocol=udp,target=7,published=";
    cluster.services().create("echo", on(Checks.FRONT) + options + UDP_PORT, python, "-c", ECHO);
    cluster.awaitReplicas("echo", 2);
    URI address = address(cluster, UDP_PORT);
    cluster.until("a datagram returns from " + address.getAuthority(), () -> echo(address));
  }

  private static Observation echo(URI address) {
    byte[] sent = "trial".getBytes(UTF_8);
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.setSoTimeout(2000);
      InetAddress host = InetAddress.getByName(address.getHost());
      socket.send(new DatagramPacket(sent, sent.length, host, address.getPort()));
      byte[] received = new byte[sent.length];
      socket.receive(new DatagramPacket(received, received.length));
      String answer = new String(received, UTF_8);
      return Observation.of(answer.equals("trial"), "the answer is '" + answer + "'");
    } catch (IOException noAnswer) {
      return Observation.of(false, noAnswer.toString());
    }
  }

  /** The file fills TCP's largest segments, and the ping is sent in fragments. */
  static void crossZones(TrialCluster cluster) {
    List<Node> nodes = cluster.awaitNodes(Checks.FRONT, 2);
    List<String> zones =
        nodes.stream().map(it -> "" + it.nodeLabels().get(LabelKeys.ZONE)).toList();
    require(!zones.getFirst().equals(zones.getLast()), "both nodes are in " + zones.getFirst());
    Services services = cluster.services();
    String network = "--network " + createNetwork(services);
    services.create("far", on(nodes.getFirst()) + network, SERVER);
    services.probe(
        "near",
        on(nodes.getLast()) + network,
        "ping -q -c 1 -W 5 -s 8000 far && timeout 20 wget -qO- http://far/large | wc -c");
    cluster.until(
        "a large ping and 1 MiB arrive",
        () -> services.prints("near", line -> line.endsWith(" " + FILE_BYTES)));
  }

  static void useMesh(TrialCluster cluster) {
    List<Node> nodes = cluster.awaitNodes(Checks.FRONT, 2);
    Services services = cluster.services();
    String network = "--network " + createNetwork(services);
    String virtual = " --endpoint-mode vip --publish " + MESH_PORT + ":80";
    services.create("meshed", on(nodes.getFirst()) + network + virtual, SERVER);
    String request = "timeout 5 wget -qO- http://";
    services.probe("by-name", on(nodes.getLast()) + network, request + "meshed/");
    services.probe(
        "by-port", on(nodes.getLast()) + "--network host", request + "127.0.0.1:" + MESH_PORT);
    cluster.until("the virtual address answers", () -> services.prints("by-name", "trial"::equals));
    cluster.until(
        "the port answers on a node without a task",
        () -> services.prints("by-port", "trial"::equals));
  }

  private static String createNetwork(Services services) {
    if (services.swarm().networks().stream().noneMatch(it -> it.name().equals("trial"))) {
      services.docker("network create --driver overlay trial");
    }
    return "trial";
  }

  static void runExample(TrialCluster cluster) {
    cluster.apiarist("router");
    cluster.apiarist("example");
    awaitPage(cluster, 80, "/?totals", ".*\"jobs\": [1-9].*");
  }

  static void awaitPage(TrialCluster cluster, int port, String path, String pattern) {
    URI page = address(cluster, port).resolve(path);
    cluster.until(
        page + " answers",
        () ->
            Http.get(page)
                .map(String::strip)
                .map(body -> Observation.of(body.matches(pattern), body))
                .orElse(Observation.of(false, "no answer with status 200")));
  }

  private static URI address(TrialCluster cluster, int port) {
    var access = cluster.trial().cluster();
    return URI.create(
        "http://"
            + access
                .local()
                .map(local -> "127.0.0.1:" + local.loadBalancerPorts().getOrDefault(port, port))
                .orElseGet(() -> access.stack().outputs().get("DefaultDNSTarget") + ":" + port));
  }
}
