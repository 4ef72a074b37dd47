package dev.apiarist.local.sqs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.apiarist.cluster.load.LoadPermissions;
import dev.apiarist.cluster.load.LoadReading;
import dev.apiarist.cluster.load.LoadSource;
import dev.apiarist.fake.MutableClock;
import dev.apiarist.local.aws.TestEndpoint;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageSystemAttributeName;
import software.amazon.awssdk.services.sqs.model.QueueDoesNotExistException;
import software.amazon.awssdk.services.sqs.model.QueueNameExistsException;

class SqsTest {
  private final MutableClock clock = new MutableClock();
  private final Sqs service =
      new Sqs("000000000000", "us-east-1", URI.create("http://127.0.0.1"), clock);
  private final TestEndpoint endpoint = new TestEndpoint(service);
  private final SqsClient sqs = endpoint.client(SqsClient.builder());
  private final String url = service.url(endpoint.uri(), "steps");

  @BeforeEach
  void createQueue() {
    service.add(
        new Queue(
            "steps", "arn:aws:sqs:us-east-1:000000000000:steps", QueueSettings.DEFAULTS, clock));
  }

  @AfterEach
  void close() {
    sqs.close();
    endpoint.close();
  }

  @Test
  void receivesAMessageWithItsAttributesAndDeletesIt() {
    String id = sqs.sendMessage(message -> message.queueUrl(url).messageBody("grüße")).messageId();

    Message received = receive().getFirst();
    assertThat(received.messageId()).isEqualTo(id);
    assertThat(received.body()).isEqualTo("grüße");
    assertThat(received.attributes())
        .containsEntry(MessageSystemAttributeName.APPROXIMATE_RECEIVE_COUNT, "1")
        .containsEntry(
            MessageSystemAttributeName.SENT_TIMESTAMP,
            String.valueOf(MutableClock.START.toEpochMilli()));
    sqs.deleteMessage(message -> message.queueUrl(url).receiptHandle(received.receiptHandle()));
    clock.advance(Duration.ofMinutes(1));
    assertThat(receive()).isEmpty();
  }

  @Test
  void keepsAMessageAsLongAsAskedAndMovesItAfterItsLastAttempt() {
    String policy =
        "{\"deadLetterTargetArn\": \"arn:aws:sqs:us-east-1:000000000000:steps\", \"maxReceiveCount\": 2}";
    Map<String, String> settings =
        Map.of("MessageRetentionPeriod", "1209600", "RedrivePolicy", policy);
    String jobs =
        sqs.createQueue(it -> it.queueName("jobs").attributesWithStrings(settings)).queueUrl();
    sqs.sendMessage(it -> it.queueUrl(jobs).messageBody("fails"));

    for (int received : List.of(1, 1, 0)) {
      assertThat(sqs.receiveMessage(it -> it.queueUrl(jobs)).messages()).hasSize(received);
      clock.advance(Duration.ofMinutes(1));
    }
    assertThat(receive()).map(Message::body).containsExactly("fails");

    sqs.sendMessage(it -> it.queueUrl(jobs).messageBody("waits"));
    clock.advance(Duration.ofDays(13));
    assertThat(sqs.receiveMessage(it -> it.queueUrl(jobs)).messages()).hasSize(1);
  }

  @Test
  void createsAQueueOnce() {
    String created = sqs.createQueue(it -> it.queueName("orders")).queueUrl();
    sqs.sendMessage(message -> message.queueUrl(created).messageBody("kept"));

    assertThat(sqs.createQueue(it -> it.queueName("orders")).queueUrl()).isEqualTo(created);
    assertThat(sqs.getQueueUrl(it -> it.queueName("orders")).queueUrl()).isEqualTo(created);
    assertThat(sqs.receiveMessage(it -> it.queueUrl(created)).messages()).hasSize(1);
    Map<String, String> other = Map.of("VisibilityTimeout", "5");
    assertThatExceptionOfType(QueueNameExistsException.class)
        .isThrownBy(
            () -> sqs.createQueue(it -> it.queueName("orders").attributesWithStrings(other)));
  }

  @Test
  void tellsTheControllerOfVisibleMessagesAndOfThoseInFlight() {
    LoadSource steps = new LoadSource.Queue("steps");
    LoadSource absent = new LoadSource.Queue("absent");
    sqs.sendMessage(message -> message.queueUrl(url).messageBody("in flight"));
    assertThat(receive()).hasSize(1);
    sqs.sendMessage(message -> message.queueUrl(url).messageBody("visible"));

    assertThat(
            endpoint
                .functionClients(clock)
                .loadSources(new LoadPermissions(List.of("steps", "absent"), false), () -> url)
                .read(Set.of(steps, absent), clock.instant()))
        .containsEntry(steps, new LoadReading.Value(2))
        .containsEntry(
            absent, new LoadReading.Missing("the queue absent does not exist in us-east-1"));
  }

  @Test
  void refusesAnUnknownQueueWithTheErrorOfSqs() {
    assertThatExceptionOfType(QueueDoesNotExistException.class)
        .isThrownBy(
            () -> sqs.sendMessage(message -> message.queueUrl(url + "x").messageBody("lost")));
  }

  private List<Message> receive() {
    return sqs.receiveMessage(
            request ->
                request
                    .queueUrl(url)
                    .maxNumberOfMessages(1)
                    .messageSystemAttributeNames(MessageSystemAttributeName.ALL))
        .messages();
  }
}
