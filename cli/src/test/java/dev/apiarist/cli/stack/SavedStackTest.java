package dev.apiarist.cli.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.SavedFormats;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.release.History;
import dev.apiarist.cli.stack.release.Release;
import dev.apiarist.cli.stack.release.Releases;
import dev.apiarist.cluster.Workload;
import dev.apiarist.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Reads what the CLI of version 0.5 left in a swarm. Release N has the image web:N. The last
 * deployment was killed while it saved its success, so it left two states and its lock.
 */
class SavedStackTest {
  private final TestStack stack = new TestStack();

  @BeforeEach
  void restore() {
    restore(SavedFormats.V5, stack);
  }

  static void restore(SavedFormats version, TestStack stack) {
    Object saved = version.json("releases.json");
    for (String kind : List.of("configs", "services")) {
      for (Object it : Json.listAt(saved, kind)) {
        new TestStack.Call("POST", "/" + kind + "/create", "", Json.write(Json.at(it, "Spec")))
            .sendTo(stack.engine);
      }
    }
  }

  private History history() {
    return new Releases(Swarm.connect(stack.engine, "shop", stack.engine.time)).read();
  }

  @Test
  void eachReleaseHasItsLatestState() {
    assertThat(history().releases())
        .map(it -> it.number() + " " + it.state().word())
        .containsExactly("5 succeeded", "4 failed", "3 withdrawn", "2 succeeded", "1 succeeded");
    assertThat(history().unfinished()).contains(2L);
  }

  @Test
  void aReleaseHasItsOriginDependenciesAndKinds() {
    Release release = history().find(2).orElseThrow();

    assertThat(release.origin())
        .isEqualTo(
            new Release.Origin(Instant.parse("2026-11-21T08:01:07Z"), "deploy@runner", true, true));
    assertThat(release.find("shop_web").orElseThrow().dependsOn()).containsExactly("shop_db");
    assertThat(release.find("shop_setup").orElseThrow().seenKind()).contains(Workload.Kind.JOB);
    assertThat(List.of("db", "mail", "seed"))
        .map(it -> Workload.declaredKind(stack.spec(it).service()).orElseThrow())
        .containsExactly(Workload.Kind.SERVER, Workload.Kind.WORKER, Workload.Kind.JOB);
  }

  @Test
  void aRollbackWaitsUntilTheLockExpires() {
    TestStack.Result result = stack.rollBack("--to=2", "--timeout=600");

    assertThat(result.status()).as(result.output()).isZero();
    assertThat(result.output()).contains("is locked by a deployment that deploy@runner began");
    assertThat(stack.engine.time.instant()).isAfter(Instant.parse("2026-11-21T08:04:16Z"));
    assertThat(stack.running()).containsExactly("db:2", "mail:1", "web:2", "web:2");
  }

  @Test
  void aResumedServiceIsUnchanged() {
    Spec resumed = spec("resumed-service.json");
    Map<String, @Nullable Object> plain =
        Json.objectAt(SavedFormats.V5.json("resumed-service.json"));

    assertThat(Json.objectAt(plain, "Labels").remove("apiarist.resumed")).isNotNull();
    assertThat(resumed.changesTo(new Spec(plain))).isEqualTo(resumed.changesTo(resumed));
  }

  @Test
  void aOneOffCommandKeepsItsTimeLimit() {
    assertThat(spec("run-service.json").service().runUntil())
        .contains(Instant.parse("2026-11-21T09:02:54Z"));
  }

  private static Spec spec(String file) {
    return new Spec(Json.objectAt(SavedFormats.V5.json(file)));
  }
}
