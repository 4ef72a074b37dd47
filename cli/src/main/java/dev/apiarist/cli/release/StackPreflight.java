package dev.apiarist.cli.release;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.MinorVersion;
import dev.apiarist.cli.destination.ResolvedDestination;
import dev.apiarist.cli.release.needs.Conflicts;
import dev.apiarist.cli.stack.plan.AddedLabels;
import dev.apiarist.cli.stack.plan.DataChecks;
import dev.apiarist.cli.stack.watch.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Refuses a release for the faults that show before anything is built or created. */
record StackPreflight(ReleaseFacts facts, Consumer<String> warnings) {
  /** Throws a {@link CommandException} for the first fault. */
  void requireNoFaults() {
    facts.variables().requireClearValues(facts.target().destination(), facts.swarm());
    requireNoConflicts();
    requireCompleteCluster();
    warnOfUncheckedHealthPage();
    facts.site().routes().requireAccepted();
    List<Failure> refusals =
        DataChecks.ofOutline(facts.outline().services(), facts.swarm().state());
    if (!refusals.isEmpty()) {
      throw Failure.refusal(refusals);
    }
    AddedLabels.requireCurrentCluster(
        facts.outline().services(),
        facts.swarm().allServices(),
        () -> MinorVersion.of(facts.target().cluster()));
  }

  /** Refuses what another destination or another stack of the cluster uses. */
  private void requireNoConflicts() {
    Conflicts conflicts =
        facts.variables().conflicts(facts.target().destination(), facts.outline(), warnings);
    conflicts.compareWith(facts.swarm());
    conflicts.requireNone();
  }

  /** Earlier projects have this page whatever their framework, and no task can be asked yet. */
  private void warnOfUncheckedHealthPage() {
    if (facts.project().settings().health().equals(Optional.of("/up"))
        && facts.swarm().state().services().isEmpty()) {
      warnings.accept(
          "no task becomes healthy unless the application has the page /up. If it has none, set x-apiarist.health to another page, or to any");
    }
  }

  /** Refuses a stack that needs more than the cluster's file has. */
  private void requireCompleteCluster() {
    ResolvedDestination target = facts.target();
    List<String> lines = new ArrayList<>(facts.gaps().of(facts.outline().services()));
    if (facts.site().lacksLoadBalancer()) {
      lines.add("ingress: {group: web, ports: [80, 443]}");
    }
    if (facts.site().routes().useRouter()) {
      target.hostForCertificate().flatMap(facts.gaps()::ofHttps).ifPresent(lines::add);
    }
    if (!lines.isEmpty()) {
      throw new CommandException(
          "the file of the cluster %s lacks these lines:\n    %s\n  Merge them into its apiarist.yaml, and run %s"
              .formatted(
                  target.cluster().name(), String.join("\n    ", lines), target.clusterUpdate()));
    }
  }
}
