package dev.apiarist.cli.exec;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.local.engine.DockerMachines;
import dev.apiarist.program.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An instance of the local cloud, which has no Session Manager.
 *
 * @param container its ID on this machine's engine
 */
record LocalMachine(String container) implements NodeEngine {
  static Optional<NodeEngine> find(InstanceId instance) {
    String filter = "--filter=label=" + DockerMachines.INSTANCE_LABEL + "=" + instance;
    Command.Result found = thisMachine().run("ps", "--quiet", filter);
    return found.output().lines().findFirst().map(LocalMachine::new);
  }

  @Override
  public List<String> docker(boolean hasTerminal) {
    List<String> words = new ArrayList<>(thisMachine().docker(hasTerminal));
    words.addAll(List.of("exec", NodeEngine.streams(hasTerminal), container, "docker"));
    return words;
  }

  /** The shell's context, or its variables, may lead to a manager. */
  private static NodeEngine thisMachine() {
    return System.getenv().getOrDefault("DOCKER_HOST", "").startsWith("unix://")
        ? NodeEngine.of("docker", "--context=default")
        : NodeEngine.of("env", "DOCKER_HOST=", "DOCKER_TLS_VERIFY=", "docker", "--context=default");
  }
}
