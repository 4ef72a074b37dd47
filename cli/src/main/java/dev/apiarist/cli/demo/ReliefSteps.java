package dev.apiarist.cli.demo;

import dev.apiarist.cli.access.ConfigurationFile;
import dev.apiarist.infra.config.ConfigReader;

/** Step 10 of the demo: a service without reservations overloads its node, and gets another. */
public record ReliefSteps(DemoActions actions, ClusterChecks checks) {
  private static final String BUSY = "busy";
  private static final String LOOP = "busy_loop";

  /** Adds a group whose nodes are easy to overload, and lets 4 seconds count as a minute. */
  public static ConfigurationFile prepare(ConfigurationFile file) {
    String text =
        file.text()
            // Not first, because the first group is the default.
            .replaceFirst(
                "(?m)^  front:$", "  " + BUSY + ": {max: 2, tags: {local-cpu-share: 5%}}\n$0")
            .replaceFirst("(?m)^capacity:$", "$0\n  useInterval: 4s");
    return new ConfigurationFile(
        file.path(), text, ConfigReader.parse("apiarist.yaml", text), file.isFallback());
  }

  void overloadANode() {
    checks.heading("10. A service without reservations overloads its node");
    checks.begin("two busy tasks are deployed");
    actions.deploy("stacks/busy.yml", "busy");
    checks.until(
        "both tasks run on one node", "both on one node", () -> checks.balanced(LOOP, 1, 2));
    checks.until(
        "the node is hot, so its group grows",
        "desired capacity raised (busy 1 → 2)",
        () -> checks.desired(BUSY, 2));
    checks.until("each task has its own node", "one task moved", () -> checks.balanced(LOOP, 2, 1));
    actions.removeServices(LOOP);
  }
}
