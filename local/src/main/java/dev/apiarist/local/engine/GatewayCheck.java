package dev.apiarist.local.engine;

import dev.apiarist.local.aws.HttpAnswer;
import dev.apiarist.local.aws.HttpEndpoint;
import dev.apiarist.program.Command;
import dev.apiarist.program.ProgramException;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that containers reach this process at their network's gateway, as nodes must. Only an
 * observed failure is a problem. The kind of engine merely explains it.
 */
public record GatewayCheck(Docker docker) {
  private static final String MANUAL = "\n  See docs/local.md#docker-and-firewalls.";

  /** curl's exit codes for a rejected connection and for a timeout. */
  private static final Set<Integer> NO_CONNECTION = Set.of(7, 28);

  /**
   * Checks the gateway's address of rootless Docker and Docker Desktop. It needs no node image,
   * whose build takes minutes. The installation must have no network yet.
   */
  Optional<Problem> checkEngine(Installation installation) {
    Optional<String> engine = isolatedEngine();
    if (engine.isEmpty()) {
      return Optional.empty();
    }
    MachineNetwork network = MachineNetwork.open(docker, installation);
    boolean hasAddress = HttpEndpoint.canListenOn(network.gateway());
    remove(network);
    return hasAddress ? Optional.empty() : Optional.of(wrongEngine(network, engine.get()));
  }

  /**
   * Connects from a container of the node image. After a problem, the network is removed, so that
   * the next start finds no leftovers.
   */
  public Optional<Problem> check(MachineNetwork network) {
    boolean hasAddress = HttpEndpoint.canListenOn(network.gateway());
    if (hasAddress && !isBlocked(network)) {
      return Optional.empty();
    }
    remove(network);
    Optional<String> engine = isolatedEngine();
    if (hasAddress && engine.isEmpty()) {
      return Optional.of(firewall(network));
    }
    String cause = engine.orElse("Docker runs on another machine, or outside this container");
    return Optional.of(wrongEngine(network, cause));
  }

  /** Uses any free port, as the servers for nodes do. A probe that cannot run proves nothing. */
  private boolean isBlocked(MachineNetwork network) {
    try (HttpEndpoint server =
        HttpEndpoint.open(
            "gateway check", network.gateway(), 0, _ -> HttpAnswer.text(200, "text/plain", "ok"))) {
      Command.Result result =
          docker.attempt(
              "run",
              "--rm",
              "--pull=never",
              "--label=" + network.installation().label(),
              "--network=" + network.name(),
              "--dns=127.0.0.1",
              "--entrypoint=curl",
              NodeImage.TRIXIE.tag(),
              "--noproxy",
              "*",
              "--connect-timeout",
              "10",
              server.uri().toString());
      return NO_CONNECTION.contains(result.status());
    } catch (ProgramException inconclusive) {
      return false;
    }
  }

  private Optional<String> isolatedEngine() {
    String info =
        docker.attempt("info", "--format", "{{.OperatingSystem}} {{.SecurityOptions}}").output();
    if (info.contains("Docker Desktop")) {
      return Optional.of("Docker Desktop keeps its networks in a virtual machine");
    }
    if (info.contains("name=rootless")) {
      return Optional.of("rootless Docker keeps its networks in its own namespace");
    }
    return Optional.empty();
  }

  private void remove(MachineNetwork network) {
    Command.Result _ = docker.attempt("network", "rm", network.name());
  }

  private static Problem wrongEngine(MachineNetwork network, String cause) {
    return new Problem(
        unreachable(network, cause),
        "Use a Docker Engine that runs as root on this machine: unset DOCKER_HOST; export"
            + " DOCKER_CONTEXT=default"
            + MANUAL);
  }

  private static Problem firewall(MachineNetwork network) {
    return new Problem(
        unreachable(network, "a firewall probably blocks them"),
        "Allow input from the local cloud's bridges. With ufw: sudo ufw allow in on %s+%s"
            .formatted(MachineNetwork.BRIDGE_PREFIX, MANUAL));
  }

  private static String unreachable(MachineNetwork network, String cause) {
    return "Containers cannot reach this machine at %s: %s.".formatted(network.gateway(), cause);
  }
}
