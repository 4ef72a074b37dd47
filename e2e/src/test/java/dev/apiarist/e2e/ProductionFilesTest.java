package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.json.Json;
import java.io.IOException;
import java.net.URI;
import org.junit.jupiter.api.Test;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** A change of the manual that breaks {@link WeekIT} must fail before the daily run. */
class ProductionFilesTest {
  @Test
  void theRecipesApplyToTheStack() throws IOException {
    ProductionFiles files =
        ProductionFiles.read()
            .forLocalCloud(URI.create("http://127.0.0.1:9"))
            .withImages("shop", "postgres")
            .withDatabaseUrl()
            .withSecondSecret()
            .withSecondLogin();

    Object stack =
        new Load(LoadSettings.builder().build()).loadFromString(files.texts().get("shop.yml"));
    assertThat(Json.textsAt(stack, "x-app", "entrypoint"))
        .containsExactly("sh", "/with-secrets.sh", "sh", "entry.sh");
    assertThat(Json.objectAt(stack, "configs")).containsOnlyKeys("init", "with_secrets");
    assertThat(Json.objectAt(stack, "secrets")).containsOnlyKeys("db_owner", "db_app", "db_app_2");
  }
}
