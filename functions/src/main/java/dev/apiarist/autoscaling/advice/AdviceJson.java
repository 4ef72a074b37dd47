package dev.apiarist.autoscaling.advice;

import static dev.apiarist.autoscaling.advice.ReservationAdvice.MIB;
import static dev.apiarist.autoscaling.plan.ResourceText.count;
import static dev.apiarist.autoscaling.plan.ResourceText.cpusWithUnit;

import dev.apiarist.autoscaling.advice.ReservationAdvice.Fit;
import dev.apiarist.autoscaling.plan.ResourceText;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.json.Json;
import dev.apiarist.snapshot.ClusterSnapshot;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Writes the advice on reservations, with its sentences and the lines to paste. */
public final class AdviceJson {
  /** The keys that YAML reads as text without quotes. */
  private static final Pattern PLAIN_KEY =
      Pattern.compile("(?i)(?!(y|n|yes|no|on|off|true|false|null)$)[a-z][\\w.-]*");

  private static final Pattern BURSTABLE = Pattern.compile("t\\d.*");

  private static final long GIB = 1024 * MIB;

  private AdviceJson() {}

  /** Returns the member {@code advice} of a plan. It is empty if there is nothing to say. */
  public static Map<String, @Nullable Object> write(ClusterSnapshot snapshot) {
    Map<String, @Nullable Object> tree = new LinkedHashMap<>();
    List<Fit> advice = ReservationAdvice.of(snapshot);
    if (!advice.isEmpty()) {
      AdviceEffect effect = AdviceEffect.of(snapshot, advice);
      boolean isMomentary = snapshot.usage().isMomentary();
      tree.put(
          "summary",
          summary(advice.size(), effect, isMomentary) + credits(snapshot, advice, effect));
      tree.put("momentary", isMomentary);
      tree.put("savedNodes", effect.savedNodes());
      effect.savedDollars().ifPresent(it -> tree.put("dollarsPerMonth", it));
      tree.put("services", advice.stream().map(AdviceJson::service).toList());
    }
    List<Map<String, @Nullable Object>> killed = killed(snapshot);
    if (!killed.isEmpty()) {
      tree.put("killed", killed);
    }
    return tree;
  }

  /** Returns {@link #write} with {@code missing}: sentences on the evidence that advice lacks. */
  public static Map<String, @Nullable Object> withMissingEvidence(ClusterSnapshot snapshot) {
    List<String> missing = new ArrayList<>();
    Usage usage = snapshot.usage();
    if (usage.isMomentary()) {
      missing.add(
          "No advice to lower reservations: that needs a week of use, not a single reading");
    } else if (usage.nodes().isEmpty() && usage.curves().services().isEmpty()) {
      missing.add("No advice: no node reports its use");
    } else {
      ReservationAdvice.Waiting waiting = ReservationAdvice.waiting(snapshot);
      waits(waiting.forAny(), "No advice yet for %s: that needs three days of use")
          .ifPresent(missing::add);
      waits(waiting.forLower(), "No lower reservation yet for %s: that needs a week of use")
          .ifPresent(missing::add);
    }
    Map<String, @Nullable Object> tree = write(snapshot);
    tree.put("missing", missing);
    return tree;
  }

  private static Optional<String> waits(Map<String, Integer> hours, String sentence) {
    String names = ResourceText.some(List.copyOf(hours.keySet()), 5);
    return hours.values().stream()
        .min(Comparator.naturalOrder())
        .map(it -> it < 48 ? count(it, "hour") : count(Math.ceilDiv(it, 24), "day"))
        .map(time -> sentence.replace("%s", names) + ". The first can come in " + time);
  }

  private static String summary(int services, AdviceEffect effect, boolean isMomentary) {
    int nodes = Math.abs(effect.savedNodes());
    long dollars = effect.savedDollars().orElse(0L);
    String change =
        nodes == 0
            ? "as many nodes as now"
            : count(nodes, effect.savedNodes() > 0 ? "fewer node" : "more node");
    // A service may need more than a single reading shows, so that promises no saving.
    boolean hasResult = !isMomentary || effect.savedNodes() < 0;
    String money =
        dollars == 0
            ? ""
            : ", which %s $%d a month"
                .formatted(dollars > 0 ? "saves" : "costs", Math.abs(dollars));
    List<String> stuck = effect.withoutRoom();
    return (isMomentary
            ? "At this moment, %s more than reserved. Treat these values as a minimum"
                .formatted(count(services, "service") + (services == 1 ? " uses" : " use"))
            : "The reservations of %s do not fit the use".formatted(count(services, "service")))
        + (hasResult ? ". With the advised ones, the swarm needs " + change + money : "")
        + (stuck.isEmpty()
            ? ""
            : ". Tasks of %s would find no node"
                .formatted(
                    stuck.size() > 3 ? count(stuck.size(), "service") : String.join(", ", stuck)));
  }

  /** Fewer nodes are busier, and burstable types bill the CPU above their baseline. */
  private static String credits(ClusterSnapshot snapshot, List<Fit> advice, AdviceEffect effect) {
    boolean saves =
        effect.savedDollars().orElse(0L) > 0
            || advice.stream().anyMatch(it -> it.dollarsPerMonth().orElse(0L) > 0);
    return snapshot.groups().stream()
        .filter(group -> saves && group.role() == Node.Role.WORKER && !group.members().isEmpty())
        .flatMap(group -> group.instanceTypes().stream())
        .filter(BURSTABLE.asMatchPredicate())
        .findFirst()
        .map(". Savings leave out the CPU credits that busy %s nodes cost"::formatted)
        .orElse("");
  }

  private static Map<String, @Nullable Object> service(Fit fit) {
    Service service = fit.service();
    Optional<String> stack =
        Optional.ofNullable(service.labels().get(StackDeployment.NAMESPACE))
            .filter(it -> service.name().startsWith(it + "_"));
    Map<String, @Nullable Object> tree =
        Json.object(
            "service", service.id().value(),
            "name", service.name(),
            "stack", stack.orElse(null),
            "nanoCpus", fit.advised().nanoCpus(),
            "memoryBytes", fit.advised().memoryBytes(),
            "why", why(fit),
            "lines",
                stack
                    .map(it -> yaml(service.name().substring(it.length() + 1), fit.advised()))
                    .orElseGet(() -> command(service.name(), fit.advised())));
    fit.dollarsPerMonth().ifPresent(it -> tree.put("dollarsPerMonth", it));
    return tree;
  }

  private static String why(Fit fit) {
    Resources reserved = fit.service().currentRevision().template().reservation();
    Resources used = fit.used();
    String busiest = roughly(fit.most());
    boolean squeezesCache =
        fit.advised().memoryBytes()
            < Math.min(reserved.memoryBytes(), used.memoryBytes() + fit.cacheBytes());
    return "reserves %s, and %s %s%s and %s %s%s%s%s"
        .formatted(
            amounts(reserved),
            fit.hours() == 0 ? "uses" : "used",
            cpusWithUnit(roughly(used)),
            busiest.equals(roughly(used)) ? "" : " (" + busiest + " in its busiest hour)",
            memory(Math.ceilDiv(used.memoryBytes(), MIB) * MIB),
            fit.hours() == 0 ? "at this moment" : "in " + count((fit.hours() + 12) / 24, "day"),
            ResourceText.cost(": saves up to ", fit.dollarsPerMonth().filter(it -> it > 0)),
            squeezesCache
                ? ". That leaves out %s of file cache, without which it may be slower"
                    .formatted(memory(fit.cacheBytes()))
                : "",
            fit.mayLoseFiles()
                ? ". Its tasks restart, so first pin it to the nodes with its data"
                : "");
  }

  private static String roughly(Resources use) {
    return cpus(BigDecimal.valueOf(use.nanoCpus()).round(new MathContext(2)).longValue());
  }

  private static String amounts(Resources it) {
    List<String> parts = new ArrayList<>();
    if (it.nanoCpus() > 0) {
      parts.add(cpusWithUnit(cpus(it.nanoCpus())));
    }
    if (it.memoryBytes() > 0) {
      parts.add(memory(it.memoryBytes()));
    }
    return parts.isEmpty() ? "nothing" : String.join(" and ", parts);
  }

  /** The lines repeat a value that stays, so that they can replace the old ones. */
  private static String yaml(String name, Resources advised) {
    return "  %s:\n    deploy:\n      resources:\n        reservations:\n"
            .formatted(PLAIN_KEY.matcher(name).matches() ? name : Json.write(name))
        + each(advised, "          cpus: \"%s\"\n", "          memory: %s\n")
        + (advised.generic().isEmpty() ? "" : "          # keep generic_resources\n");
  }

  private static String command(String name, Resources advised) {
    return "docker service update"
        + each(advised, " --reserve-cpu %s", " --reserve-memory %s")
        + " "
        + name
        + "\n";
  }

  private static String each(Resources it, String cpus, String memory) {
    return (it.nanoCpus() > 0 ? cpus.replace("%s", cpus(it.nanoCpus())) : "")
        + (it.memoryBytes() > 0 ? memory.replace("%s", memory(it.memoryBytes())) : "");
  }

  private static String cpus(long nanoCpus) {
    return BigDecimal.valueOf(nanoCpus, 9).stripTrailingZeros().toPlainString();
  }

  /** Docker's units are powers of 1,024. */
  private static String memory(long bytes) {
    if (bytes % MIB != 0) {
      return bytes + "B";
    }
    return bytes > 0 && bytes % GIB == 0 ? bytes / GIB + "G" : bytes / MIB + "M";
  }

  /**
   * Only the nodes' reports prove such a kill. A task's status has an exit code and no cause
   * (moby/moby {@code daemon/cluster/executor/container/controller.go}: {@code
   * parseContainerStatus}), and every SIGKILL gives 137.
   */
  private static List<Map<String, @Nullable Object>> killed(ClusterSnapshot snapshot) {
    Map<Service, Usage.Kills> kills = new LinkedHashMap<>();
    for (Service service : snapshot.swarm().services()) {
      Optional.ofNullable(snapshot.usage().kills().get(service.id()))
          .ifPresent(it -> kills.put(service, it));
    }
    // A task never reaches a limit that is above what its node lets it use.
    Map<ServiceId, SmallNode> small =
        SmallNode.find(
            snapshot.swarm(), it -> it.limit().memoryBytes() > 0 ? it.limit() : it.reservation());
    return kills.entrySet().stream()
        .sorted(Map.Entry.comparingByValue(Comparator.comparing(Usage.Kills::last).reversed()))
        .map(
            it ->
                killed(
                    it.getKey(), it.getValue(), Optional.ofNullable(small.get(it.getKey().id()))))
        .toList();
  }

  private static Map<String, @Nullable Object> killed(
      Service service, Usage.Kills kills, Optional<SmallNode> small) {
    String minute = kills.last().truncatedTo(ChronoUnit.MINUTES).toString();
    return Json.object(
        "service",
        service.id().value(),
        "name",
        service.name(),
        "count",
        kills.count(),
        "last",
        kills.last().toString(),
        "text",
        "killed for lack of memory %s %s UTC"
            .formatted(
                kills.count() == 1 ? "at" : kills.count() + " times, last at",
                minute.substring(0, 16).replace('T', ' ')),
        "action",
        small
            .map(it -> it.describe() + ". If it needs more, " + it.remedy())
            .orElseGet(() -> actionByLimit(service)));
  }

  private static String actionByLimit(Service service) {
    long limit = service.currentRevision().template().limit().memoryBytes();
    return limit > 0
        ? "if it needs more than its limit of %s, raise deploy.resources.limits.memory"
            .formatted(memory(limit))
        : "it has no limit, so its node ran out. Give the services on its nodes a memory limit and a reservation";
  }
}
