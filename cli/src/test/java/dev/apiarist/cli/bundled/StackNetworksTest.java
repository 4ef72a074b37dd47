package dev.apiarist.cli.bundled;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Docker's default of 254 addresses is used up by about 80 nodes, or 200 tasks with a route. */
class StackNetworksTest {
  @Test
  void monitoringHas8190Addresses() throws IOException {
    Object stack =
        new Load(LoadSettings.builder().build())
            .loadFromString(Files.readString(Path.of("../stacks/monitoring/monitoring.yml")));

    assertThat(Json.listAt(stack, "networks", "monitoring", "ipam", "config"))
        .extracting(block -> Json.at(block, "subnet"))
        .containsExactly("198.18.32.0/19");
  }

  @Test
  void proxyHasThe8190AddressesBeforeThem() {
    assertThat(Path.of("../stacks/ingress/deploy.sh"))
        .content()
        .contains("docker network create --driver overlay --subnet 198.18.0.0/19 proxy");
  }
}
