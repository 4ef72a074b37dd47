package dev.apiarist.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.bootstrap.EnrollResponse.Refusal;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.Instance;
import dev.apiarist.fake.EnrollTestCluster;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which callers may join. */
class InstanceAuthorizerTest {
  private final EnrollTestCluster cluster = EnrollTestCluster.withSecrets();

  @Nested
  class Callers {
    @ParameterizedTest
    @ValueSource(
        strings = {
          "",
          "arn:aws:iam::123456789012:user/somebody",
          "arn:aws:sts::123456789012:assumed-role/apiarist-other-worker-web/i-0000000000000001a",
          "arn:aws:sts::123456789012:assumed-role/apiarist-demo-worker-web/somebody",
          "arn:aws:sts::123456789012:assumed-role/apiarist-demo-worker-web/i-0000000000000001a/x",
          "arn:aws:sts::123456789012:assumed-role/apiarist-demo-worker/i-0000000000000001a",
          "arn:aws:sts::123456789012:assumed-role/apiarist-demo-lifecycle/i-0000000000000001a"
        })
    void withoutAnInstanceRoleOfThisClusterAreRefusedAndRecorded(String arn) {
      EnrollTestCluster.assertRefused(
          cluster.enrollHandler().handle(arn, "{\"phase\":\"configure\"}"), Refusal.FOREIGN);
      assertThat(cluster.journal.decisions(DecisionKind.ENROLL))
          .singleElement()
          .satisfies(decision -> assertThat(decision.outcome()).isEqualTo(Outcome.REFUSED));
    }

    @Test
    void withoutAGroupAreRefusedAfterAWaitingTime() {
      Instance unlisted = cluster.instances.launch("eu-west-1a");

      assertThat(cluster.ask(unlisted, Node.Role.WORKER, "join"))
          .isInstanceOf(EnrollResponse.Wait.class);
      cluster.clock.advance(InstanceAuthorizer.VISIBLE_WITHIN);
      EnrollTestCluster.assertRefused(
          cluster.ask(unlisted, Node.Role.WORKER, "join"), Refusal.FOREIGN);

      assertThat(cluster.journal.decisions(DecisionKind.ENROLL))
          .singleElement()
          .satisfies(
              decision -> {
                assertThat(decision.outcome()).isEqualTo(Outcome.REFUSED);
                assertThat(decision.subject().name()).isEqualTo(unlisted.id().value());
              });
    }

    @Test
    void areRecordedOnceWhenRefusedRepeatedly() {
      for (int i = 0; i < 20; i++) {
        cluster
            .enrollHandler()
            .handle("arn:aws:iam::123456789012:user/somebody", "{\"phase\":\"configure\"}");
      }
      assertThat(cluster.journal.decisions()).hasSize(1);
    }

    @Test
    void withARoleThatDoesNotMatchTheirGroupAreRefused() {
      Instance worker = cluster.launch("web", Node.Role.WORKER, 1).getFirst();
      EnrollTestCluster.assertRefused(
          cluster.ask(worker, Node.Role.MANAGER, "join"), Refusal.WRONG_ROLE);
      assertThat(cluster.journal.decisions(DecisionKind.ENROLL).getLast().reason())
          .contains("it has the IAM role of a manager, but group web is for workers");
    }

    @Test
    void areRefusedWhenTheySendAnotherInstanceId() {
      List<Instance> managers = cluster.launch("managers", Node.Role.MANAGER, 2);
      EnrollTestCluster.assertRefused(
          cluster
              .enrollHandler()
              .handle(
                  EnrollTestCluster.arn(managers.get(0), Node.Role.MANAGER),
                  "{\"phase\":\"join\",\"instance\":\"" + managers.get(1).id() + "\"}"),
          Refusal.FOREIGN);
    }

    @Test
    void areRefusedWhileTerminating() {
      Instance manager = cluster.launch("managers", Node.Role.MANAGER, 1).getFirst();
      cluster.asg.terminate(manager.id(), false);
      EnrollTestCluster.assertRefused(
          cluster.ask(manager, Node.Role.MANAGER, "join"), Refusal.LEAVING);
    }

    @Test
    void learnTheirRolesWhileTheirLastTasksFinish() {
      Instance worker = cluster.launch("web", Node.Role.WORKER, 1).getFirst();
      cluster.asg.terminate(worker.id(), false);

      assertThat(cluster.ask(worker, Node.Role.WORKER, "roles"))
          .isInstanceOf(EnrollResponse.Text.class);
    }

    @Test
    void waitUntilTheirGroupAndEc2ListThem() {
      Instance manager = cluster.launch("managers", Node.Role.MANAGER, 1).getFirst();
      cluster.hide(id -> true);
      assertThat(cluster.ask(manager, Node.Role.MANAGER, "configure"))
          .isInstanceOf(EnrollResponse.Wait.class);
      cluster.hide(id -> false);
      cluster.instances.forget(manager.id());
      assertThat(cluster.ask(manager, Node.Role.MANAGER, "configure"))
          .isInstanceOf(EnrollResponse.Wait.class);
      assertThat(cluster.journal.decisions()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[]", "{}", "{\"phase\":\"else\"}", "{\"phase\":1}", "not json"})
    void areRefusedWithAMalformedBody(String body) {
      Instance manager = cluster.launch("managers", Node.Role.MANAGER, 1).getFirst();
      EnrollTestCluster.assertRefused(
          cluster.enrollHandler().handle(EnrollTestCluster.arn(manager, Node.Role.MANAGER), body),
          Refusal.MALFORMED);
    }
  }
}
