package dev.apiarist.cli.stack;

import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.files.WantedStack;
import dev.apiarist.cli.stack.plan.DeploymentPlanner;
import dev.apiarist.cli.stack.plan.Page;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags that {@code stack deploy} and {@code release} share, and a deployment with them. */
public final class DeployFlags {
  @Mixin WaitFlags waiting = new WaitFlags();

  @Option(
      names = "--env-file",
      paramLabel = "FILE",
      description = "Read variables that your shell has not set. Can be repeated.")
  private List<Path> envFiles = new ArrayList<>();

  @Option(
      names = "--check",
      paramLabel = "COMMAND",
      description = "Run this shell command after the watch. If it fails, the release has failed.")
  Optional<String> check = Optional.empty();

  @Option(names = "--prune", description = "Remove services that the files no longer have.")
  private boolean prunes;

  @Option(names = "--no-rollback", description = "Leave a failed release as it is.")
  private boolean keepsFailure;

  /**
   * What each command decides for itself.
   *
   * @param files reads the stack files
   * @param resolveImage the value of {@code --resolve-image}
   * @param page the one that the release must pass
   */
  public record Request(
      Function<Swarm, WantedStack> files,
      String resolveImage,
      boolean detaches,
      Optional<Page> page) {}

  /** Acts as with {@code --with-registry-auth}, unless the user has set it to false. */
  public void sendLoginByDefault() {
    waiting.sendsLogin = Optional.of(waiting.sendsLogin.orElse(true));
  }

  public boolean sendsLogin() {
    return waiting.sendsLogin.orElse(false);
  }

  public boolean isDryRun() {
    return waiting.isDryRun;
  }

  public boolean isQuiet() {
    return waiting.isQuiet;
  }

  public boolean prunes() {
    return prunes;
  }

  public List<Path> envFiles() {
    return List.copyOf(envFiles);
  }

  /** Returns the flags for {@code docker stack deploy}. */
  public List<String> dockerFlags(String resolveImage) {
    return List.of("--resolve-image=" + resolveImage, "--with-registry-auth=" + sendsLogin());
  }

  /**
   * Deploys to a known cluster.
   *
   * @param variables for the command of {@code --check}
   */
  public void deploy(
      Swarm swarm, Cluster cluster, Map<String, String> variables, Terminal out, Request request) {
    ShellCaller caller = ShellCaller.of(System.getenv()).with(variables);
    waiting.run(swarm, new ContextFacts(cluster), caller, out, it -> deploy(it, request));
  }

  void deploy(Session session, Request request) {
    DeploymentPlanner.Options options =
        new DeploymentPlanner.Options(
            !request.resolveImage().equals("never"),
            prunes,
            request.detaches(),
            check,
            request.page());
    Deployment.run(session, new Deployment.Request(request.files(), options, !keepsFailure));
  }
}
