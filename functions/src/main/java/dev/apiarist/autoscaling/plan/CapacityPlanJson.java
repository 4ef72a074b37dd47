package dev.apiarist.autoscaling.plan;

import static dev.apiarist.json.Json.object;

import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Writes a plan as JSON. The members are always in this order: {@code {"simulation": {"orders",
 * "alwaysFits", "placed": {"<service>": {"<node>": count}}, "unplaced": [{"service", "count",
 * "err"}]}, "pending": [{"task", "service", "schedulability", "reasons"}], "scaleUp": [{"group",
 * "from", "to", "why", "dollarsPerMonth"}], "scaleDown": [{"node", "group", "moves": [{"service",
 * "count", "to"}], "why", "adviceOnly", "unneededSince", "leavesAt", "waits", "dollarsPerMonth"}],
 * "releaseStuckTasks": [{"service", "why"}], "refused": [{"what", "why", "subject", "subjectType",
 * "node", "service", "action"}], "replace": [{"pool", "nodes", "group", "moves", "why",
 * "adviceOnly", "dollarsPerMonth", "count", "startsAt", "waits"}], "unreserved": {"tasks",
 * "nothing", "partly", "services", "text"}}}; the last two only if they are not empty. Services,
 * nodes and tasks are identified by ID; sentences contain service names.
 */
public final class CapacityPlanJson {
  private CapacityPlanJson() {}

  /** Writes a plan on one line. Equal plans have the same text. */
  public static String write(CapacityPlan plan) {
    return Json.write(tree(plan));
  }

  /** Adds the member {@code advice}, if there is any. */
  public static String withAdvice(CapacityPlan plan, Map<String, @Nullable Object> advice) {
    Map<String, @Nullable Object> tree = tree(plan);
    if (!advice.isEmpty()) {
      tree.put("advice", advice);
    }
    return Json.write(tree);
  }

  private static Map<String, @Nullable Object> tree(CapacityPlan plan) {
    Map<String, @Nullable Object> tree =
        object(
            "simulation", simulation(plan.simulation()),
            "pending", list(plan.pending(), CapacityPlanJson::pending),
            "scaleUp", list(plan.scaleUp(), CapacityPlanJson::growth),
            "scaleDown", list(plan.scaleDown(), CapacityPlanJson::removal),
            "releaseStuckTasks", list(plan.stuckTasks(), CapacityPlanJson::release),
            "refused", list(plan.rejections(), CapacityPlanJson::rejection));
    if (!plan.replacements().isEmpty()) {
      tree.put("replace", list(plan.replacements(), CapacityPlanJson::replacement));
    }
    if (!plan.relief().hot().isEmpty()) {
      tree.put("relief", ReliefPlanJson.write(plan.relief()));
    }
    if (!plan.unreserved().isEmpty()) {
      tree.put("unreserved", unreserved(plan.unreserved()));
    }
    return tree;
  }

  private static Map<String, @Nullable Object> unreserved(UnreservedTasks it) {
    return object(
        "tasks",
        it.tasks(),
        "nothing",
        it.nothing(),
        "partly",
        it.partly(),
        "services",
        it.services().stream().map(ServiceId::value).toList(),
        "text",
        it.text(),
        "action",
        it.action());
  }

  private static Map<String, @Nullable Object> simulation(CapacityPlan.Simulation simulation) {
    return object(
        "orders", simulation.orders(),
        "alwaysFits", simulation.alwaysFits(),
        "placed", simulation.placed(),
        "unplaced", list(simulation.unplaced(), CapacityPlanJson::unplaced));
  }

  private static Map<String, @Nullable Object> unplaced(CapacityPlan.Unplaced it) {
    return object("service", it.service().value(), "count", it.count(), "err", it.error());
  }

  private static Map<String, @Nullable Object> pending(CapacityPlan.PendingTask it) {
    return object(
        "task", it.task(),
        "service", it.service().value(),
        "schedulability", it.schedulability().word(),
        "reasons", it.reasons());
  }

  static Map<String, @Nullable Object> growth(CapacityPlan.CapacityIncrease it) {
    return priced(
        object("group", it.group().shortName(), "from", it.from(), "to", it.to(), "why", it.why()),
        it.dollarsPerMonth());
  }

  private static Map<String, @Nullable Object> removal(CapacityPlan.NodeRemoval it) {
    Map<String, @Nullable Object> tree =
        object(
            "node", it.node().value(),
            "group", it.group().shortName(),
            "moves", list(it.moves(), CapacityPlanJson::move),
            "why", it.adviceOnly() ? it.why() + CapacityPlan.ADVICE_ONLY : it.why(),
            "adviceOnly", it.adviceOnly());
    it.unneededSince().ifPresent(since -> tree.put("unneededSince", since.toString()));
    it.leavesAt().ifPresent(at -> tree.put("leavesAt", at.toString()));
    it.waits().ifPresent(why -> tree.put("waits", why));
    return priced(tree, it.dollarsPerMonth());
  }

  private static Map<String, @Nullable Object> replacement(CapacityPlan.NodeReplacement it) {
    Map<String, @Nullable Object> tree =
        object(
            "pool", it.by().pool(),
            "nodes", it.nodes().stream().map(NodeId::value).toList(),
            "group", it.by().shortName(),
            "moves", list(it.moves(), CapacityPlanJson::move),
            "why", it.adviceOnly() ? it.why() + CapacityPlan.ADVICE_ONLY : it.why(),
            "adviceOnly", it.adviceOnly(),
            "dollarsPerMonth", it.dollarsSavedPerMonth(),
            "count", it.count());
    it.startsAt().ifPresent(at -> tree.put("startsAt", at.toString()));
    it.waits().ifPresent(why -> tree.put("waits", why));
    return tree;
  }

  private static Map<String, @Nullable Object> priced(
      Map<String, @Nullable Object> tree, Optional<Long> dollarsPerMonth) {
    dollarsPerMonth.ifPresent(dollars -> tree.put("dollarsPerMonth", dollars));
    return tree;
  }

  private static Map<String, @Nullable Object> release(CapacityPlan.StuckTaskRelease it) {
    return object("service", it.service().value(), "why", it.why());
  }

  private static Map<String, @Nullable Object> move(CapacityPlan.TaskMove it) {
    return object(
        "service", it.service().value(),
        "count", it.count(),
        "to", it.to().stream().map(NodeId::value).toList());
  }

  private static Map<String, @Nullable Object> rejection(CapacityPlan.Rejection it) {
    Map<String, @Nullable Object> tree =
        object("what", it.what(), "why", it.why(), "subject", it.subject());
    it.subjectType().ifPresent(type -> tree.put("subjectType", type));
    it.node().ifPresent(node -> tree.put("node", node.value()));
    it.service().ifPresent(service -> tree.put("service", service.value()));
    if (!it.action().isEmpty()) {
      tree.put("action", it.action());
    }
    return tree;
  }

  private static <T> List<Map<String, @Nullable Object>> list(
      List<T> elements, Function<T, Map<String, @Nullable Object>> writer) {
    return elements.stream().map(writer).toList();
  }
}
