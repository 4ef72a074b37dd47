package dev.apiarist.simulation;

import dev.apiarist.cluster.SwarmState;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.fake.TestCluster;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.handler.WebhookFunction;
import dev.apiarist.http.HttpApi;
import dev.apiarist.json.Json;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.settings.CapacitySettings;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The real webhook of a simulated cluster that has a history of use, and then becomes busy. */
final class BusyCluster {
  private static final String STORY =
      """
      cluster seed=1 measured
      group name=web min=4 max=10 boot=120
      service name=shop replicas=2 useCpu=100 useMemory=500
      service name=api replicas=2 useCpu=100 useMemory=500
      service name=agent global useCpu=10 useMemory=20
      service name=batch replicas=0 cpu=1500 useCpu=1900 useMemory=100
      service name=huge replicas=0 cpu=64000
      use at=3000 service=shop cpu=1200
      use at=3000 service=api cpu=1200
      use at=3900 service=shop cpu=100
      use at=3900 service=api cpu=100
      bounds at=14000 group=web min=1 max=10
      scale at=15100 service=batch to=2
      scale at=15100 service=huge to=1
      reports at=15100 node=0 are=missing
      upgrade at=16000
      pause at=16080
      """;

  /** The seconds of the story at which the webhook is asked. */
  enum Moment {
    /** Only a short peak some hours ago keeps the nodes. */
    QUIET(15_000),
    /** Nodes are hot or silent, a task is pending, and an upgrade is paused. */
    BUSY(16_090);

    private final int second;

    Moment(int second) {
      this.second = second;
    }
  }

  private final TestWebhook lambda = new TestWebhook();
  private final WebhookFunction webhook;

  BusyCluster(Moment moment) {
    World world = new World(Story.parse(STORY));
    world.runUntil(World.HISTORY + moment.second);
    ClusterClients clients =
        world.clients(Call.ports(Call.Caller.WEBHOOK, List.of(BusyCluster::copyAsJson)));
    CapacitySettings capacity = CapacitySettings.read(Functions.settings(world.story));
    ClusterObserver observer = new ClusterObserver(clients, capacity, TestCluster.LABELS);
    webhook =
        new WebhookFunction(
            new HttpApi(lambda.settings(), clients, lambda.sns, observer, world.events, _ -> {}));
  }

  /** The names of the headers are in lower case. */
  TestWebhook.Answer send(String method, String target, Map<String, String> headers) {
    return lambda.sendTo(webhook, Json.write(TestWebhook.event(method, target, headers, "")));
  }

  /** A snapshot copies the engine's JSON, which the fake swarm does not have. */
  @SuppressWarnings("unchecked") // the argument of SwarmClient.history
  private static @Nullable Object copyAsJson(Call call) {
    Object result = call.proceed();
    if (result instanceof SwarmState swarm
        && call.name().equals("history")
        && !call.arguments().isEmpty()) {
      EngineJson.write(
          swarm, (BiConsumer<String, @Nullable Object>) call.argument(Supplier.class).get());
    }
    return result;
  }
}
