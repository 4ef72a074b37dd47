package dev.apiarist.cli.report;

import dev.apiarist.cli.access.ClusterOptions;
import dev.apiarist.json.Json;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows only the problems in the status of a cluster. */
@Command(
    name = "doctor",
    header = "List problems and how to fix them.",
    description = {
      "The command changes nothing. It exits with status 1 if it finds a problem.",
      "Without a cluster name or a running local cloud, the command uses the swarm of"
          + " your Docker context.",
      "See docs/runbook.md#what-the-doctor-finds."
    })
public final class DoctorCommand implements Callable<Integer> {
  @Mixin private ClusterOptions.OptionalName options = new ClusterOptions.OptionalName();

  @Override
  public Integer call() {
    Map<String, @Nullable Object> reports = options.swarm().reports().read();
    Map<String, @Nullable Object> status = Json.objectAt(reports, "status");
    String problems = StatusText.problems(status);
    System.out.print(
        StatusText.summary(status)
            + StatusText.unreserved(reports)
            + AdviceText.brief(Json.at(reports, "plan", "plan", "advice"))
            + (problems.isEmpty() ? "no problems found\n" : problems));
    return problems.isEmpty() ? 0 : 1;
  }
}
