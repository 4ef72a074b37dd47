package dev.apiarist.controller.capacity;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.CostCeiling;
import dev.apiarist.cluster.group.CpuCredits;
import dev.apiarist.cluster.group.NodeTemplate;
import dev.apiarist.cluster.group.Pool;
import dev.apiarist.json.Json;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.StoredPrice;
import dev.apiarist.store.Alarms;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Raises an alarm when CPU credits have taken a group's cost above its ceiling for a week. Credits
 * block no node, because another node is what lowers them. Call it once a minute.
 */
public record CreditAlarm(JournalWriter.Factory journals, InstantSource clock) {
  private static final String TOPIC = "cpu-credits";
  private static final Duration WEEK = Duration.ofDays(7);

  /**
   * By pool. A pool within its ceiling has none, and so costs no write. It may stay unchanged for
   * long.
   */
  private static final Kind<Excess> EXCESS =
      Kind.of("CREDIT_EXCESS", Duration.ofDays(3650), Excess::read, Excess::tree);

  /** What a pool has cost beyond its ceiling since a time. Quiet hours pay it back. */
  private record Excess(Instant since, double dollars) {
    static Excess read(Map<String, @Nullable Object> tree) {
      return new Excess(
          Instant.parse(Json.textAt(tree, "", "since")),
          tree.get("dollars") instanceof Number it ? it.doubleValue() : 0);
    }

    Map<String, @Nullable Object> tree() {
      return Json.object("since", since.toString(), "dollars", dollars);
    }
  }

  public void check(ClusterState state) {
    Map<Subject, String> causes = new HashMap<>();
    Set<String> followed = new HashSet<>();
    for (Pool pool : Pool.of(state.groups())) {
      Optional<Integer> ceiling = CostCeiling.dollars(pool.sizes());
      if (ceiling.isPresent()) {
        followed.add(pool.name());
        follow(state, pool, ceiling.get()).ifPresent(why -> causes.put(Subject.of(pool), why));
      }
    }
    state.memory().retain(EXCESS, followed::contains);
    new Alarms(journals, state.memory(), clock.instant()).report(TOPIC, causes);
  }

  private Optional<String> follow(ClusterState state, Pool pool, int ceiling) {
    Instant now = clock.instant();
    Excess before = state.memory().get(EXCESS, pool.name()).orElse(new Excess(now, 0));
    double dollars = before.dollars() + excessPerHour(state, pool) / 60;
    if (dollars <= 0) {
      state.memory().forget(EXCESS, pool.name());
      return Optional.empty();
    }
    boolean lasts = !before.since().plus(WEEK).isAfter(now);
    // A large excess would keep the alarm for weeks after its cause has gone.
    double kept = lasts ? Math.min(dollars, ceiling / 30.0) : dollars;
    state.memory().put(EXCESS, pool.name(), new Excess(before.since(), kept));
    if (!lasts) {
      return Optional.empty();
    }
    return Optional.of(
        "CPU credits have taken its cost above its ceiling of $%d a month for a week: choose an instance type that is not burstable, or raise %s"
            .formatted(ceiling, CostCeiling.KEY));
  }

  /** Returns the dollars by which credits now exceed what the nodes leave of the ceiling. */
  private static double excessPerHour(ClusterState state, Pool pool) {
    double credits = 0;
    for (Node node : state.nodes()) {
      if (pool.hasInService(node)) {
        credits +=
            state
                .usage()
                .of(node.id())
                .map(it -> CpuCredits.dollarsPerHour(node, it.current()))
                .orElse(0.0);
      }
    }
    if (credits <= 0 && !state.memory().has(EXCESS, pool.name())) {
      return 0;
    }
    return credits
        - StoredPrice.ceiling(pool, state.memory()).unspentDollars() / NodeTemplate.HOURS_PER_MONTH;
  }
}
