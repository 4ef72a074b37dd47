package dev.apiarist.cli.bundled;

import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cluster.StackDeployment.Bundled;
import dev.apiarist.local.engine.DemoImages;
import java.util.Map;
import java.util.Optional;

/** The application of docs/local.md#the-example-application. */
public record ExampleStack() implements BundledStack {
  private static final String IMAGE = "PYTHON_IMAGE";

  @Override
  public String name() {
    return Bundled.EXAMPLE.stack();
  }

  @Override
  public String folder() {
    return "demo";
  }

  @Override
  public Map<String, String> prepareLocalCloud(DemoImages images) {
    return Map.of(IMAGE, images.publishProgram("python3"));
  }

  @Override
  public void choose(
      Settings settings, StackState state, Swarm swarm, Optional<ClusterTemplate> template) {
    DeployedService worker = DeployedService.in(state, "example_worker");
    settings.deriveWebhook(worker);
    settings.keepImage(IMAGE, worker);
    settings.keep("EXAMPLE_REPLICAS", worker.replicas());
  }
}
