package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.Endpoints;
import dev.apiarist.cli.access.Server;
import dev.apiarist.cli.stack.engine.DockerContext;
import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cluster.port.AutoScalingGroups;
import dev.apiarist.cluster.port.ParameterStore;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.checkout.EndpointsFile;
import dev.apiarist.local.cloudformation.CloudAssembly;
import dev.apiarist.program.ShellWord;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A local cloud that the last release's own code runs. In its shell, {@code ./released} is the CLI
 * of that release, and {@code ./apiarist} is today's.
 */
final class ReleasedCloud implements AutoCloseable {
  private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

  private final Path folder;
  private final Checkout checkout;
  private @Nullable URI site;

  /** Removes what an earlier run has left in the folder. */
  ReleasedCloud(Path folder) throws IOException {
    this.folder = folder;
    checkout = new Checkout(ROOT, folder.resolve("cloud"));
    new Server(checkout).remove();
    Server.deleteTree(folder);
    Files.createDirectories(folder);
    Files.createSymbolicLink(folder.resolve("apiarist"), ROOT.resolve("apiarist"));
  }

  /** Copies the files of a folder, and starts its {@code cluster.yaml}. */
  void start(Path files) throws IOException {
    Path released = Path.of(shell().succeed(ShellWord.quote(ROOT + "/dev/released.sh")));
    Files.createSymbolicLink(folder.resolve("released"), released.resolve("apiarist"));
    shell()
        .succeed(
            "cp "
                + ShellWord.quote(files.toString())
                + "/* . && ./released up --config cluster.yaml");
    site =
        SlowlyDrainingPort.open(
            new AwsAccess(endpoints().environment()), Endpoints.read(checkout).cluster());
  }

  /** Returns the address of the load balancer. */
  URI site() {
    return Objects.requireNonNull(site);
  }

  EndpointsFile endpoints() {
    return new Server(checkout).ready();
  }

  OperatorShell shell() {
    Map<String, String> variables = new HashMap<>();
    EndpointsFile.read(checkout).ifPresent(it -> variables.putAll(it.environment()));
    variables.put("AWS_EC2_METADATA_DISABLED", "true");
    variables.put("APIARIST_LOCAL", checkout.state().toString());
    variables.put("DOCKER_CONFIG", folder.resolve("docker").toString());
    return new OperatorShell(folder, variables);
  }

  ParameterStore parameters() {
    Endpoints endpoints = Endpoints.read(checkout);
    return endpoints.aws().parameters("/apiarist/" + endpoints.cluster());
  }

  AutoScalingGroups groups() {
    Endpoints endpoints = Endpoints.read(checkout);
    return endpoints.aws().autoScalingGroups(endpoints.cluster());
  }

  StackState stack(String name) {
    try (DockerContext manager =
        DockerContext.of(endpoints().managers().getFirst().environment())) {
      return Swarm.connect(manager, name, InstantSource.system()).state();
    }
  }

  /** Stands in for {@code deploy}. The cluster keeps the release's template. */
  void replaceFunctions() throws IOException {
    List<Path> packages =
        CloudAssembly.read(checkout.cdkOut()).assets().values().stream()
            .filter(it -> it.toString().endsWith(".zip"))
            .toList();
    assertThat(packages).hasSize(1);
    Path next = Files.copy(checkout.functionArtifact(), folder.resolve("functions.zip"));
    Files.move(next, packages.getFirst(), StandardCopyOption.ATOMIC_MOVE);
    List<ProcessHandle> functions =
        new Server(checkout)
            .running()
            .orElseThrow()
            .descendants()
            .filter(it -> it.info().command().orElse("").endsWith("/java"))
            .toList();
    assertThat(functions).isNotEmpty();
    functions.forEach(ProcessHandle::destroyForcibly);
  }

  /** Keeps the logs. */
  @Override
  public void close() {
    try {
      var _ =
          shell()
              .run(
                  "cp -r cloud/logs cloud/server.log . && ./apiarist journal small --local >journal.log");
    } finally {
      new Server(checkout).remove();
    }
  }
}
