package dev.apiarist.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.CommandShell.Outcome;
import dev.apiarist.cli.stack.engine.Swarm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class SecretsCommandsTest {
  @AutoClose private static ProjectShell shell;

  @BeforeAll
  static void open(@TempDir Path folder) throws IOException {
    shell = new ProjectShell(folder);
  }

  @BeforeEach
  void reset() throws IOException {
    shell.reset();
  }

  @Test
  void setsListsAndRemovesAValueWithoutPrintingIt() throws IOException {
    Outcome set = shell.succeed("secrets set staging API_KEY <<< hunter2");
    Outcome list = shell.succeed("secrets list staging");

    assertThat(shell.onAws.parameters).isEqualTo(Map.of("/shop-staging/test", "hunter2"));
    assertThat(set.output()).contains("./apiarist release staging\n");
    assertThat(list.output())
        .containsPattern("API_KEY +/shop-staging/test +stored")
        .containsPattern("db_app .* missing");
    assertThat(set + " " + list).doesNotContain("hunter2");

    assertThat(shell.fail("secrets remove staging API_KEY"))
        .contains("next release needs a value", "add --yes");
    assertThat(shell.onAws.parameters).isNotEmpty();
    shell.succeed("secrets remove staging API_KEY --yes");
    assertThat(shell.onAws.parameters).isEmpty();
  }

  @Test
  void removesAValueThatTheStackFileNoLongerHas() throws IOException {
    shell.local.parameters.put("/shop/OLD", "old");

    shell.succeed("secrets remove local OLD --yes");

    assertThat(shell.local.parameters).isEmpty();
  }

  @Test
  void aNewValueKeepsTheKeyOfTheOldOne() throws IOException {
    shell.onAws.parameters.put("/shop/live", "old");

    shell.succeed("secrets set production API_KEY <<< new");

    assertThat(shell.onAws.changes)
        .containsExactly("PutParameter /shop/live SecureString alias/own");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "API_KEY hunter2",
        "API_KEY=hunter2",
        "API_KEY --value=hunter2",
        "API_KEY <<< {{hunter2"
      })
  void printsNoValueThatItRefuses(String words) throws IOException {
    assertThat(shell.fail("secrets set production " + words))
        .isNotEmpty()
        .doesNotContain("hunter2");
    assertThat(shell.onAws.changes).isEmpty();
  }

  @Test
  void refusesANameThatNoServiceWouldGet() throws IOException {
    assertThat(shell.fail("secrets set local NEW <<< value"))
        .contains("NEW: {labels: {apiarist.from: \"/${STACK}/NEW\"}}");
    assertThat(shell.local.changes).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/shared/stripe-${STACK}-key", "/${STACK}-eu/key"})
  void asksBeforeItReplacesAValueOutsideTheStacksPath(String source) throws IOException {
    shell.write("stack.yml", ProjectShell.STACK_FILE.replace("/${STACK}/${KEY:-live}", source));
    shell.onAws.parameters.put(source.replace("${STACK}", "shop"), "old");

    assertThat(shell.fail("secrets set production API_KEY <<< new"))
        .contains("does not begin with /shop/");
  }

  @Test
  void asksBeforeItChangesAValueThatAStackOfAnotherProjectUses() throws IOException {
    shell.onAws.parameters.put("/shop/live", "old");
    shell.onAws.start("blog", "web:1", Map.of());
    var engine = shell.onAws.stack().engine;
    Object labels = Map.of("com.docker.stack.namespace", "blog", "apiarist.from", "/shop/live");
    Swarm.connect(engine, "blog", engine.time)
        .create("secrets", Map.of("Name", "blog_key", "Labels", labels));

    assertThat(shell.fail("secrets set production API_KEY <<< new"))
        .contains("the stack blog also uses it");
    assertThat(shell.fail("secrets remove production API_KEY"))
        .contains("the stack blog also uses it");
    assertThat(shell.onAws.changes).isEmpty();
  }

  @Test
  void aManagerThatDoesNotAnswerIsOnlyARisk() throws IOException {
    shell.onAws.parameters.put("/shop/live", "old");
    shell.onAws.isManagerDown = true;

    assertThat(shell.fail("secrets set production API_KEY <<< new"))
        .contains("no manager answers", "add --yes");
    shell.succeed("secrets set production API_KEY --yes <<< new");

    assertThat(shell.onAws.parameters).containsEntry("/shop/live", "new");
  }

  @Test
  void onlyAVolumeOfItsOwnStopsAReleaseFromGeneratingAPassword() throws IOException {
    shell.write(
        "stack.yml",
        ProjectShell.STACK_FILE.replace(
            "services:\n",
            """
            volumes: {data: {name: "${STACK}-{{.Task.Slot}}", driver: ebs-b}}
            services:
              db: {image: db, volumes: ["data:/data"]}
            """));
    Stream.of("/shop/maps", "/shop/live").forEach(it -> shell.local.parameters.put(it, "value"));

    shell.local.volumes.add("shop-1");
    assertThat(shell.fail("release production --local --create-only"))
        .contains("the volume shop-1 exists");

    shell.local.volumes.clear();
    shell.local.volumes.add("shop-staging-1");
    shell.succeed("release production --local --create-only");
    assertThat(shell.local.parameters).containsKey("/shop/db-app");
  }

  @Test
  void asksBeforeItReplacesAPasswordOrTheValueOfAnother() throws IOException {
    shell.write(
        "stack.yml", ProjectShell.STACK_FILE.replace("/${STACK}/${KEY:-live}", "/shop/key"));
    Stream.of("/shop/db-app", "/shop/maps", "/shop/key")
        .forEach(it -> shell.onAws.parameters.put(it, "old"));

    assertThat(shell.fail("secrets set production db_app <<< new")).contains("it is generated");
    assertThat(shell.fail("secrets set production MAPS <<< new")).contains("x-apiarist.shared");
    assertThat(shell.fail("secrets set staging API_KEY <<< new"))
        .contains("the destination production also uses it");
    assertThat(shell.onAws.changes).isEmpty();

    shell.succeed("secrets set production db_app --yes <<< new");
    assertThat(shell.onAws.parameters).containsEntry("/shop/db-app", "new");
  }
}
