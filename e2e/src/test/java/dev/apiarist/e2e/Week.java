package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.access.Server;
import dev.apiarist.program.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Keeps one shop under load for all methods of a test, and measures each method's event. Every
 * write counts for an event. The table and all logs stay in {@code target/week}.
 */
final class Week implements BeforeAllCallback, AfterEachCallback, AfterAllCallback {
  private static final Path FOLDER = Path.of("../target/week").toAbsolutePath().normalize();

  private static final String SERVICE_LOGS =
      "docker service ls -q | xargs -n 1 timeout 5 docker service logs --timestamps --tail 100";

  private final List<String> table = new ArrayList<>(List.of(EventResult.HEADER));
  private @Nullable SmallCloud cloud;
  private @Nullable ProductionShop shop;
  private @Nullable ShopLoad load;
  private Optional<EventResult> result = Optional.empty();
  private int firstWrite;
  private boolean isUsable = true;

  @Override
  public void beforeAll(ExtensionContext context) throws IOException {
    Server.deleteTree(FOLDER);
    Progress.say("starting the cloud in " + FOLDER);
    Path home = Files.createDirectories(FOLDER.resolve("cloud"));
    cloud = SmallCloud.start(home, ProductionFiles.cluster(2));
    Runtime.getRuntime().addShutdownHook(new Thread(this::stop));
    shop = new ProductionShop(cloud, FOLDER);
    load = shop.open();
  }

  SmallCloud cloud() {
    return Objects.requireNonNull(cloud);
  }

  ProductionShop shop() {
    return Objects.requireNonNull(shop);
  }

  ShopLoad load() {
    return Objects.requireNonNull(load);
  }

  /**
   * Waits until the cluster is ready for an event. If it never is, later events fail at once.
   *
   * @param longJob how long a worker goes on after its stop signal
   */
  void begin(Duration longJob) {
    assertThat(isUsable).withFailMessage("the cluster has not recovered").isTrue();
    isUsable = false;
    load().setLongJob(longJob);
    shop().awaitNodes();
    awaitSteadyLoad();
    isUsable = true;
  }

  /** Waits until the shop works again. No event may lose a row, or leave a job unfinished. */
  EventResult end() {
    awaitSteadyLoad();
    List<ShopLoad.Write> writes = load().since(0);
    Progress.say("waiting for the last jobs");
    Wait.ENGINES
        .every(Duration.ofSeconds(1))
        .explainedBy(() -> "unfinished: " + result.map(EventResult::unfinishedJobs))
        .until(
            "the last jobs",
            () -> {
              result = Optional.of(new EventResult(writes, firstWrite, shop().rows("shop")));
              return result.get().unfinishedJobs().isEmpty();
            });
    EventResult last = result.orElseThrow();
    assertThat(last.lostRows()).as("lost rows").isEmpty();
    assertThat(last.unfinishedJobs()).as("unfinished jobs").isEmpty();
    assertThat(writes.reversed().subList(0, 4))
        .extracting(ShopLoad.Write::answer)
        .containsOnly(shop().release());
    return last;
  }

  private void awaitSteadyLoad() {
    shop().awaitTasks();
    int count = load().count();
    ProductionShop.await("writes and jobs", () -> load().isSteadySince(count));
  }

  @Override
  public void afterEach(ExtensionContext context) throws IOException {
    load().setBacklog(ShopLoad.BACKLOG_OF_ONE_WORKER);
    table.add(
        "| %s | %s | %s |"
            .formatted(
                context.getDisplayName(),
                context.getExecutionException().isPresent() ? "FAILED" : "passed",
                result.map(EventResult::cells).orElse("not measured")));
    firstWrite = result.map(it -> it.all().size()).orElseGet(load()::count);
    result = Optional.empty();
    Progress.say(table.getLast());
    Files.write(FOLDER.resolve("table.md"), table);
    Files.write(
        FOLDER.resolve("writes.log"), load().since(0).stream().map(String::valueOf).toList());
    saveState(context.getRequiredTestMethod().getName(), context.getExecutionException());
  }

  private void saveState(String name, Optional<Throwable> failure) throws IOException {
    if (failure.isPresent()) {
      // JUnit reports only when the whole class has ended.
      Progress.say(name + ": " + failure.get());
      String logs = cloud().engine().tryExec(cloud().manager(), SERVICE_LOGS);
      Files.writeString(FOLDER.resolve(name + "-services.log"), logs);
    }
    Files.writeString(FOLDER.resolve(name + ".log"), shop().watched().describe());
  }

  @Override
  public void afterAll(ExtensionContext context) throws IOException {
    try {
      if (shop != null && load == null) {
        saveState("start", context.getExecutionException());
      }
    } finally {
      stop();
      table.forEach(System.out::println);
    }
  }

  private synchronized void stop() {
    if (load != null) {
      load.close();
    }
    if (cloud != null) {
      cloud.cloud().close();
      cloud.engine().close();
    }
  }
}
