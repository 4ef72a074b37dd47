package dev.apiarist.infra.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.infra.config.ConfigReader;
import dev.apiarist.infra.stack.StackView.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;

class LoadPermissionsTest {
  private static final String CLUSTER = "cluster: demo\ngroups: {web: {max: 2}}\n";

  private static List<Statement> reads(StackView stack, String function) {
    return stack.statementsOfFunction("apiarist-demo-" + function).stream()
        .filter(statement -> statement.sid().matches("Read(Queues|Metrics)"))
        .toList();
  }

  @Test
  void allowOnlyTheControllerToReadTheNamedQueuesAndMetrics() {
    StackView stack =
        Stacks.of(CLUSTER + "services: {queues: [orders, mail.fifo], cloudWatch: true}\n");

    List<Statement> reads = reads(stack, "controller");
    assertThat(reads)
        .flatExtracting(Statement::actions)
        .containsExactly("sqs:GetQueueAttributes", "cloudwatch:GetMetricData");
    assertThat(reads.getFirst().resources())
        .satisfiesExactly(
            arn -> assertThat(arn).contains(":sqs:", ":orders\""),
            arn -> assertThat(arn).contains(":sqs:", ":mail.fifo\""));
    assertThat(reads(stack, "webhook")).isEmpty();
    assertThat(reads(Stacks.example(), "controller")).isEmpty();
  }

  @Test
  void allowNoWildcards() {
    assertThatThrownBy(() -> ConfigReader.parse("test", CLUSTER + "services: {queues: ['*']}\n"))
        .hasMessageContainingAll("queues: *", "is not the name of an SQS queue");
  }
}
