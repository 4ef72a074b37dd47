package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.ManualPage;
import dev.apiarist.json.Json;
import dev.apiarist.local.checkout.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** The files of examples/shop, and those with which docs/secrets.md rotates its password. */
record ProductionFiles(Map<String, String> texts) {
  private static final Path EXAMPLE = Path.of("../examples/shop");
  private static final ManualPage ROTATION = new ManualPage("secrets.md");
  private static final String STACK = "stack.yml";

  /** Routes every host, and keeps the default warmUp, which a short useInterval would shorten. */
  private static final String CHANGES =
      """
      version: "3.8"
      services: {web: {deploy: {labels: {apiarist.serviceDomain: "${EVERY_HOST:-}", apiarist.warmUp: 2m}}}}
      """;

  /**
   * The example's cluster, with one manager and one router. With its short interval, the controller
   * runs all the time, and workers leave after 25 seconds.
   */
  static String cluster(int dataNodes) {
    Map<String, @Nullable Object> cluster = yaml(Checkout.read(EXAMPLE.resolve("apiarist.yaml")));
    cluster.put("cluster", SmallCloud.CLUSTER);
    Json.objectAt(cluster, "managers").put("count", 1);
    Json.objectAt(cluster, "groups", "front").put("min", 1);
    Json.objectAt(cluster, "groups", "data").put("min", dataNodes);
    Json.objectAt(cluster, "capacity").put("useInterval", "5s");
    return cluster.entrySet().stream()
        .map(it -> it.getKey() + ": " + Json.write(it.getValue()) + "\n")
        .collect(Collectors.joining());
  }

  static Map<String, @Nullable Object> yaml(String text) {
    return Json.asObject(new Load(LoadSettings.builder().build()).loadFromString(text));
  }

  /** The local site has no domain, and a release is checked with a write. */
  static ProductionFiles read() throws IOException {
    Map<String, String> texts = new HashMap<>(Map.of("changes.yml", CHANGES));
    try (Stream<Path> files = Files.walk(EXAMPLE)) {
      files
          .filter(Files::isRegularFile)
          .forEach(it -> texts.put(EXAMPLE.relativize(it).toString(), Checkout.read(it)));
    }
    for (String name : List.of("sql.yml", "open.sql", "close.sql")) {
      texts.put(name, ROTATION.file(name));
    }
    return new ProductionFiles(texts)
        .edit("check: \"/\"", "check: /write")
        .edit("local: {stack: \"shop\", domain: shop.example.com}", "local: {stack: shop}");
  }

  /** Step 1 of the rotation. */
  ProductionFiles withSecondSecret() {
    return edit(
        "  db_app: {", "  db_app_2: {labels: {apiarist.from: /shop/db-app-2}}\n  db_app: {");
  }

  /** Step 2 of the rotation. */
  ProductionFiles withSecondLogin() {
    return edit("secrets: [db_app]", "secrets: [{source: db_app_2, target: db_app}]")
        .edit("DATABASE_LOGIN: \"shop\"", "DATABASE_LOGIN: shop_2");
  }

  void writeTo(Path folder) {
    texts.forEach((name, text) -> Checkout.writePrivately(folder.resolve(name), text));
  }

  private ProductionFiles edit(String old, String replacement) {
    String stack = texts.getOrDefault(STACK, "");
    assertThat(stack).containsOnlyOnce(old);
    Map<String, String> edited = new HashMap<>(texts);
    edited.put(STACK, stack.replace(old, replacement));
    return new ProductionFiles(edited);
  }
}
