package dev.apiarist.simulation;

import com.sun.management.ThreadMXBean;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.port.SwarmClient;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Measures the work of the thread that creates it. Garbage collection does not count. */
public final class CostMeter {
  private static final ThreadMXBean THREAD = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private final Thread measured = Thread.currentThread();
  private long nanosOfFakes;
  private long bytesOfFakes;
  private int nodeLists;

  /** A result and what it has cost, without the work of the fakes. */
  public record Cost<T>(T result, Duration cpu, long bytes, int nodeLists) {}

  public <T> Cost<T> measure(Supplier<T> work) {
    nodeLists = 0;
    long nanos = THREAD.getCurrentThreadCpuTime() - nanosOfFakes;
    long bytes = THREAD.getCurrentThreadAllocatedBytes() - bytesOfFakes;
    T result = work.get();
    return new Cost<>(
        result,
        Duration.ofNanos(THREAD.getCurrentThreadCpuTime() - nanosOfFakes - nanos),
        THREAD.getCurrentThreadAllocatedBytes() - bytesOfFakes - bytes,
        nodeLists);
  }

  /** Passes on a call to a fake, and leaves its work out. */
  @Nullable Object exclude(Call call) {
    if (!Thread.currentThread().equals(measured)) {
      return call.proceed();
    }
    long nanos = THREAD.getCurrentThreadCpuTime();
    long bytes = THREAD.getCurrentThreadAllocatedBytes();
    try {
      Object result = call.proceed();
      if (result instanceof SwarmState
          || (call.port() == SwarmClient.class && call.name().equals("nodes"))) {
        nodeLists++;
      }
      return result;
    } finally {
      nanosOfFakes += THREAD.getCurrentThreadCpuTime() - nanos;
      bytesOfFakes += THREAD.getCurrentThreadAllocatedBytes() - bytes;
    }
  }
}
