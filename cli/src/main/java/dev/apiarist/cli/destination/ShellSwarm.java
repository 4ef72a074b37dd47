package dev.apiarist.cli.destination;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.engine.DockerContext;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.engine.Time;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.json.Json;
import dev.apiarist.program.ProgramException;
import java.util.List;

/**
 * What the shell's Docker context leads to. The name of a destination may also mean something
 * there.
 *
 * @param context its name; empty if Docker has none
 * @param isUnknown whether it may be a swarm that did not answer
 */
public record ShellSwarm(
    String context, String host, List<Service> services, List<Node> nodes, boolean isUnknown) {
  private static final ShellSwarm NONE = new ShellSwarm("", "", List.of(), List.of(), false);

  /** Only reads, and prints nothing. */
  public static ShellSwarm read() {
    try (DockerContext docker = new DockerContext("")) {
      return read(docker);
    } catch (ProgramException noContext) {
      return NONE;
    }
  }

  private static ShellSwarm read(DockerContext docker) {
    // A socket of this machine fails at once if no engine runs. Any other may only be unreachable.
    boolean mayBeSwarm = !docker.host().startsWith("unix://");
    try {
      Object info = docker.send("GET", "/info", "", new byte[0]).json();
      if (Boolean.FALSE.equals(Json.at(info, "Swarm", "ControlAvailable"))) {
        return NONE;
      }
      mayBeSwarm = true;
      Swarm swarm = Swarm.connect(docker, "", Time.REAL);
      List<Service> services = swarm.allServices().stream().map(LiveService::service).toList();
      return new ShellSwarm(docker.name(), docker.host(), services, swarm.nodes(), false);
    } catch (CommandException noAnswer) {
      return new ShellSwarm(docker.name(), docker.host(), List.of(), List.of(), mayBeSwarm);
    }
  }

  boolean hasStack(String name) {
    return services.stream()
        .anyMatch(it -> name.equals(it.labels().get(StackDeployment.NAMESPACE)));
  }

  /** Whether a stack, a service, a node or a group has this name. */
  public boolean hasPart(String name) {
    return hasStack(name)
        || services.stream().anyMatch(it -> it.name().equals(name))
        || nodes.stream()
            .anyMatch(
                it ->
                    it.hostname().equals(name)
                        || name.equals(it.nodeLabels().get(LabelKeys.GROUP)));
  }
}
