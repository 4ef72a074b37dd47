package dev.apiarist.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TaskErrorTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          PULL_REFUSED     | No such image: shop/web:2
          PULL_REFUSED     | pull access denied for shop/web
          PULL_REFUSED     | unauthorized: authentication required
          PULL_REFUSED     | denied: Your authorization token has expired. Reauthenticate and try again.
          PULL_UNAVAILABLE | failed to resolve reference "registry.example/web:2": not found
          PULL_UNAVAILABLE | failed to resolve reference "registry.example/authorizer:2": not found
          PULL_REFUSED     | error from registry: authentication required
          PULL_REFUSED     | error from registry: requested access to the resource is denied
          PULL_UNAVAILABLE | failed to copy: httpReadSeeker: failed open: failed to do request
          PULL_UNAVAILABLE | error pulling image configuration: download failed after attempts=6
          PULL_UNAVAILABLE | received unexpected HTTP status: 503 Service Unavailable
          PULL_UNAVAILABLE | toomanyrequests: Rate exceeded
          PULL_UNAVAILABLE | manifest unknown
          PULL_UNAVAILABLE | Get "https://registry.example/v2/": context deadline exceeded
          DISK             | failed to register layer: write /usr/lib/x: no space left on device
          EXIT             | task: non-zero exit (137): dockerexec: unhealthy container
          CANNOT_START     | invalid mount config for type "bind": bind source path does not exist: /root/.ssh/authorized_keys
          CANNOT_START     | starting container failed: failed to initialize logging driver: not authorized to perform: logs:CreateLogStream
          CANNOT_START     | failed to populate volume: VolumeDriver.Mount: use another name for the restored volume
          VOLUME_WAIT      | starting container failed: VolumeDriver.Mount: it is not available yet: EC2 is creating it
          CANCELLED        | starting container failed: context canceled
          NO_NODE          | no suitable node (insufficient resources on 2 nodes)
          OTHER            | No such container: web.1
          """)
  void namesTheCause(TaskError cause, String error) {
    assertThat(TaskError.of(error)).isEqualTo(cause);
  }

  @Test
  void knowsEachTimeoutOfTheVolumeDriver() throws IOException {
    String driver =
        Files.readString(Path.of("src/main/resources/dev/apiarist/bootstrap/apiarist-volumes.sh"));

    assertThat(Pattern.compile("fail_mount '(.*)'").matcher(driver).results())
        .extracting(it -> TaskError.of("VolumeDriver.Mount: " + it.group(1)))
        .containsOnly(TaskError.VOLUME_WAIT);
  }
}
