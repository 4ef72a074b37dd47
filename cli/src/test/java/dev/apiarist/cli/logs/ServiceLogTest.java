package dev.apiarist.cli.logs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.aws.AwsClients;
import dev.apiarist.cli.access.FakeAws;
import dev.apiarist.cli.stack.fake.SimulatedTime;
import dev.apiarist.local.aws.HttpAnswer;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ServiceLogTest {
  private static final String FILTER = "POST /";
  private static final HttpAnswer THROTTLED = json(400, "{\"__type\": \"ThrottlingException\"}");
  private static final HttpAnswer ONE_LINE = json(200, "{\"events\": [{\"message\": \"one\"}]}");

  @AutoClose private final FakeAws server = new FakeAws();
  private final SimulatedTime time = new SimulatedTime();

  @Test
  void waitsWhileTheAccountIsThrottled() {
    Instant end = time.instant().plusSeconds(5);
    server.on(FILTER, _ -> time.instant().isBefore(end) ? THROTTLED : ONE_LINE);

    assertThat(messages()).containsExactly("one");
  }

  @Test
  void readsOnAfterAnEmptyPage() {
    HttpAnswer empty = json(200, "{\"events\": [], \"nextToken\": \"a\"}");
    server.on(FILTER, _ -> server.calls().size() == 1 ? empty : ONE_LINE);

    assertThat(messages()).containsExactly("one");
  }

  @Test
  void stopsAtAPageThatLeadsToItself() {
    server.answer(FILTER, "{\"events\": [], \"nextToken\": \"a\"}");

    assertThatThrownBy(this::messages).hasMessageContaining("the same page twice");
  }

  private List<String> messages() {
    AwsClients aws = AwsClients.of(server.shell(), InstantSource.system());
    return new ServiceLog(aws, "group", "web", time)
        .oldestFirst(Instant.EPOCH)
        .map(ServiceLog.Line::message)
        .toList();
  }

  private static HttpAnswer json(int status, String body) {
    return HttpAnswer.text(status, "application/json", body);
  }
}
