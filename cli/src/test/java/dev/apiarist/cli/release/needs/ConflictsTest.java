package dev.apiarist.cli.release.needs;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cli.release.Outlines;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.fake.FakeEngine;
import dev.apiarist.cli.stack.files.StackOutline;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ConflictsTest {
  /** No name depends on the stack's. */
  private static final String FIXED =
      """
      services:
        web:
          image: web
          environment: {AWS_CONTAINER_CREDENTIALS_RELATIVE_URI: /worker}
          secrets: [db, key]
          volumes: ["uploads:/uploads", "own:/own"]
          deploy:
            labels: {apiarist.port: 80, apiarist.serviceDomain: shop.example.com, apiarist.queue: jobs}
      volumes: {uploads: {name: uploads}, own: {}}
      secrets: {db: {labels: {apiarist.from: /shop/db}}, key: {external: true}}
      """;

  private final FakeEngine engine = new FakeEngine();

  private Swarm swarm(String stack) {
    return Swarm.connect(engine, stack, engine.time);
  }

  private void deploy(String stack, StackOutline outline) {
    outline.services().forEach(it -> engine.services.put(it.withReplicas(0).json()));
    outline
        .sources()
        .forEach(
            (key, source) ->
                swarm(stack)
                    .create(
                        "secrets",
                        Map.of(
                            "Name",
                            stack + "_" + key,
                            "Labels",
                            Map.of("com.docker.stack.namespace", stack, "apiarist.from", source))));
  }

  @Test
  void theExampleCanRunTwiceInOneCluster() {
    deploy("shop", Outlines.example("shop"));
    Conflicts staging = new Conflicts(Outlines.example("staging"), List.of());

    staging.compareWith(
        StackClaims.ofDestination("production", "shop", Outlines.example("shop"), true));
    staging.compareWith(swarm("staging"));

    assertThatCode(staging::requireNone).doesNotThrowAnyException();
  }

  @Test
  void namesAllThatAnotherStackUses() {
    deploy("shop", Outlines.of("shop", FIXED));
    Conflicts staging = new Conflicts(Outlines.of("staging", FIXED), List.of());

    staging.compareWith(swarm("staging"));

    assertThatThrownBy(staging::requireNone)
        .hasMessageContaining("the stack shop also uses the secret /shop/db")
        .hasMessageEndingWith(
            "[\"/shop/db\",\"key\",\"jobs\",\"worker\",\"uploads\",\"shop.example.com\"]");
  }

  @Test
  void anotherClusterSharesOnlyParametersAndQueues() {
    Conflicts staging = new Conflicts(Outlines.of("staging", FIXED), List.of("jobs"));

    staging.compareWith(
        StackClaims.ofDestination("production", "shop", Outlines.of("shop", FIXED), false));

    assertThatThrownBy(staging::requireNone).hasMessageEndingWith("[\"/shop/db\"]");
  }

  @Test
  void aMistakeOfStagingDoesNotStopProduction() {
    deploy("shop", Outlines.of("shop", FIXED));
    Conflicts production = new Conflicts(Outlines.of("shop", FIXED), List.of());

    production.compareWith(
        StackClaims.ofDestination("staging", "staging", Outlines.of("staging", FIXED), true));
    production.compareWith(swarm("shop"));

    assertThatCode(production::requireNone).doesNotThrowAnyException();
  }
}
