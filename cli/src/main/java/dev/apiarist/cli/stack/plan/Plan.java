package dev.apiarist.cli.stack.plan;

import dev.apiarist.cli.stack.watch.Failure;
import dev.apiarist.cluster.Excerpt;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a deployment or a rollback will do.
 *
 * @param warnings about things that the user may not have meant
 * @param faults what will be wrong even if each step succeeds. The command then exits with 1
 */
public record Plan(List<Stage> stages, List<String> warnings, List<Failure> faults) {
  /** Steps that follow each other at once. */
  public record Stage(String title, List<Step> steps, End end) {}

  /** What all services so far must have reached before the plan continues. */
  public enum End {
    WRITTEN,
    /** Only their new tasks answer. Their watch goes on in the next stages. */
    SERVING,
    WATCHED
  }

  public Plan {
    stages = stages.stream().filter(it -> !it.steps().isEmpty()).toList();
  }

  public Stream<Step> steps() {
    return stages.stream().flatMap(it -> it.steps().stream());
  }

  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    warnings.forEach(it -> lines.add("warning: " + it));
    faults.forEach(it -> lines.add("warning: " + it.text()));
    String indent = stages.size() > 1 ? "   " : "";
    for (int i = 0; i < stages.size(); i++) {
      if (stages.size() > 1) {
        lines.add((i + 1) + ". " + stages.get(i).title());
      }
      stages.get(i).steps().forEach(it -> lines.add(indent + it.subject() + " " + it.text()));
    }
    return lines.stream().map(Excerpt::printable).toList();
  }
}
