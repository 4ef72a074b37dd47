package dev.apiarist.cli.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.access.MinorVersion;
import dev.apiarist.cluster.Version;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class AddedLabelsTest extends StackScenario {
  private static final String ROUTE = " label=apiarist.port=80 label=apiarist.servicePath=/";

  private void clusterRuns(String version) {
    stack.version = () -> MinorVersion.read(version);
  }

  @Test
  void anOlderClusterGetsNoFurtherLabelEvenIfItIsEmpty() {
    deploy("web:1" + ROUTE);
    clusterRuns("0.7.3");

    assertThat(failToDeploy("web:2" + ROUTE + " label=apiarist.sleepAfter="))
        .contains("runs Apiarist 0.7", "shop_web: it would get apiarist.sleepAfter\n")
        .contains("./apiarist deploy");
    assertThat(stack.running()).containsOnly("web:1");
  }

  @Test
  void anOlderClusterGetsNoNewServiceWithALabel() {
    clusterRuns("0.7.0");

    assertThat(failToDeploy("web:1" + ROUTE, "db:1", "--dry-run")).doesNotContain("shop_db");
    assertThat(failToDeploy("web:1" + ROUTE)).contains("apiarist.port, apiarist.servicePath");
    assertThat(stack.services()).isEmpty();
  }

  @Test
  void anOlderClusterTakesNewImagesValuesAndMigrationsAndARollback() {
    deploy("web:1" + ROUTE + " label=apiarist.protocol=h2");
    clusterRuns("0.7.0");

    deploy(
        "web:2" + ROUTE.replace("80", "81") + " label=team=a",
        "db:1",
        "migrate:1 migration completes");
    assertThat(stack.running()).contains("web:2", "db:1");
    rollBack();
    assertThat(stack.running()).contains("web:1");
  }

  @Test
  void aCurrentOrLaterOrUnknownVersionTakesAnyLabel() {
    int count = 0;
    for (String version : List.of(Version.current(), "0.100.0", "99.0.0", "unknown")) {
      clusterRuns(version);
      String web = "web" + count++ + ":1";

      deploy(web + " label=apiarist.accept=https");

      assertThat(stack.running()).as(version).contains(web);
    }
  }

  @Test
  void asksForTheVersionOnlyIfALabelIsAdded() {
    AtomicInteger calls = new AtomicInteger();
    stack.version =
        () -> {
          calls.incrementAndGet();
          return Optional.empty();
        };

    deploy("web:1" + ROUTE, "db:1 label=apiarist.accept=https");
    deploy("web:2" + ROUTE, "db:1 label=apiarist.accept=https");

    assertThat(calls).hasValue(1);
  }
}
