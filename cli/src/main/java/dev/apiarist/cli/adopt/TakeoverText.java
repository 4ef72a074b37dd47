package dev.apiarist.cli.adopt;

import dev.apiarist.autoscaling.stay.RemovalCheck;
import dev.apiarist.autoscaling.stay.RemovalCheck.Blocker;
import dev.apiarist.cli.report.Table;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.Hostnames;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.controller.takeover.TakeoverPlan;
import dev.apiarist.snapshot.ClusterSnapshot;
import dev.apiarist.store.Takeover;
import java.util.ArrayList;
import java.util.List;

/** Tells which nodes a takeover would keep, and why. */
final class TakeoverText {
  private TakeoverText() {}

  /** Lists the nodes that Apiarist did not launch, as {@code --all} would treat them. */
  static String listing(ClusterSnapshot snapshot, List<Node> own) {
    List<String> ids = own.stream().map(node -> node.id().value()).toList();
    Takeover.Request all = new Takeover.Request("", ids, ids, List.of(), false, "");
    Takeover.Request managers = new Takeover.Request("", ids, List.of(), List.of(), false, "");
    TakeoverPlan plan = TakeoverPlan.of(snapshot, all);
    TakeoverPlan demotions = TakeoverPlan.of(snapshot, managers);
    Hostnames hostnames = Hostnames.of(snapshot.swarm().nodes());
    List<List<String>> rows = new ArrayList<>();
    StringBuilder onlyByRemoval = new StringBuilder();
    for (Node node : own) {
      long tasks = snapshot.swarm().tasks().stream().filter(task -> task.runsOn(node)).count();
      rows.add(
          List.of(
              hostnames.shown(node.hostname()),
              node.address(),
              node.manager().isPresent() ? "manager" : "worker",
              String.valueOf(tasks),
              Removal.active(node)
                  .map(removal -> "it is leaving, in step " + removal.step().word())
                  .orElse(plan.removes(node.id()) ? "yes" : "no")));
      for (Blocker reason : demotions.reasons(node.id())) {
        if (plan.removes(node.id()) && reason.service().isPresent()) {
          onlyByRemoval.append(reason(node, "can leave, but --managers skips it: ", reason));
        }
      }
    }
    return Table.of(List.of("NODE", "ADDRESS", "ROLE", "TASKS", "CAN LEAVE"), rows)
        + hostnames.in(reasons(plan, all) + onlyByRemoval);
  }

  /** Each reason to stay, followed by its remedy. Empty when there are none. */
  static String reasons(TakeoverPlan plan, Takeover.Request request) {
    StringBuilder text = new StringBuilder();
    for (TakeoverPlan.Entry entry : plan.entries()) {
      Node node = entry.node();
      entry.reasons().forEach(it -> text.append(reason(node, request.describeStay(node), it)));
    }
    if (plan.entries().stream()
        .filter(entry -> request.remove().contains(entry.node().id().value()))
        .flatMap(entry -> entry.reasons().stream())
        .anyMatch(reason -> reason.kind() == Blocker.Kind.DATA)) {
      text.append("When you have copied a node's data, name the node with --force.\n");
    }
    return text.toString();
  }

  /** Names the reasons to stay that {@code --force} overrides. */
  static String overridden(ClusterSnapshot snapshot, List<Node> nodes) {
    RemovalCheck check = new RemovalCheck(snapshot);
    StringBuilder text = new StringBuilder();
    for (Node node : nodes) {
      for (Blocker reason : check.blockers(node)) {
        if (reason.kind() == Blocker.Kind.DATA) {
          text.append(line("Keep the machine of " + node.hostname() + ": " + reason.why()));
        } else if (reason.holdsAgainstRequests()) {
          text.append(line(node.hostname() + " leaves although " + reason.why()));
        }
      }
    }
    return text.toString();
  }

  private static String reason(Node node, String result, Blocker reason) {
    return line(node.hostname() + " " + result + reason.why()) + line("  -> " + reason.remedy());
  }

  private static String line(String text) {
    return Excerpt.printable(text) + "\n";
  }
}
