package dev.apiarist.request;

import static dev.apiarist.fake.TaskTemplates.withMaxReplicas;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.store.DecisionKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** The controller repeats the requests of alarms that stay raised. */
class AlarmRepeaterTest {
  private static final String TOPIC = "arn:aws:sns:eu-west-1:123456789012:apiarist-demo-alarms";
  private static final Duration PERIOD = Duration.ofMinutes(5);

  private final TestWebhook bench = TestWebhook.standard();
  private final List<Alarms.ActiveAlarm> raised = new ArrayList<>();
  private final Instant start = bench.clock.instant();

  @Test
  void repeatsAnAlarmOncePerPeriod() {
    raise("apiarist: scale=up type=node", TOPIC);
    List<Integer> desired = new ArrayList<>();
    for (int minute = 0; minute < 12; minute++) {
      repeatAlarms();
      desired.add(bench.desired("web"));
      bench.clock.advance(Duration.ofMinutes(1));
    }

    assertThat(desired).containsExactly(1, 1, 1, 1, 1, 2, 2, 2, 2, 2, 3, 3);
  }

  @Test
  void staysWithinTheBoundsOfTheGroup() {
    raise("apiarist: scale=up type=node by=3", TOPIC);
    for (int period = 0; period < 3; period++) {
      bench.clock.advance(PERIOD);
      repeatAlarms();
    }

    assertThat(bench.desired("web")).isEqualTo(5);
    assertThat(bench.journal.decisions().getLast().reason())
        .isEqualTo("worker nodes are already scaled to the maximum number of 5 nodes");
  }

  @Test
  void scalesAService() {
    bench.service("web", Map.of());
    raise("apiarist: scale=up type=service service=web", TOPIC);
    bench.clock.advance(PERIOD);

    assertThat(repeatAlarms())
        .extracting(ScaleResult::message)
        .containsExactly("Scaling web from 1 to 2 replicas (min: 1, max: 5)");
  }

  @Test
  void retriesAFailedRequestInTheNextRun() {
    raise("apiarist: scale=up type=node", TOPIC);
    bench.clock.advance(PERIOD);
    bench.failing.before("setDesiredCapacity", ErrorCode.THROTTLED);
    assertThat(repeatAlarms()).singleElement().matches(ScaleResult::isRetryable);

    bench.failing.reset();
    bench.clock.advance(Duration.ofMinutes(1));
    repeatAlarms();

    assertThat(bench.desired("web")).isEqualTo(2);
  }

  @Test
  void ignoresAnEventThatArrivesAfterItsRepetition() throws IOException {
    raiseAsInEvent();
    bench.clock.advance(PERIOD);
    repeatAlarms();
    assertThat(bench.desired("web")).isEqualTo(2);

    bench.clock.advance(Duration.ofMinutes(1));
    sendEvent();
    repeatAlarms();
    assertThat(bench.desired("web")).isEqualTo(2);

    bench.clock.advance(PERIOD);
    repeatAlarms();
    assertThat(bench.desired("web")).isEqualTo(3);
  }

  @Test
  void skipsThePeriodInWhichALateEventArrived() throws IOException {
    raiseAsInEvent();
    bench.clock.advance(PERIOD);
    sendEvent();
    bench.clock.advance(Duration.ofMinutes(1));
    repeatAlarms();
    assertThat(bench.desired("web")).isEqualTo(2);

    bench.clock.advance(PERIOD);
    repeatAlarms();
    assertThat(bench.desired("web")).isEqualTo(3);
  }

  @Test
  void removesNodesOnlyIfTheirTasksFitElsewhere() {
    bench.desired("web", 2);
    bench.joinWorkers("web");
    ServiceId port = bench.swarm.createService("port", 2, Map.of(), List.of());
    bench.swarm.settle();
    bench.swarm.change(port, it -> it.template(withMaxReplicas(1)));
    raise("apiarist: scale=down type=node", TOPIC);
    bench.clock.advance(PERIOD);

    assertThat(repeatAlarms())
        .containsExactly(
            ScaleResult.of(
                ScaleResult.Kind.REFUSED,
                "worker nodes of group web are not changed from 2 to 1: port would lack room for 1"
                    + " task: no suitable node (3 nodes not available for new tasks; max replicas"
                    + " per node limit exceed)"));
    assertThat(bench.journal.decisions(DecisionKind.SCALE_NODES).getLast().inputs())
        .as("no notification each time")
        .containsEntry("effect", "none");
    assertThat(bench.post("/v1/scale-nodes?scale=down&type=worker&force=true").summary())
        .endsWith("from 2 to 1");
  }

  @Test
  void scalesUpDespiteAnAlarmThatCannotScaleDown() {
    bench.windows = new ScalingPolicy.Windows(Duration.ZERO, Duration.ofMinutes(10), Duration.ZERO);
    bench.desired("web", 0);
    raise("apiarist: scale=down type=node", TOPIC);
    bench.clock.advance(PERIOD);
    assertThat(repeatAlarms()).hasSize(1);

    assertThat(bench.post("/v1/scale-nodes?scale=up&type=worker").summary())
        .endsWith("from 0 to 1");
  }

  @Test
  void continuesAfterAnAlarmWithoutAStartTime() {
    raise("odd", "apiarist: scale=up type=node", Optional.empty(), TOPIC);
    raise("busy", "apiarist: scale=up type=node", Optional.of(start), TOPIC);
    bench.clock.advance(PERIOD);

    assertThat(repeatAlarms())
        .extracting(ScaleResult::message)
        .containsExactly(
            "CloudWatch does not say since when alarm odd is raised",
            "Changing the number of worker nodes on aws from 1 to 2");
  }

  @Test
  void rethrowsADefectAfterHandlingTheOtherAlarms() {
    bench.group("front", Node.Role.WORKER, 0, 4, 0);
    raise("odd", "apiarist: scale=down type=node group=web", Optional.of(start), TOPIC);
    raise("busy", "apiarist: scale=up type=node group=front", Optional.of(start), TOPIC);
    bench.clock.advance(PERIOD);
    bench.interruptions.before(
        "AutoScalingGroups.terminateAndDecrement",
        () -> {
          throw new IllegalStateException("a defect");
        });

    assertThatIllegalStateException().isThrownBy(this::repeatAlarms);
    assertThat(bench.desired("front")).isEqualTo(1);
  }

  @Test
  void leavesTheFirstPeriodToTheEvent() throws IOException {
    raise("apiarist: scale=up type=node group=web by=1", TOPIC);
    sendEvent();
    repeatAlarms();

    assertThat(bench.desired("web")).isEqualTo(2);
  }

  @Nested
  class IgnoresAlarms {
    @Test
    void withOtherActions() {
      raise("apiarist: scale=up type=node", "arn:aws:sns:eu-west-1:123456789012:people");

      assertIgnored();
    }

    @Test
    void withoutARequest() {
      raise("CPU is busy", TOPIC);

      assertIgnored();
    }

    @Test
    void whenRepetitionIsDisabled() {
      raise("apiarist: scale=up type=node", TOPIC);
      bench.clock.advance(Duration.ofHours(1));

      assertThat(repeater(Duration.ZERO).repeat()).isEmpty();
    }

    private void assertIgnored() {
      bench.clock.advance(PERIOD);
      assertThat(repeatAlarms()).isEmpty();
      assertThat(bench.journal.decisions()).isEmpty();
    }
  }

  private void raise(String description, String action) {
    raise("busy", description, Optional.of(start), action);
  }

  private void raise(String name, String description, Optional<Instant> since, String action) {
    String arn = "arn:aws:cloudwatch:eu-west-1:123456789012:alarm:" + name;
    raised.add(new Alarms.ActiveAlarm(arn, name, description, since, Set.of(action)));
  }

  /** Raises the same alarm as in {@link #sendEvent}. */
  private void raiseAsInEvent() {
    raise(
        "web-memory-high",
        "apiarist: scale=up type=node group=web by=1",
        Optional.of(Instant.parse("2026-11-21T07:59:16.572Z")),
        TOPIC);
  }

  private void sendEvent() throws IOException {
    bench.sendRaw(Files.readString(Path.of("..", "events", "cloudwatch-alarm.json")));
  }

  private List<ScaleResult> repeatAlarms() {
    return repeater(PERIOD).repeat();
  }

  private AlarmRepeater repeater(Duration period) {
    return new AlarmRepeater(
        () -> List.copyOf(raised), Set.of(TOPIC), period, bench.requests(), bench.clock);
  }
}
