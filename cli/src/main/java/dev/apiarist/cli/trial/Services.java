package dev.apiarist.cli.trial;

import static java.util.stream.Collectors.toSet;

import com.github.dockerjava.transport.DockerHttpClient;
import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.DockerCommandTransport;
import dev.apiarist.cli.demo.ClusterWatcher.Observation;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.docker.DockerSwarmClientFactory;
import dev.apiarist.program.Command;
import dev.apiarist.program.ProgramException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The services of one check. Most are BusyBox with a shell script, so a check needs no other access
 * to a node. Options are separated by spaces, and single quotes keep a value together.
 */
final class Services implements AutoCloseable {
  /** A script that keeps its task running. */
  static final String IDLE = "sleep 86400";

  private static final Duration DOCKER_LIMIT = Duration.ofMinutes(1);
  private static final String OUTSIDE_QUOTES = " +(?=([^']*'[^']*')*[^']*$)";

  private final Cluster cluster;
  private final DockerCommandTransport connection;
  private final List<String> created = new ArrayList<>();
  private Optional<String> busybox = Optional.empty();

  Services(Cluster cluster) {
    this.cluster = cluster;
    this.connection = new DockerCommandTransport(command(List.of("system", "dial-stdio")));
  }

  static String on(String group) {
    return "--constraint node.labels.%s==%s ".formatted(LabelKeys.GROUP, group);
  }

  static String on(Node node) {
    return "--constraint node.id==%s ".formatted(node.id());
  }

  /** Creates a service that runs a script. It may be created again with the same name. */
  void create(String name, String options, String script) {
    create(name, "--entrypoint sh " + options, busybox(), "-c", script);
  }

  String busybox() {
    if (busybox.isEmpty()) {
      busybox =
          Optional.of(
              cluster.local().map(it -> it.registry() + "/whoami:1").orElse("busybox:1.37"));
    }
    return busybox.get();
  }

  void create(String name, String options, String image, String... arguments) {
    // Local nodes may lack IPVS, which virtual addresses need.
    String mode = options.contains("--endpoint-mode") ? "" : "--endpoint-mode dnsrr ";
    String create =
        "service create --quiet --detach --no-resolve-image --stop-signal KILL --restart-delay 1s";
    docker(
        "%s --name %s %s%s %s".formatted(create, name, mode, options, image), List.of(arguments));
    created.add(name);
  }

  /** Creates a service that repeats a script, and prints each result as one line. */
  void probe(String name, String options, String script) {
    create(name, options, "while :; do echo $( (%s) 2>&1 ); sleep 2; done".formatted(script));
  }

  void remove(String name) {
    docker("service rm " + name);
    created.remove(name);
  }

  /** Whether the last line of a service's running task is as expected. */
  Observation prints(String service, Predicate<String> expected) {
    return prints(
        service,
        () -> tasks(service),
        task -> docker("service logs --raw --tail 1 " + task.id()),
        expected);
  }

  static Observation prints(
      String service,
      Supplier<List<Task>> readTasks,
      Function<Task, String> readLastLine,
      Predicate<String> expected) {
    List<Task> tasks = readTasks.get();
    List<Task> running = running(tasks);
    if (running.size() != 1) {
      return Observation.of(false, describe(service, tasks));
    }
    String line = readLastLine.apply(running.getFirst());
    return Observation.of(expected.test(line), "%s prints '%s'".formatted(service, line));
  }

  Observation runs(String service, int replicas) {
    List<Task> tasks = tasks(service);
    return Observation.of(running(tasks).size() == replicas, describe(service, tasks));
  }

  private static String describe(String service, List<Task> tasks) {
    List<String> errors =
        tasks.stream().map(Task::error).filter(it -> !it.isEmpty()).distinct().toList();
    return "%d tasks of %s run%s"
        .formatted(running(tasks).size(), service, errors.isEmpty() ? "" : " " + errors);
  }

  private static List<Task> running(List<Task> tasks) {
    return tasks.stream().filter(Task::isRunning).toList();
  }

  Set<String> runningTasks(String service) {
    return running(tasks(service)).stream().map(Task::id).collect(toSet());
  }

  /** The node of a service's only running task. */
  Node nodeOf(String service) {
    List<Task> running = running(tasks(service));
    return swarm().nodes().stream()
        .filter(
            node -> running.size() == 1 && running.getFirst().node().equals(Optional.of(node.id())))
        .findFirst()
        .orElseThrow(() -> unavailable(running.size() + " tasks of " + service + " run"));
  }

  private List<Task> tasks(String service) {
    SwarmClient swarm = swarm();
    return swarm.tasksOf(swarm.service(service).id());
  }

  /** A client that only reads. */
  SwarmClient swarm() {
    return DockerSwarmClientFactory.connect(
        new DockerHttpClient() {
          @Override
          public Response execute(Request request) {
            try {
              return connection.execute(request);
            } catch (CommandException noAnswer) {
              throw unavailable("docker: " + noAnswer.getMessage());
            }
          }

          @Override
          public void close() {}
        });
  }

  String docker(String words) {
    return docker(words, List.of());
  }

  /** The message leaves out the arguments, because it becomes part of the evidence. */
  private String docker(String words, List<String> arguments) {
    List<String> split =
        Stream.of(words.strip().split(OUTSIDE_QUOTES, -1)).map(it -> it.replace("'", "")).toList();
    List<String> command = command(split);
    command.addAll(arguments);
    Command.Result result;
    try {
      result = Command.run(DOCKER_LIMIT, Map.of(), command);
    } catch (ProgramException hung) {
      // docker service logs can hang: https://github.com/moby/moby/issues/38640
      result = new Command.Result(1, "", String.valueOf(hung.getMessage()));
    }
    if (!result.succeeded()) {
      throw unavailable("docker %s %s: %s".formatted(split.get(0), split.get(1), result.error()));
    }
    return result.output();
  }

  private List<String> command(List<String> arguments) {
    List<String> command = new ArrayList<>(List.of("docker", "--context", cluster.name()));
    command.addAll(arguments);
    return command;
  }

  private static DependencyException unavailable(String message) {
    return new DependencyException(ErrorCode.SWARM_UNAVAILABLE, message);
  }

  @Override
  public void close() {
    connection.close();
    if (!created.isEmpty()) {
      docker("service rm", created);
    }
  }
}
