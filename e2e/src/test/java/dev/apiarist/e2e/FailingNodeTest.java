package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.store.Decision;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A worker stays Ready, but rejects every task of a service. The other worker has no room. */
@Tag("integration")
@Order(4)
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class FailingNodeTest {
  private static final String CONFIGURATION =
      """
      cluster: small
      managers: {count: 1}
      network: {zones: [us-east-1a, us-east-1b]}
      groups:
        web: {min: 2, max: 3, zone: us-east-1b}
      capacity: {scaleDown: on, useInterval: 3s}
      """;

  private static final String CREATE =
      "docker service create --quiet --detach --no-resolve-image --endpoint-mode dnsrr --name shop"
          + " --replicas 2 --reserve-cpu 1.2 --mount type=bind,source=/srv,target=/data,readonly ";

  @Test
  void aNodeThatRejectsItsTasksIsReplaced(@TempDir Path directory) throws IOException {
    try (SmallCloud cloud = SmallCloud.start(directory, CONFIGURATION)) {
      String image = cloud.images().publishWhoami("1");
      cloud.await("two workers", () -> cloud.workers().size() == 2);
      cloud.workers().forEach(cloud::awaitInService);
      String broken = cloud.workers().getFirst();
      cloud.engine().exec(broken, "rmdir /srv");
      cloud.run(CREATE + image);
      cloud.await("one replica", () -> cloud.runningTasks("shop").size() == 1);
      Set<String> working = cloud.runningTasks("shop");

      cloud.await("the end of the broken node", () -> !cloud.workers().contains(broken));

      assertThat(cloud.runningTasks("shop")).hasSize(2).containsAll(working);
      assertThat(cloud.workers()).hasSize(2);
      assertThat(cloud.journal("alarm", broken, Decision.Outcome.FAILED))
          .singleElement()
          .extracting(Decision::reason)
          .asString()
          .contains("shop", "bind source path does not exist", "It is paused");
    }
  }
}
