package dev.apiarist.cli.logs;

import static dev.apiarist.cli.exec.TaskCommands.say;

import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.ClusterContext;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.destination.ChosenSwarm;
import dev.apiarist.cli.destination.SwarmOptions;
import dev.apiarist.cli.exec.TaskCommands;
import dev.apiarist.cli.stack.ShutdownHook;
import dev.apiarist.cli.stack.engine.DockerContext;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.engine.Time;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.json.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Prints a service's logs. It prefers CloudWatch, which also has the tasks whose node is gone. */
@Command(
    name = "logs",
    header = "Print the logs of a service.",
    customSynopsis = {
      "./apiarist logs [-f] [-t] [-n LINES] [--since TIME] [OPTIONS]",
      "                       [DESTINATION] SERVICE"
    },
    description = {
      "Like `docker service logs`. With `logs.containers: cloudwatch`, it reads from CloudWatch,"
          + " and also shows tasks whose node is gone. To search the logs of all services, deploy `logging`.",
      "See docs/monitoring.md#logs."
    })
public final class LogsCommand implements Callable<Integer> {
  @Parameters(
      index = "0..1",
      arity = "1..2",
      paramLabel = "SERVICE",
      hideParamSyntax = true,
      description = TaskCommands.SERVICE_HELP)
  private List<String> words = new ArrayList<>();

  @ArgGroup(validate = false)
  private LogFlags flags = new LogFlags();

  @Mixin private SwarmOptions swarm = new SwarmOptions();

  @Override
  public Integer call() throws IOException, InterruptedException {
    try (ChosenSwarm chosen = swarm.forService(words)) {
      DockerContext docker = chosen.docker();
      ClusterContext target = chosen.clusterContext();
      Optional<ServiceLog> stored =
          target.anyCluster().flatMap(it -> inCloudWatch(it, target, chosen.name()));
      if (stored.isEmpty() || hasOwnDriver(docker, chosen.name())) {
        return askDocker(chosen);
      }
      say("reading %s in CloudWatch Logs".formatted(stored.get().group()));
      if (flags.lacksStart()) {
        say(
            "showing the last %d lines at most. For more, add --since or --tail"
                .formatted(LogFlags.LINES_FROM_CLOUDWATCH));
      }
      new ServiceLogPrinter(stored.get(), flags, Time.REAL, System.out).print();
      return 0;
    }
  }

  /** Returns empty if CloudWatch has no line of the service, or cannot be read. */
  private Optional<ServiceLog> inCloudWatch(
      Cluster cluster, ClusterContext target, String service) {
    try {
      target.requireAccount();
      String group = cluster.stack().outputs().get("ContainerLogGroup");
      if (group == null) {
        return Optional.empty();
      }
      ServiceLog log = new ServiceLog(cluster.aws(), group, service, Time.REAL);
      if (log.isEmpty()) {
        say("asking Docker, because %s has no line of %s".formatted(group, service));
        return Optional.empty();
      }
      return Optional.of(log);
    } catch (CommandException | DependencyException failed) {
      say(
          "asking Docker, which lacks the tasks whose node is gone. Cannot look for logs in CloudWatch: "
              + failed.getMessage());
      return Optional.empty();
    }
  }

  /** Whether the service has opted out, so that CloudWatch has only its earlier lines. */
  private boolean hasOwnDriver(DockerContext docker, String service) {
    try {
      Swarm manager = Swarm.connect(docker, "", Time.REAL);
      Optional<String> own =
          TaskCommands.findService(manager, service).flatMap(LogsCommand::ownSetting);
      own.ifPresent(it -> say("asking Docker, because %s has %s".formatted(service, it)));
      return own.isPresent();
    } catch (CommandException | DependencyException unreachable) {
      say(
          "warning: no manager answers, so it is unknown whether the service still logs to CloudWatch");
      return false;
    }
  }

  /** Names a setting that sends its lines to another place than the cluster's streams. */
  private static Optional<String> ownSetting(LiveService live) {
    Object settings = Json.objectAt(live.spec().json(), "TaskTemplate", "LogDriver");
    String driver = Json.textAt(settings, "", "Name");
    if (!driver.isEmpty() && !driver.equals("awslogs")) {
      return Optional.of("the log driver " + driver);
    }
    return Json.objectAt(settings, "Options").keySet().stream()
        .filter(it -> it.matches("tag|awslogs-(group|stream|region)"))
        .findFirst()
        .map("the log option "::concat);
  }

  private int askDocker(ChosenSwarm chosen) throws IOException, InterruptedException {
    String service = chosen.name();
    LiveService live = TaskCommands.service(TaskCommands.connect(chosen), service);
    say("using " + chosen.place());
    if (live.tasks().stream().allMatch(it -> it.node().isEmpty())) {
      say(service + " has no task on a node, so Docker has no lines of it");
    }
    boolean hasTerminal =
        Boolean.TRUE.equals(Json.at(live.spec().json(), "TaskTemplate", "ContainerSpec", "TTY"));
    Process client =
        new ProcessBuilder(chosen.docker().command(flags.dockerArguments(service, hasTerminal)))
            .redirectInput(ProcessBuilder.Redirect.INHERIT)
            .start();
    try (var _ = new ShutdownHook(client::destroy)) {
      DockerLogPrinter printer = new DockerLogPrinter(flags, System.out, System.err);
      printer.print(client.getInputStream(), client.getErrorStream());
      if (System.out.checkError()) {
        client.destroy();
        return 0;
      }
      if (!printer.isInOrder() && !flags.follows) {
        say("some lines are out of order, because they came late or were too many to sort");
      }
      if (printer.lacksNode()) {
        say(
            "only the lines of a node that is not available are missing. To keep such lines, see docs/monitoring.md#containers");
      }
      return client.waitFor();
    }
  }
}
