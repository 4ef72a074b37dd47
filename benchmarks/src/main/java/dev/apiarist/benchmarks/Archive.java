package dev.apiarist.benchmarks;

import dev.apiarist.cli.bundled.StackInstaller;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.checkout.EndpointsFile;
import dev.apiarist.local.engine.Docker;
import dev.apiarist.local.engine.NodeImage;
import dev.apiarist.program.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A release archive, unpacked in a folder of its own. Scripts run there, and find it as `apiarist`.
 */
final class Archive {
  private static final Duration LIMIT = Duration.ofMinutes(20);

  private static final String TIMED =
      """
      TIMEFORMAT='%R %U %S'
      { time bash -eo pipefail -c "$0" </dev/null >output 2>&1; } 2>&1 || { tail output >&2; exit 1; }
      """;

  private final Path home;
  private final Map<String, String> variables = new HashMap<>();

  /** Seconds, including those of the programs that a script starts. */
  record Cost(double cpu, double wall) {}

  Archive(Path file, Path home) throws IOException {
    this.home = Files.createDirectories(home);
    variables.put("ARCHIVE", file.toAbsolutePath().toString());
    variables.put("PATH", home.resolve("release") + ":" + System.getenv("PATH"));
    variables.put("XDG_STATE_HOME", home.toString());
    variables.put("XDG_CACHE_HOME", home.toString());
    variables.put("DOCKER_CONFIG", home.resolve("docker").toString());
    variables.put("AWS_EC2_METADATA_DISABLED", "true");
    variables.put("LC_ALL", "C.UTF-8");
    run("mkdir release && tar xzf \"$ARCHIVE\" --strip-components 1 --directory release");
  }

  /** Runs a script, which must succeed. */
  Cost run(String script) {
    ProcessBuilder shell = new ProcessBuilder("bash", "-c", TIMED, script).directory(home.toFile());
    shell.environment().keySet().removeIf(it -> it.matches("(APIARIST|AWS|DOCKER)_.*"));
    shell.environment().putAll(variables);
    String[] times = Command.run(LIMIT, List.of(shell)).required(script).split(" ", -1);
    return new Cost(
        Double.parseDouble(times[1]) + Double.parseDouble(times[2]), Double.parseDouble(times[0]));
  }

  /**
   * Does some work beside this release's local cloud. Scripts then have the cloud's variables, and
   * in {@code IMAGE} an image with a shell.
   */
  void withCloud(Runnable work) {
    Map<String, String> before = Map.copyOf(variables);
    try {
      run("apiarist up --config ../cloud.yaml");
      Checkout checkout = new Checkout(home.resolve("release"), home.resolve("apiarist"));
      EndpointsFile cloud = EndpointsFile.read(checkout).orElseThrow();
      NodeImage.TRIXIE.ensure(new Docker(), System.out::println);
      variables.put("IMAGE", StackInstaller.images(cloud).publishProgram("sh", "seq", "sleep"));
      variables.putAll(cloud.environment());
      work.run();
    } finally {
      variables.clear();
      variables.putAll(before);
      run("apiarist down");
    }
  }
}
