package dev.apiarist.cli.bundled;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.stack.engine.Image;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.fake.FakeEngine;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.fake.FakeParameters;
import dev.apiarist.local.checkout.Checkout;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A bundled stack on a fake swarm. The groups {@code edge} and {@code web} have two nodes each. */
final class BundledTestStack {
  static final Map<String, String> WEBHOOK =
      Map.of(
          "WEBHOOK_URL",
          "https://webhook.test",
          "WEBHOOK_TOKEN",
          "secret-1",
          "ALERT_TOKEN",
          "secret-2");

  final FakeEngine engine = new FakeEngine();
  final FakeParameters parameters = new FakeParameters();
  final Map<String, String> defaults;
  Optional<ClusterTemplate> template = template("edge", false);

  /** What the last command has passed to Docker. */
  Map<String, String> variables = Map.of();

  Runnable beforeWrite = () -> {};
  Runnable afterWrite = () -> {};

  private final BundledStack stack;
  private final Swarm swarm;

  BundledTestStack(BundledStack stack) {
    this.stack = stack;
    defaults = new StackScript(new Checkout(Path.of("..")), stack).defaults();
    swarm = Swarm.connect(engine, stack.name(), engine.time);
    for (int i = 1; i <= 4; i++) {
      String group = i <= 2 ? "edge" : "web";
      NodeId node =
          engine.swarm.join(
              group + i, "10.0.1." + i, Node.Role.WORKER, Node.Availability.ACTIVE, Map.of());
      engine.swarm.changeNode(node, NodeChange.labels(Map.of(LabelKeys.GROUP, group)));
    }
    engine.electLeader();
  }

  static Optional<ClusterTemplate> template(String ingress, boolean notifies, String... own) {
    return Optional.of(
        new ClusterTemplate(
            Optional.of(ingress).filter(it -> !it.isEmpty()),
            Optional.of("web"),
            Set.of("web", "front"),
            Set.of(own),
            notifies));
  }

  /** Takes variables as {@code NAME=VALUE}, and returns the output once the stack is ready. */
  String deploy(String... assignments) {
    Map<String, String> caller =
        Stream.of(assignments)
            .map(it -> it.split("=", 2))
            .collect(Collectors.toMap(it -> it[0], it -> it[1]));
    Settings settings = new Settings(caller, defaults, WEBHOOK, parameters);
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    Terminal out = new Terminal(new PrintStream(printed, true, UTF_8), engine.time);
    new StackChange(stack, swarm, engine.time, out)
        .apply(settings, template, () -> write(settings.variables()));
    return printed.toString(UTF_8);
  }

  void remove() {
    Terminal out =
        new Terminal(new PrintStream(new ByteArrayOutputStream(), true, UTF_8), engine.time);
    new StackChange(stack, swarm, engine.time, out)
        .remove(() -> swarm.state().services().values().forEach(swarm::remove));
  }

  /** Stands in for Docker's command. */
  void write(Map<String, String> chosen) {
    beforeWrite.run();
    variables = chosen;
    for (Spec spec : StackFileSpecs.of(stack, variables)) {
      engine.services.put(spec.withImage(resolve(spec)).json());
    }
    afterWrite.run();
  }

  private Image resolve(Spec spec) {
    Optional<Image> kept =
        swarm
            .find(spec.name())
            .map(it -> it.spec().image())
            .filter(it -> it.name().equals(spec.image().reference()));
    if (kept.isPresent() && "changed".equals(variables.get("RESOLVE_IMAGE"))) {
      return kept.get();
    }
    return spec.image().hasDigest() ? spec.image() : engine.registry.resolve(spec.image(), "");
  }

  LiveService live(String service) {
    return swarm.state().find(stack.name() + "_" + service).orElseThrow();
  }

  List<Task> running(String service) {
    return live(service).tasks().stream().filter(Task::isRunning).toList();
  }

  NodeId nodeOf(String service) {
    return running(service).getFirst().node().orElseThrow();
  }
}
