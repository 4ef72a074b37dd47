package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.program.Polling;
import dev.apiarist.program.Wait;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code ./apiarist bench load}: doubles the requests of services that are at their target, and
 * measures how soon they get more tasks. Each run has its own service, and the runs take turns.
 */
class LoadStepIT {
  private static final int RUNS = 5;
  private static final double MOST_SECONDS = 20;
  private static final int REPLICAS = 2;
  private static final int REQUESTS_PER_SECOND = 10;

  /** Two reports, a regular decision, the report that brings the thresholds, and four samples. */
  private static final Duration SETTLING = Duration.ofSeconds(60 + 60 + 30 + 20);

  private static final String CONFIGURATION =
      """
      cluster: small
      managers: {count: 1}
      groups:
        web: {min: 2, max: 2}
        front: {min: 1, max: 1}
      ingress: {group: front, ports: [80]}
      """;

  /** Answers with its host name. Its argument is the CPU seconds of a request, all included. */
  private static final String SERVER =
      """
      import socket, sys, time
      server = socket.create_server(("", 8080))
      used = time.process_time()
      while True:
          with server.accept()[0] as client:
              try:
                  if client.recv(4096):
                      while time.process_time() < used + float(sys.argv[1]): pass
                      used = time.process_time()
                      client.sendall(b"HTTP/1.0 200 OK\\r\\n\\r\\n" + socket.gethostname().encode())
              except OSError: pass
      """;

  /** A label, with a target that five requests a second reach. */
  private enum Label {
    CPU("apiarist.cpu", "50%", 0.004),
    REQUESTS("apiarist.requests", "5/s", 0);

    private final String key;
    private final String target;
    private final double cpuSeconds;

    Label(String key, String target, double cpuSeconds) {
      this.key = key;
      this.target = target;
      this.cpuSeconds = cpuSeconds;
    }
  }

  private record Run(Label label, String service, SteadyRequests requests) {}

  /** The seconds from the step to more replicas, and to the first response of a new task. */
  private record Result(Label label, double toReplicas, double toResponse) {}

  @AutoClose
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @AutoClose private SmallCloud cloud;
  private final List<Run> runs = new ArrayList<>();

  /** The logs stay after a failure. */
  @BeforeEach
  void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home) throws IOException {
    Progress.say("starting a local cloud in " + home);
    cloud = SmallCloud.start(home, CONFIGURATION);
  }

  @Test
  void addsReplicasWithinTwentySeconds() {
    List<Result> results = new ArrayList<>();
    try {
      deployServices();
      loadToTheTargets();
      SwarmClient swarm = cloud.cluster().swarm();
      runs.forEach(run -> results.add(doubleLoad(run, swarm)));
    } finally {
      runs.forEach(run -> run.requests().close());
    }

    for (Label label : Label.values()) {
      System.out.printf(
          Locale.ROOT,
          "%s: medians of %.1f s to the new replicas, and %.1f s to a new task that serves%n",
          label.key,
          median(results, label, Result::toReplicas),
          median(results, label, Result::toResponse));
    }
    assertThat(Label.values())
        .allSatisfy(
            it ->
                assertThat(median(results, it, Result::toReplicas))
                    .isLessThanOrEqualTo(MOST_SECONDS));
  }

  private void deployServices() {
    cloud.await("all nodes", () -> cloud.cluster().swarm().nodes().size() == 4);
    cloud.run("docker network create --driver overlay proxy");
    String image = cloud.images().publishProgram("python3");
    int port = cloud.cloud().loadBalancerPorts().getOrDefault(80, 0);
    for (int number = 1; number <= RUNS; number++) {
      for (Label label : Label.values()) {
        String service = label.name().toLowerCase(Locale.ROOT) + number;
        createService(service, label, image);
        URI url = URI.create("http://127.0.0.1:" + port + "/" + service);
        runs.add(new Run(label, service, new SteadyRequests(client, url)));
      }
    }
    cloud.deployRouter();
    cloud.await(
        "all tasks",
        () -> cloud.cluster().runningCount("ingress_router") == 1 && cloud.cluster().isComplete());
  }

  private void createService(String name, Label label, String image) {
    cloud.run(
        """
        docker service create --quiet --detach --name %1$s --replicas %2$d --reserve-cpu 0.04 \
          --network proxy --endpoint-mode dnsrr --constraint node.labels.apiarist.group==web \
          --label apiarist.port=8080 --label apiarist.servicePath=/%1$s --label %3$s=%4$s \
          --label apiarist.scaleMin=%2$d --label apiarist.scaleMax=8 --label apiarist.warmUp=20s \
          %5$s -c '%6$s' %7$s
        """
            .formatted(name, REPLICAS, label.key, label.target, image, SERVER, label.cpuSeconds));
  }

  /** From here on, nothing may call {@link SmallCloud#await}, which wakes the controller. */
  private void loadToTheTargets() {
    runs.forEach(run -> run.requests().add(REQUESTS_PER_SECOND));
    Progress.await(
        "a response of each task",
        Wait.ENGINES.every(Duration.ofSeconds(1)),
        () -> runs.stream().allMatch(run -> run.requests().differentBodies() == REPLICAS));
    Progress.say("holding all services at their target for " + SETTLING.toSeconds() + " s");
    Polling.pause(SETTLING);
  }

  /** The pause lets the last run end, and gives the step a random phase. */
  private static Result doubleLoad(Run run, SwarmClient swarm) {
    Polling.pause(Duration.ofMillis(ThreadLocalRandom.current().nextLong(5_000, 20_000)));
    BooleanSupplier hasMore = () -> swarm.service(run.service()).replicas().orElse(0) > REPLICAS;
    BooleanSupplier newTaskServes = () -> run.requests().differentBodies() > REPLICAS;
    assertThat(hasMore.getAsBoolean() || newTaskServes.getAsBoolean())
        .as(run.service() + " has a new task at its target")
        .isFalse();

    long step = System.nanoTime();
    run.requests().add(REQUESTS_PER_SECOND);
    double toReplicas = secondsUntil(hasMore, step, run.service() + " gets more replicas");
    double toResponse = secondsUntil(newTaskServes, step, run.service() + " has a new task");
    run.requests().close();

    Progress.say(
        String.format(
            Locale.ROOT,
            "%s: %.1f s to the new replicas (now %d), %.1f s to a new task that serves",
            run.service(),
            toReplicas,
            swarm.service(run.service()).replicas().orElse(0),
            toResponse));
    return new Result(run.label(), toReplicas, toResponse);
  }

  private static double secondsUntil(BooleanSupplier condition, long startNanos, String what) {
    Wait.ENGINES.every(Duration.ofMillis(200)).until(what, condition);
    return (System.nanoTime() - startNanos) / 1e9;
  }

  private static double median(List<Result> results, Label label, ToDoubleFunction<Result> value) {
    return results.stream()
        .filter(it -> it.label() == label)
        .mapToDouble(value)
        .sorted()
        .toArray()[RUNS / 2];
  }
}
