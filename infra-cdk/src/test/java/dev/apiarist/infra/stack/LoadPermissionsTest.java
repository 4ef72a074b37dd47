package dev.apiarist.infra.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.infra.config.ConfigReader;
import dev.apiarist.infra.stack.StackView.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;

class LoadPermissionsTest {
  private static final String CLUSTER = "cluster: demo\ngroups: {web: {max: 2}}\n";

  private static List<StackView.Resource> policies(StackView stack) {
    return stack.resources().values().stream()
        .filter(resource -> resource.type().startsWith("AWS::IAM::"))
        .filter(
            it ->
                it.statements().stream()
                    .anyMatch(each -> each.sid().matches("Read(Queues|Metrics)")))
        .toList();
  }

  @Test
  void allowOnlyTheControllerToReadTheNamedQueuesAndMetrics() {
    StackView stack =
        Stacks.of(CLUSTER + "services: {queues: [orders, mail.fifo], cloudWatch: true}\n");

    assertThat(policies(stack))
        .extracting(StackView.Resource::type)
        .containsExactly("AWS::IAM::ManagedPolicy");
    StackView.Resource policy = policies(stack).getFirst();
    assertThat(policy.list("Roles").stream().map(stack::referenced))
        .containsExactly(stack.referenced(stack.function("apiarist-demo-controller").at("Role")));
    List<Statement> reads = policy.statements();
    assertThat(reads)
        .flatExtracting(Statement::actions)
        .containsExactly("sqs:GetQueueAttributes", "cloudwatch:GetMetricData");
    assertThat(reads.getFirst().resources())
        .satisfiesExactly(
            arn -> assertThat(arn).contains(":sqs:", ":orders\""),
            arn -> assertThat(arn).contains(":sqs:", ":mail.fifo\""));
    assertThat(policies(Stacks.example())).isEmpty();
  }

  @Test
  void allowNoWildcards() {
    assertThatThrownBy(() -> ConfigReader.parse("test", CLUSTER + "services: {queues: ['*']}\n"))
        .hasMessageContainingAll("queues: *", "is not the name of an SQS queue");
  }
}
