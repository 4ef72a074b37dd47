package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.bundled.ExampleStack;
import dev.apiarist.cli.bundled.RouterStack;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.port.LoadBalancer;
import dev.apiarist.json.Json;
import dev.apiarist.local.engine.DockerMachines;
import dev.apiarist.local.engine.EngineFixture;
import dev.apiarist.program.Command;
import dev.apiarist.program.Wait;
import dev.apiarist.store.Decision;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows an application of five services: requests from outside reach them through the load
 * balancer and {@code stacks/ingress}.
 */
@Tag("integration")
@Tag("daily")
@Order(2)
class IngressTest {
  /** A port that only a service opens. */
  private static final int PUBLISHED = EngineFixture.freePort();

  private static final String CONFIGURATION =
      """
      cluster: small
      managers: {count: 1}
      groups:
        web: {min: 1, max: 1}
        front: {min: 2, max: 3}
      ingress:
        group: front
        ports: [80]
        publish: PORT-PORT
      timeouts: {downGrace: 10s}
      """
          .replace("PORT", String.valueOf(PUBLISHED));

  private static final int REQUESTS = 10_000;

  private static final List<String> BOTH_ADMIT = List.of("200", "200");
  private static final List<String> BOTH_REFUSE = List.of("401", "401");

  @TempDir private Path home;

  @Test
  void losesNoRequestDuringAnUpdateAndRecoversFromADeadNode() throws IOException {
    try (SmallCloud cloud = SmallCloud.start(home, CONFIGURATION)) {
      cloud.await("all nodes", () -> cloud.cluster().swarm().nodes().size() == 4);
      cloud.run("docker network create --driver overlay proxy");
      for (String host : ConstantLoad.HOSTS) {
        cloud.deploy(
            host,
            3,
            "--network proxy --update-order start-first --constraint"
                + " node.labels.apiarist.group==web --label com.df.port=8080"
                + " --label com.df.serviceDomain="
                + host);
      }
      cloud.deploy(
          "counted",
          1,
          "--network proxy --constraint node.labels.apiarist.group==web --label apiarist.port=8080"
              + " --label apiarist.serviceDomain=counted --label apiarist.requests=1/m"
              + " --label apiarist.scaleMin=1 --label apiarist.scaleMax=2");
      cloud.run("echo ann:secret | docker secret create dfp_users_staff -");
      // The router stops within seconds, so only the order of a removal protects its requests.
      new BundledCommands(cloud)
          .deploy(
              new RouterStack(),
              Map.of("LEAVE_SECONDS", "2", "HAPROXY_IMAGE", cloud.images().publishRouter()));
      int port = cloud.cloud().loadBalancerPorts().getOrDefault(80, 0);
      cloud.await(
          "all tasks",
          () ->
              cloud.cluster().runningCount("ingress_router") == 2 && cloud.cluster().isComplete());
      cloud.deploy(
          "direct",
          1,
          "--constraint node.labels.apiarist.group==front"
              + " --publish mode=host,target=8080,published="
              + PUBLISHED);
      cloud.await("the port that a service publishes", () -> answers(PUBLISHED));
      cloud.await("the routers", () -> areRoutersReady(cloud));
      String front = cloud.members("front").getFirst().instance().value();
      assertThat(cloud.engine().exec(front, "docker logs $(docker ps -qf name=router) 2>&1"))
          .as("the image has every program of the entry point")
          .contains("Loading success")
          .doesNotContain(": not found");

      ConstantLoad load = new ConstantLoad(port);
      try (load) {
        String image = cloud.images().publishWhoami("2");
        for (String host : ConstantLoad.HOSTS) {
          cloud.run("docker service update --quiet --detach --image " + image + " " + host);
        }
        cloud.aws().autoScalingGroups(SmallCloud.CLUSTER).terminate(new InstanceId(front));
        cloud.await("a second replica for its requests", () -> growsUnderRequests(cloud));
        cloud.await("its node removed", () -> hasLeft(cloud, front));
        cloud.await(
            "all updates and a new router",
            () -> cloud.cluster().isComplete() && areRoutersReady(cloud));
        cloud.await("enough requests", () -> load.answered() >= REQUESTS);
      }

      assertThat(load.failures()).isEmpty();
      cloud.await("requests in the status", () -> showsRequests(cloud));
      cloud.run(
          "docker service update --detach --label-add com.df.usersSecret=staff --label-add com.df.httpsOnly=false mail");
      cloud.await(
          "a password", () -> statuses(routers(cloud), "mail", "ann:wrong").equals(BOTH_REFUSE));
      cloud.await("the user of the secret", () -> areRoutersReady(cloud));
      WebhookApi page = new WebhookApi("http://127.0.0.1:" + port, "");
      doesMoreWithMoreWorkers(cloud, page);
      long jobs = Json.longAt(totals(page), 0, "jobs");
      String dead = cloud.workers().getFirst();
      DockerMachines.kill(cloud.engine().docker(), cloud.engine().installation(), dead);
      cloud.await("its node removed", () -> cloud.nodesOf(dead).isEmpty());
      cloud.await("all replicas", () -> cloud.cluster().isComplete());
      cloud.await(
          "all nodes", () -> cloud.cluster().swarm().nodes().stream().allMatch(Node::isReady));
      cloud.await("more jobs", () -> Json.longAt(totals(page), 0, "jobs") > jobs);
    }
  }

  private static boolean showsRequests(SmallCloud cloud) {
    String status = WebhookApi.of(cloud).send("GET", "/v1/status", "").body();
    return Json.listAt(Json.parseObject(status), "services").stream()
        .anyMatch(service -> Json.longAt(service, 0, "requests", "count") > 0);
  }

  private static boolean growsUnderRequests(SmallCloud cloud) {
    return statuses(routers(cloud), "counted", "ann:secret").contains("200")
        && cloud.cluster().runningCount("counted") == 2;
  }

  /** Whether the load balancer uses two routers, and both know all services. */
  private static boolean areRoutersReady(SmallCloud cloud) {
    List<String> routers = routers(cloud);
    return ConstantLoad.HOSTS.stream()
        .allMatch(host -> statuses(routers, host, "ann:secret").equals(BOTH_ADMIT));
  }

  /** Routers get new routes at different times, so one answer says nothing about the other. */
  private static List<String> statuses(List<String> routers, String host, String user) {
    return routers.stream().map(router -> status(router, host, user)).toList();
  }

  /** The addresses of the routers that the load balancer uses. */
  private static List<String> routers(SmallCloud cloud) {
    String arn =
        cloud
            .cloud()
            .services()
            .lambda()
            .find("apiarist-small-controller")
            .orElseThrow()
            .settings()
            .environment()
            .get("APIARIST_INGRESS_LOAD_BALANCER");
    LoadBalancer loadBalancer =
        cloud.aws().loadBalancer(Objects.requireNonNull(arn), SmallCloud.CLUSTER);
    return loadBalancer.targetGroups().stream()
        .filter(group -> group.port() == 80)
        .flatMap(group -> loadBalancer.targets(group).entrySet().stream())
        .filter(target -> target.getValue().equals("healthy"))
        .map(target -> cloud.address(target.getKey().value()))
        .toList();
  }

  private static boolean answers(int port) {
    try {
      URL url = URI.create("http://127.0.0.1:" + port).toURL();
      return ((HttpURLConnection) url.openConnection()).getResponseCode() == 200;
    } catch (IOException closed) {
      return false;
    }
  }

  /** Follows docs/local.md#the-example-application with {@code stacks/demo}. */
  private static void doesMoreWithMoreWorkers(SmallCloud cloud, WebhookApi page) {
    new BundledCommands(cloud)
        .deploy(
            new ExampleStack(), Map.of("PYTHON_IMAGE", cloud.images().publishProgram("python3")));
    cloud.await("the jobs of two workers", () -> jobsPerSecond(page) > 15);

    cloud.run("docker service scale --detach example_worker=4");
    cloud.await("the jobs of four workers", () -> jobsPerSecond(page) > 30);

    assertThat(page.post("/").body())
        .contains("Scaling example_worker from 4 to 5 replicas (min: 2, max: 10)");
    cloud.await("the fifth worker", () -> Json.objectAt(totals(page), "workers").size() == 5);
  }

  private static double jobsPerSecond(WebhookApi page) {
    List<?> curve = Json.listAt(totals(page), "curve");
    return curve.isEmpty() ? 0 : Double.parseDouble(curve.getLast() + "");
  }

  private static Map<String, ?> totals(WebhookApi page) {
    HttpResponse<String> answer = page.send("GET", "/?totals", "");
    return answer.statusCode() == 200 ? Json.parseObject(answer.body()) : Map.of();
  }

  private static String status(String router, String host, String user) {
    List<String> command =
        List.of("curl", "-s", "-o", "/dev/null", "-w", "%{http_code}", "-H", "Host: " + host);
    command = Stream.concat(command.stream(), Stream.of("-u", user, "http://" + router)).toList();
    return Command.run(Wait.QUICK.limit(), Map.of(), command).output();
  }

  private static boolean hasLeft(SmallCloud cloud, String instance) {
    return cloud.journal("leave", instance, Decision.Outcome.DONE).stream()
        .anyMatch(decision -> decision.reason().startsWith("its node is drained and removed"));
  }
}
