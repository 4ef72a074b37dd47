package dev.apiarist.handler;

import com.amazonaws.services.lambda.runtime.Context;
import com.amazonaws.services.lambda.runtime.RequestStreamHandler;
import dev.apiarist.aws.AwsClients;
import dev.apiarist.bootstrap.setup.SelfCheck;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.port.RegistryLogin;
import dev.apiarist.controller.Controller;
import dev.apiarist.controller.Reconciler;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.controller.capacity.GroupAutoscaler;
import dev.apiarist.controller.health.EmbeddedMetrics;
import dev.apiarist.controller.ingress.TargetReconciler;
import dev.apiarist.http.WebhookSettings;
import dev.apiarist.json.Json;
import dev.apiarist.json.JsonException;
import dev.apiarist.node.NodeLifecyclePolicy;
import dev.apiarist.node.SpotInterruptionHandler;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.Phase;
import dev.apiarist.request.AlarmRepeater;
import dev.apiarist.request.MinimumReplicas;
import dev.apiarist.request.RequestJournal;
import dev.apiarist.request.ScaleRequestHandler;
import dev.apiarist.request.ScaleResult;
import dev.apiarist.request.ScalingPolicy;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.settings.Section;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the controller, which reconciles the cluster with its desired state. It is invoked by a
 * schedule every minute, and by messages in its queue: events of EventBridge and triggers of other
 * functions. Each run reads the current state, so the content of the messages is ignored, except
 * for Spot interruption warnings. Messages never fail, because the next scheduled run does the same
 * work.
 */
public record ControllerFunction(
    Controller controller,
    SpotInterruptionHandler interruptions,
    SelfCheck selfCheck,
    InstantSource clock)
    implements RequestStreamHandler {
  private static final String NAME = "controller";

  public ControllerFunction() {
    Wiring wiring = new Wiring(EnvironmentVariables.ofProcess());
    ClusterClients clients = wiring.cluster();
    this(
        new Controller(
            reconciler(
                clients,
                wiring.environment().settings(),
                wiring.ingress(),
                metrics(wiring.environment()),
                alarms(alarmRepeater(wiring, clients), System.out::println),
                wiring.aws()::registryLogin),
            wiring.controllerTrigger(),
            AwsClients::sleep),
        new SpotInterruptionHandler(clients),
        new SelfCheck(clients),
        wiring.clock());
  }

  /** Wires all phases for a cluster's settings. The simulation calls this with its own ports. */
  public static Reconciler reconciler(
      ClusterClients clients,
      Section settings,
      Optional<TargetReconciler.Ingress> ingress,
      EmbeddedMetrics metrics,
      Phase.Action alarms,
      Supplier<RegistryLogin> registryLogin) {
    NodeLifecyclePolicy policy = NodeLifecyclePolicy.read(settings);
    CapacitySettings capacitySettings = CapacitySettings.readDeployed(settings);
    MinimumReplicas minimum = new MinimumReplicas(clients, services(settings));
    GroupAutoscaler autoscaler =
        new GroupAutoscaler(
            clients, new ClusterObserver(clients, capacitySettings, policy.tagLabels()));
    Phase.Action capacity =
        (state, guard) -> {
          minimum.raise(state, guard);
          autoscaler.run(state, guard);
        };
    return new Reconciler(
        services(settings),
        clients,
        policy,
        capacitySettings,
        ingress,
        metrics,
        capacity,
        alarms,
        registryLogin);
  }

  private static ScalingPolicy.ServiceDefaults services(Section settings) {
    return settings.section("services", ScalingPolicy.ServiceDefaults::read);
  }

  private static AlarmRepeater alarmRepeater(Wiring wiring, ClusterClients clients) {
    EnvironmentVariables environment = wiring.environment();
    WebhookSettings webhook = environment.settings().section("webhook", WebhookSettings::read);
    return new AlarmRepeater(
        wiring.aws().alarms(),
        Set.copyOf(environment.texts("APIARIST_ALARM_ACTIONS")),
        webhook.alarmRepeat(),
        new ScaleRequestHandler(
            environment.optional("APIARIST_DEFAULT_WORKER_GROUP").orElse(""),
            webhook.windows(),
            webhook.alarmRepeat(),
            services(environment.settings()),
            wiring.observer(clients),
            clients,
            new RequestJournal(environment.cluster(), clients, System.out::println)),
        wiring.clock());
  }

  /** Returns the phase that repeats the requests of lasting alarms, and logs each of them. */
  static Phase.Action alarms(AlarmRepeater alarmRepeater, Consumer<String> log) {
    return (state, guard) -> {
      for (ScaleResult result : alarmRepeater.reportAndRepeat(state.memory())) {
        log.accept(
            Json.write(
                Json.object(
                    "level", "INFO",
                    "function", "controller",
                    "what", "alarm repeated",
                    "reason", result.message())));
      }
    };
  }

  private static EmbeddedMetrics metrics(EnvironmentVariables environment) {
    boolean isForAll = environment.settings().section("metrics", EmbeddedMetrics::readAllGroups);
    List<String> withAlarms = environment.texts("APIARIST_MEASURED_GROUPS");
    return new EmbeddedMetrics(
        "Apiarist/" + environment.cluster(),
        group -> isForAll || withAlarms.contains(group),
        environment.settings().section("metrics", EmbeddedMetrics::readMaxServices),
        System.out::println);
  }

  @Override
  public void handleRequest(InputStream input, OutputStream output, Context context)
      throws IOException {
    Map<String, @Nullable Object> event = Json.parseObject(input);
    String response = SelfCheck.isRequest(event) ? selfCheck.run() : respond(event, context);
    output.write(response.getBytes(StandardCharsets.UTF_8));
  }

  private String respond(Map<String, @Nullable Object> event, Context context) {
    List<@Nullable Object> messages = Json.listAt(event, "Records");
    recordInterruptions(
        messages.stream().flatMap(it -> interruptedInstance(it).stream()).toList(), context);
    String outcome = run(!messages.isEmpty(), context);
    LogLine.write(context, "INFO", NAME, "ended", outcome);
    return Json.write(Map.of("outcome", outcome));
  }

  /**
   * Runs the controller. Rethrows only the failures of scheduled runs, because Lambda slows down a
   * queue whose messages fail.
   */
  private String run(boolean triggered, Context context) {
    Instant deadline = clock.instant().plusMillis(context.getRemainingTimeInMillis());
    try {
      return controller.run(triggered, deadline);
    } catch (RuntimeException failed) {
      if (!triggered) {
        throw failed;
      }
      LogLine.write(context, "ERROR", NAME, "run failed", failed.toString());
      return "failed";
    }
  }

  /** Returns the instance of a Spot interruption warning; empty for other messages. */
  private static Optional<InstanceId> interruptedInstance(@Nullable Object message) {
    try {
      Object event = Json.parse(Json.textAt(message, "", "body"));
      return Json.textAt(event, "", "detail-type").equals("EC2 Spot Instance Interruption Warning")
          ? Optional.of(new InstanceId(Json.textAt(event, "", "detail", "instance-id")))
          : Optional.empty();
    } catch (JsonException | IllegalArgumentException unreadable) {
      return Optional.empty();
    }
  }

  /**
   * Records Spot interruption warnings. After a failure, the next run handles those that were
   * stored. The message is not retried: it would return after the queue's visibility timeout of 12
   * minutes, but EC2 interrupts the instance after two.
   */
  private void recordInterruptions(List<InstanceId> instances, Context context) {
    if (!instances.isEmpty()) {
      try {
        interruptions.recordWarnings(instances);
      } catch (DependencyException failed) {
        LogLine.write(
            context,
            "WARN",
            NAME,
            "unable to store a Spot interruption or to cordon its node",
            String.valueOf(failed.getMessage()));
      }
    }
  }
}
