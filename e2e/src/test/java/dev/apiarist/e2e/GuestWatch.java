package dev.apiarist.e2e;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.local.engine.Guest;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Watches the guests during one test method, and saves the cluster's state after it. The method
 * fails if a guest has sent a packet to the outside. It fails as void if a guest has starved.
 */
final class GuestWatch implements BeforeTestExecutionCallback, AfterTestExecutionCallback {
  private final Supplier<GuestCloud> cloud;
  private final Supplier<Optional<String>> otherStarvation;
  private final Map<Guest, List<Duration>> stolenTimes = new ConcurrentHashMap<>();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

  GuestWatch(Supplier<GuestCloud> cloud, Supplier<Optional<String>> otherStarvation) {
    this.cloud = cloud;
    this.otherStarvation = otherStarvation;
  }

  @Override
  public void beforeTestExecution(ExtensionContext context) {
    Progress.say("== " + context.getRequiredTestMethod().getName());
    Future<?> _ =
        timer.scheduleAtFixedRate(
            this::measure, 0, Starvation.WINDOW.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void measure() {
    for (Guest guest : cloud.get().guests()) {
      stolenTimes.computeIfAbsent(guest, _ -> new CopyOnWriteArrayList<>()).add(guest.stolenTime());
    }
  }

  @Override
  public void afterTestExecution(ExtensionContext context) throws IOException {
    timer.close();
    measure();
    String test = context.getRequiredTestMethod().getName();
    long packets = cloud.get().guests().stream().mapToLong(Guest::countNewPacketsToOutside).sum();
    Optional<String> starvation = findStarvation().map(it -> test + " is void: " + it);
    // JUnit reports only when the whole class has ended.
    context.getExecutionException().ifPresent(it -> Progress.say(test + ": " + it));
    if (starvation.isPresent()) {
      Progress.say(starvation.get());
      Files.write(GuestCloud.RESULTS.resolve("void"), List.of(starvation.get()), CREATE, APPEND);
    }
    Files.writeString(
        cloud.get().folder().resolve(test + ".log"), cloud.get().watched().describe());
    assertThat(packets).as("packets of guests for addresses outside their network").isZero();
    assertThat(starvation).withFailMessage(starvation::orElseThrow).isEmpty();
  }

  private Optional<String> findStarvation() {
    return stolenTimes.values().stream()
        .flatMap(it -> Starvation.inStolenTimes(it).stream())
        .findFirst()
        .or(otherStarvation);
  }
}
