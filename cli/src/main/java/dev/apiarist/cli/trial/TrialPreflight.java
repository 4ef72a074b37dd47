package dev.apiarist.cli.trial;

import dev.apiarist.cli.access.Advice;
import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.ConfigurationFile;
import dev.apiarist.cli.preflight.Finding;
import dev.apiarist.cli.preflight.Finding.Level;
import dev.apiarist.cli.preflight.Preflight;
import dev.apiarist.cli.preflight.Report;
import java.util.List;

/** Checks an account for a trial, whose configuration the user cannot edit. */
record TrialPreflight(AwsAccess aws, TrialSize size) {
  /**
   * Prints the findings, and returns them.
   *
   * @throws CommandException when the trial would fail
   */
  Report require(ConfigurationFile configuration) {
    Report report = run(configuration);
    Advice.out().print(report.text());
    if (report.stops()) {
      throw new CommandException("fix these problems first. Nothing was created");
    }
    return report;
  }

  Report run(ConfigurationFile configuration) {
    Report report = Preflight.run(aws, configuration.config());
    List<Finding> findings =
        report.findings().stream()
            // The small trial starts with its most nodes, and replaces none.
            .filter(it -> size == TrialSize.WHOLE || !lacksSpareCpus(it))
            .map(TrialPreflight::forTrial)
            .toList();
    return new Report(report.account(), report.region(), findings, report.cost());
  }

  private static boolean lacksSpareCpus(Finding finding) {
    return finding.level() == Level.WARNING && finding.text().startsWith("vCPUs of");
  }

  /** The checks of the whole trial fill all groups at once. */
  private static Finding forTrial(Finding finding) {
    return new Finding(
        lacksSpareCpus(finding) ? Level.PROBLEM : finding.level(),
        finding.text(),
        finding.fixes().stream()
            .filter(steps -> steps.stream().noneMatch(it -> it.matches("(set|remove): .*")))
            .toList());
  }
}
