package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.infra.config.ConfigReader;
import dev.apiarist.json.Json;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** A change that breaks {@link WeekIT} must fail before the daily run. */
class ProductionFilesTest {
  @Test
  void theRotationAppliesToTheExample() throws IOException {
    ProductionFiles files = ProductionFiles.read().withSecondSecret().withSecondLogin();

    Object stack = ProductionFiles.yaml(files.texts().getOrDefault("stack.yml", ""));

    assertThat(Json.objectAt(stack, "secrets")).containsOnlyKeys("db_owner", "db_app", "db_app_2");
    assertThat(ConfigReader.parse("week", ProductionFiles.cluster(2)).managers().count()).isOne();
  }
}
