package dev.apiarist.e2e.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.local.engine.DjangoImage;
import dev.apiarist.program.Command;
import dev.apiarist.program.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Releases an application of Django, gunicorn, PostgreSQL, Redis and RQ under steady writes. */
@Tag("integration")
@Tag("daily")
@Order(3)
class DjangoReleaseTest extends StackShell {
  private static final String SMOKE_TEST =
      "--check='docker exec $(docker ps --quiet --filter name=shop_load) python3 smoke.py'";

  /** The images are only on the node. Their registry refuses connections at once. */
  @BeforeEach
  void buildReleases() throws IOException {
    shell.put("BASE", DjangoImage.loadInto(shell));
    shell.put("SHOP", DjangoImage.SHOP.toString());
    succeed(inShell("sh \"$SHOP/build.sh\" $BASE 127.0.0.1:9/shop"));
    Files.copy(DjangoImage.SHOP.resolve("stack.yml"), folder.resolve("stack.yml"));
  }

  @Test
  void failsNoWriteInMigrationsAndRollsBackAfterAFailedCheck() {
    waitsForADatabaseThatNeedsAMinute();
    String unchanged = tasksOf("shop_db shop_redis shop_load");

    addsAColumnBeforeTheServersNeedIt();
    changesNoServerIfTheMigrationFails();
    rollsBackAHealthyReleaseThatAnswers500();

    assertThat(tasksOf("shop_db shop_redis shop_load")).isEqualTo(unchanged);
    List<String> acknowledged =
        answers().stream().filter(it -> !isFailure(it)).map(it -> it.split(" ", 2)[0]).toList();
    assertThat(query("select id from shop_row").lines()).containsAll(acknowledged);
    System.out.println(acknowledged.size() + " writes were acknowledged");
  }

  private void waitsForADatabaseThatNeedsAMinute() {
    assertThat(succeed(release("first"))).contains("Applying shop.0001_initial... OK");

    assertWorksAs("first");
    assertThat(failedWrites()).isEmpty();
  }

  private void addsAColumnBeforeTheServersNeedIt() {
    String output = succeed(release("new-column", SMOKE_TEST));

    assertWorksAs("new-column");
    assertThat(failedWrites()).isEmpty();
    assertThat(output).contains("Applying shop.0002_note... OK");
  }

  private void changesNoServerIfTheMigrationFails() {
    String servers = tasksOf("shop_web shop_worker");

    Command.Result result = release("bad-migration");

    assertThat(result.status()).as(result.toString()).isOne();
    assertThat(result.error()).contains("has failed: shop_migrate", "No server has changed");
    assertThat(result.output()).contains("could not create unique index");
    assertThat(docker("service ls")).doesNotContain("shop_migrate", "bad-migration");
    assertWorksAs("new-column");
    assertThat(tasksOf("shop_web shop_worker")).isEqualTo(servers);
    assertThat(failedWrites()).isEmpty();
  }

  private void rollsBackAHealthyReleaseThatAnswers500() {
    Command.Result result = release("broken", SMOKE_TEST);

    assertThat(result.status()).as(result.toString()).isOne();
    assertThat(result.error())
        .contains("has failed: the check", "It is rolled back to release 2")
        .contains("The migration shop_migrate has run");
    assertThat(docker("service ls")).doesNotContain("shop_migrate", "broken");
    assertWorksAs("new-column");
    assertThat(failedWrites()).containsOnly("failed: HTTP Error 500: Internal Server Error");
  }

  private Command.Result release(String tag, String... options) {
    shell.put("TAG", tag);
    return deploy("--watch=1s", "--timeout=8m", String.join(" ", options));
  }

  /** This release takes each write, and its worker finishes jobs. */
  private void assertWorksAs(String release) {
    String servers = "ps --quiet --filter name=shop_web";
    Wait.ENGINES.until("the end of the old servers", () -> docker(servers).lines().count() == 2);
    // One request may be under way.
    int earlier = answers().size() + 1;
    String finishers =
        "select distinct finished_by from shop_row where finished_by is not null and id > "
            + query("select coalesce(max(id), 0) from shop_row");

    Wait.ENGINES
        .explainedBy(() -> String.join("\n", answers()))
        .until(
            "more writes and a finished job",
            () -> answers().size() >= earlier + 8 && !query(finishers).isEmpty());

    assertThat(answers().stream().skip(earlier))
        .isNotEmpty()
        .allMatch(it -> it.matches("\\d+ " + release));
    assertThat(query(finishers)).isEqualTo(release);
  }

  private List<String> failedWrites() {
    return answers().stream().filter(DjangoReleaseTest::isFailure).toList();
  }

  private static boolean isFailure(String answer) {
    return !answer.matches("\\d+ \\S+");
  }

  private String tasksOf(String services) {
    return docker("service ps --quiet " + services);
  }

  private String query(String sql) {
    return docker("exec $(docker ps --quiet --filter name=shop_db) psql -Atc '" + sql + "'");
  }
}
