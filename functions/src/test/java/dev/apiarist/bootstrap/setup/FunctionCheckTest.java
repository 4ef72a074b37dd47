package dev.apiarist.bootstrap.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.apiarist.aws.AwsClients;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.fake.TestCluster;
import dev.apiarist.json.Json;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ManagerDirectory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FunctionCheckTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  private final TestCluster cluster = new TestCluster();
  private final Instant start = cluster.clock.instant();
  private final List<String> invoked = new ArrayList<>();
  private final FunctionCheck.Invoker working = running(cluster.clients());

  @Test
  void invokesEachWorkingFunctionOnce() {
    check(working);

    assertThat(invoked).containsExactly("controller", "enroll");
  }

  @Test
  void waitsForANewPermission() {
    check(
        (function, event) -> {
          if (cluster.clock.instant().isBefore(start.plusSeconds(120))) {
            throw new DependencyException(ErrorCode.ACCESS_DENIED, "not yet");
          }
          return working.invoke(function, event);
        });

    assertThat(invoked).endsWith("controller", "enroll");
  }

  @Test
  void namesAFunctionThatDoesNotStartWhileThereIsTimeToRespond() {
    FunctionCheck.Invoker slow =
        (function, event) -> {
          cluster.clock.advance(Duration.ofSeconds(25));
          return function.equals("enroll")
              ? Json.object("errorType", "Runtime.ExitError", "errorMessage", "no such class")
              : working.invoke(function, event);
        };

    assertThatIllegalArgumentException()
        .isThrownBy(() -> check(slow))
        .withMessage("the function enroll cannot work: no such class");
    assertThat(cluster.clock.instant()).isBefore(start.plus(TIMEOUT).minusSeconds(30));
  }

  @Test
  void doesNotTakeAnUnknownResponseForSuccess() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> check((function, event) -> Json.object("outcome", "1 pass")))
        .withMessageEndingWith("it did not run the check");
  }

  @Test
  void pointsToTheSubnetsWhenAFunctionCannotReachAws() throws IOException {
    // A socket that is bound but does not listen keeps its port and refuses connections.
    try (Socket silent = new Socket()) {
      silent.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      AwsClients aws =
          AwsClients.of(
              Map.of(
                  "AWS_REGION", "eu-west-1",
                  "AWS_ACCESS_KEY_ID", "example",
                  "AWS_SECRET_ACCESS_KEY", "example",
                  "AWS_ENDPOINT_URL", "http://127.0.0.1:" + silent.getLocalPort()),
              cluster.clock);
      ClusterClients others = cluster.clients();
      FunctionCheck.Invoker isolated =
          running(
              new ClusterClients(
                  others.groups(),
                  aws.instances(),
                  others.disks(),
                  others.volumes(),
                  others.usage(),
                  others.loadSources(),
                  others.managers(),
                  others.parameters(),
                  others.backups(),
                  others.journal(),
                  others.leases(),
                  others.locks(),
                  others.clock(),
                  others.journals()));

      assertThat(SelfCheck.problem(isolated.invoke("controller", SelfCheck.REQUEST)).orElseThrow())
          .startsWith("CLOUD_UNAVAILABLE: ec2 DescribeInstances: ")
          .endsWith("such as a NAT gateway");
    }
  }

  @Test
  void skipsAClusterOnlyIfItHasManagers() {
    cluster.parameters.put(ManagerDirectory.PARAMETER, "[{}]");
    check(working);
    assertThat(invoked).isEmpty();

    cluster.parameters.put(ManagerDirectory.PARAMETER, "[]");
    check(working);
    assertThat(invoked).hasSize(2);
  }

  private static FunctionCheck.Invoker running(ClusterClients clients) {
    return (function, event) -> {
      assertThat(SelfCheck.isRequest(Json.parseObject(event))).isTrue();
      return Json.parseObject(new SelfCheck(clients).run());
    };
  }

  private void check(FunctionCheck.Invoker invoker) {
    FunctionCheck.Invoker recording =
        (function, event) -> {
          invoked.add(function);
          return invoker.invoke(function, event);
        };
    new FunctionCheck(recording, cluster.parameters, cluster.clock, cluster.clock::advance)
        .require(List.of("controller", "enroll"), TIMEOUT);
  }
}
