package dev.apiarist.local.autoscaling;

import static dev.apiarist.local.autoscaling.Scenario.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.group.GroupName;
import dev.apiarist.cluster.port.AutoScalingGroups;
import dev.apiarist.local.aws.Pessimism;
import dev.apiarist.local.aws.PessimisticService;
import dev.apiarist.local.aws.TestEndpoint;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.services.autoscaling.AutoScalingClient;

/** What the pessimistic double does, and that the functions' adapter copes with it. */
class PessimisticAutoScalingTest {
  private static final GroupName GROUP = new GroupName(WEB);

  private final Scenario scenario = new Scenario().create(1).continueAll();
  private final TestEndpoint endpoint = endpoint(1);

  private TestEndpoint endpoint(long seed) {
    return new TestEndpoint(
        new PessimisticService(
            new AutoScalingApi(scenario.autoScaling), new Pessimism(seed), scenario.clock));
  }

  @AfterEach
  void close() {
    endpoint.close();
  }

  @Test
  @Tag("slow")
  void throttlesAndCutsPagesInTheSameWayForASeed() {
    List<String> first = answers(1);

    assertThat(first).contains("Throttling", "0 groups and a token", "1 groups");
    assertThat(answers(1)).isEqualTo(first);
    assertThat(answers(2)).isNotEqualTo(first);
  }

  private List<String> answers(long seed) {
    try (TestEndpoint seeded = endpoint(seed);
        AutoScalingClient client =
            seeded.client(
                AutoScalingClient.builder()
                    .overrideConfiguration(
                        it -> it.retryStrategy(AwsRetryStrategy.doNotRetry())))) {
      return times(
          300,
          () -> {
            try {
              var page = client.describeAutoScalingGroups();
              return page.autoScalingGroups().size()
                  + " groups"
                  + (page.nextToken() == null ? "" : " and a token");
            } catch (AwsServiceException refused) {
              return refused.awsErrorDetails().errorCode();
            }
          });
    }
  }

  @Test
  void showsAChangeToAllReadsOnlyAfterTwoSeconds() {
    AutoScalingGroups groups = adapter();
    Supplier<Integer> desired = () -> groups.group(GROUP).orElseThrow().desired();
    assertThat(desired.get()).isOne();

    groups.setDesiredCapacity(GROUP, 2);

    assertThat(times(20, desired)).contains(1, 2);
    scenario.clock.advance(Duration.ofSeconds(2));
    assertThat(times(20, desired)).containsOnly(2);
  }

  @Test
  void hidesNoInstanceOfAWarmPoolFromTheFunctions() {
    scenario.autoScaling.putWarmPool(WEB, new WarmPool(3, 3, true));
    scenario.continueAll();
    AutoScalingGroups groups = adapter();

    assertThat(times(20, () -> groups.group(GROUP).orElseThrow().allInstances().count()))
        .containsOnly(4L);
  }

  @Test
  void hidesNoFailedLaunchFromTheFunctions() {
    Stream.of("a", "b", "c")
        .forEach(zone -> scenario.autoScaling.faults().exhaustZone("us-east-1" + zone));
    scenario.setDesired(2);
    scenario.settle();
    AutoScalingGroups groups = adapter();

    assertThat(times(20, () -> groups.launchFailure(GROUP, Instant.EPOCH)))
        .allSatisfy(failure -> assertThat(failure).isPresent());
  }

  private AutoScalingGroups adapter() {
    return endpoint.functionClients(scenario.clock).autoScalingGroups("demo");
  }

  private static <T> List<T> times(int count, Supplier<T> call) {
    return Stream.generate(call).limit(count).toList();
  }
}
