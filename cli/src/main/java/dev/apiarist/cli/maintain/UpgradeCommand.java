package dev.apiarist.cli.maintain;

import dev.apiarist.cli.access.Advice;
import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.ClusterOptions;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.report.StatusText;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.Hostnames;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.ScheduledEvent;
import dev.apiarist.cluster.port.AutoScalingGroups;
import dev.apiarist.json.Json;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.LeaseStore;
import dev.apiarist.store.Upgrade;
import java.io.PrintStream;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Requests that the controller replaces out-of-date nodes, and shows its progress. */
@Command(
    name = "upgrade",
    header = "Replace nodes that are out of date.",
    description = {
      "A node is out of date if new nodes get a different image, node script or"
          + " settings, or if AWS has scheduled an event such as its retirement."
          + " The controller replaces the managers one at a time, and then the"
          + " workers. A new node joins before an old node leaves. The upgrade stops if a"
          + " new node does not join.",
      "If a node's tasks do not run elsewhere, the node returns to service. The"
          + " upgrade then continues with the other nodes, and exits with status 1.",
      "If nodes must stay, for example for their data, the command exits with status 3. It prints"
          + " the command that replaces each of them, and keeps its disk.",
      "If you interrupt the command, the controller continues. Run the command again"
          + " to see the progress.",
      "The command ignores windows, and waits during a pause.",
      "See docs/upgrade.md."
    })
public final class UpgradeCommand implements Callable<Integer> {
  /** The exit status if out-of-date nodes have stayed. */
  public static final int NODES_SKIPPED = 3;

  @Mixin private ClusterOptions.RequiredName options = new ClusterOptions.RequiredName();

  @Option(names = "--back", description = "Roll back the last upgrade.")
  private boolean back;

  @Option(
      names = "--max-unavailable",
      paramLabel = "N",
      description =
          "How many workers of a group may leave at the same time (default: a tenth of"
              + " the group).")
  private int maxUnavailable;

  @Option(
      names = "--force",
      description =
          "Upgrade even if the old and new Docker versions are not fully compatible, or new nodes leave tasks too little memory.")
  private boolean force;

  @Override
  public Integer call() {
    Cluster cluster = options.unambiguousCluster();
    return run(
        cluster.groups(),
        cluster.leases(),
        cluster::status,
        InstantSource.system(),
        Terminal::pause,
        Advice.out());
  }

  /**
   * Starts an upgrade unless one is running, and returns the exit status when it is done.
   *
   * @param status reads the cluster's status. Only the functions know which node script they need
   * @throws CommandException with the reason if the upgrade has stopped
   */
  public int run(
      AutoScalingGroups groups,
      LeaseStore leases,
      Supplier<Map<String, @Nullable Object>> status,
      InstantSource clock,
      Runnable pause,
      PrintStream out) {
    ControllerMemory memory = new ControllerMemory(leases, clock.instant());
    if (back) {
      selectPreviousTemplates(groups, memory);
    }
    // An automatic upgrade would end with its window.
    if (back || Upgrade.running(memory).filter(it -> !it.request().isAutomatic()).isEmpty()) {
      Map<String, String> previous = Upgrade.oldTemplates(groups.groups());
      if (!back && previous.isEmpty()) {
        awaitLaunches(groups, pause, out);
      }
      Optional<String> reasons = back ? Optional.of("") : whyOutOfDate(status, out);
      if (previous.isEmpty() && reasons.map(UpgradeCommand::areOnlyEvents).orElse(true)) {
        // Perhaps no node gets anything new, so --back must still undo the last upgrade.
        previous = Upgrade.read(memory).map(it -> it.request().previous()).orElse(previous);
      } else if (previous.isEmpty() && reasons.orElseThrow().isEmpty()) {
        out.println("All nodes are up to date.");
        return 0;
      }
      reasons.ifPresent(out::print);
      new Upgrade.Request(clock.instant().toString(), maxUnavailable, force, !back, previous)
          .write(memory);
      out.println("Requested. The controller starts within a minute, unless Apiarist is paused.");
    }
    Hostnames hostnames = hostnames(status);
    String shown = "";
    while (true) {
      Upgrade upgrade = Upgrade.read(new ControllerMemory(leases, clock.instant())).orElseThrow();
      if (upgrade.status() == Upgrade.Status.STOPPED) {
        throw new CommandException(
            """
            the upgrade has stopped: %s
            The remaining old nodes stay. Correct the cause and run the command again, or roll back with --back.\
            """
                .formatted(hostnames.in(describe(upgrade))));
      }
      if (!upgrade.progress().equals(shown)) {
        shown = upgrade.progress();
        out.println(hostnames.in(describe(upgrade)));
      }
      if (upgrade.status() == Upgrade.Status.DONE) {
        if (upgrade.skipped().isEmpty()) {
          return 0;
        }
        out.println(howToReplace(upgrade, groups.groups(), status, hostnames));
        return NODES_SKIPPED;
      }
      pause.run();
    }
  }

  /** Returns a command for each node that the upgrade has skipped. */
  private static String howToReplace(
      Upgrade upgrade,
      List<Group> groups,
      Supplier<Map<String, @Nullable Object>> status,
      Hostnames hostnames) {
    Map<String, @Nullable Object> report = readOrEmpty(status);
    Set<String> reported =
        Json.listAt(report, "groups").stream()
            .flatMap(it -> Json.listAt(it, "instances").stream())
            .filter(it -> Boolean.TRUE.equals(Json.at(it, "outOfDate")))
            .map(it -> Json.textAt(it, "", "instance"))
            .collect(Collectors.toSet());
    Map<String, String> names = new HashMap<>();
    for (Object node : Json.listAt(report, "nodes")) {
      names.put(Json.textAt(node, "", "instance"), Json.textAt(node, "", "hostname"));
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        "These nodes are still out of date. Each command stops a node's tasks, and replaces the node.");
    lines.add("A disk with data is kept: see docs/runbook.md#files-from-a-kept-disk");
    groups.stream()
        .filter(it -> upgrade.skipped().containsKey(it.shortName()))
        .flatMap(it -> it.members().stream())
        .filter(Group.Member::isInService)
        .filter(it -> it.isOutOfDate() || reported.contains(it.instance().value()))
        .map(it -> it.instance().value())
        .forEach(
            id ->
                lines.add(
                    "  # %s\n  %s%s"
                        .formatted(
                            Excerpt.printable(hostnames.in(names.getOrDefault(id, id))),
                            InstanceId.REPLACE_COMMAND,
                            id)));
    return String.join("\n", lines);
  }

  private static Map<String, @Nullable Object> readOrEmpty(
      Supplier<Map<String, @Nullable Object>> status) {
    try {
      return status.get();
    } catch (CommandException | DependencyException unknown) {
      return Map.of();
    }
  }

  private static boolean areOnlyEvents(String reasons) {
    return !reasons.isEmpty()
        && reasons.lines().allMatch(it -> it.contains(ScheduledEvent.SCHEDULED));
  }

  /** Without a status, the progress has whole hostnames. */
  private static Hostnames hostnames(Supplier<Map<String, @Nullable Object>> status) {
    try {
      return StatusText.names(status.get()).hostnames();
    } catch (CommandException | DependencyException unknown) {
      return Hostnames.NONE;
    }
  }

  /** At the end, each reason for skipped nodes gets a line. */
  private static String describe(Upgrade upgrade) {
    String progress = upgrade.progress();
    List<String> lines = new ArrayList<>();
    lines.add(progress.startsWith(Upgrade.INCOMPLETE) ? Upgrade.INCOMPLETE : progress);
    if (upgrade.status() != Upgrade.Status.RUNNING) {
      upgrade.whySkipped().forEach(why -> lines.add("  " + why));
    }
    return lines.stream().map(Excerpt::printable).collect(Collectors.joining("\n"));
  }

  /** Waits for the instances that are launching now: only a node shows which script it got. */
  private static void awaitLaunches(AutoScalingGroups groups, Runnable pause, PrintStream out) {
    Set<InstanceId> launching = launching(groups);
    if (!launching.isEmpty()) {
      out.println("waiting for new nodes to join");
    }
    while (!launching.isEmpty()) {
      pause.run();
      launching.retainAll(launching(groups));
    }
  }

  private static Set<InstanceId> launching(AutoScalingGroups groups) {
    return groups.groups().stream()
        .flatMap(group -> group.members().stream())
        .filter(Group.Member::isLaunching)
        .map(Group.Member::instance)
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** Returns a line for each reason; empty if the nodes cannot be read. */
  private static Optional<String> whyOutOfDate(
      Supplier<Map<String, @Nullable Object>> status, PrintStream out) {
    String error;
    try {
      Map<String, @Nullable Object> read = status.get();
      error = Json.textAt(read, Json.textAt(read, "", "cloudError"), "swarmError");
      if (error.isEmpty()) {
        return Optional.of(StatusText.outOfDate(read));
      }
    } catch (CommandException | DependencyException failed) {
      error = failed.getMessage();
    }
    out.println("The controller will check the node scripts. The status is unknown: " + error);
    return Optional.empty();
  }

  private static void selectPreviousTemplates(AutoScalingGroups groups, ControllerMemory memory) {
    Map<String, String> previous =
        Upgrade.read(memory)
            .map(upgrade -> upgrade.request().previous())
            .orElseThrow(() -> new CommandException("there is no upgrade to roll back"));
    if (previous.isEmpty()) {
      throw new CommandException(
          "the last upgrade changed only node scripts, which come from the functions: to roll back,"
              + " deploy the earlier version of Apiarist or of your settings, and upgrade again");
    }
    for (Group group : groups.groups()) {
      String version = previous.get(group.pool());
      if (version != null) {
        groups.setTemplateVersion(group.name(), version);
      }
    }
  }
}
