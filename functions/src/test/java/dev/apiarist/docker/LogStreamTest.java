package dev.apiarist.docker;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cluster.ServiceId;
import dev.apiarist.fake.FakeSwarm;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import org.junit.jupiter.api.Test;

class LogStreamTest {
  private static final String OUT = "\1\0\0\0\0\0\0\4out\n";

  private static ByteArrayInputStream bytes(String text) {
    return new ByteArrayInputStream(text.getBytes(ISO_8859_1));
  }

  @Test
  void joinsTheMessagesOfAllStreamsAlsoWithinACharacter() {
    assertThat(LogStream.read(bytes(OUT + "\2\0\0\0\0\0\0\1\303\2\0\0\0\0\0\0\1\251")))
        .isEqualTo("out\né");
  }

  @Test
  void readsTheOutputOfATerminalAsItIs() {
    assertThat(LogStream.read(bytes("no such database\r\n"))).isEqualTo("no such database\r\n");
    assertThat(LogStream.read(bytes(""))).isEmpty();
  }

  @Test
  void trustsNoLength() {
    assertThat(LogStream.read(bytes("\1\0\0\0\377\377\377\377short"))).isEqualTo("short");
    assertThat(LogStream.read(bytes(OUT.repeat(500_000))))
        .hasSizeLessThan(1 << 20)
        .endsWith("ends early)");
  }

  @Test
  void keepsTheLinesOfAResponseThatNeverEnds() {
    ByteArrayInputStream sent = bytes(OUT);
    InputStream response =
        new MutualTlsDockerHttpClient.BoundedInputStream(sent, 100, () -> sent.available() == 0);

    assertThat(LogStream.read(response)).isEqualTo("out\n(Docker's response ends early)");
  }

  @Test
  void asksNoOtherManagerForALogThatHangs() {
    FakeSwarm tasks = new FakeSwarm();
    tasks.createService(new ServiceId("job"), "job", 1);
    tasks.tick();
    FakeSwarmApi swarm = new FakeSwarmApi();
    DockerSwarmClient client = swarm.manager();
    assertThat(client.swarmId()).isNotEmpty();
    swarm.engine("10.0.0.2").hangs = true;

    assertThatThrownBy(() -> client.log(tasks.tasks().getFirst(), 40))
        .hasMessageContaining("timed out");
    assertThat(swarm.engine("10.0.0.1").calls()).noneMatch(it -> it.contains("/logs"));
  }
}
