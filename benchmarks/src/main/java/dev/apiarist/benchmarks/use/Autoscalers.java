package dev.apiarist.benchmarks.use;

import static dev.apiarist.benchmarks.use.ScaledService.MINUTE;
import static dev.apiarist.benchmarks.use.ScaledService.steps;

import dev.apiarist.benchmarks.use.ScaledService.History;
import dev.apiarist.controller.load.MeasuredService;
import dev.apiarist.replicas.ReplicaDemand;
import dev.apiarist.replicas.ReplicaRule;
import dev.apiarist.replicas.ReplicaWindow;
import java.time.Instant;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Apiarist's rule for replicas, and models of other autoscalers with their default settings. */
final class Autoscalers {
  private Autoscalers() {}

  /** Decides in each step on the replicas of one service. */
  interface Autoscaler {
    /** Returns the replicas. {@code need} has the measured need, in tasks at their target. */
    int decide(ScaledService service, History need);

    /** Takes the CPUs that each serving task has used in the last step. */
    default void measure(double[] cpus) {}
  }

  /** The real code that scales by CPU, with the reports and wakes of the nodes. */
  static final class ApiaristByCpu implements Autoscaler {
    private final MeasuredService measured;
    private double[] cpus = {};

    ApiaristByCpu(int percent, boolean hasLimit, int min) {
      measured =
          new MeasuredService(
              percent, hasLimit, ScaledService.TASKS_PER_NODE, min, ScaledService.MAX);
    }

    @Override
    public int decide(ScaledService service, History need) {
      return measured.step(service.tasks(), cpus);
    }

    @Override
    public void measure(double[] cpus) {
      this.cpus = cpus;
    }

    int wakes() {
      return measured.wakes();
    }
  }

  /** The real rule, once a minute. */
  static final class ApiaristByQueue implements Autoscaler {
    private ReplicaWindow window = ReplicaWindow.EMPTY;

    @Override
    public int decide(ScaledService service, History need) {
      if (!service.isDue(60)) {
        return service.replicas;
      }
      ReplicaRule.Result result =
          new ReplicaRule(service.min, ScaledService.MAX, ReplicaRule.DOWN_AFTER_FOR_QUEUES)
              .decide(
                  service.replicas,
                  List.of(ReplicaDemand.measured(need.mean(1, 0), "")),
                  window,
                  Instant.ofEpochSecond((long) service.now * ScaledService.SECONDS_PER_STEP));
      window = result.window();
      return result.replicas();
    }
  }

  /**
   * Kubernetes' HorizontalPodAutoscaler: every 15 seconds, with a tolerance of 10 %, up to twice as
   * many or four more, and down after a window, which is five minutes by default.
   */
  static final class Hpa implements Autoscaler {
    private static final int PERIOD = 15;

    private final ToDoubleFunction<History> metric;
    private final RecentMaximum proposals;

    private Hpa(ToDoubleFunction<History> metric, int windowMinutes) {
      this.metric = metric;
      this.proposals = new RecentMaximum(windowMinutes * 60 / PERIOD);
    }

    /** It sees the mean of 15 seconds, 15 seconds late. */
    static Hpa byCpu(int windowMinutes) {
      return new Hpa(need -> need.mean(steps(PERIOD), steps(PERIOD)), windowMinutes);
    }

    static Hpa byQueue() {
      return new Hpa(need -> need.mean(1, 0), 5);
    }

    @Override
    public int decide(ScaledService service, History need) {
      int current = service.replicas;
      if (!service.isDue(PERIOD)) {
        return current;
      }
      double needed = metric.applyAsDouble(need);
      int proposed = Math.abs(needed / current - 1) <= 0.1 ? current : Math.max(1, whole(needed));
      int highest = proposals.add(proposed);
      return proposed > current
          ? Math.min(proposed, Math.max(2 * current, current + 4))
          : Math.min(current, highest);
    }
  }

  /** KEDA: polls every 30 seconds, and goes to zero after five minutes. Above one, the HPA acts. */
  static final class Keda implements Autoscaler {
    private final Hpa hpa = Hpa.byQueue();
    private int activeAt;

    @Override
    public int decide(ScaledService service, History need) {
      if (service.isDue(30) && need.mean(1, 0) > 0) {
        activeAt = service.now;
      }
      int scaled = hpa.decide(service, need);
      if (service.replicas == 0 || service.now - activeAt >= 5 * MINUTE) {
        return service.now == activeAt ? 1 : 0;
      }
      return scaled;
    }
  }

  /**
   * ECS's target tracking sees each period of its metric one period late. It goes up after three
   * periods above the target, and down after 15 minutes below 90 % of it.
   */
  static final class Ecs implements Autoscaler {
    private final int periodSeconds;
    private int highPeriods;
    private int lowPeriods;
    private int changedAt;

    Ecs(int periodSeconds) {
      this.periodSeconds = periodSeconds;
    }

    @Override
    public int decide(ScaledService service, History need) {
      if (!service.isDue(periodSeconds)) {
        return service.replicas;
      }
      int period = steps(periodSeconds);
      double load = load(service, need, period, period);
      highPeriods = load > 1 ? highPeriods + 1 : 0;
      lowPeriods = load < 0.9 ? lowPeriods + 1 : 0;
      boolean isHigh = highPeriods >= 3;
      boolean isLow = lowPeriods * period >= 15 * MINUTE;
      int needed = whole(need.mean(period, period));
      if ((isHigh && needed > service.replicas)
          || (isLow && needed < service.replicas && service.now - changedAt >= 5 * MINUTE)) {
        changedAt = service.now;
        return needed;
      }
      return service.replicas;
    }
  }

  /** Apiarist's rules for Prometheus: up at once, and down by one replica in five minutes. */
  static final class Prometheus implements Autoscaler {
    private int lowSince;

    @Override
    public int decide(ScaledService service, History need) {
      if (!service.isDue(15)) {
        return service.replicas;
      }
      double needed = load(service, need, MINUTE, steps(15)) * service.settledTasks();
      if (needed >= 0.9 * (service.tasks() - 1)) {
        lowSince = service.now;
      } else if (service.now - lowSince >= 5 * MINUTE) {
        lowSince = service.now;
        return service.replicas - 1;
      }
      return needed > 1.1 * service.tasks()
          ? Math.max(service.replicas, whole(needed))
          : service.replicas;
    }
  }

  /** Returns the mean use of a task in some steps, as a multiple of the target. */
  private static double load(ScaledService service, History need, int steps, int age) {
    return need.mean(steps, age) / Math.max(1, service.serving().mean(steps, age));
  }

  private static int whole(double tasks) {
    return (int) Math.ceil(tasks - 1e-9);
  }
}
