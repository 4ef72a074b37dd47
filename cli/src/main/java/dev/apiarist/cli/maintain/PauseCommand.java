package dev.apiarist.cli.maintain;

import dev.apiarist.cli.access.ClusterOptions;
import dev.apiarist.cluster.change.Pause;
import dev.apiarist.settings.Quantities;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Stores a pause. */
@Command(
    name = "pause",
    header = "Keep Apiarist from stopping or moving tasks.",
    description = {
      "Changes that have begun finish or roll back. Growth and repair continue.",
      "See docs/scaling-nodes.md#pauses-and-windows."
    })
public final class PauseCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClusterOptions.OptionalName options = new ClusterOptions.OptionalName();

  @Option(
      names = "--for",
      paramLabel = "TIME",
      description = "How long, such as `2h` (default: until `resume`).")
  private @Nullable String length;

  @Option(
      names = "--by",
      paramLabel = "NAME",
      description = "Who has paused (default: your user name).")
  private String by = System.getProperty("user.name");

  @Override
  public Integer call() {
    Pause pause = pause(Instant.now());
    PauseSwitch.of(options.unambiguousCluster()).pause(pause);
    return 0;
  }

  Pause pause(Instant now) {
    if (by.isBlank() || by.length() > 100) {
      throw new ParameterException(spec.commandLine(), "--by needs a name of 1 to 100 characters");
    }
    return new Pause(
        by,
        Optional.ofNullable(length).map(it -> now.truncatedTo(ChronoUnit.SECONDS).plus(parse(it))));
  }

  private Duration parse(String text) {
    return Quantities.DURATION
        .read(text)
        .filter(time -> time.isPositive() && time.compareTo(Duration.ofDays(365)) <= 0)
        .orElseThrow(
            () ->
                new ParameterException(
                    spec.commandLine(),
                    "--for " + text + ": is not a time from 1s to 365d, such as 30m or 2h"));
  }
}
