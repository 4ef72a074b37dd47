package dev.apiarist.benchmarks.use;

import dev.apiarist.benchmarks.use.Autoscalers.Autoscaler;
import dev.apiarist.benchmarks.use.ScaledService.History;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Random;
import java.util.stream.DoubleStream;

/** Compares ways to scale a service by a queue. */
final class QueueRows {
  private static final int MESSAGES_PER_TASK = 5;
  private static final int STEPS_PER_MESSAGE = ScaledService.steps(30);

  private QueueRows() {}

  /** Messages arrive at random moments of their interval. Each keeps a task busy for 30 seconds. */
  static void compare(Series trace, Report report) {
    int parts = trace.secondsPerValue / ScaledService.SECONDS_PER_STEP;
    int[] arrivals = new int[trace.length() * parts];
    Random random = new Random(1);
    for (int i = 0; i < trace.length(); i++) {
      for (int message = 0; message < trace.at(i); message++) {
        arrivals[i * parts + random.nextInt(parts)]++;
      }
    }
    report.table("queue " + trace.name + ", in a day", "95 % wait at most, s|" + Row.COSTS);
    Row keda = workOff(arrivals, new Autoscalers.Keda()).print("KEDA", report);
    Row own = workOff(arrivals, new Autoscalers.ApiaristByQueue()).print("Apiarist", report);
    report.goal("waiting, times KEDA's", own.times(keda).harm(), 1.2);
  }

  private static Row workOff(int[] arrivals, Autoscaler autoscaler) {
    ScaledService service = new ScaledService(0, ScaledService.NODE_WAIT);
    History need = new History();
    Deque<Integer> waitingSince = new ArrayDeque<>();
    Deque<Integer> doneAt = new ArrayDeque<>();
    DoubleStream.Builder waits = DoubleStream.builder();
    for (int step = 0; step < arrivals.length; step++) {
      for (int i = 0; i < arrivals[step]; i++) {
        waitingSince.addLast(step);
      }
      need.add((double) (waitingSince.size() + doneAt.size()) / MESSAGES_PER_TASK);
      int serving = service.step(autoscaler.decide(service, need));
      while (!doneAt.isEmpty() && doneAt.getFirst() <= step) {
        doneAt.removeFirst();
      }
      while (doneAt.size() < serving && !waitingSince.isEmpty()) {
        waits.add((double) (step - waitingSince.removeFirst()) * ScaledService.SECONDS_PER_STEP);
        doneAt.addLast(step + STEPS_PER_MESSAGE);
      }
    }
    return new Row(Series.percentile(waits.build(), 0.95), service.cost());
  }
}
