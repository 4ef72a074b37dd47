package dev.apiarist.local.elb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.fake.MutableClock;
import dev.apiarist.json.Json;
import dev.apiarist.local.aws.AwsCaller;
import dev.apiarist.local.aws.AwsRequest;
import dev.apiarist.local.aws.Bytes;
import dev.apiarist.local.aws.HttpCall;
import dev.apiarist.local.iam.Identities;
import dev.apiarist.local.iam.RolePolicies;
import dev.apiarist.program.Wait;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Sends real connections through a load balancer to two nodes. */
class ElasticLoadBalancingTest {
  private static final String PREFIX = "arn:aws:elasticloadbalancing:us-east-1:000000000000:";
  private static final String BALANCER = PREFIX + "loadbalancer/net/shop/1";
  private static final String GROUP = PREFIX + "targetgroup/web/1";
  private static final String FIRST = "127.0.0.2";
  private static final String SECOND = "127.0.0.3";
  private static final Map<String, String> RUNNING = Map.of("i-1", FIRST, "i-2", SECOND);

  private final MutableClock clock = new MutableClock();
  private final RolePolicies policies = new RolePolicies();
  private final Identities identities = new Identities("000000000000", policies);
  private final ElasticLoadBalancing service =
      new ElasticLoadBalancing(
          identities, instance -> Optional.ofNullable(RUNNING.get(instance)), clock);
  private TestNode first;
  private TestNode second;

  @BeforeEach
  void start() throws IOException {
    first = new TestNode(FIRST, 0);
    second = new TestNode(SECOND, first.port());
    addGroup(GROUP, "TCP", first.port());
    service.listen(BALANCER, 80, "TCP", GROUP, List.of());
  }

  @AfterEach
  void stop() throws IOException {
    service.close();
    first.close();
    second.close();
  }

  @Nested
  class ATarget {
    @Test
    void isInitialThenHealthyThenDrainingThenGone() {
      register("i-1");
      assertThat(describe())
          .contains("<Target><Id>i-1</Id><Port>" + first.port() + "</Port></Target>")
          .contains("<State>initial</State><Reason>Elb.RegistrationInProgress</Reason>");
      awaitState("i-1", "healthy");

      deregister("i-1");
      clock.advance(Duration.ofSeconds(299));
      service.tick();
      assertThat(describe()).contains("<State>draining</State>");
      clock.advance(Duration.ofSeconds(1));
      service.tick();
      assertThat(describe()).doesNotContain("<member>");
      assertThat(state("i-1")).isEqualTo("unused");
    }

    @Test
    void receivesNewConnectionsForTwoMinutesAfterItsDeregistrationAndKeepsOpenOnes()
        throws IOException {
      registerHealthy();
      try (Socket open = connectTo(FIRST)) {
        deregister("i-1");
        clock.advance(Duration.ofSeconds(119));
        assertThat(reached()).containsExactlyInAnyOrder(FIRST, SECOND);
        clock.advance(Duration.ofSeconds(1));
        assertThat(reached()).containsExactly(SECOND);

        clock.advance(Duration.ofMinutes(10));
        service.tick();
        assertThat(node(open)).isEqualTo(FIRST);
      }
    }

    @Test
    void losesItsConnectionsWhenItBecomesUnhealthyAndStillReceivesNewOnes() throws IOException {
      registerHealthy();
      try (Socket open = connectTo(FIRST)) {
        first.answerHealthChecksWith(503);
        awaitState("i-1", "unhealthy");
        service.tick();

        assertThatThrownBy(() -> node(open)).isInstanceOf(SocketException.class);
        assertThat(reached()).containsExactlyInAnyOrder(FIRST, SECOND);
        clock.advance(Duration.ofSeconds(40));
        assertThat(reached()).containsExactly(SECOND);
      }
    }
  }

  @Nested
  class WithoutAHealthyTarget {
    @Test
    void allReceiveConnections() throws IOException {
      register("i-1");
      register("i-2");

      assertThat(reached()).containsExactlyInAnyOrder(FIRST, SECOND);
    }

    @Test
    void connectionsAreResetWhenNoneIsRegisteredOrListens() throws IOException {
      assertThatThrownBy(() -> reached()).isInstanceOf(SocketException.class);

      second.close();
      register("i-2");
      assertThatThrownBy(() -> reached()).isInstanceOf(SocketException.class);
    }
  }

  @Test
  void forwardsPacketsAndTheirResponses() throws IOException {
    String group = PREFIX + "targetgroup/dns/1";
    try (DatagramSocket node = new DatagramSocket(new InetSocketAddress(FIRST, 0));
        DatagramSocket client = new DatagramSocket()) {
      addGroup(group, "UDP", node.getLocalPort());
      service.listen(BALANCER, 53, "UDP", group, List.of());
      call("RegisterTargets", "TargetGroupArn", group, "Targets.member.1.Id", "i-1");
      client.connect(InetAddress.getLoopbackAddress(), service.ports().getOrDefault(53, 0));
      client.setSoTimeout((int) Wait.QUICK.limit().toMillis());
      node.setSoTimeout((int) Wait.QUICK.limit().toMillis());

      for (String text : Set.of("short", "a longer packet")) {
        client.send(packet(text));
        DatagramPacket received = packet(" ".repeat(100));
        node.receive(received);
        node.send(received);
        DatagramPacket response = packet(" ".repeat(100));
        client.receive(response);
        assertThat(new String(response.getData(), 0, response.getLength(), StandardCharsets.UTF_8))
            .isEqualTo(text);
      }
    }
  }

  @Test
  void describesTheTargetGroupsOfALoadBalancer() {
    assertThat(call("DescribeTargetGroups", "LoadBalancerArn", BALANCER))
        .contains("<TargetGroupArn>" + GROUP + "</TargetGroupArn>")
        .contains("<Protocol>TCP</Protocol><Port>" + first.port() + "</Port>");
    assertThatThrownBy(() -> call("DescribeTargetGroups", "LoadBalancerArn", "other"))
        .hasMessage("One or more load balancers not found");
  }

  @Test
  void keepsTheCertificatesOfAListener() {
    String listener = service.listen(BALANCER, 443, "TLS", GROUP, List.of("arn:default"));
    String[] added = {"ListenerArn", listener, "Certificates.member.1.CertificateArn", "arn:shop"};

    assertThat(call("DescribeListeners", "LoadBalancerArn", BALANCER))
        .contains("<ListenerArn>" + listener + "</ListenerArn><Port>443</Port>")
        .contains("<Protocol>TLS</Protocol>");
    call("AddListenerCertificates", added);
    assertThat(call("DescribeListenerCertificates", "ListenerArn", listener))
        .contains("arn:default", "arn:shop");
    call("RemoveListenerCertificates", added);
    assertThat(call("DescribeListenerCertificates", "ListenerArn", listener))
        .doesNotContain("arn:shop");
  }

  @Test
  void refusesUnknownGroupsAndInstancesThatAreNotRunning() {
    assertThatThrownBy(() -> call("DescribeTargetHealth", "TargetGroupArn", "other"))
        .hasMessage("One or more target groups not found");
    assertThatThrownBy(() -> register("i-3"))
        .hasMessageContaining("not in a running state and cannot be registered: 'i-3'");
    deregister("i-3");
  }

  @Test
  void needsAPermissionForTheTargetGroup() {
    policies.attach(
        "controller",
        Json.parseObject(
            "{'Statement':[{'Effect':'Allow','Action':'*','Resource':'%s'}]}"
                .formatted(GROUP)
                .replace('\'', '"')));
    String key = identities.assume("controller", "session").accessKey();

    callAs(key, "DeregisterTargets", "TargetGroupArn", GROUP);
    assertThatThrownBy(() -> callAs(key, "DeregisterTargets", "TargetGroupArn", GROUP + "2"))
        .hasMessageContaining("not authorized to perform: elasticloadbalancing:DeregisterTargets");
  }

  private void addGroup(String arn, String protocol, int port) {
    HealthCheck check = new HealthCheck(true, 0, "/", "200-499", Duration.ofSeconds(5), 2, 2);
    service.add(
        new TargetGroupSettings(
            arn, "name", protocol, port, check, Duration.ofMinutes(5), false, Duration.ZERO, true));
  }

  private void registerHealthy() {
    register("i-1");
    register("i-2");
    awaitState("i-1", "healthy");
    awaitState("i-2", "healthy");
  }

  private void register(String instance) {
    call("RegisterTargets", "TargetGroupArn", GROUP, "Targets.member.1.Id", instance);
  }

  private void deregister(String instance) {
    call("DeregisterTargets", "TargetGroupArn", GROUP, "Targets.member.1.Id", instance);
  }

  private String describe() {
    return call("DescribeTargetHealth", "TargetGroupArn", GROUP);
  }

  private String state(String instance) {
    return call("DescribeTargetHealth", "TargetGroupArn", GROUP, "Targets.member.1.Id", instance)
        .replaceAll(".*<State>|</State>.*", "");
  }

  /** Advances the clock by one health check at a time. */
  private void awaitState(String instance, String state) {
    Wait.QUICK.until(
        instance + " to be " + state,
        () -> {
          clock.advance(Duration.ofSeconds(5));
          service.tick();
          return state(instance).equals(state);
        });
  }

  private String call(String operation, String... fields) {
    return callAs("administrator", operation, fields);
  }

  private String callAs(String accessKey, String operation, String... fields) {
    StringBuilder form = new StringBuilder();
    for (int index = 0; index < fields.length; index += 2) {
      form.append('&').append(fields[index]).append('=').append(fields[index + 1]);
    }
    HttpCall http =
        new HttpCall("POST", "/", "", Map.of(), Bytes.utf8(form.toString()), "127.0.0.1");
    AwsCaller caller =
        new AwsCaller("000000000000", "arn:aws:iam::000000000000:user/local", accessKey);
    return service.handle(new AwsRequest("elasticloadbalancing", operation, http, caller)).body();
  }

  /** The nodes that four new connections reach. */
  private Set<String> reached() throws IOException {
    Set<String> nodes = new HashSet<>();
    for (int connection = 0; connection < 4; connection++) {
      try (Socket socket = connect()) {
        nodes.add(node(socket));
      }
    }
    return nodes;
  }

  private Socket connectTo(String node) throws IOException {
    Socket socket = connect();
    if (node(socket).equals(node)) {
      return socket;
    }
    socket.close();
    return connectTo(node);
  }

  private Socket connect() throws IOException {
    return new Socket(InetAddress.getLoopbackAddress(), service.ports().getOrDefault(80, 0));
  }

  /** Asks the node at the other end of a connection for its address. */
  private static String node(Socket socket) throws IOException {
    socket.getOutputStream().write("who\n".getBytes(StandardCharsets.UTF_8));
    byte[] answer = socket.getInputStream().readNBytes(FIRST.length() + 1);
    return new String(answer, StandardCharsets.UTF_8).strip();
  }

  private static DatagramPacket packet(String text) {
    byte[] data = text.getBytes(StandardCharsets.UTF_8);
    return new DatagramPacket(data, data.length);
  }
}
