package dev.apiarist.cli.stack.engine;

import dev.apiarist.program.Polling;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** This machine's clock and timers. */
public interface Time extends InstantSource {
  Time REAL =
      new Time() {
        @Override
        public Instant instant() {
          return Instant.now();
        }

        @Override
        public void pause(Duration time) {
          Polling.pause(time);
        }

        @Override
        public Runnable repeat(Duration interval, Runnable action) {
          ScheduledExecutorService timer =
              Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());
          long millis = interval.toMillis();
          var _ = timer.scheduleWithFixedDelay(action, millis, millis, TimeUnit.MILLISECONDS);
          return timer::shutdown;
        }
      };

  void pause(Duration time);

  /** Repeats an action in the background, and returns the action that stops it. */
  Runnable repeat(Duration interval, Runnable action);
}
