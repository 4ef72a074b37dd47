package dev.apiarist.status;

import static java.util.Comparator.comparingInt;

import dev.apiarist.autoscaling.stay.RemovalPurpose;
import dev.apiarist.autoscaling.stay.RemovalRules;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.PortRange;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskTemplate.HostPort;
import dev.apiarist.cluster.Version;
import dev.apiarist.cluster.change.Pause;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.cluster.change.Rollback;
import dev.apiarist.cluster.change.UnfinishedWork;
import dev.apiarist.cluster.group.CostCeiling;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.Pool;
import dev.apiarist.cluster.load.CronLabel;
import dev.apiarist.cluster.load.Sleep;
import dev.apiarist.controller.capacity.GroupCost;
import dev.apiarist.controller.capacity.GroupCost.InstanceCost;
import dev.apiarist.controller.disk.DiskNote;
import dev.apiarist.controller.volume.VolumeNote;
import dev.apiarist.json.Json;
import dev.apiarist.node.OutOfDateNodes;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Writes the status of a cluster as JSON.
 *
 * @param name the cluster's name; empty text if Apiarist does not run it
 * @param ingressAddress the host name of the load balancer; empty text if the cluster has none
 * @param ingressPorts the ports of the load balancer, such as {@code 80/tcp}, and the range that
 *     services may open, such as {@code 8000-8999}
 */
public record StatusReport(String name, String ingressAddress, List<String> ingressPorts) {
  public Map<String, @Nullable Object> write(ClusterStatus cluster, Instant now) {
    List<Object> hooks = new ArrayList<>();
    Map<String, @Nullable Object> report = new LinkedHashMap<>();
    report.put("status", cluster.isResponsive() ? "OK" : "NOK");
    report.put("cluster", name);
    report.put("at", now.truncatedTo(ChronoUnit.SECONDS).toString());
    Set<ServiceId> incomplete = cluster.incomplete();
    report.put("summary", summary(cluster, incomplete.size()));
    report.put("version", Version.current());
    report.putAll(cluster.errors());
    report.put("operations", cluster.operations());
    cluster.pause().ifPresent(it -> report.put("pause", pause(it)));
    report.put("problems", cluster.problems().stream().map(StatusReport::problem).toList());
    report.put(
        "groups", Pool.of(cluster.groups()).stream().map(it -> group(it, cluster, hooks)).toList());
    if (!cluster.costs().isEmpty()) {
      report.put(
          "prices",
          "AWS's On-Demand and Spot prices of %s, without disks, traffic and discounts"
              .formatted(LocalDate.ofInstant(now, ZoneOffset.UTC)));
    }
    report.put("openHooks", hooks);
    RemovalRules rules = new RemovalRules(cluster.swarm(), RemovalRules.Faults.NONE, now);
    Map<NodeId, List<UnfinishedWork>> work = UnfinishedWork.byNode(cluster.swarm(), now);
    report.put(
        "nodes",
        cluster.swarm().nodes().stream()
            .map(node -> node(node, cluster, rules, work.getOrDefault(node.id(), List.of()), now))
            .toList());
    report.put(
        "services",
        cluster.swarm().services().stream()
            .map(service -> service(service, incomplete.contains(service.id()), cluster, now))
            .toList());
    report.put(
        "volumes",
        cluster.volumes().entrySet().stream()
            .map(volume -> volume(volume.getKey(), volume.getValue(), cluster))
            .toList());
    if (!cluster.fallbackGroups().isEmpty()) {
      report.put("fallbackGroups", cluster.fallbackGroups());
    }
    report.putAll(cluster.alarmNotes().write());
    if (!cluster.keptDisks().isEmpty()) {
      report.put("keptDisks", cluster.keptDisks().stream().map(DiskNote::report).toList());
    }
    if (!cluster.spotOnly().isEmpty()) {
      report.put("spotOnly", cluster.spotOnly());
    }
    report.putAll(
        UnspreadServices.find(
            cluster.swarm().with(Node.Availability.PAUSE, cluster.usage()::hasFullDisk), now));
    report.putAll(cluster.updates().report());
    report.putAll(IdleConnections.find(cluster.swarm().services()));
    report.putAll(cluster.serviceNotes());
    report.putAll(MissingReserves.find(cluster));
    report.putAll(cluster.requests().notes());
    UseReport.write(cluster.swarm(), cluster.usage(), now).ifPresent(it -> report.put("use", it));
    return report;
  }

  private static Map<String, String> pause(Pause pause) {
    Map<String, String> shown = new TreeMap<>(pause.fields());
    shown.put("text", "Apiarist is " + pause.describe());
    return shown;
  }

  /** Its state is {@code attached}, {@code detached}, {@code waiting} or {@code refused}. */
  private static Map<String, @Nullable Object> volume(
      String subject, VolumeNote note, ClusterStatus cluster) {
    @Nullable String id = note.volume().isEmpty() ? null : note.volume();
    @Nullable String instance = note.instance().isEmpty() ? null : note.instance();
    String atRest = instance == null ? "detached" : "attached";
    Optional<String> node =
        cluster.swarm().nodes().stream()
            .filter(it -> it.instance().filter(own -> own.value().equals(instance)).isPresent())
            .map(Node::hostname)
            .findFirst();
    return Json.object(
        "volume",
        VolumeNote.nameOf(subject),
        "zone",
        VolumeNote.zoneOf(subject),
        "id",
        id,
        "gibibytes",
        note.gibibytes(),
        "usedPercent",
        cluster.volumePercents().get(subject),
        "service",
        note.service(),
        "state",
        note.isRefused() ? "refused" : note.isWaiting() ? "waiting" : atRest,
        "node",
        node.orElse(null),
        "instance",
        instance,
        "reason",
        note.reason());
  }

  /** One line for people. Its level is {@code ok}, {@code work} or {@code problem}. */
  private static Map<String, @Nullable Object> summary(ClusterStatus cluster, int incomplete) {
    int problems = cluster.problems().size();
    if (problems > 0) {
      return Json.object(
          "level", "problem", "text", problems == 1 ? "1 problem" : problems + " problems");
    }
    if (!cluster.errors().isEmpty()) {
      // Every other error is a problem.
      return Json.object("level", "work", "text", "The first manager is starting");
    }
    if (!cluster.operations().isEmpty()) {
      boolean isUpgrade = cluster.operations().containsKey("upgrade");
      return Json.object(
          "level", "work", "text", (isUpgrade ? "An upgrade" : "A takeover") + " is running");
    }
    return incomplete == 0
        ? Json.object("level", "ok", "text", "No problems")
        : Json.object(
            "level",
            "work",
            "text",
            incomplete == 1
                ? "1 service has too few tasks"
                : incomplete + " services have too few tasks");
  }

  private static Map<String, @Nullable Object> problem(ClusterStatus.Problem problem) {
    return Json.object(
        "subject", problem.subject(),
        "problem", problem.what(),
        "action", problem.action(),
        "docs", problem.page());
  }

  private static Map<String, @Nullable Object> group(
      Pool pool, ClusterStatus cluster, List<Object> hooks) {
    Map<String, @Nullable Object> shown =
        Json.object(
            "name", pool.name(),
            "autoScalingGroup", pool.own().name().value(),
            "role", pool.role().word(),
            "min", pool.min(),
            "desired", pool.desired(),
            "max", pool.max());
    CostCeiling.dollars(pool.sizes()).ifPresent(it -> shown.put(CostCeiling.KEY, it));
    @Nullable GroupCost total = cluster.costs().get(pool.name());
    if (total != null) {
      shown.put("dollarsPerMonth", Math.round(total.total()));
      shown.put("scaleDownSaves", Math.round(total.unneeded()));
    }
    Optional.ofNullable(cluster.autoUpgrades().get(pool.name()))
        .ifPresent(it -> shown.put("autoUpgrade", it));
    List<Object> instances = new ArrayList<>();
    OutOfDateNodes outOfDate = cluster.outOfDate();
    for (Group.Member member : pool.allInstances()) {
      String instance = member.instance().value();
      Map<String, @Nullable Object> known =
          Json.object(
              "instance", instance,
              "state", member.lifecycleState(),
              "zone", member.zone(),
              "healthy", member.healthy(),
              "outOfDate", outOfDate.contains(member));
      if (outOfDate.contains(member)) {
        known.put("outOfDateReasons", outOfDate.reasons(member));
      }
      @Nullable InstanceCost cost = cluster.instances().get(member.instance());
      if (cost != null) {
        known.put("since", cost.since().toString());
        cost.dollars().ifPresent(it -> known.put("dollarsPerMonth", Math.round(it)));
      }
      instances.add(known);
      if (member.lifecycleState().endsWith(":Wait")) {
        String hook =
            member.isTerminating() ? Group.LifecycleHook.TERMINATE : Group.LifecycleHook.LAUNCH;
        hooks.add(Json.object("hook", hook, "group", pool.name(), "instance", instance));
      }
    }
    shown.put("instances", instances);
    return shown;
  }

  private static Map<String, @Nullable Object> node(
      Node node,
      ClusterStatus cluster,
      RemovalRules rules,
      List<UnfinishedWork> work,
      Instant now) {
    Map<String, @Nullable Object> shown =
        Json.object(
            "node", node.id().value(),
            "hostname", node.hostname(),
            "role", node.role().word(),
            "engine", node.engineVersion(),
            "leader", node.manager().map(Node.ManagerStatus::leader).orElse(false),
            "state", node.state().name().toLowerCase(Locale.ROOT),
            "availability", node.availability().word(),
            "address", node.address(),
            "memoryUsed", cluster.memoryUsed().get(node.id()),
            "instance", node.instance().map(InstanceId::value).orElse(null),
            "group", Json.at(node.engineLabels(), LabelKeys.GROUP),
            "labels", node.nodeLabels());
    if (!node.instanceType().isEmpty()) {
      shown.put("instanceType", node.instanceType());
    }
    if (node.instance().isPresent()) {
      rules
          .whyStay(node, RemovalPurpose.SURPLUS)
          .ifPresent(it -> shown.put("stays", Json.object("why", it.why(), "action", it.remedy())));
    }
    Removal.of(node).ifPresent(it -> shown.put("removal", removal(it, work)));
    List<Service> services = cluster.swarm().services();
    Rollback.inForce(node, services, now)
        .ifPresent(it -> shown.put("rollback", rollback(it, services)));
    return shown;
  }

  private static Map<String, @Nullable Object> removal(Removal removal, List<UnfinishedWork> work) {
    Map<String, @Nullable Object> shown =
        Json.object(
            "step", removal.step().word(),
            "cause", removal.cause().word(),
            "since", removal.since().truncatedTo(ChronoUnit.SECONDS).toString(),
            "deadline", removal.deadline().truncatedTo(ChronoUnit.SECONDS).toString());
    work.stream()
        .findFirst()
        .filter(_ -> removal.hasReached(Removal.Step.DEREGISTER))
        .ifPresent(it -> shown.put("waits", it.describe()));
    return shown;
  }

  private static Map<String, @Nullable Object> rollback(Rollback rollback, List<Service> services) {
    return Json.object(
        "service", rollback.service(services).map(Service::name).orElse(null),
        "error", rollback.error(),
        "at", rollback.at().truncatedTo(ChronoUnit.SECONDS).toString());
  }

  private Map<String, @Nullable Object> service(
      Service service, boolean incomplete, ClusterStatus cluster, Instant now) {
    List<Task> tasks = cluster.swarm().tasksOf(service.id());
    Map<String, @Nullable Object> shown =
        Json.object(
            "service", service.name(),
            "mode", service.mode().name().toLowerCase(Locale.ROOT),
            "running", tasks.stream().filter(Task::isAtWork).count(),
            "desired", service.replicas().isPresent() ? service.replicas().getAsInt() : null,
            "incomplete", incomplete,
            "finished", cluster.hasFinished(service));
    if (Sleep.of(service).isPresent()) {
      shown.put("asleep", true);
    }
    List<Task> repeating = service.mayRepeat() && !incomplete ? tasks : List.of();
    repeating.stream()
        .flatMap(task -> task.nextRunAt().stream())
        .min(Instant::compareTo)
        .or(() -> CronLabel.read(service).flatMap(it -> it.after(now).findFirst()))
        .ifPresent(at -> shown.put("nextRun", at.truncatedTo(ChronoUnit.SECONDS).toString()));
    Optional.ofNullable(cluster.jobs().get(service.id()))
        .ifPresent(it -> shown.putAll(it.report(now)));
    Optional.ofNullable(cluster.scaling().get(service.id()))
        .ifPresent(why -> shown.put("scaling", why));
    cluster.requests().write(service).ifPresent(it -> shown.put("requests", it));
    if (service.labels().containsKey(Service.PREVIOUS_IMAGE)) {
      service.previousImage().ifPresent(image -> shown.put("previousImage", image));
    }
    shown.put(
        "ports",
        service.publishedPorts().stream()
            .sorted(comparingInt(HostPort::port).thenComparing(HostPort::protocol))
            .map(port -> port(port, cluster.closedPorts().get(port.toString())))
            .toList());
    return shown;
  }

  /** Shows a published port with its public address, or why it has none. */
  private Map<String, String> port(HostPort port, @Nullable String problem) {
    Map<String, String> shown = new LinkedHashMap<>();
    shown.put("port", port.toString());
    if (problem != null) {
      shown.put("problem", problem);
    } else if (ingressPorts.stream().anyMatch(open -> includes(open, port))) {
      shown.put("address", ingressAddress + ":" + port.port());
    } else if (!ingressPorts.isEmpty()) {
      shown.put("problem", "not in ingress.ports");
    }
    return shown;
  }

  private static boolean includes(String open, HostPort port) {
    return open.contains("-")
        ? !port.protocol().equals("sctp") && PortRange.parse(open).contains(port.port())
        : open.equals(port.toString());
  }
}
