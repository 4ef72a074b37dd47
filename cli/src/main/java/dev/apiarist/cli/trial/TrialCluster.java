package dev.apiarist.cli.trial;

import dev.apiarist.aws.AwsClients;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.demo.ClusterProbe;
import dev.apiarist.cli.demo.ClusterWatcher.Observation;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Node;
import dev.apiarist.program.Polling;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Journal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * The cluster as one check sees it. It is reached as a user reaches it, on AWS and in the local
 * cloud alike: through AWS's APIs, Apiarist's commands, and the Docker context of {@code connect}.
 */
record TrialCluster(Trial trial, AwsClients aws, Services services, ClusterProbe state) {
  /** Several checks poll at once, and share the account's rate limits with the controller. */
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

  private static final int MAX_DECISIONS = 1000;

  /** Returns a check whose services are removed when it ends. */
  static Check check(String name, int minutes, Consumer<TrialCluster> action, String description) {
    return Check.of(
        name,
        description,
        Duration.ofMinutes(minutes),
        trial -> {
          AwsClients aws = trial.cluster().aws().forSlowCalls();
          Journal journal = aws.journal(trial.cluster().names().table());
          try (Services services = new Services(trial.cluster())) {
            ClusterProbe state =
                new ClusterProbe(
                    aws.autoScalingGroups(trial.cluster().name()), services::swarm, journal);
            action.accept(new TrialCluster(trial, aws, services, state));
          }
        });
  }

  String name() {
    return trial.cluster().name();
  }

  boolean isLocal() {
    return trial.cluster().isLocal();
  }

  /**
   * Waits for a state. A failed read is repeated, but {@link CommandException#require} fails the
   * check at once.
   */
  void until(String what, Supplier<Observation> observe) {
    AtomicBoolean isRepeated = new AtomicBoolean();
    trial.until(
        what,
        () -> {
          if (isRepeated.getAndSet(true)) {
            Polling.pause(POLL_INTERVAL);
          }
          return observe.get();
        });
  }

  void awaitReplicas(String service, int replicas) {
    until(service + " has " + replicas + " tasks", () -> services.runs(service, replicas));
  }

  /** Waits until a group has this many instances, all in service, and returns their nodes. */
  List<Node> awaitNodes(String group, int count) {
    List<Node> nodes = new ArrayList<>();
    until(
        "the group %s has %d nodes".formatted(group, count),
        () -> {
          List<String> instances =
              state.group(group).members().stream().map(it -> it.lifecycleState()).toList();
          nodes.clear();
          nodes.addAll(state.nodesOf(group));
          return Observation.of(
              instances.size() == count
                  && instances.stream().allMatch("InService"::equals)
                  && nodes.size() == count
                  && nodes.stream().allMatch(Node::isReady),
              "instances %s, nodes %s"
                  .formatted(instances, nodes.stream().map(Node::state).toList()));
        });
    return nodes;
  }

  /** The decisions of a kind, oldest first. */
  List<Decision> decisions(DecisionKind kind) {
    return state.journal().recent(MAX_DECISIONS).reversed().stream()
        .filter(it -> it.is(kind))
        .toList();
  }

  /** Waits for a decision. Meanwhile it shows the others of this kind about the same subject. */
  void awaitDecision(ExpectedDecision expected) {
    String subject = expected.about().getFirst();
    until(
        "the journal has " + expected,
        () -> {
          List<Decision> seen =
              decisions(expected.kind()).stream().filter(it -> it.isAbout(subject)).toList();
          return Observation.of(
              seen.stream().anyMatch(expected::matches),
              "decisions about %s: %s"
                  .formatted(
                      subject, seen.stream().map(TrialCluster::describe).distinct().toList()));
        });
  }

  private static String describe(Decision decision) {
    return "%s: %s %s"
        .formatted(decision.outcome().word(), decision.reason(), new TreeMap<>(decision.inputs()));
  }

  /**
   * Runs a command of Apiarist for this cluster, and returns its output.
   *
   * @throws DependencyException with the output, if its exit status is not 0
   */
  String apiarist(String command, String... options) {
    List<String> arguments =
        new ArrayList<>(List.of(command, name(), isLocal() ? "--local" : "--aws"));
    arguments.addAll(List.of(options));
    List<String> output = new CopyOnWriteArrayList<>();
    Consumer<String> lines = trial.log()::line;
    try {
      Programs.apiarist(
          trial.folder(), lines.andThen(output::add), arguments.toArray(String[]::new));
      return String.join("\n", output);
    } catch (CommandException failed) {
      throw new DependencyException(
          ErrorCode.REFUSED, failed.getMessage() + ":\n" + String.join("\n", output), failed);
    }
  }

  /** Repeats a command until it succeeds, and its output contains a pattern. */
  void awaitOutput(String command, String pattern) {
    until(
        "./apiarist %s says '%s'".formatted(command, pattern),
        () -> {
          String output = apiarist(command);
          return Observation.of(Pattern.compile(pattern).matcher(output).find(), output);
        });
  }
}
