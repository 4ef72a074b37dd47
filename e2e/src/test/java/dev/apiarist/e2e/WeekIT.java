package dev.apiarist.e2e;

import static dev.apiarist.e2e.ProductionShop.DATABASE;
import static dev.apiarist.e2e.ProductionShop.WEB;
import static dev.apiarist.e2e.ProductionShop.WORKER;
import static dev.apiarist.e2e.ProductionShop.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.local.engine.DockerMachines;
import dev.apiarist.local.engine.EngineFixture;
import dev.apiarist.program.Command;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A week of production, with the files of examples/shop. The methods share one cloud, and each also
 * runs alone. {@code ./apiarist test --week} runs this class.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class WeekIT {
  private static final Duration SHORT_JOB = Duration.ofSeconds(1);

  /** Longer than Swarm's default grace period. */
  private static final Duration JOB = Duration.ofSeconds(15);

  /** Outlasts a drain that does not wait, and ends within a Spot warning. */
  private static final Duration LONG_JOB = Duration.ofSeconds(30);

  @RegisterExtension private static final Week WEEK = new Week();

  private final ProductionShop shop = WEEK.shop();
  private final OperatorShell shell = shop.shell();

  @Test
  @Order(1)
  @DisplayName("a management command with run")
  void runsAManagementCommand() {
    WEEK.begin(SHORT_JOB);

    String row =
        shell.succeed(
            """
            ./apiarist run local web -- python3 -m django shell -c 'from shop.models import Row
            print(Row.objects.create(finished_by="$USER, by hand").id)'""");

    assertThat(endWithoutFailure().rows().get(row)).isEqualTo("$USER, by hand");
    assertThat(shell.succeed("docker service ls")).doesNotContain("shop_web-run");
  }

  @Test
  @Order(2)
  @DisplayName("a dump and its restore through exec")
  void pipesADump() {
    WEEK.begin(SHORT_JOB);
    Set<String> rows = shop.rows("shop").keySet();
    shop.query("shop", "create database restored");

    shell.succeed("./apiarist exec local db -- pg_dump --format=custom shop >shop.dump");
    shell.succeed("./apiarist exec shop_db -- pg_restore --dbname=restored <shop.dump");

    endWithoutFailure();
    assertThat(shop.rows("restored").keySet()).isNotEmpty().containsAll(rows);
  }

  @Test
  @Order(3)
  @DisplayName("a new column")
  void addsAColumn() throws IOException {
    WEEK.begin(JOB);

    Command.Result release = shop.deploy("new-column");

    assertThat(endWithoutFailure().jobsOfStoppingWorkers()).isNotEmpty();
    assertThat(release.status()).isZero();
    assertThat(release.output()).contains("Applying shop.0002_note... OK");
  }

  @Test
  @Order(4)
  @DisplayName("a failing migration")
  void changesNoServerIfAMigrationFails() throws IOException {
    WEEK.begin(SHORT_JOB);
    List<String> servers = tasksOf(WEB);

    Command.Result release = shop.deploy("bad-migration");

    endWithoutFailure();
    assertThat(release.status()).isOne();
    assertThat(release.output()).contains("could not create unique index", "No server has changed");
    assertThat(tasksOf(WEB)).containsAll(servers);
  }

  @Test
  @Order(5)
  @DisplayName("a rotated password")
  void rotatesThePassword() throws IOException {
    WEEK.begin(SHORT_JOB);
    List<String> database = tasksOf(DATABASE);

    shell.storePasswords("/shop/db-app-2");
    shop.change(shop.files().withSecondSecret(), "open.sql");
    shop.change(shop.files().withSecondLogin(), "");
    shop.awaitTasks();
    shop.change(shop.files(), "close.sql");

    endWithoutFailure();
    assertThat(shop.query("shop", "select rolname from pg_roles where rolcanlogin").lines())
        .containsExactlyInAnyOrder("postgres", "shop_2");
    assertThat(tasksOf(DATABASE)).isEqualTo(database);
  }

  @Test
  @Order(6)
  @DisplayName("workers scale up and down")
  void scalesBusyWorkers() {
    WEEK.begin(JOB);

    WEEK.load().setBacklog(ShopLoad.BACKLOG_OF_THREE_WORKERS);
    await("three workers", () -> tasksOf(WORKER).size() >= 3);
    WEEK.load().setBacklog(ShopLoad.BACKLOG_OF_ONE_WORKER);
    await("one worker", () -> tasksOf(WORKER).size() == 1);

    assertThat(endWithoutFailure().jobsOfStoppingWorkers()).hasSizeGreaterThanOrEqualTo(2);
  }

  @Test
  @Order(7)
  @DisplayName("the nodes of web tasks and workers get a Spot warning")
  void survivesASpotWarning() {
    WEEK.begin(LONG_JOB);
    String worker = shop.instancesOf(WORKER).getFirst();
    List<String> servers = shop.instancesOf(WEB);

    interrupt(worker);
    if (!servers.contains(worker)) {
      shop.awaitNodes();
      shop.awaitTasks();
      interrupt(shop.instancesOf(WEB).getFirst());
    }

    assertThat(endWithoutFailure().jobsOfStoppingWorkers()).isNotEmpty();
  }

  @Test
  @Order(8)
  @DisplayName("the nodes of web tasks and workers are upgraded")
  void upgradesTheApplicationsNodes() {
    WEEK.begin(LONG_JOB);

    upgrade("web");

    assertThat(endWithoutFailure().jobsOfStoppingWorkers()).isNotEmpty();
  }

  @Test
  @Order(9)
  @DisplayName("the database's node is upgraded")
  void losesNoRowInAnUpgrade() {
    WEEK.begin(SHORT_JOB);

    upgrade("data");

    WEEK.end();
  }

  @Test
  @Order(10)
  @DisplayName("the database's node is killed")
  void losesNoRowInAPowerCut() {
    WEEK.begin(SHORT_JOB);
    String node = shop.instancesOf(DATABASE).getFirst();
    EngineFixture engine = WEEK.cloud().engine();

    DockerMachines.kill(engine.docker(), engine.installation(), node);

    await(
        "the database on another node", () -> !shop.instancesOf(DATABASE).getFirst().equals(node));
    WEEK.end();
  }

  /** Last, because a failed rollback would leave no working site. */
  @Test
  @Order(11)
  @DisplayName("a release that answers 500")
  void rollsBackAfterAFailedCheck() throws IOException {
    WEEK.begin(SHORT_JOB);

    Command.Result release = shop.deploy("broken");

    assertThat(release.status()).isOne();
    assertThat(release.output()).contains("has failed: the check", "It is rolled back to release");
    EventResult result = WEEK.end();
    assertThat(result.failedWrites()).extracting(ShopLoad.Write::answer).containsOnly("status 500");
    assertThat(result.retriedJobs()).isEmpty();
    assertThat(shell.succeed("docker service ls")).doesNotContain(":broken");
    assertThat(shell.succeed("./apiarist stack releases local")).contains(":broken", "current");
    assertThat(shell.succeed("./apiarist status local web")).contains(WEB);
    assertThat(shell.succeed("./apiarist logs --tail 5 local web")).contains(WEB);
  }

  private static EventResult endWithoutFailure() {
    EventResult result = WEEK.end();
    assertThat(result.failedWrites()).as("failed writes").isEmpty();
    assertThat(result.retriedJobs()).as("jobs that needed a retry").isEmpty();
    return result;
  }

  private void interrupt(String instance) {
    shell.succeed("curl -fsS $AWS_ENDPOINT_URL/_local/interrupt/" + instance);
    await("the end of " + instance, () -> !WEEK.cloud().workers().contains(instance));
  }

  private void upgrade(String group) {
    var old = WEEK.cloud().cluster().inService(group);
    shell.succeed("curl -fsS $AWS_ENDPOINT_URL/_local/outdate/" + group);
    shell.succeed("./apiarist upgrade --local --max-unavailable 2 " + SmallCloud.CLUSTER);
    assertThat(WEEK.cloud().cluster().inService(group)).doesNotContainAnyElementsOf(old);
  }

  private List<String> tasksOf(String service) {
    return shop.watched().runningTasks(service);
  }
}
