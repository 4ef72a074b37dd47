package dev.apiarist.cli.release;

import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.destination.DestinationOptions;
import dev.apiarist.cli.destination.ResolvedDestination;
import dev.apiarist.cli.release.settings.ProjectFiles;
import dev.apiarist.cli.release.site.Site;
import dev.apiarist.cli.stack.engine.DockerContext;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.engine.Time;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Releases a project to one of its destinations. */
@Command(
    name = "release",
    header = "Build, push, deploy and check an application.",
    description = {
      "Reads the destinations from `x-apiarist` in the stack file, and creates the image repository, the queues, the generated secrets and the router if they are missing."
          + " It then deploys as `stack deploy` does, with your registry login. A release that fails is rolled back.",
      "See docs/releases.md."
    })
public final class ReleaseCommand implements Callable<Integer> {
  @Mixin private DestinationOptions options = new DestinationOptions();
  @Mixin private ReleaseFlags flags = new ReleaseFlags();

  @Override
  public Integer call() {
    flags.deploy.sendLoginByDefault();
    ProjectFiles project = options.project();
    Map<String, String> images = flags.images(project);
    flags.requireValidResolveImage();
    ResolvedDestination target = options.resolve();
    Terminal out = new Terminal(System.out, Time.REAL);
    out.line(target.describe());
    // Before the connection, because this says so if there is no such cluster.
    Optional<Site> site = target.site();
    Map<String, String> docker = target.connectAndRepointContext();
    try (DockerContext manager = DockerContext.of(docker)) {
      Swarm swarm = Swarm.connect(manager, target.stack(), Time.REAL);
      ReleaseFacts facts = ReleaseFacts.read(project, target, site, swarm, flags.deploy);
      new ReleaseRun(facts, flags, docker, manager.host(), out).run(images);
    }
    return 0;
  }
}
