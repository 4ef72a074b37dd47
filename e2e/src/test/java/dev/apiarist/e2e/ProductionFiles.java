package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.ManualPage;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The files of docs/production.md and docs/secrets.md by name, with a reader's changes. */
record ProductionFiles(Map<String, String> texts) {
  private static final ManualPage PRODUCTION = new ManualPage("production.md");
  private static final ManualPage RECIPES = new ManualPage("secrets.md");
  private static final String STACK = "shop.yml";
  private static final String SQL = "sql.yml";
  private static final String WITH_SECRETS = "with-secrets.sh";

  /** The page's cluster, with one manager and this many nodes in two of its groups. */
  static String cluster(int front, int data) throws IOException {
    String page = "cluster: small\nmanagers: {count: 1}\n" + PRODUCTION.firstBlock("yaml");
    page = replace(page, "front: {min: 2", "front: {min: " + front);
    return replace(page, "data: {min: 2", "data: {min: " + data);
  }

  static ProductionFiles read() throws IOException {
    Map<String, String> texts = new HashMap<>();
    texts.put(STACK, PRODUCTION.file(STACK));
    texts.put("init.sql", PRODUCTION.firstBlock("sql"));
    for (String name : List.of(WITH_SECRETS, SQL, "open.sql", "close.sql")) {
      texts.put(name, RECIPES.file(name));
    }
    return new ProductionFiles(texts);
  }

  /** Follows docs/local.md: the cloud has no domain, and may lack IPVS. */
  ProductionFiles forLocalCloud(URI aws) {
    return edit(STACK, "apiarist.serviceDomain: shop.example.com", "apiarist.servicePath: /")
        .insert(STACK, "x-deploy: &deploy\n", "  endpoint_mode: dnsrr\n")
        .insert(SQL, "    deploy:\n", "      endpoint_mode: dnsrr\n")
        .insert(STACK, "_URI: /orders, ", "AWS_ENDPOINT_URL: \"" + aws + "\", ")
        .insert(STACK, "_URI: /orders, ", "AWS_EC2_METADATA_DISABLED: \"true\", ")
        // Keeps the default, which a short useInterval would shorten.
        .insert(STACK, "apiarist.cpu: 70%\n", "        apiarist.warmUp: 2m\n");
  }

  /** The variable {@code TAG} chooses the release. The stop signal is the official image's. */
  ProductionFiles withImages(String repository, String postgres) {
    return edit(STACK, "example/shop:1", repository + ":${TAG}")
        .edit(STACK, "postgres:17", postgres + "\n    stop_signal: SIGINT")
        .edit(SQL, "postgres:17", postgres);
  }

  /** Follows the recipe "Secrets as variables". */
  ProductionFiles withDatabaseUrl() throws IOException {
    String[] sections = RECIPES.file("in " + STACK).split("(?m)^configs:$", 2);
    return edit(STACK, "x-app: &app\n", sections[0])
        .insert(STACK, "\nconfigs: {", sections[1].strip() + ", ")
        .insert(STACK, "entrypoint: [sh, /with-secrets.sh", ", sh, entry.sh");
  }

  /** Step 1 of the rotation. */
  ProductionFiles withSecondSecret() {
    return insert(STACK, "\nsecrets:\n", "  db_app_2: {labels: {apiarist.from: /shop/db-app-2}}\n");
  }

  /** Step 2 of the rotation. */
  ProductionFiles withSecondLogin() {
    return edit(STACK, "secrets: [db_app]", "secrets: [{source: db_app_2, target: db_app}]")
        .edit(WITH_SECRETS, "//shop:", "//shop_2:");
  }

  void writeTo(Path folder) throws IOException {
    for (var file : texts.entrySet()) {
      Files.writeString(folder.resolve(file.getKey()), file.getValue());
    }
  }

  /** Fails unless the file has the old text exactly once. */
  ProductionFiles edit(String name, String old, String replacement) {
    Map<String, String> edited = new HashMap<>(texts);
    edited.put(name, replace(texts.getOrDefault(name, ""), old, replacement));
    return new ProductionFiles(edited);
  }

  private ProductionFiles insert(String name, String after, String addition) {
    return edit(name, after, after + addition);
  }

  private static String replace(String text, String old, String replacement) {
    assertThat(text).containsOnlyOnce(old);
    return text.replace(old, replacement);
  }
}
