package dev.apiarist.cli.maintain;

import dev.apiarist.cli.access.ClusterOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Ends a pause. */
@Command(
    name = "resume",
    header = "End a pause.",
    description = "See docs/scaling-nodes.md#pauses-and-windows.")
public final class ResumeCommand implements Callable<Integer> {
  @Mixin private ClusterOptions.OptionalName options = new ClusterOptions.OptionalName();

  @Override
  public Integer call() {
    PauseSwitch.of(options.unambiguousCluster()).resume(System.getProperty("user.name"));
    return 0;
  }
}
