package dev.apiarist.cli.release;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.release.site.DirectRequest;
import dev.apiarist.cli.run.ShortTask;
import dev.apiarist.cli.stack.TestStack;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.fake.FakeEngine;
import dev.apiarist.cli.stack.plan.Step;
import dev.apiarist.json.Json;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The site's address answers, but perhaps not from this release. */
class TaskCheckTest {
  private static final URI PAGE = URI.create("https://shop.example.com/orders?a=1");

  private final TestStack stack = new TestStack();
  private final FakeEngine engine = stack.engine;
  private final List<String> created = new ArrayList<>();

  private Optional<String> check(boolean mayBeRewritten, Integer... exits) {
    engine.containers.oneOffExits.addAll(List.of(exits));
    engine.time.after(1, this::noteTemporaryService);
    Swarm swarm = Swarm.connect(engine, "shop", engine.time);
    TaskCheck check =
        new TaskCheck(
            new DirectRequest("shop_web", 8080, PAGE, mayBeRewritten),
            "shop_web",
            new ShortTask(swarm, engine.time, _ -> {}),
            _ -> "");
    return check
        .after(new Step.Probe(PAGE.toString(), "shop_web", Optional::empty))
        .request()
        .get();
  }

  private void noteTemporaryService() {
    engine.swarm.services().stream()
        .filter(it -> it.isOneOff())
        .forEach(it -> created.add(Json.write(engine.services.service(it.id()))));
  }

  private void deploy(String line) {
    assertThat(stack.deploy(line).status()).isZero();
  }

  @Test
  void asksTheTasksWithoutTheirSecretsAndLeavesNothing() {
    deploy("web:1 env=PASSWORD=hunter2 secret=db");

    assertThat(check(false, 6, 0)).isEmpty();

    assertThat(created)
        .singleElement()
        .asString()
        .contains("\"8080\",\"/orders?a=1\",\"shop.example.com\",\"https\",\"tasks.shop_web\"")
        .doesNotContain("hunter2", "shop_db");
    assertThat(stack.services()).containsExactly("web");
  }

  @Test
  void failsIfOnlyAnotherSiteWorks() {
    deploy("web:1");

    assertThat(check(false, 5, 5, 5).orElse("")).endsWith("shop_web answers it with 5xx");
    assertThat(check(false, 4, 4, 4).orElse("")).contains("not from this release");
    assertThat(check(true, 6, 6, 6).orElse("")).endsWith("no answer at port 8080");
  }

  @Test
  void acceptsARefusalOfARequestThatTheProxyWouldRewrite() {
    deploy("web:1");

    assertThat(check(true, 4)).isEmpty();
  }

  @Test
  void aServiceWithoutTasksHasNotAnswered() {
    deploy("web:1 replicas=0");

    assertThat(check(false).orElse("")).endsWith("has no running task");
  }
}
