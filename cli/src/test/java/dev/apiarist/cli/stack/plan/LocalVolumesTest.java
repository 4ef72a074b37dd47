package dev.apiarist.cli.stack.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.stack.engine.EngineJson;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cluster.Node;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LocalVolumesTest {
  private static final List<Node> NODES = EngineJson.workers("n1", "n2");

  /** The service has run on n2, and then on n1. */
  private static LiveService tasks() {
    List<@Nullable Object> history = new ArrayList<>();
    for (int number : List.of(1, 2)) {
      history.add(
          EngineJson.json(
              """
              {'ID':'t%1$d','ServiceID':'web','Slot':1,'NodeID':'n%1$d','DesiredState':'shutdown',
               'CreatedAt':'2026-01-0%2$dT00:00:00Z',
               'Status':{'State':'failed','ContainerStatus':{'ContainerID':'c%1$d'}}}
              """
                  .formatted(number, 3 - number)));
    }
    return new LiveService(
        EngineJson.live(EngineJson.spec(1, "", EngineJson.mount("db"))), history, NODES);
  }

  @ParameterizedTest
  @CsvSource({
    "db,    node.role==worker, true,  false, true",
    "db,    node.role==worker, true,  true,  false",
    "db,    node.role==worker, false, false, false",
    "db,    node.id==n1,       true,  false, false",
    "db,    node.id==n2,       false, false, true",
    "db,    node.id==future,   false, false, true",
    "other, node.role==worker, true,  false, false"
  })
  void refusesToStartATaskAwayFromItsData(
      String volume, String constraint, boolean restarts, boolean isAllowed, boolean isRefused) {
    String placement = ",'Placement':{'Constraints':['" + constraint + "']}";
    var next = EngineJson.spec(1, "", EngineJson.mount(volume) + placement);

    Optional<String> refusal =
        new LocalVolumes(new StackState(Map.of(), NODES, Instant.EPOCH), isAllowed)
            .risk(new Spec(next), tasks(), restarts);

    if (isRefused) {
      assertThat(refusal).get().asString().contains("constraint node.id==n1");
    } else {
      assertThat(refusal).isEmpty();
    }
  }
}
